/**
 * Raft's data for pictures: roles, logs, the signs of messages, and the operations of clients.
 *
 * Paper: Figure 2 for the names.
 * Read next: world/picture-hints.ts, which explains each function.
 */
import {shortValue} from '../../world/notation';
import type {Fields} from '../../world/notation';
import type {
  CommandId, EntryHint, MessageHint, OperationHint, PictureHints, ServerHint,
} from '../../world/picture-hints';
import {counted} from '../../world/text-layout';
import {kvOperationText} from './describe-kv';

const KV_METHODS: readonly string[] = ['get', 'set', 'delete', 'append', 'compareAndSet'];

const SIGNS_BY_TYPE: ReadonlyMap<unknown, Pick<MessageHint, 'sign' | 'meaning'>> = new Map([
  ['RequestVote', {sign: '?', meaning: 'vote request'}],
  ['AppendEntries', {sign: '', meaning: 'heartbeat'}],
  ['InstallSnapshot', {sign: 'S', meaning: 'snapshot'}],
  ['PreVote', {sign: 'P', meaning: 'PreVote'}],
  ['TimeoutNow', {sign: '!', meaning: 'TimeoutNow'}],
  ['KvRequest', {sign: '#', meaning: 'client request'}],
]);

export const raftPictureHints: PictureHints = {
  server: serverHint, entry: entryHint, message: messageHint, operation: operationHint,
  outcome: value => {
    const {notLeader, lastApplied, index, term} = asFields(value);
    if (typeof index === 'number' && typeof term === 'number') return {text: '', index, term};
    if (notLeader === true) return {text: 'refused'};
    return typeof lastApplied === 'number'
      ? {text: `sees the log up to index ${lastApplied}`, index: lastApplied}
      : {text: JSON.stringify(value)};
  },
  timerRestarts: ({role, electionTimerResets}) =>
    role === 'leader' || typeof electionTimerResets !== 'number' ? undefined : electionTimerResets,
  longestTimeoutMs: ({electionTimeoutMs}) => 2 * asNumber(electionTimeoutMs),
};

function serverHint(state: Fields): ServerHint | undefined {
  const {role, votedFor, votesGranted} = state;
  if (typeof role !== 'string') return undefined;
  const match = asFields(state['matchIndex']);
  const progress = Object.entries(asFields(state['nextIndex'])).map(([follower, next]) =>
    [follower, [asNumber(next), asNumber(match[follower])] as const] as const);
  const vote = typeof votedFor === 'string' ? `voted for ${votedFor}` : '';
  return {
    role, term: asNumber(state['currentTerm']),
    remark: role === 'candidate' && Array.isArray(votesGranted)
      ? counted(votesGranted.length, 'vote') : vote,
    commitIndex: asNumber(state['commitIndex']),
    snapshotIndex: asNumber(state['lastIncludedIndex']),
    ...role === 'leader' ? {progress: Object.fromEntries(progress)} : {},
  };
}

function entryHint(command: unknown): EntryHint {
  if (command === null || command === undefined) return {text: 'no-op'};
  const {session, operation} = asFields(command);
  if (operation === undefined) {
    return {text: typeof command === 'string' ? command : shortValue(command)};
  }
  return {text: kvOperationText(operation), ...commandIdIn(asFields(session))};
}

function messageHint(message: Fields): MessageHint {
  const {type, term, entries, success, voteGranted, ok, lastIncludedIndex} = message;
  const ofTerm = typeof term === 'number' ? {term} : {};
  if (typeof type === 'string' && type.endsWith('Results')) {
    const isYes = (success ?? voteGranted ?? ok ?? lastIncludedIndex !== 0) === true;
    return {sign: isYes ? '✓' : '✗', meaning: isYes ? 'yes' : 'no', isAnswer: true, ...ofTerm};
  }
  const count = Array.isArray(entries) ? entries.length : 0;
  const sign = count > 0 ? {sign: String(Math.min(count, 99)), meaning: 'entries (how many)'}
    : SIGNS_BY_TYPE.get(type) ?? {sign: ''};
  return {...sign, isAnswer: false, ...ofTerm, ...commandIdIn(message), ...claimedLogIn(message)};
}

function claimedLogIn(message: Fields): Pick<MessageHint, 'claimedLog'> {
  const index = message['lastLogIndex'] ?? message['prevLogIndex'] ?? message['lastIncludedIndex'];
  const term = message['lastLogTerm'] ?? message['prevLogTerm'] ?? message['lastIncludedTerm'];
  if (typeof index !== 'number') return {};
  const entries: unknown[] = Array.isArray(message['entries']) ? message['entries'] : [];
  if (index === 0) return {claimedLog: {from: 1, entries}};
  return {claimedLog: {from: index, entries: [{term, command: ''}, ...entries]}};
}

function operationHint(method: string, given: Fields): OperationHint | undefined {
  if (method === 'read') return {text: 'read', topic: ''};
  if (method === 'submit') {
    return {text: `write ${shortValue(given['command'])}`, topic: '', isSubmitted: true};
  }
  const operation = KV_METHODS.includes(method) ? {op: method, ...given}
    : method === 'request' || method === 'perform' ? asFields(given['operation']) : undefined;
  return operation && {text: kvOperationText(operation), topic: shortValue(operation['key'])};
}

function commandIdIn({clientId, serial}: Fields): {readonly commandId?: CommandId} {
  return typeof clientId === 'string' && typeof serial === 'number'
    ? {commandId: {session: clientId, serial}} : {};
}

function asFields(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? value as Fields : {};
}

function asNumber(value: unknown): number {
  return Number.isSafeInteger(value) ? value as number : 0;
}
