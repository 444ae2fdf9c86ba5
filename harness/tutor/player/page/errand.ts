/**
 * Decides whether the client's latest write is still worth an arrow.
 *
 * Read next: feedback/picture/ring-client.ts, which draws it.
 */
import {stateAt} from '../../../feedback/picture/frame';
import type {Errand} from '../../../feedback/picture/ring-client';
import type {Cursor, Timeline} from '../../../feedback/picture/timeline';
import type {Commentary} from '../commentary/commentator';

/** A write is shown while its server leads, and a confirmation while it is news. */
export function currentErrand(
  {errand}: Commentary, {boxes}: Timeline, {event, sinceEvent = event - 1}: Cursor,
): Errand | undefined {
  if (errand === undefined) return undefined;
  if (errand.isConfirmed) return errand.event > sinceEvent ? errand : undefined;
  const server = boxes.find(box => box.name === errand.server)!;
  const {look, term} = stateAt(server, event);
  return look === 'leading' && term === errand.term ? errand : undefined;
}
