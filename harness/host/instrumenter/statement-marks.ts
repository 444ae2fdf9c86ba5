/**
 * Chooses a compiled file's marks: one before each statement, and two around each tested value.
 *
 * Promises: the code does the same with and without the marks, and keeps its lines.
 * Read next: ../reach.ts, which holds the marks.
 */
import type {AnyNode, Statement} from 'acorn';
import {callsInNode, childNodes, nameOfTop} from '../loading/function-facts';
import {MARKS} from '../reach';
import type {WatchedStatement} from '../reach';
import {sourceLines} from '../loading/source-scan';
import type {Probe} from './insertion';
import {
  aroundValue, atStartOf, beforeExpression, beforeStatement, parseCompiled,
} from './probe-places';

const NOTE = '$notedValue';
/** It comes last in the file, and is hoisted. */
const NOTE_CODE = `\nfunction ${NOTE}(n,value){${MARKS}[value?n:n+1]=${MARKS}[0];return value}`;

interface TopFunction {
  readonly name: string;
  readonly node: AnyNode;
}

interface Mark {
  readonly inside: TopFunction;
  readonly node: AnyNode;
}

export class StatementMarks {
  readonly probes: Probe[] = [];
  private readonly marks: Mark[] = [];

  /** @param first the number of its first mark. */
  constructor(private readonly code: string, private readonly first: number) {
    for (const statement of parseCompiled(code).body) this.visit(statement, undefined);
    this.probes.push({start: code.length, end: code.length, before: NOTE_CODE, after: ''});
  }

  /** The meaning of each mark, in the order of their numbers. */
  statements(): readonly Omit<WatchedStatement, 'file'>[] {
    const lineAt = sourceLines(this.code);
    const lineOf = ({loc}: AnyNode): number | null => (loc == null ? null : lineAt(loc.start));
    return this.marks.map(({inside, node}, n) => {
      const line = lineOf(inside.node);
      return {
        inside: inside.name, ...line === null ? {} : {line},
        ownLine: lineOf(node) ?? undefined,
        calls: inside === this.marks[n - 1]?.inside ? undefined : callsInNode(inside.node),
      };
    });
  }

  private visit(node: AnyNode, inside: TopFunction | undefined): void {
    const name = inside === undefined ? nameOfTop(node) : '';
    const within = name === '' ? inside : {name, node};
    if (within !== undefined) {
      this.markIn(node, within);
      for (const value of testedValues(node)) this.markValue(value, within);
    }
    for (const child of childNodes(node)) this.visit(child, within);
  }

  private markIn(node: AnyNode, inside: TopFunction): void {
    switch (node.type) {
      case 'BlockStatement':
        // An empty function can be the one that is wrong.
        if (node.body.length > 0) return this.markAll(node.body, inside);
        this.probes.push(atStartOf(node, `${this.mark(node, inside)};`));
        return;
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
      this.probes.push(beforeStatement(statement, `${this.mark(statement, inside)};`));
    }
  }

  /** Marks the only statement of an `if` or a loop, which has no braces. */
  private markSingle(statement: Statement, inside: TopFunction): void {
    if (statement.type === 'BlockStatement') return;
    this.probes.push(atStartOf(statement, `${this.mark(statement, inside)};`));
  }

  private markExpression(node: AnyNode, inside: TopFunction): void {
    this.probes.push(beforeExpression(node, this.mark(node, inside)));
  }

  /** The first mark is set if the value is truthy, and the second if it is not. */
  private markValue(node: AnyNode, inside: TopFunction): void {
    this.probes.push(aroundValue(node, ` ${NOTE}(${this.first + this.marks.length},`));
    this.marks.push({inside, node}, {inside, node});
  }

  private mark(node: AnyNode, inside: TopFunction): string {
    this.marks.push({inside, node});
    return `${MARKS}[${this.first + this.marks.length - 1}]=${MARKS}[0]`;
  }
}

function testedValues(node: AnyNode): readonly AnyNode[] {
  switch (node.type) {
    case 'IfStatement': case 'ConditionalExpression': case 'WhileStatement':
      return [node.test];
    case 'LogicalExpression':
      return node.operator === '??' ? [] : [node.left, node.right];
    case 'ReturnStatement': return node.argument ? [node.argument] : [];
    case 'ArrowFunctionExpression':
      return node.body.type === 'BlockStatement' ? [] : [node.body];
    default: return [];
  }
}
