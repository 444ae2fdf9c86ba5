/** Unreadable files, numbers with two readings, and doubts that turn out to be harmless. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {listWithCount} from '../../../../../harness/gradebook/exams/counted-points';
import {submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import {withRoster} from '../../../../../harness/gradebook/people/rosters/roster';
import {feedbackOf} from '../../../../../harness/gradebook/reports/feedback';
import {listCodes} from '../../trials/status-codes';
import {fullStatus, fullStatusLines} from '../../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

describe('in a course,', () => {
  let trial: TrialCourse;
  const status = (): string => fullStatus(trial.open());

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({formats: []});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  function adjust(points: string, reason: string): Promise<string> {
    return printedBy(() =>
      adjustPoints(trial.open(), {student: 's100', part: '1', points, reason}));
  }

  describe('an archive that cannot be read', () => {
    it('is named after its student, whatever its ending', () => {
      const endings = ['tar.xz', 'tar.bz2', 'RAR', '7z', 'tar.zst', 'zip.gz', 'zipx', 'tar.Z'];
      endings.forEach((ending, n) => trial.write(`lab/s${n}.${ending}`, 'x'));
      for (const pattern of [undefined, '{id}']) {
        expect(submissionsIn(trial.at('lab'), pattern).map(({name}) => name))
          .to.deep.equal(endings.map((_, n) => `s${n}`));
      }
    });

    for (const file of [
      's100.tar.xz', 's100+s101.7z', 'lovelaceada_4100_77_lab.tar.xz',
      'Ada Lovelace_501_assignsubmission_file/lab.rar',
      'Lab 1_s100_attempt_2020-11-03-12-00-00_lab.7z',
      '104-170 - Ada Lovelace - Nov 3, 2020 811 PM/lab.rar',
    ]) {
      it(`is its student's refused submission: ${file}`, async () => {
        trial.write(`lab/${file}`, 'x');
        await trial.grade(1, 'lab');
        const refused = currentGrades(trial.open()).grades.filter(({refusals}) => refusals);
        expect(refused.map(({student}) => student?.id))
          .to.deep.equal(file.includes('+') ? ['s100', 's101'] : ['s100']);
        expect(trial.gradebook()['s100']).to.match(/^,/);
      });
    }

    for (const ending of ['rar', 'zip']) {
      for (const name of ['s100', 'team']) {
        it(`is listed while ${name}.${ending} lies beside readable work`, async () => {
          trial.handIn(`lab/${name}`, 8);
          const archive = trial.write(`lab/${name}.${ending}`, 'x');
          const options = name === 'team'
            ? {roster: trial.write('r.csv', 'file,id\nteam,s100')} : {};
          await trial.grade(1, 'lab', options);
          expect(trial.gradebook()['s100']).to.equal('8,,,8');
          expect(status()).to.include('only in their endings').and.not.include('not in students');
          fs.rmSync(archive);
          await trial.grade(1, 'lab', options);
          expect(status()).not.to.match(/only in their endings|: refused/);
        });
      }
    }
  });

  it('a loose document is refused if it is all that its student handed in', async () => {
    trial.handIn('lab/s100+s101', 8);
    for (const file of ['s100.pdf', 's102.pdf', 's102.docx', 'dan.docx', 'notes.txt']) {
      trial.write(`lab/${file}`, 'x');
    }
    await trial.grade(1, 'lab', {roster: trial.write('r.csv', 'file,id\ndan,s103')});
    expect(trial.gradebook())
      .to.deep.equal({s100: '8,,,8', s101: '8,,,8', s102: ',,,', s103: ',,,', s104: ',,,'});
    expect(status()).to.match(/refused \(withholds lab 1\)[^-]*- Dan Roe.* - Cleo Ash/);
  });

  it('an older grading keeps its totals until its archives are graded again', async () => {
    trial.handIn('lab/s100.zip', 9);
    await trial.grade(1, 'lab');
    const older = trial.read('results/journal.jsonl')
      .replace(/,"(?:isMatchedByStem|isSearchedForId)":true/g, '');
    trial.write('course/results/journal.jsonl', older);
    const total = (): number =>
      currentGrades(trial.open()).grades.find(({student}) => student?.id === 's100')!.total;
    expect(total()).to.equal(0);
    expect(status()).to.include('not in students.csv. - s100.zip');
    await trial.grade(1, 'lab');
    expect(total()).to.equal(9);
  });

  describe('a typed number with two readings', () => {
    for (const [list, isListed] of [
      ['id,right,questions,note\ns100,2,5,8', true],
      ['id,questions,right,note\ns100,8,7,5', true],
      ['id,questions,right,\ns100,8,7,5', true],
      ['id;right;questions\ns100;1,234;2000', true],
      ['id,right,questions\ns100,1,1.000', true],
      ['id;right;questions\ns100;1.234;2.000', true],
      ['id,right,questions\ns100,1.000,8', false],
      ['id,right,questions,room\ns100,2.0,5,8', false],
      ['id;right;questions;room\ns100;2;5;8', false],
      ['id;right;questions\ns100;2;5;8', true],
      ['id,right,questions,points\ns100,2,5,4\ns101,0,5,0', false],
    ] as const) {
      it(`is ${isListed ? '' : 'not '}seen in the exam ${JSON.stringify(list)}`, () => {
        trial.write('course/exam/points.csv', list);
        trial.edit({quiz: {points: 8}});
        expect(status().includes('In exam/points.csv')).to.equal(isListed);
      });
    }

    it('is not overwritten by a new count', () => {
      const file = trial.write('p.csv', 'submission,right,questions,counted\ns100,2,5,8,2 of 8');
      expect(() => listWithCount(file, [])).to.throw('p.csv:2: a comma');
    });

    it('is asked about in a list of adjustments', async () => {
      trial.edit({columns: {design: {points: 2000}}});
      const give = (list: string): void =>
        adjustPoints(trial.open(), {student: trial.write('p.csv', list), part: 'design'});
      for (const line of ['7,5', '7,5,neat', '-1,234', '1.000', '"1,234"']) {
        expect(() => give(`id,points,reason\ns100,${line}`), line).to.throw('p.csv:2: ');
      }
      for (const list of ['reason\ns100,7.0,5', 'reason\ns100,7,"5"', 'max\ns100,7,10']) {
        await printedBy(() => give(`id,points,${list}`));
      }
    });

    it('is asked about in a roster, and listed in the class list', () => {
      const read = (list: string): unknown => withRoster([], trial.write('r.csv', list));
      expect(() => read('file,excused\nada,3,5')).to.throw('two excused labs');
      expect(() => read('file,excused,note\nada,3,5')).to.throw('two excused labs');
      expect(() => read('file,id,name\nada,41,001')).to.throw('one id or two cells');
      read('file,excused,section\nada,3,5\nben,,4');
      trial.edit({gradebook: {}});
      trial.write('course/students.csv', 'id,name\n41,001,Ada');
      expect(status()).to.include('one id or two cells');
    });
  });

  describe('a harmless doubt', () => {
    const REFUSED = 'refused (withholds lab 1)';

    async function handIn(name: string, points: number, day: number): Promise<void> {
      trial.handIn(`day${day}/${name}`, points);
      await trial.grade(1, `day${day}`, {at: handedInOn(day)});
    }

    async function confirm(words: string): Promise<void> {
      const before = trial.gradebook();
      const line = fullStatusLines(trial.open()).find(text => text.includes(words));
      await printedBy(() => confirmItems(trial.open(), listCodes(line!).slice(0, 1)));
      expect(status()).not.to.include(words);
      expect(trial.gradebook()).to.deep.equal(before);
    }

    it('about a late submission needs a look only if that is better, and only once', async () => {
      const OUTRANKED = 'An earlier submission counts';
      await handIn('s100', 8, 0);
      await handIn('s100', 7, 2);
      expect(status()).not.to.include(OUTRANKED);
      await handIn('s100', 9, 3);
      await confirm(OUTRANKED);
      await handIn('s100', 10, 4);
      expect(status()).to.include(OUTRANKED);
    });

    it('about a distant time or an override can be confirmed', async () => {
      trial.edit({students: {s100: {override: {points: 5, why: 'oral'}}}});
      trial.handIn('lab/s100', 8);
      await trial.grade(1, 'lab', {at: '2021-09-20 12:00'});
      await confirm('over half a year');
      expect(status()).not.to.include('keeps the total');
      await adjust('+1', 'neat');
      await confirm('keeps the total');
    });

    it('about an unreadable resubmission can be confirmed', async () => {
      await handIn('s100', 8, 0);
      trial.write('later/s100.rar', 'x');
      await trial.grade(1, 'later', {at: handedInOn(1)});
      expect(trial.gradebook()['s100']).to.equal('8,,,8');
      await confirm(REFUSED);
      await trial.grade(1, 'later', {at: handedInOn(1)});
      expect(status()).not.to.include(REFUSED);
      trial.write('latest/s100.rar', 'y');
      await trial.grade(1, 'latest', {at: handedInOn(2)});
      expect(status()).to.include(REFUSED);
    });

    it('is confirmed without settling another one', async () => {
      trial.edit({students: {s100: {override: {points: 5, why: 'oral'}}}});
      await printedBy(() =>
        adjustPoints(trial.open(), {student: 's100', part: '2', points: '+1', reason: 'neat'}));
      trial.write('lab/s100.rar', 'x');
      await trial.grade(1, 'lab', {at: handedInOn(0)});
      await confirm('keeps the total');
      expect(status()).to.include(REFUSED);
    });

    it('is confirmed without a comment for the student', async () => {
      await handIn('s100', 8, 0);
      await handIn('s100', 9, 3);
      await confirm('An earlier submission counts');
      const shown = (): unknown =>
        feedbackOf(currentGrades(trial.open()).grades[0]!).comments?.map(({text}) => text);
      expect(shown()).to.equal(undefined);
      await adjust('0', 'Well done');
      expect(shown()).to.deep.equal(['Well done']);
    });

    it('is confirmed without a mark that a resubmission outdates', async () => {
      await handIn('s100', 5, 0);
      await handIn('s100', 6, 2);
      await confirm('An earlier submission counts');
      await handIn('s100', 10, 3);
      expect(status()).not.to.include('[stale-mark]');
    });

    it('about a name on Canvas that looks like a group\'s can be confirmed', async () => {
      trial.write('lab/byronaugusta_4100_77_log.ts', '// 8');
      const roster = trial.write('r.csv', 'file,id\nbyronaugusta_4100,s100');
      await trial.grade(1, 'lab', {roster});
      expect(status()).to.include('look like groups');
      await confirm('look like groups');
    });

    it('about a student who has left ends with an empty entry', async () => {
      await handIn('s100', 8, 0);
      trial.write('course/students.csv', trial.read('students.csv').replace(/.*s100.*\r\n/, ''));
      expect(status()).to.include('Taken off');
      trial.edit({students: {s100: {}}});
      expect(status()).not.to.match(/Taken off|In the policy/);
    });

    it('does not arise from excused days that partners share', async () => {
      trial.edit({students: {'ben@school.example': {excusedDays: 2}}});
      await handIn('s100+s101', 8, 0);
      expect(status()).not.to.include('whole group');
    });
  });
});
