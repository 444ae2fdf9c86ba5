/**
 * Every written mutant of lab 13 costs points. So does a direct test's mistake, unless excused.
 *
 * Read next: ../../mutants/13-members/; ../../mutants/steps/direct-mistakes.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {isLeftOutWithSnapshots} from '../../../../harness/handout/snapshot-tests';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {allMutants, compileAll, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {MISTAKES, asMutant} from '../../mutants/steps/direct-mutants';

/** Beside the rest of the reference, these mistakes break no promise in a running cluster. */
const EXCUSES_BY_MISTAKE: ReadonlyMap<string, string> = new Map([
  ['trusts nextIndex before a transfer',
    'a new leader appends at once, so nextIndex passes the end of its log only with matchIndex'],
  ['counts a voter that is named twice as two', 'no caller of isQuorum names a server twice'],
  ['always names its own server', 'every caller of isQuorum names its own server'],
  ['walks through the named servers once for each voter',
    'every caller of isQuorum gives it an array or a set'],
]);

/** These do no harm in a Raft without snapshots, so a course without lab 7 lets them pass. */
const MISTAKES_ABOUT_SNAPSHOTS: readonly string[] = [
  'misses the first entry after the snapshot',
  'returns to the first configuration after a snapshot',
  'prefers the snapshot to the log',
  'takes the number of entries for the last index',
  'looks for its own commit only after the snapshot',
  'does not look for the earlier voters in the snapshot',
];

/** A direct test has no points. These graded tests run first, which spares a search of the lab. */
const FIRST_TRIES_BY_MISTAKE: ReadonlyMap<string, string> = new Map([
  ['counts votes on a follower', 'late-votes'],
  ['lowers commitIndex to what a quorum is known to store', 'lagging-voter'],
  ['takes the number of entries for the last index', 'snapshot-keeps-members'],
  ['calls itself a candidate during a trial', 'half-broken-switch'],
  ['gives up a trial at the first no', 'yes-after-no'],
  ['starts with a trial that it has never begun', 'yes-after-restart'],
  ['listens only to the first two followers', 'links-five'],
  ['lets an old timer end the next transfer', 'transfer-back'],
  ['gives a transfer a fixed 500 ms', 'transfer-round'],
  ['returns lastIndex as the index of a configuration', 'command-between'],
  ['promotes a non-member', 'promote-spare'],
  ['does not remove a server that is behind', 'grows-and-shrinks'],
  ['looks for its own commit only after the snapshot', 'change-after-snapshot'],
  ['looks for the earlier voters only in the entry before a removal', 'newcomer-stands'],
  ['does not look for the earlier voters in the snapshot', 'stands-after-snapshot'],
  ['hears only the first voters of its term', 'grows-and-shrinks'],
  ['counts the first voters of its term', 'new-voters-answer'],
  ['drops the answers of learners', 'promoted-pauses'],
  ['counts itself while it leaves', 'leaving-needs-both'],
  ['fails its check as soon as it is no voter', 'leaving-needs-both'],
  ['sends heartbeats to its target for ever', 'transfer'],
  ['repeats server sendPreVote for ever in direct-asks-voters', 'trial-succeeds'],
  ['repeats server sendTimeoutNow for ever in direct-transfer-ready', 'transfer'],
  ['repeats server standForElection for ever in direct-timeout-now', 'transfer'],
  ['repeats server stepDown for ever in direct-never-answered', 'deaf-leader'],
]);

describe('a mistake in lab 13', () => {
  const lab = findLab('13');
  const host = new InProcessHost({});
  const mutants = [...allMutants(), ...MISTAKES.map(asMutant)]
    .filter(mutant => mutant.lab === lab.number);
  before(() => compileAll(mutants));
  after(() => host.close());

  /** Returns the name of a test with points that the mutant fails. Its own catchers run first. */
  async function findLostTest(mutant: Mutant): Promise<string | undefined> {
    const mayNeedSnapshots = MISTAKES_ABOUT_SNAPSHOTS.includes(mutant.mistake);
    const graded = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]
      .filter(test => test.points > 0 && (mayNeedSnapshots || !isLeftOutWithSnapshots(test)));
    const firstTries = [...mutant.caughtBy, FIRST_TRIES_BY_MISTAKE.get(mutant.mistake)];
    const catchers = graded.filter(({name}) => firstTries.includes(name));
    const subject = layOver(mutant);
    for (const test of new Set([...catchers, ...graded])) {
      const {verdict} = await resultOf(test, {subject, host, explain: false});
      if (verdict === 'failed') return test.name;
    }
    return undefined;
  }

  for (const mutant of mutants) {
    const reason = EXCUSES_BY_MISTAKE.get(mutant.mistake);
    if (reason === undefined) {
      it(`costs points: ${mutant.id}`, async () => {
        expect(await findLostTest(mutant), 'a failed test with points').to.be.a('string');
      });
    } else {
      it(`keeps its points, because ${reason}: ${mutant.id}`, async () => {
        expect(await findLostTest(mutant), 'take it off the list').to.equal(undefined);
      });
    }
  }

  it('is listed here only if it exists', () => {
    expect(mutants.map(({mistake}) => mistake)).to.include.members([
      ...EXCUSES_BY_MISTAKE.keys(), ...MISTAKES_ABOUT_SNAPSHOTS, ...FIRST_TRIES_BY_MISTAKE.keys(),
    ]);
  });
});
