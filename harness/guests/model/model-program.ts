/**
 * Runs the model for lectures in a box, where the checks take it for a server of lab 5.
 *
 * Promises: after each input it reports, saves, sends and applies, in this order.
 * Read next: raft-model.ts; tutor/play/model/model-subject.ts.
 */
import type {Guest, GuestContext} from '../../host/guest';
import type {Command, Json, LogEntry, RaftMessage} from '../../raft/messages';
import {StateChanges} from '../state-changes';
import {stepModel, takeRole} from './raft-model';
import type {Model} from './raft-model';

type LogEnd = {readonly from: number; readonly entries: readonly LogEntry[]};
type Ballot = Pick<Model, 'currentTerm' | 'votedFor'>;
type Settings = {readonly switches: Readonly<Record<string, boolean>>};
type Context = GuestContext<RaftMessage, Settings, LogEnd | Ballot>;

export function boot(context: Context): Guest<RaftMessage> {
  const me = modelFromDisk(context);
  stepModel(me, {type: 'restart'});
  const changes = new StateChanges();
  context.changed(changes.since(shownFields(me)) ?? {}, {from: 1, entries: me.log});

  const emitEffects = (before: Model): void => {
    const fields = changes.since(shownFields(me));
    const logEnd = changedLogEnd(before.log, me.log);
    if (fields !== undefined || logEnd !== undefined) context.changed(fields ?? {}, logEnd);
    const {currentTerm, votedFor} = me;
    const isNewBallot = currentTerm !== before.currentTerm || votedFor !== before.votedFor;
    if (isNewBallot) context.append({currentTerm, votedFor});
    if (logEnd !== undefined) context.append(logEnd);
    if (isNewBallot || logEnd !== undefined) context.sync();
    for (const [to, message] of me.outbox.splice(0)) context.send(to, message);
    for (const [n, entry] of me.log.slice(before.lastApplied, me.lastApplied).entries()) {
      context.apply(before.lastApplied + n + 1, entry.term, entry.command);
    }
  };
  return {
    receive(from, message) {
      const before = {...me};
      stepModel(me, {...message, from});
      emitEffects(before);
    },
    call(callId, method, given) {
      const before = {...me};
      const answer = answerCall(me, method, given);
      emitEffects(before);
      if (answer === undefined) context.reject(callId, `the model has no method '${method}'`);
      else context.result(callId, answer);
    },
  };
}

function modelFromDisk({self, servers, settings, disk}: Context): Model {
  const me: Model = {
    name: self,
    others: servers.filter(server => server !== self),
    obeys: rule => settings.switches[rule]!,
    outbox: [],
    log: [], currentTerm: 0, votedFor: null,
    role: 'follower', leaderId: null, votesGranted: [], electionTimerResets: 0,
    commitIndex: 0, lastApplied: 0, nextIndex: {}, matchIndex: {},
  };
  for (const record of disk) {
    if ('from' in record) me.log = me.log.slice(0, record.from - 1).concat(record.entries);
    else Object.assign(me, record);
  }
  return me;
}

/** Returns undefined if there is no such method. */
function answerCall(me: Model, method: string, given: Json): object | null | undefined {
  const {command = null, term = me.currentTerm + 1} = given as {command?: Command; term?: number};
  const needsLeader = method === 'submit' || method === 'replicate';
  if (needsLeader && me.role !== 'leader') return {notLeader: true, leaderId: me.leaderId};
  switch (method) {
    case 'startElection':
      stepModel(me, {type: 'timeout'});
      return null;
    case 'replicate':
      stepModel(me, {type: 'heartbeat'});
      return null;
    case 'submit':
      stepModel(me, {type: 'write', command});
      return {index: me.log.length, term: me.currentTerm};
    case 'appoint':
      me.currentTerm = term;
      me.votedFor = me.name;
      takeRole(me, 'leader', me.name);
      return null;
    case 'switch':
      me.obeys = rule => (given as Settings).switches[rule]!;
      stepModel(me, {type: 'switch'});
      return null;
    case 'inspect':
    case 'wholeState':
      return {...shownFields(me), snapshotIndex: 0, log: {from: 1, entries: me.log}};
    default:
      return undefined;
  }
}

function shownFields({name, others, obeys, outbox, log, ...fields}: Model): object {
  return fields;
}

function changedLogEnd(
  before: readonly LogEntry[], after: readonly LogEntry[],
): LogEnd | undefined {
  if (before === after) return undefined;
  const kept = after.findIndex((entry, n) => entry !== before[n]);
  return {from: kept + 1, entries: after.slice(kept)};
}
