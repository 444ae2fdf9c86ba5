/**
 * The small worker in which the player runs the model.
 *
 * Read next: live-service.ts; worker-plans.ts, which says what it contains.
 */
import {serveCluster} from './live-service';

serveCluster();
