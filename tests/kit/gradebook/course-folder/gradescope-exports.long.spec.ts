/** A course reads Gradescope's roster and the history in its export without losing a grade. */
import {expect} from 'chai';
import {courseItems} from '../../../../harness/gradebook/commands/items/course-items';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {listDoubts} from '../../../../harness/gradebook/reports/items/withholding';
import {itemTexts} from '../../../../harness/gradebook/reports/items/wording';
import {dueOn, gradeWithFake, printedBy, TrialCourse} from '../trials/trial-course';
import {refusalOf, TrialSheet} from '../trials/trial-sheet';

type Try = readonly [day: number, score: number];

const onDay = (day: number): string =>
  `2020-11-${String(10 + day).padStart(2, '0')} 10:00:00.000000000 Z`;

describe('a course on Gradescope', () => {
  let trial: TrialCourse;
  const listClass = (titles: string, ann: string, bob: string): string =>
    trial.write('course/students.csv', [
      `Name,SID,Email,${titles}`, `Ann Roe,s1,ann@uni.example,${ann}`,
      `Bob Poe,s2,bob@uni.example,${bob}`,
    ].join('\n'));
  beforeEach(() => {
    trial = new TrialCourse({gradebook: {}});
    listClass('Unused', '', '');
  });
  afterEach(() => trial.remove());

  const totals = (): readonly unknown[] =>
    currentGrades(trial.open()).grades.map(({student, total}) => [student?.id, total]);
  const openItems = () => courseItems(trial.open(), currentGrades(trial.open()));
  const doubts = (): string => itemTexts(listDoubts(openItems())).join('\n');

  /** The first try is the active one, and its code earns `points` before any penalty. */
  function gradeAnn(points: number, tries: readonly Try[], more = {}): Promise<string> {
    const [active, ...history] = tries.map(([day, score]) =>
      ({':created_at': onDay(day), ':score': score}));
    const [folder, name] = [`export-${points}`, `submission_${points}`];
    const submitters = [{':name': 'Ann Roe', ':sid': 's1', ':email': 'ann@uni.example'}];
    trial.handIn(`${folder}/${name}`, points);
    trial.write(`${folder}/submission_metadata.yml`,
      JSON.stringify({[name]: {...active, ':submitters': submitters, ':history': history}}));
    return trial.grade(1, folder, more);
  }

  it('lists a late submission with a better punctual one, until that one is graded', async () => {
    const printed = await gradeAnn(9, [[2, 7], [0, 5], [-1, 8], [1, 9]]);
    expect(printed).to.include('a punctual one');
    await trial.regrade();
    expect(doubts()).to.match(/\(lab 1, 8 points on 9 November 2020, 11:00 \S+, now 7\) \[\w{6}]/);
    await gradeAnn(8, [[-1, 8], [2, 7]]);
    expect(doubts()).not.to.include('a punctual one');
    expect(totals()).to.deep.include(['s1', 8]);
  });

  it('lists it although the autograder took nothing off, until it is confirmed', async () => {
    await gradeAnn(9, [[2, 9], [0, 8]]);
    const [, code = ''] = /now 7\) \[(\w{6})]/.exec(doubts()) ?? [];
    await printedBy(() => confirmItems(trial.open(), [code]));
    expect(doubts()).not.to.include('a punctual one');
  });

  const HARMLESS: Readonly<Record<string, readonly Try[]>> = {
    'the punctual score is no higher': [[2, 7], [0, 7]],
    'the better one is late too': [[2, 7], [1, 8]],
    'the active one is punctual': [[0, 9], [-1, 10]],
    'an exam is in both scores': [[2, 16], [0, 14]],
  };
  for (const [name, tries] of Object.entries(HARMLESS)) {
    it(`lists nothing if ${name}`, async () => {
      await gradeAnn(9, tries);
      expect(doubts()).not.to.include('a punctual one');
    });
  }

  it('leaves staff out with a harmless note, except one who has a grade', async () => {
    await gradeAnn(8, [[0, 8]]);
    listClass('Role', 'TA', 'Instructor');
    await trial.regrade();
    expect(totals()).to.deep.equal([['s1', 8]]);
    expect(itemTexts(openItems()).join()).to.include('1 member of staff is left out')
      .and.include('1 member of staff has a grade');
    expect(doubts()).not.to.include('students.csv');
  });

  const MOODLE = [
    'Identifier,Full name,Email address,Status,Grade,Maximum Grade,Last modified (submission),' +
      'Last modified (grade)',
    'Participant 1,Ann Roe,ann@uni.example,Submitted for grading,,10,"9 November 2020, 11:00 AM",-',
    'Participant 2,Bob Poe,bob@uni.example,Submitted for grading,,10,"9 November 2020, 11:00 AM",-',
  ];
  const TRIALS = [
    {names: ['s1', 's2']},
    {names: ['s1', 'Bob Poe']},
    {names: ['s1', 'poebob']},
    {names: ['s1', 'poebob_4112_9912_lab']},
    {names: ['one', 'two'], option: 'roster', lines: ['file,id', 'one,s1', 'two,s2']},
    {names: ['Ann Roe_1', 'Bob Poe_2'], option: 'moodle', lines: MOODLE},
  ];
  for (const {names, option, lines} of TRIALS) {
    it(`ignores the trial upload "${names[1]}" of a TA`, async () => {
      trial.edit({platform: 'moodle'});
      listClass('Role', 'Student', 'TA');
      const ending = option === 'moodle' ? '_assignsubmission_file' : '';
      for (const name of names) trial.handIn(`lab/${name}${ending}`, 8, {version: name});
      const at = option === 'moodle' ? {} : {at: '2020-11-09 11:00'};
      const list = option === undefined ? {} : {[option]: trial.write('l.csv', lines.join('\n'))};
      const printed = await trial.grade(1, 'lab', {...at, ...list});
      expect(printed, printed).to.include('uploads of staff').and.match(/Upload \S*moodle/);
      expect(totals()).to.deep.equal([['s1', 8]]);
    });
  }

  it('grades staff who have a grade, and refuses the lone upload of others', async () => {
    await gradeAnn(8, [[0, 8]]);
    listClass('Role', 'TA', 'TA');
    await gradeAnn(9, [[0, 9]]);
    expect(totals()).to.deep.equal([['s1', 9]]);
    trial.handIn('trial/s2', 8);
    expect(await refusalOf(trial.grade(1, 'trial'))).to.include('only staff have handed in (s2)');
  });

  it('makes no graded lab late by the column Sections', async () => {
    trial.edit({sections: {Early: {labs: {1: {due: '2020-11-07 12:00'}}}}});
    await gradeAnn(8, [[0, 8]]);
    listClass('Sections', 'Early', 'Early');
    trial.corrections[2] = 1;
    await trial.regrade();
    await gradeAnn(8, [[0, 8]]);
    expect(totals()).to.deep.include(['s1', 8]);
  });

  for (const between of ['section', 'Unused']) {
    it(`keeps a group given after the grading, with "${between}" in between`, async () => {
      trial.edit({sections: {Later: {labs: {1: {due: dueOn(3)}}}}});
      await gradeAnn(8, [[2, 8]]);
      listClass('section', 'Later', 'Later');
      await trial.regrade();
      listClass(between, 'Later', 'Later');
      await trial.regrade();
      listClass('Sections', 'Lecture', 'Lecture');
      expect(totals()).to.deep.include(['s1', 8]);
    });
  }

  for (const group of ['Tutorial 014', 'Lecture 001,Tutorial 014']) {
    it(`finds the group "${group}" in a cell with two sections`, async () => {
      trial.edit({sections: {[group]: {labs: {1: {due: dueOn(3)}}}}});
      listClass('Sections', '"Lecture 001,Tutorial 014"', 'Lecture 001');
      await gradeAnn(8, [[2, 8]]);
      expect(totals()).to.deep.include(['s1', 8]);
      expect(doubts()).not.to.include('no student of it');
      const sheet = await TrialSheet.write(trial, {section: group});
      expect(sheet.rows.map(({id}) => id)).to.include('s1').and.not.include('s2');
    });
  }

  it('keeps an earlier date of a whole cell with two sections', async () => {
    trial.edit({sections: {'A,B': {labs: {1: {due: '2020-11-09 12:00'}}}}});
    listClass('Sections', '"A,B"', '"A,C"');
    await gradeAnn(8, [[0, 8]]);
    expect(totals()).to.deep.include(['s1', 7]);
  });

  it('follows a student who changes her section', async () => {
    trial.edit({sections: {Later: {labs: {1: {due: dueOn(3)}}}}});
    listClass('Sections', 'Later', 'Later');
    await gradeAnn(8, [[2, 8]]);
    listClass('Sections', 'Monday', 'Later');
    expect(trial.open().classList().members[0]?.student?.section).to.equal('Monday');
    expect(totals()).to.deep.include(['s1', 8]);
  });

  it('keeps a graded member of staff under her new id', async () => {
    await gradeAnn(8, [[0, 8]]);
    trial.write('course/students.csv', 'Name,SID,former id,Role\nAnn Roe,t9,s1,TA\n');
    expect(trial.open().classList().members).to.have.length(1);
  });

  it('keeps a graded member of staff in results that it takes over', async () => {
    trial.handIn('class/ann', 8);
    const roster = trial.write('roster.csv', 'file,id\nann,s1\n');
    await gradeWithFake(setUp(trial.at('class'), {out: trial.at('results'), lab: ['1'], roster}));
    const options = {from: trial.at('results'), students: listClass('Role', 'TA', 'TA')};
    expect(await printedBy(() => makeCourse(trial.at('taken'), options)))
      .to.include('with 1 student.').and.include('1 member of staff has a grade');
  });
});
