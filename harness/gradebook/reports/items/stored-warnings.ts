/**
 * Reads the worksheet's warnings as kits before 0.13.0 stored them in .answers.json.
 *
 * Promises: each keeps its code, and what a confirmation of it stores.
 * Read next: writing/upload-note.ts.
 */
import {ALL_LABS} from './item';
import type {Item} from './item';
import type {ItemKind} from './kinds';

export interface StoredWarning extends Omit<Item, 'kind' | 'labs' | 'about'> {
  /** The kind of its confirmation. */
  readonly kind?: string;
  readonly labs?: readonly number[];
  readonly submissions?: readonly (readonly string[])[];
}

const KIND_BY_CONFIRMATION: Readonly<Record<string, ItemKind>> = {
  'replaced marks': 'foreign-mark',
  'marks stay': 'marks-stay',
  'skipped by Moodle': 'above-maximum',
  'scale in Moodle': 'other-scale',
  'marking workflow': 'workflow',
  'no row in moodle-worksheet.csv': 'no-row',
  'namesake in moodle-worksheet.csv': 'no-row',
};

export function readStoredWarning({kind, submissions = [], ...stored}: StoredWarning): Item {
  const {labs = ALL_LABS} = stored;
  return {
    ...stored, ...kind !== undefined && {confirmsAs: kind},
    // The other warnings were about points that the worksheet does not take.
    kind: KIND_BY_CONFIRMATION[kind ?? ''] ?? 'cell-refused',
    labs, about: submissions.flat().map(submission => ({submission, labs})),
    file: 'moodle-worksheet.csv',
  };
}
