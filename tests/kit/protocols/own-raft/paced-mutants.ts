/**
 * The written mutants of lab 12, on the designs that they fit, at each pace.
 *
 * Read next: paces.long.spec.ts.
 */
import {mutants as referenceMutants} from '../../mutants/12-own-raft/raft';
import {AIMED_BUGS} from './aimed-bugs';
import {COMMON_BUGS} from './common-bugs';
import {edited} from './designs';
import type {Edit} from './designs';
import {PACED_DESIGNS, designAtPace} from './paces';
import type {Pace, PacedDesign} from './paces';
import {scenariosNamed} from './programs';

export interface PacedMutant {
  readonly design: PacedDesign;
  readonly mistake: string;
  readonly edits: readonly Edit[];
  /** The mistake is made in this part of the lab. */
  readonly part: string | undefined;
  /** These tests aim at the mistake. */
  readonly stories: readonly string[];
}

function partOfTest(name: string): string | undefined {
  return scenariosNamed(name)[0]!.part;
}

export const AIMED_MUTANTS: readonly PacedMutant[] = PACED_DESIGNS.flatMap(design =>
  AIMED_BUGS.map(({mistake, story, withMessages, withCalls}) => ({
    design, mistake, part: partOfTest(story), stories: [story],
    edits: design === 'remote-calls' ? withCalls : withMessages,
  })));

/** The one harmless mutant is left out, because its mistake is a pace. */
const REFERENCE_MUTANTS: readonly PacedMutant[] = referenceMutants
  .filter(({harms}) => harms !== 'nothing')
  .map(({id, caughtBy, edits}) => ({
    design: 'empty-entry', mistake: id, part: partOfTest(caughtBy[0]!), stories: caughtBy,
    edits: edits.map(({find, replace}) => [find, replace]),
  }));

const COMMON_MUTANTS: readonly PacedMutant[] = COMMON_BUGS.map(({design, mistake, part, edits}) =>
  ({design, mistake, part, edits, stories: []}));

export const PACED_MUTANTS = [...AIMED_MUTANTS, ...REFERENCE_MUTANTS, ...COMMON_MUTANTS];

export function mutantAtPace({design, edits}: PacedMutant, pace: Pace): string {
  return edited(designAtPace(design, pace), ...edits);
}

/** At heartbeats, each request of the design with an empty entry reaches the end of the log. */
const HARMLESS_IN_FULL_REQUESTS: readonly string[] = [
  // Every answer confirms the leader's empty entry, so no older entry is ever counted by itself.
  'W-counts-old-terms', 'counts entries of old terms',
  // Every accepted request replaces a stale tail, because it has or follows the empty entry.
  'answers with its own last index',
  // An empty request goes only to a follower that has confirmed the leader's whole log.
  'does not check a heartbeat',
  // No leaderCommit is beyond the end of its request.
  'W-commits-its-own-tail', 'commits its own tail',
];

/** Some mistakes change nothing at one pace, so no test can find them there. */
export function isHarmlessAt({design, mistake}: PacedMutant, pace: Pace): boolean {
  const hasFullRequests = design === 'empty-entry' && pace === 'at heartbeats';
  return hasFullRequests && HARMLESS_IN_FULL_REQUESTS.includes(mistake);
}
