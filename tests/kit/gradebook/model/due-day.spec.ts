/** A date that is due at 23:59 lasts until midnight, whichever way it was given. */
import {expect} from 'chai';
import {isBeforeDueDates} from '../../../../harness/gradebook/grading/push-history';
import {withMoment} from '../../../../harness/gradebook/journal/hand-in-times';
import {daysLate, hoursLate} from '../../../../harness/gradebook/model/calendar';
import {deadlineFor} from '../../../../harness/gradebook/model/due-day';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Extension, Policy} from '../../../../harness/grade/model/policy';
import {deadlineMs} from '../../../../harness/gradebook/points/time/missed-labs';
import {readMetadata, withDueDate}
  from '../../../../harness/gradebook/reports/formats/gradescope/metadata';

const DUE = '2026-10-23T23:59:00+02:00';
const BERLIN = 'Europe/Berlin';

interface Case {
  readonly because: string;
  readonly due?: string;
  readonly timeZone?: string;
  readonly graceMinutes?: number;
  readonly extension?: Extension;
  /** One millisecond earlier, work is on time. */
  readonly lateAt: string;
}

const CASES: readonly Case[] = [
  {because: 'it is written as 23:59', lateAt: '2026-10-24T00:00+02:00'},
  {because: 'it has no seconds', due: '2026-10-23T23:59Z', lateAt: '2026-10-24T00:00Z'},
  {
    because: 'it is 23:59 in the course\'s zone', due: '2026-10-23T21:59:00Z', timeZone: BERLIN,
    lateAt: '2026-10-24T00:00+02:00',
  },
  {because: 'other minutes stay', due: '2026-10-23T11:59Z', lateAt: '2026-10-23T11:59:00.001Z'},
  {because: 'seconds stay', due: '2026-10-23T23:59:30Z', lateAt: '2026-10-23T23:59:30.001Z'},
  {because: 'grace begins at midnight', graceMinutes: 15, lateAt: '2026-10-24T00:15+02:00'},
  {
    because: 'its last hour comes twice', due: '2026-04-04T23:59:00-03:00',
    timeZone: 'America/Santiago', lateAt: '2026-04-05T00:00-04:00',
  },
  {
    because: 'extra days cross the end of summer time', timeZone: BERLIN, extension: {extraDays: 3},
    lateAt: '2026-10-27T00:00+01:00',
  },
  {because: 'extra hours are whole', extension: {extraHours: 12}, lateAt: '2026-10-24T12:00+02:00'},
  {
    because: 'an extension is at 23:59 by the offset of the usual date',
    extension: {due: '2026-10-24T21:59:00Z'}, lateAt: '2026-10-25T00:00+02:00',
  },
  {
    because: 'an extension never shortens the day', extension: {due: '2026-10-23T23:59:30+02:00'},
    lateAt: '2026-10-24T00:00+02:00',
  },
];

function policyWith({due = DUE, timeZone, graceMinutes = 0}: Partial<Case>): Policy {
  const late = {...DEFAULT_POLICY.late, graceMinutes};
  return {...DEFAULT_POLICY, labs: {1: {due}}, late, ...timeZone === undefined ? {} : {timeZone}};
}

function firstLateMs(policy: Policy, extension: Extension = {}): number {
  return deadlineMs(1, {entries: [{labs: {1: extension}}], sectionsFor: () => []}, policy) + 1;
}

describe('a due day', () => {
  for (const row of CASES) {
    it(`ends before ${row.lateAt}, because ${row.because}`, () => {
      expect(firstLateMs(policyWith(row), row.extension)).to.equal(Date.parse(row.lateAt));
    });
  }

  it('is followed by late days and hours that begin at the full hour', () => {
    const deadline = deadlineFor(DUE, policyWith({timeZone: BERLIN}));
    const moments = [
      '23T23:59:59.9999+02:00', '24T00:00:00+02:00', '24T00:59:59+02:00', '24T01:00:00+02:00',
      '24T23:59:59+02:00', '25T00:00:00+02:00', '25T23:59:59+01:00', '26T00:00:00+01:00',
    ].map(moment => `2026-10-${moment}`);
    expect(moments.map(at => daysLate(at, deadline))).to.deep.equal([0, 1, 1, 1, 1, 2, 2, 3]);
    expect(moments.map(at => hoursLate(at, deadline))).to.deep.equal([0, 1, 1, 2, 24, 25, 49, 50]);
  });

  it('takes a push of its last minute', () => {
    expect(isBeforeDueDates('2026-10-23T23:59:30+02:00', [DUE], DEFAULT_POLICY)).to.equal(true);
  });

  it('leaves work late that a platform has marked late', () => {
    const policy = policyWith({graceMinutes: 5});
    const time = {isTimeUnknown: true, submittedAt: ''} as const;
    const {submittedAt} = withMoment(time, 1, {policy, own: []});
    expect(daysLate(submittedAt, deadlineFor(DUE, policy))).to.equal(1);
  });

  for (const [time, lateAt] of [['23:59', '23:59:59.999'], ['16:59', '16:59:00']]) {
    it(`that Gradescope ends at ${time} lasts until ${lateAt}`, () => {
      const assignment = {due_date: `2026-10-23T${time}:00.000000-07:00`};
      const policy = withDueDate(DEFAULT_POLICY, [1], readMetadata(JSON.stringify({assignment})));
      expect(firstLateMs(policy) - 1).to.equal(Date.parse(`2026-10-23T${lateAt}-07:00`));
    });
  }
});
