/**
 * Checks the state around each of your functions, so that a failure names the one that spoiled it.
 *
 * Promises: a call from one of your files into another is checked too. A helper in the same file
 * counts as a part of its caller.
 * Given. You need not change this file.
 * Read next: state-flaws.ts.
 */
import {ContractError} from '../../host/guest';
import type {Culprit} from './contract';
import {findFlaw, showState} from './state-flaws';
import type {CheckedServer} from './state-flaws';

/** The functions that change the state, by file. */
const GUARDED = {
  terms: ['observeTerm', 'becomeFollower'],
  replication: ['initializeLeader', 'handleAppendEntries', 'receiveAppendEntriesResults'],
  commit: ['advanceCommitIndex', 'learnCommitIndex', 'takeCommitted'],
  election: ['becomeCandidate', 'handleRequestVote', 'receiveRequestVoteResults', 'becomeLeader'],
  compaction: ['takeSnapshot', 'handleInstallSnapshot', 'receiveInstallSnapshotResults'],
} as const;

export const RESTORE: Culprit = {module: '#solution/persistence', function: 'restore'};

/** Bad state can cause errors of these names. The kit's limits and `todo()` have others. */
const STUMBLES: readonly unknown[] = ['Error', 'TypeError', 'RangeError', 'ContractError'];

/** Replaces the exports of your files by functions that go through their server's guard. */
export function guardFunctions(files: Readonly<Record<keyof typeof GUARDED, object>>): void {
  for (const [file, exported] of Object.entries(files)) {
    for (const name of GUARDED[file as keyof typeof GUARDED]) {
      const original: unknown = Reflect.get(exported, name);
      // Frozen functions are the kit's placeholders, which all servers share.
      if (typeof original !== 'function' || Object.isFrozen(original)) continue;
      const culprit = {module: `#solution/${file}`, function: name};
      Reflect.set(exported, name, (...given: [{readonly guard?: StateGuard}?]): unknown => {
        const call = (): unknown => Reflect.apply(original, exported, given);
        const guard = given[0]?.guard;
        return guard === undefined ? call() : guard.run(culprit, call);
      });
    }
  }
}

interface Finding {
  readonly field: string;
  readonly text: string;
  readonly rule: string;
  /** Undefined if the flaw appeared outside of all guarded functions. */
  readonly writer: Culprit | undefined;
  isFatal: boolean;
}

export class StateGuard {
  private running: Culprit | undefined;
  private finding: Finding | undefined;

  constructor(private readonly server: CheckedServer) {}

  /** @throws ContractError if the call leaves a fatal flaw, or throws after any flaw was left. */
  run<Result>(culprit: Culprit, call: () => Result): Result {
    const {state} = this.server;
    const caller = this.running;
    // The role may be set before or after a new leader's tables are.
    const makesTables = culprit.function === 'initializeLeader';
    this.check(caller, !makesTables && state.role === 'leader');
    this.running = culprit;
    let result: Result;
    try {
      result = call();
    } catch (error) {
      const isStumble = error instanceof Error && STUMBLES.includes(error.name);
      if (isStumble && caller === undefined) this.report(`, and then ${culprit.function} failed`);
      throw error;
    } finally {
      this.running = caller;
    }
    this.check(culprit, makesTables || state.role === 'leader');
    // A caller may still repair what its helper left.
    if (caller === undefined && this.finding?.isFatal === true) this.report('');
    return result;
  }

  private check(writer: Culprit | undefined, isLeading: boolean): void {
    const flaw = findFlaw(this.server, isLeading);
    if (flaw === undefined) {
      this.finding = undefined;
      return;
    }
    const {field, rule, isFatal} = flaw;
    const value = this.server.state[field];
    if (this.finding?.field !== field) {
      this.finding = {field, text: `${field} = ${showState(value)}`, rule, writer, isFatal};
    }
    // JSON leaves out what is undefined, and a server may take a missing vote for none.
    const isMissingVote = field === 'votedFor' && value === undefined;
    this.finding.isFatal = isFatal && !(isMissingVote && this.finding.writer === RESTORE);
  }

  private report(sequel: string): void {
    if (this.finding?.writer === undefined) return;
    const {field, text, rule, writer} = this.finding;
    const message = `${writer.function} left state.${text}${sequel} — ${rule}.`;
    throw new ContractError(message, {...writer, field});
  }
}
