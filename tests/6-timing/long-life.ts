/**
 * Reads by the thousand: what is left of them, and whether any is forgotten too soon.
 *
 * No clock is read. Memory is what is left after a collection (harness/guests/long-life).
 * Read next: 06-reads.spec.ts.
 */
import type {TwoReads} from '../../harness/guests/long-life/many-reads-guest';
import type {GrownField} from '../../harness/guests/long-life/grown-field';
import type {ReadCalls} from '../../harness/guests/long-life/many-reads-guest';
import {LabFailure} from '../../harness/scenario';
import type {Scene} from '../../harness/scenario';
import {explaining} from '../../harness/scenario/advice';
import {announceWork} from '../../harness/scenario/watched-test';
import {userOf} from '../../harness/world/lab-failure';
import type {CodeName, Origin} from '../../harness/world/lab-failure';
import type {FailureParts} from '../../harness/world/lab-failure';

const BOX = 'a long-running server';
/** The repeat is short, because a leader that keeps its reads gets slower with each one. */
const REPEATED_READS = 5_000;
/** A name from the student's process goes into a text and a pattern, so it must be a plain word. */
const PLAIN_NAME = /^[\p{L}_][\p{L}\p{N}_]{0,59}$/u;

interface Life {
  readonly program: 'longLife' | 'manyReads' | 'manyConnections';
  readonly name: string;
  /** The first field is the amount of work, such as `reads`. */
  readonly given: Readonly<Record<string, number>>;
}

/**
 * Lets the student's classes live, and returns what that cost; undefined if they have set timers,
 * which may keep things for a while, and no time passes here. @throws LabFailure
 */
export async function liveLong(
  {world, addBox}: Pick<Scene, 'world' | 'addBox'>, {program, name, given}: Life,
): Promise<unknown> {
  const [unit, count] = Object.entries(given)[0] ?? [];
  announceWork(unit && `${BOX} with ${count} ${unit}`);
  addBox(program, BOX, [BOX]);
  let hasTimers = false;
  world.observe({
    effect: (box, effect) => {
      if (box === BOX && effect.kind === 'arm' && effect.atMs !== null) hasTimers = true;
    },
  });
  const call = world.call(BOX, name, given);
  await world.run(world.nowMs);
  if (hasTimers) return undefined;
  if (call.value !== undefined) return JSON.parse(call.value);
  throw new LabFailure({
    kind: 'contract', rule: 'process-lives-long', cause: 'process',
    claim: 'The process gave no answer — the test was measuring the cost of a long run.',
  });
}

interface Leak extends Omit<Life, 'program'> {
  /** The work in words: '20000 reads'. */
  readonly work: string;
  /** Returns the functions to look at. The one that should remove the items comes first. */
  readonly functionsFor: (grown: GrownField) => readonly CodeName[];
}

/**
 * Repeats a long life that has kept too much, and names the field that grew. Returns nothing if no
 * field is found. Call it after `liveLong`, with the same name.
 */
export async function explainLeak(
  {world}: Pick<Scene, 'world'>, {name, given, work, functionsFor}: Leak,
): Promise<{readonly origin?: Origin}> {
  const call = world.call(BOX, `${name}Field`, given);
  try {
    await world.run(world.nowMs);
  } catch (error) {
    // The test has failed already, and a fault in the repeat must not replace that failure.
    if (!(error instanceof LabFailure)) throw error;
  }
  const grown: unknown = JSON.parse(call.value ?? 'null');
  if (!isGrownField(grown)) return {};
  const text = `The field ${grown.field} of ${grown.className} holds ${grown.items} items after ` +
    `${work}.`;
  return {origin: {text, functions: functionsFor(grown)}};
}

function isGrownField(answer: unknown): answer is GrownField {
  const {className, field, items} = (answer ?? {}) as Readonly<Record<string, unknown>>;
  return [className, field].every(name => typeof name === 'string' && PLAIN_NAME.test(name)) &&
    Number.isSafeInteger(items) && Number(items) > 0;
}

/** A leader forgets reads that it has answered. @throws LabFailure */
export async function expectForgottenReads(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  // A kept read weighs some 200 bytes: 4 MB in all, where a collection is half a megabyte off.
  const reads = 20_000;
  const given = {reads, bytesMost: 60 * reads} satisfies ReadCalls['kept'];
  const isKept = await explaining(['finishes-each-input'], () => ({
    hint: `This test asks for ${reads} reads. If answered reads stay in your list, each new one ` +
      'takes longer. Does your code remove them, and store the shorter list?',
    functions: [userOf('reads', 'lastApplied')],
  }), () => liveLong(scene, {program: 'manyReads', name: 'kept', given}));
  if (isKept !== true) return;
  throw new LabFailure({
    kind: 'contract', rule: 'reads-are-forgotten',
    claim: `The class Reads still holds data for each of ${reads} answered reads — it must ` +
      'forget a read once its promise has resolved.',
    facts: [
      {who: 'the test', what: `asked a leader for ${reads} reads, 500 at a time`},
      {who: 'the leader',
        what: 'answered all of them, and kept more than 60 bytes of memory for each'},
    ],
    why: {
      source: '§8',
      text: 'Reads are the most common request. A leader that keeps the answered ones gets ' +
        'slower with every read, and eventually runs out of memory.',
    },
    code: [],
    hint: 'From which list is a read removed when it is answered?',
    functions: ['reads.entriesApplied', 'reads.roundAnswered', 'reads.read'],
    ...await explainLeak(scene, {
      name: 'kept', given: {reads: REPEATED_READS}, work: `${REPEATED_READS} reads`,
      functionsFor: ({field}) => [
        'reads.entriesApplied', 'reads.roundAnswered', userOf('reads', field),
      ],
    }),
  });
}

/**
 * Two reads, and an entry is committed before each: a read is answered when what was committed
 * before it has been applied. @throws LabFailure
 */
export async function expectWaitingRead(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  const found = await liveLong(scene, {program: 'manyReads', name: 'waiting', given: {}});
  const reads = (found ?? {}) as Partial<TwoReads>;
  const [early, late] = reads.answered ?? [];
  if (early === undefined || late === undefined || late === 2) return;
  throw leftWaiting({
    claim: `No answer to ${2 - late} of 2 reads, though everything that they waited for was ` +
      'applied.',
    facts: [
      {who: 'the test', what: 'committed an entry and asked for a read, twice'},
      {who: 'followers', what: 'answered every round after that'},
      {who: 'the leader', what: `had answered ${early} of 2 when the first entry was applied`},
      {who: '', what: `had answered ${late} of 2 when the second one was applied, too`},
    ],
    ...waitingReadAdvice(reads),
  });
}

/** Several reads wait for one entry in a cluster of one, and all are allowed. @throws LabFailure */
export async function expectAllAllowedAlone(scene: Pick<Scene, 'world' | 'addBox'>): Promise<void> {
  const reads = 10;
  const given = {reads} satisfies ReadCalls['waitingAlone'];
  const allowed = await liveLong(scene, {program: 'manyReads', name: 'waitingAlone', given});
  if (allowed === undefined || allowed === reads) return;
  throw leftWaiting({
    form: 'alone',
    claim: `The leader of a cluster of one allowed ${Number(allowed)} of ${reads} waiting reads ` +
      '— it must allow them all, because its whole log is applied.',
    facts: [
      {who: 'the test', what: `called leadershipBegan(), and then read() ${reads} times`},
      {who: '', what: 'committed and applied the whole log, and called entriesApplied() once'},
    ],
    ...allowed === 0 ? {
      hint: 'No follower will ever answer here. Does read() itself check for a majority? Does ' +
        'entriesApplied check the waiting reads again, and for which index do they wait?',
      functions: ['reads.read', 'reads.entriesApplied', userOf('reads', 'servers.length')],
    } : {
      hint: 'Does one call of entriesApplied allow every read that is safe? A loop skips items ' +
        'if you remove others from its array while it runs.',
      functions: [userOf('reads', 'lastApplied'), 'reads.entriesApplied', 'reads.read'],
    },
  });
}

function leftWaiting(parts: Omit<FailureParts, 'kind' | 'rule'>): LabFailure {
  return new LabFailure({
    kind: 'progress', rule: 'reads-wait-side-by-side', ...parts, code: [],
    why: {
      source: '§8',
      text: 'Each read waits for the entries that were committed when it was asked for. A client ' +
        'whose read is forgotten waits forever.',
    },
  });
}

function waitingReadAdvice(
  {lacksRound, isDropped, answered}: Partial<TwoReads>,
): Pick<FailureParts, 'hint' | 'functions'> {
  if (lacksRound === true) {
    return {
      hint: 'No round began after the second read had arrived. Does roundAnswered begin the next ' +
        'round when the current one is confirmed? Is that read still stored then?',
      functions: ['reads.roundAnswered', 'reads.read'],
    };
  }
  if (isDropped === false && answered?.[1] === 0) {
    return {
      hint: 'Neither read was allowed. Does a round begin? Does roundAnswered note a number for ' +
        'each follower, even on its first answer, and are those counted? Does entriesApplied ' +
        'check every waiting read again?',
      functions: ['reads.roundAnswered', userOf('reads', 'servers.length'), 'reads.entriesApplied',
        userOf('reads', 'lastApplied'), 'reads.read'],
    };
  }
  return isDropped === true ? {
    hint: 'The test then called leadershipEnded, and a read still got no answer. When your code ' +
      'goes through the waiting reads, does it keep those that are not safe yet, and resolve ' +
      'the others?',
    functions: [userOf('reads', 'lastApplied'), 'reads.roundAnswered', 'reads.read'],
  } : {
    hint: 'Does entriesApplied check every waiting read again? Which index and which round does ' +
      'each wait for, and who begins that round?',
    functions: [
      'reads.entriesApplied', userOf('reads', 'lastApplied'), 'reads.roundAnswered', 'reads.read',
    ],
  };
}
