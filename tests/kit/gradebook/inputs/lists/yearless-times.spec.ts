/** Times without a year, as SpeedGrader shows them. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  isYearless, readYearless,
} from '../../../../../harness/gradebook/inputs/lists/yearless-times';
import {CourseClock} from '../../../../../harness/gradebook/model/course-clock';

const clock = CourseClock.of({timeZone: 'Europe/Berlin', labs: {}});

function read(text: string, ...days: readonly string[]): string {
  expect(isYearless(text)).to.equal(true);
  const dueDates = days.map(day => `${day}T12:00:00Z`);
  return readYearless({place: 'x', text}, {clock, dueDates}).moment;
}

describe('a time without a year', () => {
  beforeEach(() => void sinon.useFakeTimers({now: Date.parse('2027-01-10'), toFake: ['Date']}));
  afterEach(() => sinon.restore());

  for (const text of [
    'Oct 17 at 2:00pm', 'Oct 17 at 2pm', '17 Oct at 14:00', 'Oct 17 at 14:00', ' Oct 17 at  2pm ',
    'Oct\u00a017 at 2:00\u202fPM', '\u200eSat, October 17, 2 p.m.', '17 Oct at 12:00 UTC',
  ]) {
    it(`may say ${JSON.stringify(text)}`, () => {
      expect(Date.parse(read(text, '2026-10-15'))).to.equal(Date.UTC(2026, 9, 17, 12));
    });
  }

  it('is nearest to the due date, also across New Year', () => {
    expect(read('Jan 2 at 12am', '2026-12-30')).to.equal('2027-01-02T00:00:00+01:00');
    expect(read('Dec 30 at 12pm', '2027-01-02')).to.equal('2026-12-30T12:00:00+01:00');
    expect(read('Feb 29 at 1am', '2024-03-01')).to.equal('2024-02-29T01:00:00+01:00');
  });

  it('needs its year where the due dates do not settle it', () => {
    expect(() => read('Oct 17 at 2pm')).to.throw('has no year, and the lab has no due date');
    expect(() => read('Jan 11 at 2pm', '2027-01-09'))
      .to.throw('11 January 2027, 14:00 UTC+01:00 is in the future: write it with its year');
    expect(() => read('Oct 17 at 2pm', '2025-10-15', '2026-10-15')).to.throw('different years');
    expect(() => read('Feb 29 at 2pm', '2026-03-01')).to.throw('no year near the due date');
  });

  it('is none if it has a year, no time, or no clear day', () => {
    const texts = [
      'Oct 17, 2026 at 2:05pm', '17 Oct 2026 2pm', 'Oct 17', 'Oct 17 at 2', 'Oct 32 at 2pm',
      '10/11 14:05', '3.11. 14:05', 'Oct 17 at 25:00', '',
    ];
    expect(texts.filter(isYearless)).to.deep.equal([]);
  });
});
