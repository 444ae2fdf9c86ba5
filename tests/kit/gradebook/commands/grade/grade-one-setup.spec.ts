/** What `grade-one` knows of a submission: the same as `grade` does in its folder. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {setUpOne} from '../../../../../harness/gradebook/commands/grade/grade-one-setup';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

describe('one submission', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-one-setup-')); });
  afterEach(() => removeFolder(folder));

  function write(name: string, text: string): string {
    fs.writeFileSync(path.join(folder, name), text);
    return path.join(folder, name);
  }

  it('is known by a platform\'s export, the roster and the policy, as in a class', () => {
    write('submission_metadata.yml',
      'submission_7:\n  :submitters:\n  - :name: Ada\n  - :name: Lee\n');
    fs.mkdirSync(path.join(folder, 'submission_7'));
    const {submission, policy, notes} = setUpOne(path.join(folder, 'submission_7'), {
      format: 'json', out: path.join(folder, 'out.json'), name: 'team',
      roster: write('roster.csv', 'Submission;Submitted At\nsubmission_7;3.11.2026 21:04\n'),
      policy: write('policy.json', JSON.stringify({
        timeZone: 'Europe/Berlin', students: {submission_7: {excusedDays: 2}},
      })),
    });
    expect(submission).to.include({name: 'team', submittedAt: '2026-11-03T21:04:00+01:00'});
    expect(submission.students).to.deep.equal([{name: 'Ada'}, {name: 'Lee'}]);
    expect(policy.students).to.deep.equal({team: {excusedDays: 2}});
    expect(notes).to.have.length(1);
  });

  it('hears that an elective counts nothing unless a policy gives it points', () => {
    const notesFor = (lab: string, policy: string): readonly string[] => setUpOne(folder, {
      format: 'json', out: 'out.json', lab: [lab], policy: write('policy.json', policy),
    }).notes;
    expect(notesFor('9', '{}')).to.have.length(1);
    expect(notesFor('9', '{}')[0]).to.match(
      /^Lab 9 is an elective, and counts 0 points here: set labs\.9\.points in a policy/);
    expect(notesFor('9', '{"labs": {"9": {"points": 10}}}')).to.deep.equal([]);
    expect(notesFor('1', '{}')).to.deep.equal([]);
  });

  it('is late by the dates of its files only with --file-times', () => {
    const rules = {labs: {1: {due: '2020-10-16T12:00:00Z'}}, late: {penaltyPerDay: 0.1}};
    const policy = write('policy.json', JSON.stringify(rules));
    const setUp = (more: object) => (): unknown =>
      setUpOne(write('ada.zip', ''), {format: 'json', out: 'out.json', policy, ...more});
    expect(setUp({})).to.throw(/: ada\.zip\. Give the times .* --metadata\. .* --file-times$/);
    expect(setUp({fileTimes: true})).to.not.throw();
    const metadata = write('metadata.json', '{"created_at": "2020-10-15T12:00:00Z"}');
    expect(setUp({metadata})).to.not.throw();
  });

  it('is named in the policy with or without the ending of its archive', () => {
    const {policy} = setUpOne(write('ada.zip', ''), {
      format: 'json', out: 'out.json',
      policy: write('policy.json', '{"students": {"ada": {"excusedDays": 2}}}'),
    });
    expect(policy.students).to.have.keys('ada.zip');
  });
});
