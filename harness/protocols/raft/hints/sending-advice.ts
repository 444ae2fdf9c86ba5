/**
 * Explains a missed limit of lab 6 by what the leader did: it sent too much, or it sent too late.
 *
 * The test cannot know the side in advance. A leader that sends too much can be late as well,
 * because its followers elect another leader.
 * Read next: sending.ts, which reads the trace; timing-hints.ts.
 */
import type {Advice} from '../../../scenario/advice';
import {traceCutAtMs} from '../origins/exchanges';
import {hasSnapshot} from './raft-run';
import type {FailedRaftRun} from './raft-run';
import {readSending} from './sending';
import type {Finding, Repeat, Sending, Trigger, Wait} from './sending';

type Why = NonNullable<Advice['why']>;

const TOO_MUCH: Why = {
  source: '§5.3',
  text: 'Only results move nextIndex, so every further request carries the same entries again. ' +
    'Send a follower no more entries until it has answered them, or rpcTimeoutMs has passed.',
};
const TOO_LATE: Why = {
  source: '§5.3',
  text: 'A client waits for each command. If a follower lacks entries and none are on their way ' +
    'to it, the leader has no reason to wait.',
};
const ONE_SLOW: Why = {
  source: '§5.3',
  text: 'A command is committed as soon as a majority has it. One slow follower must not hold ' +
    'up the others, so the leader handles each follower separately.',
};
const LOST: Why = {
  source: '§5.3, §5.5',
  text: 'Messages get lost. If entries are not answered within rpcTimeoutMs, the leader sends ' +
    'them again, until every follower has them.',
};
const UNHEARD: Why = {
  source: '§5.2',
  text: 'Entries can be slow, and this test holds them back. A follower that gets no heartbeats ' +
    'in the meantime starts an election, and the leader loses its place.',
};
const STUCK: Why = {
  source: '§5.3',
  text: 'After a refusal the leader moves nextIndex back, until the logs match. If it repeats ' +
    'the same request, the follower never catches up.',
};
const UNSENT: Why = {
  source: '§5.3',
  text: 'A command is committed only when a majority stores it. So the leader sends each ' +
    'follower the entries that it lacks.',
};

const MARKS_BUSY = 'Does each server.sendAppendEntries that carries entries make the follower ' +
  'busy, even if nextIndex equals log.lastIndex?';

const LACKS_ONE = 'If nextIndex equals log.lastIndex, the follower lacks one entry. Does your ' +
  'code see that?';

const FREES_FIRST = 'Check the order too: is the follower marked as not busy before your code ' +
  'decides whether to send?';

const NOTED_INDEX = 'Does it compare the current nextIndex with the number that you noted ' +
  'when sending, and is that number the nextIndex of that moment?';

const REPEAT_HINTS: Readonly<Record<Trigger, string>> = {
  'timer': 'A timer sent them again. Does your heartbeat timer use sendHeartbeat for a busy ' +
    'follower, and nothing else? Does the follower stay busy for rpcTimeoutMs from the latest ' +
    'request with entries, also if the timer has sent it?',
  'command': 'A new command sent them again. Does entriesAppended skip a follower that has not ' +
    `answered its last entries? ${MARKS_BUSY}`,
  'read': 'A read sent them again. Does a round use sendHeartbeat, which carries no entries?',
  'its answer': 'They were sent again after an answer that did not move nextIndex, such as the ' +
    'answer to a heartbeat. Does resultsReceived treat every answer as the one it waits for, or ' +
    `send to a busy follower? ${NOTED_INDEX} Or does busy end before rpcTimeoutMs?`,
  'other answer': 'They were sent again when a different follower answered. Does resultsReceived ' +
    'send only to the follower that has answered?',
};

const APPENDED = 'timing.entriesAppended';
const RECEIVED = 'timing.resultsReceived';
/** This function sets the heartbeat timer. */
const BEGAN = 'timing.leadershipBegan';
/** The callback of that timer may be a helper with any name. */
const BEATING = 'timing.@sendHeartbeat';
/** This name finds that callback even if it never calls sendHeartbeat. */
const CALLBACK = 'timing.>heartbeatIntervalMs';
/** The function that sends entries usually marks the follower as busy, too. */
const SENDING = 'timing.@sendAppendEntries';
/** These helpers decide whether a follower is busy, and whether it lacks entries. */
const BUSY = 'timing.<rpcTimeoutMs';
const LACKING = 'timing.<lastIndex';

const REPEATERS: Readonly<Record<Trigger, readonly string[]>> = {
  'timer': [CALLBACK, BEATING, SENDING, BUSY, BEGAN], 'command': [APPENDED, SENDING, LACKING, BUSY],
  'read': ['reads.@sendAppendEntries', 'reads.read'], 'its answer': [RECEIVED, SENDING, BUSY],
  'other answer': [RECEIVED],
};

const SENDERS: Readonly<Record<Trigger, string>> = {
  'timer': BEGAN, 'command': APPENDED, 'read': 'reads.read', 'its answer': RECEIVED,
  'other answer': RECEIVED,
};

const WAIT_ADVICE: Readonly<Record<Wait, Advice>> = {
  'after heartbeat': {
    why: TOO_LATE, functions: [SENDING, APPENDED, LACKING, BEGAN],
    hint: 'The last request to that follower had no entries. Does such a request make your code ' +
      'treat it as busy, even if server.sendAppendEntries sent it? Or is it still busy with ' +
      'entries that it has answered? Does entriesAppended send at once to every follower that is ' +
      `not busy? ${LACKS_ONE}`,
  },
  'busy without entries': {
    why: TOO_LATE, functions: [SENDING, LACKING],
    hint: 'That follower had answered all its entries. Yet it got a heartbeat without the new ' +
      'ones, as if it were busy. Where does your code mark a follower as busy? Does it do so ' +
      'even if server.sendAppendEntries has no entries to send?',
  },
  'after answer': {
    why: TOO_LATE, functions: [RECEIVED, APPENDED],
    hint: 'That follower had answered its last entries. Does resultsReceived note that it is no ' +
      `longer busy? ${NOTED_INDEX} Does entriesAppended then send at once, even a single entry?`,
  },
  'left to the timer': {
    why: TOO_LATE, functions: ['timing.@lastIndex', APPENDED],
    hint: 'The heartbeat timer sent the entries in the end, so it did not take that follower for ' +
      `busy. Why did entriesAppended send it nothing? ${LACKS_ONE}`,
  },
  'gathered': {
    why: TOO_LATE, functions: [RECEIVED],
    hint: 'That follower had just answered, and still lacked entries. Does resultsReceived send ' +
      `them at once, even if there is only one? ${FREES_FIRST}`,
  },
  'after refusal': {
    why: TOO_LATE, functions: [RECEIVED],
    hint: 'That follower had just refused, and nextIndex had moved back. Does resultsReceived ' +
      'count a refusal as an answer, and send again at once? A follower stops being busy when ' +
      `its nextIndex moves in either direction. ${FREES_FIRST}`,
  },
  'other is slow': {
    why: ONE_SLOW, functions: [APPENDED, RECEIVED],
    hint: 'A different follower had not answered yet. Do you keep track of who is busy for each ' +
      'follower separately? Does the loop in entriesAppended go on after a busy follower, or ' +
      'does it return?',
  },
  'only heartbeats': {
    why: LOST, functions: [BEATING, BUSY, BEGAN],
    hint: 'That follower got only heartbeats, for longer than rpcTimeoutMs. Does it stop being ' +
      'busy after that time, even if it never answers? Does a heartbeat make it busy again?',
  },
  'unanswered': {
    why: LOST, functions: [BEATING, BUSY, BEGAN],
    hint: 'When does a follower that never answers stop being busy, and which timer checks that? ' +
      'Do you count server.settings.rpcTimeoutMs from the entries, and not from a heartbeat ' +
      'or its answer?',
  },
};

/** In step 3 of lab 6 no follower is busy yet, so the first question does not use that word. */
const NO_ENTRIES: Advice = {
  why: UNSENT, functions: [CALLBACK, BUSY, BEGAN, APPENDED],
  hint: 'No request in this run carried entries. Does your heartbeat timer call ' +
    'server.sendAppendEntries, or only server.sendHeartbeat, which never carries any? From step ' +
    '4 of lab 6 on: does a follower count as busy before it was sent any entries?',
};

const HEARTBEAT_HINTS: Readonly<Record<Trigger, string>> = {
  'timer': 'Most requests were heartbeats. Does exactly one timer send them, once per ' +
    'server.settings.heartbeatIntervalMs?',
  'command': 'Most requests had no entries and followed a command. What does entriesAppended ' +
    'send to a busy follower? It should send nothing.',
  'read': 'Most requests had no entries and followed a read. Can reads that arrive during a ' +
    'round wait, and share the next round? Does your code note that a round is under way?',
  'its answer': 'Most requests had no entries and followed an answer. Does resultsReceived send ' +
    'even if the follower lacks nothing? Does each read get its own round?',
  'other answer': 'Most requests had no entries and followed an answer. Does each read get its ' +
    'own round? Does resultsReceived send to all followers?',
};

const TRIGGER_WORDS: Readonly<Record<Trigger, string>> = {
  'timer': 'a timer', 'command': 'a command', 'read': 'a read', 'its answer': 'an answer',
  'other answer': 'an answer',
};

/** Fewer repeats per heartbeat than this do not explain why there are too many requests. */
const REPEATS_SHARE = 0.25;

/** So many repeats that all follow the same kind of request are no accident. */
const PATTERN_COUNT_MIN = 3;

/** Three heartbeats in a row show two gaps, so they reveal a second timer. */
const HEARTBEATS_SHOWN = 3;

/** A correct leader may look at its clock only now and then, for example every 10 ms. */
const TICK_MS_MAX = 25;

/** Advice for a limit on requests, entries or bytes. */
export function trafficAdvice(run: FailedRaftRun): string | Advice {
  const sending = readSending(run.steps, run.settings, run.atMs);
  const {repeats, heartbeats, voteRequests} = sending;
  const countsRequests =
    run.parts.form?.startsWith('requests') === true || run.parts.rule === 'no-storm-of-messages';
  const repeat = mostCommon(ofNamedFollower(repeats, run), () => 1);
  const isRepeating = !countsRequests || repeats.length > REPEATS_SHARE * heartbeats.length;
  if (repeat !== undefined && isRepeating) {
    return {...repeatAdvice(repeat), ...patternAdvice(repeat.cause, repeats)};
  }
  if (!countsRequests) {
    return 'Does each request start at nextIndex? Do entriesAppended and resultsReceived both ' +
      'skip a follower that has not answered its last entries?';
  }
  if (voteRequests > heartbeats.length) {
    return {
      hint: 'Most requests were RequestVotes. Do you wait rpcTimeoutMs before you ask again, and ' +
        'do you stop asking when that election is over?',
      functions: ['timing.@sendRequestVote', 'timing.electionTimerReset'],
    };
  }
  const heartbeat = mostCommon(ofNamedFollower(heartbeats, run), () => 1);
  if (heartbeat === undefined) return HEARTBEAT_HINTS.timer;
  const {cause, leader, follower, atMs, steps} = heartbeat;
  const isAfterAnswer = SENDERS[cause] === RECEIVED;
  const senders = isAfterAnswer && hasReads(run) ? ['reads.roundAnswered', RECEIVED]
    : [SENDERS[cause], ...cause === 'read' ? ['reads.@sendHeartbeat'] : []];
  const count = heartbeats.filter(one => one.cause === cause).length;
  return oldTimerAdvice(heartbeat, sending) ?? {
    hint: HEARTBEAT_HINTS[cause], functions: senders, hintSteps: steps,
    evidence: {
      who: leader, atMs,
      what: `sent ${follower} the last of ${count} requests without entries that followed ` +
        TRIGGER_WORDS[cause],
    },
  };
}

/** Advice for entries that came late or never. Undefined if the leaders sent them in time. */
export function delayAdvice(run: FailedRaftRun): Advice | undefined {
  const sending = readSending(run.steps, run.settings, run.atMs);
  const blocked = silenceIn(sending) ?? refusalIn(sending, run);
  if (blocked !== undefined) return blocked;
  const tickMs = Math.min(TICK_MS_MAX, run.settings.heartbeatIntervalMs / 2);
  const waits = inMeasuredTime(sending.waits.filter(({ms}) => ms > tickMs), run);
  // A slow follower is to blame only if the leader never waited without one.
  const own = waits.filter(({cause}) => cause !== 'other is slow');
  const wait = mostCommon(own.length > 0 ? own : waits, ({ms}) => ms);
  if (wait === undefined) return undefined;
  const {cause, leader, follower, atMs, ms, steps} = wait;
  const what = cause === 'unanswered'
    ? `sent ${follower} entries, got no answer, and did not send them again for ${ms}ms`
    : `had entries that ${follower} lacked, and did not send them for ${ms}ms`;
  const isWholeRun = traceCutAtMs(run.steps) === undefined;
  const advice = isWholeRun && sending.batches === 0 ? NO_ENTRIES : WAIT_ADVICE[cause];
  // Such a wait may have begun before the oldest step that was kept, so its length is unknown.
  const evidence = isWholeRun || cause !== 'only heartbeats' ? {who: leader, what, atMs}
    : {who: leader, what: `had entries that ${follower} lacked, but sent it only heartbeats`};
  return {...advice, evidence, hintSteps: steps};
}

/** A wait from before the commands that a test has timed is shown only if there is no other. */
function inMeasuredTime(
  waits: readonly Finding<Wait>[], {parts, atMs: endMs}: FailedRaftRun,
): readonly Finding<Wait>[] {
  const tookMs = Number(/ took (\d+)ms /.exec(parts.claim)?.[1] ?? Infinity);
  const measured = waits.filter(({atMs, ms}) => atMs + ms > endMs - tookMs);
  return measured.length > 0 ? measured : waits;
}

/** Advice for a leader that was replaced because it sent entries in place of heartbeats. */
export function silenceAdvice(run: FailedRaftRun): Advice | undefined {
  return silenceIn(readSending(run.steps, run.settings, run.atMs));
}

/** A long trace may have lost the read, but its round stays on all later requests. */
function hasReads({steps}: FailedRaftRun): boolean {
  return steps.some(step => step.kind === 'input' && (step.input.kind === 'receive'
    ? step.input.message.includes('"round":')
    : step.input.kind === 'call' && step.input.method === 'read'));
}

function repeatAdvice({cause, leader, follower, atMs, ms, steps}: Finding<Trigger>): Advice {
  const what = `sent ${follower} entries again after ${ms}ms, before their answer had arrived`;
  return {
    why: TOO_MUCH, hint: REPEAT_HINTS[cause], functions: REPEATERS[cause],
    evidence: {who: leader, what, atMs}, hintSteps: steps,
  };
}

/** The repeats as a whole may show that the function which sent them was misinformed. */
function patternAdvice(trigger: Trigger, repeats: readonly Repeat[]): Advice | undefined {
  const alike = repeats.filter(({cause}) => cause === trigger);
  if (alike.length < PATTERN_COUNT_MIN) return undefined;
  if (repeats.every(({hadWaited}) => hadWaited)) {
    return {
      hint: 'The leader waited rpcTimeoutMs after the first request, but not after the later ' +
        'ones. When your code sends entries again, does it note the new time? Does it note the ' +
        'follower\'s nextIndex, and not the end of the log?',
      functions: trigger === 'timer' ? [CALLBACK, SENDING, BEGAN] : [SENDING],
    };
  }
  const repeatsItself = (sender: Trigger): boolean =>
    repeats.some(({cause, earlier}) => cause === sender && earlier === sender);
  if (repeatsItself('command') && repeatsItself('its answer')) {
    return {
      hint: 'Both entriesAppended and resultsReceived sent entries again, as if no follower were ' +
        'ever busy. Does your code mark that follower when it sends? Is your check for busy true ' +
        'right afterwards, and do both use the same clock?',
      functions: [SENDING, BUSY, APPENDED],
    };
  }
  // Commands that repeat only the entries of resultsReceived do respect a busy follower.
  const isUnmarked = trigger === 'command' && alike.every(({earlier}) => earlier === 'its answer');
  return !isUnmarked ? undefined : {
    functions: [RECEIVED],
    hint: 'A new command sent entries again, but only those that had left right after an answer. ' +
      'When resultsReceived sends entries, is the follower marked as busy, and does it stay so ' +
      'for the rest of that function?',
  };
}

/** Undefined unless a timer sent the heartbeat, and its leader has led before. */
function oldTimerAdvice(
  {cause, leader, follower, atMs}: Finding<Trigger>, {heartbeats, stepDowns}: Sending,
): Advice | undefined {
  const stepDown = stepDowns.get(leader);
  if (cause !== 'timer' || stepDown === undefined || stepDown.atMs >= atMs) return undefined;
  const latest = heartbeats.filter(one => one.leader === leader && one.follower === follower)
    .slice(-HEARTBEATS_SHOWN).flatMap(({steps}) => steps);
  return {
    hint: `Most requests were heartbeats, and ${leader} has led before. Does leadershipEnded ` +
      'stop the timer that sent them then? Does leadershipBegan start only one?',
    functions: ['timing.leadershipEnded', BEGAN],
    evidence: {who: leader, what: 'stepped down, and later led again', atMs: stepDown.atMs},
    hintSteps: [stepDown.sequence, ...latest],
  };
}

function silenceIn({silences: [silence]}: Sending): Advice | undefined {
  if (silence === undefined) return undefined;
  const {leader, follower, atMs} = silence;
  return {
    why: UNHEARD, functions: [CALLBACK, BEGAN],
    hint: `Every request from ${leader} carried entries. Does your heartbeat timer send a busy ` +
      'follower server.sendHeartbeat, which carries none (step 4 of lab 6)?',
    evidence: {
      who: follower, atMs, what: `got no heartbeat from ${leader}, and started an election`,
    },
  };
}

function refusalIn({refusals: [refusal]}: Sending, run: FailedRaftRun): Advice | undefined {
  if (refusal === undefined) return undefined;
  const {cause: index, leader, follower, atMs, ms} = refusal;
  const hint = hasSnapshot(run)
    ? `Can nextIndex move back into the snapshot of ${leader}? Only then is the snapshot sent. ` +
      `Or should ${follower} accept, because index ${index} is in its own snapshot?`
    : 'How far does receiveAppendEntriesResults move nextIndex back after this refusal?';
  const what = `refused every request with prevLogIndex ${index} from ${leader} for ${ms}ms`;
  return {why: STUCK, hint, evidence: {who: follower, what, atMs}};
}

/** The findings about the follower that the claim names, or all if there are none. */
function ofNamedFollower<Cause>(
  findings: readonly Finding<Cause>[], {parts: {claim}}: FailedRaftRun,
): readonly Finding<Cause>[] {
  const named = findings.filter(({follower}) => claim.includes(follower));
  return named.length > 0 ? named : findings;
}

/** The last finding of the cause that weighs most in all. */
function mostCommon<Cause>(
  findings: readonly Finding<Cause>[], weight: (finding: Finding<Cause>) => number,
): Finding<Cause> | undefined {
  const totals = new Map<Cause, number>();
  for (const one of findings) totals.set(one.cause, (totals.get(one.cause) ?? 0) + weight(one));
  const most = Math.max(...totals.values());
  return findings.findLast(({cause}) => totals.get(cause) === most);
}
