/**
 * A program for a box: a server of labs 3 to 7b, which shows only what a server of lab 12 does.
 *
 * Read next: wrapping-host.ts, which runs it in place of lab 12's own program.
 */
import {solution} from '../../../../harness/guests/server';
import {StateChanges} from '../../../../harness/guests/state-changes';
import type {Guest, GuestContext} from '../../../../harness/host/guest';
import {ServerProgram} from '../../../../harness/raft/given/server';
import type {RaftService, Service} from '../../../../harness/raft/service';

type CallArguments = {readonly command: string; readonly index: number; readonly data: string};

export function boot(context: GuestContext): Guest {
  const state = {role: 'follower', currentTerm: 0};
  const {program, raft} = startServer({
    ...context, changed: fields => { Object.assign(state, fields); },
  });
  const changes = new StateChanges();
  const answers: {readonly callId: number; readonly value: number | null}[] = [];
  return {
    receive: (from, message) => program.receive(from, message),
    call: (callId, method, given) => {
      const {command, index, data} = given as CallArguments;
      if (method === 'snapshot') raft.takeSnapshot(index, data);
      const value = method === 'start' ? raft.submit(command)?.index ?? null : null;
      answers.push({callId, value});
    },
    settle: isAgain => {
      program.settle(isAgain);
      const changed = changes.since({term: state.currentTerm, isLeader: state.role === 'leader'});
      if (changed !== undefined) context.changed(changed);
      for (const {callId, value} of answers.splice(0)) context.result(callId, value);
    },
    get isUnsettled() { return program.isUnsettled; },
    get hasMore() { return program.hasMore; },
  };
}

/** The real service is outside the box. The one inside only gets hold of Raft. */
function startServer(context: GuestContext): {program: ServerProgram; raft: RaftService} {
  const given: RaftService[] = [];
  class EmptyService implements Service {
    constructor(raft: RaftService) { given.push(raft); }
    apply(): void {}
    restore(): void {}
    leadershipEnded(): void {}
    handleRequest(): void {}
  }
  const rpcTimeoutMs = 4 * Number(context.settings['heartbeatIntervalMs']);
  const settings = {...context.settings, rpcTimeoutMs, service: 'kv'};
  const program = new ServerProgram({...context, settings}, {...solution, KvServer: EmptyService});
  return {program, raft: given[0]!};
}
