/**
 * The titles of mistakes that break the rules of lab 2.
 *
 * Read next: ../mistake-titles.ts, which says how a title is worded.
 */
export const NETWORK_TITLES = {
  'decoders-share-nothing': 'The decoders of different connections affect each other',
  'frames-at-once': 'The decoder does not return a frame as soon as it is complete',
  'frames-come-back-in-order': 'The decoder does not return the frames that the stream holds',
  'frames-cost-no-others': 'The decoder misreads a stream that has an oversize frame in it',
  'frames-have-length-and-json': 'The encoder writes a frame with the wrong length or body',
  'frames-in-any-chunks': 'The decoder misreads a stream that arrives in chunks',
  'frames-keep-their-bytes': 'A frame changes when the next one is encoded',
  'frames-own-their-memory': 'The decoder misreads a frame when the caller reuses a chunk',
  'frames-refuse-what-is-no-json':
    'The encoder does not throw a TypeError for a value that is not JSON',
  'frames-too-long-are-not-kept': 'The decoder keeps an oversize frame in memory',
  'frames-too-long-are-refused-at-once':
    'The decoder reports an oversize frame late, twice or never',
  'network-asks-twice': 'The network mishandles a message in flight when a link is cut or heals',
  'network-cannot-cut-what-arrived': 'A cut affects a message that has already arrived',
  'network-controls-hold-from-then-on': 'A new network setting affects the wrong messages',
  'network-copies-have-own-delays':
    'The copies of a duplicated message do not get independent delays',
  'network-copies-its-settings': 'A network setting changes when the caller modifies its object',
  'network-cuts-add-up': 'The network does not combine several cuts correctly',
  'network-cuts-at-sending': 'The network delivers a message that was sent over a cut link',
  'network-cuts-links': 'The network cuts the wrong set of links',
  'network-cuts-one-way': 'A one-way cut does not block exactly one direction',
  'network-cuts-outlive-restarts': 'A restart changes which links are cut',
  'network-decides-when-due':
    'The network mishandles a message whose receiver starts in the meantime',
  'network-delays-are-uniform': 'The network does not spread delays evenly over their range',
  'network-delivers-once': 'A network without faults does not deliver each message exactly once',
  'network-draws-each-on-its-own': 'The network\'s faults are not independent of each other',
  'network-draws-for-each-message': 'The network loses or duplicates messages at the wrong rate',
  'network-former-endpoint-is-dead': 'An endpoint still sends or receives after it was replaced',
  'network-gives-own-copies': 'The network shares one message object between its users',
  'network-hands-out-json': 'The network or the decoder returns a value that is not plain JSON',
  'network-heals': 'The network does not restore every link when it heals',
  'network-heals-links-only': 'The network changes more than its links when it heals',
  'network-invents-nothing': 'The network delivers a message that was not sent, or too many copies',
  'network-is-asynchronous': 'The network delivers a message before it is due',
  'network-is-calm-again': 'The network stays faulty after all faults are switched off',
  'network-keeps-nothing-for-the-absent': 'The network keeps messages for a server that is away',
  'network-keeps-the-order': 'A network without faults does not deliver messages in the order sent',
  'network-leaves-nothing-to-chance':
    'The network mishandles a probability of zero or one, or a fixed delay',
  'network-leaves-the-unnamed-alone': 'A partition mishandles a server that is in no group',
  'network-log-adds-up': 'The events in the network\'s debug log do not add up',
  'network-log-is-replaced': 'The network\'s events do not go to the debug log that was set last',
  'network-refused-changes-nothing': 'The network changes during a call that it rejects',
  'network-refuses-bad-arguments':
    'The network does not throw a RangeError for an invalid argument',
  'network-reorders': 'The network holds back messages at the wrong rate or for a wrong time',
  'network-repeatable': 'The network behaves differently with the same random numbers',
  'network-restart-begins-afresh': 'A restarted server does not begin with an empty inbox',
  'network-sends-what-it-was': 'A message changes after it was sent',
  'network-sets-no-timer': 'The network sets a timer of its own',
  'network-takes-any-json': 'The network does not deliver every JSON value intact',
  'network-takes-its-chance': 'The network behaves the same with different random numbers',
  'network-tells-the-log': 'The network\'s debug log has missing, extra or wrong events',
  'network-throws-nothing': 'The network or the framing code throws an error on a valid call',
  'networks-share-nothing': 'Two separate networks affect each other',
};
