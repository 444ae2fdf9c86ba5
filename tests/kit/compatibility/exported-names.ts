/**
 * Lists the names that each file of a kit exports, without running any of them.
 *
 * For the entry points that docs/imports.md offers, it also lists the members of each name.
 * Read next: imports.long.spec.ts.
 */
import path from 'node:path';
import ts from 'typescript';

export interface FileExports {
  readonly values: readonly string[];
  readonly types: readonly string[];
}

export interface KitExports {
  /** Keys are paths from the kit's root, without `.ts` or `.js`. */
  readonly exportsByPath: Readonly<Record<string, FileExports>>;
  /** Each is a dotted name, such as 'harness/scenario/index: Scene.cluster.checkOneLeader'. */
  readonly offeredNames: readonly string[];
}

const OFFERED_FILES = [
  'harness/scenario/index.ts', 'harness/world/index.ts', 'harness/raft/index.ts',
  'harness/guests/own-raft/contract.ts', 'tests/kit/mutants/mutant.ts',
  'tests/kit/mutants/mutants-of.ts',
];
/** Tests call verbs on the members of a scene, so those are listed one level deeper. */
const SCENE = 'Scene';

/** Whether a program or a copied test may import this file. */
export function isImportable(file: string): boolean {
  if (OFFERED_FILES.includes(file)) return true;
  if (/\.spec\.ts$|^tests\/kit\/|\/(samples|variants)\//.test(file)) return false;
  return /^(harness|labs|tests)\/.*\.[jt]s$/.test(file);
}

export function withoutEnding(file: string): string {
  return file.replace(/(\.d)?\.[jt]s$/, '');
}

export function readExports(kit: string, files: readonly string[]): KitExports {
  const options = {allowJs: true, strict: true, lib: ['lib.es5.d.ts'], types: [], noResolve: true};
  const program = ts.createProgram(files.map(file => path.join(kit, file)), options);
  const checker = program.getTypeChecker();
  const exportsByPath: Record<string, {values: string[]; types: string[]}> = {};
  const offeredNames: string[] = [];
  for (const file of files) {
    const {values, types} = exportsByPath[withoutEnding(file)] ??= {values: [], types: []};
    for (const exported of listSymbols(program.getSourceFile(path.join(kit, file))!, checker)) {
      const isAlias = (exported.flags & ts.SymbolFlags.Alias) !== 0;
      const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
      const isTypeOnly = exported.declarations?.some(ts.isTypeOnlyImportOrExportDeclaration);
      if (isTypeOnly === true || (symbol.flags & ts.SymbolFlags.Value) === 0) {
        types.push(exported.name);
      } else if (!file.endsWith('.d.ts')) {
        values.push(exported.name);
      }
      if (!OFFERED_FILES.includes(file)) continue;
      const name = `${withoutEnding(file)}: ${exported.name}`;
      const depth = exported.name === SCENE ? 2 : 1;
      const members = listMembers(checker.getDeclaredTypeOfSymbol(symbol), depth, checker);
      offeredNames.push(name, ...members.map(member => `${name}.${member}`));
    }
  }
  return {exportsByPath, offeredNames};
}

/** The checker gives out the symbol of an ES module only, so that of CommonJS is read directly. */
function listSymbols(source: ts.SourceFile, checker: ts.TypeChecker): readonly ts.Symbol[] {
  const module = Reflect.get(source, 'symbol') as ts.Symbol | undefined;
  return module === undefined ? [] : checker.getExportsOfModule(module);
}

function listMembers(type: ts.Type, depth: number, checker: ts.TypeChecker): readonly string[] {
  if (depth === 0) return [];
  return type.getNonNullableType().getProperties().filter(isPublicInKit).flatMap(member => {
    const inner = listMembers(checker.getTypeOfSymbol(member), depth - 1, checker);
    return [member.name, ...inner.map(name => `${member.name}.${name}`)];
  });
}

function isPublicInKit(member: ts.Symbol): boolean {
  const declaration = member.declarations?.[0];
  if (declaration === undefined || declaration.getSourceFile().isDeclarationFile) return false;
  const flags = ts.getCombinedModifierFlags(declaration);
  return (flags & ts.ModifierFlags.NonPublicAccessibilityModifier) === 0;
}
