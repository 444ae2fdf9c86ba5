/** When something was handed in, by a worksheet that Moodle exported. */
import {expect} from 'chai';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import type {Timed} from '../../../../../harness/gradebook/people/rosters/attempt-times';
import {withWorksheet} from '../../../../../harness/gradebook/reports/formats/moodle-times';

const SHEET = [
  'Identifier,Full name,Email address,Grade,Last modified (submission),Last modified (grade)',
  'Participant 501,Ada Lovelace,ada@example.org,,"Friday, 20 November 2026, 9:04 PM",-',
  'Participant 502,George Boole,george@example.org,,"Thursday, 2 July 2026, 11:59 PM",-',
  'Participant 503,Kit Null,kit@example.org,,-,"Friday, 20 November 2026, 9:04 PM"',
].join('\n');
const BERLIN = {timeZone: 'Europe/Berlin'};

function timed(all: readonly Partial<Submission>[], policy: object = BERLIN, text = SHEET): Timed {
  const submissions = all.map(about => ({name: 'x', path: '/class/x', ...about}));
  return withWorksheet(submissions, {text}, {...DEFAULT_POLICY, ...policy});
}

const timesOf = ({submissions}: Timed): readonly unknown[] =>
  submissions.map(({submittedAt}) => submittedAt);

describe('times of a Moodle worksheet', () => {
  const ada = {name: 'Ada Lovelace_501_assignsubmission_file'};

  it('are those of the submission that gets the row\'s points, by the course\'s clock', () => {
    const found = timed([
      ada, {name: 'gb', student: {email: 'george@example.org'}},
      {name: 'Kit Null_503_assignsubmission_file'}, {name: 'Team 3_501_assignsubmission_file'},
    ]);
    expect(timesOf(found)).to.deep.equal(
      ['2026-11-20T21:04:00+01:00', '2026-07-02T23:59:00+02:00', undefined, undefined]);
    expect(found.notes).to.deep.equal(['the Moodle worksheet: its times are those of ' +
      'Europe/Berlin, provided that your Moodle profile has that time zone']);
  });

  it('may be numbers, if Excel saved the worksheet so, and that is told', () => {
    const found = timed([ada], BERLIN, SHEET.replace('"Friday, 20 November 2026, 9:04 PM",-',
      '46346.87778,-'));
    expect(timesOf(found)).to.deep.equal(['2026-11-20T21:04:00+01:00']);
    expect(found.notes.join()).to.match(/the Moodle worksheet: numbers are read as dates, as /);
  });

  it('give way to what a roster says, for all labs or for one', () => {
    const [submittedAt, submittedAtByLab] = ['2026-11-01T10:00Z', {5: '2026-11-02T10:00Z'}];
    expect(timesOf(timed([{...ada, submittedAt}]))).to.deep.equal([submittedAt]);
    expect(timed([{...ada, submittedAtByLab}]).submissions[0])
      .to.deep.include({submittedAtByLab, submittedAt: '2026-11-20T21:04:00+01:00'});
  });

  it('are left out, and that is told, where the course has no clock to read them by', () => {
    const labs = {1: {due: '2026-10-20T23:59:00+02:00'}, 2: {due: '2026-11-20T23:59:00+01:00'}};
    const found = timed([ada], {labs});
    expect(timesOf(found)).to.deep.equal([undefined]);
    expect(found.notes.join()).to.match(/^Submission times are not taken from the Moodle works/)
      .and.to.match(/heet, line 2: Last modified \(submission\) takes .* timeZone in the policy$/);
    expect(timed([ada], {}).notes, 'nothing is due').to.deep.equal([]);
  });

  it('may be missing', () => {
    const found = timed([ada], BERLIN, SHEET.replace('Last modified (submission)', 'Status'));
    expect([timesOf(found), found.notes]).to.deep.equal([[undefined], []]);
  });
});
