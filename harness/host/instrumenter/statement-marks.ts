/**
 * Chooses a compiled file's marks: one before each statement, and two around each tested value.
 *
 * Promises: the code does the same with and without the marks, and keeps its lines.
 * Read next: ../reach.ts, which holds the marks.
 */
import type {AnyNode, Function as FunctionNode, Statement} from 'acorn';
import {
  calledName, callsInNode, childNodes, comparedStrings, filledFields, isFunction, nameOfTop,
  wordsInNode,
} from '../function-facts';
import {MARKS} from '../reach';
import type {FunctionFacts, TestedValue, WatchedStatement} from '../reach';
import {findSlip} from '../slips';
import {sourceLines} from '../source-scan';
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
  /** Absent in the second mark of a value. */
  readonly node?: AnyNode;
  readonly role?: TestedValue['role'];
}

export class StatementMarks {
  readonly probes: Probe[] = [];
  private readonly marks: Mark[] = [];
  private readonly constructorsByClass = new Map<string, FunctionNode>();

  /** @param first the number of its first mark. */
  constructor(private readonly code: string, private readonly first: number) {
    for (const statement of parseCompiled(code).body) this.visit(statement, undefined);
    this.probes.push({start: code.length, end: code.length, before: NOTE_CODE, after: ''});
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

  private markValue(node: AnyNode, role: TestedValue['role'], inside: TopFunction): void {
    this.probes.push(aroundValue(node, ` ${NOTE}(${this.first + this.marks.length},`));
    this.marks.push({inside, node, role}, {inside});
  }

  private mark(node: AnyNode, inside: TopFunction): string {
    this.marks.push({inside, node});
    return `${MARKS}[${this.first + this.marks.length - 1}]=${MARKS}[0]`;
  }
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
