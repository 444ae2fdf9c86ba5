/**
 * The acts of a search as acts of a story.
 *
 * Read next: story.ts.
 */
import type {RaftMessage} from '../../raft/messages';
import type {Act, Step} from '../../search/protocol';
import {nameOfMessage} from './message-names';
import type {AnyAct} from './story';

/** How a protocol tells a call: as it is, if it has no words of its own for it. */
export type ToldCall = (call: Extract<Act, {readonly kind: 'call'}>) => AnyAct;

const asItIs: ToldCall = call => call;

/** Without the first boots, which every story begins with. */
export function actsOfSearch(steps: readonly Step[], toldCall = asItIs): readonly AnyAct[] {
  return steps.flatMap(({act}) => act.kind === 'boot' ? [] : [actOfSearch(act, toldCall)]);
}

export function actOfSearch(act: Act, toldCall = asItIs): AnyAct {
  if (act.kind === 'call') return toldCall(act);
  const {server} = act;
  if (act.kind === 'restart') return {kind: 'restart', server};
  const message = nameOfMessage(JSON.parse(act.message) as RaftMessage);
  return {kind: 'deliver', from: act.from, server, message};
}
