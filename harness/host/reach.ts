/**
 * Notes which statements of a student's files run, so that failures can be held against them.
 *
 * Promises: the code does the same with and without it. A statement belongs to the function or
 * method that holds it at the top of its file; functions within that one are part of it.
 * Read next: module-loader.ts, which loads files so; scenario/blame/clues.ts.
 */
import type {AnyNode, Function as FunctionNode, Program, Statement} from 'acorn';
import type {Host} from './box';
import {sourceLines} from './source-scan';

/** The parameter of a module that holds the marks. No student's variable has this name. */
export const MARKS = '$statementsThatRan';
/** The place of the marks that holds the number of a line to leave out; see quiz/own-lines.ts. */
export const LEFT_OUT = (1 << 16) - 1;
/** A mark that a file has already, by a number that its maker knows; see quiz/own-lines.ts. */
const OWN_MARK = /\$statementsThatRan\[(\d+)\]\s*=[^=]/g;
/** Tells a process of boxes to note what runs. */
export const WATCHING = 'watching';
/** Statements of one subject that are noted; those beyond are not. */
const STATEMENTS_MOST = LEFT_OUT;
/** Characters of the name of a file or function. */
const NAME_MOST = 200;

/** A statement, as the function that it belongs to. */
export interface WatchedStatement {
  /** As a person knows it: 'skeleton/election.ts'. */
  readonly file: string;
  /** 'becomeLeader'; a method is named without its class. */
  readonly inside: string;
  /** The line of the .ts file at which that function begins, if it is known. */
  readonly line?: number;
}

/** Statements that ran since this was asked last. */
export interface WhatRan {
  /** Statements by their numbers, which begin with 1. */
  readonly statements: readonly (WatchedStatement | undefined)[];
  readonly ran: readonly number[];
  /** Numbers of the statements that the last input ran. */
  readonly ranLast: readonly number[];
}

/** A host that notes which statements run. */
export interface WatchedHost extends Host {
  /** Asked while no box is at work. */
  whatRan(): Promise<WhatRan>;
}

/** An answer of another process. Statements are left out if they are those of the last answer. */
export type ToldRan = Omit<WhatRan, 'statements'> & Partial<Pick<WhatRan, 'statements'>>;

/**
 * Reads what another process says of what ran there. It is code of a student's that says so.
 *
 * @param known the statements of its last answer.
 * @throws Error if it has another shape
 */
export function checkWhatRan(answer: string, known: WhatRan['statements']): WhatRan {
  const {statements, ran, ranLast} = JSON.parse(answer) as Partial<Record<string, unknown>>;
  const isList = (value: unknown): value is readonly unknown[] =>
    Array.isArray(value) && value.length <= STATEMENTS_MOST;
  const numbersIn = (value: unknown): readonly number[] => {
    if (isList(value) && value.every(Number.isInteger)) return value as readonly number[];
    throw new Error('what ran is no list of numbers');
  };
  if (statements !== undefined && !isList(statements)) throw new Error('statements are no list');
  return {
    statements: statements === undefined ? known : statements.map(statementIn),
    ran: numbersIn(ran), ranLast: numbersIn(ranLast),
  };
}

function statementIn(value: unknown): WatchedStatement | undefined {
  const isName = (text: unknown): text is string =>
    typeof text === 'string' && text.length <= NAME_MOST;
  const {file, inside, line} = (value ?? {}) as Partial<Record<string, unknown>>;
  if (!isName(file) || !isName(inside)) return undefined;
  return Number.isSafeInteger(line) ? {file, inside, line: Number(line)} : {file, inside};
}

interface Insert {
  readonly at: number;
  readonly text: string;
}

interface TopFunction {
  readonly name: string;
  readonly node: AnyNode;
}

export class Reach {
  /** Statements by their numbers, which are their places in `marks`. */
  readonly statements: (WatchedStatement | undefined)[] = [undefined];
  /** For each statement the input in which it ran last, or 0. The first place holds the input. */
  readonly marks = new Uint32Array(LEFT_OUT + 1);

  /** A compiled file that marks each statement before it runs. */
  watch(file: string, code: string): string {
    const ownMarks = [...code.matchAll(OWN_MARK)].map(([, number]) => Number(number));
    if (ownMarks.length > 0) {
      while (this.statements.length <= Math.max(...ownMarks)) this.statements.push(undefined);
      return code;
    }
    const {parse} = require('acorn') as typeof import('acorn');
    const program = parse(code, {
      ecmaVersion: 'latest', sourceType: 'script', allowReturnOutsideFunction: true,
      locations: true,
    });
    const watched = new WatchedCode(this.statements.length);
    watched.visitFile(program);
    const lineAt = sourceLines(code);
    for (const {name: inside, node: {loc}} of watched.functions) {
      const line = loc == null ? null : lineAt(loc.start);
      this.statements.push(line === null ? {file, inside} : {file, inside, line});
    }
    return this.statements.length <= STATEMENTS_MOST ? watched.insertInto(code) : code;
  }

  /** Marks whatever runs from now on as the next input's. @param leftOut as in `BoxInput`. */
  nextInput(leftOut = 0): void {
    this.marks[0]!++;
    this.marks[LEFT_OUT] = leftOut;
  }

  /** Tells what ran since the last call. */
  take(): WhatRan {
    const taken = {
      statements: this.statements, ran: this.ranSince(1), ranLast: this.ranSince(this.marks[0]!),
    };
    this.marks.fill(0);
    return taken;
  }

  private ranSince(input: number): readonly number[] {
    const found: number[] = [];
    for (let n = 1; n < this.statements.length; n++) {
      if (this.marks[n]! >= Math.max(1, input)) found.push(n);
    }
    return found;
  }
}

/** Finds the statements of a file, and the places where they are marked. */
class WatchedCode {
  /** For each statement, the function that holds it. */
  readonly functions: TopFunction[] = [];
  private readonly inserts: Insert[] = [];

  constructor(private readonly first: number) {}

  visitFile({body}: Program): void {
    for (const statement of body) this.visit(statement, undefined);
  }

  insertInto(code: string): string {
    let made = '';
    let from = 0;
    for (const {at, text} of [...this.inserts].sort((a, b) => a.at - b.at)) {
      made += code.slice(from, at) + text;
      from = at;
    }
    return made + code.slice(from);
  }

  private visit(node: AnyNode, inside: TopFunction | undefined): void {
    const name = inside === undefined ? nameOfTop(node) : '';
    const within = name === '' ? inside : {name, node};
    if (within !== undefined) this.markIn(node, within);
    for (const child of childrenOf(node)) this.visit(child, within);
  }

  private markIn(node: AnyNode, inside: TopFunction): void {
    switch (node.type) {
      case 'BlockStatement': return this.markAll(node.body, inside);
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
      default:
    }
  }

  private markAll(statements: readonly Statement[], inside: TopFunction): void {
    for (const statement of statements) {
      const isDirective = statement.type === 'ExpressionStatement' &&
        statement.directive !== undefined;
      if (statement.type === 'FunctionDeclaration' || isDirective) continue;
      this.inserts.push({at: statement.start, text: `${this.mark(inside)};`});
    }
  }

  /** The only statement of an `if` or a loop, without braces. */
  private markSingle(statement: Statement, inside: TopFunction): void {
    if (statement.type === 'BlockStatement') return;
    this.inserts.push({at: statement.start, text: `{${this.mark(inside)};`});
    this.inserts.push({at: statement.end, text: '}'});
  }

  private markExpression({start, end}: AnyNode, inside: TopFunction): void {
    this.inserts.push({at: start, text: `(${this.mark(inside)},`}, {at: end, text: ')'});
  }

  private mark(inside: TopFunction): string {
    this.functions.push(inside);
    return `${MARKS}[${this.first + this.functions.length - 1}]=${MARKS}[0]`;
  }
}

/** The name of a function, a method, or a variable at the top of a file that holds functions. */
function nameOfTop(node: AnyNode): string {
  if (node.type === 'FunctionDeclaration') return (node as FunctionNode).id?.name ?? '';
  if (node.type === 'MethodDefinition' || node.type === 'PropertyDefinition') {
    return node.key.type === 'Identifier' || node.key.type === 'PrivateIdentifier'
      ? node.key.name : '';
  }
  return node.type === 'VariableDeclarator' && node.id.type === 'Identifier' ? node.id.name : '';
}

function childrenOf(node: AnyNode): readonly AnyNode[] {
  return Object.values(node).flat().filter((value): value is AnyNode =>
    typeof value === 'object' && value !== null && typeof (value as AnyNode).type === 'string');
}
