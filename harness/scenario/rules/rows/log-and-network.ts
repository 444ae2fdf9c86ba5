/**
 * The rules that labs 1 and 2 check.
 *
 * Read next: ../row.ts, which explains the columns.
 */
import {userOf} from '../../../world/lab-failure';
import type {RuleCase, RuleRows} from '../row';

const CUTTING = ['network.cutOff', 'network.partition', 'network.cutOneWay', 'network.send'];
const SEND_AND_RECEIVE = ['network.send', 'network.receive'];
const ONLY_ERRORS: readonly RuleCase[] = [
  {
    form: /^errors$/, harm: 'nothing',
    when: 'all messages come out, and only an error is reported wrongly',
  },
];
const AT_THE_LIMIT: RuleCase = {
  form: /^limit$/, harm: 'progress',
  when: 'only a frame at the size limit is refused, as oversize',
};
const ONLY_LOST: RuleCase = {
  form: /^lost$/, harm: 'progress',
  when: 'whole messages are only missing, as if the network had lost them',
};
const ONLY_REFUSED: RuleCase = {
  form: /^refused$/, harm: 'progress', when: 'whole messages are only refused with an error',
};
const ONLY_DROPPED = [...ONLY_ERRORS, ONLY_LOST, ONLY_REFUSED];
const PAST_THE_END: RuleCase = {
  form: /^past the end$/, harm: 'progress',
  when: 'entriesFrom only returns undefined in place of an empty array',
};

export const LOG_AND_NETWORK_RULES = {
  'all-entries-are-added': {
    title: 'The log adds only some of a request\'s entries',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'answers-follow-from-entries': {
    title: 'The log gives an answer that contradicts its own entries',
    isBroad: true,
    harm: 'data',
    cases: [
      {form: /^termAt\(0\)$/, harm: 'progress', when: 'only the answer to termAt(0) is wrong'},
      PAST_THE_END,
    ],
  },
  'conflict-cuts-the-rest': {
    title: 'The log keeps old entries that follow a conflict',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'consistency-check': {
    title: 'The log gives the wrong answer in the consistency check',
    isBroad: true,
    harm: 'data', functions: ['log.appendEntries'],
    cases: [
      {
        found: /^(?:refused|undefined)$/, harm: 'progress',
        when: 'the log refuses a matching request, or returns nothing',
      },
    ],
  },
  'entries-are-added-once': {
    title: 'The log adds entries that it already has',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'entries-are-stored-as-they-came': {
    title: 'The log alters an entry that it stores',
    harm: 'data',
    functions: ['log.append', 'log.appendEntries', userOf('log', 'freeze')],
  },
  'entries-from-is-an-array': {
    title: 'The log does not return its entries as a plain array',
    harm: 'data', cases: [PAST_THE_END],
  },
  'entries-have-two-fields': {
    title: 'The log adds an extra field to an entry',
    harm: 'nothing', functions: ['log.append', 'log.appendEntries'],
  },
  'keeps-a-key-named-proto': {
    title: 'A copy of a value loses a key that JavaScript treats specially',
    harm: 'progress',
  },
  'leader-wins-a-conflict': {
    title: 'The log keeps its own entry in a conflict with the leader\'s',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'log-changes-by-its-methods': {
    title: 'The log changes when a caller modifies an object outside it',
    harm: 'data',
    functions: ['log.append', 'log.appendEntries', userOf('log', 'freeze')],
  },
  'log-gives-the-right-answer': {
    title: 'A method of the log returns the wrong value',
    isBroad: true,
    harm: 'data',
  },
  'log-has-no-hole': {
    title: 'The log has a gap between its entries',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'log-holds-what-it-must': {
    title: 'The log holds the wrong entries after a change',
    harm: 'data', functions: ['log.appendEntries', 'log.append'],
  },
  'log-names-bad-arguments': {
    title: 'The log throws something that is not an Error',
    harm: 'nothing',
  },
  'log-refuses-bad-arguments': {
    title: 'The log accepts an invalid argument',
    harm: 'progress', functions: [userOf('log', 'throw')],
    cases: [{form: /index$/i, harm: 'nothing', when: 'the argument is an index'}],
  },
  'log-throws-nothing': {
    title: 'The log throws an error on a valid call',
    harm: 'progress',
    cases: [{
      form: /^TypeError (lastTerm|termAt|append)/,
      hint: 'Do you read a missing entry? array[-1] is undefined, and [] counts as true.',
    }],
  },
  'logs-share-nothing': {
    title: 'Different logs share their entries',
    harm: 'data',
  },
  'methods-of-the-log-agree': {
    title: 'The log\'s methods disagree about its entries',
    harm: 'data',
  },
  'new-entries-are-added': {
    title: 'The log accepts a request but adds none of its new entries',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'only-a-conflict-cuts': {
    title: 'The log loses entries that are not in conflict',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'quick-answers-in-a-long-log': {
    title: 'The log gets too slow when it is long',
    harm: 'progress',
  },
  'refusal-changes-nothing': {
    title: 'The log changes during a call that it refuses',
    harm: 'data', functions: ['log.appendEntries'],
  },
  'returned-arrays-are-the-callers': {
    title: 'The log changes an array that it has already returned',
    harm: 'data', functions: ['log.entriesFrom'],
  },
  'takes-a-long-request': {
    title: 'The log fails on a request with very many entries',
    harm: 'progress', functions: ['log.appendEntries'],
  },
  'tests-accept-correct-logs': {
    title: 'The student\'s tests fail on a correct log',
    harm: 'nothing',
  },
  'tests-accept-correct-logs-again': {
    title: 'The student\'s tests do not finish on a correct log',
    harm: 'nothing',
  },
  'tests-find-any-broken-log': {
    title: 'The student\'s tests catch none of the broken logs',
    harm: 'nothing',
  },
  'tests-find-broken-logs': {
    title: 'The student\'s tests miss a broken log',
    harm: 'nothing',
  },
  'decoders-share-nothing': {
    title: 'The decoders of different connections affect each other',
    harm: 'data', functions: ['framing.push'],
  },
  'frames-at-once': {
    title: 'The decoder does not return a frame as soon as it is complete',
    harm: 'progress', functions: ['framing.push'],
  },
  'frames-come-back-in-order': {
    title: 'The decoder does not return the frames that the stream holds',
    harm: 'data', functions: ['framing.push'], cases: [...ONLY_DROPPED, AT_THE_LIMIT],
  },
  'frames-cost-no-others': {
    title: 'The decoder misreads a stream that has an oversize frame in it',
    harm: 'data',
    functions: ['framing.push', userOf('framing', 'frameBytesMax')],
    cases: [...ONLY_DROPPED, AT_THE_LIMIT],
  },
  'frames-have-length-and-json': {
    title: 'The encoder writes a frame with the wrong length or body',
    harm: 'progress', functions: ['framing.encodeFrame'],
  },
  'frames-in-any-chunks': {
    title: 'The decoder misreads a stream that arrives in chunks',
    harm: 'data', functions: ['framing.push'], cases: ONLY_DROPPED,
  },
  'frames-keep-their-bytes': {
    title: 'A frame changes when the next one is encoded',
    harm: 'data',
  },
  'frames-own-their-memory': {
    title: 'The decoder misreads a frame when the caller reuses a chunk',
    harm: 'data', functions: ['framing.push'],
  },
  'frames-refuse-what-is-no-json': {
    title: 'The encoder does not throw a TypeError for a value that is not JSON',
    harm: 'nothing', functions: ['framing.encodeFrame'],
  },
  'frames-too-long-are-not-kept': {
    title: 'The decoder keeps an oversize frame in memory',
    harm: 'progress',
    functions: ['framing.push', userOf('framing', 'frameBytesMax')],
  },
  'frames-too-long-are-refused-at-once': {
    title: 'The decoder reports an oversize frame late, twice or never',
    harm: 'progress',
    functions: ['framing.push', userOf('framing', 'frameBytesMax')],
  },
  'network-asks-twice': {
    title: 'The network mishandles a message in flight when a link is cut or heals',
    harm: 'progress', functions: ['network.send'],
  },
  'network-cannot-cut-what-arrived': {
    title: 'A cut affects a message that has already arrived',
    harm: 'progress',
  },
  'network-controls-hold-from-then-on': {
    title: 'A new network setting affects the wrong messages',
    harm: 'progress',
  },
  'network-copies-have-own-delays': {
    title: 'The copies of a duplicated message do not get independent delays',
    harm: 'nothing', functions: ['network.send'],
  },
  'network-copies-its-settings': {
    title: 'A network setting changes when the caller modifies its object',
    harm: 'nothing',
    functions: ['network.setDelay', 'network.setReordering'],
  },
  'network-cuts-add-up': {
    title: 'The network does not combine several cuts correctly',
    harm: 'progress', functions: CUTTING,
  },
  'network-cuts-at-sending': {
    title: 'The network delivers a message that was sent over a cut link',
    harm: 'progress', functions: ['network.send'],
  },
  'network-cuts-links': {
    title: 'The network cuts the wrong set of links',
    harm: 'progress', functions: CUTTING,
  },
  'network-cuts-one-way': {
    title: 'A one-way cut does not block exactly one direction',
    harm: 'progress', functions: CUTTING,
  },
  'network-cuts-outlive-restarts': {
    title: 'A restart changes which links are cut',
    harm: 'progress', functions: CUTTING,
  },
  'network-decides-when-due': {
    title: 'The network mishandles a message whose receiver starts in the meantime',
    harm: 'progress', functions: ['network.send'],
  },
  'network-delays-are-uniform': {
    title: 'The network does not spread delays evenly over their range',
    harm: 'nothing',
    functions: ['network.send', userOf('network', 'delayMsMax')],
  },
  'network-delivers-once': {
    title: 'A network without faults does not deliver each message exactly once',
    harm: 'progress', functions: SEND_AND_RECEIVE,
  },
  'network-draws-each-on-its-own': {
    title: 'The network\'s faults are not independent of each other',
    harm: 'progress', functions: ['network.send'],
  },
  'network-draws-for-each-message': {
    title: 'The network loses or duplicates messages at the wrong rate',
    harm: 'progress', functions: ['network.send'],
  },
  'network-former-endpoint-is-dead': {
    title: 'An endpoint still sends or receives after it was replaced',
    harm: 'data',
    cases: [{form: /^receives$/, harm: 'progress', when: 'the old endpoint only receives'}],
    functions: ['network.createEndpoint', 'network.receive', 'network.send'],
  },
  'network-gives-own-copies': {
    title: 'The network shares one message object between its users',
    harm: 'data', functions: SEND_AND_RECEIVE,
  },
  'network-hands-out-json': {
    title: 'The network or the decoder returns a value that is not plain JSON',
    harm: 'progress', functions: SEND_AND_RECEIVE,
  },
  'network-heals': {
    title: 'The network does not restore every link when it heals',
    harm: 'progress', functions: ['network.heal'],
  },
  'network-heals-links-only': {
    title: 'The network changes more than its links when it heals',
    harm: 'progress', functions: ['network.heal'],
  },
  'network-invents-nothing': {
    title: 'The network delivers a message that was not sent, or too many copies',
    harm: 'data', functions: SEND_AND_RECEIVE,
  },
  'network-is-asynchronous': {
    title: 'The network delivers a message before it is due',
    harm: 'progress', functions: SEND_AND_RECEIVE,
  },
  'network-is-calm-again': {
    title: 'The network stays faulty after all faults are switched off',
    harm: 'progress',
  },
  'network-keeps-nothing-for-the-absent': {
    title: 'The network keeps messages for a server that is away',
    harm: 'progress', functions: ['network.send'],
  },
  'network-keeps-the-order': {
    title: 'A network without faults does not deliver messages in the order sent',
    harm: 'progress', functions: SEND_AND_RECEIVE,
  },
  'network-leaves-nothing-to-chance': {
    title: 'The network mishandles a probability of zero or one, or a fixed delay',
    harm: 'progress',
  },
  'network-leaves-the-unnamed-alone': {
    title: 'A partition mishandles a server that is in no group',
    harm: 'progress', functions: CUTTING,
  },
  'network-log-adds-up': {
    title: 'The events in the network\'s debug log do not add up',
    harm: 'nothing', functions: ['network.send'],
  },
  'network-log-is-replaced': {
    title: 'The network\'s events do not go to the debug log that was set last',
    harm: 'nothing',
  },
  'network-refused-changes-nothing': {
    title: 'The network changes during a call that it rejects',
    harm: 'progress',
  },
  'network-refuses-bad-arguments': {
    title: 'The network does not throw a RangeError for an invalid argument',
    harm: 'nothing',
  },
  'network-reorders': {
    title: 'The network holds back messages at the wrong rate or for a wrong time',
    harm: 'progress', functions: ['network.send'],
  },
  'network-repeatable': {
    title: 'The network behaves differently with the same random numbers',
    harm: 'progress',
  },
  'network-restart-begins-afresh': {
    title: 'A restarted server does not begin with an empty inbox',
    harm: 'progress',
    functions: ['network.createEndpoint', 'network.receive', 'network.send'],
  },
  'network-sends-what-it-was': {
    title: 'A message changes after it was sent',
    harm: 'data', functions: SEND_AND_RECEIVE,
  },
  'network-sets-no-timer': {
    title: 'The network sets a timer of its own',
    harm: 'progress',
  },
  'network-takes-any-json': {
    title: 'The network does not deliver every JSON value intact',
    harm: 'progress', functions: SEND_AND_RECEIVE,
  },
  'network-takes-its-chance': {
    title: 'The network behaves the same with different random numbers',
    harm: 'progress', functions: ['network.send'],
  },
  'network-tells-the-log': {
    title: 'The network\'s debug log has missing, extra or wrong events',
    harm: 'nothing', functions: ['network.send'],
  },
  'network-throws-nothing': {
    title: 'The network or the framing code throws an error on a valid call',
    harm: 'progress',
  },
  'networks-share-nothing': {
    title: 'Two separate networks affect each other',
    harm: 'progress',
  },
} satisfies RuleRows;
