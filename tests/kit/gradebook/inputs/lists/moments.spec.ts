/** Times in lists, as people and spreadsheets write them. */
import {expect} from 'chai';
import {readMoments} from '../../../../../harness/gradebook/inputs/lists/moments';
import {CourseClock} from '../../../../../harness/gradebook/model/course-clock';

const BERLIN = CourseClock.of({timeZone: 'Europe/Berlin', labs: {}});
const UNZONED = CourseClock.of({labs: {1: {due: '2026-11-02T23:59:00+01:00'}}});

function read(texts: readonly string[], clock = BERLIN): readonly string[] {
  return readMoments(texts.map((text, n) => ({place: `list.csv:${n + 2}: when`, text})), clock)
    .moments;
}

describe('times in a list', () => {
  for (const text of [
    '3.11.2026 21:04', '03.11.26 21:04:00', '2026-11-03 21:04', '2026-11-03T21:04:00',
    '3. November 2026 21:04', 'Tuesday, 3 November 2026, 9:04 PM', 'Nov 3, 2026 at 9:04pm',
    '2026-11-03 20:04 UTC', '2026-11-03 21:04:00 +0100', '2026-11-03T21:04:00+01:00',
    '46329.87777777778', '46329,87778',
  ]) {
    it(`may say "${text}"`, () => {
      expect(read([text]).map(Date.parse)).to.deep.equal([Date.UTC(2026, 10, 3, 20, 4)]);
    });
  }

  it('name both days where day and month may be either', () => {
    expect(() => read(['', '11/3/2026 9:04 PM'])).to.throw(
      'list.csv:3: when: "11/3/2026 9:04 PM" may be 11 March 2026 or ' +
      '3 November 2026: write 2026-03-11 or 2026-11-03, and the time');
  });

  it('are settled by another row of the column, which is written in one way', () => {
    expect(read(['11/3/2026 9:04 PM', '', '11/13/2026 8:00 AM'])).to.deep.equal([
      '2026-11-03T21:04:00+01:00', '', '2026-11-13T08:00:00+01:00']);
    expect(() => read(['13/11/2026 8:00', '11/13/2026 8:00']))
      .to.throw(/^list\.csv:3: when: "11\/13\/2026 8:00" has the month first, and "13\/11\/2026 /);
  });

  it('without an offset are those of the course, in summer and in winter', () => {
    expect(read(['2026-10-24 12:00', '2026-10-26 12:00'])).to.deep.equal([
      '2026-10-24T12:00:00+02:00', '2026-10-26T12:00:00+01:00']);
    // Twice there, and not there at all.
    expect(read(['2026-10-25 02:30', '2026-03-29 02:30'])).to.deep.equal([
      '2026-10-25T02:30:00+02:00', '2026-03-29T03:30:00+02:00']);
    expect(read(['2026-10-24 12:00'], UNZONED)).to.deep.equal(['2026-10-24T12:00:00+01:00']);
  });

  it('may be numbers, as Excel stores them, and that is told', () => {
    const serialsOf = (...texts: readonly string[]): string | undefined =>
      readMoments(texts.map(text => ({place: 'x', text})), BERLIN).serials;
    expect(read(['46203.5', '', '2026-11-03 21:04', '46329.99999999'])).to.deep.equal([
      '2026-06-30T12:00:00+02:00', '', '2026-11-03T21:04:00+01:00', '2026-11-04T00:00:00+01:00']);
    expect(serialsOf('', '46330.87847', '46330.5')).to.equal('numbers are read as dates, as ' +
      'Excel stores them: 46330.87847 is 4 November 2026, 21:05 UTC+01:00');
    expect(serialsOf('46330.88')).to.match(
      / 46330\.88 is 4 November 2026, 21:07:12 UTC\+01:00, give or take 8 minutes, since so few /);
    expect(serialsOf('2026-11-03 21:04')).to.equal(undefined);
  });

  it('without an offset are refused if the course has no clock', () => {
    expect(() => readMoments([{place: 'x', text: '2026-10-24 12:00'}], CourseClock.of({labs: {}})))
      .to.throw(/^x takes a moment with its offset, .*; or name the course's timeZone in the pol/);
  });

  for (const text of [
    'yesterday', '3.11.2026', '31.2.2026 10:00', '2026-11-03 24:04', '46329', '99999.5',
  ]) {
    it(`are refused if they are none: "${text}"`, () => {
      expect(() => read([text])).to.throw(/^list\.csv:2: when takes a moment .* not "/);
    });
  }
});
