/**
 * The rules of a network that tests hold it to: the claim, why it matters, what to ask oneself.
 *
 * Paper: §2, what Raft may and may not expect of a network.
 * Promises: a hint is shown only for the symptom it stands under, and it is a question.
 * Read next: control-rules.ts and framing-rules.ts, the same for the rest of the lab.
 */
import type {Origin, RuleId} from '../../harness/world/lab-failure';

/** More was seen than the rule allows, less, the same in another order, or something else. */
export type Symptom = 'more' | 'fewer' | 'order' | 'other';

export interface Rule {
  readonly id: RuleId;
  /** The second half of a claim, behind the dash. */
  readonly rule: string;
  readonly why: string;
  /** Where the rule stands; §2 if absent. */
  readonly source?: string;
  readonly hints?: Readonly<Partial<Record<Symptom, string>>>;
  /** Is set if only one of the rule's functions can cause what the test looks for. */
  readonly origin?: Origin;
  /** The rule's row may give this form another harm. */
  readonly form?: string;
  /** This rule breaks instead if only the right messages arrive, but too few or too many. */
  readonly ifIntact?: Rule;
}

/** The rule with one hint for whatever is seen: of a row that only one mistake breaks. */
export function hinting(rule: Rule, hint: string | undefined): Rule {
  if (hint === undefined) return rule;
  return {...rule, hints: {more: hint, fewer: hint, order: hint, other: hint}};
}

export const NO_QUEUE = 'Raft sends important messages again. A network that keeps messages ' +
  'would flood a returning server with messages from old terms.';

export const ASYNCHRONOUS: Rule = {
  id: 'network-is-asynchronous',
  rule: 'a message must arrive through options.schedule, never while send() is running',
  why: 'On a real network no answer arrives before send() has returned. If one did, the sender ' +
    'would have to handle it in the middle of its own work.',
  hints: {more: 'Does a message with a delay of 0ms go through options.schedule, too?'},
};

export const ARRIVES: Rule = {
  id: 'network-delivers-once',
  rule: 'without faults, every message must arrive exactly once',
  why: 'A new network loses and duplicates nothing, until a test switches these faults on.',
  hints: {
    fewer: 'Does send() call schedule, and does the callback put the message where receive() ' +
      'finds it?',
    more: 'Does receive() also remove the message that it returns?',
  },
};

const ARRIVES_AS_SET: Rule = {
  ...ARRIVES,
  rule: 'a message must arrive once, or twice if it is duplicated',
  why: 'This test checks the contents of messages, so they must arrive first.',
};

export const ANY_JSON: Rule = {
  id: 'network-takes-any-json',
  rule: 'any JSON value is a valid message',
  why: 'Values such as false and 0 carry information too, so the network must deliver them.',
  source: 'harness/raft/messages.ts',
  hints: {fewer: 'How does your code tell "no message" from `false`, `0` or `\'\'`?'},
};

export const IN_ORDER: Rule = {
  id: 'network-keeps-the-order',
  rule: 'messages with the same link and delay must arrive in the order sent',
  why: 'A new network keeps messages in order, until a test switches on reordering or random ' +
    'delays.',
  hints: {order: 'At which end of the list do you add a message, and from which end does ' +
    'receive() take one?'},
};

export const THROWN_AWAY: Rule = {
  id: 'network-keeps-nothing-for-the-absent',
  rule: 'a message that is due while its receiver is away must be dropped, not queued',
  why: NO_QUEUE,
  hints: {more: 'Do you keep anything for a server that has no endpoint yet?'},
};

export const STILL_COMES: Rule = {
  id: 'network-decides-when-due',
  rule: 'the network must check whether the receiver is away when a message is due, not when it ' +
    'is sent',
  why: 'A message can still reach a server that was down when the message was sent.',
  hints: {fewer: 'Is the receiver\'s endpoint looked up in send(), or in the scheduled callback?'},
};

export const FRESH_ENDPOINT: Rule = {
  id: 'network-restart-begins-afresh',
  rule: 'a restart must lose the messages that had arrived but were not yet received',
  why: 'Messages that a server has received but not handled are in its memory, and a crash loses ' +
    'them.',
  hints: {more: 'Does the new endpoint start with the messages of the old one?'},
  ifIntact: ARRIVES,
};

const DEAD_ENDPOINT: Rule = {
  id: 'network-former-endpoint-is-dead',
  rule: 'an endpoint that was replaced must not send or receive',
  why: 'The process that held the endpoint has crashed. If its messages were still sent, one ' +
    'server could vote twice in a term.',
  hints: {more: 'How does an endpoint find out that it has been replaced?'},
};

export const DEAD_RECEIVER: Rule = {
  ...DEAD_ENDPOINT, form: 'receives',
  why: 'The process that held the endpoint has crashed, and its messages are lost with it.',
};

export const DEAD_SENDER: Rule = {
  ...DEAD_ENDPOINT,
  origin: {
    text: 'An endpoint sent that message after it had been replaced.',
    hint: 'Does send() check that its endpoint is still its server\'s current one?',
    functions: ['network.send'],
  },
};

export const CUTS_OUTLIVE: Rule = {
  id: 'network-cuts-outlive-restarts',
  rule: 'links stay as they are when a server restarts',
  why: 'A restart does not repair a cable that is cut.',
};

export const SENT_AS_IT_WAS: Rule = {
  id: 'network-sends-what-it-was',
  rule: 'a message must arrive as it was when it was sent',
  why: 'The sender goes on changing its own objects. A log that grows must not grow in a message ' +
    'that was sent long ago.',
  hints: {other: 'When do you copy the message, and does the copy include the objects inside it?'},
  ifIntact: ARRIVES_AS_SET,
};

export const OWN_COPY: Rule = {
  id: 'network-gives-own-copies',
  rule: 'sender, receivers and debug log must never share a message object',
  why: 'Servers are different machines. If two share one object, one can change the other\'s log ' +
    'without sending anything, and no message explains the failure.',
  hints: {other: 'How many copies do you make: one per send(), or one for everybody who gets the ' +
    'message?'},
  ifIntact: ARRIVES_AS_SET,
};

export const SETTINGS_COPIED: Rule = {
  id: 'network-copies-its-settings',
  rule: 'a control must copy its values, not keep the caller\'s object',
  why: 'A test may reuse one object for several calls. That must not change a control that was ' +
    'set before.',
  hints: {
    other: 'Does the control keep its argument, or a copy of it?',
  },
};

export const CUT: Rule = {
  id: 'network-cuts-links',
  rule: 'a cut link must drop all messages, and every other link must still work',
  why: 'A partition that leaks, or cuts too much, does not test what it claims to.',
  hints: {
    more: 'Does each check of a link use the sender and the receiver, in that order?',
    fewer: 'Does your code cut more links than the call asked for?',
  },
};

export const UNNAMED_IS_ALONE: Rule = {
  ...CUT, id: 'network-leaves-the-unnamed-alone',
  hints: {more: 'What happens to a server that is in no group?'},
};

export const ONE_WAY: Rule = {
  id: 'network-cuts-one-way',
  rule: 'after a one-way cut, the other direction must still work',
  why: 'A server may receive messages while its own are lost: it hears the leader, but the ' +
    'leader believes that it is down.',
  hints: {fewer: 'Is a cut kept for a pair of servers, or for a direction?'},
};

export const CUTS_ADD_UP: Rule = {
  id: 'network-cuts-add-up',
  rule: 'cuts add up until heal() removes them all',
  why: 'A test that cuts off a second server relies on the first one still being cut off.',
  hints: {more: 'Does a new cut remove the earlier ones?'},
};

export const HEALED: Rule = {
  id: 'network-heals',
  rule: 'heal() must restore every link',
  why: 'After heal() a majority must be able to make progress, whatever was cut before.',
  hints: {fewer: 'Does heal() forget every cut, for every server and in both directions?'},
};

export const HEAL_IS_FOR_LINKS: Rule = {
  id: 'network-heals-links-only',
  rule: 'heal() must restore the links, and leave loss, delay, duplication and reordering as ' +
    'they are',
  why: 'Tests heal a partition in a network that is still unreliable.',
};

export const ASKED_TWICE: Rule = {
  id: 'network-asks-twice',
  rule: 'a message must be dropped if, and only if, its link is cut when it is sent or due',
  why: NO_QUEUE,
  hints: {
    more: 'Do you check the link twice: in send(), and in the scheduled callback?',
    fewer: 'Does your code drop a message for any reason other than a link that is cut at one of ' +
      'these two moments?',
  },
};

export const HAS_ARRIVED: Rule = {
  id: 'network-cannot-cut-what-arrived',
  rule: 'cutting a link must not remove a message that has already arrived',
  why: 'Once delivered, a message is in the receiver\'s own memory.',
  hints: {fewer: 'Does receive() check whether a link is cut?'},
};
