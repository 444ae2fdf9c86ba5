/**
 * Replays a student's failure for staff: in the sandbox, on the submission that counts.
 *
 * Promises: it shows what the grader saw, or says why it may not. It changes no grade.
 * Read next: replay-choice.ts; grading/replay-stage.ts; course/course-replay.ts and
 * grade/grade-replay.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {EXIT} from '../../cli/exit-codes';
import {print} from '../../cli/leave';
import {tidy} from '../../feedback/report/look';
import {output, traceFilesIn} from '../../feedback/report/output';
import type {TraceFiles} from '../../feedback/report/output';
import {printRun} from '../../runner/replay/replayed-run';
import {checksumOf, submissionDigest} from '../../runner/submission/checksum';
import type {GradedTexts} from '../../runner/submission/checksum';
import {shellWord} from '../../system/shell-option';
import {ruleOf} from '../../world/broken-rule';
import {withScratchFolder} from '../course-folder/download';
import {languageOfLab, unreadyFinding} from '../../grade/engine/program-findings';
import type {Finding} from '../../grade/engine/finding';
import {runTasks} from '../../grade/engine/run-tasks';
import type {Grounds} from '../../grade/engine/run-tasks';
import {tasksOf} from '../../grade/engine/tasks';
import type {Task} from '../../grade/engine/tasks';
import {kitDigest} from '../grading/kit-digest';
import {findOutdated} from '../grading/outdated';
import {findStandIns, openReplayHost, openReplayStage} from '../grading/replay-stage';
import type {ReplayedFiles} from '../grading/replay-stage';
import {listSampleDigests} from '../grading/sample-code';
import {howToRunPrograms, NotSecure, openSandbox, planSandbox} from '../grading/sandbox-tier';
import {tryLanguages} from '../../grade/sandbox/language-trial';
import {CannotWrite} from '../journal/journal';
import {keptFolderBeside} from '../journal/kept-files';
import type {Policy} from '../../grade/model/policy';
import {VERDICTS} from '../../grade/verdicts/verdicts-folder';
import type {ClassGrades} from '../points/class-grades';
import {ownReports, REPLAYS} from '../reports/writing/report-files';
import {chooseReplay, findGrade, gradeLabel} from './replay-choice';
import type {ReplayChoice} from './replay-choice';
import {explainDifference, findRecordedRun} from './replay-difference';
import type {ReplayResult} from './replay-difference';
import {sandboxAsked} from './sandbox-options';
import type {SandboxFlags} from './sandbox-options';

export interface ReplayRequest extends SandboxFlags {
  readonly student: string;
  /** A token, the file of a token or a story, or a lab. */
  readonly token?: string | undefined;
  readonly standIns?: boolean;
  readonly plain?: boolean;
}

/** A course, or the results of plain `grade`. */
export interface ReplaySource {
  readonly grades: ClassGrades;
  readonly policy: Policy;
  readonly resultsFolder: string;
  /** The command up to the student's name: 'npx flotilla course replay'. */
  readonly command: string;
  regradeCommand(choice: ReplayChoice): string;
  /** @throws WrongUse */
  readFiles(choice: ReplayChoice): GradedTexts;
}

/** Returns the exit code: 1 if the run fails. @throws WrongUse */
export async function replayStudent(source: ReplaySource, request: ReplayRequest): Promise<number> {
  const grade = findGrade(source.grades, request.student);
  const choice = chooseReplay(grade, request.token);
  if (choice === undefined) {
    const labs = request.token ?? grade.labs.map(({lab}) => lab).join(', ');
    print(tidy(`${gradeLabel(grade)} passed every test of lab ${labs}, so there is no failure ` +
      'to replay.', output.look(request)));
    return EXIT.passed;
  }
  const {policy} = source;
  const texts = source.readFiles(choice);
  const language = languageOfLab(choice.lab, texts.keys(), policy);
  const programs = language === undefined ? [] : [grade.submission];
  const plan = await planSandbox(sandboxAsked(request), {
    findPrograms: () => programs,
    isAllSamples: async () => (await listSampleDigests()).includes(submissionDigest(texts)),
  });
  if (plan.require && plan.programs.length > 0) {
    throw new NotSecure(`nothing was replayed, because this lab is in ${language?.name}: ` +
      howToRunPrograms());
  }
  if (language !== undefined) {
    const languages = {[language.name]: language};
    await tryLanguages({labs: [choice.lab], policy: {...policy, languages}, sandbox: plan});
  }
  // Left alone, Node would answer this signal by opening its inspector to anybody on the machine.
  process.on('SIGUSR1', () => undefined);
  return withScratchFolder(async workFolder => {
    const sandbox = await openSandbox(plan);
    try {
      const verdictsFolder = path.join(source.resultsFolder, VERDICTS);
      const files = {sandbox, texts, policy, workFolder, verdictsFolder};
      return await new StudentReplay(choice, files, {source, request}).run();
    } finally {
      await sandbox.close();
    }
  });
}

class StudentReplay {
  private readonly source: ReplaySource;
  private readonly request: ReplayRequest;
  /** A story is no test of the grader, and has no task. */
  private readonly task: Task | undefined;

  constructor(
    private readonly choice: ReplayChoice, private readonly files: ReplayedFiles,
    {source, request}: {readonly source: ReplaySource; readonly request: ReplayRequest},
  ) {
    this.source = source;
    this.request = request;
    this.task = tasksOf(choice.lab, files.policy)
      .find(({definition}) => definition === choice.replay.definition);
  }

  async run(): Promise<number> {
    const {grade, graded, lab} = this.choice;
    this.say(`Subject: ${gradeLabel(grade)}, lab ${lab.number}, submission ${graded.checksum}`);
    const standIns = await this.chooseStandIns();
    const stage = await openReplayStage(this.files, lab, standIns);
    const result = 'subject' in stage ? await this.replayOn(stage, standIns)
      : this.printFinding(unreadyFinding(this.task ?? tasksOf(lab, this.files.policy)[0]!, stage));
    await this.files.sandbox.expectSound();
    const notes = [...this.compare(result, standIns), ...this.notesOnOtherRuns(standIns)];
    if (notes.length > 0) this.say('', ...notes);
    return result.verdict === 'passed' ? EXIT.passed : EXIT.failed;
  }

  /** A run with stand-ins keeps no token, so a recorded token is of the student's own files. */
  private countedWithStandIns(): boolean {
    const {graded, recorded} = this.choice;
    // Each part of lab 7 counts its better run, and this test passes only in the student's own.
    if (recorded?.isMasked === true && recorded.verdict === 'passed') return false;
    return graded.counted === 'stand-ins' && recorded !== undefined && recorded.token === undefined;
  }

  private async chooseStandIns(): Promise<readonly string[]> {
    if (this.request.standIns !== true && !this.countedWithStandIns()) return [];
    this.say('Grading the lab again, to find the earlier files that the grader replaces.');
    const policy = {...this.files.policy, standIns: true};
    const standIns = await findStandIns({...this.files, policy}, this.choice.lab, this.task);
    this.say(standIns.length === 0 ? 'This test runs on the student\'s own files alone.'
      : `The reference stands in for ${standIns.join(', ')}.`);
    return standIns;
  }

  private async replayOn(grounds: Grounds, standIns: readonly string[]): Promise<ReplayResult> {
    const {subject, servedTests} = grounds;
    const host = openReplayHost(grounds);
    const staff = {
      files: this.traceFiles(),
      commandFor: (token: string) => this.commandFor(token, standIns.length > 0),
    };
    const {result} = await printRun(this.choice.replay, {subject, host, servedTests, staff},
      {look: output.look(this.request)}).finally(() => host.close());
    const {verdict, shown: {failure}} = result;
    const recorded = findRecordedRun(this.choice, this.task);
    const isUnexplained = verdict === 'passed' && recorded !== undefined &&
      recorded.verdict !== 'passed';
    if (!isUnexplained || this.task === undefined) {
      return {verdict, rule: failure && ruleOf(failure.parts)};
    }
    // The grader also judges all seeds together, and repeats servers in processes of their own.
    const [finding] = await runTasks([this.task], grounds);
    if (finding!.verdict !== 'passed') {
      this.say('', 'This one run passes, but the test fails when the grader runs all of it:');
    }
    return this.printFinding(finding!);
  }

  private printFinding({verdict, told: {text, reason, rule, token}}: Finding): ReplayResult {
    // The text has the students' commands, which would run the reference here.
    const lines = (text ?? reason)?.split('\n').filter(line => !/^(?:Replay|Play) {2}/.test(line));
    if (lines !== undefined) this.say('', ...lines);
    if (token !== undefined) this.say(`Replay  ${this.commandFor(token, false)}`);
    return {verdict, rule};
  }

  private compare(result: ReplayResult, standIns: readonly string[]): readonly string[] {
    const {choice, source} = this;
    const recorded = findRecordedRun(choice, this.task);
    if (recorded === undefined || standIns.length > 0 && !this.countedWithStandIns()) return [];
    const outdated = findOutdated(source.grades, {
      policy: source.policy, kitDigest: kitDigest(), labs: [choice.lab],
      keptFolder: keptFolderBeside(source.resultsFolder),
    });
    return explainDifference(choice, recorded, {
      ...result, ...this.files.sandbox.report,
      isOutdated: outdated.some(({handIn}) => checksumOf(handIn.digest) === choice.graded.checksum),
      regradeCommand: source.regradeCommand(choice),
    });
  }

  private notesOnOtherRuns(standIns: readonly string[]): readonly string[] {
    const {grade, graded, replay} = this.choice;
    const notes: string[] = [];
    const isOwnRun = standIns.length === 0 && this.request.standIns !== true;
    if (graded.counted === 'stand-ins' && isOwnRun && !this.countedWithStandIns()) {
      notes.push('This lab counted with stand-ins for the student\'s failing earlier files. ' +
        'To replay that run:', this.commandFor(replay.text, true));
    }
    const others = grade.labs.filter(({lab, scenarios}) =>
      lab !== graded.lab && scenarios.some(({verdict}) => verdict !== 'passed'));
    for (const {lab} of this.request.token === undefined ? others : []) {
      notes.push(`Lab ${lab} has failures too: ${this.commandFor(String(lab), false)}`);
    }
    return notes;
  }

  private commandFor(token: string, hasStandIns: boolean): string {
    const words = [this.source.command, shellWord(this.request.student), shellWord(token)];
    return [...words, ...hasStandIns ? ['--stand-ins'] : []].join(' ');
  }

  /** Each submission has its own folder, because two students may fail on the same seed. */
  private traceFiles(): TraceFiles {
    const own = ownReports(this.source.resultsFolder);
    const inner = `${REPLAYS}/${this.choice.graded.checksum ?? 'submission'}`;
    const shown = path.relative('.', own.placeOf(inner)).replaceAll(path.sep, '/');
    return {
      ...traceFilesIn(own.placeOf(inner), shown),
      keepTrace(name, text) {
        try {
          own.write(`${inner}/${name}`, text);
          const ignoreFile = `${REPLAYS}/.gitignore`;
          if (!fs.existsSync(own.placeOf(ignoreFile))) own.write(ignoreFile, '*\n');
        } catch (error) {
          if (error instanceof CannotWrite) return null;
          throw error;
        }
        return `${shown}/${name}`;
      },
    };
  }

  private say(...lines: readonly string[]): void {
    const look = output.look(this.request);
    print(...lines.map(line => tidy(line, look)));
  }
}
