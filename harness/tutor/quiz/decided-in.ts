/**
 * The functions that decided an answer, with their places.
 *
 * Read next: own-lines.ts; lines-of-lab.ts.
 */
import {allLabs} from '../../scenario/labs';
import {isInLab} from './lines-of-lab';
import type {OwnCode} from './own-code';
import type {OwnLine} from './own-lines';

export interface Ran {
  /** Numbers of the lines and calls that ran. */
  readonly ran: ReadonlySet<number>;
  /** Lines without which the answer would be another one. May be empty. */
  readonly deciding: readonly OwnLine[];
}

/**
 * 'handleRequestVote (skeleton/election.ts:83)' for each function with a deciding line. If none is
 * known, it is the functions of the lab that ran, or the methods where the lab names a class.
 */
export function decidedIn(
  {ran, deciding}: Ran, {functions}: Pick<OwnCode, 'functions'>, lab: number,
): readonly string[] {
  const byFunction = new Map(deciding.map(({inside, place}) => [inside, `${inside} (${place})`]));
  if (byFunction.size > 0) return [...byFunction.values()];
  const called = [...functions].filter(([number, one]) => ran.has(number) && isInLab(one, lab))
    .map(([, one]) => one);
  const assigned = allLabs().filter(({number}) => number === lab)
    .flatMap(({files}) => files.flatMap(file => file.functions));
  const named = called.filter(({name}) => assigned.includes(name));
  return [...new Set((named.length > 0 ? named : called)
    .map(({name, place}) => `${name} (${place})`))];
}
