/**
 * A mistake that students hunt: a mutant, what to watch, and a story that catches it.
 *
 * Read next: planted.ts, where they all are; hunted-builds.ts, which makes servers of them.
 */
export interface PlantedMistake {
  /** The id of a mutant of the same lab in tests/kit/mutants. */
  readonly mutant: string;
  /** A sentence for the person who has caught it. */
  readonly told: string;
  /** Says what to watch, and not the answer. */
  readonly hint: string;
  /** Acts that show the mistake. They begin as every hunt in the lab does. */
  readonly story: string;
}
