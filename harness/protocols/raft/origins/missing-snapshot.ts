/**
 * Finds out why a server lacks a snapshot: it takes none in its role, it waits longer for each, or
 * a restart lost it.
 *
 * Paper: §7.
 * Promises: a role is blamed only if the server has applied more entries than another server needed
 * for a snapshot.
 * Read next: index.ts.
 */
import type {FailureParts, Origin} from '../../../world/lab-failure';
import {fieldsOf} from '../../../world/notation';
import {howMany} from '../../../world/text-layout';
import type {Step} from '../../../world/trace';
import type {ServerView} from '../cluster/server-view';
import {traceCutAtMs} from './exchanges';
import {reported, snapshotEnd, turnsOf} from './turns';
import type {Turn} from './turns';

/** The disk at a snapshot counts as fuller than at the one before from this factor on. */
const GROWTH_MIN = 1.5;
const SIZES_SHOWN = 4;

interface TurnInRole extends Turn {
  /** The role after the turn. It is undefined if the trace has lost the step that set it. */
  readonly role: unknown;
}

/** Undefined unless a disk is too full, and all snapshots were taken in another role. */
export function snapshotsInOneRole(
  {rule, facts}: FailureParts, views: readonly ServerView[], steps: readonly Step[],
): Origin | undefined {
  const full = views.find(({id}) => id === facts?.[0]?.who);
  if (rule !== 'little-on-the-disk' || full === undefined) return undefined;
  const turns = withRoles(turnsOf(steps), views);
  const taking = turns.filter(takesSnapshot);
  const role = taking[0]?.role;
  if (typeof role !== 'string' || taking.some(one => one.role !== role)) return undefined;
  const {lastIncludedIndex, lastApplied} = full.state;
  const hadChance = taking.map(snapshotEnd)
    .some(index => lastIncludedIndex < index && index < lastApplied);
  const otherRole = role === 'leader' ? 'follower' : 'leader';
  const applied = turns.filter(one => one.box === full.id && one.role === otherRole)
    .flatMap(({effects}) => effects.filter(({kind}) => kind === 'apply'));
  if (!hadChance || applied.length === 0) return undefined;
  const takers = [...new Set(taking.map(({box}) => box))].sort().join(' and ');
  return {
    text: `Only ${takers} took snapshots, and only as ${role}. ${full.id} applied ` +
      `${howMany(applied.length, 'entry', 'entries')} as ${otherRole}, and took none in that role.`,
    hint: 'Every server takes its own snapshots. Does apply check whether one is due after every ' +
      `entry, even if ${role === 'leader' ? 'no' : 'a'} request is waiting for that entry?`,
    functions: ['kv-server.apply'],
  };
}

/** Undefined unless a disk is too full, and was fuller at each snapshot of a steady state. */
export function laterSnapshots(
  {rule, facts}: FailureParts, steps: readonly Step[],
): Origin | undefined {
  if (rule !== 'little-on-the-disk' || traceCutAtMs(steps) !== undefined) return undefined;
  const server = facts?.[0]?.who;
  const sizes = sizesAtSnapshots(turnsOf(steps).filter(({box}) => box === server));
  const [former, last] = sizes.slice(-2);
  if (former === undefined || last === undefined || last.before < GROWTH_MIN * former.before ||
    last.after >= GROWTH_MIN * former.after) return undefined;
  const earlier = sizes.slice(-SIZES_SHOWN, -1).map(({before}) => before).join(', ');
  return {
    text: `${server} waits longer and longer. Its disk held ${earlier} and ${last.before} bytes ` +
      `before its last snapshots, but only ${last.after} bytes after the last one.`,
    hint: 'Which number do you remember as the size of the last snapshot? Is it the size of the ' +
      'state alone? raft.storedBytes also counts the log that the snapshot replaces.',
    functions: ['kv-server.@takeSnapshot', 'kv-server.@snapshotBytes'],
  };
}

/** The bytes on a disk before and after a snapshot was written. */
interface DiskSizes {
  readonly before: number;
  readonly after: number;
}

/** Empty if the server has restarted, because a crash may lose records. */
function sizesAtSnapshots(turns: readonly Turn[]): readonly DiskSizes[] {
  if (turns.slice(1).some(({input}) => input.kind === 'boot')) return [];
  const sizes: DiskSizes[] = [];
  let bytes = 0;
  for (const turn of turns) {
    for (const effect of turn.effects) {
      if (effect.kind === 'append') bytes += Buffer.byteLength(effect.record);
      if (effect.kind !== 'rewrite') continue;
      const after = Buffer.byteLength(effect.records.join(''));
      if (takesSnapshot(turn) && after < bytes) sizes.push({before: bytes, after});
      bytes = after;
    }
  }
  return sizes;
}

/** Undefined unless a restarted server applied an entry without the snapshot before it. */
export function snapshotNotRestored(steps: readonly Step[]): Origin | undefined {
  const turns = turnsOf(steps);
  const own = turns.filter(({box}) => box === turns.at(-1)?.box);
  const boot = own.findLast(({input}) => input.kind === 'boot');
  if (boot === undefined || snapshotEnd(boot) === 0) return undefined;
  const first = own.slice(own.indexOf(boot)).flatMap(({effects}) => effects)
    .find(({kind}) => kind === 'apply' || kind === 'restore');
  return first?.kind !== 'apply' ? undefined : {
    text: `At t=${boot.atMs}ms, ${boot.box} started again with a log that begins after index ` +
      `${snapshotEnd(boot)}, but state.snapshot was not set.`,
    hint: 'The kit gives the state machine whatever is in state.snapshot. Does restore set ' +
      'state.snapshot? Did answer save it?',
    functions: ['persistence.restore', 'persistence.answer'],
  };
}

function withRoles(turns: readonly Turn[], views: readonly ServerView[]): readonly TurnInRole[] {
  const roles = turns.map(turn => reported(turn, 'fields')['role']);
  const changing = new Set(turns.filter((_, n) => roles[n] !== undefined).map(({box}) => box));
  const roleByServer = new Map<string, unknown>(
    views.filter(({id}) => !changing.has(id)).map(({id, state}) => [id, state.role]));
  return turns.map((turn, n) => {
    if (roles[n] !== undefined) roleByServer.set(turn.box, roles[n]);
    return {...turn, role: roleByServer.get(turn.box)};
  });
}

function takesSnapshot(turn: Turn): boolean {
  const {input} = turn;
  if (input.kind === 'boot' || snapshotEnd(turn) === 0) return false;
  return input.kind !== 'receive' || fieldsOf(input.message)?.['type'] !== 'InstallSnapshot';
}
