/** Only the class list makes a student. Other senders wait, and anonymous ones claim nothing. */
import {expect} from 'chai';
import {strToU8, zipSync} from 'fflate';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {forgetInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {textOf} from './html/made-pages';
import {listCodes} from '../trials/status-codes';
import {fullStatus} from '../trials/status-text';
import {emailOf, idOf, NAMES, printedBy, TrialCourse} from '../trials/trial-course';
import {ADJUSTMENT, COMMENT, expectSaved, TrialPage} from '../trials/trial-page';

const CLASS = [0, 1, 2, 3, 4];
const MOODLE = {platform: 'moodle', gradebook: undefined};
const ADVICE = /\. Upload /;
const onMoodle = (who: string): string => `${who}_assignsubmission_file`;

describe('a sender', () => {
  let trial: TrialCourse;
  afterEach(() => trial.remove());

  function begin(settings: object): void {
    trial = new TrialCourse(settings);
    trial.reports = ['html', 'csv'];
    if (!('platform' in settings)) return;
    const lines = CLASS.map(n => `${idOf(n)},${NAMES[n]},${emailOf(n)}\n`);
    trial.write('course/students.csv', `id,name,email\n${lines.join('')}`);
  }

  function gradeClass(lab: number): Promise<string> {
    for (const n of CLASS) trial.handIn(`lab${lab}/${idOf(n)}`, 9 - n);
    return trial.grade(lab, `lab${lab}`);
  }

  const status = (): string => fullStatus(trial.open());
  const listUnmarked = (): readonly string[] =>
    /\[unmarked](.*?)course confirm/.exec(status())![1]!.match(/s\d{3}/g)!;
  const readCounts = (): readonly string[] => status().split('\n\n').slice(0, 2);
  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
  const readPage = (name: string): string => textOf(trial.read(`results/${name}.html`));
  const adjust = (student: string, points: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: '1', points, reason: 'Oral check'}));
  const findStudentPoints = (id: string) =>
    pointsByStudent(currentGrades(trial.open())).find(({who}) => who.student?.id === id);
  const totalOf = (id: string): number | undefined => findStudentPoints(id)?.total;

  describe('whom the class list lacks', () => {
    const NINA = 'Nina New,4200,s200,nina@school.example,Raft,,,,\r\n';

    it('is graded and can be marked, but is in no count, and withholds the upload', async () => {
      begin(MOODLE);
      await gradeClass(1);
      await gradeClass(2);
      const before = [readCounts(), trial.read('results/moodle.csv')];
      trial.handIn('s200', 1, {day: 1});
      const printed = await trial.grade(1, 's200');
      expect(printed).to.include('not in students.csv: s200').and.include('Lab 1: 5 graded.')
        .and.not.match(ADVICE).and.not.include('New in the class').and.not.include('lab 2: none');
      expect([readCounts(), trial.read('results/moodle.csv')]).to.deep.equal(before);
      expect(readPage('report/lab-1')).to.include('of 5 students').and.include('median is 7 of')
        .and.include('not in students.csv, and so in no gradebook');
      expectSaved(new TrialPage(trial).set('s200', ADJUSTMENT, {value: '2', reason: 'Oral check'}));
      await report();
      expect(trial.read('results/totals.csv')).to.match(/^s200,.*Not in students\.csv/m);
      expect(readPage('feedback/s200')).to.include('Oral check').and.not.include('Not handed in');
    });

    it('is not counted with a mistake, a rubric or the students whose points moved', async () => {
      begin(MOODLE);
      trial.handIn('lab1/s200', 4);
      trial.handIn('lab1/s201', 4);
      await gradeClass(1);
      const page = new TrialPage(trial);
      for (const who of ['s100', 's200']) {
        expectSaved(who === 's100' ? page.add(who, COMMENT, {value: 'Untidy', points: '-1'})
          : page.tick(who, 'Untidy'));
      }
      await report();
      expect(readPage('report/lab-1')).to.include('5 students The code fails')
        .and.include('cost 15 points').and.match(/Item 1 .1 Untidy/);
      expect(listUnmarked()).to.deep.equal(['s101', 's102', 's103', 's104']);
      expect(page.describe().mistakes[0]!.studentCount).to.equal(5);
      const [file] = fs.readdirSync(`${trial.folder}/results/report/mistakes`);
      expect(textOf(trial.read(`results/report/mistakes/${file}`)))
        .to.include('5 students and 2 unmatched students made this mistake');
      trial.corrections[1] = 1;
      expect(await trial.regrade()).to.include('of 5 students and 2 unmatched students moved');
    });

    it('adds no mistake of her own to the class page', async () => {
      begin(MOODLE);
      trial.handIn('lab1/s100', 10);
      trial.handIn('lab1/s200', 4);
      await trial.grade(1, 'lab1');
      expect(readPage('report/lab-1')).to.include('No mistake was found');
    });

    it('stops waiting when she enrols, and keeps her marks', async () => {
      begin(MOODLE);
      trial.handIn('lab1/s200', 4);
      await gradeClass(1);
      await adjust('s200', '+2');
      fs.appendFileSync(`${trial.folder}/students.csv`, 's200,Nina New,nina@school.example\n');
      expect(await report()).to.include('New in the class: Nina New').and.match(ADVICE);
      expect(trial.read('results/moodle.csv')).to.include('s200,Nina New,6,6');
      expect(status()).to.include('6 students');
    });

    it('stops withholding the upload once her work is withdrawn', async () => {
      begin(MOODLE);
      trial.handIn('lab1/notes', 4);
      expect(await gradeClass(1)).not.to.match(ADVICE);
      expect(await printedBy(() => withdrawHandIn(trial.open(), {student: 'notes', lab: '1'})))
        .to.match(ADVICE);
    });

    it('stops waiting after a withdrawal, even if she has an adjustment', async () => {
      begin(MOODLE);
      trial.handIn('lab1/notes', 4);
      await gradeClass(1);
      await adjust('notes', '+2');
      expect(await printedBy(() => withdrawHandIn(trial.open(), {student: 'notes', lab: '1'})))
        .to.match(ADVICE);
      expect(status()).not.to.include('notes');
    });

    function gradeZip(name: string, folder: string, options = {}): Promise<string> {
      trial.write(name, zipSync({[`${folder}/skeleton/log.ts`]: strToU8('// 5')}));
      return trial.grade(1, name, options);
    }

    for (const folder of ['mine', 'mine/raft']) {
      it(`is named after her lone zip, and not after ${folder}/ in it`, async () => {
        begin({...MOODLE, late: {}});
        for (const name of ['s200.zip', 's201 (1).zip']) await gradeZip(name, folder);
        expect(currentGrades(trial.open()).grades.filter(({labs}) => labs.length > 0)
          .map(({submission, isUnlisted}) => [submission, isUnlisted]))
          .to.deep.equal([['s200', true], ['s201 (1)', true]]);
      });
    }

    it('is not made of a zip whose only folder has a student\'s name', async () => {
      begin({...MOODLE, late: {}});
      await gradeZip('late.zip', 's101');
      expect(totalOf('s101')).to.equal(5);
    });

    for (const [folder, id] of [['王小明', 's1'], ['0041001', '41001'], ['otters', 's2']] as const) {
      it(`is not made of a zip whose only folder has the known name ${folder}`, async () => {
        begin({...MOODLE, late: {}, teams: {'1-3': 'pairs.csv'}});
        trial.write('course/students.csv', 'id,name\ns1,王小明\n41001,Ann Roe\ns2,Bo Li\ns3,Cy Po\n');
        trial.write('course/pairs.csv', 'id,team\ns2,otters\ns3,otters\n');
        await gradeZip('late.zip', folder);
        expect(totalOf(id)).to.equal(5);
      });
    }

    it('is not made of a zip whose only folder has a line in the roster', async () => {
      begin({...MOODLE, late: {}});
      await gradeZip('late.zip', 'raft', {roster: trial.write('roster.csv', 'file,id\nraft,s101')});
      expect(totalOf('s101')).to.equal(5);
    });

    it('is not made of a zip that holds an earlier sender, if nobody is listed', async () => {
      begin({...MOODLE, late: {}});
      trial.write('course/students.csv', 'id,name\n');
      await gradeClass(1);
      await gradeZip('late.zip', 's101');
      expect(currentGrades(trial.open()).grades.map(({submission}) => submission))
        .to.deep.equal(CLASS.map(idOf));
    });

    it('gets no row in moodle.csv by a roster, even as a student\'s partner', async () => {
      begin(MOODLE);
      trial.handIn('lab1/otters', 8);
      trial.handIn('lab1/stray', 8);
      const roster = trial.write('roster.csv', 'file,id\notters,s100\notters,s200\ngone,s201\n');
      for (const n of CLASS.slice(1)) trial.handIn(`lab1/${idOf(n)}`, 5);
      await trial.grade(1, 'lab1', {roster});
      expect(trial.read('results/moodle.csv').match(/s\d{3}/g)).to.have.members(CLASS.map(idOf));
      expect(status()).to.include('5 students').and.not.include('moodle.csv');
    });

    it('gets no row in a gradebook that the platform has for her', async () => {
      begin({gradebook: {file: 'export.csv', columns: {total: 'Raft'}}});
      trial.write('course/export.csv', trial.read('students.csv') + NINA);
      trial.handIn('lab1/s200', 4);
      expect(await gradeClass(1)).not.to.include('no submission for');
      expect(trial.read('results/canvas.csv')).to.include('s100').and.not.include('s200');
    });

    it('is a student if the class list is empty', async () => {
      begin(MOODLE);
      trial.write('course/students.csv', 'id,name,email\n');
      await gradeClass(1);
      expect(status()).to.include('5 students').and.not.include('not in students.csv');
    });
  });

  describe('without a name', () => {
    function writeWorksheet({hasNames = false} = {}): string {
      const header = `Identifier,${hasNames ? 'Full name,Email address,' : ''}Status,Grade`;
      const rows = CLASS.map(n => `Participant ${601 + n},` +
        `${hasNames ? `${NAMES[n]},${emailOf(n)},` : ''}Submitted for grading,`);
      return trial.write('worksheet.csv', [header, ...rows].join('\n'));
    }

    it('claims nothing about other labs, and the class page lists no student', async () => {
      begin({...MOODLE, late: {penaltyPerDay: 0.1, daysFree: 3}});
      await gradeClass(1);
      for (const n of CLASS) trial.handIn(`hidden/${onMoodle(`Participant_${601 + n}`)}`, n + 2);
      const printed = await trial.grade(2, 'hidden', {moodle: writeWorksheet()});
      expect(printed).to.include('Nobody else\'s points moved').and.not.include('New in the class');
      expect(printed).not.to.match(/nothing of theirs|1 log|total \/20/);
      for (const folder of ['feedback', 'report/submissions']) {
        const page = readPage(`${folder}/${onMoodle('Participant_601')}`);
        expect(page).to.include('2 of 10').and.not.match(/of 20|lab 1|late days? left/i);
        for (const name of NAMES) expect(page).not.to.include(name);
      }
      for (const name of NAMES) expect(readPage('report/lab-2')).not.to.include(name);
      expect(trial.read('results/moodle-worksheet.csv')).to.match(/601,2\b.*605,6\b/s);
      expect(trial.read('results/moodle.csv')).to.include('s104').and.not.include('Lab 2');
    });

    it('leaves her lab out of a named student\'s feedback, and of the advice', async () => {
      begin(MOODLE);
      for (const n of CLASS) trial.handIn(`hidden/${onMoodle(`Participant_${601 + n}`)}`, n + 2);
      await trial.grade(2, 'hidden', {moodle: writeWorksheet()});
      const printed = await gradeClass(1);
      expect([readPage('feedback/s100'), printed].map(text => /Never graded|ignore lab/.test(text)))
        .to.deep.equal([false, false]);
      expect(printed).to.include('Upload ').and.include('moodle.csv');
    });

    it('keeps the confirmation of unmarked students until their work changes', async () => {
      begin(MOODLE);
      for (const n of CLASS) {
        trial.handIn(`hidden/${onMoodle(`Participant_${601 + n}`)}`, n + 2);
        trial.handIn(`named/${onMoodle(`${NAMES[n]}_${601 + n}`)}`, n + 2);
      }
      await trial.grade(1, 'hidden', {moodle: writeWorksheet()});
      expectSaved(new TrialPage(trial)
        .add(onMoodle('Participant_601'), COMMENT, {value: 'Untidy', points: '-1'}));
      const [, code] = /\[unmarked].*?confirm (\w{6})/.exec(status())!;
      await printedBy(() => confirmItems(trial.open(), [code!]));
      await trial.grade(1, 'named', {moodle: writeWorksheet({hasNames: true})});
      expect(status()).not.to.include('[unmarked]');
      trial.handIn('s101', 9, {day: 1});
      await trial.grade(1, 's101', {at: '2020-11-10 11:59'});
      expect(listUnmarked()).to.have.length(4);
    });

    for (const points of ['+1', '0']) {
      it(`leaves a mark of ${points} with her partners when she is forgotten`, async () => {
        begin({...MOODLE, teams: {'1-3': 'teams.csv'}});
        trial.write('course/teams.csv', 'id,team\ns100,a\ns101,a\ns102,a\n');
        for (const n of [0, 3]) {
          trial.handIn(`hidden/${onMoodle(`Participant_${601 + n}`)}`, n + 2);
          trial.handIn(`named/${onMoodle(`${NAMES[n]}_${601 + n}`)}`, n + 2);
        }
        await trial.grade(1, 'hidden');
        await adjust(onMoodle('Participant_601'), points);
        await trial.grade(1, 'named');
        await printedBy(() => forgetInCourse(trial.open(), 's100', {yes: true}));
        for (const id of ['s101', 's102']) {
          expect(totalOf(id)).to.equal(2 + Number(points));
          expect(JSON.stringify(findStudentPoints(id)!.grade)).to.include('Oral check');
        }
        expect(trial.read('results/journal.jsonl')).not.to.match(/Participant_601|Lovelace/);
      });
    }

    it('shows at the reveal only the points that differ from those without a name', async () => {
      begin({...MOODLE, late: {penaltyPerDay: 0.1, daysFree: 1}});
      trial.handIn('s100', 8, {day: 1});
      await trial.grade(1, 's100');
      for (const n of CLASS) {
        trial.handIn(`hidden/${onMoodle(`Participant_${601 + n}`)}`, n + 2, {day: 1});
        trial.handIn(`named/${onMoodle(`${NAMES[n]}_${601 + n}`)}`, n + 2, {day: 1});
      }
      await trial.grade(2, 'hidden', {moodle: writeWorksheet()});
      const printed = await trial.grade(2, 'named', {moodle: writeWorksheet({hasNames: true})});
      expect(printed.match(/^ .* -> .*/gm)).to.deep.equal(['  Ada Lovelace (s100)  lab 2: 2 -> 1']);
      expect(printed).to.include('Nobody else\'s points moved');
    });

    /** Each gives a student's submission and its file, first without her name and then with it. */
    const REVEALS: Record<string, (n: number) => readonly (readonly [string, string])[]> = {
      Moodle: (n: number) => [`Participant_${601 + n}`, `${NAMES[n]}_${601 + n}`]
        .map(who => [onMoodle(who), `${onMoodle(who)}/work.zip`] as const),
      Canvas: (n: number) => [`anon_x${n}Yab`, ['lovelaceada_4100', 'moogben_4101'][n]!]
        .map(who => [who, `${who}_${9000 + n}_work.zip`] as const),
    };
    const [ZIP, OTHER_LAB] = ['log.ts', 'commit.ts'].map(file =>
      zipSync({[`skeleton/${file}`]: strToU8('// 5')}, {mtime: '2020-11-01T12:00'})) as
      [Uint8Array, Uint8Array];

    for (const [platform, nameUploads] of Object.entries(REVEALS)) {
      for (const [kind, bytes, total] of [['broken', 'no zip', 3], ['equal', ZIP, 8]] as const) {
        it(`passes points on to her student on ${platform}, if two zips are ${kind}`, async () => {
          begin({late: {}});
          for (const [hidden, named] of [0, 1].map(nameUploads)) {
            trial.write(`hidden/${hidden![1]}`, bytes);
            trial.write(`named/${named![1]}`, bytes);
          }
          await trial.grade(1, 'hidden');
          await adjust(nameUploads(1)[0]![0], '+3');
          await trial.grade(1, 'named');
          expect([totalOf('s100') ?? 0, totalOf('s101')]).to.deep.equal([total - 3, total]);
          expect(status()).not.to.match(/reach nobody|anonymous/);
        });
      }

      it(`leaves no row behind on ${platform}, if her broken zip was repaired`, async () => {
        begin({late: {}});
        const [hidden, named] = nameUploads(1);
        trial.write(`hidden/${hidden![1]}`, 'no zip');
        trial.write(`named/${named![1]}`, ZIP);
        await trial.grade(1, 'hidden');
        await trial.grade(1, 'named');
        expect(status()).not.to.include(hidden![0]);
      });

      const DOUBTFUL = {'is refused': 'no zip', 'has no file of its lab': OTHER_LAB};
      for (const [doubt, bytes] of Object.entries(DOUBTFUL)) {
        it(`keeps the confirmation of an upload that ${doubt} on ${platform}`, async () => {
          begin({late: {}});
          trial.judge = ({texts}) => ({files: [...texts.keys()]});
          const [hidden, named] = nameUploads(1);
          const listOwnCodes = (): readonly string[] =>
            listCodes(status().match(/\[not-judged].*/g)?.join() ?? '');
          trial.write(`hidden/${hidden![1]}`, bytes);
          trial.write(`named/${named![1]}`, bytes);
          const at = '2020-11-10 11:00';
          await trial.grade(1, 'hidden', {at});
          expect(listOwnCodes()).not.to.have.length(0);
          await printedBy(() => confirmItems(trial.open(), listOwnCodes()));
          await trial.grade(1, 'named', {at});
          expect(listOwnCodes()).to.deep.equal([]);
          expect(status()).not.to.include(hidden![0]);
        });
      }
    }
  });
});
