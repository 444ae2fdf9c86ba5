/**
 * A move as a search of all schedules sees it: two movers lead to the same configuration, one of
 * them may crash, and clients ask both groups at any time.
 *
 * Read next: scenario/protocol.ts; shards-watch.ts, which judges each step.
 */
import {ShapeWatch, behindShapes} from '../../cluster/shape-watch';
import {REGISTER} from '../../guests/shards/messages';
import type {Answered, Configuration} from '../../guests/shards/messages';
import type {Json} from '../../host/json';
import type {Searched} from '../../scenario/protocol';
import type {Change} from '../../search/protocol';
import type {RuleFilter} from '../../world/lab-failure';
import {Ledger} from './ledger';
import {shapesForShards} from './shapes';
import type {ShardsBoxes} from './shards';
import {ShardsWatch} from './shards-watch';

const MOVED = 'a shard that has moved';
const DONE_AFTERWARDS = 'a command that the new group does';

/** An append that was done: the value had this length then. */
type DoneAppend = {readonly client: string; readonly length: number};

export function searchedMove(
  first: Configuration, {groups, movers, clients}: ShardsBoxes, isChecked?: RuleFilter,
): Searched {
  return {
    mail: 'late, doubled and in any order',
    within: 'one shard, two groups, two movers, two clients, one crash',
    program: 'shards/any-program.ts', servers: [REGISTER, ...groups, ...movers, ...clients],
    kinds: [[REGISTER], ...groups.map(group => [group]), movers, clients],
    inspect: 'wholeState',
    rulesAt: now => behindShapes(
      new ShapeWatch(shapesForShards(first.shards.length), now),
      new ShardsWatch(new Ledger(first, now), isChecked)),
    bounds: [{name: 'movers', most: movers.length}, {name: 'crashes', most: 1}],
    bounded: ({server, state}, bound) => {
      if (!movers.includes(server)) return undefined;
      if (bound === 1) return {kind: 'restart', server};
      const {questions} = Object(state) as {readonly questions: number};
      return questions > 0 ? undefined
        : {kind: 'call', server, method: 'swap', arguments: JSON.stringify({groups})};
    },
    free: ({server}) => !clients.includes(server) ? [] : groups.map(group => (
      {kind: 'call', server, method: 'ask', arguments: JSON.stringify({group})})),
    factsOf: change => donesIn(change),
    // Each append makes the value longer, and is done once.
    clash: (one, other) => {
      const [a, b] = [one as DoneAppend, other as DoneAppend];
      return a.client === b.client ? a.length !== b.length : a.length === b.length;
    },
    goals: [MOVED, DONE_AFTERWARDS],
    goalsOf: change => [
      ...change.act.server === REGISTER && hasMoved(change.after.state, first) ? [MOVED] : [],
      ...change.act.server !== first.shards[0] && donesIn(change).length > 0
        ? [DONE_AFTERWARDS] : [],
    ],
  };
}

function donesIn({effects}: Pick<Change, 'effects'>): readonly DoneAppend[] {
  return effects.flatMap(effect => {
    if (effect.kind !== 'send') return [];
    // No rule has looked at it yet.
    const answer = Object(JSON.parse(effect.message)) as Answered;
    return answer.type !== 'Done' || !answer.ok ? []
      : [{client: effect.to, length: Number(answer.outcome)}];
  });
}

function hasMoved(state: Json, first: Configuration): boolean {
  const {value} = Object(state) as {readonly value?: {readonly current?: Configuration} | null};
  return (value?.current?.number ?? 0) > first.number;
}
