/**
 * What a lab earned: its scenarios counted up by the policy, in the run that came to more.
 *
 * Promises: pure; points are rounded once, when they are what they count. A lab that broke a safety
 * property earns no more than the policy lets it, and its scenarios then share that.
 * Read next: ../shares.ts, for what a scenario is worth; settle.ts.
 */
import {SAFETY_PROPERTIES} from '../../world/lab-failure';
import type {SafetyProperty} from '../../world/lab-failure';
import type {FormerLab, LabFound, RunFound, ScenarioFound} from '../found';
import {exactPoints, roundPoints} from '../grade';
import type {LabGrade, ScenarioGrade} from '../grade';
import {revealOf, visibilityOf, worthOf} from '../policy';
import type {Policy} from '../policy';
import {sharesOf} from '../shares';

/** One run of all scenarios, counted up. */
interface Counted {
  /** In the order of the lab's scenarios. */
  readonly runs: readonly RunFound[];
  /** What the scenarios that passed are worth. */
  readonly shares: number;
  /** The same, but from schema 1 as it was counted then. */
  readonly points: number;
  readonly broke: readonly SafetyProperty[];
  /** What is left of the points where safety broke. */
  readonly earned: number;
}

/** @param points if they are known, and not to be counted up. */
type Count = (runs: readonly RunFound[], points?: number) => Counted;

interface BothRuns {
  readonly own: Counted;
  /** Undefined where nothing was to be won, and where the policy wants no stand-ins. */
  readonly standIns: Counted | undefined;
}

export function labGrade(found: LabFound, policy: Policy): LabGrade {
  const worth = worthOf(policy, {number: found.lab, points: found.points});
  const shareOf = sharesOf(found, worth, policy);
  const atMost = worth * (policy.safety?.labAtMost ?? 1);
  const count: Count = (runs, known) => {
    const shares = runs.reduce((sum, {verdict}, n) =>
      sum + (verdict === 'passed' ? shareOf(found.scenarios[n]!) : 0), 0);
    const points = known ?? shares;
    const broke = SAFETY_PROPERTIES.filter(one => runs.some(run => run.broke?.includes(one)));
    const earned = broke.length === 0 ? points : Math.min(points, atMost);
    return {runs, shares, points, broke, earned};
  };
  const {own, standIns} = found.former === undefined
    ? bothRuns(found, count) : formerRuns(found, found.former, {count, worth});
  const stoodIn = policy.standIns === false ? undefined : standIns;
  const isOwn = stoodIn === undefined || stoodIn.earned <= own.earned;
  const {runs, shares, points, broke, earned} = isOwn ? own : stoodIn;
  // Schema 1 kept the sum in whole cents.
  const factor = Math.abs(earned - shares) < 0.01 ? 1 : earned / shares;
  return {
    lab: found.lab, name: found.name, title: found.title,
    points: roundPoints(earned), pointsMost: worth, counted: isOwn ? 'own' : 'stand-ins',
    ...found.checksum === undefined ? {} : {checksum: found.checksum},
    ownPoints: roundPoints(own.earned),
    standInPoints: stoodIn === undefined ? null : roundPoints(stoodIn.earned),
    scenarios: found.scenarios.map((scenario, n) => scenarioGrade(scenario, runs[n]!, {
      lab: found.lab, policy, pointsMost: shareOf(scenario), factor,
    })),
    ...broke.length === 0 ? {} : {safetyBroken: broke},
    ...found.fixFirst === undefined || !isOwn ? {} : {fixFirst: found.fixFirst},
    ...broke.length === 0 || points <= atMost ? {} : {
      capped: {points: roundPoints(points), atMost: roundPoints(atMost)},
    },
  };
}

function bothRuns({scenarios, standIns}: LabFound, count: Count): BothRuns {
  return {
    own: count(scenarios),
    standIns: standIns === 'judged' ? count(scenarios.map(withStandIns)) : undefined,
  };
}

/** What failed in both runs failed for a reason that the student's own run may tell. */
function withStandIns(own: ScenarioFound): RunFound {
  const {stoodIn} = own;
  if (stoodIn === undefined) return own;
  if (own.verdict !== 'failed' || stoodIn.verdict !== 'failed') return stoodIn;
  const {verdict, seedsRun, seedsPassed, broke} = stoodIn;
  const {broke: _onOwn, ...told} = toldBy(own);
  return {verdict, seedsRun, seedsPassed, ...told, ...broke === undefined ? {} : {broke}};
}

/** Schema 1 kept the points of both runs, and the scenarios of the one that counted. */
function formerRuns(
  {scenarios}: LabFound, former: FormerLab,
  {count, worth}: {readonly count: Count; readonly worth: number},
): BothRuns {
  const {ownPoints, standInPoints, pointsMost} = former;
  const known = (points: number): Counted =>
    count(scenarios, pointsMost === 0 ? points : points * worth / pointsMost);
  return {
    own: known(ownPoints), standIns: standInPoints === null ? undefined : known(standInPoints),
  };
}

function scenarioGrade(
  {name, part, section, group, title, isHidden}: ScenarioFound, run: RunFound,
  {lab, policy, pointsMost, factor}: {
    readonly lab: number; readonly policy: Policy; readonly pointsMost: number;
    /** Of the points, what the lab may keep. */
    readonly factor: number;
  },
): ScenarioGrade {
  const {verdict, seedsRun, seedsPassed} = run;
  return {
    name, ...part === undefined ? {} : {part}, section, group, title, isHidden,
    points: verdict === 'passed' ? exactPoints(pointsMost * factor) : 0,
    pointsMost: exactPoints(pointsMost), verdict, seedsRun, seedsPassed, ...toldBy(run),
    reveal: revealOf(policy, lab, name, isHidden),
    visibility: visibilityOf(policy, lab, name, isHidden),
  };
}

type Told = Pick<RunFound,
  'seedFailed' | 'cause' | 'broke' | 'rule' | 'form' | 'reason' | 'token' | 'text' | 'picture'>;

function toldBy(
  {seedFailed, cause, broke, rule, form, reason, token, text, picture}: RunFound,
): Told {
  return {
    ...seedFailed === undefined ? {} : {seedFailed}, ...cause === undefined ? {} : {cause},
    ...broke === undefined ? {} : {broke}, ...rule === undefined ? {} : {rule},
    ...form === undefined ? {} : {form}, ...reason === undefined ? {} : {reason},
    ...token === undefined ? {} : {token}, ...text === undefined ? {} : {text},
    ...picture === undefined ? {} : {picture},
  };
}
