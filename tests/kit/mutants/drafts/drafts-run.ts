/**
 * Runs drafts through a checkout's `test LAB --step N`, and judges the function that it names.
 *
 * Promises: each draft starts from the progress of a student who has run every earlier step, and
 * not yet this one. At most two commands run at a time.
 * Read next: drafts-figures.ts.
 */
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {measureFlotilla} from '../../../../harness/tools/slowest/process-cost';
import {codeAtLine, draftText, functionAtLine, writeDraft} from './drafts-mistakes';
import type {Mistake} from './drafts-mistakes';
import type {Draft} from './drafts-sample';
import {STEPS, splitStep} from './drafts-stages';

interface Advice {
  readonly label:
    'Fix first' | 'Suspects' | 'Guesses' | 'Fix an earlier lab' | 'no name' | 'unreadable';
  /** True if the first function that is named has one of the draft's mistakes. */
  readonly isRight: boolean;
}

interface NamedCode {
  /** The number of the draft's mistakes that are in a named function or class. */
  readonly mistakesInside: number;
  readonly linesNamed: number;
}

interface Waits {
  /** This is the time of a second run, whose reporter explains nothing. */
  readonly secondsOfTests?: number;
  /** A run without a problem has none. */
  readonly secondsToExplanation?: number | undefined;
}

export interface DraftResult extends Advice, NamedCode, Waits {
  readonly name: string;
  readonly step: string;
  readonly mistakes: readonly string[];
  /** False if the tests pass, even with type errors. */
  readonly hasFailed: boolean;
  readonly exitCode: number | null;
  readonly seconds: number;
  readonly report: string;
}

export interface Measurement {
  readonly checkout: string;
  /** The reports of the steps that fail without a mistake. There must be none. */
  readonly reportsByFailedStep: Readonly<Record<string, string>>;
  readonly results: readonly DraftResult[];
}

/** The contents of a subject's progress files, by their names. */
type History = ReadonlyMap<string, Buffer>;

/** `npm test` uses this size. */
const SEMI_SPACE_MB = 8;
const PRINT_PROGRESS_FOLDER = `
  const {ProgressStore} = require('./harness/runner/progress-store');
  const {findSubject} = require('./harness/scenario/subject');
  process.stdout.write(new ProgressStore(findSubject(process.argv[1])).folder);`;

export function judgeAdvice(report: string, {step, mistakes}: Omit<Draft, 'name'>): Advice {
  const advice = /^(Fix first|Suspects|Guesses):.*/ms.exec(report);
  if (advice === null) {
    const label = /^Fix lab \w+ first/m.test(report) ? 'Fix an earlier lab' : 'no name';
    return {label, isRight: false};
  }
  const place = /^[\w ]+:\s+[^(]+\(mine\/(.+?):(\d+)\)/.exec(advice[0]);
  if (place === null) return {label: 'unreadable', isRight: false};
  const file = place[1]!;
  const inFile = mistakes.filter(mistake => mistake.file === file);
  const isRight = inFile.some(({inside}) =>
    inside === functionAtLine(draftText(file, step, mistakes), Number(place[2])));
  return {label: advice[1] as Advice['label'], isRight};
}

export function measureNamedCode(report: string, {step, mistakes}: Omit<Draft, 'name'>): NamedCode {
  const [advice = ''] = /^(?:Fix first|Suspects|Guesses):.*(?:\r?\n +.*)*/m.exec(report) ?? [];
  const functions = new Set<string>();
  const lines = new Set<string>();
  for (const [, file = '', line] of advice.matchAll(/\(mine\/(.+?):(\d+)\)/g)) {
    const code = codeAtLine(draftText(file, step, mistakes), Number(line));
    for (const name of code.functions) functions.add(`${file} ${name}`);
    for (const number of code.lines) lines.add(`${file}:${number}`);
  }
  const found = mistakes.filter(({file, inside}) => functions.has(`${file} ${inside}`));
  return {mistakesInside: found.length, linesNamed: lines.size};
}

/** A student's folder, with the progress that a checkout keeps for it. */
class Student {
  private readonly folder = path.join(makeTemporaryFolder('flotilla-drafts-'), 'mine');
  private readonly progressFolder: string;

  constructor(private readonly checkout: string) {
    fs.mkdirSync(this.folder);
    const words = ['-r', './harness/host/register.js', '-e', PRINT_PROGRESS_FOLDER, this.folder];
    this.progressFolder = execFileSync(process.execPath, words, {cwd: checkout, encoding: 'utf8'});
    assert.equal(path.basename(path.dirname(this.progressFolder)), 'progress');
  }

  async test(step: string, mistakes: readonly Mistake[], options: readonly string[] = []) {
    const {lab, number} = splitStep(step);
    writeDraft(this.folder, step, mistakes);
    const words = ['test', lab, '--step', number, '--plain', '--subject', this.folder];
    const {exitCode, seconds, output, pieces} =
      await measureFlotilla([...words, ...options], SEMI_SPACE_MB, this.checkout);
    const secondsToExplanation = pieces.find(({text}) => /^Problem 1 /m.test(text))?.seconds;
    return {exitCode, seconds, secondsToExplanation, report: output.toString()};
  }

  saveHistory(): History {
    if (!fs.existsSync(this.progressFolder)) return new Map();
    return new Map(fs.readdirSync(this.progressFolder)
      .map(name => [name, fs.readFileSync(path.join(this.progressFolder, name))]));
  }

  restoreHistory(history: History): void {
    removeFolder(this.progressFolder);
    fs.mkdirSync(this.progressFolder, {recursive: true});
    for (const [name, bytes] of history) {
      fs.writeFileSync(path.join(this.progressFolder, name), bytes);
    }
  }

  close(): void {
    removeFolder(this.progressFolder);
    removeFolder(path.dirname(this.folder));
  }
}

async function runDraft(student: Student, draft: Draft, history: History): Promise<DraftResult> {
  const {name, step, mistakes} = draft;
  student.restoreHistory(history);
  const {exitCode, seconds, secondsToExplanation, report} = await student.test(step, mistakes);
  student.restoreHistory(history);
  const {seconds: secondsOfTests} = await student.test(step, mistakes, ['--reporter', 'dot']);
  return {
    name, step, exitCode, seconds, report, secondsOfTests, secondsToExplanation,
    mistakes: mistakes.map(mistake => mistake.name),
    hasFailed: /^(FAIL|Problem 1) /m.test(report),
    ...judgeAdvice(report, draft),
    ...measureNamedCode(report, draft),
  };
}

/** One student walks through the steps, and then helps the other with the drafts that are left. */
export async function measureDrafts(
  drafts: readonly Draft[], checkout: string,
): Promise<Measurement> {
  const walker = new Student(checkout);
  const helper = new Student(checkout);
  const reportsByFailedStep: Record<string, string> = {};
  const historiesByStep = new Map<string, Promise<History>>();
  const lastPosition = Math.max(...drafts.map(({step}) => STEPS.indexOf(step)));
  let walk: Promise<History> = Promise.resolve(new Map());
  for (const step of STEPS.slice(0, lastPosition + 1)) {
    historiesByStep.set(step, walk);
    walk = walk.then(async () => {
      const {exitCode, report} = await walker.test(step, []);
      if (exitCode !== 0) reportsByFailedStep[step] = report;
      return walker.saveHistory();
    });
  }

  const waiting = [...drafts.entries()];
  const results: DraftResult[] = [];
  const runWaiting = async (student: Student): Promise<void> => {
    while (waiting.length > 0) {
      const [position, draft] = waiting.shift()!;
      results[position] = await runDraft(student, draft, await historiesByStep.get(draft.step)!);
    }
  };
  const ends = await Promise.allSettled([walk.then(() => runWaiting(walker)), runWaiting(helper)]);
  walker.close();
  helper.close();
  for (const end of ends) {
    if (end.status === 'rejected') throw end.reason;
  }
  return {checkout, reportsByFailedStep, results};
}
