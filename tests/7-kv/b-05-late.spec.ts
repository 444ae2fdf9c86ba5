/**
 * Stories: snapshots and their results that arrive late, twice, or in another order.
 *
 * S1 leads and has discarded the beginning of its log; S3 has nothing.
 * Paper: §7; Figure 13; §5.1 for the terms.
 */
import type {ServerId} from '../../harness/raft/messages';
import {LabFailure, lab, scenario, section} from '../../harness/scenario';
import type {Because, Scene} from '../../harness/scenario';
import {discardBefore, WHEN_ASKED} from './b-scene';

const SNAPSHOT = {to: 'S3', type: 'InstallSnapshot'} as const;
const RESULTS = {from: 'S3', type: 'InstallSnapshotResults'} as const;

const NO_NEWS: Because = {
  source: '§7; Figure 13',
  text: 'S3 already has everything that is in this snapshot. A snapshot that arrives late or ' +
    'twice changes nothing.',
};
const GOES_ON: Because = {
  source: '§7; Figure 2, "State"',
  text: 'S3 has confirmed the snapshot up to index 6. So it matches S1\'s log up to index 6, and ' +
    'needs entry 7 next. A leader that does not remember this sends the snapshot again.',
};
const OLD_NEWS: Because = {
  source: '§5.3; Figure 2, "State"',
  text: 'matchIndex is the last entry that S3 has confirmed, and S3 has confirmed more since. ' +
    'Results that arrive late may raise it, but never lower it.',
};
lab('7b', 'snapshots', () => {
  section('§7', 'messages that arrive late, twice or out of order', () => {
    scenario('a snapshot that arrives twice is installed once', {
      ...WHEN_ASKED, points: 0.1, servers: 3, mustReach: ['snapshot installed'],
      about: ['never-goes-back'],
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      cluster.hold(SNAPSHOT);
      await waitForHeld(scene, SNAPSHOT, 2);

      await cluster.releaseOne(0, SNAPSHOT);
      await expectCaughtUp(scene);
      await cluster.release(SNAPSHOT);
      cluster.expectSame('S3', 'restored a snapshot and applied entries at indexes',
        givenTo(scene), [4, 5, 6], NO_NEWS);
    });

    scenario('an older snapshot that arrives after a newer one changes nothing', {
      name: 'an-older-snapshot-that-arrives-behind-a',
      ...WHEN_ASKED, points: 0.1, servers: 3, mustReach: ['snapshot installed'],
      about: ['never-goes-back', 'match-index-rises', 'next-index-beyond-match-index'],
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 2);
      cluster.hold(SNAPSHOT);
      await waitForHeld(scene, SNAPSHOT, 1);
      await cluster.takeSnapshot('S1', 5);
      await waitForHeld(scene, {...SNAPSHOT, with: {lastIncludedIndex: 5}}, 1);

      await cluster.release(SNAPSHOT, 'newest first');
      await expectCaughtUp(scene);
      cluster.expectSame('S3', 'restored a snapshot and applied entries at indexes',
        givenTo(scene), [5, 6], NO_NEWS);
    });

    scenario('InstallSnapshot results set the follower\'s matchIndex and nextIndex', {
      name: 'results-tell-the-leader-how-far-the',
      ...WHEN_ASKED, points: 0.1, servers: 3,
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 6);
      cluster.hold({from: 'S3'});
      await waitForHeld(scene, RESULTS, 1);

      await cluster.release(RESULTS);
      const {matchIndex, nextIndex} = cluster.view('S1').state;
      cluster.expectSame('S1', 'matchIndex[S3]', matchIndex['S3'], 6, GOES_ON);
      cluster.expectSame('S1', 'nextIndex[S3]', nextIndex['S3'], 7, GOES_ON);
    });

    scenario('results that arrive late do not lower matchIndex', {
      name: 'results-that-arrive-late-do-not-take',
      about: ['match-index-rises', 'next-index-beyond-match-index'],
      ...WHEN_ASKED, points: 0.1, servers: 3,
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      cluster.hold(RESULTS);
      await waitForHeld(scene, RESULTS, 1);
      cluster.hold();
      await expectCaughtUp(scene);

      await cluster.release(RESULTS);
      const {matchIndex, nextIndex} = cluster.view('S1').state;
      cluster.expectSame('S1', 'matchIndex[S3]', matchIndex['S3'], 6, OLD_NEWS);
      cluster.expectSame('S1', 'nextIndex[S3]', nextIndex['S3'], 7, OLD_NEWS);
    });

    scenario('a leader ignores results of an earlier term', {
      name: 'results-of-an-earlier-term-tell-a',
      ...WHEN_ASKED, points: 0.1, servers: 3,
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      cluster.hold({from: 'S3'});
      await waitForHeld(scene, RESULTS, 1);

      await cluster.appoint('S1', {term: 5});
      await cluster.release(RESULTS);
      cluster.expectSame('S1', 'matchIndex[S3]', cluster.view('S1').state.matchIndex['S3'], 0, {
        source: '§5.1; Figure 2, "Rules for Servers"',
        text: 'S1 leads a later term now, and cannot rely on what it knew about its followers in ' +
          'the earlier term. In between, another leader may have overwritten what they held.',
      });
    });

    scenario('a former leader ignores results that arrive after its restart', {
      ...WHEN_ASKED, points: 0.05, servers: 3, name: 'results-after-restart',
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      cluster.hold({from: 'S3'});
      await waitForHeld(scene, RESULTS, 1);

      cluster.crash('S1');
      await cluster.restart('S1');
      await cluster.release(RESULTS);
      expectNothingNoted(scene, 'S1');
    });

    scenario('a snapshot of an earlier term is refused, and confirms nothing', {
      name: 'a-snapshot-of-an-earlier-term-is',
      about: ['sends-its-current-term'],
      ...WHEN_ASKED, points: 0.1, servers: 3,
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      cluster.hold(SNAPSHOT);
      await waitForHeld(scene, SNAPSHOT, 1);

      await cluster.appoint('S1', {term: 5});
      await cluster.runUntil(() => cluster.view('S3').state.currentTerm === 5, {
        withinMs: 400, what: 'message of term 5 received by S3',
      });
      await cluster.release({...SNAPSHOT, with: {term: 1}});
      await cluster.runFor(10);
      cluster.expectSame('S1', 'matchIndex[S3]', cluster.view('S1').state.matchIndex['S3'], 0, {
        source: '§5.1; harness/raft/messages.ts',
        text: 'S3 has refused the snapshot, in term 5, which S1 leads. S3 has stored none of it.',
      });
    });

    scenario('results of a later term make the leader step down', {
      name: 'results-of-a-later-term-depose-the',
      ...WHEN_ASKED, points: 0.1, servers: 3,
    }, async scene => {
      const {cluster} = scene;
      await discardBefore(scene, 4);
      await cluster.receive('S1', 'S3', {
        type: 'InstallSnapshotResults', term: 9, lastIncludedIndex: 4,
      });
      const why = {source: '§5.1',
      text: 'A server that learns of a later term becomes a follower in that term.'};
      cluster.expectRole('S1', 'follower', why);
      cluster.expectTerm('S1', 9, why);
    });
  });
});

async function waitForHeld(
  {cluster}: Scene, pattern: Parameters<typeof cluster.held>[0], count: number,
): Promise<void> {
  await cluster.runUntil(() => cluster.held(pattern).length >= count, {
    withinMs: 1_000, what: count === 1 ? 'InstallSnapshot to S3, or its results,'
      : 'second InstallSnapshot to a follower that has not answered the first',
  });
}

async function expectCaughtUp({cluster}: Scene): Promise<void> {
  await cluster.runUntil(() => cluster.view('S1').state.matchIndex['S3'] === 6 &&
    cluster.view('S3').state.lastApplied === 6, {
    withinMs: 1_000, what: 'entry 6 applied by S3 and acknowledged to S1',
  });
}

/** A server that has started again in the term that it led is a follower. */
function expectNothingNoted({cluster}: Scene, server: ServerId): void {
  const {role, currentTerm, matchIndex} = cluster.view(server).state;
  const noted = Object.entries(matchIndex);
  if (noted.length === 0) return;
  throw new LabFailure({
    kind: 'contract', rule: 'results-count-for-their-leader',
    claim: `${server} set matchIndex ${noted.map(([id, index]) => `${id}=${index}`).join(' ')} ` +
      `as a ${role} — results count only for the leader of their term.`,
    facts: [
      {who: server, what: `led term ${currentTerm}, crashed, and restarted as a follower`},
      {who: server, what: `was then sent results of term ${currentTerm}`, atMs: cluster.nowMs},
    ],
    why: {
      source: '§7; Figure 2, "State"',
      text: 'Only leaders keep nextIndex and matchIndex. A matching term does not mean that this ' +
        'server still leads.',
    },
    functions: ['compaction.receiveInstallSnapshotResults'],
  });
}

/** The index of the snapshot that a state machine was given last, and of all entries since. */
function givenTo({cluster}: Scene): readonly number[] {
  const {restoredIndex, applied} = cluster.view('S3');
  return [restoredIndex, ...applied.map(({index}) => index)];
}
