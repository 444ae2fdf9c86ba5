/**
 * Runs the earlier steps again whose code has changed since they ran.
 *
 * Promises: the asked lab's steps run in full, and so does an earlier lab whose own file was
 * edited. Other labs run only their short tests. A test that is left out stays marked as changed.
 * A step that was never done runs only until a test shows that it is still open.
 * An endless loop ends the tests of its unit. Later units still run, because they may not reach it.
 * Read next: feedback/progress/step-code.ts, which decides what has changed; run-progress.ts.
 */
import type {CurrentTest, Standing} from '../feedback/progress/standing';
import type {Unit} from '../feedback/progress/units';
import {output} from '../feedback/report/output';
import {SHORT_EVENTS} from '../scenario/reruns/bounded-runs';
import type {ScenarioDefinition} from '../scenario/definition';
import {LoopGuard} from '../scenario/first-tries';
import {endedInLoop, waitedForLoop} from '../scenario/errors/loops';
import type {ScenarioResult} from '../scenario/outcome';
import {registry} from '../scenario/registry';
import {resultOf} from '../scenario/results';
import type {ResultOptions} from '../scenario/results';
import {subjectFiles} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {listWorkFiles} from '../feedback/progress/step-code';

/** A lab with so many failures would fail its later labs too, and can make them very slow. */
const FAILURES_MAX = 20;
/** A loop that only a limit of seconds stops would otherwise cost that long in every later unit. */
const WAITS_MAX = 2;

export interface Recheck extends Pick<ResultOptions, 'subject' | 'host'> {
  /** The first unit that the student asked for. */
  readonly asked: Unit;
  readonly signal?: AbortSignal | undefined;
}

export interface Rechecked {
  readonly resultsByUnit: ReadonlyMap<Unit, readonly ScenarioResult[]>;
  /** These tests would have run, but each might have waited for the same endless loop. */
  readonly skippedAfterLoop: readonly ScenarioDefinition[];
}

/** @param standings have only the outdated tests that come before the asked ones. */
export async function recheckSteps(
  standings: readonly Standing[], recheck: Recheck,
): Promise<Rechecked> {
  const {subject, host, asked, signal} = recheck;
  const resultsByUnit = new Map<Unit, ScenarioResult[]>();
  const skippedAfterLoop: ScenarioDefinition[] = [];
  const guard = new LoopGuard();
  const running = {subject, host, explain: false, keepsPrints: true};
  let waitCount = 0;
  for (const standing of standings) {
    const {unit, outdatedTests, passedSteps} = standing;
    const results: ScenarioResult[] = [];
    resultsByUnit.set(unit, results);
    let runsLongTests = unit === asked || hasOwnEdit(standing, asked, subject);
    let hasLooped = waitCount >= WAITS_MAX;
    const openSteps = new Set<number>();
    for (const test of outdatedTests) {
      const {name, stepNumber} = test;
      if (openSteps.has(stepNumber) || (isLongPass(test) && !runsLongTests)) continue;
      const definition = registry.homeScenariosOf(unit).find(other => other.name === name);
      if (definition === undefined) continue;
      // A long test might wait for the endless loop that has broken its step.
      if (definition.options.isLong === true && isKnownBroken(standing, stepNumber)) continue;
      if (hasLooped) {
        skippedAfterLoop.push(definition);
        continue;
      }
      signal?.throwIfAborted();
      output.showProgress(`Testing ${unit.heading} again, because its code has changed`);
      const result = await guard.run(definition, running, code => resultOf(definition, code));
      hasLooped = result === undefined || endedInLoop(result.shown);
      if (result === undefined) {
        skippedAfterLoop.push(definition);
        continue;
      }
      results.push(result);
      guard.noteOutcome(result.shown);
      if (waitedForLoop(result.shown)) waitCount++;
      if (hasLooped || result.verdict === 'passed') continue;
      if (passedSteps.includes(stepNumber)) runsLongTests = false;
      else openSteps.add(stepNumber);
    }
    if (results.filter(({verdict}) => verdict === 'failed').length >= FAILURES_MAX) break;
  }
  return {resultsByUnit, skippedAfterLoop};
}

/** A test that has failed or has lost its points always runs, so that the fix is noticed. */
function isLongPass({verdict, isSkippedAfterLoop, events = Infinity}: CurrentTest): boolean {
  return verdict === 'passed' && isSkippedAfterLoop !== true && events > SHORT_EVENTS;
}

function isKnownBroken({brokenSteps}: Standing, stepNumber: number): boolean {
  return brokenSteps.some(({number, mayBeFixed}) => number === stepNumber && !mayBeFixed);
}

/** A file that the asked unit works on changes with every save, so it does not count. */
function hasOwnEdit({unit, changedFiles}: Standing, asked: Unit, subject: Subject): boolean {
  const inWork = subjectFiles(subject, listWorkFiles(asked));
  const own = subjectFiles(subject, listWorkFiles(unit));
  return changedFiles.some(file => own.includes(file) && !inWork.includes(file));
}
