/**
 * Adds lab 13's entries, and who votes, to Raft's traces, tables and pictures.
 *
 * Read next: ../raft/notation.ts, which writes the new messages.
 */
import {membersIn} from '../../guests/members/contract';
import type {Members} from '../../raft/members';
import type {ServerRow} from '../../scenario/outcome';
import type {Fields, Notation} from '../../world/notation';
import {raftNotation} from '../raft/notation';
import {describeMembers} from './configurations';

export const notation: Notation = {
  ...raftNotation,
  hasRolesInTable: true,
  command: command => describeChange(command) ?? raftNotation.command(command),
  logChange: (from, entries) => {
    const changes = entries.map(entry => describeChange((Object(entry) as Fields)['command']));
    const latest = changes.findLast(change => change !== undefined);
    return raftNotation.logChange(from, entries) + (latest === undefined ? '' : ` (${latest})`);
  },
  pictureHints: () => {
    const hints = raftNotation.pictureHints!();
    return {...hints, entry: command => hints.entry(abbreviate(command) ?? command)};
  },
};

/** The column shows a server's own voters. Its role follows the newest log, which it may lack. */
export function withMembers(row: ServerRow, own: Members, {voters, learners}: Members): ServerRow {
  if (row.log === undefined) return row;
  const standing = learners.includes(row.id) ? 'learner' : 'not a member';
  const isOutside = row.role === 'follower' && !voters.includes(row.id);
  return {...row, voters: own.voters.toSorted().join(' '), ...isOutside && {role: standing}};
}

/** A cell of a picture has room for 'S123+4': three voters and a learner. */
function abbreviate(command: unknown): string | undefined {
  return describeChange(command)?.replace('voters ', '').replace(', learners', '+')
    .replaceAll(' S', '');
}

function describeChange(command: unknown): string | undefined {
  const members = membersIn(command);
  return members && describeMembers(members);
}
