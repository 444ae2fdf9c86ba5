/**
 * What there is to see of a cluster at one moment, as plain data: servers, messages, timers.
 *
 * Read next: live-run.ts, which makes it; controls.ts, which offers acts for it.
 */
import {usual} from '../../protocols';
import type {AnyScene} from '../../scenario/definition';
import type {ServerRow} from '../../scenario/outcome';
import type {ServerDetails} from '../../scenario/protocol';
import type {SentMessage} from '../../cluster/message-pattern';
import {PASSED_OVER} from '../../scenario/stories/play-story';
import type {StoryPlayer} from '../../scenario/stories/play-story';
import {nameOfMessage, screenText} from '../../scenario/stories/message-names';
import type {Trace} from '../../world/trace';

export interface SeenServer extends ServerDetails {
  readonly row: ServerRow;
  readonly isUp: boolean;
  /** In how many ms of its own clock its next timer rings; null if it has none. */
  readonly timerMs: number | null;
  /** Empty, if it has none. */
  readonly log: NonNullable<ServerDetails['log']>;
}

export interface SeenMessage {
  readonly from: string;
  readonly to: string;
  /** As stories name it. */
  readonly name: string;
  /** As failures tell it. */
  readonly text: string;
  readonly isRoutine: boolean;
  /** One that waits comes behind another on a link that keeps its order. */
  readonly fate: 'under way' | 'waits' | 'arrived' | 'lost';
}

export interface Moment {
  readonly atMs: number;
  /** Whether links lose nothing and keep their order. */
  readonly hasSteadyLinks: boolean;
  readonly servers: readonly SeenServer[];
  /** Oldest first. */
  readonly mail: readonly SeenMessage[];
  /** Why the last act did not happen: 'skipped, because S1 is down: …'. */
  readonly passedOver?: string;
  /** Pairs of servers whose link is cut, in one direction or in both. */
  readonly cuts: readonly (readonly [string, string])[];
}

const NOTHING: Moment = {atMs: 0, hasSteadyLinks: false, servers: [], mail: [], cuts: []};

/** A cluster that runs by itself has a new moment several times a second. */
const wordsByMessage = new WeakMap<SentMessage, Pick<SeenMessage, 'name' | 'text' | 'isRoutine'>>();

/** Has only the time and the servers' rows, so its cost does not grow with the run. */
export function briefMoment(scene: AnyScene | undefined): Moment {
  if (scene === undefined) return NOTHING;
  const {world} = scene;
  const servers = scene.rows().map(row => seenServer(row, {world, detailsOf: () => ({})}));
  return {...NOTHING, atMs: world.nowMs, servers};
}

export function momentOf(
  scene: AnyScene | undefined, player: StoryPlayer | undefined, trace: Trace,
): Moment {
  if (scene === undefined) return NOTHING;
  const {world} = scene;
  const servers = scene.rows().map(row => seenServer(row, scene));
  const names = servers.map(({row: {id}}) => id);
  const hasSteadyLinks = world.network.conditions.isInOrder === true;
  const mail = player?.sent.map(one => seenMessage(one, player, trace)) ?? [];
  const lastAct = trace.steps.findLast(({kind}) => kind === 'act');
  // A delivery adds no act to the trace, so the last act there may be an earlier one.
  const isPassedOver = lastAct?.kind === 'act' && lastAct.act?.kind === PASSED_OVER &&
    lastAct.atMs === world.nowMs;
  return {
    atMs: world.nowMs, servers, ...isPassedOver ? {passedOver: lastAct.text} : {},
    hasSteadyLinks, mail: hasSteadyLinks ? inOrder(mail) : mail,
    cuts: names.flatMap((one, n) => names.slice(n + 1)
      .filter(other => world.network.isCut(one, other) || world.network.isCut(other, one))
      .map(other => [one, other] as const)),
  };
}

/** Only the oldest message of a link can arrive. */
function inOrder(mail: readonly SeenMessage[]): readonly SeenMessage[] {
  const busy = new Set<string>();
  return mail.map(one => {
    const link = `${one.from} ${one.to}`;
    if (one.fate !== 'under way') return one;
    if (busy.has(link)) return {...one, fate: 'waits'};
    busy.add(link);
    return one;
  });
}

function seenServer(
  row: ServerRow, {detailsOf, world}: Pick<AnyScene, 'detailsOf' | 'world'>,
): SeenServer {
  const {id} = row;
  const isUp = world.isUp(id);
  return {log: [], ...detailsOf(id), row, isUp, timerMs: isUp ? world.timerOf(id) : null};
}

function seenMessage(
  sent: SentMessage, {arrived, lost}: StoryPlayer, {notation = usual.notation}: Trace,
): SeenMessage {
  const {from, to, message} = sent;
  const words = wordsByMessage.get(sent) ?? {
    name: nameOfMessage(message), text: screenText(sent, notation),
    isRoutine: notation.isRoutine({...message}),
  };
  wordsByMessage.set(sent, words);
  return {
    from, to, ...words,
    fate: arrived.has(sent) ? 'arrived' : lost.has(sent) ? 'lost' : 'under way',
  };
}
