/**
 * Finds the steps in which a student writes each function of a solution.
 *
 * Promises: a helper belongs to the steps of the functions that use it, directly or not.
 * Read next: step-run.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {allLabs} from '../../../../harness/scenario/labs';
import {functionNodes} from '../made/made-mutants';

export interface LabStep {
  readonly unit: Unit;
  readonly number: number;
  /** The functions and classes that the step begins or extends. */
  readonly names: readonly string[];
}

/** Labs 11 and 12 leave the design to the student, so their steps have no direct tests. */
export function hasDirectTests(lab: number): boolean {
  return lab !== 11 && lab !== 12;
}

export function stepsThatWrite(): readonly LabStep[] {
  const labs = allLabs().filter(({number}) => hasDirectTests(number));
  return unitsOf(labs, readKitFile).flatMap(unit => unit.steps.map(({number}) => {
    const begun = (unit.part ?? unit.lab).functionsByStep?.[number] ?? [];
    const extended = (unit.part ?? unit.lab).extendedByStep?.[number] ?? [];
    return {unit, number, names: [...begun, ...extended]};
  })).filter(({names}) => names.length > 0);
}

/** Lists the functions of a file that belong to a step, as `MadeMutant.inside` names them. */
export function functionsOfStep(step: LabStep, folder: string, file: string): ReadonlySet<string> {
  if (!filesOfUnit(step.unit).includes(file)) return new Set();
  const code = fs.readFileSync(path.join(folder, file), 'utf8');
  const nodes = functionNodes(ts.createSourceFile(file, code, ts.ScriptTarget.Latest, true));
  const askedFor = stepsThatWrite().filter(({unit}) => filesOfUnit(unit).includes(file))
    .flatMap(({names}) => names);
  const found = new Set(nodes.filter(([, name]) => isNamed(name, step.names)));
  // A set's loop also visits the members that are added during it.
  for (const [user] of found) {
    const words = identifiersIn(user);
    for (const other of nodes) {
      const [node, name] = other;
      if (!isNamed(name, askedFor) && isUsed(node, name, words)) found.add(other);
    }
  }
  return new Set([...found].map(([, name]) => name));
}

function filesOfUnit({lab, part}: Unit): readonly string[] {
  if (part === undefined) return lab.files.map(({file}) => file);
  return [...part.files, ...part.goesOnIn ?? []];
}

function isNamed(functionName: string, names: readonly string[]): boolean {
  return [functionName, ...functionName.split('.')].some(word => names.includes(word));
}

/** A constructor is used by all members of its class, and a constant where it is named. */
function isUsed(node: ts.Node, name: string, words: ReadonlySet<string>): boolean {
  if (ts.isConstructorDeclaration(node)) return words.has('this');
  if (!ts.isVariableStatement(node)) return words.has(name.split('.').at(-1)!);
  const {declarations} = node.declarationList;
  return declarations.some(declaration => words.has(declaration.name.getText()));
}

function identifiersIn(top: ts.Node): ReadonlySet<string> {
  const words = new Set<string>();
  const visit = (node: ts.Node): void => {
    if (ts.isMemberName(node) || node.kind === ts.SyntaxKind.ThisKeyword) words.add(node.getText());
    ts.forEachChild(node, visit);
  };
  visit(top);
  return words;
}
