/**
 * Lab 2: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 2,
  name: 'network',
  title: 'The network',
  points: 7,
  files: [
    {file: 'framing.ts', functions: ['encodeFrame', 'FrameDecoder']},
    {file: 'network.ts', functions: ['RaftNetwork']},
  ],
  testsByStep: {5: ['any number of messages', 'does not heal'], 6: ['healing changes links']},
  sources: ['the network', 'framing'],
  needs: {labs: [1], time: 'tests', records: 'kit'},
};
