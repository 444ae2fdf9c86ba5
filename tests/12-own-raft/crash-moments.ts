/**
 * The moments at which a story lets a server crash over one piece of work. Each is one case.
 *
 * Read next: late-requests.ts; late-snapshots.ts.
 */
import type {ServerId} from '../../harness/raft/messages';
import type {Scene} from './story-verbs';

/** A number is the step after which the server crashes. Two saves begin within three steps. */
const MOMENTS = ['never', 'afterwards', 1, 2, 3] as const;

export const MOMENT_COUNT = MOMENTS.length;

/** The seed chooses the moment. A server that has crashed is up again in the end. */
export async function withCrash(
  {director, seed}: Scene, server: ServerId, work: () => Promise<void>,
): Promise<void> {
  const moment = MOMENTS[(seed - 1) % MOMENT_COUNT]!;
  if (typeof moment === 'number') director.crashAtStep(server, moment);
  await work();
  if (moment !== 'never') await director.reboot(server);
}
