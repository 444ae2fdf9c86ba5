/** A trial course whose class and assignments are those of the recorded Moodle. */
import {withFetchedDownload} from '../../../../harness/gradebook/commands/course/course-fetch';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {uploadCourse} from '../../../../harness/gradebook/commands/course/course-upload';
import type {UploadRequest} from '../../../../harness/gradebook/commands/course/course-upload';
import type {Grading} from '../../../../harness/gradebook/commands/grade/grade';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import type {GradedClass} from '../../../../harness/gradebook/grading/grade-class';
import {gradeWithFake, printedBy, TrialCourse} from '../trials/trial-course';
import {TOKEN} from './recorded-moodle';

const STUDENTS = {
  ada: 'Ada Lovelace', eva: 'Eva Novak', kim1: 'Kim Lee', kim2: 'Kim Lee', max: 'Max O\'Neil',
  zoe: 'Zoë Müller', sam: 'Sam Hidden', ola: 'Ola Berg',
};

async function gradeAllAttempts(setup: Grading): Promise<GradedClass> {
  for (const {submissions, only} of await earlierRounds(setup.submissions, setup.run)) {
    await gradeWithFake({...setup, submissions, run: {...setup.run, only}});
  }
  return gradeWithFake(setup);
}

export class ConnectedCourse extends TrialCourse {
  constructor(address: string) {
    super({
      moodle: {course: address}, gradebook: undefined,
      labs: {1: {points: 10, due: '2020-10-16 23:59'}, 2: {points: 10, due: '2020-10-30 23:59'}},
    });
    const lines = Object.entries(STUDENTS).map(([id, name]) => `${name},${id}@uni.example\n`);
    this.write('course/students.csv', `name,email\n${lines.join('')}`);
  }

  fetch(lab: number, token = TOKEN): Promise<string> {
    const course = this.open();
    return printedBy(() => withFetchedDownload(course, {labs: String(lab), token, anyway: true},
      request => gradeCourse(course, request, gradeAllAttempts)));
  }

  /** Returns the output, with the exit code in its last line. */
  async upload(lab: number, more: Partial<UploadRequest> = {yes: true}): Promise<string> {
    let code = 0;
    const printed = await printedBy(async () => {
      code = await uploadCourse(this.open(), {lab: String(lab), token: TOKEN, ...more});
    });
    return `${printed}exit ${code}`;
  }
}

export function failureOf(work: Promise<unknown>): Promise<string> {
  return work.then(() => 'no failure', (error: Error) => `${error.name}: ${error.message}`);
}
