/**
 * More messages wait at one endpoint than any limit of a queue allows.
 *
 * Read next: harness/scenario/extremes.ts.
 */
import type {Trial} from '../../harness/scenario/extremes';

export const VERY_MANY_MESSAGES: Trial = {
  program: 'manyMessages', name: ({kept}) => `a network with ${kept} messages`,
  steps: ({kept}) => [{
    call: 'send', given: {count: kept},
    did: `sent S2 the numbers from 1 to ${kept} without faults, and only then called receive`,
    judge: ({received}) => (received === kept ? undefined
      : `S2 did not receive message ${Number(received) + 1} of ${kept} in order — a network ` +
        'without faults delivers all messages, in order.'),
    functions: ['network.send', 'network.receive'],
  }],
};
