/**
 * Makes a TypeScript program of a few files.
 *
 * Promises: the declarations in packages are parsed once per process. They take most of the time.
 * Read next: made-mutants.ts, which asks it for types.
 */
import path from 'node:path';
import ts from 'typescript';

const sourcesByPath = new Map<string, ts.SourceFile | undefined>();

/** @param textsByPath take the place of these files. */
export function typedProgram(
  files: readonly string[], options: ts.CompilerOptions,
  textsByPath: ReadonlyMap<string, string> = new Map(),
): ts.Program {
  const host = ts.createCompilerHost(options);
  return ts.createProgram(files, options, {
    ...host,
    jsDocParsingMode: ts.JSDocParsingMode.ParseForTypeErrors,
    getSourceFile: (name, version) => {
      const text = textsByPath.get(path.resolve(name));
      if (text !== undefined) return ts.createSourceFile(name, text, version);
      if (!name.endsWith('.d.ts')) return host.getSourceFile(name, version);
      if (!sourcesByPath.has(name)) sourcesByPath.set(name, host.getSourceFile(name, version));
      return sourcesByPath.get(name);
    },
  });
}
