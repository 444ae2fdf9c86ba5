/**
 * Splits a lab's points into rows for Gradescope, which shows points only beside a test.
 *
 * Gradescope reveals tests in stages. A passed test keeps its points, and step points and the
 * safety cap have rows of their own. If a later stage changes the cap, or which run counts, it
 * gets a row for that.
 * Promises: the rows add up to the lab's points. Each row follows from the tests of its own stage
 * and of earlier ones.
 * Read next: ../groups.ts; ../../step-gains.ts.
 */
import {counted} from '../../../../world/text-layout';
import {roundPoints, sumOf} from '../../../../grade/model/grade';
import type {LabGrade} from '../../../../grade/model/grade';
import {oneLine, plainText} from '../../../model/plain-text';
import type {Visibility} from '../../../../grade/model/policy';
import {STAGES} from '../../../points/earlier-stage';
import {scoreSeenTests} from '../../feedback';
import {explainLabPoints} from '../../remarks';
import {listStepRows} from '../../step-gains';
import {groupsOf} from '../groups';
import type {ScenarioGroup} from '../groups';
import type {GradescopeTest} from './results';

export interface LabRows {
  readonly groups: readonly ScenarioGroup[];
  /** These rows are no tests: step points, the cap, a change of run and rounding. */
  readonly others: readonly GradescopeTest[];
}

interface Stage {
  readonly visibility: Visibility;
  /** The lab, scored by the tests of this stage and of earlier ones. */
  readonly shown: LabGrade;
  /** The lab as the stage before has scored it. Undefined in the first stage. */
  readonly earlier: LabGrade | undefined;
  readonly isLast: boolean;
}

/** Lists the visibilities of a lab's tests, in the order in which Gradescope shows them. */
export function listVisibilities({scenarios}: LabGrade): readonly Visibility[] {
  return STAGES.filter(visibility => scenarios.some(test => test.visibility === visibility));
}

export function splitIntoRows(lab: LabGrade): LabRows {
  const groupsByVisibility = new Map<Visibility, ScenarioGroup[]>();
  const others: GradescopeTest[] = [];
  for (const stage of listStages(lab)) {
    const gain = roundPoints(stage.shown.points - (stage.earlier?.points ?? 0));
    const rows = [...listStepTests(stage), ...listCapTests(stage)];
    rows.push(...listOtherRunTests(stage, gain - sumOf(rows, 'score')));
    const ofTests = roundPoints(gain - sumOf(rows, 'score'));
    const groups = listNewGroups(stage, ofTests);
    const rest = roundPoints(ofTests - sumOf(groups, 'points'));
    if (rest !== 0) rows.push(makeRoundingRow(stage, rest));
    groupsByVisibility.set(stage.visibility, [...groups]);
    others.push(...rows);
  }
  // Order and numbers are those of the whole lab.
  const groups = groupsOf(lab).map(({number, scenarios}) =>
    ({...groupsByVisibility.get(scenarios[0]!.visibility)!.shift()!, number}));
  return {groups, others};
}

function listStages(lab: LabGrade): readonly Stage[] {
  const visibilities = listVisibilities(lab);
  const scored = visibilities.map((_, position) =>
    scoreSeenTests(lab, new Set(visibilities.slice(0, position + 1))));
  return visibilities.map((visibility, position) => ({
    visibility,
    shown: scored[position]!,
    earlier: scored[position - 1],
    isLast: position === visibilities.length - 1,
  }));
}

function listNewGroups(
  {visibility, shown, earlier}: Stage, points: number,
): readonly ScenarioGroup[] {
  const scenarios = shown.scenarios.filter(test => test.visibility === visibility)
    .map(test => (test.verdict === 'passed' ? {...test, points: test.pointsMost} : test));
  const pointsMost = roundPoints(shown.pointsMost - (earlier?.pointsMost ?? 0));
  return groupsOf({...shown, scenarios, stepGains: [], pointsMost, points});
}

/** A part's step points come with the last of its public tests, and are those before the cap. */
function listStepTests(stage: Stage): readonly GradescopeTest[] {
  const {shown, earlier} = stage;
  const earlierParts = new Set(earlier?.stepGains?.map(({part}) => part));
  const stepGains = (shown.stepGains ?? []).filter(({part}) => !earlierParts.has(part))
    .map(gain => ({...gain, kept: gain.points}));
  return listStepRows({...shown, stepGains})
    .map(({name, points, reason}) => makeRow(stage, 'step points', {name, points, reason}));
}

function listCapTests(stage: Stage): readonly GradescopeTest[] {
  const {shown, earlier, isLast} = stage;
  const cost = findCapCost(shown);
  const earlierCost = findCapCost(earlier);
  if (cost === earlierCost) return [];

  const sentences = [...explainLabPoints({...shown, stepGains: []})];
  let name = `Lab ${shown.lab} · safety cap`;
  if (!isLast) {
    sentences.push('These figures leave out the tests that are shown later or never, which may ' +
      'change them.');
  }
  if (earlierCost !== 0) {
    name += ', with the later tests';
    sentences.push(`So the cap takes ${counted(cost, 'point')} in all, and not ${earlierCost}.`);
  }
  const points = roundPoints(earlierCost - cost);
  return [makeRow(stage, 'safety cap', {name, points, reason: sentences.join('\n')})];
}

function findCapCost(lab: LabGrade | undefined): number {
  return lab?.capped === undefined ? 0 : roundPoints(lab.capped.points - lab.capped.atMost);
}

/**
 * Corrects the earlier rows if they show the other run, because Gradescope cannot take one back.
 *
 * @param gain is what the stage adds, without its step points and its cap.
 */
function listOtherRunTests(stage: Stage, gain: number): readonly GradescopeTest[] {
  const {visibility, shown: {lab, scenarios}, earlier} = stage;
  const changed = scenarios.filter(test => test.visibility !== visibility)
    .filter((test, position) => test.verdict !== earlier!.scenarios[position]!.verdict);
  if (changed.length === 0) return [];

  const passed =
    scenarios.filter(test => test.visibility === visibility && test.verdict === 'passed');
  const points = roundPoints(gain - sumOf(passed, 'pointsMost'));
  const reason = plainText([
    'This lab ran twice: on your own earlier code, and on a correct version of that code.',
    'The better run counts. With the later tests, that is not the run in the earlier rows.',
    'This row has the difference, with any step points. These results count instead:',
    ...changed.map(({verdict, title}) => `  ${verdict}: ${oneLine(title)}`),
  ].join('\n'));
  const name = `Lab ${lab} · the other run counts`;
  return [makeRow(stage, 'stand-ins', {name, points, reason})];
}

function makeRoundingRow(stage: Stage, points: number): GradescopeTest {
  const name = `Lab ${stage.shown.lab} · rounding`;
  const reason = 'Each row is rounded to two decimals. With this row they add up to the lab.';
  return {...makeRow(stage, 'rounding', {name, points, reason}), status: 'passed'};
}

function makeRow(
  {shown, visibility}: Stage, tag: string,
  {name, points, reason}: {readonly name: string; readonly points: number; readonly reason: string},
): GradescopeTest {
  return {
    name, score: points, max_score: 0, status: points > 0 ? 'passed' : 'failed',
    output: reason, visibility, tags: [`lab ${shown.lab}`, tag],
  };
}
