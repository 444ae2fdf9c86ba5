/**
 * `flotilla course new`: makes the folder of a course.
 *
 * Read next: course-folder/new-course.ts.
 */
import {leave} from '../cli/leave';
import {writeNewCourse} from '../course-folder/new-course';
import {isTimeZone} from '../grade/lists/calendar';
import {WrongUse} from '../system/wrong-use';

export interface NewCourseOptions {
  readonly name?: string;
  readonly zone?: string;
}

export async function courseNewCommand(folder: string, options: NewCourseOptions): Promise<void> {
  const {name, zone = Intl.DateTimeFormat().resolvedOptions().timeZone} = options;
  if (!isTimeZone(zone)) {
    throw new WrongUse(`--zone takes a time zone such as Europe/Berlin, not "${zone}"`);
  }
  writeNewCourse(folder, {...name === undefined ? {} : {name}, timeZone: zone});
  process.stdout.write(`The course is in ${folder}: course.json, students.csv and tests/.\n`);
  await leave(0);
}
