/**
 * What a lab earned: its scenarios counted up by the policy, in the run that came to more.
 *
 * Promises: points are rounded once, when they are what they count. A lab that broke a rule which
 * protects data earns no more than the policy lets it, and its scenarios then share that. Step
 * points change no scenario's points. In a lab with parts, all of this holds for each part by
 * itself. It is pure, except that gradings without stored steps take them from the lab's table.
 * Read next: ./shares.ts, for what a scenario is worth; settle.ts.
 */
import {definedFields} from '../../host/json';
import {labNumbered} from '../../scenario/labs';
import {scorePart} from '../../scenario/points';
import type {StepGain} from '../../scenario/points';
import {findStepOfTest} from '../../scenario/course/test-step';
import type {FormerLab, LabFound, RunFound, ScenarioFound, Told} from '../../grade/model/found';
import {roundPoints} from '../../grade/model/grade';
import type {
  BrokenLab, Capped, FunctionToFix, LabGrade, ScenarioGrade,
} from '../../grade/model/grade';
import {revealOf, visibilityOf, worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {exactPoints} from '../../grade/model/score-sheet';
import {listLastStage, withOnlyTests} from './earlier-stage';
import {inSafetyOrder} from '../../grade/model/safety';
import {sharesOf} from './shares';
import {
  changesVerdict, comesBefore, explainStandInRuns, failsOnlyOnStandIns, findRepeatedFailures,
  namesReplacedFile, standInsMatter,
} from '../../grade/model/stand-in-runs';
import type {ExplainedRun} from '../../grade/model/stand-in-runs';

/** One run of some scenarios, counted up. */
interface Counted {
  /** In the order of the scenarios. */
  readonly runs: readonly ExplainedRun[];
  /** What the scenarios that passed are worth. */
  readonly shares: number;
  readonly stepGains: readonly StepGain[];
  /** Both together, but from schema 1 as it was counted then. */
  readonly points: number;
  readonly broke: readonly string[];
  /** What is left of the points where safety broke. */
  readonly earned: number;
}

/** @param points if they are known, and not to be counted up. */
type Count = (runs: readonly ExplainedRun[], points?: number) => Counted;

interface BothRuns {
  readonly own: Counted;
  /** Undefined where nothing was to be won, and where the policy wants no stand-ins. */
  readonly standIns: Counted | undefined;
}

/** A part of a lab, or the whole of a lab that has none. */
interface Part {
  readonly letter: string;
  readonly scenarios: readonly ScenarioFound[];
  readonly worth: number;
}

interface SettledPart extends Part, BothRuns {
  readonly better: Counted;
}

type ShareOf = (scenario: ScenarioFound) => number;

interface Scoring {
  readonly policy: Policy;
  readonly shareOf: ShareOf;
  /** Empty unless the lab has step points. */
  readonly stepsByTest: ReadonlyMap<ScenarioFound, number | undefined>;
}

export function labGrade(found: LabFound, policy: Policy): LabGrade {
  const worth = worthOf(policy, {number: found.lab, points: found.points});
  const shareOf = sharesOf(found, worth, policy);
  return gradeTests(found, worth, {policy, shareOf, stepsByTest: findSteps(found, policy)});
}

function gradeTests(found: LabFound, worth: number, scoring: Scoring): LabGrade {
  const {policy, shareOf, stepsByTest} = scoring;
  const parts = splitIntoParts(found, worth, shareOf).map(part => settlePart(part, found, scoring));
  const earnedIn = (run: (part: SettledPart) => Counted): number =>
    roundPoints(parts.reduce((sum, part) => sum + run(part).earned, 0));
  const isOwn = parts.every(({own, better}) => better === own);
  const broke = inSafetyOrder(parts.flatMap(({better}) => better.broke));
  const capped = capOver(parts, found);
  const grades = new Map(parts.flatMap(({scenarios, better: {runs, shares, earned, stepGains}}) => {
    const forTests = stepGains.reduce((rest, {kept}) => rest - kept, earned);
    // Schema 1 kept the sum in whole cents.
    const factor = Math.abs(forTests - shares) < 0.01 ? 1 : forTests / shares;
    return scenarios.map((scenario, n) => [scenario, scenarioGrade(scenario, runs[n]!, {
      lab: found.lab, policy, pointsMost: shareOf(scenario), factor,
      step: stepsByTest.get(scenario),
    })] as const);
  }));
  const tests = found.scenarios.map(scenario => grades.get(scenario)!);
  const gains = parts.flatMap(({better}) => better.stepGains)
    .map(gain => ({...gain, points: exactPoints(gain.points), kept: exactPoints(gain.kept)}));
  const fixFirst = isOwn ? found.fixFirst : stillToFix(found, tests);
  const counted = isOwn ? 'own' : 'stand-ins';
  return {
    lab: found.lab, name: found.name, title: found.title,
    points: earnedIn(({better}) => better), pointsMost: worth,
    counted,
    ...definedFields({checksum: found.checksum, pastedCode: found.pastedCode}),
    ownPoints: earnedIn(({own}) => own),
    standInPoints: parts.every(({standIns}) => standIns === undefined)
      ? null : earnedIn(({own, standIns}) => standIns ?? own),
    scenarios: tests,
    ...broke.length === 0 ? {} : {safetyBroken: broke},
    ...gains.length > 0 && {stepGains: gains},
    ...definedFields({fixFirst, capped, brokenEarlier: nameBrokenLabs(found, policy)}),
    ...definedFields({earlierStage: gradeEarlierStage(found, scoring, counted)}),
  };
}

function gradeEarlierStage(
  found: LabFound, scoring: Scoring, counted: LabGrade['counted'],
): LabGrade | undefined {
  const {policy, shareOf, stepsByTest} = scoring;
  const later = listLastStage(found, policy);
  if (later.length === 0) return undefined;
  const tests = found.scenarios.filter(test => !later.includes(test));
  const earlier = withOnlyTests(found, tests);
  // Step points follow from all public tests of a part, so they wait for the last one.
  const waitingParts = new Set(later
    .filter(test => stepsByTest.get(test) !== undefined && shareOf(test) > 0)
    .map(({part}) => part));
  const steps = new Map(earlier.scenarios.map((test, n) =>
    [test, waitingParts.has(test.part) ? undefined : stepsByTest.get(tests[n]!)]));
  const worth = tests.reduce((sum, test) => sum + shareOf(test), 0);
  const grade = gradeTests(earlier, worth, {...scoring, stepsByTest: steps});
  return {
    ...grade, pointsMost: roundPoints(worth),
    // The runs are not compared, because a later test may decide how far the own run has gone.
    ownPoints: grade.points, standInPoints: null,
    ...(policy.safety?.labAtMost ?? 1) < 1 && {mayBeCappedLater: true},
    // Schema 1 kept only the tests of the run that counts.
    ...found.former !== undefined && {counted},
  };
}

/** Schema 1 kept only the sum of one of its two runs, so it gets no step points. */
function findSteps(found: LabFound, {stepPoints = []}: Policy): Scoring['stepsByTest'] {
  if (!stepPoints.includes(found.lab) || found.former !== undefined) return new Map();
  const tests = found.scenarios.filter(test => !test.isHidden);
  const hasStoredSteps = tests.some(test => test.step !== undefined);
  const lab = hasStoredSteps ? undefined : labNumbered(found.lab);
  return new Map(tests.map(test => [test, lab ? findStepOfTest(lab, test) : test.step]));
}

/** Stand-ins may have cured or changed the failures for which a function was named. */
function stillToFix(found: LabFound, tests: readonly ScenarioGrade[]): FunctionToFix | undefined {
  const {fixFirst} = found;
  if (fixFirst === undefined) return undefined;
  const repeated = findRepeatedFailures(found);
  const remaining = found.scenarios.filter((own, n) => {
    if (tests[n]!.verdict !== 'failed') return false;
    if (own.stoodIn === undefined) return true;
    return repeated.has(own) && !namesReplacedFile(fixFirst.place, own, found);
  });
  const scenarios = fixFirst.scenarios.filter(name => remaining.some(test => test.name === name));
  return scenarios.length === 0 ? undefined : {...fixFirst, scenarios};
}

function nameBrokenLabs(found: LabFound, policy: Policy): readonly BrokenLab[] | undefined {
  const {lab, scenarios, brokenEarlier} = found;
  // An earlier lab explains nothing about a test whose own functions are not written.
  const failures = scenarios.filter(own => failsOnlyOnStandIns(own) ||
    (own.verdict !== 'passed' && (own.stoodIn ?? own).verdict !== 'not written'));
  return brokenEarlier?.flatMap(broken => {
    const later = failures.filter(test => comesBefore(broken, lab, test));
    if (later.length === 0) return [];
    const visibility = visibilityOf(policy, broken.lab, broken.test.name, broken.test.isHidden);
    const name = `${broken.lab}${broken.part ?? ''}`;
    const {missingFiles, isUnwritten} = broken;
    return [{
      name, visibility, ...definedFields({missingFiles, isUnwritten}),
      changesVerdict: later.some(test => changesVerdict(broken, test, found)),
    }];
  });
}

function splitIntoParts(
  {scenarios, isByPart}: LabFound, worth: number, shareOf: ShareOf,
): readonly Part[] {
  if (isByPart !== true) return [{letter: '', scenarios, worth}];
  return [...new Set(scenarios.map(({part}) => part))].map(letter => {
    const ofPart = scenarios.filter(({part}) => part === letter);
    return {
      letter: letter ?? '', scenarios: ofPart,
      worth: ofPart.reduce((sum, scenario) => sum + shareOf(scenario), 0),
    };
  });
}

function settlePart(
  part: Part, found: LabFound, {policy, shareOf, stepsByTest}: Scoring,
): SettledPart {
  const {scenarios, worth} = part;
  const cap = policy.safety?.labAtMost;
  const count: Count = (runs, known) => {
    const tests = scenarios.map((scenario, n) => {
      const {verdict, broke = []} = runs[n]!;
      return {
        verdict, points: shareOf(scenario), canLoseData: broke.length > 0,
        part: scenario.part, step: stepsByTest.get(scenario),
      };
    });
    const {passed, stepGains, uncapped, earned} = scorePart(tests, {cap, worth, uncapped: known});
    const broke = runs.flatMap(run => run.broke ?? []);
    return {runs, shares: passed, stepGains, points: uncapped, broke, earned};
  };
  const both = found.former === undefined
    ? bothRuns({...found, scenarios}, count) : formerRuns(found, found.former, {count, worth});
  const {own} = both;
  const standIns = policy.standIns === false ? undefined : both.standIns;
  const settled = {...part, own, standIns, better: own};
  if (standIns === undefined || standIns.earned < own.earned) return settled;
  // With equal points, the run on stand-ins still says better what is wrong in this lab.
  const isBetter = standIns.earned > own.earned || standInsMatter({...found, scenarios});
  return isBetter ? {...settled, better: standIns} : settled;
}

/** Undefined if no cap has taken anything. */
function capOver(parts: readonly SettledPart[], {isByPart}: LabFound): Capped | undefined {
  const pointsIn = (some: readonly SettledPart[]): Pick<Capped, 'points' | 'atMost'> => ({
    points: roundPoints(some.reduce((sum, {better}) => sum + better.points, 0)),
    atMost: roundPoints(some.reduce((sum, {better}) => sum + better.earned, 0)),
  });
  const capped = parts.filter(({better}) => better.earned < better.points);
  if (capped.length === 0) return undefined;
  return {
    ...pointsIn(parts),
    ...isByPart === true
      ? {parts: capped.map(part => ({part: part.letter, ...pointsIn([part])}))} : {},
  };
}

function bothRuns(found: LabFound, count: Count): BothRuns {
  return {
    own: count(found.scenarios),
    standIns: found.standIns === 'judged' ? count(explainStandInRuns(found)) : undefined,
  };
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
  found: ScenarioFound, run: ExplainedRun,
  {lab, policy, pointsMost, factor, step}: {
    readonly lab: number; readonly policy: Policy; readonly pointsMost: number;
    /** Of the points, what the lab may keep. */
    readonly factor: number;
    readonly step: number | undefined;
  },
): ScenarioGrade {
  const {name, part, section, group, title, isHidden} = found;
  const {verdict, seedsRun, seedsPassed, isRuleOnly, isLucky, isOfLoading} = run;
  const isMasked = policy.standIns !== false && failsOnlyOnStandIns(found);
  const result = {
    section, group, title, isHidden,
    points: verdict === 'passed' ? exactPoints(pointsMost * factor) : 0,
    pointsMost: exactPoints(pointsMost), verdict, seedsRun, seedsPassed,
  };
  const shown = {
    reveal: revealOf(policy, lab, name, isHidden),
    visibility: visibilityOf(policy, lab, name, isHidden),
  };
  // V8 is slow to add single fields after a spread, and a large class has many tests.
  return {
    name, ...part !== undefined && {part}, ...result, ...toldBy(run),
    ...definedFields({step, isRuleOnly, isLucky, isOfLoading}), ...isMasked && {isMasked}, ...shown,
  };
}

function toldBy(
  {seedFailed, cause, broke, rule, form, reason, token, text, card, picture, recording}: RunFound,
): Told {
  return definedFields(
    {seedFailed, cause, broke, rule, form, reason, token, text, card, picture, recording});
}
