/**
 * Finds the type errors that a student would see beside the failures of a mutant.
 *
 * Read next: named-first.ts.
 */
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import type {TypeErrorPlace} from '../../../../harness/scenario/diagnosis';
import {referenceOptions} from './made-mutants';
import {typedProgram} from './typed-program';

/** @param textsByFile take the place of the reference's files. */
export function typeErrorsOfMutant(
  file: string, textsByFile: Readonly<Record<string, string>>,
): readonly Omit<TypeErrorPlace, 'file'>[] {
  const options = {...referenceOptions(), noUnusedLocals: false, noUnusedParameters: false};
  const pathOf = (name: string): string => path.resolve(root, 'reference', name);
  const textsByPath =
    new Map(Object.entries(textsByFile).map(([name, text]) => [pathOf(name), text]));
  const program = typedProgram([pathOf(file)], options, textsByPath);
  const source = program.getSourceFile(pathOf(file))!;
  return program.getSemanticDiagnostics(source).map(({start = 0, code}) => ({
    line: source.getLineAndCharacterOfPosition(start).line + 1, text: `TS${code}: `,
  }));
}
