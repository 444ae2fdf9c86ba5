/**
 * Servers in each role, for the direct tests of labs 3 and 5. All of them are S1, in term 3.
 *
 * Paper: Figure 4.
 * Read next: server-case.ts.
 */
import type {TestServerOptions} from '../testing/server-options';
import type {ServerFields} from './server-case';

const IN_TERM_3 = {currentTerm: 3, log: '1 1 2', commitIndex: 2, lastApplied: 1};

export const FOLLOWERS: readonly TestServerOptions[] = [
  IN_TERM_3,
  {...IN_TERM_3, votedFor: 'S2'},
  {...IN_TERM_3, votedFor: 'S3', leaderId: 'S2'},
];
export const CANDIDATE: TestServerOptions = {...IN_TERM_3, role: 'candidate'};
export const LEADER: TestServerOptions = {...IN_TERM_3, role: 'leader', matchIndex: {S2: 2}};
export const EVERY_ROLE = [...FOLLOWERS, CANDIDATE, LEADER];

/** Every follower has these values. */
export const AS_FOLLOWER = {role: 'follower', votesGranted: [], nextIndex: {}, matchIndex: {}};

/** The fields of a server that has just learned of a later term. */
export function newFollowerIn(term: number): ServerFields {
  return {...AS_FOLLOWER, currentTerm: term, votedFor: null, leaderId: null};
}
