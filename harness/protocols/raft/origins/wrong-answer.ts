/**
 * Finds the first outcome that does not follow from the log, and the mistake that would give it.
 *
 * Paper: §7, §8.
 * Promises: a mistake is named only if a model store with that mistake gives the very same outcome.
 * Read next: kv-answers.ts; model-store.ts; damaged-snapshot.ts.
 */
import {kvModel} from '../../../linearizability/kv-model';
import type {KvCommand} from '../../../raft/kv-messages';
import type {FailureParts, Origin, RuleId} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {
  EVERY_ENTRY_HINT, applyStep, describeAnswer, firstCopy, outcomeWith, writesToKey,
} from './answer-context';
import type {Run} from './answer-context';
import {damagedSnapshot} from './damaged-snapshot';
import {answersIn} from './kv-answers';
import type {GivenAnswer} from './kv-answers';
import {forgottenOutcome, miscomputedOutcome} from './miscomputed-outcome';
import {isKvCommand, modelOutcome} from './model-store';
import type {Commands} from './model-store';

const OF_OUTCOMES: ReadonlySet<RuleId | undefined> = new Set<RuleId>([
  'operations-have-their-outcome', 'linearizable-history', 'appends-once',
  'one-outcome-of-one-request',
]);

/** The claims of these rules quote one operation. */
const OF_ONE_OPERATION: ReadonlySet<RuleId | undefined> =
  new Set<RuleId>(['operations-have-their-outcome', 'linearizable-history']);

interface AnsweredRun extends Run {
  readonly answers: readonly GivenAnswer[];
}

export function wrongAnswer(
  parts: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const isPremature = parts.rule === 'service-does-not-do';
  const commands = isPremature || OF_OUTCOMES.has(parts.rule) ? appliedCommands(views) : [];
  if (commands.length === 0) return undefined;
  const answers = answersIn(steps);
  const unlogged = answers.find(one => hasNoEntry(one, commands));
  if (unlogged !== undefined) {
    const origin = {...answeredWithoutEntry(unlogged), ...previousOutcome(unlogged, commands)};
    return relateToClaim(origin, unlogged, parts);
  }
  if (isPremature) return undefined;
  const stripped = strippedSession(answers, commands);
  if (stripped !== undefined) return stripped;
  const answer = answers.find(one => isWrong(one, commands));
  if (answer === undefined) return undefined;
  const origin = explainAnswer(answer, {commands, steps, answers}, parts);
  return origin && relateToClaim(origin, answer, parts);
}

/** A test does not check every outcome, so its claim may be about a later one. */
function relateToClaim(
  origin: Origin, {command}: GivenAnswer, {rule, claim}: FailureParts,
): Origin {
  return !OF_ONE_OPERATION.has(rule) || claim.includes(kvModel.describeInput(command.operation))
    ? origin : {...origin, text: `Another operation went wrong first. ${origin.text}`};
}

function explainAnswer(
  answer: GivenAnswer, run: AnsweredRun, {form = ''}: FailureParts,
): Origin | undefined {
  const {commands, steps, answers} = run;
  const retry = performedRetry(answer, run, answers);
  const skip = skippedUnawaited(answer, run);
  const early = earlyRead(answer, commands);
  if (early !== undefined) return skip === undefined ? early : orSkip(early);
  return damagedSnapshot(answer, commands, steps) ??
    (retry !== undefined && skip !== undefined ? retryOrSkip(retry) : skip) ??
    performedLateCopy(answer, run) ??
    // A history that shows a write done twice has said so already, in the clients' terms.
    (form.startsWith('twice') ? undefined : retry) ?? lostInStepDown(answer, commands) ??
    (wasReadBefore(answer, answers) ? ignoredWriteOrOldRead : ignoredWrite)(answer, run) ??
    (retry === undefined ? forgottenOutcome(answer, commands, answers) : undefined) ??
    miscomputedOutcome(answer, commands, answers);
}

/** Undefined unless the answered writes had sessions, and no entry of the log has one. */
function strippedSession(answers: readonly GivenAnswer[], commands: Commands): Origin | undefined {
  const write = answers.find(({command: {session, operation}, applied}) =>
    session !== null && operation.op !== 'get' && applied <= commands.length);
  return write === undefined || commands.some(entry => entry?.session != null) ? undefined : {
    text: `${describeAnswer(write)}. That request had a session, but its entry has none, so the ` +
      'store cannot recognize a retry.',
    hint: 'Does handleRequest pass the whole request to raft.submit, with its session?',
    functions: ['kv-server.@submit', 'kv-server.handleRequest'],
  };
}

function lostInStepDown(answer: GivenAnswer, commands: Commands): Origin | undefined {
  const {appliedAtStepDown: upTo = 0, outcome, restores} = answer;
  const skipped = writesToKey(answer, commands, {after: 0, upTo});
  const fits = restores.length === 0 && outcome !== outcomeWith({}, answer, commands) &&
    outcome === outcomeWith({skipped}, answer, commands);
  return !fits ? undefined : {
    text: `${describeAnswer(answer)}, as if it had lost the writes up to index ${upTo}. It had ` +
      'applied those before it stepped down.',
    why: {
      source: '§5.3',
      text: 'A server applies each entry only once in its life, so its store must outlast every ' +
        'change of role.',
    },
    hint: 'Does leadershipEnded leave the store alone? If so, did those writes reach the store?',
    functions: ['kv-server.leadershipEnded', 'kv-server.apply', 'kv-store.apply'],
  };
}

function orSkip(origin: Origin): Origin {
  return {
    ...origin,
    text: `${origin.text} The outcome would be the same if apply skipped entries for which no ` +
      'client waits at that server.',
  };
}

/** A repeated delete or set can give the same outcome as a write that was left out. */
function retryOrSkip(retry: Origin): Origin {
  return {
    ...orSkip(retry),
    hint: `${retry.hint} Does KvServer.apply give every entry to the store?`,
    functions: [...retry.functions, 'kv-server.apply'],
  };
}

/**
 * A write that is older than its client's latest may be answered without an entry. An entry that
 * has lost its session on the way into the log still counts.
 */
function hasNoEntry({command: {session, operation}, applied}: GivenAnswer, all: Commands): boolean {
  if (session === null || operation.op === 'get' || applied > all.length) return false;
  return !all.slice(0, applied).some(entry => (entry?.session == null
    ? JSON.stringify(entry?.operation) === JSON.stringify(operation)
    : entry.session.clientId === session.clientId && entry.session.serial >= session.serial));
}

function answeredWithoutEntry(answer: GivenAnswer): Origin {
  return {
    text: `${describeAnswer(answer)}, but it had applied no entry with that request.`,
    why: {
      source: '§8',
      text: 'A write gets its outcome when its entry is applied. Only the retry of a write that ' +
        'was already applied can be answered at once.',
    },
    ...adviseOnOccasion(answer),
  };
}

function adviseOnOccasion(answer: GivenAnswer): Pick<Origin, 'hint' | 'functions'> {
  const {applied, appliedAtArrival, isSteppingDown, restores, atMs} = answer;
  const occasions = [
    ...isSteppingDown ? ['leadershipEnded'] : [],
    ...restores.at(-1)?.atMs === atMs ? ['restore'] : [],
  ];
  const hasApplied = applied > appliedAtArrival;
  if (occasions.length === 0 && !hasApplied) {
    return {
      hint: 'Does handleRequest call raft.submit for every new write, and leave the answer to ' +
        'apply? Does outcomeOf return undefined for a serial that this client has not used yet, ' +
        'even if another client has?',
      functions: ['kv-server.handleRequest', 'kv-store.outcomeOf'],
    };
  }
  const hints = occasions.map(name =>
    `${name} ran at that moment. Does it answer waiting requests only with a refusal?`);
  const functions = occasions.map(name => `kv-server.${name}`);
  return !hasApplied ? {hint: hints.join(' '), functions} : {
    hint: ['Does apply answer a waiting request only for the entry that has both the index and ' +
      'the term that raft.submit returned?', ...hints].join(' '),
    functions: ['kv-server.apply', ...functions, 'kv-server.handleRequest'],
  };
}

/** Undefined unless a new write was answered at once, with the outcome of its client's last. */
function previousOutcome(answer: GivenAnswer, commands: Commands): Origin | undefined {
  const {command: {session}, outcome, applied, appliedAtArrival} = answer;
  if (session === null || applied !== appliedAtArrival || answer.isSteppingDown) return undefined;
  const log = commands.slice(0, applied);
  const previous = log.findLast(one => one?.session?.clientId === session.clientId);
  if (previous?.session == null || outcome !== modelOutcome(log, previous)) return undefined;
  return {
    text: `${describeAnswer(answer)}, without an entry. That request has serial ` +
      `${session.serial}, but it got the outcome of serial ${previous.session.serial}, the ` +
      'previous write of its client.',
    hint: 'How does outcomeOf compare the serial of a request with the last one of that client? ' +
      'A higher serial is a new write, so the result must be undefined. Does KvStore.apply ' +
      'note the serial unchanged?',
    functions: ['kv-store.outcomeOf', 'kv-store.apply', 'kv-server.handleRequest'],
  };
}

/** Empty if a command has a form that the model does not know. */
function appliedCommands(views: readonly ServerView[]): Commands {
  const [furthest] = views.toSorted((a, b) => b.state.lastApplied - a.state.lastApplied);
  const all = furthest?.log.slice(0, furthest.state.lastApplied).map(({command}) => command) ?? [];
  const known = all.flatMap(command => command === null || isKvCommand(command) ? [command] : []);
  return known.length === all.length ? known : [];
}

/** A read may show any state from its arrival on. A late copy of a write may be answered null. */
function isWrong(answer: GivenAnswer, commands: Commands): boolean {
  const {command, outcome, applied, committedAtArrival} = answer;
  const last = Math.max(applied, committedAtArrival);
  if (last > commands.length) return false;
  if (command.operation.op !== 'get') {
    const log = commands.slice(0, applied);
    const mayBeNull = command.session === null || isLateCopy(applied + 1, [...log, command]);
    return !(outcome === null && mayBeNull) && outcome !== modelOutcome(log, command);
  }
  for (let index = last; index >= committedAtArrival; index--) {
    if (outcome === modelOutcome(commands.slice(0, index), command)) return false;
  }
  return true;
}

function earlyRead(answer: GivenAnswer, commands: Commands): Origin | undefined {
  const {server, command, outcome, applied, appliedAtArrival, committedAtArrival} = answer;
  const isOld = command.operation.op === 'get' && applied >= committedAtArrival &&
    outcome === modelOutcome(commands.slice(0, appliedAtArrival), command);
  return !isOld ? undefined : {
    text: `${describeAnswer(answer)}. That was the value when the request arrived, at index ` +
      `${appliedAtArrival}. By the time of the answer, ${server} had applied index ${applied}.`,
    why: {
      source: '§8',
      text: 'A leader may not have applied all committed entries when a read arrives. ' +
        'raft.read() waits for them, so only a value that is read afterwards is up to date.',
    },
    hint: 'Does handleRequest look at the store only after raft.read() has resolved? Does apply ' +
      'give each entry to the store at once, even if nobody waits for it?',
    functions: ['kv-server.handleRequest', 'kv-server.apply', 'kv-store.apply'],
  };
}

function skippedUnawaited(answer: GivenAnswer, {commands, steps}: Run): Origin | undefined {
  const {server, outcome, applied, unawaited} = answer;
  const skipped = writesToKey(answer, commands, {after: 0, upTo: applied})
    .filter(index => unawaited.includes(index));
  const index = skipped.at(-1);
  if (index === undefined || outcome === outcomeWith({}, answer, commands) ||
    outcome !== outcomeWith({skipped}, answer, commands)) return undefined;
  return {
    text: `${describeAnswer(answer)}, as if its store had missed the write at index ${index}` +
      `${skipped.length > 1 ? ' and earlier ones' : ''}. ${server} answered no client when it ` +
      `applied ${skipped.length > 1 ? 'those entries' : 'that entry'}.`,
    why: {
      source: '§5.3, §8',
      text: 'Every server applies every entry to its store: as a follower, and again after a ' +
        'restart. A server that leaves one out gives wrong answers once it leads.',
    },
    steps: applyStep(index, steps.toReversed(), server),
    hint: EVERY_ENTRY_HINT, functions: ['kv-server.apply', 'kv-store.apply'],
  };
}

/** After a restore, a session that the snapshot has lost would give the same outcome. */
function performedLateCopy(answer: GivenAnswer, {commands, steps}: Run): Origin | undefined {
  const {server, outcome, applied, restores} = answer;
  if (restores.length > 0 || outcome === outcomeWith({}, answer, commands)) return undefined;
  const index = writesToKey(answer, commands, {after: 0, upTo: applied}).findLast(one =>
    isLateCopy(one, commands) && outcome === outcomeWith({repeated: [one]}, answer, commands));
  if (index === undefined) return undefined;
  return {
    text: `${describeAnswer(answer)}, as if it had performed the entry at index ${index}. An ` +
      'entry before that one has a higher serial of the same client.',
    why: {
      source: '§8',
      text: 'A copy of a request may reach the log after its client\'s next operation. It was ' +
        'performed already, so it must change nothing.',
    },
    steps: applyStep(index, steps.toReversed(), server),
    hint: 'What does KvStore.apply do with a serial below the last one of that client? A check ' +
      'in handleRequest is not enough, because the copy may be in the log already.',
    functions: ['kv-store.apply', 'kv-store.outcomeOf'],
  };
}

function performedRetry(
  answer: GivenAnswer, {commands, steps}: Run, answers: readonly GivenAnswer[],
): Origin | undefined {
  const {server, outcome, applied, restores} = answer;
  if (restores.length > 0 || outcome === outcomeWith({}, answer, commands)) return undefined;
  const retries = writesToKey(answer, commands, {after: 0, upTo: applied})
    .filter(index => firstCopy(commands[index - 1], commands) < index);
  // `if (known)` repeats only the writes whose outcome is null, false or 0.
  const falsy = retries.filter(one => !modelOutcome(commands.slice(0, one), commands[one - 1]!));
  const index = [retries, falsy]
    .find(repeated => outcome === outcomeWith({repeated}, answer, commands))?.at(-1);
  if (index === undefined) return undefined;
  const first = firstCopy(commands[index - 1], commands);
  const store = ['kv-store.apply', 'kv-store.outcomeOf'];
  // With a working outcomeOf, a retry that arrives so late gets no second entry.
  const appended = steps.filter(step => step.kind === 'effect')
    .find(({effect}) => effect.kind === 'changed' && holdsEntry(effect.log, index));
  const [firstApplied = Infinity] = applyStep(first, steps, server);
  const wasKnown = appended?.box === server && firstApplied < appended.sequence;
  const retried = commands[index - 1]!;
  const known = modelOutcome(commands.slice(0, first), retried);
  const serial = recognizedSerial(retried, answers.filter(one => one.applied < first));
  const hint = !known ? `The first outcome was ${JSON.stringify(known)}. Does KvStore.apply note ` +
    'it, and do apply and outcomeOf both take it for a known outcome?'
    : serial !== undefined ? 'Does KvStore.apply note the serial and the outcome of every write, ' +
      'whatever its operation, and even if the client already has a session?'
      : 'Does KvStore.apply note the serial and the outcome of each command under its ' +
        'clientId, and look there first? Does an equal serial count as a retry?';
  return {
    text: `${describeAnswer(answer)}, as if it had performed both the entry at index ${first} ` +
      `and its retry at index ${index}.` +
      (wasKnown ? ' It had applied the first one before it appended the retry.' : '') +
      (serial === undefined ? '' : ` That client's retry of serial ${serial} was recognized.`),
    steps: [first, index].flatMap(one => applyStep(one, steps.toReversed(), server)),
    hint, functions: wasKnown && (serial === undefined || !known) ? store.toReversed() : store,
  };
}

/** Finds a write of the same client that a server answered twice from one entry. */
function recognizedSerial({session}: KvCommand, all: readonly GivenAnswer[]): number | undefined {
  const own = all.filter(({command}) =>
    command.session?.clientId === session?.clientId && command.operation.op !== 'get');
  return own.findLast(({command, applied, server}, n) => own.slice(0, n).some(one =>
    one.command.session?.serial === command.session?.serial && one.applied === applied &&
    one.server === server))?.command.session?.serial;
}

/** @param change the JSON text of `{from, entries}`. */
function holdsEntry(change: string | null, index: number): boolean {
  const {from, entries} = fieldsOf(change ?? '{}') ?? {};
  return typeof from === 'number' && Array.isArray(entries) && entries[index - from] !== undefined;
}

/** Only a get shows the whole value. Another outcome may match the model by chance. */
function ignoredWrite(answer: GivenAnswer, {commands, steps}: Run): Origin | undefined {
  const {server, command, outcome, applied, restores, unawaited} = answer;
  if (command.operation.op !== 'get' || restores.length > 0) return undefined;
  if (outcome === outcomeWith({}, answer, commands)) return undefined;
  const index = writesToKey(answer, commands, {after: 0, upTo: applied}).findLast(one =>
    !unawaited.includes(one) && outcome === outcomeWith({skipped: [one]}, answer, commands));
  const write = index === undefined ? undefined : commands[index - 1]?.operation;
  if (index === undefined || write === undefined) return undefined;
  const writing = [`kv-store.=${write.op}`, 'kv-store.apply', 'kv-store.@op'];
  return {
    text: `${describeAnswer(answer)}, as if ${kvModel.describeInput(write)} had changed nothing. ` +
      `It had applied that entry at index ${index}.`,
    steps: applyStep(index, steps.toReversed(), server),
    ...'value' in write && write.value === '' ? {
      hint: 'Does your store tell an absent key from "", both when it writes and when it reads?',
      functions: ['kv-store.read', ...writing],
    } : {
      hint: write.key === '' || write.key in {}
        ? `Does your store treat "${write.key}" like any other key?`
        : `Does ${write.op} change the value that read looks up? If so, did the store take that ` +
          'write for a retry?',
      functions: [...writing, 'kv-store.read', 'kv-server.apply'],
    },
  };
}

function ignoredWriteOrOldRead(answer: GivenAnswer, run: Run): Origin | undefined {
  const origin = ignoredWrite(answer, run);
  return origin && {
    ...origin, text: `${origin.text} An earlier get had the same outcome.`,
    hint: 'Does that operation change the value in your store? If it does, can a get return a ' +
      'value that your code kept from an earlier get? Did the store take that write for a retry?',
    functions: [...origin.functions, 'kv-server.handleRequest'],
  };
}

/** A server that keeps what it has read may repeat it, however right its store is. */
function wasReadBefore(answer: GivenAnswer, all: readonly GivenAnswer[]): boolean {
  return all.slice(0, all.indexOf(answer)).some(({server, command: {operation}, outcome}) =>
    server === answer.server && outcome === answer.outcome && operation.op === 'get' &&
    operation.key === answer.command.operation.key);
}

function isLateCopy(index: number, commands: Commands): boolean {
  const session = commands[index - 1]?.session;
  return session != null && commands.slice(0, index - 1).some(one =>
    one?.session?.clientId === session.clientId && one.session.serial > session.serial);
}
