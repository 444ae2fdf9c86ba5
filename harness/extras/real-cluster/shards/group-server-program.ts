/**
 * The program of a server's box in a group: the student's Raft, and the group's service on top.
 *
 * Read next: group-service.ts; ../redis/counting-program.ts, the same without groups.
 */
import {solution} from '../../../guests/server';
import type {Guest, GuestContext} from '../../../host/guest';
import {ServerProgram} from '../../../raft/given/server';
import type {RaftService} from '../../../raft/service';
import {filingService} from '../storage/filed-snapshots';
import {GroupService} from './group-service';
import type {GroupGiven} from './group-given';

export function boot(context: GuestContext): Guest {
  const given = context.settings['group'] as object as GroupGiven;
  const KvServer = filingService(class extends GroupService {
    constructor(raft: RaftService) {
      super(raft, given);
    }
  });
  return new ServerProgram(context, {...solution, KvServer});
}
