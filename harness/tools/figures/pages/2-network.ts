/** The figures of lab 2's chapter. */
import {element} from '../../../feedback/picture/shapes';
import type {Markup} from '../../../feedback/report/markup';
import type {Figure} from '../figure';
import {arrow, box, frame, label, line} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/2-network/chapter.md';

function opening(followers: string): string {
  return `# The servers start with empty logs.
    appoint S1 leader of term 1
    submit tea=3 to S1
    S1 sends AppendEntries
    ${exchanges('S1', followers)}
    # S1 leads, and every server has tea=3.`;
}

const STREAM = '00 00 00 03 22 61 22 00 00 00 03 22 62 22'.split(' ');
const BYTE_PX = 32;

function byteEdge(position: number): number {
  return 16 + position * BYTE_PX;
}

/** Returns the place of a box that spans the bytes from `start` to just before `end`. */
function span(start: number, end: number, y: number): Parameters<typeof box>[1] {
  return {x: byteEdge(start) + 1, y, width: (end - start) * BYTE_PX - 2, height: 30};
}

/** The corner of one part of the time diagram. */
interface Corner {
  readonly x: number;
  readonly y: number;
}

const SILENCE = {width: 216, height: 196};
const SENDER_X = 76;
const RECEIVER_X = 176;
const SENT_Y = 66;
const TIMEOUT_Y = 166;
const END_Y = 186;

function moveTo({x, y}: Corner, shapes: readonly Markup[]): Markup {
  return element('g', {transform: `translate(${x} ${y})`}, ...shapes);
}

/** Draws what all four silences share: a title, the names, and the time line of S1. */
function silence(title: string, follower: string): Markup[] {
  return [
    frame(title, {x: 0, y: 0, ...SILENCE}),
    label('S1', {x: SENDER_X, y: 42}, 'strong middle'),
    label(follower, {x: RECEIVER_X, y: 42}, 'strong middle'),
    line([SENDER_X, 54], [SENDER_X, END_Y]),
    label('sends', {x: 8, y: SENT_Y}, 'soft'),
    label('timeout', {x: 8, y: TIMEOUT_Y}, 'soft'),
    line([SENDER_X - 4, TIMEOUT_Y], [SENDER_X + 4, TIMEOUT_Y]),
  ];
}

function receiverUntil(y: number): Markup {
  return line([RECEIVER_X, 54], [RECEIVER_X, y]);
}

function cross(x: number, y: number): Markup {
  return label('✕', {x, y}, 'was middle');
}

export const figures: readonly Figure[] = [{
  name: 'send-once',
  story: `lab 5, 3 servers
    the servers are the model
    ${opening('S2 S3')}
    submit pie=5 to S1
    # Ana sets pie=5. S1 sends it to S2 and S3.
    S1 and S2 exchange messages
    lose S1 → S3 AppendEntries
    # S2 gets its copy. The message to S3 is lost, and nobody is told.`,
  view: 'both',
  notes: {S1: 'sent pie=5 to both, and saw no error', S3: 'does not know that it missed anything'},
  shows: run => run.holders('pie=5') === 'S1 S2' && run.messages.length === 0,
}, {
  name: 'silences-in-time',
  width: 460,
  height: 420,
  shapes: [
    moveTo({x: 10, y: 10}, [
      ...silence('The request is lost', 'S2'),
      receiverUntil(END_Y),
      arrow([SENDER_X, SENT_Y], [128, 83]),
      cross(138, 86),
    ]),
    moveTo({x: 234, y: 10}, [
      ...silence('The answer is lost', 'S3'),
      receiverUntil(END_Y),
      arrow([SENDER_X, SENT_Y], [RECEIVER_X - 2, 98]),
      arrow([RECEIVER_X, 108], [116, 126]),
      cross(106, 129),
    ]),
    moveTo({x: 10, y: 214}, [
      ...silence('The receiver crashes', 'S4'),
      receiverUntil(74),
      cross(RECEIVER_X, 80),
      arrow([SENDER_X, SENT_Y], [RECEIVER_X - 2, 108]),
      label('down', {x: RECEIVER_X, y: 128}, 'was middle'),
    ]),
    moveTo({x: 234, y: 214}, [
      ...silence('The request is slow', 'S5'),
      receiverUntil(END_Y),
      arrow([SENDER_X, SENT_Y], [140, TIMEOUT_Y]),
      label('?', {x: 149, y: TIMEOUT_Y + 11}, 'note middle'),
    ]),
  ],
}, {
  name: 'four-silences',
  story: `lab 5, 5 servers
    the servers are the model
    ${opening('S2 S3 S4 S5')}
    submit pie=5 to S1
    # Ana sets pie=5. S1 sends it to four followers.
    lose S1 → S2 AppendEntries
    # The request to S2 is lost.
    S1 → S3 AppendEntries
    lose S3 → S1 AppendEntriesResults
    # S3 stores the entry, but its answer is lost.
    crash S4
    lose S1 → S4 AppendEntries
    # S4 crashes, and the request to S5 is slow. S1 has no answer from anyone.
    crash S1
    # S1 crashes. Its request to S5 is still on its way.
    S1 → S5 AppendEntries
    # The request arrives, and S5 stores pie=5.`,
  at: 'no answer from anyone',
  view: 'logs',
  notes: {
    S1: 'has no answer from anyone',
    S2: 'the request was lost',
    S3: 'the answer was lost',
    S4: 'has crashed',
    S5: 'the request is still on its way',
  },
  shows: run => run.holders('pie=5') === 'S1 S3' && run.messages.length === 1 &&
    run.messages.every(message => message.startsWith('S1 → S5')),
  prediction: {
    choices: {
      A: run => run.log('S5') === 'tea=3' && run.messages.length === 0,
      B: run => run.log('S5') === 'tea=3' && run.messages.length > 0,
      C: run => run.log('S5') === 'tea=3 pie=5',
    },
    notes: {S1: 'is down', S5: 'stores pie=5, and answers S1'},
  },
}, {
  name: 'arrival-order',
  story: `lab 3, 3 servers
    ${opening('S2 S3')}
    submit pie=5 to S1
    S1 sends AppendEntries
    S1 → S2 AppendEntries t1 prev 1/1 [2/1]
    S1 sends AppendEntries
    # Ana sets pie=5, and S2 stores it. S1 has no answer yet, and sends the request again.
    S2 → S1 AppendEntriesResults
    submit pie=6 to S1
    S1 sends AppendEntries
    S1 → S2 AppendEntries t1 prev 2/1 [3/1]
    # The second copy is slow. Meanwhile Ben sets pie=6, and S2 stores that.
    S1 → S2 AppendEntries t1 prev 1/1 [2/1]
    # The second copy arrives. S2 adds it at the end, and so brings back the old price.`,
  flaw: 'a follower appends entries as they arrive',
  mistake: {
    file: 'log.ts',
    edits: [
      {find: 'entries.slice(offset).map(frozenCopy)', replace: 'entries.map(frozenCopy)'},
      {find: 'this.entries.length = position;', replace: ''},
    ],
  },
  view: 'logs',
  notes: {S1: 'pie costs 6', S2: 'pie costs 5 again'},
  shows: run => run.log('S1') === 'tea=3 pie=5 pie=6' &&
    run.log('S2') === 'tea=3 pie=5 pie=6 pie=5',
}, {
  name: 'partition',
  story: `lab 5, 3 servers
    the servers are the model
    ${opening('S2 S3')}
    cut S1 and S2
    cut S1 and S3
    # The network splits. S1 is alone on its side.
    S2 stands for election
    S2 and S3 exchange messages
    lose all messages
    # S2 and S3 hear nothing from S1, and elect S2 for term 2.
    submit pie=5 to S1
    # Ana sends pie=5 to S1. It still takes itself for the leader, and adds the entry to its log.`,
  at: 'The network splits',
  view: 'logs',
  notes: {S1: 'cut off from S2 and S3'},
  shows: run => run.leaders === 'S1' && run.holders('tea=3') === 'S1 S2 S3',
  prediction: {
    choices: {
      A: run => run.leaders === 'S1 S2' && run.holders('pie=5') === 'S1' &&
        run.state('S1').commitIndex < 2,
      B: run => run.leaders === 'S2' && run.holders('pie=5') === '',
      C: run => run.leaders === 'S1 S2' && run.holders('pie=5') === '',
      D: run => run.state('S1').commitIndex === 2,
    },
    notes: {S1: 'adds pie=5, and cannot copy it', S2: 'leads term 2'},
  },
}, {
  name: 'frames',
  width: 480,
  height: 250,
  shapes: [
    label('The sender writes two frames.', {x: 17, y: 22}, 'strong'),
    box('length 3', span(0, 4, 38), 1),
    box('"a"', span(4, 7, 38), 1),
    box('length 3', span(7, 11, 38), 2),
    box('"b"', span(11, 14, 38), 2),
    ...STREAM.map((byte, n) => box(byte, span(n, n + 1, 74), n < 7 ? 1 : 2)),
    label('The receiver gets three chunks.', {x: 17, y: 136}, 'strong'),
    box('2 bytes', span(0, 2, 152)),
    box('7 bytes', span(2, 9, 152)),
    box('5 bytes', span(9, 14, 152)),
    label('nothing\nyet', {x: byteEdge(1), y: 210}, 'note middle'),
    label('completes "a", and has\nhalf of the next length', {x: byteEdge(5.5), y: 210},
      'note middle'),
    label('completes "b"', {x: byteEdge(11.5), y: 202}, 'note middle'),
  ],
}];
