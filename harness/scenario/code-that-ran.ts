/**
 * Which of the student's functions a failure leads to, when there is no stack to show.
 *
 * A property breaks long after the call that broke it has returned. But the given half calls the
 * same functions for the same input, and the last input is known; or the failure names them.
 * Promises: only functions of the student's own files are named, in the order they are called.
 * Read next: guests/server.ts, which loads them.
 */
import type {BoxId, Input, ModuleSource} from '../host/box';
import {
  definitionLine, findComparer, findDelegate, findFieldReader, findStringTester, findTimerCallback,
  mentionsMethod,
} from '../host/definition-line';
import type {FailureParts} from '../world/lab-failure';
import type {Trace} from '../world/trace';

/** 'file.function', by the type of a message or the name of a call. */
const RUNS: Readonly<Record<string, readonly string[]>> = {
  boot: ['persistence.restore'],
  AppendEntries: [
    'replication.handleAppendEntries', 'commit.learnCommitIndex', 'commit.takeCommitted',
  ],
  AppendEntriesResults: [
    'replication.receiveAppendEntriesResults', 'commit.advanceCommitIndex', 'commit.takeCommitted',
    'replication.appendEntriesFor', 'reads.roundAnswered', 'timing.resultsReceived',
  ],
  RequestVote: ['election.handleRequestVote'],
  RequestVoteResults: [
    'election.receiveRequestVoteResults', 'election.becomeLeader', 'reads.leadershipBegan',
    'timing.leadershipBegan',
  ],
  InstallSnapshot: ['compaction.handleInstallSnapshot'],
  InstallSnapshotResults: ['compaction.receiveInstallSnapshotResults'],
  appoint: ['election.becomeLeader'],
  startElection: ['election.becomeCandidate', 'election.requestVoteFor'],
  submit: ['log.append', 'commit.advanceCommitIndex', 'timing.entriesAppended'],
  replicate: ['replication.appendEntriesFor'],
  read: ['reads.read'],
  timer: [
    'election.becomeCandidate', 'election.requestVoteFor', 'replication.appendEntriesFor',
  ],
};

/** Where the rest stands that a rule may speak of. */
const OTHERS = ['terms.observeTerm', 'terms.becomeFollower', 'replication.initializeLeader'];

const FINDERS_BY_SIGN: Readonly<Record<string, typeof findFieldReader>> = {
  '@': findFieldReader, '=': findStringTester, '>': findTimerCallback, '<': findComparer,
  '~': findDelegate,
};

type Modules = Readonly<Record<string, ModuleSource>>;

export interface CodeOfRun {
  readonly trace: Trace;
  /** The import table of the subject. */
  readonly modules: Modules;
  /** In a mixed cluster the last input may have run somebody else's code. */
  isSubjects(box: BoxId): boolean;
  /** The functions that can have broken the rule, if the protocol knows. */
  readonly behind?: readonly string[] | undefined;
  /** The functions whose task the rule is, for a failure that names none: 'kv-server.apply'. */
  readonly tasks?: readonly string[] | undefined;
}

/** A broken property has no stack: the functions that ran in that step lead to the line. */
export function withCode(found: FailureParts, code: CodeOfRun): FailureParts {
  const parts = withMissingCall(found, code.modules);
  const {functions, origin} = parts;
  const ofOrigin = codeOf(origin?.functions ?? [], code.modules);
  if (ofOrigin.length > 0) return {...parts, places: ofOrigin};
  if (parts.stack !== undefined) return parts;
  if (functions !== undefined) return {...parts, places: codeOf(functions, code.modules)};
  const {behind = [], tasks = [], modules} = code;
  const ofTasks = codeOf(tasks, modules);
  if (ofTasks.length > 0) return {...parts, places: ofTasks};
  const isBehind = (name: string): boolean => behind.includes(name.split('.')[1]!);
  if (parts.isOfLastInput ?? parts.kind === 'safety') {
    const ran = functionsThatRan(code);
    const culprits = ran.filter(isBehind);
    return {...parts, places: codeOf(culprits.length > 0 ? culprits : ran, modules)};
  }
  if (behind.length !== 1) return parts;
  const places = codeOf([...new Set([...Object.values(RUNS).flat(), ...OTHERS])].filter(isBehind),
    modules);
  return places.length === 0 ? parts : {...parts, places};
}

/** A function that is never called cannot be at fault, but its caller is. */
function withMissingCall(parts: FailureParts, modules: Modules): FailureParts {
  if (parts.origin?.unlessCalled === undefined) return parts;
  const {unlessCalled: {module, method, hint, functions}, ...origin} = parts.origin;
  const source = modules[`#solution/${module}`];
  const isMissing = source?.file.endsWith('.ts') === true && !mentionsMethod(source.file, method);
  return isMissing ? {...parts, hint, origin: {...origin, hint, functions}} : {...parts, origin};
}

/** Removes the stack, and the file and line that the claim of a thrown error names. */
export function withoutPlaces(parts: FailureParts): FailureParts {
  return {...parts, stack: [], claim: parts.claim.replace(/ \([^()]+\.ts(?::\d+)?\)/g, '')};
}

/** 'commit.advanceCommitIndex' for each function that ran in the last input. */
function functionsThatRan({trace, isSubjects}: CodeOfRun): readonly string[] {
  const last = trace.steps.findLast(step => step.kind === 'input');
  if (last?.kind !== 'input' || !isSubjects(last.box)) return [];
  return RUNS[keyOf(last.input)] ?? [];
}

/**
 * 'advanceCommitIndex (skeleton/commit.ts:28)' for 'commit.advanceCommitIndex'. The name
 * 'kv-client.@requestTimeoutMs' stands for the function that reads this field,
 * 'kv-client.@Promise' for the one that creates such an object, and 'driver.=sync' for the one that
 * compares something with this string. 'timing.>heartbeatIntervalMs' is the callback of the timer
 * with that delay, and must be first in its list. 'timing.<lastIndex' compares that number with
 * another, and 'reads.~roundAnswered.round' is the helper of roundAnswered that uses this.round.
 */
function codeOf(functions: readonly string[], modules: Modules): readonly string[] {
  const places = functions.flatMap(name => {
    const [file = '', ...path] = name.split('.');
    const functionName = path.join('.');
    const source = modules[`#solution/${file}`];
    if (source === undefined || source.shownAs.startsWith('harness/')) return [];
    const find = FINDERS_BY_SIGN[functionName.charAt(0)];
    if (find !== undefined) {
      const reader = find(source.file, functionName.slice(1));
      return reader === undefined ? [] : [`${reader.name} (${source.shownAs}:${reader.line})`];
    }
    const line = definitionLine(source.file, functionName);
    return line === null ? [] : [`${functionName} (${source.shownAs}:${line})`];
  });
  return [...new Set(places)];
}

function keyOf(input: Input): string {
  if (input.kind === 'call') return input.method;
  if (input.kind !== 'receive') return input.kind;
  return String((JSON.parse(input.message) as {readonly type?: unknown}).type);
}
