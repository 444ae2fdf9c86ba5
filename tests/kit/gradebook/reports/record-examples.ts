/**
 * Records, for each mistake of a lab that can lose data, the clearest public run of a mutant.
 *
 * Read next: example-runs.long.spec.ts; harness/gradebook/reports/example-runs.ts.
 */
import fs from 'node:fs';
import zlib from 'node:zlib';
import type {Host} from '../../../../harness/host/box';
import {definedFields} from '../../../../harness/host/json';
import {findingOf} from '../../../../harness/grade/engine/finding';
import type {Finding} from '../../../../harness/grade/engine/finding';
import {labFound} from '../../../../harness/grade/engine/lab-found';
import {clearerFirst} from '../../../../harness/grade/engine/pictures';
import {tasksOf} from '../../../../harness/grade/engine/tasks';
import type {Task} from '../../../../harness/grade/engine/tasks';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {safetyBrokenBy} from '../../../../harness/grade/model/safety';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {exampleRunsFile} from '../../../../harness/gradebook/reports/example-runs';
import type {ExampleRun} from '../../../../harness/gradebook/reports/example-runs';
import {gradedPictures} from '../../../../harness/grade/cards/graded-cards';
import {isRandom} from '../../../../harness/scenario/definition';
import type {Lab} from '../../../../harness/scenario/labs';
import {resultOf} from '../../../../harness/scenario/results';
import {refreshFile} from '../../house/refresh/fresh-files';
import {allMutants, compileAll, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';

export const PLACE_IN_CODE = /\b(?:reference|mutants|hidden)\/|\.[jt]s:\d/;
/** The scripted tests up to this lab are so quick that each unsafe mutant meets all of them. */
const LAST_QUICK_LAB = 5;
/** A longer run is hard to follow, so any shorter one is better. */
const SHORT_RUN_EVENTS = 1_000;

interface RiskyRun {
  readonly finding: Finding;
  readonly events: number;
  /** True if somebody wrote the test's steps, and the mutant names it as a catcher. */
  readonly isIntended: boolean;
  readonly mistake: string;
  record(): ExampleRun;
}

export function publicTasks(lab: Lab): readonly Task[] {
  return tasksOf(lab, DEFAULT_POLICY).filter(({isHidden}) => !isHidden);
}

export async function recordExamples(lab: Lab, host: Host): Promise<void> {
  const mutants = allMutants().filter(mutant => mutant.lab === lab.number)
    .filter(({harms = 'data', file}) => harms === 'data' && !file.startsWith('tests/'));
  compileAll(mutants);
  const bestByMistake = new Map<string, RiskyRun>();
  for (const mutant of mutants) {
    for (const task of chooseTasks(mutant, lab)) {
      const run = await findRiskyRun(mutant, task, host);
      if (run === undefined || !isClearer(run, bestByMistake.get(run.mistake))) continue;
      if (!PLACE_IN_CODE.test(JSON.stringify(run.record()))) bestByMistake.set(run.mistake, run);
    }
  }
  const text = JSON.stringify([...bestByMistake.values()].map(run => run.record()));
  const file = exampleRunsFile(lab.number);
  // Another version of Brotli may pack the same text differently.
  if (fs.existsSync(file) && zlib.brotliDecompressSync(fs.readFileSync(file)).toString() === text) {
    return;
  }
  refreshFile('examples', file, zlib.brotliCompressSync(text));
}

function chooseTasks({caughtBy}: Mutant, lab: Lab): readonly Task[] {
  const tasks = publicTasks(lab);
  const named = tasks.filter(({definition}) => caughtBy.includes(definition.name));
  if (lab.number > LAST_QUICK_LAB) return named;
  const scripted = tasks.filter(({definition: {seeds, name, options}}) =>
    seeds.length === 1 && options.servers !== undefined && !isSearch(name));
  return [...new Set([...named, ...scripted])];
}

function isSearch(name: string): boolean {
  return name.startsWith('every-');
}

function isClearer(run: RiskyRun, best: RiskyRun | undefined): boolean {
  if (best === undefined) return true;
  if (Math.max(run.events, best.events) > SHORT_RUN_EVENTS) return run.events < best.events;
  if (run.isIntended !== best.isIntended) return run.isIntended;
  return (clearerFirst(run.finding, best.finding) || run.events - best.events) < 0;
}

/** Returns undefined unless the mutant puts data at risk in this test. */
export async function findRiskyRun(
  mutant: Mutant, task: Task, host: Host,
): Promise<RiskyRun | undefined> {
  const {lab, definition} = task;
  const result = await resultOf(definition, {subject: layOver(mutant), host, explain: false});
  const {failure, events} = result.shown;
  const broke = safetyBrokenBy(failure === undefined ? [] : [failure.parts]);
  if (broke.length === 0 || failure?.parts.isLucky === true) return undefined;
  const finding = findingOf(task, result, {mayTell: true, picture: null, broke});
  const [named] = findMistakes(labGrade(labFound({lab, own: [finding]}), DEFAULT_POLICY));
  const mistake = named!.id.replace(/^\d+\//, '');
  const record = (): ExampleRun => {
    const {picture, recording} = gradedPictures(result) ?? {};
    const timelines = recording && zlib.inflateSync(Buffer.from(recording, 'base64')).toString();
    // The cause, the hint and the places are about the mutant's code.
    const {why, facts, snippet} = finding.told.card!;
    return {
      lab: lab.number, mistake, mutant: mutant.id, name: definition.name, title: definition.title,
      card: {facts, places: [], ...definedFields({why, snippet})},
      ...definedFields({reason: finding.told.reason, picture, timelines}),
    };
  };
  const isIntended = mutant.caughtBy.includes(definition.name) && !isSearch(definition.name) &&
    !isRandom(definition);
  return {finding, events, isIntended, mistake, record};
}
