/**
 * Crashes at every step of taking a snapshot, and of installing one.
 *
 * Paper: §7; Figure 2, "State": what is persistent; Figure 13.
 */
import {lab, scenario, section} from '../../harness/scenario';
import type {Because, Scene} from '../../harness/scenario';
import type {ServerId} from '../../harness/raft/messages';
import {crashAtStep, isSaved} from './b-crash-points';
import {expectAllApplied} from './b-expectations';
import {leadWithout} from './b-restart';
import type {Held} from './b-restart';
import {WHEN_ASKED} from './b-scene';

const AGREE: Because = {
  source: '§7; Figure 3',
  text: 'Wherever the crash happens, the server restarts with the old state or with the new one, ' +
    'and catches up from there.',
};

const APPOINTED: Because = {
  source: '§5.1',
  text: 'The test has made S1 the leader of term 1, without an election. The others must enter ' +
    'that term when its AppendEntries arrive, as in lab 3.',
};

/** More than a server does over one snapshot, so that the last cases crash it afterwards. */
const STEPS = 9;

lab('7b', 'snapshots', () => {
  section('§7', 'a crash at every step', () => {
    const install = {
      ...WHEN_ASKED, servers: 3, cases: STEPS,
      mustReach: [
        'crash before the snapshot was saved', 'crash before the answer', 'crash after the answer',
        'crash when all was done',
      ],
    };

    scenario('a follower with an empty log survives a crash while installing a snapshot', {
      ...install, name: 'crash-installing-first', points: 0.12,
    }, scene => crashInstalling(scene, {has: ''}));

    scenario('a follower with conflicting entries survives a crash while installing a snapshot', {
      ...install, name: 'crash-installing-over', points: 0.12,
    }, scene => crashInstalling(scene, {has: '1 1 2 2 2 2'}));

    // Neither its term nor the length of its log changes: only the snapshot is new.
    scenario('a follower survives a crash while installing a snapshot that ends at lastIndex', {
      ...install, name: 'crash-installing-alike', points: 0.05,
    }, scene => crashInstalling(scene, {has: '1 1 2 2', term: 3}));

    scenario('a follower with matching entries survives a crash while installing a snapshot', {
      ...install, name: 'crash-installing-held', points: 0.05,
      // A server may go on with its own log, and save nothing.
      mustReach: ['crash after the answer', 'crash when all was done'],
    }, scene => crashInstalling(scene, {has: '1 1 3 3 3 3'}));

    const take = {
      servers: 3, snapshotEvery: 4, cases: STEPS,
      mustReach: ['crash in the middle of it', 'crash when all was done'],
    };

    scenario('a crash while a follower takes a snapshot does no harm', {
      ...take, name: 'crash-taking-follower', points: 0.1,
    }, scene => crashTaking(scene, 'S3'));

    scenario('a crash while the leader takes a snapshot does no harm', {
      ...take, name: 'crash-taking-leader', points: 0.1,
    }, scene => crashTaking(scene, 'S1'));
  });
});

async function crashInstalling(scene: Scene, follower: Held): Promise<void> {
  const {cluster, reached} = scene;
  await leadWithout(scene, follower);
  cluster.hold({to: 'S3'});
  const snapshot = {to: 'S3', type: 'InstallSnapshot'} as const;
  await cluster.runUntil(() => cluster.held(snapshot).length > 0, {
    withinMs: 1_000, what: 'InstallSnapshot to S3',
  });
  const point = crashAtStep(scene, 'S3');
  await cluster.releaseOne(0, snapshot);

  if (!point.hasCome()) reached('crash when all was done');
  else if (point.seen.includes('send')) reached('crash after the answer');
  else if (isSaved(point)) reached('crash before the answer');
  else reached('crash before the snapshot was saved');
  await goOn(scene, 'S3');
}

/** The server crashes while it applies the fourth entry and takes a snapshot, or right after. */
async function crashTaking(scene: Scene, server: ServerId): Promise<void> {
  const {cluster, reached} = scene;
  await cluster.appoint('S1', {term: 1});
  const point = crashAtStep(scene, server, {
    from: effect => effect.kind === 'apply' && effect.index === 4,
    // Messages leave before entries are applied: this one belongs to another input.
    to: (effect, seen) => effect.kind === 'send' && seen.length > 0,
  });
  for (let n = 0; n < 5 && cluster.view('S1').log.length < 5; n++) await cluster.submit('S1', 'x');
  await cluster.runFor(120);
  for (const follower of cluster.others('S1')) cluster.expectTerm(follower, 1, APPOINTED);
  reached(point.hasCome() ? 'crash in the middle of it' : 'crash when all was done');
  await goOn(scene, server);
}

/** The server crashes now, if it has not yet, and starts again; all agree on one more command. */
async function goOn(scene: Scene, server: ServerId): Promise<void> {
  const {cluster} = scene;
  cluster.crashAfter(server, () => false);
  if (cluster.view(server).isUp) cluster.crash(server);
  cluster.dropHeld();
  cluster.hold();
  await cluster.restart(server);
  expectAllApplied(scene, await cluster.one('the last', {servers: 3}), AGREE);
}
