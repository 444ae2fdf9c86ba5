/** A group's upload keeps its file in feedback.zip, and the file has nothing personal. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {fullStatusLines} from '../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {COMMENT, expectSaved, onLine, TrialPage} from '../trials/trial-page';

const MOODLE_FOLDER = 'Team 1_77_assignsubmission_file';
const PLATFORMS = [
  {kind: 'a file on Canvas', name: 'lovelaceada_4100', file: 'lovelaceada_4100_71_log.ts'},
  {kind: 'a zip on Canvas', name: 'lovelaceada_4100', file: 'lovelaceada_4100_71_work.zip'},
  {kind: 'a folder on Moodle', name: MOODLE_FOLDER, file: `${MOODLE_FOLDER}/log.ts`},
];
const SHARED_ONLY = 'feedback that your whole group shares';
const TOTAL = /Total ·|^[\d.]+ of \d+ points$/m;

for (const {kind, name, file} of PLATFORMS) {
  describe(`the feedback for a pair that has handed in ${kind}`, () => {
    let trial: TrialCourse;
    beforeEach(() => {
      tickOnEachLook();
      trial = new TrialCourse({formats: ['feedback'], quiz: {points: 20}});
      trial.reports = ['html'];
    });
    afterEach(() => {
      sinon.restore();
      trial.remove();
    });

    const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
    const adjust = (student: string, points: string, reason: string): Promise<string> =>
      printedBy(() => adjustPoints(trial.open(), {student, part: '1', points, reason}));
    const readItem = (): string =>
      fullStatusLines(trial.open()).filter(line => line.includes('feedback.zip')).join('\n');

    async function gradePair(day = 0, lab = 1): Promise<void> {
      const code = strToU8(`// 7\nconst a = ${lab};\nconst b = 2;\n`);
      trial.write(`lab${lab}/${file}`, file.endsWith('.zip') ? zipSync({'log.ts': code}) : code);
      const roster = trial.write('roster.csv', `file,id\n${name},s100\n${name},s101\n`);
      const worksheet = name === MOODLE_FOLDER ? {moodle: writeWorksheet(handedInOn(day))} : {};
      await trial.grade(lab, `lab${lab}`, {roster, at: handedInOn(day), ...worksheet});
    }

    /** Only the worksheet tells the kit that a folder is a group's, and not one member's. */
    function writeWorksheet(time: string): string {
      return trial.write('worksheet.csv', [
        'Identifier,Full name,ID number,Group,Status,Grade,Last modified (submission)',
        `Participant 1,Ada Lovelace,s100,Team 1,Submitted for grading,,${time}`,
        `Participant 2,Ben Moog,s101,Team 1,Submitted for grading,,${time}`,
      ].join('\n'));
    }

    function readFeedback(): string {
      const zip = fs.readFileSync(trial.at('course/results/feedback.zip'));
      const files = Object.values(unzipSync(zip));
      expect(files).to.have.length(1);
      const content = file.endsWith('.zip') ? unzipSync(files[0]!)['feedback.html'] : files[0];
      return String(Buffer.from(content!));
    }

    it('has no total and no list of attempts, even if the two have one grade', async () => {
      await gradePair();
      expect(readFeedback()).to.include('7 of 10').and.not.match(TOTAL);
      expect(readFeedback()).not.to.include('Due date and submissions');
    });

    it('stays the same when a later lab parts their grades', async () => {
      await gradePair(2);
      const before = readFeedback();
      trial.handIn('lab2/s101', 3);
      await trial.grade(2, 'lab2');
      await printedBy(() => reportCourse(trial.open(), {labs: '1'}));
      expect(readFeedback()).to.equal(before);
    });

    it('comes beside each partner\'s own files, which a first mark does not rename', async () => {
      trial.reports = ['html', 'json'];
      const listFiles = (): readonly string[] => ['', 'feedback', 'report/submissions']
        .flatMap(folder => fs.readdirSync(trial.at(`course/results/${folder}`)))
        .filter(own => /^[^.].*\.(?:json|html)$/.test(own));
      await gradePair();
      const before = listFiles();
      for (const partner of ['Lovelace', 'Moog']) {
        expect(before.filter(own => own.includes(partner)), partner).to.have.length(3);
      }
      await adjust('s100', '+1', 'oral');
      expect(listFiles()).to.deep.equal(before);
    });

    it('has the marks that both have, in any order', async () => {
      await gradePair();
      await adjust('s100', '-1', 'Vague names');
      await adjust('s101', '-0.5', 'Dead code');
      await adjust('s100', '-0.5', 'Dead code');
      await adjust('s101', '-1', 'Vague names');
      expect(readFeedback()).to.include('Vague names').and.include('Dead code');
      expect(readItem()).to.equal('');
    });

    it('has only the marks of both, and status names the member with more', async () => {
      await gradePair();
      for (const student of ['s100', 's101']) await adjust(student, '-1', 'Vague names');
      await adjust('s101', '-2', 'Absent from the review');
      await adjust('s101', '0', 'Come and see me');
      expect(readFeedback()).to.include('Vague names').and.include(SHARED_ONLY);
      expect(readFeedback()).not.to.match(/Absent from|Come and see|\b4 of 10/);
      expect(readFeedback()).not.to.match(TOTAL);
      expect(readItem()).to.include('personal part').and.include('Ben').and.not.include('Ada');
    });

    it('says that their upload of another lab was passed over', async () => {
      trial.judge = ({texts}) => ({files: [...texts.keys()]});
      await gradePair();
      await adjust('s101', '-2', 'Absent from the review');
      expect(readFeedback()).not.to.include('passed over');
      const code = strToU8('// 0\n');
      const content = file.endsWith('.zip') ? zipSync({'commit.ts': code}) : code;
      trial.write(`wrong/${file.replace('log.ts', 'commit.ts').replace('_71_', '_72_')}`, content);
      const worksheet = name === MOODLE_FOLDER ? {moodle: writeWorksheet(handedInOn(1))} : {};
      const roster = trial.at('roster.csv');
      await trial.grade(1, 'wrong', {roster, at: handedInOn(1), ...worksheet});
      expect(readFeedback()).to.include(SHARED_ONLY).and.include('no file of lab 1 was passed');
    });

    it('names the file of a page that has a personal part', async () => {
      await gradePair();
      await adjust('s101', '0', 'Come and see me');
      const [, page] = /Ben Moog \S+ (feedback\/\S+\.html)/.exec(readItem())!;
      expect(trial.read(`results/${page}`)).to.include('Come and see me');
    });

    it('lists a confirmed personal part again when it grows, but for nothing else', async () => {
      const confirm = async (): Promise<void> => {
        const [, code] = /course confirm (\w{6})/.exec(readItem())!;
        await printedBy(() => confirmItems(trial.open(), [code!]));
        expect(readItem()).to.equal('');
      };
      await gradePair();
      await adjust('s101', '-2', 'Absent from the review');
      await confirm();
      await adjust('s101', '0', 'Come and see me');
      expect(readItem()).to.include('personal part');
      await confirm();
      trial.write('course/exam/points.csv', 'id,right,questions\ns100,9,10\ns101,4,10\n');
      await report();
      expect(readItem()).to.equal('');
      await gradePair(0, 2);
      expect(readItem()).to.equal('');
    });

    it('has the lateness of both, and lists nobody for an exam or an earlier lab', async () => {
      await gradePair();
      await adjust('s101', '-2', 'Absent from the review');
      trial.write('course/exam/points.csv', 'id,right,questions\ns100,9,10\ns101,4,10\n');
      await gradePair(2, 2);
      expect(readFeedback()).to.include('2 days late');
      expect(readFeedback()).not.to.match(/before lateness|Lab 1|Absent/);
      expect(readItem()).to.equal('');
    });

    it('is before lateness if only one has a free day left', async () => {
      trial.edit({late: {penaltyPerDay: 0.1, daysFree: 1}});
      trial.handIn('alone/s100', 9);
      await trial.grade(1, 'alone', {at: handedInOn(1)});
      await gradePair(2, 2);
      expect(readFeedback()).to.include('before lateness').and.include('7 of 10');
      expect(readFeedback()).not.to.include('days late');
      expect(readItem()).to.include('Ada').and.include('Ben');
    });

    it('hides that one member is excused from the lab, and lists only her', async () => {
      trial.write('course/exam/points.csv', 'id,right,questions\ns100,9,10\ns101,4,10\n');
      await gradePair();
      const before = readFeedback();
      trial.edit({students: {s100: {excused: [1], alone: true}}});
      await report();
      expect(readFeedback()).to.equal(before);
      expect(readItem()).to.include('Ada').and.not.include('Ben');
    });

    it('keeps an item of the rubric that the two have on different lines', async () => {
      await gradePair();
      const page = new TrialPage(trial);
      expectSaved(page.add('Ada', onLine(2), {value: 'Unused constant', points: '-1'}));
      expectSaved(page.add('Ben', onLine(3), {value: 'Unused constant', points: '-1'}));
      expectSaved(page.add('Ben', COMMENT, 'Come and see me'));
      await page.writeReports();
      expect(readFeedback()).to.match(/\(−1\)\.<\/b> <span\s*>Unused constant|constant \(-1\)/);
      expect(readFeedback()).not.to.match(/log\.ts:[23]|Come and see/);
    });

    it('stays the same whatever else is true of one member', async () => {
      await gradePair(2);
      await adjust('s100', '0', 'Come and see me');
      const before = readFeedback();
      trial.write('course/exam/points.csv', 'id,right,questions\ns100,9,10\ns101,4,10\n');
      trial.handIn('lab2/s100+s102', 3);
      trial.handIn('lab2/s101', 3);
      await trial.grade(2, 'lab2');
      await gradePair(2);
      trial.edit({students: {
        s100: {override: {points: 17, why: 'She was ill'}},
        s101: {labs: {2: {extraDays: 1}}, excused: [3]},
      }});
      await report();
      expect(trial.gradebook()['s100']).to.match(/,17$/);
      expect(readFeedback()).to.equal(before);
      expect(readItem()).to.include('Ada').and.not.include('Ben');
    });

    it('leaves out a lab in which one member\'s own resubmission counts', async () => {
      await gradePair();
      trial.handIn('mail/s101', 9);
      await trial.grade(1, 'mail/s101', {at: handedInOn(0).replace('T11:00', 'T11:30')});
      expect(readFeedback()).to.include(SHARED_ONLY).and.not.match(/\b[79] of 10/);
    });

    it('has no marks once the partner has left the class', async () => {
      await gradePair();
      await adjust('s100', '0', 'Come and see me');
      trial.write('course/students.csv', trial.read('students.csv').replace(/^Ben .*\r\n/m, ''));
      await report();
      expect(readFeedback()).to.include('7 of 10').and.not.include('Come and see');
    });

    it('is not written while one member\'s grade is held', async () => {
      trial.handIn('lab2/s101', 3);
      await trial.grade(2, 'lab2');
      await gradePair();
      trial.edit({students: {s101: {held: 'A hearing'}}});
      await report();
      expect(fs.existsSync(trial.at('course/results/feedback.zip'))).to.equal(false);
      expect(readItem()).to.match(/partner's grade is held back.*Ada/);
    });
  });
}

describe('the feedback for partners who share a grade, and have each uploaded', () => {
  let trial: TrialCourse;
  before(() => {
    trial = new TrialCourse({
      formats: ['feedback'], teams: {1: 'teams.csv'},
      students: {Red: {override: {points: 2, why: 'Copied'}}},
    });
  });
  after(() => trial.remove());

  it('is their whole page under both uploads, if Canvas takes only the total', async () => {
    const files = ['lovelaceada_4100_71_log.ts', 'moogben_4101_72_log.ts'];
    trial.write('course/students.csv', trial.read('students.csv').replaceAll('Lab ', 'Essay '));
    trial.write('course/teams.csv', 'id,team\ns100,Red\ns101,Red\n');
    for (const file of files) trial.write(`lab1/${file}`, '// 7\n');
    await trial.grade(1, 'lab1', {at: handedInOn(0)});
    const pages = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
    for (const file of files) {
      expect(String(Buffer.from(pages[file]!)), file).to.include('has set 2 points: Copied');
    }
  });
});
