/**
 * A case that calls one function with a Raft server, and checks all of the server's state.
 *
 * Paper: Figure 2, "State".
 * Promises: a field that the case does not name must stay as it was. So must the election timer.
 * Harmless changes are accepted: a leader's own key in nextIndex and matchIndex, and a reset of the
 * timer by a candidate or a leader.
 * Read next: direct-test.ts; ../testing/test-server.ts.
 */
import {logTerms} from '../testing/drawn-log';
import type {TestServerOptions} from '../testing/server-options';
import type {TestServer} from '../testing/test-server';
import {CaseFailed} from './case-run';
import type {CaseRun} from './case-run';
import {findReason} from './case-story';
import type {Reasons} from './case-story';
import {ANYTHING} from './direct-test';

const FIELDS = [
  'currentTerm', 'role', 'votedFor', 'leaderId', 'votesGranted', 'snapshot', 'log', 'commitIndex',
  'lastApplied', 'matchIndex', 'nextIndex',
] as const;

type Field = (typeof FIELDS)[number];

/** `log` is written as '1 1 2', and `votesGranted` as a sorted array. */
export type ServerFields = Readonly<Partial<Record<Field, unknown>>>;

export interface ServerCase {
  readonly state: TestServerOptions;
  /**
   * Calls of the same file's functions that come first, each as a name and arguments. A design may
   * keep notes of its own, so a state that it has to know must be reached this way.
   */
  readonly earlier?: readonly (readonly [name: string, ...values: unknown[]])[];
  /** The fields that the earlier calls must lead to. A mismatch is a failure of the set-up. */
  readonly afterEarlier?: ServerFields;
  /** The arguments after the server. */
  readonly arguments?: readonly unknown[];
  /** The result is checked only if this key is there. */
  readonly returns?: unknown;
  /** New values. In `nextIndex` and `matchIndex`, a server that is left out may have any value. */
  readonly changes?: ServerFields;
  /** The default is 'either' for a candidate or a leader, and false for a follower. */
  readonly resetsTimer?: boolean | 'either';
  /** Reasons for this case alone: for a field, 'result', 'result.term' or 'the election timer'. */
  readonly why?: Reasons;
}

/** Returns the server, for more checks. */
export function runServerCase(run: CaseRun, calls: string, serverCase: ServerCase): TestServer {
  const [file = '', name = ''] = calls.split('.');
  const server = run.server(serverCase.state);
  const functions = run.load<Record<string, (...values: unknown[]) => unknown>>(file);
  for (const [earlierName, ...values] of serverCase.earlier ?? []) {
    run.setUp(`the state after ${earlierName}`, () =>
      run.call(functions, earlierName, server, ...structuredClone(values)));
  }
  run.setUp('its earlier calls to work', () =>
    expectFields(run, server, serverCase.afterEarlier ?? {}));
  const before = readUnchangedFields(server);
  const wasFollower = server.state.role === 'follower';
  const resetsBefore = server.electionTimerResets;
  // The function may keep or change its arguments, and several cases may share them.
  const result = run.call(functions, name, server, ...structuredClone(serverCase.arguments ?? []));

  if (result instanceof Promise) {
    throw new CaseFailed({name, actual: 'async', expected: 'a function without async'});
  }
  try {
    expectFields(run, server, {...before, ...serverCase.changes});
    if ('returns' in serverCase) run.expect('result', result, serverCase.returns);
    const {resetsTimer = wasFollower ? false : 'either'} = serverCase;
    expectTimer(run, server.electionTimerResets > resetsBefore, resetsTimer);
  } catch (error) {
    if (!(error instanceof CaseFailed)) throw error;
    const {mismatch} = error;
    const why = findReason(serverCase.why ?? {}, mismatch.name) ?? mismatch.why;
    throw new CaseFailed({...mismatch, why});
  }
  return server;
}

export function readFields({state}: TestServer): ServerFields {
  const {votesGranted, nextIndex, matchIndex, snapshot} = state;
  return {
    ...state,
    log: logTerms(state.log),
    snapshot: snapshot && {...snapshot},
    votesGranted: votesGranted instanceof Set ? [...votesGranted].sort() : votesGranted,
    nextIndex: {...nextIndex},
    matchIndex: {...matchIndex},
  };
}

/** Returns the expected fields of a server that changes nothing. A leader may count itself. */
function readUnchangedFields(server: TestServer): ServerFields {
  const {self, state} = server;
  const fields = readFields(server);
  if (state.role !== 'leader') return fields;
  return {
    ...fields,
    nextIndex: {...state.nextIndex, [self]: ANYTHING},
    matchIndex: {...state.matchIndex, [self]: ANYTHING},
  };
}

/** Checks the fields that `expected` names. */
export function expectFields(run: CaseRun, server: TestServer, expected: ServerFields): void {
  const actual = readFields(server);
  for (const field of FIELDS) {
    if (field in expected) run.expect(field, actual[field], expected[field]);
  }
}

function expectTimer(run: CaseRun, wasReset: boolean, mustReset: boolean | 'either'): void {
  if (mustReset === 'either' || wasReset === mustReset) return;
  const describe = (isReset: boolean): string => (isReset ? 'reset' : 'left alone');
  run.failInWords({
    name: 'the election timer', actual: describe(wasReset), expected: describe(mustReset),
  });
}
