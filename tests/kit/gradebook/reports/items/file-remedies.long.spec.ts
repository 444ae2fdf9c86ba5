/** Each item about a download, a platform or a file for upload goes with its remedy. */
import fs from 'node:fs';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {excuseFromLabs} from '../../../../../harness/gradebook/commands/course/course-excuse';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {
  keepDoubtsAboutTests,
} from '../../../../../harness/gradebook/commands/items/download-findings';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {FILE_KINDS} from '../../../../../harness/gradebook/reports/items/file-kinds';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {dueOn, emailOf, handedInOn, NAMES} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {describeRemedies} from './remedies';

const ON_MOODLE = {platform: 'moodle', gradebook: undefined};
const OWN_TEST = 'course/tests/1-log/ours.spec.ts';
const ON_TIME = 'Submitted for grading';

type Cells = Readonly<Record<string, string>>;

function on(day: number, time = '11:00 AM'): string {
  return `${10 + day} November 2020, ${time}`;
}

/** @param ofBen are the cells in which Ben's row differs from Ada's and Cleo's. */
function writeWorksheet(trial: TrialCourse, ofBen: Cells = {}, ofAll: Cells = {}): string {
  const rows = [0, 1, 2].map(n => ({
    'Identifier': `Participant ${501 + n}`, 'Full name': NAMES[n], 'Email address': emailOf(n),
    'Status': ON_TIME, 'Grade': '', 'Maximum Grade': '10.00', 'Grade can be changed': 'Yes',
    'Last modified (submission)': on(0), 'Last modified (grade)': '-',
    ...ofAll, ...n === 1 && ofBen,
  }));
  const lines = [Object.keys(rows[0]!), ...rows.map(row => Object.values(row))];
  return trial.write('worksheet.csv', lines.map(cells => `"${cells.join('","')}"\n`).join(''));
}

function gradeMoodle(trial: TrialCourse, ofBen?: Cells, ofAll?: Cells): Promise<string> {
  for (const n of [0, 1, 2]) {
    trial.handIn(`lab1/${NAMES[n]}_${501 + n}_assignsubmission_file`, 8, {version: String(n)});
  }
  return trial.grade(1, 'lab1', {moodle: writeWorksheet(trial, ofBen, ofAll)});
}

function reportMoodle(trial: TrialCourse, ofBen?: Cells, ofAll?: Cells): void {
  reportCourse(trial.open(), {labs: '1', moodle: writeWorksheet(trial, ofBen, ofAll)});
}

function gradeFolders(trial: TrialCourse, folder = 'lab1', count = 3): Promise<string> {
  for (let n = 0; n < count; n++) trial.handIn(`${folder}/s10${n}`, 8, {version: folder + n});
  return trial.grade(1, folder);
}

function gradeCanvas(trial: TrialCourse, roster?: string): Promise<string> {
  trial.write('lab1/lovelaceada_4100_9001_log.ts', '// 8 Ada');
  trial.write('lab1/moogben_4101_9002_log.ts', '// 8 Ben');
  return trial.grade(1, 'lab1', roster === undefined ? {} : {roster: trial.write('r.csv', roster)});
}

function editExport(trial: TrialCourse, from: string | RegExp, to: string): void {
  trial.write('course/students.csv', trial.read('students.csv').replace(from, to));
}

function exportAgain(trial: TrialCourse, from: string | RegExp, to: string): void {
  editExport(trial, from, to);
  reportCourse(trial.open());
}

/** Grades lab 1 after somebody has entered this mark for a student in Canvas. */
function gradeWithMark(trial: TrialCourse, student: number, mark: string): Promise<string> {
  editExport(trial, `${emailOf(student)},Raft,`, `$&${mark}`);
  return gradeFolders(trial);
}

function adjust(trial: TrialCourse, student: string, points: string): void {
  adjustPoints(trial.open(), {student, part: '1', points, reason: `a change of ${points}`});
}

function withdraw(trial: TrialCourse, student: string): void {
  withdrawHandIn(trial.open(), {student, lab: '1'});
}

function confirm(trial: TrialCourse, {code, codedItems}: Item): void {
  confirmItems(trial.open(), [code ?? codedItems![0]!.code]);
}

describe('the remedies for downloads and platforms', () => describeRemedies(FILE_KINDS, {
  'download': {
    raise(trial) {
      trial.write('lab1/s103 log.ts', '// 8');
      return gradeFolders(trial);
    },
    advice: 'course grade {lab} DOWNLOAD',
    follow(trial) {
      fs.mkdirSync(trial.at('lab1/s103'));
      fs.renameSync(trial.at('lab1/s103 log.ts'), trial.at('lab1/s103/log.ts'));
      return trial.grade(1, 'lab1');
    },
  },
  'left-behind': {
    async raise(trial) {
      await gradeFolders(trial);
      await gradeFolders(trial, 'newer', 2);
    },
    advice: 'course withdraw STUDENT',
    follow: trial => withdraw(trial, 's102'),
  },
  'own-test': {
    // own-tests.long.spec.ts runs the reference, which takes seconds.
    async raise(trial) {
      await gradeFolders(trial);
      trial.write(OWN_TEST, 'export const lastIndex = 4;');
      const course = trial.open();
      keepDoubtsAboutTests({outFolder: course.resultsFolder}, currentGrades(course),
        [{lab: 1, text: 'The reference solution fails course-two.'}]);
    },
    advice: 'Correct the test or delete it, and run: course regrade',
    follow(trial) {
      fs.rmSync(trial.at(OWN_TEST));
      return trial.regrade({labs: '1'});
    },
  },
  'similar': {
    settings: {late: {}},
    raise(trial) {
      const code = readKitFile('harness/world/text-layout.ts');
      for (const id of ['s100', 's101']) trial.write(`lab1/${id}/log.ts`, `// 8 ${id}\n${code}`);
      trial.handIn('lab1/s102', 5);
      return trial.grade(1, 'lab1', {similarity: true});
    },
    advice: 'the pair is harmless',
    follow: confirm,
  },
  'lateness-differs': [{
    when: 'Canvas has an extension',
    raise: trial => gradeCanvas(trial, `file,submitted_at\nmoogben_4101,${handedInOn(3)}\n`),
    advice: 'course extend STUDENT',
    follow: trial => extendDueDate(trial.open(), {student: 's101', lab: '1', time: '3d'}),
  }, {
    when: 'the worksheet was in another time zone',
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {'Last modified (submission)': on(0, '5:00 PM')}),
    advice: 'grade the download again with a new worksheet',
    follow: trial => gradeMoodle(trial),
  }],
  'due-date-differs': {
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {}, {'Due date': on(1, '12:00 PM')}),
    advice: 'correct "due" in course.json',
    follow(trial) {
      trial.edit({labs: {1: {points: 10, due: dueOn(1)}}});
      reportCourse(trial.open());
    },
  },
  'draft': {
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {Status: 'Draft (not submitted)'}),
    advice: 'course withdraw STUDENT',
    follow: trial => withdraw(trial, 's101'),
  },
  'no-column': {
    raise(trial) {
      editExport(trial, 'Lab 2 (92)', 'Lab 1 quiz (92)');
      return gradeFolders(trial);
    },
    advice: 'name the column under "gradebook"',
    follow(trial) {
      trial.edit({gradebook: {columns: {1: 'Lab 1 (91)'}}});
      reportCourse(trial.open());
    },
  },
  'no-row': {
    settings: {gradebook: {file: 'export.csv'}},
    raise(trial) {
      trial.write('course/export.csv', trial.read('students.csv').replace(/Cleo.*\r\n/, ''));
      return gradeFolders(trial);
    },
    advice: 'run course report with a new export',
    follow(trial) {
      trial.write('course/export.csv', trial.read('students.csv'));
      reportCourse(trial.open());
    },
  },
  'other-scale': [{
    when: 'it is in Canvas',
    raise(trial) {
      editExport(trial, ',10,10,10', ',100,10,10');
      return gradeFolders(trial);
    },
    advice: 'set the assignment to the kit\'s maximum',
    follow: trial => exportAgain(trial, ',100,', ',10,'),
  }, {
    when: 'it is in Moodle',
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {}, {'Maximum Grade': '100.00'}),
    advice: 'set the assignment to the kit\'s maximum',
    follow: trial => reportMoodle(trial),
  }],
  'above-maximum': {
    settings: ON_MOODLE,
    async raise(trial) {
      await gradeFolders(trial);
      adjust(trial, 's101', '+3');
    },
    advice: 'course adjust STUDENT 1 -2',
    follow: trial => adjust(trial, 's101', '-1'),
  },
  'cell-refused': [{
    when: 'Canvas has not assigned the work',
    raise: trial => gradeWithMark(trial, 1, 'N/A'),
    advice: 'In Canvas, assign the work to them',
    follow: trial => exportAgain(trial, 'N/A', ''),
  }, {
    when: 'Moodle has locked the grade',
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {'Grade can be changed': 'No'}),
    advice: 'unlock their grades, or untick "Overridden"',
    follow: trial => reportMoodle(trial),
  }],
  'foreign-mark': {
    raise: trial => gradeWithMark(trial, 0, '9'),
    advice: 'record the difference with: course adjust',
    follow: trial => adjust(trial, 's100', '+1'),
  },
  'marks-stay': {
    raise: trial => gradeWithMark(trial, 4, 'EX'),
    advice: 'course excuse STUDENT',
    follow: trial => excuseFromLabs(trial.open(), {student: 's104', labs: '1'}),
  },
  'group-box': {
    async raise(trial) {
      trial.handIn('lab1/s100+s101', 8);
      await trial.grade(1, 'lab1');
      adjust(trial, 's101', '-3');
    },
    advice: 'that box is ticked',
    follow: confirm,
  },
  'workflow': {
    settings: ON_MOODLE,
    raise: trial => gradeMoodle(trial, {}, {'Marking workflow state': 'Not marked'}),
    advice: 'marking state to "Released"',
    follow: trial => reportMoodle(trial, {}, {'Marking workflow state': 'Released'}),
  },
  'no-page': {
    async raise(trial) {
      await gradeCanvas(trial);
      trial.handIn('s102', 5);
      await trial.grade(1, 's102');
    },
    advice: 'grade a new download',
    follow(trial) {
      trial.write('lab1/ashcleo_4102_9003_log.ts', '// 5 Cleo');
      return gradeCanvas(trial);
    },
  },
}));
