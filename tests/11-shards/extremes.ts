/**
 * A shard with more clients than any limit allows, and a client that counts very far.
 *
 * Read next: harness/scenario/session-steps.ts.
 */
import type {Trial} from '../../harness/scenario/extremes';
import {crowdSteps, serialsStep} from '../../harness/scenario/session-steps';

/** A group may copy its sessions for each command, so it gets fewer clients than lab 7c. */
export const VERY_MANY_CLIENTS: Trial = {
  program: 'manyShardClients', name: ({piled}) => `a group with ${piled} clients`,
  steps: ({copied, piled}) => crowdSteps({
    moved: copied, all: piled, move: 'moved the shard to another group',
    serving: ['shards/shard-server.handleCommand'],
    moving: ['shards/shard-server.freeze', 'shards/shard-server.install'],
  }),
};

export const VERY_MANY_OPERATIONS: Trial = {
  program: 'manyShardClients', name: ({kept}) => `a client with ${kept} operations`,
  steps: ({kept}) => [serialsStep(kept, ['shards/shard-client.perform'])],
};
