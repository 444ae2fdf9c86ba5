/**
 * Counts the turns of a loop that was found to be endless, so that no later test waits for it.
 *
 * The watchdog needs most of a second to find a loop. Boxes that boot afterwards get that loop with
 * a counter in it, and an input that goes round too often is stopped at once.
 * Promises: turns are counted, not time, so the same tests are stopped on every machine. The first
 * limit is more than any test needs, and it halves with each stop. So a loop that is rarely endless
 * fails no test in which it ends.
 * Read next: watchdog.ts, which finds loops; module-loader.ts, which loads the guarded code.
 */
import type {AnyNode} from 'acorn';
import type {Fault} from './box';
import {sourceLines} from './source-scan';

const TURNS_MOST = 400_000;
const TURNS_LEAST = 2_000;
/** A loop with slow turns gets this share of those that it made before the watchdog stopped it. */
const SLOW_SHARE = 1 / 8;

/** A stopped box may catch this thousands of times, and making a stack costs more than a turn. */
const STOPPED = Object.freeze(Object.assign(new Error('this box was stopped'), {stack: ''}));

const LOOPS: ReadonlySet<string> = new Set([
  'ForStatement', 'ForInStatement', 'ForOfStatement', 'WhileStatement', 'DoWhileStatement',
]);

/** The part of a running box that a guard needs. */
export interface GuardedBox {
  /** Grows with each input, and whenever the program says that it gets somewhere. */
  readonly stretch: number;
  readonly isStopped: boolean;
  /** True if the input has used up its CPU time. */
  readonly isOverdue: boolean;
  stop(fault: Fault): void;
}

export class LoopGuard {
  private limit = TURNS_MOST;
  private turns = 0;

  /**
   * @param found the watchdog's fault, which has a file and a line.
   * @param counter the name by which the guarded code knows the function of `counterFor`.
   */
  constructor(private readonly found: Fault, private readonly counter: string) {}

  get line(): number | null {
    return this.found.line;
  }

  /**
   * The compiled file with a counter in each loop around the line, or else in its function.
   *
   * @param unmarked the same file without the marks of reach.ts, which hide its source map.
   */
  insertInto(code: string, unmarked: string): string {
    const inserts = this.bodiesIn(code, sourceLines(unmarked)).flatMap(({type, start, end}) => (
      type === 'BlockStatement' ? [{at: start + 1, text: `${this.counter}();`}]
        : [{at: start, text: `{${this.counter}();`}, {at: end, text: '}'}]));
    return inserts.sort((a, b) => b.at - a.at)
      .reduce((made, {at, text}) => made.slice(0, at) + text + made.slice(at), code);
  }

  /**
   * The function that the guarded code of one box calls at each turn.
   *
   * @param isRepeat whether the run only repeats a test, to see which functions led to the loop.
   */
  counterFor(box: GuardedBox, {isRepeat}: {readonly isRepeat: boolean}): () => void {
    let [stretch, turns] = [box.stretch, 0];
    return Object.freeze((): void => {
      if (stretch !== box.stretch) [stretch, turns] = [box.stretch, 0];
      this.turns = ++turns;
      if (!box.isStopped && turns > this.limit) box.stop(this.faultAtLimit(isRepeat));
      if (!box.isStopped && box.isOverdue) {
        this.noteSlowTurns();
        box.stop(this.foundAgain(isRepeat));
      }
      // A program may catch this and go on, so each further turn throws again.
      if (box.isStopped) throw STOPPED;
    });
  }

  /** Lowers the limit, because the loop has used up its CPU time again before it got there. */
  noteSlowTurns(): void {
    const share = Math.floor(this.turns * SLOW_SHARE);
    if (share > 1) this.limit = Math.min(this.limit, 2 ** Math.floor(Math.log2(share)));
  }

  private faultAtLimit(withCallers: boolean): Fault {
    const {limit} = this;
    this.limit = Math.min(limit, Math.max(TURNS_LEAST, limit / 2));
    return {
      ...this.foundAgain(withCallers), isKnownLoop: true,
      text: 'stopped early in a loop that was endless in an earlier test',
    };
  }

  private foundAgain(withCallers: boolean): Fault {
    const {found} = this;
    return withCallers ? found : {...found, stack: found.stack.slice(0, 1)};
  }

  private bodiesIn(code: string, lineAt: ReturnType<typeof sourceLines>): readonly AnyNode[] {
    const {parse} = require('acorn') as typeof import('acorn');
    const {full} = require('acorn-walk') as typeof import('acorn-walk');
    const line = this.found.line ?? 0;
    const holdsLine = ({loc}: AnyNode): boolean => loc != null &&
      (lineAt(loc.start) ?? Infinity) <= line &&
      line <= (lineAt({line: loc.end.line, column: loc.end.column - 1}) ?? 0);
    const [loops, functions]: [AnyNode[], AnyNode[]] = [[], []];
    // The walk visits inner nodes first.
    full(parse(code, {ecmaVersion: 'latest', sourceType: 'script', locations: true}), node => {
      if (!('body' in node) || Array.isArray(node.body) || !holdsLine(node)) return;
      if (LOOPS.has(node.type)) loops.push(node.body);
      else if ('params' in node && node.body.type === 'BlockStatement') functions.push(node.body);
    });
    return loops.length > 0 ? loops : functions.slice(0, 1);
  }
}
