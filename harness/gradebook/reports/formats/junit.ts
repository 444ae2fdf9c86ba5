/**
 * JUnit XML: what Jenkins, GitLab, CodeGrade and many others read.
 *
 * A test suite is a group of scenarios, with its points in `properties`; a test case is a scenario.
 * One further suite, without cases, has whatever else moves the total.
 * JUnit has no word for points of a case. Failures of the student are `failure`, errors of the
 * grader `error`; what is not written yet is a failure too, since readers leave out what is skipped
 * when they count, and an empty submission would be perfect.
 * Promises: well-formed whatever a student wrote, and no element, attribute or order that Jenkins'
 * schema (junit-10.xsd) does not know. No times: they would differ on every run.
 * Read next: classroom.ts.
 */
import type {XMLBuilder} from 'xmlbuilder2/lib/interfaces';
import {finalPoints, sumOf} from '../../../grade/model/grade';
import type {Grade, ScenarioGrade} from '../../../grade/model/grade';
import {fileNames, oneLine, plainText} from '../../model/plain-text';
import {scoreSheet} from '../../../grade/model/score-sheet';
import {releasedOf} from '../feedback';
import {unfinishedLines} from '../remarks';
import {listStepRows} from '../step-gains';
import type {StepRow} from '../step-gains';
import {groupsOf, reasonOf} from './groups';
import type {ScenarioGroup} from './groups';
import {joinLines} from './line-words';
import {makerInTurn, wholeOf} from './report-maker';

/**
 * The whole class in one file with claims only; and a file a submission, with whole failures.
 * Platforms show JUnit files to students, so grades that are held back are in none.
 */
export const junit = makerInTurn('junit', function* write(all, context) {
  const names = fileNames(all.map(({submission}) => submission));
  const grades = releasedOf(all);
  const {head, tail} = frameOf(grades);
  const suites = grades.map(grade =>
    ({inputs: [grade], make: () => `${suitesOf(grade, {isWhole: false})}\n`}));
  yield ['junit.xml', {parts: [{inputs: [head], make: () => head}, ...suites], ending: tail}];
  for (const grade of grades) {
    const make = (): string => junitOf([wholeOf(grade, context)], {isWhole: true});
    yield [`junit/${names.get(grade.submission)}.xml`, {inputs: [grade], make}];
  }
});

export interface JunitOptions {
  /** With the whole text of each failure; else its claim. */
  readonly isWhole: boolean;
}

interface Counts {
  readonly tests: number;
  readonly failures: number;
  readonly errors: number;
}

interface SuiteHead extends Omit<ScenarioGroup, 'scenarios' | 'isHidden' | 'hasPassed'> {
  readonly counts: Counts;
}

/** Suites are written one submission at a time, since a class makes many megabytes. */
export function junitOf(grades: readonly Grade[], options: JunitOptions): string {
  const {head, tail} = frameOf(grades);
  return [head, ...grades.map(grade => `${suitesOf(grade, options)}\n`), tail].join('');
}

function frameOf(grades: readonly Grade[]): {readonly head: string; readonly tail: string} {
  const labs = grades.flatMap(grade => grade.labs);
  const counts = labs.map(({scenarios}) => countsOf(scenarios));
  const stepRowCount = labs.flatMap(listStepRows).length;
  const refused = grades.filter(isIncomplete).length;
  const ungraded = grades.filter(hasSlipOutsideTests).length;
  const outer = newDocument().ele('testsuites', {
    name: 'Flotilla', tests: sumOf(counts, 'tests') + stepRowCount + refused + ungraded,
    failures: sumOf(counts, 'failures') + refused, errors: sumOf(counts, 'errors') + ungraded,
  }).txt('\n\n').end();
  const [head, tail] = outer.replace('?><', '?>\n<').split('\n\n') as [string, string];
  return {head: `${head}\n`, tail: `${tail}\n`};
}

/** A failure of the grader before there was a grade. */
export function junitFailure(why: string): string {
  const message = line(why);
  return `${newDocument()
    .ele('testsuites', {name: 'Flotilla', tests: 1, failures: 0, errors: 1})
    .ele('testsuite', {name: 'the grader', tests: 1, failures: 0, errors: 1})
    .ele('testcase', {name: 'grades the submission', classname: 'flotilla'})
    .ele('error', {message, type: 'grader'}).txt(lines(why)).doc().end({prettyPrint: true})}\n`;
}

function newDocument(): XMLBuilder {
  return builder().create({version: '1.0', encoding: 'UTF-8'});
}

/** Loaded when a report is written: it is large, and every command that grades has this file. */
function builder(): typeof import('xmlbuilder2') {
  return require('xmlbuilder2') as typeof import('xmlbuilder2');
}

function isIncomplete({refused, unfinished}: Grade): boolean {
  return (refused ?? unfinished) !== undefined;
}

function hasSlipOutsideTests({slips, labs}: Grade): boolean {
  return slips.length > 0 && labs.every(({scenarios}) => countsOf(scenarios).errors === 0);
}

function countsOf(scenarios: readonly ScenarioGrade[]): Counts {
  const errors = scenarios.filter(({cause}) => cause === 'grader').length;
  const passed = scenarios.filter(({verdict}) => verdict === 'passed').length;
  return {tests: scenarios.length, failures: scenarios.length - passed - errors, errors};
}

function suitesOf(grade: Grade, options: JunitOptions): string {
  const suites = builder().fragment();
  if (isIncomplete(grade)) incompleteSuite(suites, grade);
  if (hasSlipOutsideTests(grade)) addSlipSuite(suites, grade);
  for (const group of grade.labs.flatMap(groupsOf)) suiteOf(suites, grade, {group, ...options});
  for (const row of grade.labs.flatMap(listStepRows)) addStepSuite(suites, grade, row);
  addChangeSuite(suites, grade);
  return suites.end({prettyPrint: true, offset: 1});
}

function incompleteSuite(suites: XMLBuilder, grade: Grade): void {
  const type = grade.refused === undefined ? 'unfinished' : 'refused';
  const name = line(grade.submission, 100);
  suites.ele('testsuite', {name: `${name}: ${type}`, tests: 1, failures: 1, errors: 0})
    .ele('testcase', {name: 'can be graded', classname: classNamed(grade, 'submission')})
    .ele('failure', {message: line(grade.refused ?? unfinishedLines(grade).join(' ')), type});
}

/** A slip's own text is for staff, so it is left out. */
function addSlipSuite(suites: XMLBuilder, grade: Grade): void {
  const name = line(grade.submission, 100);
  suites.ele('testsuite', {name: `${name}: the grader`, tests: 1, failures: 0, errors: 1})
    .ele('testcase', {name: 'grades the submission', classname: classNamed(grade, 'grader')})
    .ele('error', {message: 'The grader could not finish this submission.', type: 'grader'});
}

function addStepSuite(suites: XMLBuilder, grade: Grade, row: StepRow): void {
  const {lab, part, reason} = row;
  const number = `${lab.lab}${part}.steps`;
  const counts = {tests: 1, failures: 0, errors: 0};
  addSuiteWithPoints(suites, grade, {...row, number, pointsMost: 0, counts})
    .ele('testcase', {name: line(reason), classname: classNamed(grade, `lab ${number}`)});
}

/** Its own `points` are 0, so a reader who adds up the suites still gets the tests' points. */
function addChangeSuite(suites: XMLBuilder, grade: Grade): void {
  const others = scoreSheet(grade).lines
    .filter(({kind, points}) => kind !== 'tests' && points !== 0);
  if (others.length === 0) return;
  const name = `${line(grade.submission, 100)}: what else counts`;
  const properties = suites.ele('testsuite', {name, tests: 0, failures: 0, errors: 0, skipped: 0})
    .ele('properties');
  const said = [
    ['submission', grade.submission], ['points', 0], ['pointsMost', 0],
    ...[...joinLines(others, 'name')].map(([own, points]) => [`line: ${own}`, points]),
    ['total', finalPoints(grade) ?? ''],
  ];
  for (const [key, value] of said) {
    properties.ele('property', {name: line(String(key)), value: line(String(value))});
  }
}

function addSuiteWithPoints(suites: XMLBuilder, grade: Grade, head: SuiteHead): XMLBuilder {
  const {lab, number, name, points, pointsMost, counts} = head;
  const submission = line(grade.submission, 100);
  const suite = suites.ele('testsuite', {
    name: `${submission}: ${line(name)}`, ...counts, skipped: 0,
  });
  const properties = suite.ele('properties');
  const said = {
    submission: grade.submission, number, lab: lab.lab, points, pointsMost,
    counted: lab.counted, kit: grade.kit,
  };
  for (const [key, value] of Object.entries(said)) {
    properties.ele('property', {name: key, value: line(String(value))});
  }
  return suite;
}

function suiteOf(
  suites: XMLBuilder, grade: Grade, {group, isWhole}: JunitOptions & {group: ScenarioGroup},
): void {
  const {number, scenarios} = group;
  const suite = addSuiteWithPoints(suites, grade, {...group, counts: countsOf(scenarios)});
  for (const scenario of scenarios) {
    const testcase = suite.ele('testcase', {
      name: line(scenario.title),
      classname: classNamed(grade, `lab ${number}`, scenario.section, scenario.group),
    });
    if (scenario.verdict !== 'passed') addFailure(testcase, scenario, isWhole);
  }
}

function addFailure(testcase: XMLBuilder, scenario: ScenarioGrade, isWhole: boolean): void {
  const {verdict, cause, text, seedsRun, seedsPassed, token} = scenario;
  const element = testcase.ele(cause === 'grader' ? 'error' : 'failure', {
    message: line(reasonOf(scenario)), type: verdict === 'not written' ? verdict : cause ?? verdict,
  });
  if (!isWhole || verdict === 'not written') return;
  element.txt(lines([
    ...seedsRun > 1 ? [`${seedsPassed} of ${seedsRun} seeds passed`] : [],
    ...text === undefined ? [] : [text],
    ...token === undefined || (text?.includes(token) ?? false)
      ? [] : [`Replay  npx flotilla replay ${oneLine(token)}`],
  ].join('\n')));
}

/** Readers take a dot for the end of a package, so names within have none. */
function classNamed(grade: Grade, ...names: readonly string[]): string {
  const all = [grade.submission, ...names]
    .map(name => oneLine(name, 100).replace(/\.(?=\s|$)/g, '').replace(/\./g, '_'));
  return line(all.join('.'));
}

/**
 * The library leaves alone what looks like an entity, so `&#0;` would come out as it is, and be no
 * XML. It leaves `&amp;` alone too.
 */
function line(text: string, most?: number): string {
  return oneLine(text, most).replace(/&/g, '&amp;');
}

function lines(text: string): string {
  return plainText(text).replace(/&/g, '&amp;');
}
