/**
 * Mutants that a machine makes of the reference are caught, or stand in the list with a reason.
 *
 * Only those run whose function or tests have changed since `npm run mutants -- --made`, and a few
 * others. `npm run refresh made` records their fates.
 * Read next: changed-since.ts.
 */
import {expect} from 'chai';
import {bySize} from '../../full-size';
import {IS_REFRESHING} from '../../house/refresh/fresh-files';
import {reviewSince} from './changed-since';
import {readKnownScenarios, scenariosOf, writeKnownScenarios} from './known-scenarios';
import {allGroups, entriesOf} from './listed';
import {makeMutants} from './made-mutants';
import {keyOf, readRecord, recordOf, writeRecord} from './made-record';
import {Trials} from './trials';

const SAMPLE = bySize({usual: 12, full: 200});

describe('made mutants', () => {
  it('are caught, or nobody can see them', async () => {
    const trials = new Trials(1);
    const {problems, record, knownScenarios} = await reviewSince(makeMutants(), {
      record: readRecord(), knownScenarios: readKnownScenarios(), entries: entriesOf(allGroups()),
      trials, sample: SAMPLE,
    });
    trials.end();
    expect(problems, 'npm run mutants -- --made says what to do').to.deep.equal([]);
    if (!IS_REFRESHING) return;
    writeRecord(record);
    writeKnownScenarios(knownScenarios);
  });

  it('leave the list of survivors when a new scenario catches them', async () => {
    const made = makeMutants(file => file === 'commit.ts')[0]!;
    const [mutant, catcher] = [made.mutants[0]!, 'majority-2'];
    const entries = [{...mutant, reason: 'allowed'} as const];
    const known = scenariosOf(mutant.lab).map(({name}) => name).filter(name => name !== catcher);
    const trials = new Trials(1);

    const {problems} = await reviewSince([made], {
      record: {[keyOf(made)]: recordOf(made, [], entries)}, knownScenarios: {[mutant.lab]: known},
      entries, trials, sample: 0,
    }).finally(() => trials.end());

    expect(problems.join()).to.include(`${catcher} catches it, so delete its entry`);
  });
});
