/** Which earlier attempts are graded, where a platform keeps all of them. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {whoIsWho} from '../../../../harness/gradebook/people/who-is-who';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import {submissionsIn} from '../../../../harness/grade/intake/class-folder';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

const LABS = allLabs().filter(({number}) => number === 1);
const DUE = {...DEFAULT_POLICY, labs: {1: {due: '2026-11-05T23:59:00+01:00'}}};

describe('earlier attempts', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-attempts-')); });
  afterEach(() => removeFolder(folder));

  /** @param attempts by student, days of November; one with a '!' is a broken zip. */
  async function rounds(
    attempts: Readonly<Record<string, readonly string[]>>, policy = DUE,
  ): Promise<readonly (readonly string[])[]> {
    for (const [who, days] of Object.entries(attempts)) {
      for (const day of days) {
        const name = `Lab_${who}_attempt_2026-11-${day.slice(0, 2)}-12-00-00_log.`;
        fs.writeFileSync(path.join(folder, name + (day.endsWith('!') ? 'zip' : 'ts')), 'x');
      }
    }
    const {submissions} = whoIsWho(submissionsIn(folder), {folder, roster: undefined, policy});
    return (await earlierRounds(submissions, {labs: LABS, policy})).map(round =>
      round.submissions.filter(({name}) => round.only.has(name))
        .map(({name, submittedAt = ''}) => `${name} ${submittedAt.slice(8, 10)}`));
  }

  it('are graded from the last one in time on, the oldest first', async () => {
    expect(await rounds({
      ada: ['03', '04', '06', '07'], ben: ['03', '07'], eve: ['03', '04'], kim: ['07'],
      lee: ['06', '07'],
    })).to.deep.equal([['ada 04'], ['ada 06', 'ben 03', 'lee 06']]);
  });

  it('are graded where a later one cannot be read', async () => {
    expect(await rounds({ada: ['02', '03', '04!']})).to.deep.equal([['ada 03']]);
  });

  it('are not graded where nothing is due', async () => {
    expect(await rounds({ada: ['03', '07']}, {...DUE, labs: {1: {due: '2026-12-05T23:59:00Z'}}}))
      .to.deep.equal([]);
  });
});
