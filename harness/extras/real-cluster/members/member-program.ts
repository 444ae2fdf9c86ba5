/**
 * The program of a server's box in lab 13: that of ../redis/counting-program.ts, with members.
 */
import {MemberProgram} from '../../../guests/members/server';
import {solution} from '../../../guests/server';
import type {Guest, GuestContext} from '../../../host/guest';
import type {Configuration} from '../../../raft/members';
import {countingService} from '../redis/counting-service';
import {filingService} from '../storage/filed-snapshots';

export function boot(context: GuestContext): Guest {
  const KvServer = filingService(countingService(solution.KvServer));
  let reported: Configuration | undefined;
  return new class extends MemberProgram {
    override settle(isAgain?: boolean): void {
      super.settle(isAgain);
      const members = this.member.configuration;
      if (members !== reported) context.changed({members});
      reported = members;
    }
  }(context, {...solution, KvServer});
}
