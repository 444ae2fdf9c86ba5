/**
 * The formats there are, by the names that `--format` takes.
 *
 * Those for instructors get whole grades; those that students see get what they may see by then.
 * Gradescope holds back hidden tests itself, so it is told all of them, each as far as the policy
 * reveals it; the others show at once whatever they are told.
 * Read next: docs/formats.md, for people; report-maker.ts, for what a format is.
 */
import {isAwaitingTime} from '../../../grade/model/awaiting-time';
import type {Grade} from '../../../grade/model/grade';
import {fileNames, plainText} from '../../model/plain-text';
import {AT_ONCE, feedbackOf, releasedOf, revealed} from '../feedback';
import {canvas} from './canvas';
import {classroomFailure, classroomHeld, classroomResult, stepOutput} from './classroom';
import {feedbackZip} from './feedback-zip';
import {gradesCsv} from './grades-csv';
import {gradescopeFailure, gradescopeHeld, gradescopeResults} from './gradescope/results';
import {jsonFiles, jsonOf, resultJson} from './json-files';
import {junit, junitFailure, junitOf} from './junit';
import {moodle} from './moodle';
import {makerInTurn, wholeOf} from './report-maker';
import type {ReportMaker} from './report-maker';

/** For a class that was graded elsewhere than on Gradescope: results.json of each submission. */
const gradescope = makerInTurn('gradescope', function* write(grades, context) {
  const names = fileNames(grades.map(({submission}) => submission));
  for (const grade of releasedOf(grades).filter(one => !isAwaitingTime(one))) {
    const make = (): string => jsonOf(gradescopeResults(revealed(wholeOf(grade, context))));
    const inputs = [grade, grade.policy];
    yield [`gradescope/${names.get(grade.submission)}.json`, {inputs, make}];
  }
});

/** Of a class. */
export const FORMATS: readonly ReportMaker[] = [
  jsonFiles, gradesCsv, junit, canvas, moodle, gradescope, feedbackZip,
];

/** Of one submission, graded where its student handed it in. */
export interface OneFormat {
  readonly name: string;
  /** @param notices are paragraphs about Gradescope's dates. Other formats leave them out. */
  write(grade: Grade, notices?: readonly string[]): OneReport;
  /** What to say when there is no grade, since the grader failed. As valid as any. */
  writeFailure(why: string): OneReport;
}

export interface OneReport {
  readonly text: string;
  /** For $GITHUB_OUTPUT, if this is a format of GitHub's. */
  readonly stepOutput?: string;
}

export const ONE_FORMATS: readonly OneFormat[] = [
  {
    name: 'gradescope',
    write: (grade, notices) => ({text: jsonOf(grade.held === undefined
      ? gradescopeResults(revealed(grade), notices) : gradescopeHeld())}),
    writeFailure: why => ({text: jsonOf(gradescopeFailure(why))}),
  },
  {
    name: 'classroom',
    write: grade => classroomReport(grade.held === undefined
      ? classroomResult(feedbackOf(grade, AT_ONCE)) : classroomHeld()),
    writeFailure: why => classroomReport(classroomFailure(why)),
  },
  {
    name: 'junit',
    write: grade => ({
      text: junitOf(releasedOf([grade]).map(one => feedbackOf(one, AT_ONCE)), {isWhole: true}),
    }),
    writeFailure: why => ({text: junitFailure(why)}),
  },
  {
    name: 'json',
    write: grade => ({text: resultJson(grade)}),
    writeFailure: why => ({text: jsonOf({slips: [plainText(why)]})}),
  },
];

function classroomReport(result: ReturnType<typeof classroomResult>): OneReport {
  return {text: jsonOf(result), stepOutput: stepOutput(result)};
}
