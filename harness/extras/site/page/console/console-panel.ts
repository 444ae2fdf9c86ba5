/**
 * The Console tab. It runs a student's files, and shows all that their code prints.
 *
 * Promises: each run has a new worker, so it can neither delay nor change a verdict.
 * Read next: console-run.ts; test-prints.ts; ../../engine/console/run-file.ts.
 */
import {
  button, byId, closeDialog, makeTag, paragraph, reportFailure,
} from '../../../../tutor/player/page/elements';
import type {Child} from '../../../../tutor/player/page/elements';
import {legibleText} from '../../../../feedback/report/markup';
import {isTestSource} from '../../../../system/source-names';
import type {Answer, Task} from '../../engine/messages';
import {SKELETON} from '../editor';
import type {Editor} from '../editor';
import {linkText} from '../linked-text';
import type {Actions, TestScope} from '../linked-text';
import {labelResultTab, showResultTab} from '../result-tabs';
import type {SavedWork} from '../saved-work';
import {TestRunner} from '../test-runner';
import {ConsoleRun} from './console-run';
import {PrintsView} from './test-prints';

const SCRATCH = 'scratch.ts';
const SCRATCH_TEXT = `// Try anything here. No test runs this file.
// To use your own code: import {RaftLog} from '#solution/log';
console.log('Hello', {term: 1});
`;
const SCRATCH_IS_KEPT = 'Your earlier scratch file is kept as a version. Press Saved to see it.';
const SCENARIOS = 'tests/mine.spec.ts';
const SCENARIO_FILE = /^tests\/[^/]+\.spec\.ts$/;
const LABELLED_COUNT_MAX = 99;

interface Page extends Actions {
  readonly work: SavedWork;
  readonly editor: Editor;
  /** This one runs the open step's tests. */
  readonly runner: TestRunner;
}

export class ConsolePanel {
  private readonly runner =
    new TestRunner(() => ({files: this.page.work.texts, isOfConsole: true}));
  private readonly runButton = button('Run the open file', () => this.runOpenFile(), 'primary');
  private readonly stopButton = button('Stop', () => this.stop());
  private readonly status = makeTag('span', {id: 'console-status', role: 'status'});
  private readonly runPlace = makeTag('div', {id: 'console-run'});
  private readonly printsTitle = paragraph();
  private readonly prints = new PrintsView(text => linkText(legibleText(text), this.page));
  private printingTask: Task | undefined;
  private current: ConsoleRun | undefined;

  constructor(private readonly page: Page) {
    const scratchButton = button('Scratch file', () => this.openScratch());
    const clearButton = button('Clear', () => this.clear());
    const controls = [this.runButton, this.stopButton, scratchButton, clearButton, this.status];
    byId('console').append(makeTag('div', {className: 'row'}, ...controls),
      this.runPlace, this.printsTitle, this.prints.element);
    page.runner.observe((task, answer) => this.takePrints(task, answer));
    this.clear();
  }

  /** @param name a path within the skeleton. */
  runFile(name: string): void {
    if (name === SCRATCH) this.createFile(SCRATCH, SCRATCH_TEXT);
    if (!Object.hasOwn(this.page.work.texts, name)) return this.say(`You have no file ${name}.`);
    reportFailure(this.page.editor.open(SKELETON + name));
    if (SCENARIO_FILE.test(name)) this.runScenarios({});
    else this.start(name, {kind: 'run', name});
  }

  /** A page's example becomes the file, unless the student has that file already. */
  runExample(name: string, code: string): void {
    this.createFile(name, code);
    this.runFile(name);
  }

  /** The code becomes the scratch file. Its text so far is kept as a version. */
  runSnippet(code: string): void {
    const {work} = this.page;
    const isReplacing = ![undefined, SCRATCH_TEXT, code].includes(work.texts[SCRATCH]);
    work.replace(SCRATCH, code);
    this.runFile(SCRATCH);
    if (isReplacing) this.runPlace.append(paragraph(SCRATCH_IS_KEPT));
  }

  /** As `flotilla test mine`. */
  runScenarios(scope: TestScope): void {
    if (Object.keys(this.page.work.texts).some(name => SCENARIO_FILE.test(name))) {
      return this.start('Your tests', {...scope, kind: 'test', lab: 'mine'});
    }
    this.createFile(SCENARIOS, '');
    this.say(`Write your test in ${SCENARIOS}, and then run that file.`);
    this.page.goTo(SKELETON + SCENARIOS);
  }

  /** No test of a lab runs such a file, so the key for "Run" belongs to the Console. */
  get ownsOpenFile(): boolean {
    const {name = ''} = this.page.editor;
    const isAddedTest = isTestSource(name) && !Object.hasOwn(this.page.work.given, name);
    return name === SCRATCH || isAddedTest;
  }

  runOpenFile(): void {
    const {name} = this.page.editor;
    if (name?.endsWith('.ts')) this.runFile(name);
    else this.say('Open one of your own .ts files first.');
  }

  private openScratch(): void {
    this.createFile(SCRATCH, SCRATCH_TEXT);
    this.page.goTo(SKELETON + SCRATCH);
  }

  private createFile(name: string, text: string): void {
    const {work} = this.page;
    if (work.texts[name] === undefined) work.replace(name, text);
  }

  private start(title: string, task: Task): void {
    const run: ConsoleRun = new ConsoleRun(text => this.renderRunText(text, run));
    this.endRun();
    this.current = run;
    this.stopButton.disabled = false;
    this.runPlace.replaceChildren(run.element);
    this.say(`${title}: Running…`);
    byId('console').scrollTop = 0;
    this.runner.start(task, answer => {
      if (run !== this.current) return;
      run.add(answer);
      if (answer.kind !== 'done' && answer.kind !== 'refused') return;
      const sum = answer.kind === 'done' ? run.sumUp(answer.hasPassed) : 'Stopped';
      this.status.textContent = `${title}: ${sum}`;
      this.endRun();
    });
  }

  /** Only the Console's worker knows a student's own scenarios, so it takes their commands. */
  private renderRunText(text: string, run: ConsoleRun): readonly Child[] {
    const replay = (token: string): void => this.start('Replay', {kind: 'replay', token});
    const play = (name: string): void => {
      if (this.page.lectureTitle(name) === undefined) run.watch();
      else this.page.play(name);
    };
    const actions = Object.create(this.page) as Actions;
    return linkText(legibleText(text), Object.assign(actions, {replay, play}));
  }

  private say(text: string): void {
    closeDialog();
    showResultTab('console');
    this.status.textContent = text;
  }

  private stop(): void {
    this.runner.stop('You have stopped it.');
    this.runButton.focus();
  }

  private endRun(): void {
    this.current = undefined;
    this.runner.stop();
    this.stopButton.disabled = true;
  }

  private clear(): void {
    this.endRun();
    this.status.textContent = '';
    this.runPlace.replaceChildren();
    this.prints.clear();
    this.labelPrints();
  }

  /** The last run's lines stay until the next run has some, or has ended without any. */
  private takePrints(task: Task, answer: Answer | undefined): void {
    if (task.kind !== 'test') return;
    if (answer?.kind !== 'prints' && answer?.kind !== 'done') return;
    if (task !== this.printingTask) this.prints.clear();
    this.printingTask = task;
    if (answer.kind === 'prints') this.prints.add(answer.prints);
    this.labelPrints();
  }

  private labelPrints(): void {
    const {lineCount} = this.prints;
    const count = lineCount > LABELLED_COUNT_MAX ? `${LABELLED_COUNT_MAX}+` : lineCount;
    labelResultTab('console', lineCount === 0 ? 'Console' : `Console (${count})`);
    this.printsTitle.textContent = lineCount === 0
      ? 'If your code calls console.log during the lab\'s tests, the lines appear here.'
      : 'Your code printed this during the lab\'s tests:';
  }
}
