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
    why: 'Each snapshot has its own cut, its own markers and its own records.',
  }, [true, false], async (run, isStarter) => {
    const s1 = new OneServer(run);
    s1.marker('S2', 'A');
    s1.token('S3', 2);
    s1.marker('S3', 'A');
    await s1.expectFinished('A');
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
    why: 'Each snapshot has its own cut and its own markers.',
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
    why: 'Each snapshot waits for its own marker on every incoming link.',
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
    why: 'A message can be under way for one snapshot, for several, or for none.',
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
    run.expect('server.tokens', s1.server.tokens, 16);
  }),
];
