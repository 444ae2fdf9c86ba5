/**
 * The rules that the kit can find broken, as its code names them: each with the reason that is
 * written beside its id.
 *
 * A reason is left out if a part of it is known only when a failure happens.
 * Read next: rules-page.ts, which tells people of them.
 */
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../harness/host/register.js';

export interface RuleInCode {
  readonly id: string;
  /** From the kit's own folder: 'harness/checks/one-vote.ts'. */
  readonly file: string;
  readonly source?: string;
  readonly text?: string;
}

const ID = /^[a-z0-9]+(?:-[a-z0-9]+)+$/;
/** Functions that take the id of a rule first. */
const TELLERS = /(?:^|\.)(?:complain|fail|refuse)$/;
/** Rules in the kit's own tests test something else, and the table only lists rules. */
const LEFT_OUT = /^tests\/kit\/|\/variants\/|^harness\/scenario\/rules\//;

/** Rules by file, in the order in which they stand there. */
export function rulesInCode(): readonly RuleInCode[] {
  return ['harness', 'tests'].flatMap(folder =>
    fs.readdirSync(path.join(root, folder), {recursive: true, encoding: 'utf8'})
      .map(file => path.posix.join(folder, file.split(path.sep).join('/'))))
    .filter(file => file.endsWith('.ts') && !LEFT_OUT.test(file)).sort()
    .flatMap(rulesIn);
}

function rulesIn(file: string): readonly RuleInCode[] {
  const text = fs.readFileSync(path.join(root, file), 'utf8');
  if (!/\brule\b|RuleId/.test(text)) return [];
  const found: RuleInCode[] = [];
  const visit = (node: ts.Node): void => {
    const id = idIn(node);
    if (id !== undefined) found.push({id, file, ...saidBeside(node)});
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true));
  return found;
}

function idIn(node: ts.Node): string | undefined {
  if (!ts.isStringLiteral(node) || !ID.test(node.text)) return undefined;
  const {parent} = node;
  const isNamed = ts.isPropertyAssignment(parent) && parent.initializer === node &&
    (nameOf(parent) === 'rule' || nameOf(parent) === 'id' && valueOf(parent.parent, 'rule'));
  const isConstant = ts.isVariableDeclaration(parent) && parent.type?.getText() === 'RuleId';
  const isTold = ts.isCallExpression(parent) && parent.arguments[0] === node &&
    TELLERS.test(parent.expression.getText());
  return isNamed || isConstant || isTold ? node.text : undefined;
}

/** Reads the reason from the object that holds the id. */
function saidBeside(node: ts.Node): Omit<RuleInCode, 'id' | 'file'> {
  const object = ts.isPropertyAssignment(node.parent) ? node.parent.parent : undefined;
  const why = object && valueOf(object, 'why');
  const reason = why !== undefined && ts.isObjectLiteralExpression(why) ? why : object;
  return {
    ...said('source', reason && valueOf(reason, 'source')),
    ...said('text', reason && (valueOf(reason, 'text') ?? reasonIn(reason))),
  };
}

/** The field `why`: a text, or the key of a text in the file's table `WHY`. */
function reasonIn(object: ts.Node): ts.Expression | undefined {
  const why = valueOf(object, 'why');
  if (why === undefined || !ts.isStringLiteral(why) || why.text.includes(' ')) return why;
  const table = declaredIn(object.getSourceFile(), 'WHY');
  return table && valueOf(ts.isAsExpression(table) ? table.expression : table, why.text);
}

function said(name: 'source' | 'text', value: ts.Expression | undefined): Partial<RuleInCode> {
  const text = value && literalText(value);
  return text === undefined ? {} : {[name]: text};
}

/** Returns undefined if a part of the text is computed. */
function literalText(value: ts.Expression): string | undefined {
  if (ts.isStringLiteralLike(value)) return value.text;
  if (ts.isParenthesizedExpression(value)) return literalText(value.expression);
  if (!ts.isBinaryExpression(value)) return undefined;
  const left = literalText(value.left);
  const right = literalText(value.right);
  return left === undefined || right === undefined ? undefined : left + right;
}

/** Also by way of constants of the same file: `why: WHY` and `...WHY`. */
function valueOf(object: ts.Node, name: string): ts.Expression | undefined {
  if (!ts.isObjectLiteralExpression(object)) return undefined;
  for (const property of object.properties) {
    if (ts.isSpreadAssignment(property)) {
      const found = valueOf(constant(property.expression), name);
      if (found !== undefined) return found;
    } else if (nameOf(property) === name) {
      if (ts.isPropertyAssignment(property)) return constant(property.initializer);
      if (ts.isShorthandPropertyAssignment(property)) return constant(property.name);
    }
  }
  return undefined;
}

function constant(value: ts.Expression): ts.Expression {
  if (!ts.isIdentifier(value)) return value;
  return declaredIn(value.getSourceFile(), value.text) ?? value;
}

function declaredIn(file: ts.SourceFile, constantName: string): ts.Expression | undefined {
  return file.statements.filter(ts.isVariableStatement)
    .flatMap(({declarationList}) => declarationList.declarations)
    .find(({name}) => name.getText() === constantName)?.initializer;
}

function nameOf({name}: ts.ObjectLiteralElementLike): string | undefined {
  return name?.getText();
}
