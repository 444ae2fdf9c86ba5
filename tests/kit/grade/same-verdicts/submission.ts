/** An imperfect submission, and the public tests on which the places are compared. */
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {filterByTitle} from '../../../../harness/runner/title-filter';
import {findAllNamed, labsUsedBy} from '../../../../harness/scenario/labs';
import type {NamedLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';

export type Texts = Readonly<Record<string, string>>;

export interface Submission {
  readonly title: string;
  /** A lab or a part, as `npm test` takes it: '4' or '7b'. */
  readonly unit: string;
  /** Only tests with this text in their title are compared. The default is all of the unit. */
  readonly grep?: string;
  /** These texts replace or join the files of a student who has solved the lab. */
  readonly changes: Texts;
  readonly missingFile?: string;
  /** True if no test may notice the flaw. Otherwise at least one must. */
  readonly isHarmless?: true;
  /** The submission is made to loop, so a place may skip tests after that. */
  readonly loops?: boolean;
  /** The submission is made to show this meant difference, and the law fails if it does not. */
  readonly shows?: string;
  /** This test of an earlier lab fails too, so the grader must run it to choose its stand-ins. */
  readonly earlierTest?: string;
}

export function findUnit(unit: string): NamedLab {
  return findAllNamed([unit])[0]!;
}

export function readReference(file: string): string {
  return readKitFile(`reference/${file}`);
}

export function readSkeleton(file: string): string {
  return readKitFile(`skeleton/${file}`);
}

/** The student has solved the lab and those that it uses, and has not begun the others. */
export function listTexts({unit, changes, missingFile}: Submission): Texts {
  const {lab} = findUnit(unit);
  const solved = [lab, ...labsUsedBy(lab)].flatMap(({files}) => files.map(({file}) => file));
  const given = listKitFiles('skeleton').map(file => file.slice('skeleton/'.length));
  const entries = given.filter(file => file !== missingFile)
    .map(file => [file, solved.includes(file) ? readReference(file) : readSkeleton(file)]);
  return {...Object.fromEntries(entries), ...changes};
}

/** The list comes from the lab's spec files, so no place can drop a test unnoticed. */
export function listTests({unit, grep = ''}: Submission): readonly ScenarioDefinition[] {
  return filterByTitle(registry.homeScenariosOf(findUnit(unit)), grep);
}
