/**
 * Several groups of servers, each a cluster of its own, that share all keys.
 *
 * This process hears who leads each group, and from the first group the configurations. It tells
 * all servers, so that each knows where to send a client.
 * Promises: as ../cluster.ts, for all groups together. Nothing that is acknowledged depends on what
 * this process tells.
 * Read next: groups-folder.ts; group-kind.ts, for what runs in a server's process.
 */
import path from 'node:path';
import type {Configuration} from '../../../guests/shards/messages';
import type {Json, ServerId} from '../../../raft/messages';
import {FolderInUse, lockFolder} from '../../../system/folder-lock';
import {Cluster, ClusterRefused} from '../cluster';
import type {ClusterEvent, ClusterOptions, ServerView} from '../cluster';
import type {ServerAddress} from '../redis/command';
import {makeFolder} from '../storage/data-folder';
import {RecordFileError} from '../storage/record-format';
import {leaderOf} from '../who-leads';
import {firstConfiguration} from './first-configuration';
import type {GroupKindGiven} from './group-kind';
import type {GroupId, GroupServers, GroupsNews} from './groups';
import {
  expectGroups, folderOfGroup, generationsIn, newGroupsFile, writeGroupsFile,
} from './groups-folder';
import type {GroupsFile} from './groups-folder';

export interface GroupsOptions extends Omit<ClusterOptions, 'kind' | 'hear' | 'firstServer'> {
  readonly groups: number;
  /** The folder with the Raft files; that of the subject if absent. */
  readonly raft?: string;
}

const KIND = path.join(__dirname, 'group-kind.ts');

export class ClusterOfGroups {
  /** All servers, those of the first group first. */
  readonly addresses: Readonly<Record<ServerId, ServerAddress>>;
  readonly groups: readonly GroupServers[];
  /** A cluster for each group. There is none before it starts. */
  parts: readonly Cluster[] = [];
  private configurations: GroupsNews['configurations'];
  private toldLeaders = '';
  private unlock: (() => void) | undefined;
  /** Once it has started. */
  private file: GroupsFile | undefined;
  private onChange: (() => void)[] = [];

  constructor(
    private readonly options: GroupsOptions,
    private readonly tell: (event: ClusterEvent) => void = () => undefined,
  ) {
    const {groups, servers, port, serverPort} = options;
    this.groups = Array.from({length: groups}, (_, group) => ({
      id: `G${group + 1}`,
      addresses: Object.fromEntries(Array.from({length: servers}, (_, n) => {
        const place = group * servers + n;
        return [`S${place + 1}`,
          {host: '127.0.0.1', port: port + place, serverPort: serverPort + place}];
      })),
    }));
    this.addresses = Object.assign({}, ...this.groups.map(({addresses}) => addresses)) as
      Record<ServerId, ServerAddress>;
  }

  /** @throws ClusterRefused */
  async start(): Promise<void> {
    const file = this.openFolder();
    this.parts = this.groups.map((_, place) => this.partAt(place, file));
    const starts = await Promise.allSettled(this.parts.map(part => part.start()));
    const refused = starts.find(start => start.status === 'rejected');
    if (refused !== undefined) {
      const begun = this.parts.filter((_, place) => starts[place]?.status === 'fulfilled');
      await Promise.all(begun.map(part => part.stop()));
      this.unlock?.();
      throw refused.reason;
    }
    this.file = file;
    this.noteGenerations(file);
    this.inform();
  }

  view(): readonly ServerView[] {
    return this.parts.flatMap(part => part.view());
  }

  /** The leader of the first group that has one: any server knows who else to ask. */
  leader(): ServerId | undefined {
    return this.parts.map(part => part.leader()).find(leader => leader !== undefined);
  }

  kill(id: ServerId): void {
    for (const part of this.parts) part.kill(id);
  }

  startAgain(id: ServerId): void {
    for (const part of this.parts) part.startAgain(id);
  }

  killAll(): void {
    for (const part of this.parts) part.killAll();
  }

  /** Resolves when the condition holds; it is looked at whenever something has changed. */
  async until(holds: () => boolean): Promise<void> {
    while (!holds()) {
      await new Promise<void>(changed => { this.onChange.push(changed); });
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.parts.map(part => part.stop()));
    if (this.file !== undefined) this.noteGenerations(this.file);
    this.unlock?.();
    this.unlock = undefined;
  }

  /** On a full disk nothing can be noted, and an older copy of a group may go unnoticed. */
  private noteGenerations(file: GroupsFile): void {
    const {data} = this.options;
    try {
      const generations = generationsIn(data, this.groups.map(({id}) => id));
      writeGroupsFile(data, {...file, generations});
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === undefined) throw error;
    }
  }

  /** @throws ClusterRefused */
  private openFolder(): GroupsFile {
    const {data, port} = this.options;
    const ids = this.groups.map(({id}) => id);
    try {
      const known = expectGroups(data, this.options, ids);
      const first: Configuration = known?.first ?? firstConfiguration(ids);
      makeFolder(data);
      this.unlock = lockFolder(data);
      const file = {...known ?? newGroupsFile(this.options, first, port), port};
      writeGroupsFile(data, file);
      return file;
    } catch (error) {
      this.unlock?.();
      const {message} = error as Error;
      const isPlain = error instanceof RecordFileError || error instanceof FolderInUse;
      throw new ClusterRefused(isPlain ? message : `cannot keep data in ${data}: ${message}`);
    }
  }

  private partAt(place: number, {cluster, first}: GroupsFile): Cluster {
    const {servers, data, port, serverPort, raft, ...options} = this.options;
    const {id} = this.groups[place]!;
    const given: GroupKindGiven = {
      group: {id, first, hasRegister: place === 0}, groups: this.groups, clusterId: cluster,
      raft: raft ?? null,
    };
    return new Cluster({
      ...options, group: id, servers, data: folderOfGroup(data, id),
      firstServer: place * servers + 1,
      port: port + place * servers, serverPort: serverPort + place * servers,
      kind: {file: KIND, given: given as object as Json},
      hear: news => this.hear(news as object as GroupsNews),
    }, event => {
      this.tell(event);
      this.look(event);
    });
  }

  /** The first group has another configuration, or one of its servers comes to know an old one. */
  private hear({configurations}: Partial<GroupsNews>): void {
    const known = this.configurations?.version ?? -1;
    if (configurations === undefined || configurations.version <= known) return;
    this.configurations = configurations;
    this.inform();
  }

  private look({kind}: ClusterEvent): void {
    const leaders = JSON.stringify(this.leaders());
    // A server that has just started knows nothing.
    if (leaders !== this.toldLeaders || kind === 'up') this.inform();
    const waiting = this.onChange;
    this.onChange = [];
    for (const go of waiting) go();
  }

  private leaders(): GroupsNews['leaders'] {
    const all: Record<GroupId, {readonly id: ServerId; readonly term: number}> = {};
    for (const [place, part] of this.parts.entries()) {
      const leader = leaderOf(part.view());
      if (leader !== undefined) all[this.groups[place]!.id] = leader;
    }
    return all;
  }

  private inform(): void {
    const leaders = this.leaders();
    this.toldLeaders = JSON.stringify(leaders);
    const {configurations} = this;
    const news: GroupsNews = {leaders, ...configurations === undefined ? {} : {configurations}};
    for (const part of this.parts) part.inform(news as object as Json);
  }
}
