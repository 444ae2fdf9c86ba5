/**
 * The lines of a student's file that something hangs on, and the file with a switch at each one.
 *
 * A line is a whole statement, or one side of `&&` or `||`. While its switch is off it does
 * nothing: that is the code without it. A switch also notes that the line was reached.
 * Promises: with all switches on the file does what it did.
 * Read next: own-code.ts; host/reach.ts, which holds the switches.
 */
import ts from 'typescript';
import {LEFT_OUT, MARKS} from '../../host/reach';

export interface OwnLine {
  /** Its switch, from 1. */
  readonly number: number;
  /** As a person knows it: 'skeleton/election.ts:31'. */
  readonly place: string;
  /** The function that it is in: 'handleRequestVote'. */
  readonly inside: string;
  /** The code, in one line. */
  readonly code: string;
  /** The condition that it is a side of, and the other side of that; absent for a statement. */
  readonly within?: string;
  readonly otherSide?: string;
  /** If the student has added its file, these files of labs import that: 'election.ts'. */
  readonly importers?: readonly string[];
}

export interface OwnFunction extends Pick<OwnLine, 'importers'> {
  readonly name: string;
  /** Its first line: 'skeleton/election.ts:75'. */
  readonly place: string;
}

export interface SwitchedFile {
  readonly lines: readonly OwnLine[];
  /** The function of each number that is noted: those of lines, and one for each call. */
  readonly functions: ReadonlyMap<number, OwnFunction>;
  readonly text: string;
}

interface Insert {
  readonly at: number;
  readonly text: string;
}

/** Characters of code that can be read at a glance. */
const CODE_MOST = 90;

/** Lines behind have no switches. */
const NUMBERS_MOST = LEFT_OUT - 2;

/** @param first the number of the first switch. */
export function withSwitches(text: string, shownAs: string, first: number): SwitchedFile {
  const file = new SwitchingFile(text, shownAs, first);
  return {lines: file.lines, functions: file.functions, text: file.withInserts()};
}

class SwitchingFile {
  readonly lines: OwnLine[] = [];
  readonly functions = new Map<number, OwnFunction>();
  private readonly inserts: Insert[] = [];
  private readonly source: ts.SourceFile;

  constructor(
    private readonly text: string, private readonly shownAs: string, private next: number,
  ) {
    this.source = ts.createSourceFile('own.ts', text, ts.ScriptTarget.Latest, true);
    this.visit(this.source, undefined);
  }

  /** Inserts at one place stay in their order. */
  withInserts(): string {
    let made = '';
    let from = 0;
    for (const {at, text} of [...this.inserts].sort((a, b) => a.at - b.at)) {
      made += this.text.slice(from, at) + text;
      from = at;
    }
    return made + this.text.slice(from);
  }

  /** @param inside the function at the top of the file, or the method. */
  private visit(node: ts.Node, inside: OwnFunction | undefined): void {
    if (this.next >= NUMBERS_MOST) return;
    if (inside === undefined) {
      const name = nameOf(node);
      const begun = name === '' ? undefined : {name, place: this.placeOf(node)};
      if (begun !== undefined) this.noteCalls(node, begun);
      return ts.forEachChild(node, child => this.visit(child, begun));
    }
    if (isSwitched(node) && this.isShort(node)) return this.put(node, inside);
    if (ts.isBinaryExpression(node) && isAndOr(node) && this.isShort(node)) {
      this.put(node.left, inside, node);
      return this.put(node.right, inside, node);
    }
    // With a line less, such a loop may never end.
    if (!isOpenLoop(node)) ts.forEachChild(node, child => this.visit(child, inside));
  }

  private put(node: ts.Node, inside: OwnFunction, within?: ts.BinaryExpression): void {
    const number = this.next++;
    this.functions.set(number, inside);
    const at = node.getStart(this.source);
    const noted = `${MARKS}[${number}]=${MARKS}[0],${MARKS}[${LEFT_OUT}]`;
    const isAnd = within?.operatorToken.kind === ts.SyntaxKind.AmpersandAmpersandToken;
    const [before, after] = within === undefined ? [`{if(${noted}!==${number}){`, '}}']
      : [isAnd ? `((${noted}===${number})||(` : `((${noted}!==${number})&&(`, '))'];
    this.inserts.push({at, text: before});
    this.lines.push({
      number, inside: inside.name, code: this.inOneLine(node), place: this.placeOf(node),
      ...within === undefined ? {} : {
        within: this.inOneLine(within),
        otherSide: this.inOneLine(node === within.left ? within.right : within.left),
      },
    });
    ts.forEachChild(node, child => this.visit(child, inside));
    this.inserts.push({at: node.end, text: after});
  }

  private noteCalls(node: ts.Node, called: OwnFunction): void {
    const body = bodyOf(node);
    if (body === undefined || !ts.isBlock(body)) return;
    this.functions.set(this.next, called);
    const text = `${MARKS}[${this.next++}]=${MARKS}[0];`;
    this.inserts.push({at: body.getStart(this.source) + 1, text});
  }

  private placeOf(node: ts.Node): string {
    const {line} = this.source.getLineAndCharacterOfPosition(node.getStart(this.source));
    return `${this.shownAs}:${line + 1}`;
  }

  private isShort(node: ts.Node): boolean {
    return this.inOneLine(node).length <= CODE_MOST;
  }

  private inOneLine(node: ts.Node): string {
    return node.getText(this.source).replace(/\s+/g, ' ');
  }
}

/** Where a statement is all that another one does, the outer one says more. */
function isSwitched(node: ts.Node): boolean {
  if (ts.isIfStatement(node)) {
    return node.elseStatement === undefined && !ts.isIfStatement(node.parent);
  }
  // Without a line that waits, a loop of timers may never end.
  if (!ts.isExpressionStatement(node) || ts.isAwaitExpression(node.expression)) return false;
  const outer = ts.isBlock(node.parent) && node.parent.statements.length === 1
    ? node.parent.parent : node.parent;
  return !ts.isIfStatement(outer) && !ts.isForOfStatement(outer);
}

function isOpenLoop(node: ts.Node): boolean {
  return ts.isWhileStatement(node) || ts.isDoStatement(node) || ts.isForStatement(node);
}

function isAndOr({operatorToken: {kind}}: ts.BinaryExpression): boolean {
  return kind === ts.SyntaxKind.AmpersandAmpersandToken || kind === ts.SyntaxKind.BarBarToken;
}

function nameOf(node: ts.Node): string {
  if (ts.isFunctionDeclaration(node)) return node.name?.text ?? '';
  if (ts.isMethodDeclaration(node) || ts.isAccessor(node)) return node.name.getText();
  return ts.isVariableDeclaration(node) && bodyOf(node) !== undefined ? node.name.getText() : '';
}

/** The body of a function, also of one that is the value of a variable. */
function bodyOf(node: ts.Node): ts.Node | undefined {
  if (ts.isVariableDeclaration(node)) {
    const {initializer} = node;
    return initializer !== undefined &&
      (ts.isArrowFunction(initializer) || ts.isFunctionExpression(initializer))
      ? initializer.body : undefined;
  }
  return ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node) || ts.isAccessor(node)
    ? node.body : undefined;
}
