/** A student hands in late and alone, after sharing a partner's settings. */
import {expect} from 'chai';
import sinon from 'sinon';
import {findGuessItems} from '../../../../../harness/gradebook/commands/items/guess-items';
import {writeJournal} from '../../../../../harness/gradebook/journal/compact';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import type {JournalLine} from '../../../../../harness/gradebook/journal/journal';
import {readLines} from '../../../../../harness/gradebook/journal/journal-lines';
import {classGradesIn} from '../../../../../harness/gradebook/points/class-grades';
import {RECORD_FOLDER} from '../../../../../harness/gradebook/reports/writing/own-files';
import {removeNow} from '../../../../../harness/system/remove-folder.js';
import {fullStatus} from '../../trials/status-text';
import {dueOn, handedInOn, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

describe('a late submission without the partner', () => {
  let course: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({students: {s101: {excusedDays: 5}}});
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const journal = (): string => journalFile(course.open().resultsFolder);
  const openItems = (): string => JSON.stringify(findGuessItems(classGradesIn(journal())));
  const adasTotal = (): number => Number(course.gradebook()['s100']!.split(',').at(-1));

  async function handInTogether(): Promise<void> {
    course.handIn('joint/pair', 9);
    const roster = course.write('roster.csv', 'file,id\npair,s100\npair,s101\n');
    await course.grade(1, 'joint', {roster, at: handedInOn(3)});
  }

  function handInAlone(lab = 1): Promise<string> {
    course.handIn('solo/s100', 10);
    return course.grade(lab, 'solo', {at: handedInOn(4)});
  }

  function ageJournal(): void {
    const lines: JournalLine[] = [];
    readLines(journal(), line => lines.push(line));
    writeJournal(journal(), lines.map(line =>
      (line.kind !== 'doubt' && (line.schema ?? 0) >= 8
        ? {...line, schema: 5} as JournalLine : line)));
  }

  for (const name of ['s101', 'ben@school.example', 'pair']) {
    it(`keeps the excused days of ${name} for the joint work only`, async () => {
      course.edit({students: {[name]: {excusedDays: 5}}});
      await handInTogether();
      expect(adasTotal()).to.equal(9);
      await handInAlone();
      expect(adasTotal()).to.equal(9);
      await handInAlone(2);
      expect(adasTotal()).to.equal(9 + 6);
    });
  }

  it('leaves no debt of days to the student who used the partner\'s', async () => {
    course.edit({late: {penaltyPerDay: 0.1, daysFree: 1}});
    await handInTogether();
    await handInAlone();
    const ada = classGradesIn(journal()).grades.find(({student}) => student?.id === 's100');
    expect(ada).to.include({total: 9, daysLeft: 1});
  });

  it('ends a shared excuse, and says that the lab is missing', async () => {
    course.edit({students: {s101: {excused: [2]}}});
    course.handIn('lab2/s102', 5);
    await course.grade(2, 'lab2');
    await handInTogether();
    await course.confirmMissing();
    expect(await handInAlone()).to.match(/No submission for lab 2[^:]*: Ada Lovelace \(s100\)\./);
    expect(openItems()).to.not.include('excuse');
  });

  it('keeps the excused days in an older grading, whether the group had split or not', async () => {
    await handInTogether();
    ageJournal();
    await handInAlone();
    expect(adasTotal()).to.equal(9);
    ageJournal();
    const ada = classGradesIn(journal()).grades.find(({student}) => student?.id === 's100');
    expect(ada?.total).to.equal(9);
  });

  it('is named by an item if that differs from the reports of an older kit', async () => {
    await handInTogether();
    await handInAlone();
    ageJournal();
    const status = () => fullStatus(course.open());
    expect(status()).not.to.include('corrected rules');
    const rows = 'submission,student id,total\ns100,s100,6\ns101,s101,9\n';
    course.write('course/results/grades.csv', rows);
    removeNow(course.at(`course/results/${RECORD_FOLDER}`));
    expect(status()).to.include('earlier reports. - Ada Lovelace (s100): 6 -> 9 Check');
  });

  it('keeps the date of the partner\'s tutor group', async () => {
    course.edit({students: {}, sections: {Friday: {labs: {1: {due: dueOn(3)}}}}});
    const list = course.read('students.csv').replace(/(?<=ben@school.example,)Raft/, 'Friday');
    course.write('course/students.csv', list);
    await handInTogether();
    await handInAlone();
    expect(adasTotal()).to.equal(9);
  });

  it('ends a shared override, and her new total is printed', async () => {
    course.edit({students: {s101: {override: {points: 20, why: 'oral'}}}});
    await handInTogether();
    expect(await handInAlone()).to.include('(s100)  total: 20 -> 6');
  });
});
