/** Which hand-in of a lab counts over a term, when it came in, and what lateness costs. */
import {expect} from 'chai';
import type {JournalLine} from '../../../../../harness/gradebook/journal/journal';
import {daysLate, isTimeZone} from '../../../../../harness/gradebook/model/calendar';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {LatePolicy, Policy} from '../../../../../harness/grade/model/policy';
import {foundLab, foundLine, runBy, seenLine, standingFrom} from '../../grading/made-grades';

const DUE = {1: '2026-10-10T23:59:00+02:00', 5: '2026-12-05T23:59:00+01:00'};
const IN_TIME = '2026-10-09T20:00:00+02:00';
const DECEMBER = '2026-12-03T20:00:00+01:00';

function graded(late: Partial<LatePolicy>, ...lines: readonly JournalLine[]): Grade {
  const policy: Policy = {
    ...DEFAULT_POLICY, labs: {1: {due: DUE[1]}, 5: {due: DUE[5]}},
    late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.1, ...late},
  };
  const [grade] = standingFrom(...lines, {...runBy(policy, ['kim']), labs: [1, 5]}).grades;
  return grade!;
}

function late({late: all}: Grade): readonly (readonly [number, number, number])[] {
  return all.map(({lab, daysLate: days, points}) => [lab, days, points]);
}

const handedIn = (submittedAt: string): {readonly stated: {readonly submittedAt: string}} =>
  ({stated: {submittedAt}});

describe('the time at which a lab was handed in', () => {
  it('stays what it was while the lab\'s own files stay, also when they are graded again', () => {
    const first = foundLine('kim', [foundLab(1)], handedIn(IN_TIME));
    const again = foundLine('kim', [foundLab(1), foundLab(5)],
      {...handedIn(DECEMBER), files: {5: 'written'}});
    expect(graded({}, first, again)).to.deep.include({late: [], total: 20});
    expect(late(graded({}, again)), 'without the first').to.deep.equal([[1, 54, 10]]);
  });

  it('is what a roster says for the lab alone, whatever else is said', () => {
    const line = foundLine('kim', [foundLab(1)], {
      stated: {submittedAt: DECEMBER, submittedAtByLab: {1: IN_TIME}},
    });
    expect(graded({}, line).late).to.deep.equal([]);
    const corrected = seenLine('kim', [1], {stated: {submittedAtByLab: {1: DECEMBER}}});
    expect(late(graded({}, line, corrected))).to.deep.equal([[1, 54, 10]]);
  });

  it('is a file\'s only where nobody says more, and the grade tells', () => {
    const written = {writtenAt: {1: '2026-10-11T12:00:00Z', 5: IN_TIME}};
    const line = foundLine('kim', [foundLab(1), foundLab(5)], written);
    const {late: [first], total} = graded({}, line);
    expect(first).to.include({lab: 1, daysLate: 1, points: 1, isByFileTimes: true});
    expect(total).to.equal(19);
    const listed = seenLine('kim', [1, 5], {...written, ...handedIn('2026-10-12T12:00:00Z')});
    expect(graded({}, line, listed).late[0]).to.include({daysLate: 2, points: 2})
      .and.not.have.property('isByFileTimes');
  });

  it('is not the time of a later hand-in of what had been graded already', () => {
    const october = {at: '2026-10-12T08:00:00Z', writtenAt: {1: IN_TIME}};
    const line = foundLine('kim', [foundLab(1)], october);
    const december = seenLine('kim', [1], {at: '2026-12-06T08:00:00Z', ...handedIn(DECEMBER)});
    expect(graded({}, line, december).late).to.deep.equal([]);
    const trial = seenLine('kim', [1], {at: '2026-10-12T09:00:00Z', ...handedIn(DECEMBER)});
    expect(late(graded({}, line, trial)), 'a date still to come').to.deep.equal([[1, 54, 10]]);
  });
});

describe('the hand-in that counts', () => {
  const first = foundLine('kim', [foundLab(1, 6)], handedIn(IN_TIME));
  const later = (points: number, when: string): JournalLine =>
    foundLine('kim', [foundLab(1, points)], {...handedIn(when), files: {1: when}});

  it('is of two late ones with as many points the one that leaves more days', () => {
    const day = later(8, '2026-10-11T20:00:00+02:00');
    const grade = graded({daysFree: 3}, day, later(8, '2026-10-12T20:00:00+02:00'));
    expect(grade).to.deep.include({total: 8, daysLeft: 2});
  });

  it('is the newest in time, however many points it has', () => {
    const worse = later(4, '2026-10-10T08:00:00+02:00');
    const grade = graded({}, first, worse);
    expect(grade.total).to.equal(4);
    expect(grade.labs[0]?.handIns).to.deep.equal([
      {submittedAt: IN_TIME, points: 6, isCounted: false},
      {submittedAt: '2026-10-10T08:00:00+02:00', points: 4, isCounted: true},
    ]);
  });

  it('is one that came late only where that leaves more points', () => {
    expect(graded({}, first, later(10, '2026-10-12T08:00:00+02:00')))
      .to.deep.include({points: 10, total: 8});
    expect(graded({}, first, later(8, '2026-10-12T08:00:00+02:00')))
      .to.deep.include({points: 6, late: []});
    expect(graded({}, first, later(10, DECEMBER))).to.deep.include({points: 6, late: []});
    expect(graded({daysMost: 0}, first, later(10, '2026-10-11T08:00:00+02:00')).total).to.equal(6);
  });

  it('is the newest where there is nothing to lose, so that its faults are shown', () => {
    const none = foundLine('kim', [foundLab(1, 0)], handedIn(IN_TIME));
    expect(late(graded({}, none, later(0, DECEMBER)))).to.deep.equal([[1, 54, 0]]);
    expect(late(graded({}, none, later(8, '2026-10-12T08:00:00+02:00'))))
      .to.deep.equal([[1, 2, 2]]);
  });

  it('spends free days where they bring most', () => {
    const fifth = foundLine('kim', [foundLab(5, 10)], {
      ...handedIn('2026-12-06T08:00:00+01:00'), files: {5: 'written'},
    });
    const small = later(6.5, '2026-10-11T08:00:00+02:00');
    const grade = graded({daysFree: 1}, first, small, fifth);
    expect(grade).to.deep.include({total: 16, daysLeft: 0});
    expect(late(grade)).to.deep.equal([[5, 1, 0]]);
    expect(graded({daysFree: 2}, first, small, fifth))
      .to.deep.include({total: 16.5, daysLeft: 0});
    expect(graded({daysFree: 2}, first)).to.deep.include({total: 6, daysLeft: 2});
  });
});

describe('a day', () => {
  const due = {dueAt: '2026-10-24T23:59:00+02:00', graceMinutes: 0};
  const CASES: readonly (readonly [string, string, string | undefined, number])[] = [
    ['over the end of summer time is one', '2026-10-25T23:30:00+01:00', 'Europe/Berlin', 1],
    ['ends when the clock shows the same again', '2026-10-25T23:59:00+01:00', 'Europe/Berlin', 1],
    ['begins right after that', '2026-10-26T00:00:00+01:00', 'Europe/Berlin', 2],
    ['has 24 hours where no time zone is known', '2026-10-25T23:30:00+01:00', undefined, 2],
    ['has 24 hours where clocks are not changed', '2026-10-25T23:30:00+01:00', 'Asia/Tokyo', 2],
  ];
  for (const [what, submittedAt, timeZone, days] of CASES) {
    it(what, () => expect(daysLate(submittedAt, {...due, timeZone})).to.equal(days));
  }

  it('over the beginning of summer time is one, too', () => {
    const spring = {dueAt: '2026-03-28T23:59:00+01:00', graceMinutes: 0, timeZone: 'Europe/Berlin'};
    expect(daysLate('2026-03-29T23:59:00+02:00', spring)).to.equal(1);
    expect(daysLate('2026-03-30T00:00:00+02:00', spring)).to.equal(2);
  });

  it('is begun by a minute, also in the hour that comes twice', () => {
    const twice = {dueAt: '2026-10-25T02:45:00+02:00', graceMinutes: 0, timeZone: 'Europe/Berlin'};
    expect(daysLate('2026-10-25T02:15:00+01:00', twice)).to.equal(1);
    expect(daysLate('2026-10-25T02:15:00+01:00', {...twice, graceMinutes: 30})).to.equal(0);
  });

  it('is counted in a time zone that there is', () => {
    for (const name of ['Europe/Berlin', 'UTC', 'America/St_Johns']) {
      expect(isTimeZone(name), name).to.equal(true);
    }
    for (const name of ['Europe/Bonn', '+01:00', '', 'CEST time']) {
      expect(isTimeZone(name), name).to.equal(false);
    }
  });
});
