/**
 * Finds the function that left a server in a state over which another one stumbles.
 *
 * Paper: §7; Figure 2, "State".
 * Promises: only states that no correct server is ever in are blamed. The writer is the function
 * that handles the input in which the state came about.
 * Read next: index.ts.
 */
import type {Input} from '../../../host/box';
import type {FailureParts, Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import type {Fields} from '../../../world/notation';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {reported, turnsOf} from './turns';

const RESTORE = 'persistence.restore';
const TAKE = 'compaction.takeSnapshot';
const INSTALL = 'compaction.handleInstallSnapshot';

/** Functions that move the beginning of a log, by the input that they handle. */
const SNAPSHOT_WRITERS: Readonly<Record<string, string>> = {
  boot: RESTORE, InstallSnapshot: INSTALL,
};

/** Undefined if every server's state is sound, as far as it was reported. */
export function stateWriter(
  {stack = []}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const last = steps.findLast(step => step.kind === 'input');
  const stopped = views.find(({id}) => id === last?.box);
  // The log throws for whoever calls it.
  const thrownIn = stack.map(frame => /^(\w+) \(/.exec(frame)?.[1])
    .find(name => name === 'appendEntriesFor' || name === 'takeCommitted');
  return views.map(view => behindSnapshot(view, steps)).find(origin => origin !== undefined) ??
    (stopped && last && thrownIn !== undefined
      ? stumbledOver(thrownIn, stopped, nameOf(last.input)) : undefined);
}

/** Undefined unless the log threw at a call from persistence.ts. */
export function refusedByLog(
  {rule, claim, stack = []}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  const position = stack.findIndex(frame => frame.includes('persistence.ts:'));
  const method = /^RaftLog\.(\w+) /.exec(stack[position - 1] ?? '')?.[1];
  const caller = stack[position];
  const last = steps.findLast(step => step.kind === 'input');
  if (rule !== 'survives-every-input' || !method || !caller || !last) return undefined;
  const name = `persistence.${/(\w+) \(/.exec(caller)?.[1] ?? 'restore'}`;
  const text = `The error came from log.${method}, which got its arguments from ${caller}.`;
  if (method === 'entriesFrom') {
    const writer = SNAPSHOT_WRITERS[nameOf(last.input)] ?? TAKE;
    return discardedTooMuch(claim, last.input) ?? {
      text, functions: [name, writer],
      hint: 'The log begins at log.lastIncludedIndex + 1. Does that line ask for an earlier ' +
        `entry? If its index comes from state.snapshot, does ${writer.split('.')[1]} give the ` +
        'snapshot and the log the same index?',
    };
  }
  if (method === 'resetTo') {
    const rewrite = steps.findLast(step =>
      step.kind === 'effect' && step.box === last.box && step.effect.kind === 'rewrite');
    const isUnsaved = last.input.kind === 'boot' && !/index/i.test(last.input.disk.join());
    return {
      text: isUnsaved ? `${text} No record on the disk has a field lastIncludedIndex.` : text,
      functions: isUnsaved ? ['persistence.@rewrite', name] : [name, 'persistence.@rewrite'],
      steps: rewrite ? [rewrite.sequence] : [],
      hint: 'Does rewrite get the whole snapshot, with its index and its term? Does restore read ' +
        'them from that record, under the same names?',
    };
  }
  return {text, functions: [...new Set([name, RESTORE, 'persistence.answer'])]};
}

/** An error comes before the input's report, so only its message can say where the log began. */
function discardedTooMuch(claim: string, input: Input): Origin | undefined {
  if (input.kind !== 'call' || input.method !== 'takeSnapshot') return undefined;
  const index = Number(fieldsOf(input.arguments)?.['index']);
  const end = Number(/above lastIncludedIndex (\d+)/.exec(claim)?.[1]);
  return end > index ? {
    text: `takeSnapshot got index ${index}, and left the log with lastIncludedIndex ${end}.`,
    hint: 'Which index does takeSnapshot pass to discardThrough?', functions: [TAKE],
  } : undefined;
}

/** Undefined unless entries were late after a snapshot's results had moved nextIndex too far. */
export function overshotNextIndex(
  {rule}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  if (rule !== 'quick-commands') return undefined;
  return turnsOf(steps).flatMap(turn => {
    const {box, atMs, input, sequences} = turn;
    if (input.kind !== 'receive' || nameOf(input) !== 'InstallSnapshotResults') return [];
    const end = Number(fieldsOf(input.message)?.['lastIncludedIndex']);
    const next = (reported(turn, 'fields')['nextIndex'] as Fields | undefined)?.[input.from];
    return typeof next !== 'number' || next <= end + 1 ? [] : {
      text: `At t=${atMs}ms, ${input.from} confirmed a snapshot up to index ${end}, and ${box} ` +
        `moved its nextIndex to ${next}.`,
      hint: 'The next entry to send is the one after results.lastIncludedIndex. Where does ' +
        'receiveInstallSnapshotResults take nextIndex from?',
      functions: ['compaction.receiveInstallSnapshotResults'], steps: sequences.slice(0, 1),
    };
  })[0];
}

/** Undefined if each snapshot that was saved ends where the log of its server began. */
export function wrongSnapshot(steps: readonly Step[]): Origin | undefined {
  const boundaryByServer = new Map<string, string>();
  let input: Input | undefined;
  for (const step of steps) {
    if (step.kind === 'input') input = step.input;
    if (step.kind === 'input' && input?.kind === 'boot') boundaryByServer.set(step.box, '0/0');
    if (step.kind !== 'effect' || input === undefined) continue;
    const {box, effect, atMs} = step;
    if (effect.kind === 'changed' && effect.fields.includes('"lastIncludedIndex"')) {
      boundaryByServer.set(box, lastIncluded(fieldsOf(effect.fields) ?? {}));
    }
    const boundary = boundaryByServer.get(box);
    if (effect.kind !== 'rewrite' || boundary === undefined) continue;
    const saved = effect.records.flatMap(record => snapshotsIn(JSON.parse(record)));
    if (saved.length === 0 || saved.includes(boundary)) continue;
    const writer = SNAPSHOT_WRITERS[nameOf(input)] ?? TAKE;
    const name = writer.split('.')[1];
    return {
      text: `At t=${atMs}ms, after ${name}, ${box} saved a snapshot with lastIncluded=` +
        `${saved[0]}, but its log had lastIncluded=${boundary}. The two must be equal.`,
      hint: `Does ${name} give state.snapshot and the log the same index, and the term of the ` +
        'entry at that index? Does answer save state.snapshot unchanged?',
      functions: [writer],
    };
  }
  return undefined;
}

/** Makes the same comparison for guests/long-life/long-server-guest.ts, whose disk is played. */
export function logBesideSnapshot(steps: readonly Step[]): Origin | undefined {
  for (const {input, effects} of turnsOf(steps)) {
    const value = effects.find(one => one.kind === 'result')?.value ?? '';
    if (input.kind !== 'call' || !value.includes('"log.lastIncludedIndex"')) continue;
    const {'snapshot.lastIncludedIndex': end, 'log.lastIncludedIndex': start} =
      fieldsOf(value) ?? {};
    if (end === start) continue;
    const writer = [RESTORE, TAKE, INSTALL].find(name => name.endsWith(`.${input.method}`));
    return writer === undefined ? undefined : {
      text: `After ${input.method}, the snapshot had lastIncludedIndex ${JSON.stringify(end)}, ` +
        `but the log had ${JSON.stringify(start)}. The two must be equal.`,
      hint: Number(start) > Number(end)
        ? `Does ${input.method} set state.snapshot on every path that calls discardThrough or ` +
          'resetTo, with the same index?'
        : `Does ${input.method} call discardThrough or resetTo on every path that sets ` +
          'state.snapshot, with the same index?',
      functions: [writer],
    };
  }
  return undefined;
}

/** Records have any form, so a snapshot is recognized by its three fields. */
export function snapshotsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null || 'command' in value) return [];
  const isSnapshot = ['lastIncludedIndex', 'lastIncludedTerm', 'data'].every(key => key in value);
  return isSnapshot ? [lastIncluded(value as Fields)] : Object.values(value).flatMap(snapshotsIn);
}

function lastIncluded({lastIncludedIndex, lastIncludedTerm}: Fields): string {
  return [lastIncludedIndex, lastIncludedTerm].map(value => JSON.stringify(value)).join('/');
}

function behindSnapshot({id, state}: ServerView, steps: readonly Step[]): Origin | undefined {
  const {lastIncludedIndex} = state;
  const fields = (['commitIndex', 'lastApplied'] as const)
    .filter(name => state[name] < lastIncludedIndex).map(name => `${name} ${state[name]}`);
  if (fields.length === 0) return undefined;
  const written = steps.findLastIndex(step => step.kind === 'effect' && step.box === id &&
    step.effect.kind === 'changed' && 'lastIncludedIndex' in (fieldsOf(step.effect.fields) ?? {}));
  const during = steps.slice(0, Math.max(0, written)).findLast(step => step.kind === 'input');
  if (during === undefined) return undefined;
  const writer = SNAPSHOT_WRITERS[nameOf(during.input)] ?? TAKE;
  return {
    text: `At t=${during.atMs}ms, ${writer.split('.')[1]} left ${id} with a snapshot up to index ` +
      `${[lastIncludedIndex, ...fields.slice(0, -1)].join(', ')} and ${fields.at(-1)}. ` +
      'A snapshot is committed and applied.',
    functions: [writer],
  };
}

/** An error comes before the input's report, so the view shows the state before that input. */
function stumbledOver(thrownIn: string, view: ServerView, input: string): Origin | undefined {
  const {id, state: {lastIncludedIndex, role}} = view;
  if (thrownIn === 'appendEntriesFor' && role === 'leader' && lastIncludedIndex > 0) {
    return {
      text: `${id} has a snapshot up to index ${lastIncludedIndex}. appendEntriesFor is called ` +
        'for a follower that needs it only if installSnapshotFor returns undefined.',
      functions: ['compaction.installSnapshotFor'],
    };
  }
  const writer = SNAPSHOT_WRITERS[input];
  return thrownIn !== 'takeCommitted' || writer === undefined ? undefined : {
    text: `takeCommitted ran on the state that ${writer.split('.')[1]} had just written.`,
    functions: [writer],
  };
}

function nameOf(input: Input): string {
  return input.kind === 'receive' ? String(fieldsOf(input.message)?.['type']) : input.kind;
}
