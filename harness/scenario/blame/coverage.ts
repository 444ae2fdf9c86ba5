/**
 * Compares what the repeated tests have run: which code is rare, and which values never change.
 *
 * The tests try both sides of most conditions that a solution needs. So a condition that always
 * comes out the same is suspicious, unless another function explains that. A function that ran in
 * failures alone may never have got to its other cases.
 * Read next: clues.ts.
 */
import type {TestedValue} from '../../host/reach';
import {holderOf, ranIn} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';

/** These errors say that a value may not fit. Others are about syntax or annotations. */
const MISFIT = /^TS(?:2|18)\d{3}:/;
const FALLTHROUGH = 'TS7029:';

export class Coverage {
  private readonly everRan: ReadonlySet<number>;

  constructor(private readonly evidence: Evidence) {
    const {failing, passing} = evidence;
    this.everRan = new Set([...passing, ...failing.map(({ran}) => ran)].flatMap(ran => [...ran]));
  }

  /** Counts the passing tests that ran its rarest statement or branch of those in all failures. */
  fewestPasses({statements, valuesByMark}: SourceFunction): number {
    const {passing} = this.evidence;
    const branches = [...valuesByMark].filter(([, {role}]) => role === 'condition');
    const marks = [...statements, ...branches.flatMap(([n]) => [n, n + 1])];
    return Math.min(passing.length + 1, ...marks.filter(n => this.isInAllFailures(n))
      .map(n => passing.filter(ran => ran.has(n)).length));
  }

  /** Whether others test its result, which never changes for a reason of its own. */
  hasStuckResult(one: SourceFunction): boolean {
    const isTested = this.evidence.functions.some(({callees, valuesByMark}) =>
      callees.includes(one) && [...valuesByMark.values()]
        .some(({role, resultOf}) => role !== 'result' && resultOf === one.name));
    return isTested && !this.ranInFailuresAlone(one) && this.constantResult(one) !== undefined &&
      ![...one.valuesByMark.values()].some(value => this.isExplained(value, one));
  }

  hasStuckCondition(one: SourceFunction): boolean {
    return !this.ranInFailuresAlone(one) && this.stuckLines(one).length > 0;
  }

  /** Finds conditions that all failures test, and that never change for a reason of their own. */
  stuckLines(one: SourceFunction): readonly number[] {
    return [...one.valuesByMark].filter(([n, value]) => value.role === 'condition' &&
      this.everRan.has(n) !== this.everRan.has(n + 1) && !this.isExplained(value, one) &&
      (this.isInAllFailures(n) || this.isInAllFailures(n + 1)))
      .map(([n]) => one.linesByMark.get(n)!);
  }

  /** True if all its results were truthy, false if none was, and otherwise undefined. */
  constantResult({valuesByMark}: SourceFunction): boolean | undefined {
    const results = [...valuesByMark].filter(([, {role}]) => role === 'result');
    const [wasTrue, wasFalse] = [0, 1].map(k => results.some(([n]) => this.everRan.has(n + k)));
    return wasTrue === wasFalse ? undefined : wasTrue;
  }

  /** Finds a type error in a statement that all failures ran. */
  mistypedLine(one: SourceFunction): number | undefined {
    const {functions, typeErrors = []} = this.evidence;
    const statements = one.statements.map(n => [n, one.linesByMark.get(n)!] as const);
    return typeErrors.find(({file, line, text}) => {
      const start = Math.max(...statements.map(([, at]) => at).filter(at => at <= line));
      return MISFIT.test(text) && holderOf(`${file}:${line}`, functions) === one &&
        statements.some(([n, at]) => at === start && this.isInAllFailures(n));
    })?.line;
  }

  /** Finds a `case` without a `break` that all failures ran. */
  fallthroughLine(one: SourceFunction): number | undefined {
    const {functions, typeErrors = []} = this.evidence;
    return typeErrors.find(({file, line, text}) => {
      const [first] = one.statements.filter(n => one.linesByMark.get(n)! >= line)
        .sort((a, b) => one.linesByMark.get(a)! - one.linesByMark.get(b)!);
      return text.startsWith(FALLTHROUGH) && holderOf(`${file}:${line}`, functions) === one &&
        first !== undefined && this.isInAllFailures(first);
    })?.line;
  }

  /** Whether all failures entered the function, and no test ever reached this line. */
  isSkipped({statements, linesByMark}: SourceFunction, line: number): boolean {
    return statements.some(n => this.isInAllFailures(n)) &&
      statements.some(n => linesByMark.get(n) === line && !this.everRan.has(n));
  }

  isInAllFailures(mark: number): boolean {
    return this.evidence.failing.every(({ran}) => ran.has(mark));
  }

  /** Whether a value uses a function with a constant result, or a field that was never filled. */
  private isExplained({uses, resultOf}: TestedValue, {callees, file}: SourceFunction): boolean {
    const statements = this.evidence.functions.filter(one => one.file === file)
      .flatMap(({fieldsByStatement}) => [...fieldsByStatement]);
    const callee = callees.find(({name}) => name === resultOf);
    if (callee !== undefined && this.constantResult(callee) !== undefined) return true;
    return uses.some(name => {
      const fillers = statements.filter(([, fields]) => fields.includes(name));
      return fillers.length > 0 && fillers.every(([n]) => !this.everRan.has(n));
    });
  }

  /** False as long as no passing test was repeated. */
  private ranInFailuresAlone(one: SourceFunction): boolean {
    const {passing} = this.evidence;
    return passing.length > 0 && !passing.some(ran => ranIn(one, ran));
  }
}
