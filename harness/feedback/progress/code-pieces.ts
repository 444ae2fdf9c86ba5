/**
 * Splits a compiled file into its functions, methods, fields and constants.
 *
 * Promises: comments, layout and types change no piece. Code that may have an effect while its
 * file loads is a piece without a name.
 * Read next: step-code.ts.
 */
import {parse, tokTypes} from 'acorn';
import type {AnyNode, ClassDeclaration, Token} from 'acorn';
import {hexDigest} from '../../host/surroundings';

export interface CodePiece {
  /** A class's own piece has its constructor. */
  readonly name: string;
  /** The class of a method or field. */
  readonly owner?: string | undefined;
  /** A getter counts as a field. */
  readonly kind: 'export' | 'method' | 'field' | 'local';
  readonly digest: string;
  /** True if it is a function that begins with a `todo`. */
  readonly isUnwritten: boolean;
  /** The variables that it mentions. */
  readonly variables: readonly string[];
  /** The names after its dots, and its strings. */
  readonly properties: readonly string[];
  /** The name of the module that it imports. */
  readonly imported?: string | undefined;
}

type Place = Pick<CodePiece, 'name' | 'owner' | 'kind'> & {readonly node: AnyNode};

/** The compiler writes these lines for its exports. */
const BOILERPLATE =
  /^(?:"use strict"|Object\.defineProperty\(exports, "__esModule"|exports\..* = void 0;)/;
const CALLED_BY_THE_LANGUAGE = ['constructor', 'then', 'toJSON', 'toString', 'valueOf'];
const HARMLESS_CALLEE = /^(?:require|__import\w+|Map|Set|WeakMap|WeakSet|Symbol|Object\.freeze)$/;

/** @throws SyntaxError */
export function splitIntoPieces(code: string): readonly CodePiece[] {
  const tokens: Token[] = [];
  const program = parse(code, {ecmaVersion: 'latest', sourceType: 'script', onToken: tokens});
  const places = program.body.flatMap(statement => findPlaces(statement, code));
  return places.map(({node, ...place}) => {
    const own = tokens.filter(token => node.start <= token.start && token.end <= node.end);
    return {...place, ...readTokens(own, code), isUnwritten: beginsWithTodo(node, code)};
  });
}

function findPlaces(statement: AnyNode, code: string): readonly Place[] {
  if (BOILERPLATE.test(textOf(statement, code))) return [];
  if (statement.type === 'ClassDeclaration' && statement.id) return findMembers(statement, code);
  if (statement.type === 'FunctionDeclaration') {
    return [{name: statement.id?.name ?? '', kind: 'local', node: statement}];
  }
  if (statement.type === 'VariableDeclaration') {
    return statement.declarations.map(node => {
      const name = node.id.type === 'Identifier' ? node.id.name : '';
      const isCompilersHelper = name.startsWith('__');
      const canWait = isCompilersHelper || hasNoEffect(node.init, code);
      return {name: canWait ? name : '', kind: 'local', node};
    });
  }
  return [{name: findExportName(statement, code), kind: 'export', node: statement}];
}

/** Returns '' unless the statement only exports a value. */
function findExportName(statement: AnyNode, code: string): string {
  if (statement.type !== 'ExpressionStatement') return '';
  const {expression} = statement;
  if (expression.type !== 'AssignmentExpression' || !hasNoEffect(expression.right, code)) return '';
  return /^exports\.([\w$]+)$/.exec(textOf(expression.left, code))?.[1] ?? '';
}

function findMembers({id, superClass, body}: ClassDeclaration, code: string): readonly Place[] {
  const owner = id.name;
  const ofClass = (node: AnyNode): Place => ({name: owner, kind: 'local', node});
  const members = body.body.map((node): Place => {
    if (node.type === 'StaticBlock') return {name: '', kind: 'local', node};
    const name = textOf(node.key, code);
    if (node.computed || CALLED_BY_THE_LANGUAGE.includes(name)) return ofClass(node);
    if (node.type === 'MethodDefinition') {
      return {name, owner, kind: node.kind === 'method' ? 'method' : 'field', node};
    }
    if (!hasNoEffect(node.value, code)) return ofClass(node);
    const isFunction = node.value?.type.endsWith('FunctionExpression') === true;
    return {name, owner, kind: isFunction ? 'method' : 'field', node};
  });
  return [ofClass(superClass ?? id), ...members];
}

/** Such a value matters only to the code that uses it. */
function hasNoEffect(node: AnyNode | null | undefined, code: string): boolean {
  const all = (parts: readonly (AnyNode | null)[]): boolean =>
    parts.every(part => hasNoEffect(part, code));
  if (!node) return true;
  if (/^(?:Literal|Identifier|(?:Arrow)?FunctionExpression)$/.test(node.type)) return true;
  if (node.type === 'ArrayExpression') return all(node.elements);
  if (node.type === 'ObjectExpression') return all(node.properties);
  if (node.type === 'Property') return all([node.key, node.value]);
  if (node.type === 'UnaryExpression') return all([node.argument]);
  if (node.type === 'BinaryExpression') return all([node.left, node.right]);
  if (node.type === 'MemberExpression') return node.object.type === 'Identifier' && !node.computed;
  if (node.type !== 'CallExpression' && node.type !== 'NewExpression') return false;
  return HARMLESS_CALLEE.test(textOf(node.callee, code)) && all(node.arguments);
}

function beginsWithTodo(node: AnyNode, code: string): boolean {
  if (node.type === 'MethodDefinition') return beginsWithTodo(node.value, code);
  if (node.type !== 'FunctionDeclaration' && node.type !== 'FunctionExpression') return false;
  const [first] = node.body.body;
  return first !== undefined && /^(?:return )?\(0, [\w$]+\.todo\)\(/.test(textOf(first, code));
}

function readTokens(
  tokens: readonly Token[], code: string,
): Pick<CodePiece, 'digest' | 'imported' | 'variables' | 'properties'> {
  const texts = tokens.map(token => textOf(token, code));
  const variables = new Set<string>();
  const properties = new Set<string>();
  let imported: string | undefined;
  for (const [position, {type}] of tokens.entries()) {
    const text = texts[position]!;
    if (texts[position - 1]?.endsWith('.') && texts[position - 1] !== '...') properties.add(text);
    else if (type === tokTypes.name || type === tokTypes.privateId) variables.add(text);
    if (type !== tokTypes.string) continue;
    if (texts[position - 2] === 'require') imported = text.slice(1, -1);
    else properties.add(text.slice(1, -1));
  }
  const digest = hexDigest('sha1', [JSON.stringify(texts)]);
  return {digest, imported, variables: [...variables], properties: [...properties]};
}

function textOf({start, end}: Pick<Token, 'start' | 'end'>, code: string): string {
  return code.slice(start, end);
}
