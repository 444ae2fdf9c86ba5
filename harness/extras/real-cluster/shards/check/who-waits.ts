/**
 * Which shard clients wait for in vain, and where to look: nothing they were told is wrong, but
 * they are told nothing.
 *
 * Read next: where-to-look.ts, for answers that are wrong.
 */
import type {Exchange, Exchanges} from './exchanges';
import {droppedLate, droppedTooEarly, frozenLate, ofType} from './where-to-look';

export interface Waiting {
  readonly client: string;
  readonly sinceMs: number;
  readonly shard: number;
}

/** A line for each shard. */
export function whyNobodyIsServed(
  waiting: readonly Waiting[], exchanges: Exchanges['all'],
): readonly string[] {
  const shards = [...new Set(waiting.map(({shard}) => shard))];
  return shards.map(shard => {
    const those = waiting.filter(one => one.shard === shard);
    const sinceMs = Math.min(...those.map(one => one.sinceMs));
    const ofShard = exchanges.filter(({question}) =>
      'shard' in question && question.shard === shard);
    return `${those.map(({client}) => client).join(', ')} waited for shard ${shard}, since ` +
      `t=${sinceMs}ms. ${reason(ofShard, those[0]!)}`;
  });
}

function reason(ofShard: readonly Exchange[], {client, sinceMs}: Waiting): string {
  const asked = ofType(ofShard, 'Do').findLast(({who}) => who === client)?.to ?? 'nobody';
  const served = ofType(ofShard, 'Do').findLast(({question, isDone}) =>
    isDone && question.session === null);
  if (served !== undefined && served.answeredAtMs > sinceMs && served.to !== asked) {
    return `${served.to} served it (${served.who} was answered at t=${served.answeredAtMs}ms), ` +
      `but ${client} asked ${asked}. A client that is refused must look who has the shard: ` +
      'perform() in shards/shard-client.ts.';
  }
  return frozenLate(ofShard) ?? droppedTooEarly(ofShard) ?? droppedLate(ofShard, ofShard) ??
    'No group served it. Which of them has its data? Look at changeTo() and moveShard() in ' +
    'shards/mover.ts, and at install() in shards/shard-server.ts.';
}
