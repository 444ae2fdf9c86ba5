/**
 * Mutants that a machine makes of the reference are caught, or stand in the list with a reason.
 *
 * Only those run whose function or tests have changed since `npm run mutants -- --made`, and a few
 * others.
 * Read next: changed-since.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {reviewSince} from './changed-since';
import {allGroups, entriesOf} from './listed';
import {digestOf, makeMutants} from './made-mutants';
import {readRecord, writeRecord} from './made-record';
import {Trials} from './trials';

/** Code that scenarios judge with. */
const JUDGES = ['harness/protocols/raft', 'harness/cluster', 'harness/scenario', 'harness/world'];
const SAMPLE = 40;

function sourcesIn(folder: string): readonly string[] {
  return fs.readdirSync(folder, {recursive: true, encoding: 'utf8'}).sort()
    .filter(file => file.endsWith('.ts'))
    .map(file => fs.readFileSync(path.join(folder, file), 'utf8'));
}

describe('made mutants', () => {
  it('are caught, or nobody can see them', async () => {
    const seed = digestOf(JUDGES.flatMap(judge => sourcesIn(path.join(root, judge))));
    const trials = new Trials(1);
    const {problems, record} = await reviewSince(makeMutants(), {
      record: readRecord(), entries: entriesOf(allGroups()), trials, sample: SAMPLE, seed,
    });
    trials.end();
    expect(problems, 'npm run mutants -- --made says what to do').to.deep.equal([]);
    if (process.env['UPDATE_GOLDENS'] === '1') writeRecord(record);
  });
});
