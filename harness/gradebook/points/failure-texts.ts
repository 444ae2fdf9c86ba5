/**
 * Reads the long texts of a class's failures, from its journals or from the files beside them.
 *
 * Promises: a file that is missing or damaged costs only its texts, and `isLost` says so.
 * Read next: journal/failure-files.ts; student-grade.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {failurePath, readFailures, withFailureTexts} from '../journal/failure-files';
import type {Grading} from '../journal/hand-ins';
import {lineAt} from '../journal/journal-lines';
import type {LabFound} from '../../grade/model/found';

interface FileState {
  readonly stamp: string;
  readonly isLostAtSight: boolean;
  isLost: boolean;
}

export class FailureTexts {
  private readonly statesByPath = new Map<string, FileState>();

  /** Returns a function that gives any lab of this grading its texts. */
  read(grading: Grading): (lab: LabFound) => LabFound {
    const {place, failures, inlineHash} = grading;
    if (inlineHash !== undefined) {
      const line = lineAt(place);
      const labs = line.kind === 'found' ? line.found.labs : [];
      return found =>
        ({...found, ...labs.find(({lab}) => lab === found.lab), points: found.points});
    }
    if (failures === undefined) return found => found;
    const texts = readFailures(path.dirname(place.file), failures);
    this.stateOf(grading)!.isLost = texts === undefined;
    return found => withFailureTexts(found, texts ?? {});
  }

  /** The stamp changes whenever `read` may give other texts. */
  stamp(grading: Grading): string {
    return grading.inlineHash ?? this.stateOf(grading)?.stamp ?? '';
  }

  /** Damage that leaves a file's size as it was shows only after `read`. */
  isLost(grading: Grading): boolean {
    return this.stateOf(grading)?.isLost === true;
  }

  /** True if `read` has found damage that a later command would not see without reading. */
  hasHiddenDamage(grading: Grading): boolean {
    const state = this.stateOf(grading);
    return state !== undefined && state.isLost && !state.isLostAtSight;
  }

  private stateOf({place, failures}: Grading): FileState | undefined {
    if (failures === undefined) return undefined;
    const folder = path.dirname(place.file);
    const file = failurePath(folder, failures);
    let state = this.statesByPath.get(file);
    if (state === undefined) {
      const {size, ctimeMs} = statIfPossible(file) ?? {};
      const isLost = size !== failures.bytes && readFailures(folder, failures) === undefined;
      state = {stamp: `${failures.checksum} ${size} ${ctimeMs}`, isLostAtSight: isLost, isLost};
      this.statesByPath.set(file, state);
    }
    return state;
  }
}

function statIfPossible(file: string): fs.Stats | undefined {
  try {
    return fs.statSync(file, {throwIfNoEntry: false});
  } catch {
    return undefined;
  }
}
