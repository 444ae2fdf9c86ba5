/**
 * Lab 11: what its tests import, and how the harness sets the stage for groups, movers and clients,
 * or for clients that share a lock.
 *
 * Read next: shards.ts and locks.ts, the verbs; shards-watch.ts, what must hold after every event.
 */
import {ShapeWatch} from '../../cluster/shape-watch';
import {REGISTER} from '../../guests/shards/messages';
import type {Configuration, ShardsSettings} from '../../guests/shards/messages';
import type {Json} from '../../host/json';
import {wordsOf} from '../../scenario/language';
import type {Ground, Protocol, Stage} from '../../scenario/protocol';
import {boxNames} from '../raft/options';
import {AskedByHand} from './by-hand';
import {GroupServers, serversInGroups, settingsOfServers} from './group-servers';
import type {ServersByGroup} from './group-servers';
import {Ledger} from './ledger';
import {Locks} from './locks';
import {notation} from './notation';
import {passOverRejectedCalls} from './rejected-calls';
import {searchedMove} from './searched-move';
import {shapesForShards} from './shapes';
import {Shards} from './shards';
import type {ShardsBoxes} from './shards';
import {ShardsWatch} from './shards-watch';
import {scaleFor} from '../../scenario/scale';

/** Options of a scenario: which boxes there are. */
export interface ShardsAsked {
  /** The group of each shard at the beginning: 'G1 G1 G2'. Absent: the clients share a lock. */
  readonly shards?: string;
  /** Two if absent. */
  readonly groups?: number;
  /** One if absent. */
  readonly movers?: number;
  /** One if absent. */
  readonly clients?: number;
  readonly isSearched?: boolean;
  /** The first configuration has the number of the seed's scale. */
  readonly isVaried?: boolean;
  /**
   * Servers in each group, on the Raft of labs 3 to 7. Absent, or where these labs are not written:
   * a group is one box.
   */
  readonly serversEach?: number;
}

interface Verbs {
  readonly shards: Shards;
  readonly byHand: AskedByHand;
  readonly groupServers: GroupServers;
  readonly locks: Locks;
}

const BOXES_MOST = 9;
const FIRST_NUMBER = 1;
const ONE_BOX = 'Each group ran as one server, not three: labs 3 to 7 are not written.';

/** Programs by the first letter of a box's name. */
const PROGRAMS: Readonly<Record<string, string>> = {
  R: 'register-program.ts', G: 'group-program.ts', M: 'mover-program.ts', C: 'client-program.ts',
};

export const protocol: Protocol<ShardsAsked, Partial<Verbs>> = {
  notation, lasting: [REGISTER, ...boxNames('G', BOXES_MOST)],
  calls: [
    {
      method: 'changeTo', servers: boxNames('M', BOXES_MOST),
      example: '{"number":2,"shards":["G2"]}',
    },
    {method: 'spread', servers: boxNames('M', BOXES_MOST), example: '{"groups":["G1","G2"]}'},
    {method: 'swap', servers: boxNames('M', BOXES_MOST), example: '{"groups":["G1","G2"]}'},
    {
      method: 'perform', servers: boxNames('C', BOXES_MOST),
      example: '{"operation":{"op":"get","key":"x"},"shard":0}',
    },
    {method: 'ask', servers: boxNames('C', BOXES_MOST), example: '{"group":"G2"}'},
  ],
  settingsOf: ({shards, isSearched = false, ...asked}, seed): ShardsSettings => ({
    first: shards === undefined ? null
      : {current: firstOf(shards, asked, seed), next: null} as object as Json, isSearched,
    ...asked.serversEach === undefined ? {} : settingsOfServers(serversIn(asked)),
  }),
  usesEarlierLabs: ({serversEach}) => serversEach !== undefined,
  searched: ({shards = '', ...asked}, {isChecked}) =>
    searchedMove(firstOf(shards, {}), boxesOf(asked), isChecked),
  setStage: (ground, asked) => {
    const {world} = ground;
    passOverRejectedCalls(world);
    const groupServers = GroupServers.addTo(ground, serversIn(asked));
    const count = asked.shards?.split(' ').length ?? 0;
    const shapes = new ShapeWatch(shapesForShards(count), () => world.nowMs);
    world.observe(groupServers.outside(shapes));
    return asked.shards === undefined ? stageOfLock(ground, boxesOf(asked).clients)
      : stageOfShards(
        ground, {...asked, groupServers, first: firstOf(asked.shards, asked, ground.seed)});
  },
};

function stageOfLock({world, specOf}: Ground, clients: readonly string[]): Stage<Partial<Verbs>> {
  const locks = new Locks(world, clients);
  world.trace.notation = {...notation, tableTitle: 'Who has the lock'};
  for (const id of locks.servers) {
    const program = id === REGISTER ? PROGRAMS[REGISTER]! : 'lock-program.ts';
    world.add(specOf(id, `shards/${program}`), locks.servers);
  }
  return {
    verbs: {locks}, boot: () => locks.boot(), rows: () => locks.rows,
    whatAllDid: () => locks.whatAllDid(),
  };
}

interface StagedGroups {
  readonly first: Configuration;
  readonly groupServers: GroupServers;
}

function stageOfShards(
  {world, specOf, isUnjudged = false}: Ground,
  {first, isSearched = false, groupServers, ...asked}: ShardsAsked & StagedGroups,
): Stage<Partial<Verbs>> {
  const ledger = new Ledger(first, () => world.nowMs);
  const byHand = new AskedByHand(world);
  const shards = new Shards(world, boxesOf(asked), {ledger, byHand, groupServers});
  for (const id of shards.servers.filter(one => !world.boxes.includes(one))) {
    const program = isSearched ? 'any-program.ts' : PROGRAMS[id[0]!]!;
    const isClient = program === PROGRAMS['C'];
    world.add({...specOf(id, `shards/${program}`), isClient}, shards.servers);
  }
  world.observe(groupServers.outside(new ShardsWatch(ledger, world.isChecked, {isUnjudged})));
  return {
    verbs: {shards, byHand, groupServers},
    // The rules find their origins in the ledger, at the moment when they break.
    remark: groupServers.boxes.length > 0 ? ONE_BOX : undefined,
    boot: async () => {
      await shards.boot();
      await groupServers.boot();
    },
    rows: () => [...shards.rows, ...groupServers.rows], whatAllDid: () => shards.whatAllDid(),
  };
}

function boxesOf({groups = 2, movers = 1, clients = 1}: ShardsAsked): ShardsBoxes {
  return {
    groups: boxNames('G', groups), movers: boxNames('M', movers), clients: boxNames('C', clients),
  };
}

function serversIn({serversEach = 0, ...asked}: ShardsAsked): ServersByGroup {
  return serversInGroups(boxesOf(asked).groups, serversEach);
}

function firstOf(shards: string, {isVaried = false}: ShardsAsked, seed = 1): Configuration {
  return {number: isVaried ? scaleFor(seed).firstNumber : FIRST_NUMBER, shards: shards.split(' ')};
}

export const {scenario, table} = wordsOf(protocol as Protocol<ShardsAsked, Verbs>);
