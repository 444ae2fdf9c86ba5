/** A decision holds on every path: forgetting, withdrawing, and an act whose command has failed. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {remarksOn} from '../../../../../harness/gradebook/reports/remarks';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {makeCourse} from '../../../../../harness/gradebook/commands/course/course-new';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {adviseOnFailure} from '../../../../../harness/gradebook/commands/unfinished-acts';
import {gatherInto} from '../../../../../harness/gradebook/upkeep/one-journal';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {copyFolder} from '../../../../../harness/system/copy-folder';
import {filesBelow} from '../../../compatibility/archive';
import {isNoGradebook, onFullDisk} from '../../trials/full-disk';
import {fullStatus} from '../../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {ALL_REPORTS} from '../../trials/trial-shortcuts';

const BEN = /\bs101\b|moog|ben@school|by Ben/i;
const BENS_FILES = [
  's101/log.ts', 'BEN@school.example/log.ts', 'ben-moog/log.ts', 'moogben_4101_9001_log.ts',
  'Ben Moog_777_assignsubmission_file/log.ts',
];

describe('a decision of a course', () => {
  let trial: TrialCourse;
  const journal = () => journalFile(path.join(trial.folder, 'results'));
  const goTo = (name: string) => Object.assign(trial, {folder: trial.at(name)});
  const report = () => printedBy(() => reportCourse(trial.open()));
  const merge = (name: string) => printedBy(() => mergeIntoCourse(trial.open(), [trial.at(name)]));
  const undo = () => printedBy(() => undoInCourse(trial.open()));
  const status = () => fullStatus(trial.open());
  const forget = (word: string, readmit = false) =>
    printedBy(() => forgetInCourse(trial.open(), word, {yes: true, readmit}));
  const adjust = (student: string, reason = 'oral check') =>
    printedBy(() => adjustPoints(trial.open(), {student, part: '1', points: '+1', reason}));
  const withdraw = (student: string, checksum?: string) =>
    printedBy(() => withdrawHandIn(trial.open(), {student, lab: '1', checksum}));
  // A hash in base64 may spell a name by chance.
  const readWords = (name: string) =>
    trial.read(name).replace(/"dropped":\[.*?\]|"digest":"[\w-]{22}"/g, '');
  const tracesOfBen = () => filesBelow(trial.folder)
    .filter(name => /^(?:results|hand-ins)\//.test(name) && BEN.test(name + readWords(name)));

  /** Git keeps the lines of both journals, and the kept files of both clones. */
  function pull(name: string): void {
    const theirs = fs.readFileSync(trial.at(`${name}/results/journal.jsonl`), 'utf8');
    const lines = new Set((trial.read('results/journal.jsonl') + theirs).split(/(?<=\n)/));
    fs.writeFileSync(journal(), [...lines].join(''));
    copyFolder(trial.at(`${name}/hand-ins`), path.join(trial.folder, 'hand-ins'));
  }

  beforeEach(async () => {
    tickOnEachLook();
    trial = new TrialCourse();
    trial.handIn('lab1/s100', 8);
    trial.handIn('lab1/s101', 6, {version: 'by Ben'});
    trial.handIn('lab1/s102+s103', 7);
    await trial.grade(1, 'lab1');
    copyFolder(trial.folder, trial.at('copy'));
  });

  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  for (const [way, bring] of Object.entries({merge, pull})) {
    for (const [here, there] of [['course', 'copy'], ['copy', 'course']] as const) {
      it(`to forget holds after a ${way} of the ${there} into the ${here}`, async () => {
        await forget('ben');
        goTo('copy');
        trial.handIn('lab2/s101', 5, {version: 'by Ben'});
        trial.handIn('lab2/s101+s104', 4);
        await trial.grade(2, 'lab2');
        await adjust('ben');
        trial.reports = ALL_REPORTS;
        await adjust('ada', 'helped Ben Moog');
        goTo(here);
        await bring(there);
        await bring(there);
        expect(await trial.regrade()).to.include('up to date');
        expect(tracesOfBen()).to.deep.equal([]);
        expect(trial.gradebook()).to.include({s100: '9,,,9', s102: '7,,,7', s104: ',4,,4'});
      });
    }

    it(`to forget holds after a ${way} of a copy that forgot somebody else`, async () => {
      await forget('ben');
      goTo('copy');
      await forget('cleo');
      await bring('course');
      await report();
      expect(tracesOfBen()).to.deep.equal([]);
      expect(readWords('results/journal.jsonl')).to.not.match(/s102|Cleo/);
      expect(trial.gradebook()).to.include({s100: '8,,,8', s103: '7,,,7'});
    });
  }

  for (const [here, there] of [['course', 'copy'], ['copy', 'course']] as const) {
    it(`to forget, in schema 5, keeps the old lines out of the ${here}`, async () => {
      await forget('ben');
      const text = trial.read('results/journal.jsonl');
      fs.writeFileSync(journal(), text.replace(/"schema":6(.*),"marks":{.*?}/, '"schema":5$1'));
      trial.write('copy/students.csv', trial.read('students.csv'));
      goTo(here);
      await merge(there);
      expect(tracesOfBen()).to.deep.equal([]);
      expect(trial.gradebook()).to.include({s100: '8,,,8'});
    });
  }

  it('to forget holds when journals are merged without a course', async () => {
    await forget('ben');
    gatherInto(journal(), [trial.at('copy/results/journal.jsonl')]);
    expect(tracesOfBen()).to.deep.equal([]);
  });

  it('to forget holds against an old class list, and downloads under any name', async () => {
    const list = trial.read('students.csv');
    await forget('ben');
    trial.write('course/students.csv', list);
    trial.edit({students: {s101: {excusedDays: 1}}});
    for (const [n, file] of BENS_FILES.entries()) {
      trial.write(`old-${n}/${file}`, '// 6 by Ben');
      trial.handIn(`old-${n}/s100`, 8);
      expect(await trial.grade(1, `old-${n}`), file).to.include('In the download, but forgotten');
    }
    trial.reports = ALL_REPORTS;
    await trial.grade(1, 'lab1');
    expect(tracesOfBen()).to.deep.equal([]);
    expect(status()).to.include('In students.csv, but forgotten and so left out: s101');
    await forget('s101');
    expect(trial.read('students.csv') + trial.read('course.json')).to.not.match(BEN);
  });

  it('to forget holds against numbers that only a platform knows', async () => {
    trial.write('plain.csv', 'id,name,email\ns100,Ada Lovelace,\ns101,Ben Moog,ben@school.example');
    await printedBy(() => makeCourse(trial.at('new'), {students: trial.at('plain.csv')}));
    goTo('new');
    await forget('ben');
    trial.write('canvas/moogben_4101_9001_log.ts', '// 6 by Ben');
    trial.write('canvas/lovelaceada_4100_9002_log.ts', '// 8');
    await trial.grade(1, 'canvas');
    trial.handIn('moodle/Participant_7_assignsubmission_file', 6, {version: 'by Ben'});
    trial.handIn('moodle/Participant_8_assignsubmission_file', 8);
    const moodle = trial.write('worksheet.csv', 'Identifier,Full name,ID number,Grade\n' +
      'Participant 7,Ben Moog,s101,\nParticipant 8,Ada Lovelace,s100,\n');
    await trial.grade(2, 'moodle', {moodle});
    expect(tracesOfBen()).to.deep.equal([]);
  });

  it('to forget holds in a course that takes over the results', async () => {
    await forget('ben');
    await printedBy(() => makeCourse(trial.at('new'), {from: trial.at('course/results')}));
    goTo('new');
    await trial.grade(1, 'lab1');
    expect(tracesOfBen()).to.deep.equal([]);
  });

  it('to forget spares a partner and a new namesake', async () => {
    await forget('cleo');
    fs.appendFileSync(trial.open().studentsFile,
      'Cleo Ash,4109,s109,ca@school.example,Raft,,,,\r\n');
    const namesakes = trial.handIn('course/downloads/Cleo Ash_5_assignsubmission_file', 3);
    await forget('s102');
    expect(fs.readdirSync(namesakes)).to.include('log.ts');
    trial.handIn('lab1/Cleo Ash_5_assignsubmission_file', 3);
    await trial.grade(1, 'lab1');
    expect(trial.gradebook()).to.include({s103: '7,,,7', s109: '3,,,3'});
    expect(trial.read('results/journal.jsonl')).to.not.include('s102');
  });

  it('to forget ends with --readmit', async () => {
    const list = trial.read('students.csv');
    await forget('ben');
    await forget('Ben Moog', true);
    trial.write('course/students.csv', list);
    await trial.grade(1, 'lab1');
    expect(trial.gradebook()).to.include({s101: '6,,,6'});
  });

  it('to withdraw holds after a merge, a regrade and the download, until undone', async () => {
    expect(await withdraw('cleo')).to.include('Dan Roe (s103)  lab 1: 7 -> none')
      .and.include('You have withdrawn the work of: Cleo Ash (s102), Dan Roe (s103)');
    await trial.confirmMissing();
    goTo('copy');
    trial.corrections[1] = 1;
    await trial.regrade();
    goTo('course');
    await merge('copy');
    expect(await trial.grade(1, 'lab1')).to.match(/Withdrawn from lab 1.*: s102\+s103/);
    await forget('cleo');
    expect(trial.gradebook()).to.include({s100: '7,,,7', s103: '0,,,0'});
    expect(currentGrades(trial.open()).grades.flatMap(grade => remarksOn(grade)))
      .to.include('The staff withdrew a submission for lab 1.');
    await printedBy(() => undoInCourse(trial.open(), 2));
    expect(trial.gradebook()).to.include({s103: '6,,,6'});
  });

  it('to withdraw leaves other hand-ins, and other labs of the same one', async () => {
    trial.handIn('mail/s100', 9);
    await trial.grade(1, 'mail/s100', {labs: '1-2', at: '2020-11-10 11:30'});
    await withdraw('ada');
    expect(trial.gradebook()).to.include({s100: '8,9,,17'});
    expect(await withdraw('ada', 'abc').catch(String)).to.match(/for lab 1: [\da-f]{12}$/);
    expect(await withdraw('eve').catch(String)).to.include('has no submission for lab 1');
  });

  it('to withdraw holds when only the files of another lab have changed', async () => {
    await withdraw('ada');
    copyFolder(trial.at('lab1/s100'), trial.at('mail/s100'));
    trial.write('mail/s100/replication.ts', '// 8 with more of lab 3\n');
    await trial.grade(1, 'mail/s100', {at: '2020-11-10 11:30'});
    expect(trial.gradebook()).to.include({s100: ',,,'});

    trial.write('mail/s100/log.ts', '// 8 with another log\n');
    await trial.grade(1, 'mail/s100', {at: '2020-11-10 11:40'});
    expect(trial.gradebook()).to.include({s100: '8,,,8'});
  });

  it('is asked for when a download of the class lacks an earlier student', async () => {
    fs.rmSync(trial.at('lab1/s101'), {recursive: true});
    expect(await trial.grade(1, 'lab1')).to.match(/Not in this download.*: Ben Moog \(s101\)\n/);
    expect(await trial.grade(1, 'lab1/s100')).to.not.include('Not in this download');
  });

  it('is not suggested for the rest of the class by a folder of resubmissions', async () => {
    trial.handIn('again/s100', 9);
    expect(await trial.grade(1, 'again')).to.include('3 other students').and.not.match(/withdraw/);
  });

  const commands: Readonly<Record<string, () => unknown>> = {
    adjust: () => adjust('ada'),
    extend: () => extendDueDate(trial.open(), {student: 'ada', lab: '1', time: '1d'}),
    undo,
    withdraw: () => withdraw('ada'),
    forget: () => forget('moog'),
    grade: () => adviseOnFailure(journal(), () => trial.grade(2, 'lab1')),
    merge: () => adviseOnFailure(journal(), () => merge('copy')),
  };

  /** Returns false if the command had room enough. */
  async function failAndRepeat(
    command: () => unknown, hasRoom: (file: string) => boolean, folder: string,
  ): Promise<boolean> {
    const state = () => [trial.gradebook(), historyIn(journal()).map(({act}) => act.type)];
    goTo('undisturbed');
    const expected = state();
    copyFolder(trial.at('course'), trial.at(folder));
    // A gradebook that is there already is written only if it changes.
    fs.rmSync(trial.at(`${folder}/results/canvas.csv`));
    goTo(folder);
    const actCount = historyIn(journal()).length;
    const error = await onFullDisk(hasRoom, command);
    if (error === undefined) return false;
    const isRecorded = historyIn(journal()).length > actCount;
    expect('advice' in error, error.message).to.equal(isRecorded);
    if (isRecorded) expect(status()).to.include('older than the journal');
    await printedBy(command);
    expect(state()).to.deep.equal(expected);
    expect(status()).to.not.include('older than the journal');
    return true;
  }

  for (const [name, command] of Object.entries(commands)) {
    describe(`to ${name}`, () => {
      beforeEach(async () => {
        await adjust('dan');
        goTo('copy');
        await adjust('cleo');
        copyFolder(trial.at('course'), trial.at('undisturbed'));
        goTo('undisturbed');
        await printedBy(command);
      });

      it('counts once if the disk is full at the gradebook', async () => {
        expect(await failAndRepeat(command, isNoGradebook, 'full')).to.equal(true);
      });

      it('counts once, at whichever file the disk is full', async () => {
        for (let room = 0; ; room++) {
          let written = 0;
          if (!await failAndRepeat(command, () => written++ < room, `full-${room}`)) break;
        }
      });
    });
  }

  it('to adjust counts once after other commands, and twice if that is meant', async () => {
    await onFullDisk(isNoGradebook, () => adjust('ada'));
    await adjust('ben');
    expect(await adjust('s100')).to.include('recorded this as change 2');
    expect(trial.gradebook()).to.include({s100: '9,,,9'});
    await adjust('ada');
    expect(trial.gradebook()).to.include({s100: '10,,,10'});
  });

  it('of a colleague makes the reports old, whatever the times of files say', async () => {
    await adjust('ada');
    goTo('copy');
    expect(status()).to.not.include('older than the journal');
    pull('course');
    fs.utimesSync(journal(), 0, 0);
    expect(status()).to.include('older than the journal');
  });
});
