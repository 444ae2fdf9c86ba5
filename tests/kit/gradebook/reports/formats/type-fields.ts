/**
 * The fields of a TypeScript interface, as its source states them.
 *
 * Read next: schema.long.spec.ts.
 */
import ts from 'typescript';

export interface Field {
  readonly name: string;
  readonly isOptional: boolean;
  /** What it may be, if it is one of several literals; else empty. */
  readonly words: readonly string[];
}

/** Reads files once. The function that it returns finds an interface in them, or throws. */
export function interfacesOf(...files: readonly string[]): (name: string) => readonly Field[] {
  const program = ts.createProgram(files, {
    strict: true, noEmit: true, skipLibCheck: true, lib: ['lib.es5.d.ts'], types: [],
  });
  const checker = program.getTypeChecker();
  return name => {
    const declaration = files.flatMap(file => [...program.getSourceFile(file)?.statements ?? []])
      .find(statement => ts.isInterfaceDeclaration(statement) && statement.name.text === name);
    if (declaration === undefined) throw new Error(`no interface ${name} in ${files.join(', ')}`);
    return checker.getTypeAtLocation(declaration).getProperties().map(property => ({
      name: property.name,
      isOptional: (property.flags & ts.SymbolFlags.Optional) !== 0,
      words: literalsOf(checker.getNonNullableType(checker.getTypeOfSymbol(property))),
    }));
  };
}

function literalsOf(type: ts.Type): readonly string[] {
  if (!type.isUnion()) return [];
  const literals = type.types.filter((one): one is ts.LiteralType => one.isLiteral());
  return literals.length === type.types.length ? literals.map(({value}) => String(value)) : [];
}
