/**
 * The rules of controls, time, chance and the debug log that tests hold a network to.
 *
 * Source: harness/raft/network-interface.ts; §2 where none is named.
 * Read next: 05-controls.spec.ts.
 */
import {NO_QUEUE} from './rules';
import type {Rule} from './rules';

const CONTRACT = 'harness/raft/network-interface.ts';

export const REFUSED: Rule = {
  id: 'network-refuses-bad-arguments',
  rule: 'an invalid server, probability or delay must cause a RangeError',
  why: 'Otherwise a mistyped name in a test would cut nothing, and the test would prove nothing.',
  source: CONTRACT,
};

export const REFUSED_CHANGES_NOTHING: Rule = {
  id: 'network-refused-changes-nothing',
  rule: 'a rejected call must not change anything',
  why: 'All checks come before the first change. Otherwise a test goes on in a network that is ' +
    'only half cut.',
  source: CONTRACT,
  hints: {fewer: 'Does your code check everything before the first change?'},
};

export const EXACT: Rule = {
  id: 'network-leaves-nothing-to-chance',
  rule: 'a probability of 0 or 1, or a range with one value, must always give the same result',
  why: 'options.random may return 0, but never 1. Tests that count messages rely on 0 meaning ' +
    'never and 1 meaning always.',
  hints: {
    more: 'How do you compare the random number with the probability: which one must be smaller, ' +
      'and is it < or <=?',
    fewer: 'How do you compare the random number with the probability: which one must be ' +
      'smaller, and is it < or <=?',
    other: 'Which delays are added up for this message?',
  },
};

export const TELLS_THE_LOG: Rule = {
  id: 'network-tells-the-log',
  rule: 'the debug log gets one event for each thing that happens to a message',
  why: 'Once nothing is on its way, sent + duplicated = delivered + lost + cut + away. You will ' +
    'rely on this sum when you debug later labs.',
  source: CONTRACT,
  hints: {
    fewer: 'Which path through send() or the scheduled callback logs no event?',
    more: 'Do you log an event twice, or before it has happened?',
  },
};

export const NO_TIMER: Rule = {
  id: 'network-sets-no-timer',
  rule: 'it may use only options.schedule',
  why: 'A test controls time through schedule: it can stop it, replay it and speed it up. It has ' +
    'no control over a timer that the network sets by itself.',
  source: CONTRACT,
  hints: {more: 'Which line calls setTimeout, setInterval or setImmediate?'},
};

export const REPEATABLE: Rule = {
  id: 'network-repeatable',
  rule: 'the same random numbers must give the same run',
  why: 'A failure can be examined only if it can be repeated. All random numbers come from ' +
    'options.random, so that one seed decides a whole run.',
  source: CONTRACT,
  hints: {other: 'Does your code use Math.random, Date.now or a variable outside the class?'},
};

export const ALL_CHANCE_IS_GIVEN: Rule = {
  id: 'network-takes-its-chance',
  rule: 'different random numbers must give a different run',
  why: 'A network with its own random generator repeats one run forever, and the seeds that ' +
    'later labs try would all be the same.',
  source: CONTRACT,
  hints: {other: 'Which random numbers do not come from options.random?'},
};

export const APART: Rule = {
  id: 'networks-share-nothing',
  rule: 'two networks must not share state',
  why: 'Each test creates its own network. If networks share a variable, one test changes the ' +
    'next.',
  hints: {
    more: 'Is anything kept outside the classes, or in a static field?',
    fewer: 'Is anything kept outside the classes, or in a static field?',
  },
};

export const FROM_THEN_ON: Rule = {
  id: 'network-controls-hold-from-then-on',
  rule: 'a new setting applies only to messages that are sent afterwards',
  why: 'The fate of a message is decided when it is sent.',
  source: CONTRACT,
  hints: {
    fewer: 'Are all random numbers drawn in send(), or some in the scheduled callback?',
    more: 'Are all random numbers drawn in send(), or some in the scheduled callback?',
  },
};

export const LOG_IS_REPLACED: Rule = {
  id: 'network-log-is-replaced',
  rule: 'only the log that was set last gets events, and undefined stops it',
  why: 'A log that cannot be silenced fills the screen of every later test.',
  source: CONTRACT,
};

export const RATE: Rule = {
  id: 'network-draws-for-each-message',
  rule: 'each message needs its own random draw',
  why: 'Tests choose rates at which a cluster still makes progress. With twice the loss, or with ' +
    'long bursts of loss, it may make none. The expected range is so wide that correct code ' +
    'practically never misses it.',
  hints: {
    more: 'How many random numbers do you draw for one message, and how do you compare them with ' +
      'the probability?',
    fewer: 'How many random numbers do you draw for one message, and how do you compare them ' +
      'with the probability?',
  },
};

export const EACH_ON_ITS_OWN: Rule = {
  ...RATE, id: 'network-draws-each-on-its-own',
  hints: {
    fewer: 'Do you draw a random number for each message, or does a counter decide?',
    more: 'Do you draw a random number for each message, or one for several messages?',
  },
};

export const UNIFORM: Rule = {
  id: 'network-delays-are-uniform',
  rule: 'every delay from min to max, inclusive, must be equally likely',
  why: 'Bugs with timeouts often show only with the shortest or the longest delay, so tests need ' +
    'both.',
  source: CONTRACT,
  hints: {
    more: 'How many whole numbers are there from min to max?',
    fewer: 'Does rounding make some of the range rarer than the rest, or leave max out?',
  },
};

export const OWN_DELAY: Rule = {
  id: 'network-copies-have-own-delays',
  rule: 'each copy of a duplicated message has a delay of its own',
  why: 'A copy that arrives much later finds the server in a different state. Raft must cope ' +
    'with that.',
  source: CONTRACT,
  hints: {fewer: 'Is the delay drawn once for the message, or once for each copy?'},
};

export const OVERTAKEN: Rule = {
  id: 'network-reorders',
  rule: 'a message that is held back gets the reordering delay on top of its normal delay',
  why: 'An old request that arrives late looks like one from a leader that was replaced.',
  source: CONTRACT,
  hints: {
    more: 'Do you hold back messages that the random number did not choose?',
    fewer: 'Do you hold a message back for the whole extra delay?',
  },
};

export const ADDS_UP: Rule = {
  id: 'network-log-adds-up',
  rule: 'once nothing is on its way, sent + duplicated = delivered + lost + cut + away',
  why: 'Each copy has exactly one outcome. If the sum is wrong, a message was forgotten, or one ' +
    'came from nowhere.',
  source: CONTRACT,
  hints: {
    more: 'Which path through send() or the scheduled callback logs no event?',
    fewer: 'Which copy is logged with two outcomes? Is a message delivered after it was logged ' +
      'as lost?',
  },
};

export const NOTHING_FROM_NOWHERE: Rule = {
  id: 'network-invents-nothing',
  rule: 'a message arrives unchanged, at the server it was sent to, at most twice',
  why: 'Raft tolerates every fault of a network except one: messages that no server has sent.',
};

export const CUT_AT_SENDING: Rule = {
  id: 'network-cuts-at-sending',
  rule: 'a message sent over a cut link must never arrive',
  why: NO_QUEUE,
  hints: {more: 'Does send() check the link, too?'},
};

export const CALM_AGAIN: Rule = {
  id: 'network-is-calm-again',
  rule: 'once healed and with all faults at 0, the network is as good as new',
  why: 'Every random world ends in a calm phase, in which a cluster must make progress.',
  hints: {fewer: 'Which faults remain after heal(), when all controls are 0 again?'},
};
