/**
 * Finds a client that resolved an operation in the same input in which it sent the request.
 *
 * Its next operation then overlaps this one, and almost any rule of the client may break.
 * Paper: §8.
 * Read next: index.ts.
 */
import type {Origin} from '../../../world/lab-failure';
import type {Step} from '../../../world/trace';
import {kvMessage} from './kv-answers';
import {turnsOf} from './turns';

export function earlyOutcome(steps: readonly Step[]): Origin | undefined {
  for (const {box, atMs, input, effects, sequences} of turnsOf(steps)) {
    if (input.kind !== 'call') continue;
    const result = effects.findIndex(one => one.kind === 'result' && one.callId === input.callId);
    const hasAsked =
      effects.some(one => one.kind === 'send' && kvMessage(one.message)?.type === 'KvRequest');
    if (result === -1 || !hasAsked) continue;
    return {
      text: `The ${input.method} of ${box} resolved at t=${atMs}ms, before any server had ` +
        'answered its request.',
      hint: `Does ${input.method} await or return the promise that waits for the answer?`,
      functions: [`kv-client.${input.method}`], steps: [sequences[result]!],
    };
  }
  return undefined;
}
