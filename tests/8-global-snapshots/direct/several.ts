/**
 * Direct tests of steps 4 and 5: snapshots that follow each other, and snapshots that overlap.
 *
 * Read next: ../04-many-snapshots.spec.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {FILE, OneServer} from './one-server';

export const tests = [
  directTest({
    step: 4, name: 'direct-next-snapshot', calls: `${FILE}.receiveMarker`,
    title: 'receiveMarker leaves nothing of a finished snapshot to the next one',
  }, [true, false], async (run, isStarter) => {
    const s1 = new OneServer(run);
    await run.setUp('a first snapshot that is finished', async () => {
      s1.marker('S2', 'A');
      s1.token('S3', 2);
      s1.marker('S3', 'A');
      await s1.expectFinished('A');
    });
    s1.token('S3', 1);
    if (isStarter) s1.start('B');
    s1.marker('S3', 'B');
    s1.expectMarkers('B', ['S2', 'S4']);
    s1.expectUnfinished('B');
    s1.token('S2', 4);
    s1.marker('S2', 'B');
    await s1.expectPart('B', {tokens: 13, underWay: {S2: [4]}});
  }),

  directCase({
    step: 5, name: 'direct-second-start', calls: `${FILE}.startSnapshot`,
    alsoCalls: [`${FILE}.receiveMarker`],
    title: 'startSnapshot begins a second snapshot without disturbing the first',
  }, async run => {
    const s1 = new OneServer(run, {linksFrom: ['S2'], linksTo: ['S3']});
    s1.start('A');
    s1.send(2);
    s1.start('B');
    s1.expectMarkers('B', ['S3']);
    s1.marker('S2', 'A');
    await s1.expectPart('A', {tokens: 10});
    s1.marker('S2', 'B');
    await s1.expectPart('B', {tokens: 8});
  }),

  directCase({
    step: 5, name: 'direct-own-marker', calls: `${FILE}.receiveMarker`,
    title: 'receiveMarker counts a marker only for the snapshot that it names',
  }, async run => {
    const s1 = new OneServer(run);
    s1.marker('S2', 'A');
    s1.send(2);
    s1.marker('S3', 'B');
    s1.expectMarkers('B', ['S2', 'S4']);
    for (const snapshot of ['A', 'B']) s1.expectUnfinished(snapshot);
    s1.marker('S2', 'B');
    await s1.expectPart('B', {tokens: 8});
    s1.expectUnfinished('A');
    s1.marker('S3', 'A');
    await s1.expectPart('A', {tokens: 10});
  }),

  directCase({
    step: 5, name: 'direct-in-each', calls: `${FILE}.receiveToken`,
    alsoCalls: [`${FILE}.receiveMarker`],
    title: 'receiveToken records a message for each snapshot that still waits for that link',
  }, async run => {
    const s1 = new OneServer(run, {linksFrom: ['S2'], linksTo: ['S3']});
    s1.start('A');
    s1.token('S2', 1);
    s1.start('B');
    s1.token('S2', 2);
    s1.marker('S2', 'A');
    await s1.expectPart('A', {tokens: 10, underWay: {S2: [1, 2]}});
    s1.token('S2', 3);
    s1.marker('S2', 'B');
    await s1.expectPart('B', {tokens: 11, underWay: {S2: [2, 3]}});
    run.expect('server.tokens', s1.server.tokens, 16,
      'A message adds its tokens once, however many snapshots record it.');
  }),

  directCase({
    step: 5, name: 'direct-own-links', calls: `${FILE}.receiveToken`,
    alsoCalls: [`${FILE}.receiveMarker`],
    title: 'receiveToken records a link for one snapshot, although another has its marker',
  }, async run => {
    const s1 = new OneServer(run);
    s1.marker('S2', 'A');
    s1.marker('S3', 'B');
    s1.token('S2', 1);
    s1.token('S3', 2);
    s1.marker('S2', 'B');
    await s1.expectPart('B', {tokens: 10, underWay: {S2: [1]}});
    s1.token('S3', 3);
    s1.marker('S3', 'A');
    await s1.expectPart('A', {tokens: 10, underWay: {S3: [2, 3]}});
    for (const snapshot of ['A', 'B']) s1.expectMarkers(snapshot, ['S2', 'S4']);
  }),

  directCase({
    step: 5, name: 'direct-nothing-twice', calls: `${FILE}.startSnapshot`,
    title: 'startSnapshot finishes each snapshot at once if linksFrom is empty',
  }, async run => {
    const s1 = new OneServer(run, {linksFrom: [], linksTo: ['S2']});
    for (const [snapshot, tokens] of [['A', 10], ['B', 8]] as const) {
      s1.start(snapshot);
      s1.expectMarkers(snapshot, ['S2']);
      await s1.expectPart(snapshot, {tokens});
      s1.send(2);
    }
  }),
];
