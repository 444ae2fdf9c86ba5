/** Extensions and due dates of tutor groups: which date counts, and what it does to late days. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {idleExtensions, ownDueDates} from '../../../../../harness/gradebook/points/time/due-dates';
import type {JournalLine} from '../../../../../harness/gradebook/journal/journal';
import {daysLate, daysLater} from '../../../../../harness/gradebook/model/calendar';
import type {Grade, Student} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {Policy, StudentPolicy} from '../../../../../harness/grade/model/policy';
import {foundLab, foundLine, runBy, seenLine, standingFrom} from '../../grading/made-grades';

const NOON = 'T12:00:00+01:00';
const LATE = {daysFree: 0, penaltyPerDay: 0.1, daysMost: 5, graceMinutes: 0};

/** Lab 2 is due on the 10th for the class, on the 12th for Tuesday and on the 8th for Monday. */
function policyWith(students: Policy['students'], change: Partial<Policy> = {}): Policy {
  return {
    ...DEFAULT_POLICY, late: LATE, students, labs: {1: {due: `2026-11-01${NOON}`},
      2: {due: `2026-11-10${NOON}`}},
    sections: {
      Tuesday: {labs: {2: {due: `2026-11-12${NOON}`}}},
      Monday: {labs: {2: {due: `2026-11-08${NOON}`}}},
    },
    ...change,
  };
}

function graded(policy: Policy, students: readonly Student[], day: number): Grade {
  const submittedAt = `2026-11-${String(day).padStart(2, '0')}${NOON}`;
  const line = foundLine('kim', [foundLab(2)], {stated: {students, submittedAt}});
  return standing(policy, students, line);
}

function standing(policy: Policy, students: readonly Student[], ...lines: JournalLine[]): Grade {
  const run = {...runBy(policy, []), labs: [2], members: [{name: 'kim', students}]};
  return standingFrom(...lines, run).grades[0]!;
}

const KIM: Student = {id: '4711', email: 'kim@uni.example'};
const LEE: Student = {id: '4712', email: 'lee@uni.example'};

describe('a due date of one\'s own', () => {
  const CASES: readonly {
    readonly title: string; readonly students: readonly Student[]; readonly day: number;
    readonly rules?: Policy['students']; readonly late?: Partial<Policy['late']>;
    /** Days late and points lost; absent if it is in time. */
    readonly costs?: readonly [number, number];
  }[] = [
    {title: 'is that of the class where there is no other', students: [KIM], day: 11,
      costs: [1, 1]},
    {title: 'is the tutor group\'s, if it is later', students: [{...KIM, section: 'Tuesday'}],
      day: 12},
    {title: 'is the tutor group\'s, if it is earlier', students: [{...KIM, section: ' monday'}],
      day: 10, costs: [2, 2]},
    {title: 'is the class\'s for a tutor group without one',
      students: [{...KIM, section: 'Friday'}], day: 11, costs: [1, 1]},
    {title: 'is an extension\'s date', students: [KIM], day: 14,
      rules: {kim: {labs: {2: {due: `2026-11-14${NOON}`}}}}},
    {title: 'is never made earlier by an extension', students: [KIM], day: 10,
      rules: {kim: {labs: {2: {due: `2026-11-05${NOON}`}}}}},
    {title: 'has extra days added to the date of the tutor group',
      students: [{...KIM, section: 'Tuesday'}], day: 15, rules: {kim: {labs: {2: {extraDays: 3}}}}},
    {title: 'of lab 2 is not moved by an extension of lab 1', students: [KIM], day: 11,
      rules: {kim: {labs: {1: {extraDays: 9}}}}, costs: [1, 1]},
    {title: 'leaves free days for what comes after it', students: [KIM], day: 14,
      rules: {kim: {labs: {2: {extraDays: 2}}}}, late: {daysFree: 1}, costs: [2, 1]},
    {title: 'is where the most late days begin', students: [KIM], day: 18,
      rules: {kim: {labs: {2: {extraDays: 3}}}}, costs: [5, 5]},
    {title: 'is named by a student\'s id', students: [KIM], day: 12,
      rules: {4711: {labs: {2: {extraDays: 2}}}}},
    {title: 'is named by a student\'s email in any case', students: [KIM], day: 12,
      rules: {'Kim@Uni.example': {labs: {2: {extraDays: 2}}}}},
    {title: 'is for a group the latest of its members\' extensions', students: [KIM, LEE], day: 14,
      rules: {4711: {labs: {2: {extraDays: 1}}}, 4712: {labs: {2: {extraDays: 4}}}}},
    {title: 'is for a group the latest of its members\' tutor groups',
      students: [{...KIM, section: 'Monday'}, {...LEE, section: 'Tuesday'}], day: 12},
  ];
  for (const {title, students, day, rules = {}, late = {}, costs} of CASES) {
    it(title, () => {
      const grade = graded(policyWith(rules, {late: {...LATE, ...late}}), students, day);
      expect(grade.late.map(({daysLate: days, points}) => [days, points]))
        .to.deep.equal(costs === undefined ? [] : [costs]);
    });
  }

  it('is told with its reason, also where nothing was late', () => {
    const rules = {kim: {labs: {2: {extraDays: 2}}}};
    expect(graded(policyWith(rules), [KIM], 1).ownDueDates)
      .to.deep.equal([{lab: 2, dueAt: `2026-11-12${NOON}`, because: 'extension'}]);
    expect(graded(policyWith({}), [{...KIM, section: 'Monday'}], 1).ownDueDates)
      .to.deep.equal([{lab: 2, dueAt: `2026-11-08${NOON}`, because: 'tutor group'}]);
    expect(graded(policyWith({}), [KIM], 1)).to.not.have.property('ownDueDates');
  });

  it('is told to the instructor where an extension moves none', () => {
    const extension = (labs: StudentPolicy['labs']): readonly string[] =>
      idleExtensions(policyWith({kim: {labs: labs!}}));
    expect(extension({2: {due: `2026-11-09${NOON}`}}), 'later than Monday\'s').to.deep.equal([]);
    expect(extension({2: {extraDays: 1}})).to.deep.equal([]);
    expect(extension({2: {due: `2026-11-07${NOON}`}, 3: {extraDays: 9}, 1: {}}))
      .to.have.members(['kim (lab 2)', 'kim (lab 3)', 'kim (lab 1)']);
  });

  it('stays for labs handed in before the student changed the tutor group', () => {
    const [was, is] = [{...KIM, section: 'Tuesday'}, {...KIM, section: 'Monday'}];
    const submittedAt = `2026-11-12${NOON}`;
    const line = foundLine('kim', [foundLab(2)], {stated: {students: [was], submittedAt}});
    const again = seenLine('kim', [2], {stated: {students: [is], submittedAt}});
    expect(standing(policyWith({}), [is], line, again).late).to.deep.equal([]);
    const later = foundLine('kim', [foundLab(2)], {stated: {students: [is], submittedAt}});
    expect(standing(policyWith({}), [is], later).late[0]).to.include({daysLate: 4});
  });
});

describe('extra days', () => {
  const moment = fc.date({
    min: new Date('2026-01-01'), max: new Date('2027-12-01'), noInvalidDate: true,
  }).map(date => date.toISOString());
  const zone = fc.constantFrom(
    'Europe/Berlin', 'America/New_York', 'Australia/Lord_Howe', 'Asia/Tokyo', undefined);

  it('end when the clock shows the same, or else as late as it can be read', () => {
    const [twice, skipped] = ['2026-10-18T02:30:00+02:00', '2026-03-22T02:30:00+01:00'];
    expect(daysLater(twice, 7, 'Europe/Berlin')).to.equal('2026-10-25T02:30:00+01:00');
    expect(daysLater(twice, 8, 'Europe/Berlin')).to.equal('2026-10-26T02:30:00+01:00');
    expect(daysLater(twice, 8, undefined)).to.equal('2026-10-26T02:30:00+02:00');
    expect(daysLater(skipped, 7, 'Europe/Berlin')).to.equal('2026-03-29T03:30:00+02:00');
  });

  it('make nothing later than it was, in any time zone', async () => {
    await fc.assert(fc.property(moment, zone, fc.nat(30), fc.integer({min: -5000, max: 90_000}),
      (due, timeZone, days, minutes) => {
        const submitted = new Date(Date.parse(due) + minutes * 60_000).toISOString();
        const count = (dueAt: string): number =>
          daysLate(submitted, {dueAt, graceMinutes: 0, timeZone});
        const [without, extended] = [count(due), count(daysLater(due, days, timeZone))];
        expect(extended).to.be.at.most(Math.max(0, without - days));
        // Where clocks change, a day may have another hour.
        expect(extended).to.be.at.least(Math.max(0, without - days - 1));
      }), {seed: 1, numRuns: 300});
  });

  it('and dates only ever move a due date back, whatever else a policy says', async () => {
    const entry: fc.Arbitrary<StudentPolicy> = fc.record(
      {due: moment, extraDays: fc.nat(20)}, {requiredKeys: []}).map(own => ({labs: {2: own}}));
    const several = fc.array(entry, {maxLength: 4});
    await fc.assert(fc.property(several, moment, zone, (entries, due, timeZone) => {
      const policy = {
        ...DEFAULT_POLICY, labs: {2: {due}}, ...timeZone === undefined ? {} : {timeZone},
      };
      const [own] = ownDueDates({entries, sectionsFor: () => []}, policy, [2]);
      const dueMs = Date.parse(own?.dueAt ?? due);
      expect(dueMs).to.be.at.least(Date.parse(due));
      for (const {labs} of entries) {
        expect(dueMs).to.be.at.least(Date.parse(labs?.[2]?.due ?? due));
      }
    }), {seed: 1, numRuns: 300});
  });
});
