/**
 * Lab 8, an elective: what it is called, what it is worth, and which functions the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {ElectivePart} from '../../harness/parts/declaration';
import type {Lab} from '../../harness/scenario/labs';

export const lab: Lab = {
  number: 8,
  name: 'global-snapshots',
  title: 'Global snapshots',
  points: 10,
  elective: 'global-snapshots',
  files: [{
    file: 'global-snapshots/snapshots.ts',
    functions: ['startSnapshot', 'receiveToken', 'receiveMarker'],
  }],
  testsByStep: {
    2: ['a server without any', 'at rest'],
    3: ['one place'],
    4: [
      'a server that no link', 'one after the other', 'what a server sends and',
      'messages under way are recorded', 'the first marker says nothing', 'the marker of a link',
      'tokens go round and round', 'one snapshot after the other',
    ],
    5: [''],
  },
  sources: ['one snapshot', 'many snapshots'],
  needs: {labs: [], time: 'tests', records: 'kit'},
  functionsByStep: {
    2: ['startSnapshot', 'receiveMarker'],
    3: ['receiveToken'],
  },
  extendedByStep: {
    3: ['startSnapshot', 'receiveMarker'],
    4: ['receiveMarker'],
    5: ['startSnapshot', 'receiveToken', 'receiveMarker'],
  },
};

export const part: ElectivePart = {
  addCommands: program => (require('../../harness/protocols/global-snapshots/commands') as
    typeof import('../../harness/protocols/global-snapshots/commands')).addSnapshotCommand(program),
  nondeterministic: {
    'tests/8-global-snapshots/direct/one-server.ts': 'It runs in a box, where time is virtual.',
  },
};
