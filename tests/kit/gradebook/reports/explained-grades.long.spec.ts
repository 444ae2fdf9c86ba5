/** A page explains each attempt and due date, and only staff learn whose date or days applied. */
import {expect} from 'chai';
import sinon from 'sinon';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {feedbackOf} from '../../../../harness/gradebook/reports/feedback';
import {fileNamesOf} from '../../../../harness/gradebook/reports/html/file-names';
import {findSharedPart} from '../../../../harness/gradebook/reports/formats/shared-feedback';
import {tabOf, textOf} from './html/made-pages';
import {gradeHardTerm, gradeUploads, makeHardCourse} from './hard-grades';
import {fakePool, handedInOn, printedBy, tickOnEachLook} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';

function staffText(course: TrialCourse, id: string, tab = 'lab-1'): string {
  return textOf(tabOf(course.read(`results/report/submissions/${id}.html`), tab));
}

function studentText(course: TrialCourse, id: string, tab = 'lab-1'): string {
  return textOf(tabOf(course.read(`results/feedback/${id}.html`), tab));
}

describe('the pages of five hard grades', () => {
  let course: TrialCourse;
  before(async () => {
    tickOnEachLook();
    course = makeHardCourse();
    await gradeHardTerm(course);
  });
  after(() => {
    sinon.restore();
    course.remove();
  });

  it('give each attempt its time, its points after lateness, and its reason', () => {
    expect(studentText(course, 's100')).to.include([
      'Due 10 November 2020, 12:00 UTC+01:00: the date of the class.',
      '8 November 2020, 11:00 UTC+01:00 On time. 8 points.',
      'Does not count. A later submission that was not late replaced it, whatever the points.',
      '10 November 2020, 11:00 UTC+01:00 On time. 6 points.',
      '✔ Counts. The last submission on time counts, unless a late one raises the total.',
      '11 November 2020, 00:30 UTC+01:00 1 day late. 1 late day would cost nothing.',
      '7 points before lateness, and 7 after it.',
      'Does not count. It is late, and counting it would not raise the total over all labs.',
      'The time that costs nothing went to lab 2.',
      '14 November 2020, 11:00 UTC+01:00 4 days late. 1 late day would cost nothing.',
      '9 points before lateness, and 3 after it.',
      'Does not count. After lateness, it has fewer points than the submission that counts.',
    ].join(' '));
  });

  it('date the attempts on the class\'s page by the course\'s zone too', () => {
    expect(textOf(course.read('results/report/lab-1.html'))).to.include('7 (11 November)');
  });

  it('list a withdrawn attempt', () => {
    expect(studentText(course, 's104'))
      .to.include('On time. 10 points. Does not count. The staff withdrew it.');
  });

  it('tell staff who withdrew it, who the partners were, and what lateness costs', () => {
    expect(staffText(course, 's104'))
      .to.match(/A submission was withdrawn by .+ on 1 January 2021/);
    expect(staffText(course, 's101'))
      .to.include('Ben Moog (s101) and Finn Hale (s105) were partners here.')
      .and.match(/Each late day, or part of one, costs 20\s?%/);
    expect(studentText(course, 's104')).not.to.include('withdrawn by');
  });

  it('tell staff only of the kind of days that a lab has used', () => {
    expect(staffText(course, 's101')).to.include('This lab used 1 free day.');
  });

  for (const {id, partner, forStudent, forStaff} of [
    {id: 's101', partner: /Finn|s105|course extend/,
      forStudent: 'Due 12 November 2020, 12:00 UTC+01:00: an extension.',
      forStaff: 'An extension from course extend gives Finn Hale (s105) until 12 November'},
    {id: 's102', partner: /Gia|s106|Friday/,
      forStudent: 'Due 13 November 2020, 12:00 UTC+01:00: the date of a tutor group.',
      forStaff: 'Friday has until 13 November 2020, 12:00 UTC+01:00. That concerns Gia Park'},
    {id: 's103', partner: /Hugo|s107|excused/i,
      forStudent: '4 days late. 3 late days cost nothing.',
      forStaff: 'used 2 excused days and 1 free day. The policy gives Hugo Lind (s107) 2 excused'},
  ]) {
    it(`tell only the staff: ${forStaff}`, () => {
      expect(staffText(course, id)).to.include(forStudent).and.include(forStaff);
      expect(studentText(course, id)).to.include(forStudent);
      expect(textOf(course.read(`results/feedback/${id}.html`))).to.not.match(partner);
      expect(course.read(`results/${id}.json`)).to.not.match(partner);
      const grade = currentGrades(course.open()).grades.find(({student}) => student?.id === id)!;
      expect(JSON.stringify(feedbackOf(grade))).to.not.match(partner);
    });
  }

  it('have none of this where a group shares one', () => {
    const members = currentGrades(course.open()).grades
      .filter(({submission}) => ['s103', 's107'].includes(submission));
    const labs = [1];
    const group = {name: 'pair', files: [], members, labs, commonLabs: labs, hasOutsider: false};
    expect(members.map(({accounts}) => accounts?.length)).to.deep.equal([2, 2]);
    expect(findSharedPart(group)).to.not.have.property('accounts');
  });
});

describe('the account of a lab', () => {
  let course: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    course = makeHardCourse();
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  it('speaks of no partners if the student worked alone', async () => {
    await gradeUploads(course, 1, [{ids: ['s106'], points: 8, at: handedInOn(2)}]);
    expect(staffText(course, 's106')).to.include('Friday has until').and.not.include('together');
  });

  const upload = (points: number, day: number, ids = ['s100']): Promise<void> =>
    gradeUploads(course, 1, [{ids, points, at: handedInOn(day)}]);
  const edit = (settings: object): Promise<string> => {
    course.edit(settings);
    return printedBy(() => reportCourse(course.open()));
  };

  it('has no points for a student if the policy hides a test', async () => {
    await upload(8, 0);
    await upload(3, 1);
    await edit({visibility: {public: 'hidden'}});
    const [, attempts] = studentText(course, 's100').split('Due date and submissions');
    expect(attempts).to.include('1 day late. Does not count.').and.include('tests are hidden');
    expect(attempts).to.not.match(/\d points|fewer points|before lateness/);
    expect(staffText(course, 's100')).to.include('3 points before lateness');
  });

  it('is on the total\'s tab if its only attempt is withdrawn', async () => {
    await upload(8, 0);
    await printedBy(() => withdrawHandIn(course.open(), {student: 's100', lab: '1'}));
    expect(studentText(course, 's100', 'total')).to.include('8 points. Does not count. The staff');
  });

  it('is on the total\'s tab for an excused student, whom the headline leaves out', async () => {
    await upload(10, 0, ['s101']);
    await upload(8, 1);
    await edit({students: {s100: {excused: [1]}}});
    expect(studentText(course, 's100', 'total')).to.include('Does not count. This lab is excused.');
    expect(textOf(course.read('results/report/lab-1.html')))
      .to.include('Lab 1: 1 of 7 students passed every test').and.include('1 excused');
  });

  it('says that a late attempt has beaten the punctual one', async () => {
    await upload(4, 0);
    await upload(9, 2);
    expect(studentText(course, 's100')).to.include('4 points. Does not count. A late submission')
      .and.include('7 after it. ✔ Counts. No other submission gives a higher total');
  });

  it('says that an attempt only repeats an earlier one', async () => {
    await upload(8, 0);
    course.handIn('again/s100', 8, {version: 's100 1'});
    course.write('again/s100/replication.ts', '// Only a later lab has changed.');
    await course.grade(1, 'again', {at: handedInOn(2)});
    expect(studentText(course, 's100'))
      .to.include('✔ Counts. The other submissions only repeat it.')
      .and.include('Does not count. It repeats an earlier submission');
  });

  it('splits hours into excused and free ones', async () => {
    await upload(9, 2);
    await edit({late: {penaltyPerHour: 0.01, hoursFree: 30}, students: {s100: {excusedDays: 1}}});
    expect(staffText(course, 's100')).to.include('47 late hours cost nothing.')
      .and.include('used 24 excused hours and 23 free hours.').and.include('That leaves 7 after');
  });

  it('is written again when only the owner of an extension changes', async () => {
    await upload(9, 2, ['s100', 's101']);
    const [page = ''] = fileNamesOf(['s100 (Ada Lovelace)']);
    await edit({students: {s100: {labs: {1: {extraDays: 2}}}}});
    expect(staffText(course, page)).to.include('in the policy gives Ada Lovelace');
    await edit({students: {s101: {labs: {1: {extraDays: 2}}}}});
    expect(staffText(course, page)).to.include('in the policy gives Ben Moog');
    await printedBy(() => extendDueDate(course.open(), {student: 's100', lab: '1', time: '1d'}));
    expect(staffText(course, page)).to.include('extend gives Ada Lovelace (s100) until 11');
  });

  it('names the attempt that the type penalty comes from', async () => {
    course.edit({typeErrors: {each: 1, most: 3}});
    for (const [day, points, errorCount] of [[0, 8, 2], [3, 2, 1]] as const) {
      course.handIn(`day ${day}/s100`, points);
      const typeErrors = Array.from({length: errorCount}, (_, line) => `log.ts:${line} is wrong`);
      const pool = fakePool({}, () => ({typeErrors}));
      const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool} as const;
      const request = {labs: '1', download: course.at(`day ${day}`), at: handedInOn(day)};
      await printedBy(() => gradeCourse(course.open(), {...request, anyway: true},
        ({submissions, run}) => gradeClass(submissions, {...run, kitDigest: 'code 1', grader})));
    }
    expect(studentText(course, 's100', 'total'))
      .to.include('2 type errors From submission 1 of lab 1 ' +
        '(10 November 2020, 11:00 UTC+01:00) −2');
  });
});
