/**
 * Finds the type errors that a student would see beside the failures of a mutant.
 *
 * Promises: files that no mutant changes are parsed once.
 * Read next: named-first.ts.
 */
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../../harness/host/register.js';
import type {TypeErrorPlace} from '../../../../harness/scenario/blame/evidence';
import {referenceOptions} from './made-mutants';

const sourcesByPath = new Map<string, ts.SourceFile | undefined>();

/** @param textsByFile take the place of the reference's files. */
export function typeErrorsOfMutant(
  file: string, textsByFile: Readonly<Record<string, string>>,
): readonly Omit<TypeErrorPlace, 'file'>[] {
  const options = {...referenceOptions(), noUnusedLocals: false, noUnusedParameters: false};
  const pathOf = (name: string): string => path.resolve(root, 'reference', name);
  const textsByPath =
    new Map(Object.entries(textsByFile).map(([name, text]) => [pathOf(name), text]));
  const host = ts.createCompilerHost(options);
  const program = ts.createProgram([pathOf(file)], options, {
    ...host,
    getSourceFile: (name, version) => {
      const text = textsByPath.get(path.resolve(name));
      if (text !== undefined) return ts.createSourceFile(name, text, version);
      if (!sourcesByPath.has(name)) sourcesByPath.set(name, host.getSourceFile(name, version));
      return sourcesByPath.get(name);
    },
  });
  const source = program.getSourceFile(pathOf(file))!;
  return program.getSemanticDiagnostics(source).map(({start = 0, code}) => ({
    line: source.getLineAndCharacterOfPosition(start).line + 1, text: `TS${code}: `,
  }));
}
