/**
 * Draws mistakes in the code of each lab and part: servers, and the models of lab 0.
 *
 * A written mutant gives the place of each mistake, and the tests that are known to run that place.
 */
import ts from 'typescript';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import type {Lab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {Chance} from '../../../../harness/world/chance';
import {editedText} from '../../mutants/edited-text';
import {allMutants} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {shippedLabs} from '../../shipped-labs';
import {findUnit, readReference, readSkeleton} from './submission';
import type {Submission} from './submission';

interface CaughtMutant extends Mutant {
  readonly unit: string;
  /** This public test of the unit fails for the mutant. */
  readonly catcher: ScenarioDefinition;
}

type Flaw = (mutant: CaughtMutant) => Submission;

const ENDLESS_LOOP = 'for (let position = 0; position >= 0;) position = position * 1;';

const sourcesByFile = new Map<string, ts.SourceFile>();

export function applyMutant({id, file, edits}: Mutant): string {
  return editedText(readReference(file), edits.map(({find, replace}) => [find, replace]), id);
}

function chooseGroup({unit, catcher}: CaughtMutant): Pick<Submission, 'unit' | 'grep'> {
  return {unit, grep: `${catcher.section}  ${catcher.group}`};
}

/** Each lab or part gets a mutant. Each lab also gets one of the other flaws, which take turns. */
export function drawCode(seed: number): readonly Submission[] {
  const mutants = allMutants();
  const flaws = new Chance(seed, 'flaws').shuffle(OTHER_FLAWS);
  return shippedLabs().flatMap((lab, position) => {
    const chance = new Chance(seed, lab.name);
    const caughtByUnit = listUnits(lab).map(unit => listCaughtMutants(unit, mutants));
    const inFunctions = caughtByUnit.flat().filter(mutant => findBody(mutant) !== undefined);
    const flaw = flaws[position % flaws.length]!;
    const withMistakes = caughtByUnit.map(caught => withMistake(chance.pick(caught)));
    return [...withMistakes, flaw(chance.pick(inFunctions))];
  });
}

function listUnits({number, parts}: Lab): readonly string[] {
  return parts?.map(({letter}) => `${number}${letter}`) ?? [String(number)];
}

/** A mutant of an earlier lab or part is left out, because it would get a stand-in. */
function listCaughtMutants(unit: string, mutants: readonly Mutant[]): readonly CaughtMutant[] {
  const {lab, part} = findUnit(unit);
  const tests = registry.scenariosOf(lab, part);
  const files = part?.files.length ? part.files : lab.files.map(({file}) => file);
  return mutants
    .filter(mutant => mutant.lab === lab.number && files.includes(mutant.file))
    .filter(({file}) => !file.startsWith('tests/'))
    .flatMap(mutant => {
      const catcher = tests.find(({name}) => mutant.caughtBy.includes(name));
      return catcher === undefined ? [] : [{...mutant, unit, catcher}];
    });
}

/** Finds the body of the outermost function that the mutant changes. */
function findBody({file, edits}: Mutant): ts.Block | undefined {
  const source = sourcesByFile.getOrInsertComputed(file,
    () => ts.createSourceFile(file, readReference(file), ts.ScriptTarget.Latest, true));
  const start = source.text.indexOf(edits[0]!.find);
  const search = (node: ts.Node): ts.Block | undefined => {
    if (start < node.pos || start >= node.end) return undefined;
    const isBody = ts.isBlock(node) && ts.isFunctionLike(node.parent);
    return isBody ? node : ts.forEachChild(node, search);
  };
  return search(source);
}

function changeBody(mutant: Mutant, change: (body: string) => string): string {
  const text = readReference(mutant.file);
  const body = findBody(mutant)!;
  return text.slice(0, body.getStart()) + change(body.getText()) + text.slice(body.end);
}

const withMistake: Flaw = mutant => ({
  title: `has the mistake ${mutant.id}`,
  ...chooseGroup(mutant),
  changes: {[mutant.file]: applyMutant(mutant)},
});

const OTHER_FLAWS: readonly Flaw[] = [
  mutant => ({
    title: `loops in a function of ${mutant.file}`,
    loops: true,
    ...chooseGroup(mutant),
    changes: {[mutant.file]: changeBody(mutant, body => `{${ENDLESS_LOOP}${body.slice(1)}`)},
  }),
  mutant => {
    const module = mutant.lab === 12 ? '#own-raft' : '#raft';
    const text = changeBody(mutant, () => `{ return todo(${mutant.lab}, 'unfinished'); }`);
    return {
      title: `has a todo left in ${mutant.file}`,
      ...chooseGroup(mutant),
      changes: {[mutant.file]: `import {todo} from '${module}';\n${text}`},
    };
  },
  mutant => ({
    unit: mutant.unit,
    title: `lacks a closing brace in ${mutant.file}`,
    changes: {[mutant.file]: changeBody(mutant, body => body.slice(0, -1))},
  }),
  mutant => ({
    title: `has not begun ${mutant.file}`,
    ...chooseGroup(mutant),
    changes: {[mutant.file]: readSkeleton(mutant.file)},
  }),
  ({unit, file}) => ({unit, title: `lacks ${file}`, changes: {}, missingFile: file}),
];
