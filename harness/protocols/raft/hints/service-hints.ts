/**
 * Hints for the rules of lab 7c: the store, the server around it, and the client.
 *
 * Read next: outcome-advice.ts, for wrong outcomes.
 */
import type {Advice, FailedRun, HintTable} from '../../../scenario/advice';
import {retryingFunctions} from '../origins/missing-answer';
import {lastCalledBox} from '../origins/missing-timer';
import {outcomeAdvice, unansweredAdvice} from './outcome-advice';
import type {FailedRaftRun} from './raft-run';

const OWN_ID = 'Does the clientId have a random part, which you draw once in the constructor?';
const REMEMBER: Advice = {
  hint: 'After an answer, does the client remember which server gave it, and send the next ' +
    'operation only to that server? Does the start of an operation leave that choice alone?',
  functions: ['kv-client.receive', 'kv-client.@Promise'],
};
const NOT_YET = 'Does your server answer a write only in apply, and a read only after ' +
  'raft.read() has resolved to true?';

/** A correct client may try one server a few times before it moves on. */
const SAME_SERVER_COUNT = 5;

export const SERVICE_HINTS: HintTable<FailedRaftRun> = {
  'operations-have-their-outcome': outcomeAdvice,
  'linearizable-history': outcomeAdvice,
  'appends-once': outcomeAdvice,
  'one-outcome-of-one-request': outcomeAdvice,
  'answers-with-a-fitting-outcome': 'Which entry did this outcome come from? Does apply compare ' +
    'the term as well as the index before it answers a waiting request?',
  'client-gets-an-answer': unansweredAdvice,
  'outcome-in-time': unansweredAdvice,

  'service-does-not-do': ({parts: {claim}}) => /'s get /.test(claim)
    ? 'Does each read call raft.read() itself, wait for it, and refuse if it resolves to false?'
    : 'Does your server answer a write only in apply, and only if the entry there has the index ' +
      'and the term that raft.submit returned?',
  'two-of-five-decide-nothing': NOT_YET,
  'refusals-name-the-leader': ({parts: {claim}}) => claim.includes('"ok":true')
    ? 'What does handleRequest answer if raft.submit returns null, or raft.read() resolves to ' +
      'false?'
    : {
      hint: 'Does a refusal carry raft.leaderId, or null if that is this server itself?',
      functions: ['kv-server.@leaderHint'],
    },
  'client-reads-add-no-entries': 'Does handleRequest use raft.read() for a get, instead of ' +
    'raft.submit? Does it return before it gets to the code for writes?',

  'little-on-the-disk': 'Does apply check after each entry whether raft.storedBytes is above ' +
    'raft.snapshotBytes, and call raft.takeSnapshot? If it also waits for the disk to outgrow ' +
    'the last snapshot, which two numbers does it compare?',
  'small-snapshots': 'What does KvStore.snapshot contain besides the values and the last outcome ' +
    'of each client?',
  'no-snapshot-below-the-limit': 'Does apply compare raft.storedBytes with raft.snapshotBytes ' +
    'before it takes a snapshot?',
  'no-snapshot-each-time': 'If the state alone is larger than snapshotBytes, is a snapshot ' +
    'always due? Note the size of the state when you call raft.takeSnapshot, and compare ' +
    'storedBytes with that, too. If you do, is the size that you note ' +
    'JSON.stringify(data).length?',
  'snapshots-pay-for-themselves': 'raft.storedBytes only changes after the input is over. Does ' +
    'apply notice that it has just taken a snapshot?',

  'own-client-id': OWN_ID,
  'client-id-for-each-life': OWN_ID,
  'client-asks-again': retryAdvice,
  'client-does-not-flood': {
    hint: 'Does the client pause after a refusal that names nobody? Does it also pause when ' +
      'servers keep pointing to each other? Does the next request wait until the pause is over?',
    functions: ['kv-client.@leaderHint'],
  },
  'client-repeats-its-question': requestHint,
  'client-stays-with-the-leader': REMEMBER,
  'quick-operations': ({parts: {kind}}) => kind === 'cost' ? REMEMBER
    : 'Does the client follow a hint at once, and start with the last leader? Does the server ' +
      'answer in apply, without a timer?',
  'late-answers-count': 'Does receive accept an outcome with the right serial from any server, ' +
    'or only from the one that was asked last?',
};

/** Advice for a service whose run never got to a snapshot that the test needs. */
export const NO_SNAPSHOT: Advice = {
  why: {source: '§7', text: 'This test writes more than snapshotBytes, and needs a snapshot.'},
  hint: 'Does apply call raft.takeSnapshot when raft.storedBytes is above raft.snapshotBytes? ' +
    'Does it pass the index of the entry that it has just applied?',
  functions: ['kv-server.@snapshotBytes', 'kv-server.@takeSnapshot', 'kv-server.apply'],
};

function retryAdvice({steps, parts}: FailedRun): Advice {
  const client = lastCalledBox(steps);
  const receivers = steps.flatMap(step =>
    step.kind === 'effect' && step.box === client && step.effect.kind === 'send'
      ? [step.effect.to] : []).slice(-SAME_SERVER_COUNT);
  // The form 'anybody' means that the client has stopped sending.
  const isStuck = parts.form !== 'anybody' && receivers.length === SAME_SERVER_COUNT &&
    new Set(receivers).size === 1;
  return {
    hint: isStuck
      ? `The last ${SAME_SERVER_COUNT} requests all went to ${receivers[0]}. Does the client ` +
        'move on to the next server after a timeout? If it computes that server from a ' +
        'variable, does every request update the variable?'
      : 'Does every request set a timer, and does an answer stop it? When it fires, does the ' +
        'client move on to the next server, and start over after the last one? Is the delay ' +
        'side.requestTimeoutMs?',
    functions: retryingFunctions(client, steps),
  };
}

function requestHint({parts: {form = ''}}: FailedRun): string {
  if (form.startsWith('server')) {
    return 'If a refusal has a leaderHint, does the client ask that server next, and at once? ' +
      'If receive ignores refusals of other servers than the one asked last, does every request ' +
      'note which one that is?';
  }
  if (form.startsWith('operation')) {
    return 'Compare the operation that your method builds with its arguments. Which field differs?';
  }
  return form.startsWith('clientId') ? 'Do you choose the clientId once, in the constructor?'
    : 'Does the serial go up by one for each new operation, and stay the same for every retry?';
}
