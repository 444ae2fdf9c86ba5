/**
 * The exported declarations of a file, without bodies and the comments above them.
 *
 * Read next: shape.spec.ts.
 */
import fs from 'node:fs';
import ts from 'typescript';

export interface Declarations {
  readonly head: string;
  readonly exportedNames: readonly string[];
  /** Signatures of each function, and of each member of a class that is not private. */
  readonly signatures: readonly string[];
}

export function declarationsOf(file: string): Declarations {
  const text = fs.readFileSync(file, 'utf8');
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const exported = source.statements.filter(statement => ts.canHaveModifiers(statement) &&
    (ts.getModifiers(statement) ?? []).some(({kind}) => kind === ts.SyntaxKind.ExportKeyword));
  return {
    head: /^\/\*\*[\s\S]*?\*\//.exec(text)?.[0] ?? '',
    exportedNames: exported.map(statement =>
      ('name' in statement ? (statement.name as ts.Node).getText() : statement.getText())),
    signatures: exported.flatMap(statement => (ts.isClassDeclaration(statement)
      ? statement.members.filter(member => !isPrivate(member))
        .map(member => signature(member, text))
      : [signature(statement, text)])),
  };
}

/** The node's own text, up to its body. */
function signature(node: ts.Node, text: string): string {
  const body = 'body' in node ? node.body as ts.Node | undefined : undefined;
  return text.slice(node.getStart(), body?.getStart() ?? node.end).replace(/\s+/g, ' ').trim();
}

function isPrivate(member: ts.ClassElement): boolean {
  if (member.name !== undefined && ts.isPrivateIdentifier(member.name)) return true;
  return (ts.getCombinedModifierFlags(member) & ts.ModifierFlags.Private) !== 0;
}
