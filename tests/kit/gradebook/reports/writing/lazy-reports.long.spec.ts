/** A command makes only the reports that it changes, and leaves what an empty folder would get. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import type {CourseFolder} from '../../../../../harness/gradebook/course-folder/course';
import {jsonFiles} from '../../../../../harness/gradebook/reports/formats/json-files';
import {makeContent} from '../../../../../harness/gradebook/reports/formats/report-maker';
import type {LazyFile} from '../../../../../harness/gradebook/reports/formats/report-maker';
import {htmlReport} from '../../../../../harness/gradebook/reports/html/html-report';
import {InputDigests} from '../../../../../harness/gradebook/reports/writing/input-digests';
import {ReportWriter} from '../../../../../harness/gradebook/reports/writing/report-writer';
import {removeNow} from '../../../../../harness/system/remove-folder.js';
import {WrongUse} from '../../../../../harness/system/wrong-use';
import {bySize} from '../../../full-size';
import {
  expectSameAsFromNothing, ReportingCourse, spyOnLazyFiles,
} from '../../trials/reporting-course';
import {fullStatus} from '../../trials/status-text';
import {idOf, NAMES, printedBy, tickOnEachLook} from '../../trials/trial-course';

function adjust(course: CourseFolder, student: number): void {
  adjustPoints(course, {student: idOf(student), part: '1', points: '+1', reason: 'oral check'});
}

function pick(folder: string, names: readonly string[], position: number): string {
  return path.join(folder, names[position % names.length]!);
}

function flipByte(file: string): void {
  const bytes = fs.readFileSync(file);
  bytes[bytes.length >> 1]! ^= 1;
  fs.writeFileSync(file, bytes);
}

/** From now on, the kit looks edited, and its JSON files have another ending. */
function editKit(edition: number): void {
  const files = jsonFiles.files!;
  sinon.replace(InputDigests, 'kitStamp', () => `edition ${edition}`);
  sinon.replace(jsonFiles, 'files', (grades, context) => Array.from(files(grades, context),
    ([name, file]) => [name, {...file as LazyFile, make: () => `${makeContent(file)} `}] as const));
}

/** From now on, the course has as many pages as a large class. */
function addPages(count: number): void {
  const files = htmlReport.files!;
  const more = Array.from({length: count},
    (_, page) => [`feedback/${page}.html`, {inputs: [`${page}`], make: () => `${page}`}] as const);
  sinon.replace(htmlReport, 'files', (grades, context) => [...files(grades, context), ...more]);
}

/** Stops an adjustment before its file with this number, and leaves that file half written. */
function killAdjustment(course: ReportingCourse, fileNumber: number): void {
  const {write} = ReportWriter.prototype;
  let left = fileNumber;
  const stub = sinon.stub(ReportWriter.prototype, 'write')
    .callsFake(function killed(this: ReportWriter, name, content) {
      if (left-- > 0) return write.call(this, name, content);
      course.write(`course/results/${name}.kit.part`, 'half');
      throw new WrongUse('killed');
    });
  try {
    adjust(course.open(), fileNumber % NAMES.length);
  } finally {
    stub.restore();
  }
}

type Step = (course: ReportingCourse, number: number) => unknown;

/** Each of these writes the reports, unless it is refused. */
const COMMANDS: Readonly<Record<string, Step>> = {
  adjust: (course, number) => adjust(course.open(), number % NAMES.length),
  extend: (course, number) =>
    extendDueDate(course.open(), {student: idOf(number % NAMES.length), lab: '1', time: '3d'}),
  withdraw: (course, number) =>
    withdrawHandIn(course.open(), {student: idOf(number % NAMES.length), lab: '1'}),
  undo: course => undoInCourse(course.open()),
  late: (course, number) => course.gradeDownload([number % NAMES.length], number % 10),
  force: course => course.gradeDownload([0, 1, 2, 3], 7, {force: true}),
  compact: course => compactCourse(course.open()),
  report: course => reportCourse(course.open()),
};

const ACCIDENTS: Readonly<Record<string, Step>> = {
  nothing: () => undefined,
  deleted: (course, number) => removeNow(pick(course.results, course.listReports(), number)),
  edited: (course, number) => flipByte(pick(course.results, course.listReports(), number)),
  'edited joined file': course => flipByte(path.join(course.results, 'junit.xml')),
  'damaged list': course => flipByte(path.join(course.results, '.written.json')),
  'lost failures': (course, number) => {
    const folder = path.join(course.results, 'failures');
    if (fs.readdirSync(folder).length > 0) removeNow(pick(folder, fs.readdirSync(folder), number));
  },
  'lost files': (course, number) => {
    const folder = path.join(course.folder, 'hand-ins');
    removeNow(pick(folder, fs.readdirSync(folder), number));
  },
  'new policy': (course, number) => course.edit({labs: {1: {points: 10 + number}}}),
  'new kit': (_course, number) => {
    sinon.restore();
    tickOnEachLook(new Date(Date.UTC(2022, 0, number)).toISOString());
    editKit(number);
  },
  killed: killAdjustment,
  pulled: (course, number) => {
    const clone = course.copy();
    adjust(clone, number % NAMES.length);
    course.write('course/results/journal.jsonl',
      fs.readFileSync(path.join(clone.resultsFolder, 'journal.jsonl')));
  },
};

async function isDone(step: () => unknown): Promise<boolean> {
  try {
    await printedBy(step);
    return true;
  } catch (error) {
    if (error instanceof WrongUse) return false;
    throw error;
  }
}

async function withGradedCourse(use: (course: ReportingCourse) => Promise<void>): Promise<void> {
  tickOnEachLook();
  const course = new ReportingCourse();
  try {
    await course.gradeDownload([0, 1, 2, 3], 7);
    await use(course);
  } finally {
    sinon.restore();
    course.remove();
  }
}

describe('the reports of a course', () => {
  it('are the same as in an empty folder, whatever has happened before', async () => {
    const names = (steps: object): fc.Arbitrary<string> => fc.constantFrom(...Object.keys(steps));
    const round = fc.tuple(names(ACCIDENTS), names(COMMANDS), fc.nat(29));
    const term = fc.array(round, {minLength: 6, maxLength: 6});
    await fc.assert(fc.property(term, rounds => withGradedCourse(async course => {
      for (const [accident, command, number] of rounds) {
        await isDone(() => ACCIDENTS[accident]!(course, number));
        if (!await isDone(() => COMMANDS[command]!(course, number))) {
          await printedBy(() => reportCourse(course.open()));
        }
        await expectSameAsFromNothing(course);
      }
    })), {seed: 99, numRuns: bySize({usual: 4, full: 60}), endOnFailure: true});
  });

  for (const [name, accident] of Object.entries(ACCIDENTS)) {
    it(`are right again after the accident "${name}"`, () => withGradedCourse(async course => {
      await isDone(() => accident(course, 3));
      await printedBy(() => reportCourse(course.open()));
      await expectSameAsFromNothing(course);
    }));
  }

  it('show the new texts of a grading that has the same verdicts', () =>
    withGradedCourse(async course => {
      await course.gradeDownload([0, 1, 2, 3], 7, {force: true});
      expect(course.read('results/lovelaceada_4100.json')).to.include('in grading 2');
    }));

  for (const command of ['adjust', 'withdraw', 'extend']) {
    it(`are made again for no other student after ${command}`, () =>
      withGradedCourse(async course => {
        const made = spyOnLazyFiles();
        await printedBy(() => COMMANDS[command]!(course, 0));
        expect(made).to.include('lovelaceada_4100.json');
        expect(made.join()).not.to.match(/moogben|ashcleo|roedan/);
        expect(made.filter(name => name === 'feedback.zip')).to.have.length.below(2);
        expect(made.filter(name => name === 'junit.xml')).to.have.length.below(3);
      }));
  }

  it('say if many pages must be written, and show their progress in a log', () =>
    withGradedCourse(async course => {
      addPages(200);
      if (process.stdout.isTTY) sinon.replace(process.stdout, 'isTTY', false);
      const first = await printedBy(() => reportCourse(course.open()));
      expect(first).to.include('200 pages must be written.\n');
      expect(first).to.include('Writing the reports (html): 100 of 200\n');
      const usual = await printedBy(() => adjust(course.open(), 0));
      expect(usual).not.to.match(/must be written|Writing/);
      editKit(1);
      const again = await printedBy(() => adjust(course.open(), 1));
      expect(again).to.include('All pages must be written again, because the kit');
      expect(again).to.match(/Writing the reports \(html\): 200 of 2\d\d\n/);
    }));

  it('keep their times where their bytes stay, even if they are made again', () =>
    withGradedCourse(async course => {
      const files = course.listReports().map(name => path.join(course.results, name));
      for (const file of files) fs.utimesSync(file, 1_000, 1_000);
      await printedBy(() => reportCourse(course.open()));
      expect(files).to.include(path.join(course.results, 'feedback.zip'));
      expect(files.filter(file => fs.statSync(file).mtimeMs !== 1_000_000)).to.deep.equal([]);
    }));

  for (const position of [0, 1, 2, 3]) {
    it(`name the student whose failures are damaged, each time, as status does (${position})`, () =>
      withGradedCourse(async course => {
        const folder = path.join(course.results, 'failures');
        const file = pick(folder, fs.readdirSync(folder), position);
        flipByte(file);
        for (let time = 0; time < 2; time++) {
          expect(await printedBy(() => adjust(course.open(), 4))).to.include('missing or damaged');
        }
        removeNow(file);
        expect(fullStatus(course.open())).to.include('missing or damaged');
      }));
  }
});
