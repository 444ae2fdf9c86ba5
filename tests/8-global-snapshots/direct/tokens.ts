/**
 * Direct tests of step 3: which messages were under way.
 *
 * Read next: several.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {FILE, OneServer} from './one-server';

const RECEIVE_TOKEN = `${FILE}.receiveToken`;
const THREE_LINKS = {linksFrom: ['S2', 'S3', 'S4'], linksTo: ['S2']};

/** Checks whether the same array can be reached in two ways. */
function hasSharedArray(value: unknown, seen = new Set<unknown>()): boolean {
  if (typeof value !== 'object' || value === null) return false;
  if (seen.has(value)) return Array.isArray(value);
  seen.add(value);
  return Object.values(value).some(inner => hasSharedArray(inner, seen));
}

/** A shared array is harmless in a design that never changes it, so the part decides. */
const ownListTests = ['startSnapshot', 'receiveMarker'].map(name => directCase({
  step: 3, name: name === 'startSnapshot' ? 'direct-start-lists' : 'direct-marker-lists',
  calls: `${FILE}.${name}`,
  title: `${name} gives each link a list of its own`,
}, async run => {
  const s1 = new OneServer(run, THREE_LINKS);
  if (name === 'startSnapshot') s1.start('A');
  else s1.marker('S4', 'A');
  if (!hasSharedArray(s1.server.memory)) return;
  s1.token('S2', 3);
  for (const from of name === 'startSnapshot' ? ['S2', 'S3', 'S4'] : ['S2', 'S3']) {
    s1.marker(from, 'A');
  }
  const {underWay} = await s1.expectFinished('A');
  run.expect('underWay.S3 in part A', underWay?.['S3'] ?? [], [],
    'Nothing came from S3. But after the cut, server.memory holds the same array in two places, ' +
      'so a push for one link can change the list of another.');
}));

export const tests = [
  ...ownListTests,

  directCase({
    step: 3, name: 'direct-adds-tokens', calls: RECEIVE_TOKEN,
    title: 'receiveToken adds the tokens to server.tokens, with or without a snapshot',
    why: {
      'server.tokens': 'The kit subtracts the tokens that a server sends. Adding those that ' +
        'arrive is your job.',
    },
  }, run => {
    const s1 = new OneServer(run);
    s1.token('S2', 3);
    run.expect('server.tokens', s1.server.tokens, 13);
    s1.marker('S2', 'A');
    s1.token('S3', 2);
    run.expect('server.tokens', s1.server.tokens, 15);
    s1.token('S2', 1);
    run.expect('server.tokens', s1.server.tokens, 16);
  }),

  directCase({
    step: 3, name: 'direct-records', calls: RECEIVE_TOKEN, alsoCalls: [`${FILE}.receiveMarker`],
    title: 'receiveToken records each message that arrives after the cut, the oldest first',
  }, async run => {
    const s1 = new OneServer(run);
    s1.token('S2', 5);
    s1.start('A');
    for (const count of [3, 1, 3]) s1.token('S2', count);
    for (const from of ['S2', 'S3']) s1.marker(from, 'A');
    await s1.expectPart('A', {tokens: 15, underWay: {S2: [3, 1, 3]}});
  }),

  directTest({
    step: 3, name: 'direct-open-links', calls: RECEIVE_TOKEN, alsoCalls: [`${FILE}.receiveMarker`],
    title: 'receiveToken records a message only if the marker of its link has not arrived',
  }, [true, false], async (run, isStarter) => {
    const s1 = new OneServer(run);
    if (isStarter) s1.start('A');
    s1.marker('S2', 'A');
    s1.token('S2', 4);
    s1.token('S3', 2);
    s1.marker('S3', 'A');
    await s1.expectPart('A', {tokens: 10, underWay: {S3: [2]}});
  }),
];
