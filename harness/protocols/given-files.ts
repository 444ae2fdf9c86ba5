/**
 * Files of the kit that a student's files run with: the given half of a server, and what stands in
 * the place of other labs.
 *
 * Read next: scenario/subject.ts, which makes import tables of them.
 */
import type {ModuleSource} from '../host/box';
import {path, root} from '../host/surroundings';

const TYPES = 'harness/raft/index.ts';
const TESTING = 'harness/guests/testing/index.ts';

/** Modules that every student's file may import. */
export const GIVEN_MODULES: Readonly<Record<string, ModuleSource>> = {
  '#raft': {file: path.join(root, TYPES), shownAs: TYPES},
};

/** Modules that a student's own tests may import. */
export const TEST_MODULES: Readonly<Record<string, ModuleSource>> = {
  ...GIVEN_MODULES,
  '#testing': {file: path.join(root, TESTING), shownAs: TESTING},
};

/** Files that do next to nothing, in the place of those of later labs. */
export const PLACEHOLDERS = 'harness/raft/given/placeholders';
/** Compiled files of labs that a student's copy was made without, and that others run on. */
export const FINISHED = 'harness/raft/finished';
/** Declarations of files that a student's copy was made without. */
export const ABSENT = 'harness/raft/absent';

/** Files of students on which a service of another lab can run: `log.ts` and so on. */
export const RAFT_FILES: readonly string[] = [
  'commit', 'compaction', 'election', 'log', 'persistence', 'reads', 'replication', 'terms',
  'timing',
];
