/**
 * Runs the public tests on the files of a hand-in, and counts their points without a report.
 *
 * The tests run on a copy of the graded files. So a file that the zip lacks is missed here, too.
 * Read next: hand-in-progress.ts; mocha/mocha-tests.ts, which runs the same scenarios with a
 * report.
 */
import fs from 'node:fs';
import path from 'node:path';
import {buildFolder} from '../host/folders.js';
import {InProcessHost} from '../host/in-process-host';
import {inMacrotask} from '../host/macrotask';
import {Watchdog} from '../host/limits/watchdog';
import {sumPoints} from '../feedback/progress/standing';
import {findStepNumber} from '../feedback/progress/units';
import {isPostponedTest, isSkippedStep} from '../feedback/progress/ways';
import {fullTitleOf} from '../feedback/report/scenario-list';
import type {ScenarioDefinition} from '../scenario/definition';
import {buildProgram} from '../scenario/programs/home-build';
import {startProgramHost} from '../scenario/programs/home-program';
import {gradedLanguage} from '../scenario/programs/own-language';
import {
  canLoseData, capAtHome, listStepGainsAtHome, pointsAtHome,
} from '../scenario/course/home-score';
import type {NamedLab} from '../scenario/labs';
import {failedToLoad} from '../scenario/outcome';
import type {ScenarioResult} from '../scenario/outcome';
import {roundPoints} from '../scenario/points';
import type {StepGain} from '../scenario/points';
import {registry} from '../scenario/registry';
import {RepeatedLoop} from '../scenario/errors/repeated-loop';
import {describeScenario, resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import {checkTypes} from '../scenario/errors/type-check';
import type {GradedTexts} from './submission/checksum';
import {LAB_FILES} from '../scenario/course/file-rule';
import {isRunning} from '../system/processes/process-mark';
import {removeFolder} from '../system/remove-folder.js';
import {writeFilesInto} from '../system/write-files';
import {WrongUse} from '../system/wrong-use';
import type {HandInProgress} from './hand-in-progress';
import type {ProgressStore} from './progress-store';
import {noticeSlowTests} from './subject-host';

export interface LabPoints {
  readonly named: NamedLab;
  readonly points: number;
  readonly pointsMost: number;
  readonly stepGains?: readonly StepGain[];
  readonly failed: number;
  readonly notWritten: number;
  /** These tests wait for code that the short way skips. `notWritten` does not count them. */
  readonly postponed: number;
  /** The course's cap, if a rule that protects data is broken. */
  readonly cap: number | undefined;
  /** The place of an endless loop, if it kept the rest of the lab's tests from running. */
  readonly loop: string | undefined;
  /** The tests that failed because the code does not load. */
  readonly notLoaded?: readonly ScenarioResult[];
  /** The reason why a program in another language could not be built or started. */
  readonly notRun?: string;
}

interface Counting extends ResultOptions {
  readonly progress: HandInProgress;
}

/**
 * @param progress records the verdicts, and has the order in which the student takes the steps.
 * @param onLab is called as soon as a lab is counted.
 * @returns the number of type errors, or undefined if no type checker works here.
 */
export async function countHomePoints(
  texts: GradedTexts, labs: readonly NamedLab[], progress: HandInProgress,
  onLab: (points: LabPoints) => void,
): Promise<number | undefined> {
  const subject = {name: 'skeleton', folder: makeFolderForCopy()};
  const watchdog = Watchdog.start();
  noticeSlowTests(watchdog);
  const host = new InProcessHost({watchdog});
  try {
    writeFilesInto(subject.folder, texts);
    const checking = checkTypes(subject, [...LAB_FILES].filter(name => !name.includes('/')))
      .catch(() => undefined);
    const options = {subject, host, progress, explain: false};
    for (const named of labs) {
      onLab(await countOnProgram(named, options) ?? await countLab(named, options));
    }
    const typeErrors = await checking;
    await progress.save(options, typeErrors ?? []);
    return typeErrors?.length;
  } finally {
    await host.close();
    void watchdog?.stop();
    removeFolder(subject.folder);
  }
}

/** Ctrl-C ends a run at once and leaves its copy behind, so the next run removes that. */
function makeFolderForCopy(): string {
  fs.mkdirSync(buildFolder, {recursive: true});
  for (const name of fs.readdirSync(buildFolder)) {
    const pid = /^hand-in-(\d+)-\w{6}$/.exec(name)?.[1];
    if (pid !== undefined && !isRunning(pid)) removeFolder(path.join(buildFolder, name));
  }
  return fs.mkdtempSync(path.join(buildFolder, `hand-in-${process.pid}-`));
}

/** Undefined if the lab's TypeScript is graded. */
async function countOnProgram(named: NamedLab, options: Counting): Promise<LabPoints | undefined> {
  if (named.lab.isFromScratch !== true) return undefined;
  const language = gradedLanguage(options.subject, named.lab);
  if (language === undefined) return undefined;
  try {
    const program = buildProgram(options.subject, named.lab, language);
    const subject = {...options.subject, program};
    const host = await startProgramHost(program);
    return await countLab(named, {...options, subject, host}).finally(() => host.close());
  } catch (error) {
    if (!(error instanceof WrongUse)) throw error;
    const pointsMost = sumPoints(registry.scenariosNamed(named));
    return {
      named, points: 0, pointsMost, failed: 0, notWritten: 0, postponed: 0, loop: undefined,
      cap: undefined, notRun: error.message,
    };
  }
}

async function countLab(named: NamedLab, {progress, ...options}: Counting): Promise<LabPoints> {
  const all = registry.scenariosNamed(named);
  const results: ScenarioResult[] = [];
  const loops = new RepeatedLoop();
  let [failed, notWritten, postponed] = [0, 0, 0];
  for (const definition of all) {
    if (loops.placeIn(definition.lab) !== undefined) break;
    // Boxes must run outside of any promise.
    await new Promise<void>(inMacrotask);
    const result = await resultOf(definition, options);
    loops.note(result);
    results.push(result);
    progress.note(definition, result, options.subject);
    if (result.verdict === 'failed') failed++;
    if (result.verdict !== 'not written') continue;
    if (isPostponed(definition, result, progress.store)) postponed++;
    else notWritten++;
  }
  const skipped = all.slice(results.length);
  for (const definition of skipped) progress.noteLoopSkip(definition);
  const chosen = [...results, ...skipped.map(describeScenario)];
  return {
    named, failed, notWritten, postponed,
    notLoaded: results.filter(({shown}) => failedToLoad(shown)),
    points: roundPoints(pointsAtHome(chosen)),
    stepGains: listStepGainsAtHome(chosen),
    pointsMost: sumPoints(all),
    cap: results.some(canLoseData) ? capAtHome(named.lab.number) : undefined,
    loop: loops.placeIn(named.lab.number),
  };
}

function isPostponed(
  test: ScenarioDefinition, {shown}: ScenarioResult, {units, way}: ProgressStore,
): boolean {
  const unit = units.find(({lab, part}) => lab.number === test.lab && part?.letter === test.part);
  if (unit === undefined) return false;
  const step = findStepNumber(unit, fullTitleOf(test));
  return isSkippedStep(unit, step, way) ||
    isPostponedTest({lab: test.lab, step, waitsFor: shown.notWritten}, way);
}
