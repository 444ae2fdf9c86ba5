/**
 * Draws the report's pages from a course in memory. The staff's pages get the marking script.
 *
 * Promises: a name is only looked up among the pages, so no name reaches a file. A student's own
 * page has the same bytes as in results/, unless she is anonymous.
 * Read next: reports/html/html-report.ts; marking/page-script.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import {markingScript, markingStyle} from '../../marking/page-script';
import type {Grade} from '../../../grade/model/grade';
import {findMarkedLabs} from '../../points/marks/marked-by-hand';
import {findOpenFlags} from '../../reports/html/flags';
import {Findings} from '../../reports/findings';
import {pagesOnDemand} from '../../reports/html/html-report';
import type {DrawnPage} from '../../reports/html/html-report';
import {withServedScript} from '../../reports/html/page';
import {similarPage} from '../../reports/html/similar-page';
import {listUsedItems} from '../../reports/rubric-use';
import {listStandingPairs, SIMILAR_PAGE} from '../../reports/similar-pairs';
import {findAllItems, reportedCourse} from '../course/course-reports';
import type {CourseState} from './live-course';

export type DrawPage = (name: string) => string | undefined;

const MARKED_KINDS: readonly DrawnPage['kind'][] = ['class', 'mistake', 'student'];

export function servedPages(
  {course, grades}: Pick<CourseState, 'course' | 'grades'>, lab: number,
): DrawPage {
  const {run: {kit, policy}, whole, standingOf, unreached} = grades;
  const reported = reportedCourse(course);
  const context = {
    kit, policy, whole, unreached, course: reported, latestLabs: [lab], tell: () => undefined,
    findMarkedLabs: (grade: Grade) => findMarkedLabs(grades, grade),
    findFlags: (grade: Grade) => findOpenFlags(grade, grades),
    rubric: listUsedItems(grades), standingOf,
  };
  const findItems = computedOnce(() => findAllItems(course, grades));
  const draw = pagesOnDemand(grades.grades, context, findItems);
  return name => {
    if (name === `report/${SIMILAR_PAGE}`) {
      const pairs = listStandingPairs(new Findings(course.resultsFolder), grades);
      return pairs.length === 0 ? undefined : similarPage(pairs, kit);
    }
    const page = draw(name);
    if (page === undefined || !MARKED_KINDS.includes(page.kind)) return page?.text;
    return withServedScript(page.text,
      {script: markingScript(), style: markingStyle(), courseFolder: course.folder});
  };
}
