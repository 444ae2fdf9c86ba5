/**
 * Lists the names that a kit's entry points export, with their members, without running any file.
 *
 * Read next: imports.long.spec.ts.
 */
import path from 'node:path';
import ts from 'typescript';

export interface KitExports {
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

export function readExports(kit: string): KitExports {
  const options = {allowJs: true, strict: true, lib: ['lib.es5.d.ts'], types: []};
  const program = ts.createProgram(OFFERED_FILES.map(file => path.join(kit, file)), options);
  const checker = program.getTypeChecker();
  const offeredNames: string[] = [];
  for (const file of OFFERED_FILES) {
    const module = checker.getSymbolAtLocation(program.getSourceFile(path.join(kit, file))!)!;
    for (const exported of checker.getExportsOfModule(module)) {
      const isAlias = (exported.flags & ts.SymbolFlags.Alias) !== 0;
      const symbol = isAlias ? checker.getAliasedSymbol(exported) : exported;
      const name = `${file.replace(/\.ts$/, '')}: ${exported.name}`;
      const depth = exported.name === SCENE ? 2 : 1;
      const members = listMembers(checker.getDeclaredTypeOfSymbol(symbol), depth, checker);
      offeredNames.push(name, ...members.map(member => `${name}.${member}`));
    }
  }
  return {offeredNames};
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
