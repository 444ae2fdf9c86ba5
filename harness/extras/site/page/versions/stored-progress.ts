/**
 * Takes a student's place and her challenges from the storage into a backup, and back.
 *
 * Read next: ../steps/places.ts and ../player/challenges.ts, which write them.
 */
import {LAST_LAB, LAST_SCREEN, challengesKey, tryStorage} from '../site-storage';
import {selectChoices} from '../stored-predictions';
import type {Progress} from './backup-zip';
import type {MirroredStorage} from './mirrored-storage';

export function readProgress(storage: MirroredStorage): Progress {
  return {
    challenges: readChallenges(),
    lab: storage.read(LAST_LAB),
    screensByLab: selectChoices(Object.fromEntries(storage.readAll(LAST_SCREEN))),
  };
}

/** Ticks add up. A browser with work keeps its own place in each lab that it has visited. */
export function addProgress(
  storage: MirroredStorage, progress: Progress, {hasWork}: {readonly hasWork: boolean},
): void {
  const challenges = [...new Set([...readChallenges(), ...progress.challenges])];
  tryStorage(() => localStorage.setItem(challengesKey(), challenges.join(' ')));
  for (const [lab, screen] of Object.entries(progress.screensByLab)) {
    const isVisited = storage.read(LAST_SCREEN + lab) !== undefined;
    if (!hasWork || !isVisited) storage.write(LAST_SCREEN + lab, screen);
  }
}

function readChallenges(): readonly string[] {
  return tryStorage(() => localStorage.getItem(challengesKey()))?.match(/\S+/g) ?? [];
}
