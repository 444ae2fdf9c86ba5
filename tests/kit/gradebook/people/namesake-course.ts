/** A course without due dates, whose class list may have two students called Kim Lee. */
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {fullStatus} from '../trials/status-text';
import {printedBy, TrialCourse} from '../trials/trial-course';

export const KIM = 's1,Kim Lee,kim@school.example';
export const ADA = 's2,Ada Roe,ada@school.example';
export const NAMESAKE = 's3,Kim Lee,lee@school.example';

export class NamesakeCourse extends TrialCourse {
  constructor() {
    super({late: {}, gradebook: undefined, labs: {}});
  }

  listClass(...lines: readonly string[]): void {
    this.write('course/students.csv', ['id,name,email', ...lines].join('\n'));
  }

  /** Returns the status as one line. */
  readStatus(): string {
    return fullStatus(this.open()).replace(/\s+/g, ' ');
  }

  report(): Promise<string> {
    return printedBy(() => reportCourse(this.open()));
  }

  listTotals(...ids: readonly string[]): readonly number[] {
    const students = pointsByStudent(currentGrades(this.open()));
    return ids.map(id => students.find(({who}) => who.student?.id === id)?.total ?? 0);
  }
}
