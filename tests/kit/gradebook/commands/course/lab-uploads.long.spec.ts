/** `course report` writes any lab's files for upload, and the advice keeps to one way in Moodle. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import type {ReportRequest} from '../../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {fullStatus} from '../../trials/status-text';
import {emailOf, NAMES, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

const ON_TIME = 'Tuesday, 10 November 2020, 11:00 AM';
const DAY_LATE = 'Wednesday, 11 November 2020, 11:00 AM';
const EXTENDED =
  'Submitted for grading - Extension granted until: Friday, 13 November 2020, 1:00 PM';
const NEWER = 'Moodle has a newer submission for lab 1 than the kit has graded';

interface WorksheetRow {
  readonly time?: string;
  readonly status?: string;
  readonly isHidden?: boolean;
}

describe('a lab\'s files for upload', () => {
  let trial: TrialCourse;

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({platform: 'moodle', gradebook: {}});
    const lines = [0, 1].map(student => `${NAMES[student]},${emailOf(student)}`);
    trial.write('course/students.csv', ['name,email', ...lines].join('\n'));
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function nameFolder(lab: number, student: number): string {
    return `${NAMES[student]}_${lab}0${student}_assignsubmission_file`;
  }

  function writeWorksheet(lab: number, rows: readonly WorksheetRow[] = [{}, {}]): string {
    const lines = rows.map((row, student) => {
      const {time = ON_TIME, status = 'Submitted for grading', isHidden} = row;
      const who = isHidden === true ? ',' : `${NAMES[student]},${emailOf(student)}`;
      return `Participant ${lab}0${student},${who},"${status}",,10,"${time}"`;
    });
    const header =
      'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission)';
    return trial.write('worksheet.csv', [header, ...lines].join('\n'));
  }

  /** Ada earns 8 points, and Ben 7. The download is gone afterwards. */
  async function grade(lab: number, moodle?: string, students = [0, 1]): Promise<string> {
    for (const student of students) {
      trial.handIn(`dl/${nameFolder(lab, student)}`, 8 - student, {version: `lab ${lab}`});
    }
    const printed = await trial.grade(lab, 'dl', moodle === undefined ? {} : {moodle});
    removeFolder(trial.at('dl'));
    return printed;
  }

  function report(request: ReportRequest = {}): Promise<string> {
    return printedBy(() => reportCourse(trial.open(), request));
  }

  function adjust(part: string): Promise<string> {
    return printedBy(() =>
      adjustPoints(trial.open(), {student: emailOf(0), part, points: '-1', reason: 'style'}));
  }

  function lastLine(printed: string): string {
    return printed.trimEnd().split('\n').at(-1)!;
  }

  function listAnswered(): readonly string[] {
    const zip = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
    return Object.keys(zip).map(name => name.replace('/feedback.html', ''));
  }

  function readWorksheetGrades(): readonly string[] {
    const text = trial.read('results/moodle-worksheet.csv');
    return parse<{Grade: string}>(text, {columns: true, bom: true}).map(row => row.Grade);
  }

  function readStatus(): string {
    return fullStatus(trial.open());
  }

  it('writes the zip of the named lab, and otherwise of the lab that was graded last', async () => {
    await grade(1);
    await grade(2);
    expect(lastLine(await report({labs: '1'}))).to.include('feedback.zip (lab 1)');
    expect(listAnswered()).to.have.members([nameFolder(1, 0), nameFolder(1, 1)]);
    expect(lastLine(await report())).to.include('feedback.zip (lab 2)');
    expect(listAnswered()).to.have.members([nameFolder(2, 0), nameFolder(2, 1)]);
  });

  it('joins the downloads of a lab, but not those of another', async () => {
    await grade(1);
    await grade(2, undefined, [0]);
    expect(listAnswered()).to.deep.equal([nameFolder(2, 0)]);
    await grade(1, undefined, [1]);
    expect(listAnswered()).to.have.members([nameFolder(1, 0), nameFolder(1, 1)]);
  });

  it('gives no personal page to a group in Moodle that has since gained a member', async () => {
    const folder = 'Blue_8_assignsubmission_file';
    for (const [lab, students] of [[1, [0]], [2, [0, 1]]] as const) {
      trial.handIn(`lab${lab}/${folder}`, 8, {version: `lab ${lab}`});
      const lines = students.map(student => `${folder},${emailOf(student)}`);
      const roster = trial.write('roster.csv', ['file,email', ...lines].join('\n'));
      await trial.grade(lab, `lab${lab}`, {roster});
    }
    await adjust('1');
    await report({labs: '1'});
    const zip = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
    expect(String(Buffer.from(zip[`${folder}/feedback.html`]!)))
      .to.include('feedback that your whole group shares').and.not.include('Total ·');
    expect(readStatus()).to.include('have a personal part too');
  });

  describe('for pairs in an individual assignment', () => {
    beforeEach(() => {
      const lines = [0, 1, 2].map(student => `${NAMES[student]},${emailOf(student)}`);
      trial.write('course/students.csv', ['name,email', ...lines].join('\n'));
      const writeTeam = (name: string, partner: number): string => trial.write(
        `course/${name}.csv`, `email,team\n${emailOf(0)},${name}\n${emailOf(partner)},${name}\n`);
      writeTeam('Red', 1);
      writeTeam('Blue', 2);
      trial.edit({teams: {1: 'Red.csv', 2: 'Red.csv', 3: 'Blue.csv'}});
    });

    const NOTHING: WorksheetRow = {time: '-', status: 'No submission'};
    const TO_BEN = 'Participant_101_assignsubmission_file';

    const findUnsure = (): string | undefined =>
      /cannot tell whether.*?handed in as (.*?_file)/.exec(readStatus())?.[1];

    async function confirmUnsure(): Promise<void> {
      const code = /cannot tell whether.*course confirm (\w{6})/.exec(readStatus())![1]!;
      await printedBy(() => confirmItems(trial.open(), [code]));
    }

    async function gradeByRoster(
      folder: string, students: readonly number[], options: {readonly moodle?: string} = {},
    ): Promise<void> {
      const lines = students.map(student => `${folder},${emailOf(student)}`);
      const roster = trial.write('roster.csv', ['file,email', ...lines].join('\n'));
      trial.handIn(`dl/${folder}`, 8);
      await trial.grade(1, 'dl', {roster, ...options});
    }

    /** Kits up to 0.9.0 stored a worksheet without its numbers. */
    function dropParticipants(): void {
      const journal = trial.read('results/journal.jsonl');
      trial.write('course/results/journal.jsonl', journal.replace(/,"participant":"\d+"/g, ''));
    }

    it('gives the partner the page under his own number, in every later report', async () => {
      trial.edit({students: {[emailOf(2)]: {excused: [1]}}});
      const printed = await grade(1, writeWorksheet(1, [{}, NOTHING, NOTHING]), [0]);
      expect(lastLine(printed)).to.include('Upload');
      const zip = unzipSync(fs.readFileSync(trial.at('course/results/feedback.zip')));
      expect(zip[`${TO_BEN}/feedback.html`])
        .to.deep.equal(zip[`${nameFolder(1, 0)}/feedback.html`]);
      expect(readStatus()).not.to.include('feedback.zip:');
      await grade(3, writeWorksheet(3, [{}, NOTHING, NOTHING]), [0]);
      expect(listAnswered())
        .to.have.members([nameFolder(3, 0), 'Participant_302_assignsubmission_file']);
      await report({labs: '1'});
      expect(listAnswered()).to.have.members([nameFolder(1, 0), TO_BEN]);
    });

    it('adds no folder for a partner who has uploaded too', async () => {
      await grade(1, writeWorksheet(1));
      expect(listAnswered()).to.have.members([nameFolder(1, 0), nameFolder(1, 1)]);
    });

    it('takes no number from the worksheet of another assignment', async () => {
      await grade(1, undefined, [0]);
      await report({moodle: writeWorksheet(2, [{}, NOTHING]), anyway: true});
      expect(listAnswered()).to.deep.equal([nameFolder(1, 0)]);
      expect(findUnsure()).to.equal(nameFolder(1, 0));
    });

    it('takes the numbers from the right worksheet after a wrong one', async () => {
      await grade(2, writeWorksheet(1, [{}, {status: EXTENDED}]), [0]);
      await report({moodle: writeWorksheet(2, [{}, NOTHING])});
      expect(listAnswered())
        .to.have.members([nameFolder(2, 0), 'Participant_201_assignsubmission_file']);
    });

    it('takes no number for a group whose id is that of another student', async () => {
      const folder = 'Group A_102_assignsubmission_file';
      await gradeByRoster(folder, [0, 1]);
      await report({moodle: writeWorksheet(1, [NOTHING, NOTHING, NOTHING]), anyway: true});
      expect(listAnswered()).to.deep.equal([folder]);
    });

    it('reaches the partner in a team that is named after its uploader', async () => {
      const lines = [0, 1].map(student => `${emailOf(student)},${NAMES[0]}`);
      trial.write('course/Red.csv', ['email,team', ...lines].join('\n'));
      await grade(1, writeWorksheet(1, [{}, NOTHING]), [0]);
      expect(listAnswered()).to.have.members([nameFolder(1, 0), TO_BEN]);
    });

    it('adds no folder for a partner who has left the class', async () => {
      await gradeByRoster(nameFolder(1, 0), [0, 1], {moodle: writeWorksheet(1, [{}, NOTHING])});
      trial.write('course/students.csv', `name,email\n${NAMES[0]},${emailOf(0)}`);
      trial.edit({teams: {}});
      await report({anyway: true});
      expect(listAnswered()).to.deep.equal([nameFolder(1, 0)]);
    });

    it('adds none for a later partner, if one assignment serves two labs', async () => {
      for (const lab of [1, 3]) {
        trial.handIn(`lab${lab}/${nameFolder(1, 0)}`, 8, {version: `lab ${lab}`});
        await trial.grade(lab, `lab${lab}`, {moodle: writeWorksheet(1, [{}, NOTHING, NOTHING])});
      }
      await report({labs: '1'});
      expect(listAnswered()).to.have.members([nameFolder(1, 0), TO_BEN]);
    });

    it('lists a partner with a personal part once', async () => {
      await grade(1, writeWorksheet(1, [NOTHING, {}]), [1]);
      await adjust('1');
      expect(readStatus().match(/feedback\.zip: .*/g)).to.have.length(1);
      expect(readStatus()).to.match(/personal part too\. - Ada Lovelace \S+ feedback\S+ course/);
    });

    it('says that it cannot tell without the worksheet, and how to reach all', async () => {
      await grade(1, undefined, [0]);
      expect(readStatus()).to.match(/withholds nothing.*cannot tell whether/);
      expect(findUnsure()).to.equal(nameFolder(1, 0));
      expect(readStatus()).to.match(/course report 1 --moodle.*grades\.csv.*group assignment/);
      expect(readStatus()).not.to.include('no page for these');
      await report({moodle: writeWorksheet(1, [{}, NOTHING])});
      expect(findUnsure()).to.equal(undefined);
      expect(listAnswered()).to.include(TO_BEN);
    });

    it('leaves the item of a student who has mailed her work as it is', async () => {
      const findItem = (): string => /no page for these.*/.exec(readStatus())![0];
      await grade(1);
      trial.handIn(`mail/${emailOf(2)}`, 5);
      await trial.grade(1, 'mail');
      const item = findItem();
      await printedBy(() => undoInCourse(trial.open()));
      await printedBy(() => undoInCourse(trial.open()));
      await grade(1, undefined, [0]);
      await trial.grade(1, 'mail');
      expect(findItem()).to.equal(item);
    });

    it('keeps a confirmation when rows split, but only for its lab', async () => {
      await grade(1, undefined, [0]);
      await confirmUnsure();
      await adjust('1');
      expect(findUnsure()).to.equal(undefined);
      await grade(2, undefined, [0]);
      expect(findUnsure()).to.equal(nameFolder(2, 0));
      await grade(3, undefined, [2]);
      await report({labs: '1'});
      expect(findUnsure()).to.equal(undefined);
    });

    it('does not take the uploader from the name of her folder', async () => {
      const folder = 'Ada King_100_assignsubmission_file';
      await gradeByRoster(folder, [0, 1]);
      expect(findUnsure()).to.equal(folder);
      await report({moodle: writeWorksheet(1, [{}, NOTHING]), anyway: true});
      expect(listAnswered()).to.have.members([folder, TO_BEN]);
    });

    it('lists nobody of a group that the worksheet shows, and adds no folder', async () => {
      const folder = 'Group A_100_assignsubmission_file';
      const [header, ...rows] = fs.readFileSync(writeWorksheet(1), 'utf8').split('\n');
      const lines = [`${header},Group`, ...rows.map(row => `${row},Group A`)];
      await gradeByRoster(folder, [0], {moodle: trial.write('groups.csv', lines.join('\n'))});
      expect(readStatus()).not.to.include('feedback.zip:');
      expect(listAnswered()).to.deep.equal([folder]);
    });

    it('lists nobody if both have uploaded, or if the folder is the team\'s', async () => {
      await grade(1);
      expect(readStatus()).not.to.include('feedback.zip:');
      trial.handIn('group/Red_8_assignsubmission_file', 8);
      await trial.grade(2, 'group');
      expect(readStatus()).not.to.include('feedback.zip:');
    });

    it('takes the numbers from a worksheet that was stored without them', async () => {
      await grade(1, writeWorksheet(1, [{}, NOTHING]), [0]);
      dropParticipants();
      expect(findUnsure()).to.equal(nameFolder(1, 0));
      await report({moodle: writeWorksheet(1, [{}, NOTHING])});
      expect(listAnswered()).to.include(TO_BEN);
    });

    it('still ignores such a worksheet once a later one has replaced it', async () => {
      await grade(1, writeWorksheet(1, [{time: DAY_LATE}, NOTHING]), [0]);
      await report({moodle: writeWorksheet(1, [{time: DAY_LATE, status: EXTENDED}, NOTHING])});
      dropParticipants();
      expect(await report({moodle: writeWorksheet(1, [{time: DAY_LATE}, NOTHING])}))
        .to.include('a later worksheet has replaced them');
    });

    it('names no earlier team for a student who has missed the lab', async () => {
      await grade(1);
      expect(await grade(3, undefined, [0, 2])).to.include('in this download: Ben Moog\n');
    });
  });

  it('names each lab whose feedback a regrade has changed', async () => {
    for (const lab of [1, 2, 3]) await grade(lab);
    trial.corrections[1] = 1;
    trial.corrections[3] = 1;
    const advice = lastLine(await trial.regrade());
    expect(advice).to.include('feedback.zip (lab 3)');
    expect(advice.match(/course report \d/g)).to.deep.equal(['course report 1']);
    expect(await report({labs: '1'})).to.include('feedback.zip (lab 1)').and.not.include('has new');
  });

  it('fills in a fresh worksheet of an earlier lab, and puts it before the zip', async () => {
    await grade(1, writeWorksheet(1));
    await grade(2, writeWorksheet(2));
    expect(lastLine(await adjust('1')))
      .to.include('course report 1 --moodle fresh.csv').and.not.include('Upload');
    expect(lastLine(await report({labs: '1', moodle: writeWorksheet(1)})))
      .to.match(/Upload \S+moodle-worksheet\.csv, and then \S+feedback\.zip \(lab 1\)$/);
    expect(readWorksheetGrades()).to.deep.equal(['7', '7']);
  });

  it('keeps to the worksheet when the results have lost all but the journal', async () => {
    await grade(1, writeWorksheet(1));
    fs.rmSync(trial.at('course/results/.answers.json'));
    expect(lastLine(await report()))
      .to.include('course report 1 --moodle fresh.csv').and.not.include('moodle.csv');
    expect(lastLine(await grade(2))).to.include('moodle.csv (ignore lab 1 in the import)');
  });

  it('names the worksheet of another lab in which a command has moved points', async () => {
    await grade(1, writeWorksheet(1, [{time: DAY_LATE}, {}]));
    trial.edit({late: {penaltyPerDay: 0.2}});
    expect(lastLine(await grade(2, writeWorksheet(2))))
      .to.include('feedback.zip (lab 2)').and.include('course report 1 --moodle fresh.csv');
  });

  it('takes an extension from a fresh worksheet, until that is undone', async () => {
    await grade(1, writeWorksheet(1, [{time: DAY_LATE}, {}]));
    expect(readWorksheetGrades()).to.deep.equal(['7', '7']);
    const moodle = writeWorksheet(1, [{time: DAY_LATE, status: EXTENDED}, {}]);
    expect(await report({moodle})).to.include('7 -> 8');
    expect(readWorksheetGrades()).to.deep.equal(['8', '7']);
    expect(await printedBy(() => undoInCourse(trial.open()))).to.include('8 -> 7');
  });

  it('takes no time from a fresh worksheet, and doubts a newer submission', async () => {
    await grade(1, writeWorksheet(1));
    const moodle = writeWorksheet(1, [{}, {time: DAY_LATE}]);
    const printed = await report({labs: '1', moodle});
    expect(printed).to.include(`${NEWER}: ${nameFolder(1, 1)}\n`).and.not.include('Upload');
    expect(readWorksheetGrades()).to.deep.equal(['8', '7']);
    expect(readStatus()).to.include(NEWER);
    await grade(1, moodle, [1]);
    expect(readStatus()).not.to.include(NEWER);
  });

  it('counts a doubt in an earlier lab that shares its free days with this one', async () => {
    const moodle = (lab: number, time: string): string =>
      writeWorksheet(lab, [{time, status: 'Submitted for grading - 23 hours late'}, {}]);
    await grade(1, writeWorksheet(1));
    await report({labs: '1', moodle: moodle(1, DAY_LATE)});
    expect(lastLine(await grade(2, moodle(2, DAY_LATE)))).to.include('Upload');
    trial.edit({late: {penaltyPerDay: 0.1, daysFree: 1}});
    expect(lastLine(await report({labs: '2', moodle: moodle(2, DAY_LATE)})))
      .to.include('can still change a grade');
  });

  it('counts a fault of the worksheet, but not the same fault of moodle.csv', async () => {
    await grade(1, writeWorksheet(1));
    const bonus = {student: emailOf(0), part: '1', points: '+5', reason: 'demo'};
    await printedBy(() => adjustPoints(trial.open(), bonus));
    expect(lastLine(await report({moodle: writeWorksheet(1)})))
      .to.include('1 item can still change a grade');
    expect(readStatus()).to.match(/withholds nothing\) moodle\.csv: Moodle refuses/);
  });

  describe('after course confirm', () => {
    beforeEach(async () => {
      await grade(1, writeWorksheet(1, [{time: DAY_LATE}, {}]));
      await grade(2, writeWorksheet(2));
      await report({labs: '1', moodle: writeWorksheet(1, [{time: DAY_LATE}, {time: DAY_LATE}])});
    });

    function confirmAll(): Promise<string> {
      const codes = readStatus().match(/(?<=course confirm )[0-9a-f]{6}/g)!;
      return printedBy(() => confirmItems(trial.open(), codes));
    }

    it('are still the same', async () => {
      expect(lastLine(await confirmAll()))
        .to.match(/Upload \S+moodle-worksheet\.csv, and then \S+feedback\.zip \(lab 1\)$/);
      expect(readWorksheetGrades()).to.deep.equal(['7', '7']);
      expect(listAnswered()).to.have.members([nameFolder(1, 0), nameFolder(1, 1)]);
    });

    it('lose the worksheet if an edit has moved points meanwhile', async () => {
      trial.edit({late: {penaltyPerDay: 0.2}});
      expect(lastLine(await confirmAll())).to.include('course report 1 --moodle fresh.csv');
      expect(fs.existsSync(trial.at('course/results/moodle-worksheet.csv'))).to.equal(false);
    });
  });

  it('doubts a first submission that came after the download', async () => {
    await grade(1, writeWorksheet(1, [{}, {time: '-', status: 'No submission'}]), [0]);
    await trial.confirmMissing();
    expect(readStatus()).not.to.include(NEWER);
    expect(await report({moodle: writeWorksheet(1)})).to.include(NEWER);
  });

  it('learns the names of anonymous submissions from a fresh worksheet', async () => {
    trial.handIn('dl/Participant_100_assignsubmission_file', 8);
    trial.handIn('dl/Participant_101_assignsubmission_file', 7);
    const moodle = writeWorksheet(1, [{isHidden: true}, {isHidden: true}]);
    await trial.grade(1, 'dl', {moodle});
    expect(readStatus()).to.match(/withholds nothing.*only its worksheet takes their points/);
    expect(readStatus()).not.to.include('[no-zero]');
    await report({moodle: writeWorksheet(1)});
    expect(readWorksheetGrades()).to.deep.equal(['8', '7']);
    expect(trial.read('results/moodle.csv')).to.match(/Ada Lovelace,8,/);
  });

  it('refuses an ungraded lab and another lab\'s worksheet, and changes nothing', async () => {
    await grade(1, writeWorksheet(1));
    const journal = trial.read('results/journal.jsonl');
    expect(() => reportCourse(trial.open(), {labs: '2'})).to.throw('lab 2 has no grades to report');
    expect(() => reportCourse(trial.open(), {labs: '1', moodle: writeWorksheet(2)}))
      .to.throw('may belong to another assignment');
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    expect(readWorksheetGrades()).to.deep.equal(['8', '7']);
  });
});
