/**
 * The rules of a driver: the claim, why it matters, what to ask oneself.
 *
 * Source: skeleton/driver.ts, whose numbers they have.
 */
import {userOf} from '../../harness/world/lab-failure';
import type {Origin} from '../../harness/world/lab-failure';
import type {Rule} from './d-rule';

export const ONE_AT_A_TIME: Rule = {
  id: 'driver-takes-one-input-at-a-time',
  rule: 'the machine must get only one input at a time (rule 1)',
  why: 'While a server handles one input, its state is only partly updated. A second input must ' +
    'not see that state.',
  hint: 'What happens if an input arrives while `await machine.step(…)` waits? If a flag says ' +
    'that work is under way, is it set before the first `await`, and cleared only after the last?',
};

export const IN_ORDER: Rule = {
  id: 'driver-takes-inputs-in-order',
  rule: 'inputs must be handled in order of arrival, whatever their kind (rule 1)',
  why: 'An input that later ones can overtake may wait forever while the server is busy.',
  hint: 'How many queues are there, and from which end is an input taken? At which end is ' +
    'one added?',
};

export const TAKEN_LATER: Origin = {
  text: 'The machine got the earlier input afterwards, so only the order is wrong.',
  functions: [
    userOf('driver', 'unshift'), userOf('driver', 'pop'), userOf('driver', 'step'),
    'driver.receive', 'driver.call',
  ],
};

export const PASSED_OVER: Rule = {
  ...IN_ORDER,
  hint: 'The machine had not taken the earlier input when the test ended. Is it still in your ' +
    'queue, or was it dropped? Inputs also arrive during an await, so empty the queue when you ' +
    'take a batch, and not after it.',
};

export const TAKEN_ONCE: Rule = {
  ...IN_ORDER,
  rule: 'each input is taken once (rule 1)',
  why: 'A call that the machine takes twice is performed twice.',
  hint: 'Does your code remove an input from the queue when it takes it, or when it takes its ' +
    'batch?',
  functions: [userOf('driver', 'step')],
};

export const NONE_LOST: Rule = {
  id: 'driver-loses-no-input',
  rule: 'no input is lost (rule 1)',
  why: 'A network may lose messages, but a driver must not: a call that is lost is never answered.',
  hint: 'If a flag says that work is under way, is it cleared when the queue is empty? What ' +
    'wakes the driver if an input arrives just after it has finished the previous one?',
};

/** The places at which an input is lost. */
export const LOST_INPUT = {
  afterStaleTimer: {
    hint: 'When your code skips a timer input, does it go on with the inputs queued after it?',
    functions: [userOf('driver', '"timer"'), userOf('driver', 'step')],
  },
  beforeStart: {
    hint: 'Does an input that arrives before start() go into the queue, and stay there?',
    functions: ['driver.receive', 'driver.start'],
  },
  duringWork: {
    hint: 'Does an input go into the queue while the driver is busy? After each batch and its ' +
      'sync, does your code look at the queue again, until it is empty? If it empties the ' +
      'queue after an await, it drops the inputs that arrived meanwhile.',
    functions: [userOf('driver', 'step')],
  },
  inQueue: {
    hint: 'Does every input go into the queue, even while the driver is busy? Can one leave the ' +
      'queue without reaching machine.step?',
    functions: [userOf('driver', 'step')],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

export const NONE_TAKEN: Rule = {
  ...NONE_LOST,
  hint: 'The machine has taken no input at all. Do receive() and call() wake an idle driver? ' +
    'Does your loop then pass each input to machine.step?',
  functions: [userOf('driver', 'step'), 'driver.receive', 'driver.call'],
};

export const DISK_ORDER: Rule = {
  id: 'driver-writes-in-order',
  rule: 'records must reach the disk in the machine\'s order (rule 2)',
  why: 'After a crash the disk holds a prefix of the appended records. If they are out of order, ' +
    'they describe a state that the server never had.',
  hint: 'Does each record reach the disk once, and unchanged?',
};

export const REWRITE_ORDER: Rule = {
  ...DISK_ORDER,
  hint: 'Does each rewrite reach the disk with its records? Can it overtake what was appended ' +
    'before it, or be overtaken?',
};

export const LEAVING_ORDER: Rule = {
  id: 'driver-sends-in-order',
  rule: 'messages and answers must leave in the machine\'s order, each once (rule 2)',
  why: 'The machine orders its effects so that a crash between them does no harm. In another ' +
    'order, a crash may break a rule of Raft.',
  hint: 'Do messages and answers all take the same path through your code, first in, first out?',
};

export const UNCHANGED: Rule = {
  ...LEAVING_ORDER,
  rule: 'messages and answers must leave unchanged, for the receiver that the machine named',
  why: 'A server or a client believes what it gets. It cannot tell that the content was changed, ' +
    'or was meant for somebody else.',
};

export const LEFT_BEHIND: Rule = {
  ...LEAVING_ORDER,
  form: 'left behind',
  why: 'A message or an answer that stays behind is late or lost. A server or a client then ' +
    'waits for it, and may have to ask again.',
};

/** The ways in which a message or an answer leaves wrongly, or not at all. */
export const WRONG_LEAVING = {
  bypassed: {
    hint: 'Once something waits for the disk, every later message and answer must wait too. Do ' +
      'both kinds pass the same check, and wait in the same list?',
    functions: [userOf('driver', '"sync"'), userOf('driver', '"result"')],
  },
  leftBehind: {
    hint: 'When the disk is done, do all messages and answers that waited leave, in the order in ' +
      'which they came? Does your loop await the effects of one input before it takes the next? ' +
      'Does it go on with the effects that follow a `sync` or a `rewrite`?',
    functions: [userOf('driver', 'sync'), userOf('driver', '"sync"'), userOf('driver', 'step')],
  },
  kept: {
    hint: 'Where do messages and answers wait for a sync, and does your code remove them from ' +
      'there when they leave?',
    functions: [userOf('driver', 'sync')],
  },
  wronglyHeld: {
    hint: 'Which condition decides whether an effect waits for the disk or leaves at once? Does ' +
      'each effect do exactly one of the two?',
    functions: [userOf('driver', '"sync"'), userOf('driver', 'send')],
  },
  afterFailed: {
    hint: 'parts.failed only reports the error. Does the code that calls it also stop the ' +
      'driver, so that neither the waiting effects nor those of later inputs leave? If it calls ' +
      'stop(), does stop() record that the driver has ended?',
    functions: [userOf('driver', 'failed'), 'driver.stop'],
  },
} as const satisfies Record<string, Omit<Origin, 'text'>>;

export const LEAVES_ONCE: Rule = {
  ...LEAVING_ORDER,
  rule: 'each message and each answer leaves once',
  why: 'A driver that repeats old messages sends more and more of them, and it answers calls ' +
    'that finished long ago.',
  hint: 'Where do messages and answers wait for the disk, and does your code remove them from ' +
    'there when they leave? Can one both leave at once and wait?',
};

export const SAFE_FIRST: Rule = {
  id: 'driver-syncs-first',
  rule: 'messages and answers after a sync must wait until it has resolved (rule 3)',
  why: 'Suppose that S1 votes for S2, crashes before the vote is on disk, and then votes for S3 ' +
    'in the same term. Both could become leader. Persistent state must be on stable storage ' +
    'before a server answers.',
  source: 'Figure 2, "Persistent state"',
  hint: 'Does your code call disk.sync after the last append, and wait for it to resolve before ' +
    'this message or answer leaves?',
};

export const SYNC_NOT_BEGUN: Origin = {
  text: 'The machine had asked for a sync before that, and the driver had not begun it yet.',
  hint: 'How does your code remember that an effect has asked for a sync? Do all later messages ' +
    'and answers then wait, even those of later inputs?',
  // One function tells a sync from other effects. It often appends the records, too.
  functions: [userOf('driver', '"sync"'), userOf('driver', 'append'), userOf('driver', 'sync')],
};

export const NOT_APPENDED: Omit<Origin, 'text'> = {
  hint: 'Does each `append` effect pass its record to disk.append, before the sync after it?',
  functions: [userOf('driver', '"append"'), userOf('driver', 'append')],
};

export const NOT_REWRITTEN: Origin = {
  text: 'The machine had asked for a rewrite, but the driver never called disk.rewrite.',
  hint: 'Does a `rewrite` effect pass its records to disk.rewrite, and await it?',
  functions: [userOf('driver', '"rewrite"'), userOf('driver', '"append"')],
};

export const BOOT_IGNORED: Origin = {
  text: 'The driver carried out none of the writes and messages that start() was given.',
  hint: 'Do the effects of the boot take the same path as those that machine.step returns?',
  functions: ['driver.start', userOf('driver', 'step')],
};

export const NOT_SYNCED: Omit<Origin, 'text'> = {
  hint: 'How does your code remember that an effect has asked for a sync? Does it call disk.sync ' +
    'after the last input of a batch, even if no further input comes?',
  functions: [userOf('driver', 'sync'), userOf('driver', '"sync"')],
};

export const BOOT_NOT_SYNCED: Omit<Origin, 'text'> = {
  hint: 'The effects that start() gets may ask for a sync. Follow them from start(): does ' +
    'that path reach your code that syncs, even if no input is waiting?',
  functions: [userOf('driver', 'step'), 'driver.start'],
};

export const SYNC_TOO_OLD: Omit<Origin, 'text'> = {
  hint: 'A sync saves only the records that were appended before it began. Is an `await` ' +
    'missing, on disk.sync or on a helper that calls it? If your loop takes inputs during a sync ' +
    'on purpose, do their messages and answers wait for the next sync?',
  functions: [userOf('driver', 'step'), userOf('driver', 'sync')],
};

export const REWRITTEN_FIRST: Rule = {
  ...SAFE_FIRST,
  rule: 'messages and answers after a rewrite must wait until it has resolved (rule 3)',
  hint: 'disk.rewrite returns a promise, as disk.sync does. Do the effects after it wait for that?',
  functions: [userOf('driver', 'rewrite')],
};

export const LEAVES: Rule = {
  id: 'driver-sends-after-the-sync',
  rule: 'messages and answers leave as soon as their sync has resolved',
  why: 'A server that never sends its answers looks crashed to all others.',
  hint: 'What sends the messages and answers that waited, once the sync has resolved?',
};

export const AT_ONCE: Rule = {
  id: 'driver-sends-at-once',
  rule: 'messages and answers that depend on no new record must not wait',
  why: 'A read appends nothing. If it waits for the disk, reads are as slow as writes.',
  hint: 'Does a message or an answer wait even if no sync is due before it? Is the disk synced ' +
    'although nothing was appended?',
};

export const ONE_SYNC_FOR_MANY: Rule = {
  id: 'driver-one-sync-for-many',
  rule: 'inputs that arrive during a sync share the next one (rule 4)',
  why: 'A sync takes milliseconds, whether it saves one record or a hundred. One for each input ' +
    'makes a hundred clients wait a hundred times as long.',
  hint: 'When a sync has resolved, do you take one input before the next sync, or all that wait?',
};

export const SYNC_NOT_SHARED: Omit<Origin, 'text'> = {
  why: {source: 'skeleton/driver.ts, rule 4', text: ONE_SYNC_FOR_MANY.why},
  hint: 'Does your loop wait for disk.sync after each input, or once after all inputs of a ' +
    'batch? Does a batch hold all waiting inputs (step 5)?',
  functions: [userOf('driver', 'step'), userOf('driver', 'sync')],
};

export const SYNC_IS_DUE: Rule = {
  id: 'driver-sync-is-due',
  rule: 'inputs that keep coming must not delay the sync (rule 4)',
  why: 'A server under load always has another input waiting. If it syncs only when the queue ' +
    'is empty, it never syncs, and nobody is ever answered.',
  hint: 'Does a batch hold only the inputs that were waiting when it began?',
};

export const ENDLESS_BATCH: Omit<Origin, 'text'> = {
  functions: [userOf('driver', 'machine'), userOf('driver', 'step')],
};

export const DEAD_DISK: Rule = {
  id: 'driver-keeps-silent-without-disk',
  rule: 'nothing may be sent after the disk has failed (rule 5)',
  why: 'After a disk error nobody knows which records are on the disk, and a second sync may ' +
    'succeed although the records of the first are gone.',
  hint: 'What happens to the messages and answers that waited for the disk, and to the ' +
    'inputs after it?',
};

export const TOLD_ONCE: Rule = {
  id: 'driver-fails-once',
  rule: 'it must call failed() exactly once (rule 5)',
  why: 'failed() tells the program around the driver to stop the server. If it is not called, ' +
    'clients are the first to notice.',
  hint: 'What handles a rejected promise of sync(), and of rewrite()?',
  functions: [userOf('driver', 'failed'), userOf('driver', 'sync')],
};

export const RINGS: Rule = {
  id: 'driver-rings-in-time',
  rule: 'the machine must get one timer input when its clock reaches the alarm, and none before ' +
    '(rule 6)',
  why: 'A timer that fires early starts an election against a healthy leader. One that never ' +
    'fires leaves a cluster without a leader.',
  hint: 'Does your code compare the alarm with parts.now(), and not with Date.now()? Is it the ' +
    'alarm that the machine set last, and do you clear it when it has fired?',
  functions: [userOf('driver', 'setTimeout'), userOf('driver', 'now')],
};

const IS_MISSED = 'The machine does nothing by itself. If its timer is late or never fires, a ' +
  'leader sends no heartbeats, and a follower starts no election.';

export const RINGS_LATE: Rule = {
  ...RINGS,
  why: IS_MISSED,
  hint: 'Does each `arm` set a new timeout for the time that is left on parts.now()? Does that ' +
    'timeout lead to a timer input?',
  functions: [userOf('driver', 'setTimeout')],
};

/** The ways in which an alarm is missed. */
export const MISSED_ALARM = {
  busy: {
    hint: 'The machine took other inputs while the alarm was due. Does the timer get its turn ' +
      'even if the queue is never empty?',
    functions: [userOf('driver', 'step'), userOf('driver', 'setTimeout')],
  },
  notSet: {hint: 'Does each `arm` set a new timeout, whatever alarm was set before?'},
  neverSet: {
    hint: 'Does an `arm` effect reach your code that sets a timeout, even among the effects that ' +
      'start() gets? Does that code see the new atMs, or still the old one?',
    functions: [
      userOf('driver', '"arm"'), userOf('driver', 'atMs'), userOf('driver', 'setTimeout'),
    ],
  },
  timeAsDelay: {
    hint: 'atMs is a time on parts.now(), and setTimeout takes a delay. Do you store atMs ' +
      'unchanged, and pass only the time that is left until then?',
    functions: [userOf('driver', 'setTimeout'), userOf('driver', 'atMs')],
  },
  notRenewed: {functions: [userOf('driver', 'setTimeout')]},
  replaced: {
    hint: 'A timer input for the previous alarm may have been waiting. When your code skips it, ' +
      'does the loop go on, and can the next input wake the driver again? Do the new alarm and ' +
      'its timeout stay in place? If simpler tests of the timer fail too, fix those first.',
    functions: [userOf('driver', 'step'), userOf('driver', 'setTimeout')],
  },
  otherClock: {hint: 'Do you compute the delay from parts.now(), and not from Date.now()?'},
  tooLong: {hint: 'That delay ends after the alarm is due. How does your code compute it?'},
  erased: {
    hint: 'That delay is right, and the last timer input itself set this alarm. Does your code ' +
      'forget the old alarm before machine.step? If it does so afterwards, it erases the new one.',
    functions: [userOf('driver', '"timer"'), userOf('driver', 'setTimeout')],
  },
  fired: {
    hint: 'That delay is right. When the timeout fires, does your code find the alarm due on ' +
      'parts.now(), and wake the driver with a timer input?',
    functions: [userOf('driver', 'setTimeout'), userOf('driver', '"timer"')],
  },
} as const;

export const RINGS_ON_SLOW_CLOCK: Rule = {
  ...RINGS_LATE,
  hint: 'In this test a timeout fires before parts.now() has reached the alarm. Does your code ' +
    'then set another timeout for the time that is left?',
};

export const STALE_TIMER: Omit<Origin, 'text'> = {
  hint: 'Is the timer input of the previous alarm still in your queue, or in a batch that you ' +
    'have already taken from it? Does your code check the alarm again when that input has its ' +
    'turn?',
  functions: [
    userOf('driver', '"timer"'), userOf('driver', 'step'), userOf('driver', 'setTimeout'),
  ],
};

export const SWITCHED_OFF: Omit<Origin, 'text'> = {
  hint: 'If the atMs of an `arm` is null, does your code forget the alarm and stop its timeout?',
  functions: [userOf('driver', 'atMs'), userOf('driver', 'setTimeout')],
};

export const RANG_TWICE: Omit<Origin, 'text'> = {
  hint: 'When the machine takes a timer input, does your code forget the alarm and stop its ' +
    'timeout? Can two timer inputs for one alarm be in the queue?',
  functions: [userOf('driver', '"timer"'), userOf('driver', 'setTimeout')],
};

export const STARTED: Rule = {
  id: 'driver-waits-for-its-start',
  rule: 'inputs that arrive before start() must wait for it',
  why: 'start() receives the effects that the machine returned when it booted. They must be ' +
    'carried out before the effects of any input.',
  hint: 'Does a new driver count as idle? Then the first input wakes it before start().',
  functions: ['driver.constructor', 'driver.start'],
};

export const WOKEN_EARLY: Origin = {
  text: 'That input woke the driver while the driver\'s fields still had their initial values.',
  functions: ['driver.constructor', 'driver.receive', 'driver.call'],
};

export const STOPPED: Rule = {
  id: 'driver-stops',
  rule: 'after stop() nothing leaves, the machine takes no input, and failed() is not called',
  why: 'stop() ends the server. Anything that leaves after it comes from a dead server.',
  hint: 'What does your code check after each `await`, before it goes on?',
};
