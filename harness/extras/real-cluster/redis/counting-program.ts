/**
 * The program of a server's box on a real cluster: the subject's files, a count of the keys,
 * and files for large snapshots.
 *
 * Read next: counting-service.ts, storage/filed-snapshots.ts.
 */
import {solution} from '../../../guests/server';
import type {Guest, GuestContext} from '../../../host/guest';
import {ServerProgram} from '../../../raft/given/server';
import {countingService} from './counting-service';
import {filingService} from '../storage/filed-snapshots';

export function boot(context: GuestContext): Guest {
  const KvServer = filingService(countingService(solution.KvServer));
  return new ServerProgram(context, {...solution, KvServer});
}
