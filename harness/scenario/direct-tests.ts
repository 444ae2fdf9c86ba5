/**
 * Makes scenarios of direct tests. They earn no points, and are never graded.
 *
 * Promises: a case fails only in a box of its own. Cases share a box as long as they pass, because
 * that is faster.
 * Read next: guests/direct/direct-test.ts, the form of such a test.
 */
import type {CaseStory, Mismatch, Overrun} from '../guests/direct/case-story';
import type {
  DirectAnswer, DirectNews, DirectRequest, ListedTest,
} from '../guests/direct/direct-types';
import {kitModules, path, root} from '../host/surroundings';
import {LabFailure} from '../world/lab-failure';
import {howMany} from '../world/text-layout';
import type {Scene} from './definition';
import {DIRECT_BOX, REJECTED, THROWN} from './errors/fault-watch';
import {folderOf, labNumbered} from './labs';
import {scenario, section} from './language';
import {isTimeout} from './errors/loops';
import {registry} from './registry';
import {announceWork} from './watched-test';

/** A case that takes longer waits for a promise that never settles. */
const CASE_MS_MAX = 120_000;
const NEVER_ENDS: Mismatch = {name: 'a promise', actual: 'still pending', expected: 'settled'};

export interface TestInFile {
  readonly test: ListedTest;
  readonly file: string;
  readonly source: string;
}

/**
 * States the tests of files in the lab's folder `direct/`, in the order of their steps. Call it
 * inside `lab`.
 *
 * @param sourcesByName has the paper's section for each file, or a source that lab.ts names.
 */
export function directTests(sourcesByName: Readonly<Record<string, string>>): void {
  const all = Object.entries(sourcesByName).flatMap(([name, source]) => loadTests(name, source));
  all.sort((a, b) => a.test.step - b.test.step);
  for (const group of new Set(all.map(({test}) => groupTitle(test)))) {
    const members = all.filter(({test}) => groupTitle(test) === group);
    section(members[0]!.source, group, () => {
      for (const found of members) {
        const {name, needsSnapshots, work} = found.test;
        const options = {
          name, points: 0, isUngraded: true, isLong: work !== undefined,
          ...needsSnapshots && {needsSnapshots},
        };
        const body = (scene: Scene): Promise<void> => runAllCases(scene, found);
        registry.directFiles.set(body, path.join(root, 'tests', `${found.file}.ts`));
        scenario(found.test.title, options, body);
      }
    });
  }
}

function loadTests(name: string, source: string): readonly TestInFile[] {
  const file = `${folderOf(labNumbered(registry.place!.lab)!)}/direct/${name}`;
  const loaded = kitModules.load(path.join(root, 'tests', `${file}.ts`));
  return (loaded as {tests: readonly ListedTest[]}).tests.map(test => ({test, file, source}));
}

/** feedback/progress/units.ts reads the step from this title. */
function groupTitle({step, isFirst}: ListedTest): string {
  return isFirst === true ? 'your first function' : `direct tests of step ${step}`;
}

async function runAllCases(scene: Scene, found: TestInFile): Promise<void> {
  const news: BoxRun['news'] = {passedCase: -1};
  // A case makes all its calls within one event, so a count of events would mislead.
  announceWork(found.test.work ?? howMany(found.test.cases.length, 'case'));
  while (news.passedCase < found.test.cases.length - 1) {
    const passedBefore = news.passedCase;
    try {
      await scene.again(fresh => runInBox(fresh, found, {news, tellsStory: false}));
    } catch (error) {
      if (!(error instanceof LabFailure)) throw error;
      // The first case has had a box of its own, and a repetition would wait for the clock again.
      if (news.isTimedOut && news.passedCase === passedBefore) throw error;
      const lastSuspect = Math.min(news.passedCase + 1, found.test.cases.length - 1);
      // A rejection that nobody awaits is reported only after the later cases have passed.
      if (error.parts.rule === REJECTED) news.passedCase = passedBefore;
      const retell = (fresh: Scene): Promise<void> =>
        runInBox(fresh, found, {news, tellsStory: true});
      do await scene.again(retell, {isRepeat: true});
      while (news.passedCase < lastSuspect);
    }
  }
}

export interface BoxRun {
  /** The run begins after `passedCase`, and keeps this up to date. */
  readonly news: {passedCase: number; story?: CaseStory; isTimedOut?: boolean};
  readonly tellsStory: boolean;
}

export async function runInBox(
  {world, addBox}: Scene, found: TestInFile, {news, tellsStory}: BoxRun,
): Promise<void> {
  const {test: {name, caseMsMax = CASE_MS_MAX}, file} = found;
  let overrun: Overrun | undefined;
  world.observe({
    effectKinds: ['changed'],
    effect: (_box, effect) => {
      if (effect.kind !== 'changed') return;
      const {overrun: reported, ...progress} = JSON.parse(effect.fields) as DirectNews;
      overrun ??= reported;
      Object.assign(news, progress);
    },
  });
  addBox('direct', DIRECT_BOX, [DIRECT_BOX]);
  const request: DirectRequest = {file, name, firstCase: news.passedCase + 1, tellsStory};
  let answer: DirectAnswer;
  try {
    const call = world.call(DIRECT_BOX, 'direct test', request);
    const hasEnded = await world.run(caseMsMax, () => call.done);
    answer = hasEnded ? JSON.parse(call.value!) as DirectAnswer : {mismatch: NEVER_ENDS};
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    news.isTimedOut = world.trace.steps
      .some(step => step.kind === 'effect' && isTimeout(step.effect));
    const stopped = {...found, story: news.story};
    if (overrun === undefined) {
      throw withCauseOfThrow(loadFailures().failureOfFault(error.parts, stopped), news.story);
    }
    const {failureOfOverrun} = require('./errors/direct-overrun') as
      typeof import('./errors/direct-overrun');
    throw failureOfOverrun(overrun, {...stopped, stack: error.parts.stack ?? []});
  }
  const {mismatch, assertion} = answer;
  const failed = {...found, story: news.story};
  if (mismatch !== undefined) throw loadFailures().failureOfMismatch(mismatch, failed);
  if (assertion !== undefined) throw loadFailures().failureOfAssertion(assertion, failed);
}

/** The line that threw may be correct, and have run only because of an earlier mistake. */
function withCauseOfThrow(failure: LabFailure, story: CaseStory | undefined): LabFailure {
  if (story?.causeOfThrow === undefined || failure.parts.rule !== THROWN) return failure;
  const {text, hint, culprit} = story.causeOfThrow;
  const functions = [culprit];
  return new LabFailure({...failure.parts, functions, origin: {text, hint, functions}});
}

function loadFailures(): typeof import('./errors/direct-failures') {
  return require('./errors/direct-failures') as typeof import('./errors/direct-failures');
}
