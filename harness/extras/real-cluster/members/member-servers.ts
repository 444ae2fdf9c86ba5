/**
 * Prepares the six servers of lab 13 for a real cluster.
 *
 * Read next: member-kind.ts, which each server runs; members-check.ts.
 */
import path from 'node:path';
import {labNumbered, needsOf} from '../../../scenario/labs';
import {firstUnwritten} from '../../../scenario/modules-on-raft';
import {importName, modulesOf} from '../../../scenario/subject';
import {WrongUse} from '../../../system/wrong-use';
import type {PrepareMemberServers} from '../cluster-command';
import {KV_LAB, MEMBERS_LAB} from '../own-servers';
import {MembersCheck, SPARES, VOTERS} from './members-check';

export const prepareMemberServers: PrepareMemberServers = (subject, servers) => {
  if (servers !== undefined) throw new WrongUse('lab 13 has six servers: leave out --servers');
  for (const lab of [...needsOf(KV_LAB).labs, KV_LAB, MEMBERS_LAB]) {
    const names = labNumbered(lab)?.files.map(({file}) => importName(file)) ?? [];
    const unwritten = firstUnwritten(modulesOf(subject, MEMBERS_LAB), name => names.includes(name));
    if (unwritten !== undefined) throw new WrongUse(`${unwritten} (lab ${lab})`);
  }
  const kind = {file: path.join(__dirname, 'member-kind.ts'), given: VOTERS, lab: MEMBERS_LAB};
  return {
    kind,
    servers: VOTERS.length + SPARES.length,
    check: {
      introduction: 'Clients write and read, while voters are killed and S4 to S6 take over.',
      make: options => new MembersCheck({...options, kind}),
    },
  };
};
