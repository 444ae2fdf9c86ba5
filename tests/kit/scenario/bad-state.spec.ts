/** A failure shows bad state, and names the function that wrote it. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {layOver} from '../mutants/lay-over';
import {mutantsOf, type Row} from '../mutants/mutants-of';

const NEXT = 'state.nextIndex[follower] = state.log.lastIndex + 1;';
const NO_FALLBACK = ['nextIndex[follower] ?? log.lastIndex + 1', 'nextIndex[follower]!'] as const;

const SPOILED = [
  ['replication.initializeLeader', '= {"0": 0, "1": 0', [['of servers', 'in servers']]],
  ['replication.initializeLeader', '= {}, and then appendEntriesFor', [[NEXT, ''], NO_FALLBACK]],
  ['replication.initializeLeader', ': undefined',
    [[NEXT, 'state.nextIndex[follower] = undefined!;'], NO_FALLBACK]],
  ['replication.initializeLeader', ': "0"', [['[follower] = 0', "[follower] = '0' as never"]]],
  ['replication.receiveAppendEntriesResults', ': NaN', [['results.matchIndex + 1', 'NaN']]],
  ['terms.observeTerm', 'votedFor = undefined', [['votedFor = null', 'votedFor = undefined!']]],
  ['terms.observeTerm', 'votesGranted = []', [['new Set()', '[] as never']]],
  ['election.becomeCandidate', 'Set {"S", ', [['new Set([self])', 'new Set(self)']]],
  ['commit.learnCommitIndex', 'commitIndex = 0.5', [['Math.min(leader', '0.5 + Math.min(leader']]],
  ['persistence.restore', 'commitIndex = NaN',
    [['restore(): void {', 'restore(): void { this.server.state.commitIndex = NaN;']]],
] as const;

const HARMLESS = [
  ['a key for the leader itself', [[NEXT, `${NEXT} state.nextIndex[self] = 1;`]]],
  ['keys that are added later', [['state.matchIndex[follower] = 0;', '']]],
] as const;

describe('bad state', () => {
  const host = new InProcessHost();
  after(() => host.close());

  async function outcomeOf(id: string, file: string, edits: Row['edits']) {
    const row = {mistake: id, edits, caughtBy: [], says: /./};
    const subject = layOver(mutantsOf(7, `${file}.ts`, {[id]: row})[0]!);
    const definition = registry.find(findLab('7'), 'heartbeats');
    return (await runSeed(definition, {subject, host, seed: 1})).outcome;
  }

  for (const [row, [writer, shown, edits]] of SPOILED.entries()) {
    it(`is blamed on ${writer}, and shown: ${shown}`, async () => {
      const {failure} = await outcomeOf(`spoiled-${row}`, writer.split('.')[0]!, edits);

      expect(failure?.parts.claim).to.include(shown);
      expect(failure?.parts).to.deep.include({rule: 'state-is-well-formed', functions: [writer]});
    });
  }

  for (const [row, [what, edits]] of HARMLESS.entries()) {
    it(`does not include ${what}`, async () => {
      const {verdict} = await outcomeOf(`unspoiled-${row}`, 'replication', edits);

      expect(verdict).to.equal('passed');
    });
  }
});
