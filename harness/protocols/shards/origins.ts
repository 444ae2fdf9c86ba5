/**
 * Finds where the trouble with a shard began, if that is not where its rule broke.
 *
 * Promises: decides no verdict, and states only what the ledger has seen.
 * Read next: group-rules.ts and mover-rules.ts, whose failures carry these origins.
 */
import type {BoxId} from '../../host/box';
import type {KvCommand, KvOperation, KvOutcome} from '../../raft/kv-messages';
import type {FailureParts} from '../../world/lab-failure';
import type {DoneCommand, LedgerShard} from './ledger';

type WithOrigin = Pick<FailureParts, 'origin'>;

const OUTCOME_TYPES: Readonly<Record<KvOperation['op'], readonly string[]>> = {
  get: ['string', 'null'], set: ['null'], append: ['number'], delete: ['boolean'],
  compareAndSet: ['boolean'],
};

/** A mover's old number makes a group's answer look wrong, or leaves the shard where it is. */
export function strayFreezeOrigin({shard, strayFreeze}: LedgerShard): WithOrigin {
  if (strayFreeze === undefined) return {};
  const {mover, group, number} = strayFreeze;
  return {
    origin: {
      text: `${mover} asked ${group} to freeze shard ${shard} for configuration ${number}. That ` +
        `configuration was not the next one, and it took no shard ${shard} from ${group}.`,
      why: {
        source: 'movers',
        text: 'A request carries the number of the configuration that the shard moves for. A ' +
          'group takes a request with an older number for a late one.',
      },
      hint: 'Does changeTo give moveShard the number of next, and not that of current? Does ' +
        'moveShard pass it on unchanged?',
      functions: ['shards/mover.changeTo', 'shards/mover.moveShard'],
    },
  };
}

/** A group refuses a shard that has come back to it, and has not served it since it came. */
export function returnOrigin(
  {shard, number, departures, isServedSinceArrival}: LedgerShard, group: BoxId,
): WithOrigin {
  const left = departures.findLast(({from}) => from === group);
  if (left === undefined || isServedSinceArrival) return {};
  return {
    origin: {
      text: `Shard ${shard} left ${group} in configuration ${left.number}, and came back in ` +
        `configuration ${number}. ${group} has served no command for it since.`,
      hint: 'Does install accept a shard that this group has had before? Does it undo all that ' +
        'freeze and drop have noted, so that handleCommand serves the shard again?',
      functions: ofGroup('install', 'drop', 'freeze', 'handleCommand'),
    },
  };
}

/** A group answers a new command with the outcome of the client's previous one. */
export function oldOutcomeOrigin(
  {session, operation}: KvCommand, outcome: KvOutcome, previous: DoneCommand | undefined,
): WithOrigin {
  if (session === null || previous === undefined || previous.outcome !== outcome) return {};
  // A wrong value could give the same outcome by chance, unless that is of the wrong type.
  if (OUTCOME_TYPES[operation.op].includes(outcome === null ? 'null' : typeof outcome)) return {};
  return {
    origin: {
      text: `Command ${session.serial} of ${session.clientId} is new, but it got the same ` +
        `outcome as command ${previous.serial}.`,
      hint: 'Does handleCommand take a command for a repeat only if its serial is not higher ' +
        'than the stored one?',
      functions: ofGroup('handleCommand'),
    },
  };
}

/** A group does a command again that the shard's former group had done. */
export function lostSessionOrigin(
  {shard, from, data, frozenAtMs}: LedgerShard, clientId: string, done: DoneCommand,
): WithOrigin {
  if (from !== done.group || done.atMs > frozenAtMs) return {};
  const isHandedOn = data.includes(JSON.stringify(clientId).slice(1, -1));
  return {
    origin: {
      text: `The data that ${from} handed on for shard ${shard} ` +
        `${isHandedOn ? 'contains' : 'lacks'} the clientId ${JSON.stringify(clientId)}.`,
      ...isHandedOn ? {
        hint: 'Does install keep all sessions of the data, where handleCommand looks for them? ' +
          'Does every write check its session, even if the stored outcome is null or false?',
        functions: ofGroup('install', 'handleCommand', 'freeze'),
      } : {
        hint: 'Are the sessions part of what freeze returns? Does handleCommand store a session ' +
          'for every write, and with the shard?',
        functions: ofGroup('freeze', 'handleCommand'),
      },
    },
  };
}

/** A group keeps a dropped shard, and its memory lacks the number that the drop came with. */
export function unstoredNumberOrigin(
  group: BoxId, memory: string, frozenFor: number | undefined,
): WithOrigin {
  if (frozenFor === undefined || memory.match(/\d+/g)?.includes(String(frozenFor))) return {};
  return {
    origin: {
      text: `${group} froze the shard for configuration ${frozenFor}, but that number is nowhere ` +
        'in its memory.',
      hint: 'Does freeze store the number that drop compares its own with? If drop compares ' +
        'none, does it delete the shard\'s values and sessions?',
      functions: ofGroup('freeze', 'drop'),
    },
  };
}

function ofGroup(...names: readonly string[]): readonly string[] {
  return names.map(name => `shards/shard-server.${name}`);
}
