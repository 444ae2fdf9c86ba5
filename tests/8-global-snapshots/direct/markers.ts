/**
 * Direct tests of step 2: which markers a server sends, and when it finishes.
 *
 * Read next: tokens.ts.
 */
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {FILE, OneServer} from './one-server';
import type {Links} from './one-server';

const START_SNAPSHOT = `${FILE}.startSnapshot`;
const RECEIVE_MARKER = `${FILE}.receiveMarker`;

/** Links lead one way, so no row has the same servers in both lists. */
const LINKS: readonly Links[] = [
  {linksFrom: ['S2'], linksTo: ['S3', 'S4']},
  {linksFrom: ['S2', 'S3'], linksTo: ['S2']},
  {linksFrom: ['S2', 'S3', 'S4'], linksTo: []},
];

export const tests = [
  directTest({
    step: 2, name: 'direct-start-markers', calls: START_SNAPSHOT,
    title: 'startSnapshot sends one marker to each server in linksTo',
  }, LINKS, (run, links) => {
    const s1 = new OneServer(run, links);
    s1.start('A');
    s1.expectMarkers('A', links.linksTo);
    s1.expectUnfinished('A');
  }),

  directCase({
    step: 2, name: 'direct-nothing-to-await', calls: START_SNAPSHOT,
    title: 'startSnapshot finishes at once if linksFrom is empty',
  }, async run => {
    const s1 = new OneServer(run, {linksFrom: [], linksTo: ['S2']});
    s1.start('A');
    s1.expectMarkers('A', ['S2']);
    await s1.expectPart('A', {tokens: 10});
  }),

  directTest({
    step: 2, name: 'direct-first-marker', calls: RECEIVE_MARKER,
    title: 'receiveMarker sends markers to each server in linksTo, but only for the first marker',
  }, LINKS, (run, links) => {
    const s1 = new OneServer(run, links);
    for (const from of links.linksFrom) {
      s1.marker(from, 'A');
      s1.expectMarkers('A', links.linksTo);
    }
  }),

  directTest({
    step: 2, name: 'direct-last-marker', calls: RECEIVE_MARKER, alsoCalls: [START_SNAPSHOT],
    title: 'receiveMarker finishes when a marker has come from each server in linksFrom',
  }, LINKS.flatMap(links => [true, false].map(isStarter => ({links, isStarter}))),
  async (run, {links, isStarter}) => {
    const s1 = new OneServer(run, links);
    if (isStarter) s1.start('A');
    for (const from of links.linksFrom.toReversed()) {
      s1.expectUnfinished('A');
      s1.marker(from, 'A');
    }
    s1.expectMarkers('A', links.linksTo);
    await s1.expectPart('A', {tokens: 10, underWay: {}});
  }),

  ...[START_SNAPSHOT, RECEIVE_MARKER].map(calls => directCase({
    step: 2, name: calls === START_SNAPSHOT ? 'direct-start-tokens' : 'direct-marker-tokens', calls,
    alsoCalls: calls === START_SNAPSHOT ? [RECEIVE_MARKER] : [],
    title: `${calls.split('.')[1]} records the tokens that the server has at its cut`,
  }, async run => {
    const s1 = new OneServer(run);
    s1.send(1);
    if (calls === START_SNAPSHOT) s1.start('A');
    else s1.marker('S2', 'A');
    s1.send(2);
    if (calls === START_SNAPSHOT) s1.marker('S2', 'A');
    s1.marker('S3', 'A');
    await s1.expectPart('A', {tokens: 9});
  })),
];
