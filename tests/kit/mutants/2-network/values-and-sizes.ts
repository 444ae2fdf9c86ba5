/** Mistakes that show only with awkward values or very large numbers. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'queue-of-ten-thousand': {
    mistake: 'Drops a message when 10,000 are waiting at the endpoint.',
    harms: 'progress',
    edits: [['endpoint.arrived.push(packet);',
      'if (endpoint.arrived.length < 10_000) endpoint.arrived.push(packet);']],
    caughtBy: ['any-scale'],
    says: /^S2 did not receive message 10001 of 12000/,
  },
});
