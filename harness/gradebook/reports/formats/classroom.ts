/**
 * The result of a GitHub Classroom runner: what autograding-grading-reporter reads.
 *
 * Classroom records the sum of the tests' scores, so the tests add up to what counts in the end:
 * penalties are a test of their own, below zero. It shows everything at once, so it must be told
 * nothing that the policy does not show at once.
 * Promises: no text in it is a workflow command, though the reporter prints it line by line; its
 * base64 form fits into the one environment variable it travels in.
 * Takes: feedback, not the whole grade (../feedback.ts).
 * Read next: ../../../../docs/examples/classroom/README.md.
 */
import {gradedExtras} from '../../../grade/model/extras';
import type {GradedExtra} from '../../../grade/model/extras';
import {roundPoints, sumOf} from '../../../grade/model/grade';
import type {Grade} from '../../../grade/model/grade';
import {oneLine, plainText, TEXT_MOST, withoutCommands} from '../../model/plain-text';
import {waitsForSandbox} from '../../../grade/model/sandbox-identity';
import {isChange, scoreSheet, sumOfLines} from '../../../grade/model/score-sheet';
import type {ScoreLine} from '../../../grade/model/score-sheet';
import {NOT_GRADED_YET, unfinishedLines} from '../remarks';
import {listStepRows} from '../step-gains';
import type {StepRow} from '../step-gains';
import {groupText, groupsOf, reasonOf} from './groups';
import type {ScenarioGroup} from './groups';
import {wordLine} from './line-words';

export interface ClassroomResult {
  readonly version: 1;
  readonly status: 'pass' | 'fail' | 'error';
  readonly max_score: number;
  readonly tests: readonly ClassroomTest[];
}

interface ClassroomTest {
  readonly name: string;
  readonly status: 'pass' | 'fail' | 'error';
  readonly score: number;
  /** The claim that broke. */
  readonly message: string;
  /** Printed below the name, so it takes the whole text of what failed. */
  readonly test_code: string;
  readonly filename: string;
  /** 0: the reporter then prints no line number. */
  readonly line_no: number;
  readonly duration: number;
}

/** Linux takes 128 KiB a variable, its name included. */
const BASE64_MOST = 120_000;

export function classroomResult(feedback: Grade): ClassroomResult {
  const groups = feedback.labs.flatMap(groupsOf);
  for (let most = TEXT_MOST / 2; ; most = Math.floor(most / 2)) {
    const result = resultOf(feedback, groups, most);
    if (base64Of(result).length <= BASE64_MOST || most === 0) return result;
  }
}

/** The grader failed: no points and no maximum, so that Classroom keeps what it has. */
export function classroomFailure(why: string): ClassroomResult {
  const message = waitsForSandbox(why) ? NOT_GRADED_YET
    : `The grader itself failed; this is not your fault. ${plainText(why, 2_000)}`;
  return {
    version: 1, status: 'error', max_score: 0,
    tests: [test({name: 'The grader', status: 'error', score: 0, message})],
  };
}

/** The instructor holds the grade back: again nothing that Classroom could record. */
export function classroomHeld(): ClassroomResult {
  const message = 'Your instructor has not released this grade yet.';
  return {
    version: 1, status: 'error', max_score: 0,
    tests: [test({name: 'The grade', status: 'error', score: 0, message})],
  };
}

/** What a step writes to $GITHUB_OUTPUT; base64 has no line ends to break out of. */
export function stepOutput(result: ClassroomResult): string {
  return `result=${base64Of(result)}\n`;
}

function base64Of(result: ClassroomResult): string {
  return Buffer.from(JSON.stringify(result)).toString('base64');
}

function resultOf(
  feedback: Grade, groups: readonly ScenarioGroup[], textMost: number,
): ClassroomResult {
  const {refused, unfinished} = feedback;
  const tests = [
    ...refused === undefined ? [] : [test({
      name: 'The submission can be graded', status: 'error', score: 0,
      message: `Nothing was graded: ${oneLine(refused)}`,
    })],
    ...unfinished === undefined ? [] : [test({
      name: 'Grading comes to its end', status: 'fail', score: 0,
      message: unfinishedLines(feedback).join(' '),
    })],
    ...groups.map(group => testOf(group, textMost)),
    ...feedback.labs.flatMap(listStepRows).map(stepTest),
    ...gradedExtras(feedback).map(extraTest),
  ];
  const all = [...tests, ...listChangeTests(feedback, tests)];
  const isPassed = all.every(({status}) => status === 'pass');
  return {
    version: 1, status: refused !== undefined ? 'error' : isPassed ? 'pass' : 'fail',
    max_score: feedback.pointsMost,
    tests: all,
  };
}

function stepTest({name, points, reason}: StepRow): ClassroomTest {
  return test({
    name: `${name}: ${points} points`, status: 'pass', score: points, message: reason,
    test_code: reason,
  });
}

function extraTest({title, points, pointsMost, result}: GradedExtra): ClassroomTest {
  return test({
    name: `${title}: ${points} of ${pointsMost} points`, score: points,
    status: points >= pointsMost ? 'pass' : 'fail', message: result,
  });
}

function testOf(group: ScenarioGroup, textMost: number): ClassroomTest {
  const {number, name, points, pointsMost, hasPassed, scenarios} = group;
  const broken = scenarios.find(({verdict}) => verdict !== 'passed');
  return test({
    name: `${number} ${name}: ${points} of ${pointsMost} points`,
    status: hasPassed ? 'pass' : 'fail', score: points,
    message: broken === undefined ? '' : reasonOf(broken),
    test_code: hasPassed || textMost === 0
      ? '' : plainText(groupText(group, textMost), 4 * textMost),
  });
}

/** One further test has all other lines of the score sheet. An override needs no other reason. */
function listChangeTests(
  feedback: Grade, tests: readonly ClassroomTest[],
): readonly ClassroomTest[] {
  const {lines, earned} = scoreSheet(feedback);
  const changes = lines.filter(isChange);
  // The rows of a lab have whole cents, so they can miss its points by one.
  const rounding = earned - sumOf(tests, 'score');
  const score = roundPoints(sumOfLines(changes) + rounding);
  if (score === 0) return [];
  const told = changes.filter(({kind}) => feedback.override === undefined || kind === 'override');
  const word = (line: ScoreLine): string => oneLine(wordLine(line).sentence());
  const first = told.find(({points}) => points !== 0);
  return [test({
    name: `What else counts: ${score} points`, status: score > 0 ? 'pass' : 'fail', score,
    message: first === undefined ? 'Points of labs are rounded' : word(first),
    test_code: told.map(word).join('\n'),
  })];
}

function test(
  said: Pick<ClassroomTest, 'name' | 'status' | 'score' | 'message'> & {test_code?: string},
): ClassroomTest {
  const {name, status, score, message, test_code: text = ''} = said;
  return {
    name: withoutCommands(oneLine(name, 250)), status, score,
    message: withoutCommands(plainText(message, 2_000)), test_code: withoutCommands(text),
    filename: '', line_no: 0, duration: 0,
  };
}
