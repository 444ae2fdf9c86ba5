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
  testsByStep: {
    2: ['sending and receiving', 'first function'],
    3: ['servers that are away'],
    4: ['that changes its', 'two receivers'],
    5: ['cut and heal', 'partitions', 'any number of messages', 'does not heal'],
    6: [
      'controls', 'rates', 'time and randomness', 'healing changes links',
      'unusual messages are copied', 'the two copies of a', 'the debug log and the',
      'setDelay copies', 'setReordering copies',
    ],
    7: [''],
  },
  sources: ['the network', 'framing'],
  needs: {labs: [1], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['createEndpoint', 'send', 'receive', 'setDelay'],
    5: ['cutOff', 'partition', 'cutOneWay', 'heal'],
    6: ['setLoss', 'setDuplication', 'setReordering', 'setDebugLog'],
    7: ['encodeFrame', 'FrameDecoder'],
  },
};
