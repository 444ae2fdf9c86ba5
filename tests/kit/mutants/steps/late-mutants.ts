/**
 * The list of generated mutants that pass their own step and fail a later test, by kind.
 *
 * Read next: late/, a file for each lab; ../made/listed.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {nameOf} from '../made/listed';
import type {Survivors} from '../made/listed';

export type LateKind =
  /** The result is right, and only a long run shows its cost in time, memory or messages. */
  | 'cost'
  /** The step leaves a choice, which is wrong only together with the code of a later step. */
  | 'needs later code'
  /** The mistake shows only among several servers, or after a long history. */
  | 'needs a cluster'
  /** The changed code serves a rule that a later step or lab states. */
  | 'later rule';

export interface LateGroup {
  readonly file: string;
  readonly kind: LateKind;
  /** The reason why no test of the step can catch these. */
  readonly because: string;
  readonly mutants: Survivors;
}

const folder = path.join(__dirname, 'late');

/** Maps the name of each listed mutant to its kind. */
export function readLateMutants(): ReadonlyMap<string, LateKind> {
  const groups = fs.readdirSync(folder).filter(file => file.endsWith('.ts')).flatMap(file =>
    (require(path.join(folder, file)) as {readonly groups: readonly LateGroup[]}).groups);
  return new Map(groups.flatMap(({file, kind, mutants}) =>
    Object.entries(mutants).flatMap(([inside, changes]) =>
      changes.map(([change, statement]) => [nameOf({file, inside, change, statement}), kind]))));
}
