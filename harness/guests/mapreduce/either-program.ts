/**
 * Coordinator or worker, as its name says: for a search, whose boxes all run one program.
 *
 * Read next: coordinator-program.ts, worker-program.ts.
 */
import type {Guest, GuestContext} from '../../host/guest';
import * as coordinator from './coordinator-program';
import {COORDINATOR} from './messages';
import type {JobSettings, MapReduceMessage} from './messages';
import * as worker from './worker-program';

export function boot(
  context: GuestContext<MapReduceMessage, JobSettings>,
): Guest<MapReduceMessage> {
  return context.self === COORDINATOR ? coordinator.boot(context) : worker.boot(context);
}
