/**
 * Gives a submission the compiled files that its students' copy has for labs that were left out.
 *
 * Promises: a file that was handed in is never replaced, as in the copy. Failures on these files
 * are reported in full, because the student has the same builds.
 * Read next: grade-submission.ts; model/left-out-labs.ts.
 */
import {sealedBuild} from '../../handout/sealed/sealed-build';
import {allLabs} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import type {Subject} from '../../scenario/subject';
import {leftOutLabs} from '../model/left-out-labs';
import type {Policy} from '../model/policy';
import {isAsReleased} from '../model/untouched';
import type {Stage} from '../sandbox/stage';

export class CompiledLabs {
  /** The files that the grader supplies: 'network.ts'. */
  readonly files: readonly string[];

  constructor(policy: Policy, private readonly handedIn: ReadonlyMap<string, Buffer | string>) {
    const numbers = leftOutLabs(policy);
    const labs = allLabs().filter(({number}) => numbers.includes(number));
    this.files = labs.flatMap(importableFiles).filter(file => !handedIn.has(file));
  }

  /** Says whether the student has none of this lab's code, so that it cannot be at fault. */
  covers(lab: Lab): boolean {
    const files = importableFiles(lab);
    return files.length > 0 && files.every(file => this.files.includes(file));
  }

  /** Says whether neither the student nor the grader has supplied this file. */
  isMissing(file: string): boolean {
    return !this.handedIn.has(file) && !this.files.includes(file);
  }

  /** Says whether the student has handed in this file as it was given. */
  isUntouched(file: string): boolean {
    const text = this.handedIn.get(file);
    return text !== undefined && isAsReleased(file, Buffer.from(text));
  }

  /** Adds the files to a stage that is not compiled yet, and returns the subject with them. */
  addTo(stage: Stage): Subject {
    return {...stage.subject, compiled: addBuilds(stage, this.files)};
  }
}

/** Writes builds of the reference's files into a stage, and returns their places by name. */
export function addBuilds(stage: Stage, files: readonly string[]): Record<string, string> {
  return Object.fromEntries(files.map(file => [file, stage.add(file, sealedBuild(file)).file]));
}

function importableFiles({files}: Lab): readonly string[] {
  return files.map(({file}) => file).filter(file => !file.includes('/'));
}
