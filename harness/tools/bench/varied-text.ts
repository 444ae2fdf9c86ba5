/**
 * Writes a program down as another student would have: with other names for what is local to a
 * function, another order of functions, another layout.
 *
 * Promises: it does what it did. The same number gives the same text, and another number another.
 * Read next: bench-exam.ts.
 */
import ts from 'typescript';

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export function variedText(text: string, number: number): string {
  const renamed = withOtherNames(text, number);
  return withOtherOrder(renamed, number).replace(/^ +/gm, indent => indent.repeat(1 + number % 2));
}

function withOtherNames(text: string, number: number): string {
  const source = parse(text);
  const locals = new Set<string>();
  const others = new Set<string>();
  const uses: ts.Identifier[] = [];
  const visit = (node: ts.Node, depth: number): void => {
    if (ts.isIdentifier(node)) {
      const {parent} = node;
      const isDeclared = 'name' in parent && parent.name === node;
      if (isDeclared && ts.isVariableDeclaration(parent) && depth > 0) locals.add(node.text);
      else if (isDeclared && !isMember(parent)) others.add(node.text);
      if (!isDeclared || !isMember(parent) || ts.isShorthandPropertyAssignment(parent)) {
        uses.push(node);
      }
    }
    const inner = ts.isFunctionLike(node) ? depth + 1 : depth;
    ts.forEachChild(node, child => visit(child, inner));
  };
  visit(source, 0);
  return edited(text, uses.filter(node => locals.has(node.text) && !others.has(node.text))
    .map((node): Edit => {
      const name = `${node.text}${number}`;
      return {
        from: node.getStart(source), to: node.end,
        text: ts.isShorthandPropertyAssignment(node.parent) ? `${node.text}: ${name}` : name,
      };
    }));
}

/** Names behind a dot or in an object, which other files may know. */
function isMember(node: ts.Node): boolean {
  return ts.isPropertyAccessExpression(node) || ts.isObjectLiteralElement(node) ||
    ts.isTypeElement(node) || ts.isClassElement(node);
}

/** Functions can be called above the place where they stand. */
function withOtherOrder(text: string, number: number): string {
  const source = parse(text);
  const functions = source.statements.filter(ts.isFunctionDeclaration);
  return edited(text, functions.map((place, n): Edit => ({
    from: place.getStart(source), to: place.end,
    text: functions[(n + number) % functions.length]!.getText(source),
  })));
}

function parse(text: string): ts.SourceFile {
  return ts.createSourceFile('own.ts', text, ts.ScriptTarget.Latest, true);
}

function edited(text: string, edits: readonly Edit[]): string {
  let made = '';
  let at = 0;
  for (const edit of [...edits].sort((a, b) => a.from - b.from)) {
    made += text.slice(at, edit.from) + edit.text;
    at = edit.to;
  }
  return made + text.slice(at);
}
