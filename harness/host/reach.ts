/**
 * Notes which statements of a student's files run, so that failures can be held against them.
 *
 * Promises: the code does the same with and without it. A statement belongs to the function or
 * method that holds it at the top of its file; functions within that one are part of it.
 * Read next: instrumenter/statement-marks.ts, which makes the marks;
 * feedback/diagnosis/ranking/evidence.ts.
 */
import type {Host} from './box';
import type {Probe} from './instrumenter/insertion';

/** The parameter of a module that holds the marks. No student's variable has this name. */
export const MARKS = '$statementsThatRan';
/**
 * The place of the marks that holds the number of a line to leave out; see tutor/quiz/own-lines.ts.
 */
export const LEFT_OUT = (1 << 16) - 1;
/**
 * A mark that a file has already, by a number that its maker knows; see tutor/quiz/own-lines.ts.
 */
const OWN_MARK = /\$statementsThatRan\[(\d+)\]\s*=[^=]/g;
/** Tells a process of boxes to note what runs. */
export const WATCHING = 'watching';
/** Statements of one subject that are noted; those beyond are not. */
const STATEMENTS_MOST = LEFT_OUT;
/** Characters of the name of a file or function. */
const NAME_MOST = 200;
/** Names in one list of calls. */
const NAMES_MAX = 500;

/** A statement, as the function that it belongs to. */
export interface WatchedStatement {
  /** As a person knows it: 'skeleton/election.ts'. */
  readonly file: string;
  /** 'becomeLeader'; a method is named without its class. */
  readonly inside: string;
  /** The line of the .ts file at which that function begins, if it is known. */
  readonly line?: number;
  /** The line at which the statement itself begins. */
  readonly ownLine?: number | undefined;
  /** The functions that its function calls. Only the first mark of a function has them. */
  readonly calls?: readonly string[] | undefined;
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
    throw new Error('what ran is not a list of numbers');
  };
  if (statements !== undefined && !isList(statements)) throw new Error('statements are not a list');
  return {
    statements: statements === undefined ? known : statements.map(statementIn),
    ran: numbersIn(ran), ranLast: numbersIn(ranLast),
  };
}

function statementIn(told: unknown): WatchedStatement | undefined {
  const {file, inside, line, ownLine, calls} = partsOf(told);
  if (!isName(file) || !isName(inside)) return undefined;
  if (!Number.isSafeInteger(line)) return {file, inside};
  return {
    file, inside, line: Number(line), calls: namesIn(calls),
    ownLine: Number.isSafeInteger(ownLine) ? Number(ownLine) : undefined,
  };
}

function partsOf(told: unknown): Partial<Record<string, unknown>> {
  return (told ?? {}) as Partial<Record<string, unknown>>;
}

function isName(text: unknown): text is string {
  return typeof text === 'string' && text.length <= NAME_MOST;
}

function namesIn(told: unknown): readonly string[] {
  return Array.isArray(told) ? told.slice(0, NAMES_MAX).filter(isName) : [];
}

export class Reach {
  /** Statements by their numbers, which are their places in `marks`. */
  readonly statements: (WatchedStatement | undefined)[] = [undefined];
  /** For each statement the input in which it ran last, or 0. The first place holds the input. */
  readonly marks = new Uint32Array(LEFT_OUT + 1);

  /** Returns the probes that mark each statement of a compiled file before it runs. */
  marksFor(file: string, code: string): readonly Probe[] {
    const ownMarks = [...code.matchAll(OWN_MARK)].map(([, number]) => Number(number));
    if (ownMarks.length > 0) {
      while (this.statements.length <= Math.max(...ownMarks)) this.statements.push(undefined);
      return [];
    }
    // Most runs note nothing.
    const {StatementMarks} =
      require('./instrumenter/statement-marks') as typeof import('./instrumenter/statement-marks');
    const marks = new StatementMarks(code, this.statements.length);
    for (const statement of marks.statements()) this.statements.push({file, ...statement});
    return this.statements.length <= STATEMENTS_MOST ? marks.probes : [];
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
