/**
 * Gradescope's results.json of one submission.
 *
 * One test a group of scenarios: a lab then has some tens of them, each a line to open, and not
 * hundreds; partial credit shows within a group. Top-level `score` is what counts after penalties,
 * and the tests add up to what was earned before. There is no leaderboard.
 * Promises: says no total while Gradescope itself hides it, which it does as soon as one test is
 * hidden. No text or row depends on a test that is shown later than it is, except that all tests
 * decide which earlier labs and parts count as broken.
 * Everything is plain text, and fits: failures are told shorter when there are many.
 * Takes: what a student may be told of each test (../../feedback.ts), not the whole grade.
 * Read next: ../summary.ts; autograder-zip.ts, which makes this run on Gradescope.
 */
import {gradedExtras} from '../../../../grade/model/extras';
import type {GradedExtra} from '../../../../grade/model/extras';
import type {Grade} from '../../../../grade/model/grade';
import {plainText, TEXT_MOST} from '../../../model/plain-text';
import {waitsForSandbox} from '../../../../grade/model/sandbox-identity';
import {isScaled, scaleTotal} from '../../../../grade/model/score-sheet';
import {NOT_GRADED_YET} from '../../remarks';
import {groupText} from '../groups';
import type {ScenarioGroup} from '../groups';
import {lateLine} from '../line-words';
import {lateLineSoFar, summaryOf} from '../summary';
import {listVisibilities, splitIntoRows} from './lab-rows';

/** As Gradescope documents it; what is left out here takes its default there. */
export interface GradescopeResults {
  readonly score: number;
  readonly execution_time?: number;
  readonly output: string;
  readonly output_format: 'text';
  readonly test_output_format: 'text';
  readonly test_name_format: 'text';
  /** What the grader prints is for instructors. */
  readonly stdout_visibility: 'hidden';
  readonly tests: readonly GradescopeTest[];
  readonly extra_data: Readonly<Record<string, string | number | boolean>>;
}

export interface GradescopeTest {
  /** The numbers of lab and group; Gradescope counts on where there is none. */
  readonly number?: string;
  readonly name: string;
  readonly score: number;
  readonly max_score: number;
  readonly status: 'passed' | 'failed';
  readonly output: string;
  readonly visibility: ScenarioGroup['scenarios'][number]['visibility'];
  readonly tags: readonly string[];
}

/** A page of a thousand failures helps nobody, and slow pages help least. */
const ALL_MOST = 600_000;
const SCALED = 'Your score is scaled up to make up for the work that you are excused from.';

/** @param notices are paragraphs that come before the summary. */
export function gradescopeResults(
  feedback: Grade, notices: readonly string[] = [],
): GradescopeResults {
  const showsTotal = feedback.labs.every(lab =>
    lab.scenarios.every(({visibility}) => visibility === 'visible'));
  const {times, kit, policy, digest, sandbox, unfinished, ownDueDates = []} = feedback;
  const extensions = ownDueDates.filter(({because}) => because === 'extension')
    .map(({lab, dueAt}) => `lab ${lab} until ${dueAt}`).join(', ');
  const rows = feedback.labs.map(splitIntoRows);
  const scaled = scaleTotal(feedback);
  const score = scaled === 'excused' ? feedback.total : scaled;
  // The notice must not depend on the points, because those may be hidden.
  const ofScale = isScaled(feedback) ? [SCALED] : [];
  const paragraphs = [...notices, ...ofScale, summaryOf(feedback, {showsTotal})];
  return {
    score,
    ...times === undefined ? {} : {execution_time: Math.round(times.wallSeconds * 100) / 100},
    output: paragraphs.join('\n\n'),
    output_format: 'text', test_output_format: 'text', test_name_format: 'text',
    stdout_visibility: 'hidden',
    tests: [
      ...testsThatFit(rows.flatMap(({groups}) => groups)),
      ...rows.flatMap(({others}) => others),
      ...listLatenessTests(feedback),
      ...gradedExtras(feedback).map(extraTest),
    ],
    extra_data: {
      kit, policy, digest, sandboxTier: sandbox.tier, isSecure: sandbox.isSecure,
      ...sandbox.wall === undefined ? {} : {sandboxWall: sandbox.wall},
      points: feedback.points, pointsMost: feedback.pointsMost, slips: feedback.slips.length,
      ...unfinished === undefined ? {} : {unfinishedLabs: unfinished.labs.join(' ')},
      ...extensions === '' ? {} : {extensions},
    },
  };
}

/** A grader that failed: valid results all the same, and no doubt about whose fault it is. */
export function gradescopeFailure(why: string): GradescopeResults {
  return {
    score: 0,
    output: waitsForSandbox(why) ? `${NOT_GRADED_YET} The 0 is no grade.` : [
      'The grader itself failed, so nothing was graded. This is not your fault, and the 0 is no',
      'grade: please tell your instructor, who can run the autograder again.', '',
      plainText(why, 2_000),
    ].join('\n'),
    output_format: 'text', test_output_format: 'text', test_name_format: 'text',
    stdout_visibility: 'hidden', tests: [], extra_data: {slips: 1},
  };
}

/** Gradescope takes no results without a score, so the text says that this one is no grade. */
export function gradescopeHeld(): GradescopeResults {
  return {
    score: 0,
    output: 'Your instructor has not released this grade yet. The 0 is not a grade.',
    output_format: 'text', test_output_format: 'text', test_name_format: 'text',
    stdout_visibility: 'hidden', tests: [], extra_data: {isHeld: true},
  };
}

/** Each visibility has its own room, so hidden failures shorten no visible text. */
function testsThatFit(groups: readonly ScenarioGroup[]): readonly GradescopeTest[] {
  const stages = [...Map.groupBy(groups, ({scenarios}) => scenarios[0]!.visibility).values()];
  const tests = new Map(stages.flatMap(stage => fitInto(ALL_MOST / stages.length, stage)));
  return groups.map(group => tests.get(group)!);
}

function fitInto(
  room: number, groups: readonly ScenarioGroup[],
): readonly (readonly [ScenarioGroup, GradescopeTest])[] {
  for (let most = TEXT_MOST; ; most = Math.floor(most / 2)) {
    const tests = groups.map(group => [group, testOf(group, most)] as const);
    const length = tests.reduce((sum, [, {output}]) => sum + output.length, 0);
    if (length <= room || most < 100) return tests;
  }
}

/** Corrects the summary's line on lateness, where a lab's later tests change it. */
function listLatenessTests(grade: Grade): readonly GradescopeTest[] {
  if (grade.override !== undefined) return [];
  return grade.late.flatMap(late => {
    const lab = grade.labs.find(graded => graded.lab === late.lab);
    if (lab === undefined || lateLineSoFar(late, grade) === lateLine(late)) return [];
    return {
      name: `Lab ${late.lab} · lateness, with the later tests`, score: 0, max_score: 0,
      status: late.points > 0 ? 'failed' : 'passed',
      output: `${lateLine(late)}\nThis replaces the line on lateness at the top.`,
      visibility: listVisibilities(lab).at(-1)!, tags: [`lab ${late.lab}`, 'lateness'],
    };
  });
}

/** No test, but Gradescope shows points only beside one. */
function extraTest({kind, title, points, pointsMost, result}: GradedExtra): GradescopeTest {
  return {
    name: title, score: points, max_score: pointsMost,
    status: points >= pointsMost ? 'passed' : 'failed', output: result,
    visibility: 'visible', tags: [kind],
  };
}

function testOf(group: ScenarioGroup, textMost: number): GradescopeTest {
  const {lab, number, name, points, pointsMost, hasPassed, isHidden, scenarios} = group;
  return {
    number, name, score: points, max_score: pointsMost,
    status: hasPassed ? 'passed' : 'failed',
    output: groupText(group, textMost),
    visibility: scenarios[0]!.visibility,
    tags: [`lab ${lab.lab}`, ...isHidden ? ['hidden tests'] : []],
  };
}
