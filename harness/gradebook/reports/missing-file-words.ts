/**
 * Tells a student and her instructor which of a lab's files her upload lacks.
 *
 * Read next: points/missing-files.ts, which finds them.
 */
import {computedOnce} from '../../system/computed-once';
import type {LabGrade} from '../../grade/model/grade';
import {describeUpload} from '../points/missing-files';
import type {BrokenNotice} from './broken-earlier';

const listFormat = computedOnce(() => new Intl.ListFormat('en-GB'));

export function noticesOnUpload(labs: readonly LabGrade[]): readonly BrokenNotice[] {
  return labs.flatMap(({lab, missingFiles}) => (missingFiles === undefined ? [] : {
    headline: describeUpload(missingFiles),
    advice: `Lab ${lab} was graded without ${missingFiles.length === 1 ? 'it' : 'them'}.`,
  }));
}

/** Returns 'the submission lacks terms.ts', or nothing. */
export function describeMissingFiles({missingFiles}: LabGrade): readonly string[] {
  if (missingFiles === undefined) return [];
  return [`the submission lacks ${listFormat().format(missingFiles)}`];
}

export function listMissingFileSentences(labs: readonly LabGrade[]): readonly string[] {
  return labs.flatMap(lab => describeMissingFiles(lab).map(fact => `In lab ${lab.lab}, ${fact}.`));
}
