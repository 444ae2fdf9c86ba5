/**
 * The mistakes that students hunt, by the numbers of their labs, from easy to hard.
 *
 * Read next: planted-mistake.ts; planted-in-replication.ts; hunted-builds.ts.
 */
import {PLANTED_IN_COMMIT} from './planted-in-commit';
import {PLANTED_IN_ELECTION} from './planted-in-election';
import type {PlantedMistake} from './planted-mistake';
import {PLANTED_IN_REPLICATION} from './planted-in-replication';

export const PLANTED: Readonly<Record<number, readonly PlantedMistake[]>> = {
  3: PLANTED_IN_REPLICATION, 4: PLANTED_IN_COMMIT, 5: PLANTED_IN_ELECTION,
};
