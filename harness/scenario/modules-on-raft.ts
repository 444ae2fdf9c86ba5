/**
 * Import tables of servers that run an elective's state machine on the Raft of labs 1 to 7.
 *
 * Read next: subject.ts; ../extras/real-cluster/shards/group-kind.ts, for real servers.
 */
import type {BoxSpec, ModuleSource} from '../host/box';
import {sourcesOfModule} from '../host/loading/definition-line';
import {originalName} from '../host/loading/joined-exports';
import {fileSystem, path, root} from '../host/surroundings';
import {FINISHED, PLACEHOLDERS, RAFT_FILES} from '../protocols/given-files';
import {modulesOf, modulesOfWholeRaft} from './subject';
import type {Subject} from './subject';

type Modules = BoxSpec['modules'];

/** The elective's own service takes the place of lab 7's, which need not be written. */
const REPLACED = 'kv-server';

/** Lab 7b goes on in these files of earlier labs. Its lab.ts may be absent from a copy. */
export const CHANGED_FOR_SNAPSHOTS: readonly string[] = ['log', 'replication', 'timing'];

export interface OnRaft {
  /** Number of the elective, and its file that all servers run alike: 'shards/shard-server'. */
  readonly lab: number;
  readonly stateMachine: string;
  /** The subject with the Raft, if it is another one. */
  readonly raft?: Subject;
}

export function modulesOnRaft(
  subject: Subject, {lab, stateMachine, raft = subject}: OnRaft,
): Modules {
  const own = modulesOf(subject, lab);
  const shownAs = `${PLACEHOLDERS}/${REPLACED}.ts`;
  const name = `#solution/${stateMachine}`;
  const modules = {...modulesOfWholeRaft(raft), ...own};
  const service = `#solution/${REPLACED}`;
  const original = modules[originalName(service)] ?? modules[service];
  return {
    ...modules,
    ...original === undefined ? {} : {[originalName(service)]: original},
    [service]: {file: path.join(root, shownAs), shownAs},
    // Servers that asked a clock would come to different memories.
    ...own[name] === undefined ? {}
      : {[name]: {...own[name], isStateMachine: true} satisfies ModuleSource},
  };
}

/** Whether a server can run on the Raft among these files: all of it is there, and written. */
export function hasRaft(modules: Modules): boolean {
  const names = RAFT_FILES.map(file => `#solution/${file}`);
  return names.every(name => fileSystem.exists(modules[name]?.file ?? '')) &&
    firstUnwritten(modules, name => names.includes(name)) === undefined &&
    !missesWorkOfSnapshots(modules);
}

/** A student whose lab 7 is compiled was never asked to prepare her own files for snapshots. */
function missesWorkOfSnapshots(modules: Modules): boolean {
  const isCompiled = (file: string): boolean =>
    modules[`#solution/${file}`]?.shownAs === `${FINISHED}/${file}.ts`;
  return isCompiled('compaction') && !CHANGED_FOR_SNAPSHOTS.every(isCompiled);
}

/** The first function among these files that is not written yet: 'restore() in skeleton/…'. */
export function firstUnwritten(
  modules: Modules, isNeeded: (name: string) => boolean,
): string | undefined {
  const {listTodos} = require('../host/loading/parsed-source') as
    typeof import('../host/loading/parsed-source');
  const needed = Object.keys(modules)
    .filter(name => name.startsWith('#solution/') && isNeeded(name));
  for (const {file, shownAs} of needed.flatMap(name => sourcesOfModule(name, modules))) {
    if (!fileSystem.exists(file)) continue;
    const [missing] = listTodos(fileSystem.readText(file));
    if (missing !== undefined) return `${shownAs}: ${missing}() is not written yet`;
  }
  return undefined;
}
