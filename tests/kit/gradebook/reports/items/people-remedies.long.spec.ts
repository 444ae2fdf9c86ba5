/** Each item about the class, its teams, the settings or the record goes with its remedy. */
import {expect} from 'chai';
import fs from 'node:fs';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {excuseFromLabs} from '../../../../../harness/gradebook/commands/course/course-excuse';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {findAllItems} from '../../../../../harness/gradebook/commands/course/course-reports';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {courseFrom} from '../../../../../harness/gradebook/points/course-labs';
import {findWithheld} from '../../../../../harness/gradebook/reports/items/changed-students';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import {PEOPLE_KINDS} from '../../../../../harness/gradebook/reports/items/people-kinds';
import {isNote} from '../../../../../harness/gradebook/reports/items/withholding';
import {buildDigest, kitVersion} from '../../../../../harness/parts/build';
import {findLab} from '../../../../../harness/scenario/labs';
import {storeWithFormerRules} from '../../trials/former-rules';
import {dueOn, printedBy, TrialCourse} from '../../trials/trial-course';
import {describeRemedies} from './remedies';

const JOURNAL = 'results/journal.jsonl';
const PAIR = 'id,team\ns100,Otters\ns101,Otters\n';
const TEAMS = {teams: {'1-3': 'pairs.csv'}};
const OVERRIDE = {override: {points: 5, why: 'oral exam'}};
const FRIDAY = {sections: {Friday: {labs: {1: {due: dueOn(2)}}}}};

const report = (trial: TrialCourse, anyway = false) => reportCourse(trial.open(), {anyway});
const confirm = (trial: TrialCourse, {code, codedItems}: Item) =>
  confirmItems(trial.open(), [code ?? codedItems![0]!.code]);
const addPoint = (trial: TrialCourse, student: string) =>
  adjustPoints(trial.open(), {student, part: '1', points: '+1', reason: 'neat'});

function gradeUploads(trial: TrialCourse, names: readonly string[], lab = 1): Promise<string> {
  for (const name of names) trial.handIn(`lab${lab}/${name}`, 8, {version: name});
  return trial.grade(lab, `lab${lab}`);
}

function gradeWithRoster(trial: TrialCourse, ...lines: readonly string[]): Promise<string> {
  const roster = trial.write('roster.csv', ['file,id', ...lines].join('\n'));
  return trial.grade(1, 'lab1', {roster});
}

function editFile(trial: TrialCourse, name: string, from: string | RegExp, to: string): void {
  trial.write(`course/${name}`, trial.read(name).replace(from, to));
}

function editAndReport(trial: TrialCourse, settings: object): void {
  trial.edit(settings);
  report(trial);
}

/** Writes the record that a release of lab 1 leaves in the students' copy. */
function recordRelease(trial: TrialCourse): void {
  const course = courseFrom(trial.open().policy, [findLab('1')]);
  const flotilla = {role: 'student', kit: kitVersion(), build: buildDigest(), course};
  trial.write('course/student-kit/labs/1-log/lab.ts', '');
  trial.write('course/student-kit/package.json', JSON.stringify({flotilla}));
}

async function removeBen(trial: TrialCourse): Promise<void> {
  await gradeUploads(trial, ['s100', 's101']);
  editFile(trial, 'students.csv', /Ben Moog.*\r\n/, '');
}

async function shareExcuse(trial: TrialCourse): Promise<void> {
  await gradeUploads(trial, ['s100+s101', 's102']);
  trial.edit({students: {s100: {excused: [1]}}});
}

async function hidePoint(trial: TrialCourse): Promise<void> {
  await gradeUploads(trial, ['s100', 's101']);
  addPoint(trial, 's100');
  trial.edit({students: {s100: OVERRIDE}});
}

async function misspellGroup(trial: TrialCourse): Promise<void> {
  editFile(trial, 'students.csv', 'ada@school.example,Raft', 'ada@school.example,Firday');
  trial.handIn('lab1/s100', 8, {day: 2});
  await gradeUploads(trial, ['s101']);
}

async function gradeWithOtherPartner(trial: TrialCourse): Promise<void> {
  trial.write('course/pairs.csv', PAIR);
  await gradeUploads(trial, ['s100+s104']);
}

async function gradeWithExam(trial: TrialCourse, ids: readonly string[]): Promise<void> {
  const lines = ids.map(id => `${id},9,10\n`).join('');
  trial.write('course/exam/points.csv', `student,right,questions\n${lines}`);
  await gradeUploads(trial, ['s100']);
}

describe('the remedies for people, settings and the record', () => describeRemedies(PEOPLE_KINDS, {
  'record': [{
    when: 'the journal has a conflicted copy',
    async raise(trial) {
      await gradeUploads(trial, ['s100']);
      trial.write('course/results/journal (conflicted copy).jsonl', trial.read(JOURNAL));
    },
    advice: 'run: course report', follow: trial => report(trial),
  }, {
    when: 'the class list has a conflicted copy',
    raise: trial => trial.write('course/students (conflicted copy).csv', 'id\n'),
    advice: 'delete it',
    follow: trial => fs.rmSync(trial.at('course/students (conflicted copy).csv')),
  }, {
    when: 'a line of the journal is damaged',
    async raise(trial) {
      await gradeUploads(trial, ['s100']);
      trial.write('backup', trial.read(JOURNAL));
      editFile(trial, JOURNAL, '\n', '\n{"kind":\n');
    },
    advice: 'restore the file',
    follow: trial => fs.copyFileSync(trial.at('backup'), trial.at(`course/${JOURNAL}`)),
  }],
  'rules': {
    async raise(trial) {
      await gradeUploads(trial, ['s100']);
      storeWithFormerRules(trial, 2);
    },
    advice: 'Compare results/totals.csv', follow: confirm,
  },
  'settings': {
    settings: {students: {s910: {excusedDays: 2}}},
    raise: trial => gradeUploads(trial, ['s100']),
    advice: 'Correct or remove that setting',
    follow: trial => editAndReport(trial, {students: {s100: {excusedDays: 2}}}),
  },
  'class-list': {
    raise: trial => editFile(trial, 'students.csv', 'ben@', 'ada@'),
    advice: 'Correct students.csv',
    follow: trial => editFile(trial, 'students.csv', 's101,ada@', 's101,ben@'),
  },
  'teams-file': {
    settings: TEAMS,
    async raise(trial) {
      trial.write('course/pairs.csv', `${PAIR}s102,Lynx\ns103,Lnyx\n`);
      await gradeUploads(trial, ['s100', 's102']);
    },
    advice: 'course report --anyway',
    follow(trial) {
      editFile(trial, 'pairs.csv', 'Lnyx', 'Lynx');
      report(trial, true);
    },
  },
  'tutor-group': [{
    when: 'it is misspelled', settings: FRIDAY, raise: misspellGroup,
    advice: 'Correct the group in students.csv',
    follow(trial) {
      editFile(trial, 'students.csv', 'Firday', 'Friday');
      report(trial);
    },
  }, {
    when: 'it is right', settings: FRIDAY, raise: misspellGroup, advice: '"NAME": {"labs": {}}',
    follow: trial => editAndReport(trial, {sections: {...FRIDAY.sections, Firday: {labs: {}}}}),
  }],
  'exam-list': [{
    when: 'a line is misspelt', settings: {quiz: {points: 10}},
    raise: trial => gradeWithExam(trial, ['s910', 's101', 's102', 's103', 's104']),
    advice: 'Correct or complete the list',
    follow(trial) {
      editFile(trial, 'exam/points.csv', 's910', 's100');
      report(trial);
    },
  }, {
    when: 'a student was ill', settings: {quiz: {points: 10}},
    raise: trial => gradeWithExam(trial, ['s100', 's101', 's102', 's103']),
    advice: 'course excuse NAME quiz',
    follow: trial => excuseFromLabs(trial.open(), {student: 's104', labs: 'quiz'}),
  }],
  'unknown-sender': [{
    when: 'she is in the class', raise: trial => gradeUploads(trial, ['s100', 'homework']),
    advice: '--roster roster.csv', follow: trial => gradeWithRoster(trial, 'homework,s104'),
  }, {
    when: 'she has joined', raise: trial => gradeUploads(trial, ['s100', 's105']),
    advice: 'add them to students.csv',
    follow(trial) {
      editFile(trial, 'students.csv', /$/, 'Fay Orr,4105,s105,fay@school.example,Raft,,,,\r\n');
      report(trial);
    },
  }, {
    when: 'she is a stranger', raise: trial => gradeUploads(trial, ['s100', 'homework']),
    advice: 'course withdraw NAME',
    follow: trial => withdrawHandIn(trial.open(), {student: 'homework', lab: '1'}),
  }],
  'guessed-owner': {
    raise: trial => gradeUploads(trial, ['s101', 'lovelaceada']),
    advice: '--roster roster.csv', follow: trial => gradeWithRoster(trial, 'lovelaceada,s100'),
  },
  'anonymous': {
    raise: trial => gradeUploads(trial, ['anon_x9Yab']),
    advice: 'download the submissions again',
    follow(trial) {
      trial.handIn('named/s100', 8, {version: 'anon_x9Yab'});
      return trial.grade(1, 'named');
    },
  },
  'ownerless': {
    async raise(trial) {
      await gradeUploads(trial, ['anon_x9Yab']);
      addPoint(trial, 'anon_x9Yab');
      for (const id of ['s101', 's102']) trial.handIn(`named/${id}`, 8, {version: 'anon_x9Yab'});
      await trial.grade(1, 'named');
    },
    advice: 'course undo NUMBER', follow: trial => undoInCourse(trial.open(), 2),
  },
  'team-differs': [{
    when: 'the file of teams is wrong', settings: TEAMS, raise: gradeWithOtherPartner,
    advice: 'course report --anyway',
    follow(trial) {
      editFile(trial, 'pairs.csv', 's101', 's104');
      report(trial, true);
    },
  }, {
    when: 'the download is wrong', settings: TEAMS, raise: gradeWithOtherPartner,
    advice: '--roster roster.csv',
    follow: trial => gradeWithRoster(trial, 's100+s104,s100', 's100+s104,s101'),
  }],
  'left': [{
    when: 'he is still in the class', raise: removeBen, advice: 'back into students.csv',
    follow(trial) {
      editFile(trial, 'students.csv', /$/, 'Ben Moog,4101,s101,ben@school.example,Raft,,,,\r\n');
      report(trial);
    },
  }, {
    when: 'he has left', raise: removeBen, advice: 'has left the class', follow: confirm,
  }],
  'entry-reach': [{
    when: 'the entry is for one', raise: shareExcuse, advice: '"alone": true',
    follow: trial => editAndReport(trial, {students: {s100: {excused: [1], alone: true}}}),
  }, {
    when: 'it is for both', raise: shareExcuse, advice: 'the same entry',
    follow: trial => editAndReport(trial, {students: {s100: {excused: [1]}, s101: {excused: [1]}}}),
  }],
  'override': [{
    when: 'the points should count', raise: hidePoint, advice: 'remove the "override"',
    follow: trial => editAndReport(trial, {students: {}}),
  }, {
    when: 'they should not', raise: hidePoint, advice: 'course undo NUMBER',
    follow: trial => undoInCourse(trial.open(), 2),
  }],
  'held': {
    settings: {students: {s100: {held: 'an open case'}}},
    raise: trial => gradeUploads(trial, ['s100']),
    advice: 'remove its "held"', follow: trial => editAndReport(trial, {students: {}}),
  },
  'release': {
    raise(trial) {
      recordRelease(trial);
      trial.edit({labs: {1: {points: 10, due: dueOn(1)}}});
    },
    advice: 'course release', follow: recordRelease,
  },
  'housekeeping': {
    raise: trial => trial.write('course/pages/figure.png', ''),
    advice: 'or remove it', follow: trial => fs.rmSync(trial.at('course/pages/figure.png')),
  },
}));

describe('an item about people', () => {
  let trial: TrialCourse;
  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => trial.remove());

  const find = (kind: string): Item =>
    findAllItems(trial.open(), currentGrades(trial.open())).find(item => item.kind === kind)!;

  it('has only the labs of an unknown sender\'s work and extensions', async () => {
    await gradeUploads(trial, ['s100', 's101']);
    await gradeUploads(trial, ['s100', 'homework'], 2);
    expect(find('unknown-sender').labs).to.deep.equal([2]);
    await printedBy(() => extendDueDate(trial.open(), {student: 'homework', lab: '3', time: '1d'}));
    expect(find('unknown-sender').labs).to.deep.equal([2, 3]);
  });

  it('has only the labs of a leaver\'s work and marks, and withholds them', async () => {
    await gradeUploads(trial, ['s100']);
    await gradeUploads(trial, ['s100', 's101'], 2);
    await gradeUploads(trial, ['s100'], 3);
    await printedBy(() => addPoint(trial, 's101'));
    editFile(trial, 'students.csv', /Ben Moog.*\r\n/, '');
    expect(find('left')).to.nested.include({'about[0].name': 'Ben Moog (s101)'})
      .and.deep.include({labs: [1, 2]}).and.not.satisfy(isNote);
  });

  it('names each owner of a submission that was matched by a guess', async () => {
    trial.edit({gradebook: {}});
    trial.write('course/students.csv', 'id,name,login\n11,,anna\n12,,lee\n13,Anna Lee,\n');
    await gradeUploads(trial, ['anna-lee']);
    expect(find('guessed-owner').about).to.have.length(2);
    expect(find('guessed-owner')).to.not.satisfy(isNote);
  });

  it('withholds a match by a full name, which may be that of a new namesake', async () => {
    trial.handIn('lab1/Ada Lovelace', 8);
    trial.handIn('lab1/s101', 7);
    await trial.gradeWithZeros(1, 'lab1');
    const printed = await printedBy(() => report(trial));
    expect(printed.trimEnd().split('\n').at(-1)).to.include('(guessed-owner)');
    editFile(trial, 'students.csv', /$/, 'Ada Lovelace,4105,s105,al@school.example,Raft,,,,\r\n');
    await printedBy(() => report(trial, true));
    expect(trial.gradebook()['s100']).to.not.match(/^8,/);
  });

  it('names the sender of ungraded work, and not who had that upload\'s name before', async () => {
    await gradeUploads(trial, ['one', 'two']);
    await gradeWithRoster(trial, 'one,s100', 'two,s101');
    for (const name of ['one', 'two']) trial.handIn(`lab2/${name}`, 7, {version: name});
    const roster = trial.write('swapped.csv', 'file,id\none,s101\ntwo,s102\n');
    await trial.grade(2, 'lab2', {roster, only: ['two']});
    const {itemsByGrade} = findWithheld([find('not-graded')], currentGrades(trial.open()), 2);
    expect([...itemsByGrade.keys()].map(({student}) => student?.id)).to.deep.equal(['s101']);
  });
});
