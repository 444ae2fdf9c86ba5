/** No command of a course deletes or replaces a file that the kit did not write. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {writeSheet} from '../../../../../harness/gradebook/commands/course/course-sheet';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {holdUploads} from '../../../../../harness/gradebook/reports/writing/held-uploads';
import {nameDigest} from '../../../../../harness/gradebook/reports/writing/own-files';
import {findGradebook} from '../../../../../harness/gradebook/reports/reports';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {removeNow} from '../../../../../harness/system/remove-folder.js';
import {filesBelow} from '../../../compatibility/archive';
import {expectSameAsFromNothing, ReportingCourse} from '../../trials/reporting-course';
import {printedBy, tickOnEachLook} from '../../trials/trial-course';

const STRANGERS = [
  'notes.json', 'moodle.csv', 'moodle-worksheet.csv', 'similarity.csv', 'moved-points.csv',
  'journal-notes.jsonl', 'feedback/essay.pdf', 'feedback/old/notes.html', 'report/dean.tex',
  'report/submissions/notes.html', 'report/mistakes/notes.html', 'junit/notes.xml',
  'gradescope/export.json', 'former/notes.json', 'replays/notes.txt', 'verdicts/notes.txt',
  'verdicts/0123456789ab/notes.txt', 'failures/notes.json', 'findings/notes.json',
  '../hand-ins/notes.txt', '../marking/notes.txt',
];
const BENS_PAGE = 'feedback/moogben_4101.html';

describe('somebody\'s own files in a course', () => {
  let course: ReportingCourse;
  const at = (name: string) => path.join(course.results, name);
  const read = (name: string) => fs.readFileSync(at(name), 'utf8');
  const plant = (name: string) => course.write(`course/results/${name}`, `mine: ${name}`);
  const report = () => printedBy(() => reportCourse(course.open()));
  const adjust = () => printedBy(() =>
    adjustPoints(course.open(), {student: 's101', part: '1', points: '+1', reason: 'oral check'}));
  const forget = () => printedBy(() => forgetInCourse(course.open(), 's101', {yes: true}));
  const errorOf = (command: () => Promise<unknown>) => command().then(() => '', String);

  beforeEach(async () => {
    tickOnEachLook();
    course = new ReportingCourse();
    await course.gradeDownload([0, 1, 2], 7);
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  it('stay in place through every command', async () => {
    STRANGERS.forEach(plant);
    const commands: Record<string, () => unknown> = {
      'adjust': adjust,
      'grade': () => course.gradeDownload([0, 1, 2, 3], 8),
      'withdraw': () => withdrawHandIn(course.open(), {student: 's100', lab: '1'}),
      'undo': () => undoInCourse(course.open()),
      'sheet': () => writeSheet(course.open(), '1'),
      'a save on the page': () => holdUploads(course.results),
      'report': report,
      'merge': () => mergeIntoCourse(course.open(), [course.copy().folder]),
      'compact': () => compactCourse(course.open()),
      'fewer formats': () => {
        course.edit({formats: []});
        return report();
      },
      'forget': forget,
    };
    for (const [command, run] of Object.entries(commands)) {
      await printedBy(run);
      for (const name of STRANGERS) expect(read(name), command).to.equal(`mine: ${name}`);
    }
    expect(fs.readdirSync(at('junit'))).to.deep.equal(['notes.xml']);
    expect(findGradebook(course.results)).to.equal('canvas.csv');
    expect(read('journal.jsonl')).to.not.include('mine');
  });

  it('include a backup of the journal', async () => {
    fs.copyFileSync(at('journal.jsonl'), at('journal-backup.jsonl'));
    const backup = read('journal-backup.jsonl');
    await adjust();
    expect(read('journal-backup.jsonl')).to.equal(backup);
  });

  it('include a correction in hand-ins/, until its student is forgotten', async () => {
    const listLogs = () => filesBelow(at('../hand-ins')).filter(name => name.endsWith('log.ts'));
    const readLogs = () => listLogs().map(name => read(`../hand-ins/${name}`));
    const bens = listLogs().find(name => read(`../hand-ins/${name}`).includes('student 1'));
    course.write(`course/hand-ins/${bens}`, 'my correction');
    await course.gradeDownload([0, 1, 2], 7);
    expect(readLogs()).to.include.members(['my correction', '// 7 of student 1\n']);
    await forget();
    expect(readLogs()).to.have.length(2);
  });

  it('include an edited report, which moves aside each time', async () => {
    for (const number of [1, 2]) {
      for (const name of ['canvas.csv', 'junit.xml', BENS_PAGE]) plant(name);
      expect(await report()).to.match(/canvas\.csv may have your changes, so it was moved to /);
      for (const name of ['canvas.csv', 'junit.xml', BENS_PAGE]) {
        expect(read(`former/edited-${number}/${name}`)).to.equal(`mine: ${name}`);
      }
    }
    await expectSameAsFromNothing(course);
  });

  it('include an edited report that is no longer asked for', async () => {
    plant('junit.xml');
    course.edit({formats: []});
    await report();
    expect(fs.existsSync(at('junit.xml'))).to.equal(false);
    expect(read('former/edited-1/junit.xml')).to.equal('mine: junit.xml');
  });

  it('include those that were saved while the uploads were held back', async () => {
    holdUploads(course.results);
    ['canvas.csv', 'feedback/essay.pdf'].forEach(plant);
    await report();
    expect(read('former/edited-1/canvas.csv')).to.equal('mine: canvas.csv');
    expect(read('feedback/essay.pdf')).to.equal('mine: feedback/essay.pdf');
    expect(course.gradebook()).to.include({s101: '7,,,7'});
  });

  it('stop a command before it records anything, if one has a gradebook\'s name', async () => {
    plant('moodle.csv');
    course.edit({formats: ['moodle']});
    expect(await errorOf(adjust)).to.include('moodle.csv: the kit did not write this file');
    expect(historyIn(journalFile(course.results))).to.have.length(1);
    expect(read('moodle.csv')).to.equal('mine: moodle.csv');
  });

  it('stop the reports, if one has the name of a new student\'s page', async () => {
    const page = 'feedback/roedan_4103.html';
    plant(page);
    expect(await errorOf(() => course.gradeDownload([3], 7))).to.include('Move it away');
    expect(read(page)).to.equal(`mine: ${page}`);
    removeNow(at(page));
    await report();
    await expectSameAsFromNothing(course);
  });

  it('are not adopted in a second clone, which has no reports and no record', async () => {
    for (const name of fs.readdirSync(course.results)) {
      if (!/^(journal|failures|\.git)/.test(name)) removeNow(at(name));
    }
    const exported = course.read('students.csv');
    course.write('course/results/canvas.csv', exported);
    STRANGERS.forEach(plant);
    await report();
    expect(read('former/edited-1/canvas.csv')).to.equal(exported);
    for (const name of STRANGERS) expect(read(name)).to.equal(`mine: ${name}`);
  });

  for (const platform of ['canvas', 'moodle']) {
    it(`include an export among reports without a record, in a course on ${platform}`, async () => {
      const exported = course.read('students.csv');
      const ids = ['id', 's100', 's101', 's102', 's103', 's104'];
      if (platform === 'moodle') course.write('course/students.csv', ids.join('\n'));
      course.edit({platform});
      await report();
      course.write('course/results/canvas.csv', exported);
      removeNow(at('.kit-files'));
      // A save on the page adopts the files, and a later command writes the reports.
      holdUploads(course.results);
      expect(await report()).to.match(/canvas\.csv may have your changes, so it was moved to /);
      expect(await adjust()).to.not.include('was moved');
      expect(filesBelow(at('former'))).to.deep.equal(['edited-1/canvas.csv']);
      expect(read('former/edited-1/canvas.csv')).to.equal(exported);
    });
  }

  it('lose a forgotten student\'s page, even under the pseudonym of that time', async () => {
    const gradeLab2 = (...senders: string[]): Promise<string> => {
      senders.forEach((sender, n) =>
        course.write(`${senders[0]}/${sender}_assignsubmission_file/network.ts`, `// ${n + 5}`));
      return course.grade(2, senders[0]!, {anyway: true});
    };
    await gradeLab2('Participant_11', 'Participant_12');
    removeNow(at('.kit-files'));
    await gradeLab2('Ada Lovelace_11', 'Ben Moog_12');
    expect(await forget()).not.to.include('is unfinished');
    expect(Object.keys(unzipSync(fs.readFileSync(at('former/edited-1/feedback.zip')))))
      .to.deep.equal(['Participant_11_assignsubmission_file/feedback.html']);
    expect(read('journal.jsonl')).not.to.include('Participant_12');
  });

  it('are not confused with the reports of a command that was killed', async () => {
    const {renameSync} = fs;
    const kill = sinon.stub(fs, 'renameSync').callsFake((from, to) => {
      renameSync(from, to);
      if (String(to).endsWith('roedan_4103.html')) throw new Error('killed');
    });
    expect(await errorOf(() => course.gradeDownload([3], 7))).to.include('killed');
    kill.restore();
    fs.appendFileSync(at('.kit-files/reports.txt'), '\ntorn li');
    await printedBy(() => undoInCourse(course.open()));
    expect(filesBelow(course.results).join()).to.not.include('roedan').and.not.include('edited');
  });

  it('are told by a record that keeps no trace of a forgotten student', async () => {
    const names = filesBelow(course.results).filter(name => name.includes('moogben'));
    const findTraces = () =>
      names.filter(name => read('.kit-files/reports.txt').includes(nameDigest(name)));
    expect(findTraces()).to.include(BENS_PAGE);
    expect(read('.kit-files/reports.txt')).to.not.include('moogben');
    await forget();
    expect(findTraces()).to.deep.equal([]);
  });
});
