/**
 * Notes a call that a box has rejected as an act that cannot happen, the way stories note theirs.
 *
 * Read next: guests/shards/typed-calls.ts, which rejects such calls.
 */
import {HINDRANCE} from '../../guests/shards/typed-calls';
import {writeHandAct} from '../../scenario/stories/hand-acts';
import {PASSED_OVER} from '../../scenario/stories/play-story';
import type {World} from '../../world/world';

export function passOverRejectedCalls(world: World): void {
  world.observe({effect: (server, effect, input) => {
    if (effect.kind !== 'reject' || input.kind !== 'call') return;
    if (!effect.error.startsWith(HINDRANCE)) return;
    const act = {kind: 'call', server, method: input.method, arguments: input.arguments} as const;
    world.act(`skipped, ${effect.error}: ${writeHandAct(act)}`, {
      kind: PASSED_OVER, boxes: [server], act,
    });
  }});
}
