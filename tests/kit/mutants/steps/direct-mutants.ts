/**
 * Turns the mistakes of the direct tests into mutants.
 *
 * Read next: direct-mistakes.ts.
 */
import type {Mutant} from '../mutant';
import {DIRECT_MISTAKES} from './direct-mistakes';
import type {DirectMistake} from './direct-mistakes';
import {CHANGE_MISTAKES} from './direct-mistakes-changes';
import {ENDLESS_MISTAKES} from './direct-mistakes-endless';
import {PLAIN_MISTAKES} from './direct-mistakes-plain';
import {QUORUM_MISTAKES} from './direct-mistakes-quorums';
import {READ_MISTAKES} from './direct-mistakes-reads';
import {TIMED_MISTAKES} from './direct-mistakes-timed';

export const MISTAKES: readonly DirectMistake[] = [
  ...DIRECT_MISTAKES, ...TIMED_MISTAKES, ...QUORUM_MISTAKES, ...CHANGE_MISTAKES,
  ...ENDLESS_MISTAKES, ...PLAIN_MISTAKES, ...READ_MISTAKES,
];

export function asMutant({mistake, harms, lab, test, file, edits}: DirectMistake): Mutant {
  return {
    id: `direct-${mistake.replaceAll(' ', '-')}`,
    mistake, harms, lab, file,
    caughtBy: [test],
    says: /./,
    edits: edits.map(([find, replace]) => ({find, replace})),
  };
}
