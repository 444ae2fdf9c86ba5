/**
 * Orders the suspects of a flood, in which code sends messages or sets timers without end.
 *
 * A pure helper runs as often as the sender that asks it, and an edit of its answer may stop the
 * flood. Neither shows that the helper is wrong.
 * Read next: ../code/pure-functions.ts.
 */
import type {FailureParts} from '../../../world/lab-failure';
import {withHelpers} from './evidence';
import type {SourceFunction} from './functions';

const FLOOD_RULES: readonly (string | undefined)[] = [
  'client-does-not-flood', 'events-come-to-an-end', 'few-effects-of-an-input',
  'no-storm-of-messages', 'timers-take-time',
];

export function isFlood({rule}: FailureParts): boolean {
  return FLOOD_RULES.includes(rule);
}

/**
 * Puts the functions that ask a pure helper before that helper, and keeps the order otherwise.
 *
 * @param suspects all functions that may have the mistake, the most likely first.
 */
export function withSendersFirst(
  listed: readonly SourceFunction[], suspects: readonly SourceFunction[],
  isPure: (known: SourceFunction) => boolean,
): readonly SourceFunction[] {
  const senders = [...listed, ...suspects].filter(known => !isPure(known));
  const asks = (sender: SourceFunction, helper: SourceFunction): boolean =>
    withHelpers(sender.callees.filter(isPure)).has(helper);
  return [...new Set(listed.flatMap(known => [
    ...senders.filter(sender => asks(sender, known)), known,
  ]))];
}
