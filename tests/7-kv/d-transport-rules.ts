/**
 * The rules of a transport: the claim, why it matters, what to ask oneself.
 *
 * Source: skeleton/transport.ts.
 */
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import type {Rule} from './d-rule';

export const ARRIVES: Rule = {
  id: 'transport-delivers-once-in-order',
  rule: 'on working connections, every message must arrive once, in the order sent',
  why: 'A network may lose messages (§2), but only when something is wrong with it.',
  hint: 'What happens to a message while its connection is being opened? Is it written after ' +
    'the introduction? Does the receiver deliver every frame after the first?',
};

export const ANY_PIECES: Rule = {
  id: 'transport-reads-any-pieces',
  rule: 'the same messages must come out, no matter how the bytes are split',
  why: 'A connection carries bytes. A chunk may hold half a message, or three and the beginning ' +
    'of a fourth.',
  hint: 'Does each connection keep one FrameDecoder for all its chunks? Does your code handle ' +
    'every frame that push() returns?',
};

export const COSTS_ITSELF: Rule = {
  id: 'transport-skips-bad-frames',
  rule: 'an invalid frame must be skipped, and the frames after it must still be read',
  why: 'A buggy sender may sometimes send a bad frame. If that closes a connection or stops a ' +
    'server, the bug spreads to healthy servers.',
  hint: 'What does the loop over the frames do with one that has an `error`?',
  functions: [userOf('transport', 'deliver'), userOf('transport', 'onBytes')],
};

export const INTRODUCED: Rule = {
  id: 'transport-knows-who-speaks',
  rule: 'a connection must be closed unless its first frame names another server as the sender',
  why: 'Raft counts votes by who sent them. Messages from an unknown sender, or from a server ' +
    'outside this cluster, must not count.',
  hint: 'Do you check that the first frame names a server of this cluster, and not this server ' +
    'itself?',
  ifOnlyLost: {
    ...ARRIVES,
    hint: 'S1 was right to deliver nothing from the first connection. Does it still read the ' +
      'next one, which begins with a valid introduction?',
  },
};

export const HEARD_AFTER_REFUSAL: Rule = {
  ...INTRODUCED,
  hint: 'S1 was right to close that connection. Does your code also drop the frames that arrived ' +
    'in the same chunk as the bad introduction? Does it leave other connections alone?',
};

export const NOT_CLOSED: Rule = {
  ...INTRODUCED,
  form: 'left open',
  why: 'Nothing on that connection will ever count. While it stays open, it takes up a socket, ' +
    'and its sender does not notice that nobody listens.',
  hint: 'S1 was right to deliver nothing from that connection. Does that path also close it?',
  functions: [userOf('transport', 'onBytes')],
};

export const BY_CONNECTION: Rule = {
  id: 'transport-keeps-connections-apart',
  rule: 'each connection has its own bytes and its own sender',
  why: 'Two servers may send at the same time. Mixing up their bytes breaks frames, and mixing ' +
    'up their names credits votes to the wrong server.',
  hint: 'Which of your variables belong to one connection?',
  ifOnlyLost: {
    ...ARRIVES,
    hint: 'Several connections are open at once here. Does your code read all of them? Which of ' +
      'your variables belong to one connection?',
  },
};

export const ON_THE_WIRE: Rule = {
  id: 'transport-speaks-the-format',
  rule: 'a connection that S1 opens carries {from: "S1"} and then S1\'s messages, each in a frame',
  why: 'The other end may run somebody else\'s code, which knows this format and nothing else.',
  source: 'harness/raft/runtime-interfaces.ts',
  hint: 'When sockets.connect has resolved, do you write the introduction first, then each ' +
    'message that waited, and only then new ones?',
  functions: [userOf('transport', 'connect'), 'transport.send'],
};

export const WRONG_INTRODUCTION: Omit<Origin, 'text'> = {
  hint: 'Which name does your code put into the introduction: that of the server that opens the ' +
    'connection, or that of the other one? Is the name in a field called `from`?',
  functions: [userOf('transport', 'connect'), 'transport.send'],
};

export const NO_INTRODUCTION: Omit<Origin, 'text'> = {
  hint: 'When sockets.connect has resolved, do you write the introduction before any message?',
  functions: WRONG_INTRODUCTION.functions,
};

export const ONE_WAY: Rule = {
  id: 'transport-speaks-one-way',
  rule: 'only the server that opened a connection may write to it',
  why: 'The other end may run somebody else\'s code, which never reads from a connection that it ' +
    'has opened.',
  source: 'harness/raft/runtime-interfaces.ts',
  hint: 'Which connection does send() take, if the other server has opened one, too?',
};

export const ONE_CONNECTION: Rule = {
  id: 'transport-one-connection',
  rule: 'one connection carries all messages from one server to another',
  why: 'Opening a connection takes a round trip before the first byte is sent. Also, messages on ' +
    'different connections may arrive out of order.',
  hint: 'When does send() open a connection, and when does it use the one that it has?',
};

/** The states of the first connection when a second one is opened. */
export const OPENED_AGAIN = {
  opening: {
    hint: 'sockets.connect may take longer than reconnectMs. Do you record that an attempt is ' +
      'under way before you wait for it? Does send() check that?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  open: {
    hint: 'When sockets.connect resolves, do you store the connection for that server? Does ' +
      'send() look for it in the same place, before it opens one? Does it return once it has ' +
      'written the message?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  closed: {
    hint: 'Where does your code close a connection that it has opened? It should stay open for ' +
      'all later messages.',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

export const PACED: Rule = {
  id: 'transport-pauses',
  rule: 'attempts to reach the same server must be at least reconnectMs apart',
  why: 'A leader sends twenty heartbeats a second to a server that is down. Without a pause each ' +
    'of them opens a connection, which costs work at both ends.',
};

export const NO_PAUSE: Omit<Origin, 'text'> = {
  hint: 'Do you record the time of each attempt, and keep it when the attempt fails or the ' +
    'connection ends? Before the next one, do you compare the time since then, on the same ' +
    'clock, with reconnectMs?',
  functions: [userOf('transport', 'reconnectMs'), 'transport.send', userOf('transport', 'connect')],
};

export const REACHED_AGAIN: Rule = {
  id: 'transport-tries-again',
  rule: 'when the pause is over, the next message must trigger a new attempt',
  why: 'A server that was restarted must hear from the others, or it never rejoins the cluster.',
  hint: 'What do you remember of a connection that failed or ended, and which code clears it?',
};

/** The ways in which a server that is back is not reached, by how the last attempt went. */
export const NOT_REACHED = {
  failed: {
    text: 'It failed, and no other attempt followed.',
    hint: 'When sockets.connect rejects, do you clear everything that says a connection is being ' +
      'opened, so that a message after the pause tries again? Does the pause count from the ' +
      'last attempt, and not from the last message? Do both times come from the same clock?',
    functions: [
      userOf('transport', 'connect'), userOf('transport', 'reconnectMs'), 'transport.send',
    ],
  },
  failedAgain: {
    text: 'It failed, and no other attempt followed. After earlier failures it had tried again.',
    hint: 'What grows with each failed attempt: a count, a pause, or the bytes that wait? Can ' +
      'that prevent the next attempt?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  ended: {
    text: 'That connection opened and then ended, and no other attempt followed.',
    hint: 'Does a connection from sockets.connect get an onClose listener? Does that clear ' +
      'everything that keeps the next message from opening a new one? Does the pause count from ' +
      'the last attempt, and not from the last message?',
    functions: [
      userOf('transport', 'connect'), userOf('transport', 'reconnectMs'), 'transport.send',
    ],
  },
  inVain: {
    text: 'The other server was up at that time.',
    hint: 'Does a new connection start from scratch, with an introduction and no bytes counted ' +
      'as waiting? Do later messages use it? Does the receiver accept a sender a second time?',
    functions: ['transport.send', userOf('transport', 'connect'), userOf('transport', 'onBytes')],
  },
} as const satisfies Record<string, Origin>;

export const OPENS: Rule = {
  id: 'transport-opens-by-a-message',
  rule: 'if there is no connection, the transport must open one and then send the message',
  why: 'A server that was away for a long time needs one message to catch up. If the message ' +
    'that opens the connection is always lost, the server waits until the next one.',
  hint: 'When send() has to open a connection, does it keep the message, and write it once the ' +
    'connection is open?',
};

/** The things that a new connection may carry in place of the message that opened it. */
export const NOT_WRITTEN = {
  nothing: {
    hint: 'When sockets.connect resolves, do you write the introduction and the messages that ' +
      'waited, even if earlier attempts have failed?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  introduction: {
    hint: 'If you count the bytes that wait for a connection, does the count begin at 0 again ' +
      'after a failed attempt? Do you also keep the message that made send() open the connection?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  oldMessages: {
    hint: 'When sockets.connect rejects, do you throw away the messages that waited? Otherwise ' +
      'they use up queuedBytesMax, and new messages find no room.',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

export const THROWN_AWAY: Rule = {
  id: 'transport-keeps-nothing-for-the-absent',
  rule: 'no messages may be kept for a server that is away',
  why: 'Raft sends important messages again. Messages that are kept are out of date when they ' +
    'arrive, and until then they fill the memory of the sender.',
  hint: 'Do you throw away the messages that waited when sockets.connect rejects, and those that ' +
    'come during the pause?',
};

export const BOUNDED_WHILE_OPENING: Rule = {
  ...THROWN_AWAY,
  rule: 'queuedBytesMax also limits the messages that wait while a connection is being opened',
  why: 'Opening a connection can take a long time. Without a limit, the messages that wait for ' +
    'it fill the memory of the sender.',
  hint: 'Do you add the length in bytes of each waiting frame to a total, and compare that total ' +
    'with queuedBytesMax before you keep another? Once the connection is open, do you compare ' +
    'connection.bytesQueued instead?',
  functions: [userOf('transport', 'queuedBytesMax'), 'transport.send'],
};

export const BOUNDED: Rule = {
  id: 'transport-bounds-its-queue',
  rule: 'no message is written while more than queuedBytesMax are queued',
  why: 'A server that does not read is as good as down, but its connection stays open. Whatever ' +
    'is written to it stays in the memory of the writer.',
  hint: 'Do you compare connection.bytesQueued with queuedBytesMax before each write?',
};

export const WRITES_AGAIN: Rule = {
  ...BOUNDED,
  rule: 'messages must be written again once bytesQueued is back within queuedBytesMax',
  hint: 'connection.bytesQueued falls when the other server reads. Does send() look at it each ' +
    'time, or at a count or a flag of your own?',
};

export const SNAPSHOTS_TOO: Rule = {
  id: 'transport-sends-long-messages',
  rule: 'a message may be longer than queuedBytesMax if little is queued before it',
  why: 'A snapshot is one long message. If it is always thrown away, a follower that needs it ' +
    'never catches up.',
  hint: 'Does send() count the new message against queuedBytesMax? Only the bytes that are ' +
    'already queued count.',
};

export const SNAPSHOTS_TAKEN: Rule = {
  id: 'transport-takes-long-messages',
  rule: 'a message may be as long as frameBytesMax',
  why: 'queuedBytesMax limits how much waits to be sent. A snapshot may be longer, and a ' +
    'follower that does not accept it never catches up.',
  hint: 'Which limit does your FrameDecoder get?',
  functions: [userOf('transport', 'FrameDecoder'), userOf('transport', 'onBytes')],
};

export const CLOSED: Rule = {
  id: 'transport-closes',
  rule: 'after close(), nothing may be delivered and no connection may stay open',
  why: 'The transport is closed when its server ends. A message that arrives later would reach a ' +
    'server that is shutting down.',
  hint: 'Does the loop over the frames of a chunk check before each deliver() whether close() ' +
    'has been called?',
  functions: [userOf('transport', 'deliver'), 'transport.close'],
};

/** The ways in which a connection outlives close(). */
export const LEFT_OPEN = {
  accepted: {
    hint: 'Do you keep a list of the connections that you accept, and does close() end each of ' +
      'them?',
    functions: ['transport.close', userOf('transport', 'onBytes'), 'transport.constructor'],
  },
  acceptedLater: {
    hint: 'After close(), does the callback of sockets.listen end a new connection at once, ' +
      'instead of calling onBytes?',
    functions: [userOf('transport', 'onBytes'), 'transport.constructor', 'transport.close'],
  },
  opened: {
    hint: 'Does close() also end the connections that came from sockets.connect, to every ' +
      'server? When sockets.connect resolves, do you store the connection where close() looks?',
    functions: ['transport.close', userOf('transport', 'connect')],
  },
  opening: {
    hint: 'When sockets.connect resolves, do you check whether the transport has ended, and ' +
      'close the new connection, before you call onClose() and write()?',
    functions: [userOf('transport', 'connect'), userOf('transport', 'write'), 'transport.close'],
  },
  openedBySend: {
    hint: 'Does close() set a flag, and does send() return at once if it is set?',
    functions: ['transport.send', 'transport.close'],
  },
  reopened: {
    hint: 'Does a timer or an onClose listener of yours open connections? Does it check whether ' +
      'the transport has ended?',
    functions: [userOf('transport', 'connect'), 'transport.close'],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

export const HONEST: Rule = {
  id: 'transport-invents-nothing',
  rule: 'a connection may deliver only what its sender sent, at most once and in order',
  why: 'A network may lose messages, but TCP neither duplicates nor changes them. If that ' +
    'happens, the transport has done it.',
  hint: 'Is anything sent again when a connection breaks?',
};

export const OVERTAKEN: Rule = {
  ...HONEST,
  hint: 'Can a new message overtake those that waited for a connection?',
};

export const INVENTED: Rule = {
  ...HONEST,
  hint: 'Does each connection have its own sender and its own FrameDecoder? Does deliver get ' +
    'only the messages of the frames after the introduction?',
};

/** The two ends at which a message can be doubled. */
export const DOUBLED = {
  bySender: {
    hint: 'Where do messages wait while a connection is being opened, and does your code empty ' +
      'that place once it has written them? Is anything sent again after a connection breaks?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  byReceiver: {
    hint: 'Does your code call deliver once for each frame that push() returns? Does it keep ' +
      'frames or bytes from an earlier chunk?',
    functions: [userOf('transport', 'deliver')],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

/** The ways in which a message is lost on connections that do not break. */
export const UNDELIVERED = {
  notOpened: {
    hint: 'Which condition keeps the first message for a server from opening a connection? No ' +
      'pause of reconnectMs comes before the first attempt. Which time of the last attempt ' +
      'does a new server start with? The present time cannot mean "never tried". Nor can 0, if ' +
      'your clock is performance.now(), which starts near 0.',
    functions: [userOf('transport', 'reconnectMs'), 'transport.send'],
  },
  whileOpening: {
    hint: 'Do you keep each message while its connection is being opened, even the one that ' +
      'opens it? Is each one that waited written after the introduction?',
    functions: [userOf('transport', 'connect'), 'transport.send'],
  },
  whileOpen: {
    hint: 'Does send() find the open connection, and write to it unless connection.bytesQueued ' +
      'is above queuedBytesMax?',
    functions: [
      userOf('transport', 'bytesQueued'), 'transport.send', userOf('transport', 'connect'),
    ],
  },
  notListening: {
    hint: 'Does your constructor call sockets.listen?',
    functions: ['transport.constructor'],
  },
  byReceiver: {
    hint: 'Does each connection keep its own FrameDecoder and its own sender, from one chunk to ' +
      'the next? Does your loop pass every frame after the first to deliver?',
    functions: [userOf('transport', 'deliver'), userOf('transport', 'onBytes')],
  },
  withIntroduction: {
    hint: 'One chunk may hold the introduction and further frames. Does your loop over the ' +
      'frames go on after the introduction?',
    functions: [userOf('transport', 'onBytes'), userOf('transport', 'deliver')],
  },
  falsy: {
    hint: 'How does your code tell a frame without a message from one with null, 0 or false?',
    functions: [userOf('transport', 'deliver'), userOf('transport', 'onBytes')],
  },
  skipped: {
    hint: 'One chunk may hold several frames, or part of one. Does every chunk go to the same ' +
      'FrameDecoder, and every message that push() returns to deliver?',
    functions: [userOf('transport', 'deliver'), userOf('transport', 'onBytes')],
  },
  refused: {
    hint: 'Why did the introduction look wrong? Does each connection have its own FrameDecoder ' +
      'and its own sender, which last from one chunk to the next? Does your code wait for the ' +
      'first whole frame, find the name in its message, and accept every other server?',
    functions: [userOf('transport', 'onBytes'), userOf('transport', 'deliver')],
  },
  refusedAgain: {
    hint: 'A server that was restarted opens a new connection, perhaps before its old one is ' +
      'over. Does your code accept it? Which of your variables belong to one connection?',
    functions: [userOf('transport', 'onBytes'), userOf('transport', 'deliver')],
  },
  closedLater: {
    hint: 'Does your code mistake a later frame for the introduction? The name of the sender and ' +
      'the FrameDecoder must last as long as the connection. Are both declared outside the ' +
      'listener that you pass to onBytes, and once for each connection?',
    functions: [userOf('transport', 'onBytes'), userOf('transport', 'deliver')],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

/** The hints for a call of deliver with wrong arguments. */
export const MISDELIVERED = {
  sender: 'Does deliver get the name from the introduction of that same connection?',
  introduction: 'After your loop has read the introduction, does it go on to the next frame ' +
    'without calling deliver?',
  frame: 'Does deliver get the frame\'s field `message`, and does send() encode the message as ' +
    'it is?',
} as const;
