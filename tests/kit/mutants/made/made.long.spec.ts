/**
 * Mutants that a machine makes of the reference are caught, or stand in the list with a reason.
 *
 * Only those run whose function or tests have changed since `npm run mutants -- --made`, and a few
 * others.
 * Read next: changed-since.ts.
 */
import {expect} from 'chai';
import {bySize} from '../../full-size';
import {reviewSince} from './changed-since';
import {allGroups, entriesOf} from './listed';
import {makeMutants} from './made-mutants';
import {readRecord, writeRecord} from './made-record';
import {Trials} from './trials';

const SAMPLE = bySize({usual: 12, full: 200});

describe('made mutants', () => {
  it('are caught, or nobody can see them', async () => {
    const trials = new Trials(1);
    const {problems, record} = await reviewSince(makeMutants(), {
      record: readRecord(), entries: entriesOf(allGroups()), trials, sample: SAMPLE,
    });
    trials.end();
    expect(problems, 'npm run mutants -- --made says what to do').to.deep.equal([]);
    if (process.env['UPDATE_GOLDENS'] === '1') writeRecord(record);
  });
});
