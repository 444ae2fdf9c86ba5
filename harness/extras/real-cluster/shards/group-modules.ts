/**
 * The files that servers of a group run: Raft from one folder, and shards/ from the subject.
 *
 * Read next: ../../../scenario/modules-on-raft.ts.
 */
import type {BoxSpec} from '../../../host/box';
import {findLab} from '../../../scenario/labs';
import {modulesOnRaft} from '../../../scenario/modules-on-raft';
import {findSubject, modulesOf} from '../../../scenario/subject';

type Modules = BoxSpec['modules'];

/** @param raft a folder, or null for that of the subject. */
export function groupModules(subject: string, raft: string | null): Modules {
  return modulesOnRaft(findSubject(subject), {
    lab: findLab('shards').number, stateMachine: 'shards/shard-server',
    raft: findSubject(raft ?? subject),
  });
}

/** For movers and clients. */
export function shardsModules(subject: string): Modules {
  return modulesOf(findSubject(subject), findLab('shards').number);
}
