/**
 * Inserts marks into a compiled file: one before each statement, and two around each tested value.
 *
 * Promises: the code does the same with and without the marks, and keeps its lines.
 * Read next: reach.ts, which holds the marks.
 */
import {parse} from 'acorn';
import type {AnyNode, Function as FunctionNode, Program, Statement} from 'acorn';
import {
  calledName, callsInNode, childNodes, comparedStrings, filledFields, isFunction, wordsInNode,
} from './function-facts';
import {MARKS} from './reach';
import type {FunctionFacts, TestedValue, WatchedStatement} from './reach';
import {findSlip} from './slips';
import {sourceLines} from './source-scan';

const NOTE = '$notedValue';
/** It comes last in the file, and is hoisted. */
const NOTE_CODE = `\nfunction ${NOTE}(value,n){${MARKS}[value?n:n+1]=${MARKS}[0];return value}`;

export interface TextEdit {
  readonly at: number;
  /** The end of the text that it replaces. An insert has none. */
  readonly until?: number;
  readonly text: string;
  /** Sorts the edits at one position. */
  readonly order: number;
}

interface TopFunction {
  readonly name: string;
  readonly node: AnyNode;
}

interface Mark {
  readonly inside: TopFunction;
  /** Absent in the second mark of a value. */
  readonly node?: AnyNode;
  readonly role?: TestedValue['role'];
}

export class WatchedCode {
  private readonly marks: Mark[] = [];
  private readonly inserts: TextEdit[] = [];
  private readonly constructorsByClass = new Map<string, FunctionNode>();

  /** @param first the number of its first mark. */
  constructor(private readonly code: string, private readonly first: number) {
    for (const statement of parseCompiled(code).body) this.visit(statement, undefined);
  }

  /** The meaning of each mark, in the order of their numbers. */
  statements(): readonly Omit<WatchedStatement, 'file'>[] {
    const lineAt = sourceLines(this.code);
    const lineOf = ({loc}: AnyNode): number | null => (loc == null ? null : lineAt(loc.start));
    const functionsByName = new Map([...new Set(this.marks.map(({inside}) => inside))]
      .filter(({name}) => name !== 'constructor')
      .flatMap(({name, node}) => [node, ...childNodes(node)].filter(isFunction).slice(0, 1)
        .map((found): readonly [string, FunctionNode] => [name, found]))
      .concat([...this.constructorsByClass]));
    const factsOf = (node: AnyNode): FunctionFacts => {
      const slip = findSlip(node, functionsByName);
      return {
        words: [...wordsInNode(node), ...comparedStrings(node)], calls: callsInNode(node),
        slip: slip && {kind: slip.kind, names: slip.names, line: lineOf(slip.node) ?? 0},
      };
    };
    return this.marks.map(({inside, node, role}, n) => {
      const line = lineOf(inside.node);
      return {
        inside: inside.name, ...line === null ? {} : {line},
        ownLine: (node && lineOf(node)) ?? undefined,
        facts: inside === this.marks[n - 1]?.inside ? undefined : factsOf(inside.node),
        value: role && node && {role, uses: wordsInNode(node), resultOf: calledName(node)},
        fills: role === undefined && node !== undefined ? filledFields(node) : undefined,
      };
    });
  }

  withMarks(): string {
    return withEdits(this.code, this.inserts) + NOTE_CODE;
  }

  private visit(node: AnyNode, inside: TopFunction | undefined): void {
    const name = inside === undefined ? nameOfTop(node) : '';
    const within = name === '' ? inside : {name, node};
    if (node.type === 'ClassDeclaration' && node.id !== null) {
      const found = node.body.body.filter(one => one.type === 'MethodDefinition')
        .find(({kind}) => kind === 'constructor');
      if (found !== undefined) this.constructorsByClass.set(node.id.name, found.value);
    }
    if (within !== undefined) {
      this.markIn(node, within);
      for (const [value, role] of testedValues(node)) this.markValue(value, role, within);
    }
    for (const child of childNodes(node)) this.visit(child, within);
  }

  private markIn(node: AnyNode, inside: TopFunction): void {
    switch (node.type) {
      case 'BlockStatement':
        // An empty function can be the one that is wrong.
        if (node.body.length === 0) this.open(node.start + 1, `${this.mark(node, inside)};`);
        return this.markAll(node.body, inside);
      case 'SwitchCase': return this.markAll(node.consequent, inside);
      case 'IfStatement':
        this.markSingle(node.consequent, inside);
        if (node.alternate) this.markSingle(node.alternate, inside);
        return;
      case 'ForStatement': case 'ForInStatement': case 'ForOfStatement': case 'WhileStatement':
      case 'DoWhileStatement': return this.markSingle(node.body, inside);
      case 'ArrowFunctionExpression':
        if (node.body.type !== 'BlockStatement') this.markExpression(node.body, inside);
        return;
      case 'ConditionalExpression':
        this.markExpression(node.consequent, inside);
        return this.markExpression(node.alternate, inside);
      case 'LogicalExpression': return this.markExpression(node.right, inside);
      case 'CallExpression': {
        const [first] = node.arguments;
        const isOptional = node.optional || 'optional' in node.callee && node.callee.optional;
        if (isOptional && first && first.type !== 'SpreadElement') {
          this.markExpression(first, inside);
        }
        return;
      }
      default:
    }
  }

  private markAll(statements: readonly Statement[], inside: TopFunction): void {
    for (const statement of statements) {
      const isDirective = statement.type === 'ExpressionStatement' &&
        statement.directive !== undefined;
      if (statement.type === 'FunctionDeclaration' || isDirective) continue;
      this.open(statement.start, `${this.mark(statement, inside)};`);
    }
  }

  /** Marks the only statement of an `if` or a loop, which has no braces. */
  private markSingle(statement: Statement, inside: TopFunction): void {
    if (statement.type === 'BlockStatement') return;
    this.wrap(statement, `{${this.mark(statement, inside)};`, '}');
  }

  private markExpression(node: AnyNode, inside: TopFunction): void {
    this.wrap(node, `(${this.mark(node, inside)},`, ')');
  }

  private markValue(node: AnyNode, role: TestedValue['role'], inside: TopFunction): void {
    this.wrap(node, ` ${NOTE}((`, `),${this.first + this.marks.length})`);
    this.marks.push({inside, node, role}, {inside});
  }

  private mark(node: AnyNode, inside: TopFunction): string {
    this.marks.push({inside, node});
    return `${MARKS}[${this.first + this.marks.length - 1}]=${MARKS}[0]`;
  }

  private open(at: number, text: string): void {
    this.inserts.push({at, text, order: this.inserts.length});
  }

  /** Outer nodes are wrapped first, so they close last. */
  private wrap({start, end}: AnyNode, before: string, after: string): void {
    this.open(start, before);
    this.inserts.push({at: end, text: after, order: -this.inserts.length});
  }
}

export function parseCompiled(code: string): Program {
  return parse(code, {
    ecmaVersion: 'latest', sourceType: 'script', allowReturnOutsideFunction: true, locations: true,
  });
}

export function withEdits(code: string, edits: readonly TextEdit[]): string {
  let made = '';
  let from = 0;
  for (const {at, until, text} of edits.toSorted((a, b) => a.at - b.at || a.order - b.order)) {
    made += code.slice(from, at) + text;
    from = until ?? at;
  }
  return made + code.slice(from);
}

function testedValues(node: AnyNode): readonly (readonly [AnyNode, TestedValue['role']])[] {
  switch (node.type) {
    case 'IfStatement': case 'ConditionalExpression': case 'WhileStatement':
      return [[node.test, 'condition']];
    case 'LogicalExpression':
      return node.operator === '??' ? [] : [[node.left, 'operand'], [node.right, 'operand']];
    case 'ReturnStatement': return node.argument ? [[node.argument, 'result']] : [];
    case 'ArrowFunctionExpression':
      return node.body.type === 'BlockStatement' ? [] : [[node.body, 'result']];
    default: return [];
  }
}

/** The name of a function, a method, or a variable at the top of a file that holds functions. */
export function nameOfTop(node: AnyNode): string {
  if (node.type === 'FunctionDeclaration') return (node as FunctionNode).id?.name ?? '';
  if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition') {
    return node.key.type === 'Identifier' || node.key.type === 'PrivateIdentifier'
      ? node.key.name : '';
  }
  return node.type === 'VariableDeclarator' && node.id.type === 'Identifier' ? node.id.name : '';
}
