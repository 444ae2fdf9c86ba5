/**
 * Lab 12, an elective: its name, its points, its parts, and the file that the student writes.
 *
 * Read next: README.md, the handout.
 */
import type {Lab, LabPart} from '../../harness/scenario/labs';

/** All parts are about one file, and share one page. */
function partOf(letter: string, title: string, points: number): LabPart {
  const name = `own-${title.toLowerCase()}`;
  return {letter, name, title, points, files: [], handout: 'README.md'};
}

export const lab: Lab = {
  number: 12,
  name: 'own-raft',
  title: 'Your own Raft',
  points: 40,
  elective: 'own-raft',
  isFromScratch: true,
  files: [{file: 'own-raft/raft.ts', functions: ['createServer']}],
  parts: [
    partOf('a', 'Election', 7), partOf('b', 'Replication', 11), partOf('c', 'Persistence', 10),
    partOf('d', 'Snapshots', 8), partOf('e', 'Targets', 4),
  ],
  sources: ['Go labs', 'targets'],
  needs: {labs: [], time: 'timers', records: 'student'},
};
