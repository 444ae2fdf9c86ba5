/**
 * A service with more clients than any limit allows, and a client that counts very far.
 *
 * Read next: harness/scenario/session-steps.ts.
 */
import type {Trial} from '../../harness/scenario/extremes';
import {crowdSteps, serialsStep} from '../../harness/scenario/session-steps';

export const VERY_MANY_CLIENTS: Trial = {
  program: 'manyClients', name: ({kept}) => `a service with ${kept} clients`,
  steps: ({copied, kept}) => crowdSteps({
    moved: copied, all: kept, move: 'gave the snapshot of this service to a new one',
    serving: ['kv-store.apply'], moving: ['kv-store.snapshot', 'kv-store.restore'],
  }),
};

export const VERY_MANY_OPERATIONS: Trial = {
  program: 'manyClients', name: ({kept}) => `a client with ${kept} operations`,
  steps: ({kept}) => [serialsStep(kept, ['kv-client.append'])],
};
