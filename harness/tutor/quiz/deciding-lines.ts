/**
 * Finds the lines that a fact about a server's reaction depends on, by leaving each one out.
 *
 * Read next: ask-outcome.ts, ask-watched.ts; lone-server.ts.
 */
import type {Occurrence} from './balanced-answers';
import {drawLinesThatRan} from './lines-of-lab';
import type {Reaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {AskingCode} from './question';

const LINES_TRIED = 40;

/** In the order of the files. Empty if the fact has several causes, each enough by itself. */
export async function linesThatDecide(
  {server, arrival}: Occurrence, holds: (reaction: Reaction) => boolean, asking: AskingCode,
): Promise<readonly OwnLine[]> {
  if (asking.isBrief) return [];
  const reaction = await server.reactTo(arrival, asking.code);
  if (reaction === undefined) return [];
  const lines = drawLinesThatRan(reaction.ran, asking).slice(0, LINES_TRIED);
  const without = await server.reactWithout(lines, arrival, asking.code);
  return lines.filter((_, n) => without[n] !== undefined && holds(without[n]) !== holds(reaction))
    .sort((one, other) => one.number - other.number);
}

/** A condition says more than what is done in it, and its smallest part says most. */
export function mostTelling(lines: readonly OwnLine[]): OwnLine | undefined {
  const [side] = lines.filter(({within}) => within !== undefined)
    .sort((one, other) => one.code.length - other.code.length);
  return side ?? lines.find(({code}) => code.startsWith('if ')) ?? lines[0];
}

/** 'It depends on "isFree" in "isFree && isUpToDate" (skeleton/election.ts:84).' */
export function dependsOn({code, within, place}: OwnLine): string {
  return `It depends on "${code}"${within === undefined ? '' : ` in "${within}"`} (${place}).`;
}
