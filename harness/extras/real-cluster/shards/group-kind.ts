/**
 * Servers of a group: they run the student's Raft, with shard-server.ts on top.
 *
 * Read next: group-server-program.ts, in the box; group-front-end.ts, before it.
 */
import diagnostics from 'node:diagnostics_channel';
import path from 'node:path';
import type {Json} from '../../../raft/messages';
import type {ServerKind} from '../server-kind';
import type {ServerOptions} from '../server-options';
import {GroupFrontEnd} from './group-front-end';
import {CHANGED} from './group-given';
import type {GroupGiven, StoredConfigurations} from './group-given';
import {Groups} from './groups';
import type {GroupsNews, GroupServers} from './groups';
import {groupModules} from './group-modules';

/** The command that starts the groups gives this to each server. */
export type GroupKindGiven = {
  readonly group: GroupGiven;
  readonly groups: readonly GroupServers[];
  /** An id for all groups together. */
  readonly clusterId: string;
  /** The folder with the Raft files, if it is another one. */
  readonly raft: string | null;
};

export function makeKind(
  {subject}: ServerOptions, given: Json, tell: (news: Json) => void,
): ServerKind {
  const {group, groups: all, clusterId, raft} = given as object as GroupKindGiven;
  const groups = new Groups(all, {current: group.first, next: null});
  diagnostics.subscribe(CHANGED, message => {
    const {value, version} = message as StoredConfigurations;
    const news: Pick<GroupsNews, 'configurations'> = {configurations: {value, version}};
    groups.hear(news);
    tell(news as object as Json);
  });
  return {
    program: path.join(__dirname, 'group-server-program.ts'),
    modules: groupModules(subject, raft),
    settings: {group: group as object as Json},
    frontEnd: parts =>
      new GroupFrontEnd({...parts, clusterId, subject, groups, group}),
    hear: news => groups.hear(news as object as GroupsNews),
  };
}
