/**
 * Runs your server in a box: it passes each input on, and each call of yours back.
 *
 * Promises: it changes no order. Your state and the answer to `start` leave when the input is over.
 * Given. You need not change this file.
 * Read next: contract.ts.
 */
import * as raft from '#solution/own-raft/raft';
import {ContractError} from '../../host/guest';
import type {Guest, GuestContext} from '../../host/guest';
import {StateReports} from '../state-reports';
import type {AnyMessage, ChosenTiming, Environment, Server} from './contract';

type Settings = Pick<Environment, 'heartbeatIntervalMs' | 'electionTimeoutMs'>;
type Context = GuestContext<AnyMessage, Settings>;

/** The arguments of both calls, `start` and `snapshot`. */
type CallArguments = {readonly command: string; readonly index: number; readonly data: string};

const METHODS = ['receive', 'start', 'snapshot', 'getState'] as const;
const {chosenTiming} = raft as {readonly chosenTiming?: ChosenTiming};

export function boot(context: Context): Guest<AnyMessage> {
  const reports = new StateReports({chosenTiming});
  const server = createServer(environmentOf(context, reports));
  const answers: {readonly callId: number; readonly value: unknown}[] = [];
  return {
    receive: (from, message) => server.receive(from, message),
    call: (callId, method, given) => {
      const {command, index, data} = given as CallArguments;
      if (method === 'snapshot') {
        reports.noteSnapshotCall();
        server.snapshot(index, data);
      }
      const value = method === 'start' ? server.start(command) : null;
      if (value !== null && !Number.isInteger(value)) {
        refuse('start', `returned ${String(value)}: it returns an index, or null`);
      }
      answers.push({callId, value});
    },
    settle: () => {
      const state: unknown = server.getState();
      if (typeof state !== 'object' || state === null) {
        refuse('getState', `returned ${String(state)}: it returns {term, isLeader}`);
      }
      const news = reports.since(state);
      if (news !== undefined) context.changed(news.fields, news.log);
      for (const {callId, value} of answers.splice(0)) context.result(callId, value);
    },
  };
}

function createServer(environment: Environment): Server {
  // The student's file chooses its own types of messages and records.
  const create: unknown = raft.createServer;
  if (typeof create !== 'function') refuse('createServer', 'is not exported: the kit calls it');
  const server = create(environment) as Server | undefined;
  const missing = METHODS.find(method => typeof server?.[method] !== 'function');
  if (server !== undefined && missing === undefined) return server;
  return refuse(
    'createServer', `returned no method ${missing}: a server has ${METHODS.join(', ')}`);
}

function environmentOf(context: Context, reports: StateReports): Environment {
  const {self, servers, disk: records} = context;
  const settings = chosenTiming ?? context.settings;
  return {
    self, servers, records,
    heartbeatIntervalMs: settings.heartbeatIntervalMs,
    electionTimeoutMs: settings.electionTimeoutMs,
    send: (to, message) => context.send(String(to), message),
    append: record => { context.append(record); },
    sync: () => context.sync(),
    rewrite: all => { context.rewrite(all); },
    // An entry's term is not visible from outside.
    apply: (index, command) => context.apply(index, 0, command),
    restore: (index, data) => {
      context.restore(index, data);
      reports.noteRestore(index);
    },
  };
}

function refuse(name: string, problem: string): never {
  throw new ContractError(
    `${name} ${problem}.`, {module: '#solution/own-raft/raft', function: name});
}
