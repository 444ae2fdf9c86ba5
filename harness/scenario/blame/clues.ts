/**
 * Measures how each function is involved in the failures of a run. Each clue is from 0 to 1.
 *
 * Promises: plain data in, numbers out. Clues are about what ran and what broke, never about how
 * the reference is written.
 * Read next: ranking.ts, which weighs them.
 */
import type {FailureParts} from '../../world/lab-failure';
import type {SourceFunction} from './functions';

/** Numbers of the statements that ran in a scenario. */
export type RanStatements = ReadonlySet<number>;

export interface FailedRun {
  readonly ran: RanStatements;
  /** Statements of its last input. */
  readonly ranLast: RanStatements;
  readonly parts: FailureParts;
  /** The scenario's title and its group. */
  readonly title: string;
  readonly group: string;
  /** Functions whose task the broken rule is, as 'log.append' or 'append'. None: it may be any. */
  readonly tasks: readonly string[];
}

export interface Evidence {
  readonly functions: readonly SourceFunction[];
  /** In the order of the tests; at least one. */
  readonly failing: readonly FailedRun[];
  readonly passing: readonly RanStatements[];
  /** Whether the lab that fails, or its part, asks for work in a file. */
  isOfLab(file: string): boolean;
  /** Whether a file is also new in it. */
  isOfPart(file: string): boolean;
}

/** Each is explained where it is weighed: in ranking.ts. */
export type Clue = CoverageClue | keyof RunClues | 'ofPart' | 'size' | 'firstTask' | 'unusedName';

export type Clues = Readonly<Record<Clue, number>>;

type CoverageClue = 'inFailures' | 'inAllFailures' | 'spectrum' | 'rareInPassing' | 'deadCode';

type Shares = ReadonlyMap<SourceFunction, number>;

/** The clues that one failure gives. */
type RunClues = Readonly<Record<
  'task' | 'helper' | 'origin' | 'thrown' | 'onStack' | 'calledThere' | 'lastInput' | 'words',
  Shares
>>;

/** A function of so many statements counts as large. */
const LARGE = 30;

/** The clues of every function that of the lab that ran in a failure. */
export function cluesOf(evidence: Evidence): ReadonlyMap<SourceFunction, Clues> {
  const {functions, failing, isOfLab} = evidence;
  const ofRuns = failing.map(run => runClues(run, evidence));
  const suspects = functions.filter(one => isOfLab(one.file) &&
    failing.some(({ran}) => ranIn(one, ran)));
  const coverage = new Coverage(evidence, suspects);
  return new Map(suspects.map(one => {
    const mean = (clue: keyof RunClues): number =>
      ofRuns.reduce((sum, run) => sum + (run[clue].get(one) ?? 0), 0) / ofRuns.length;
    return [one, {
      ofPart: Number(evidence.isOfPart(one.file)),
      size: Math.min(1, Math.log(1 + one.statements.length) / Math.log(LARGE)),
      ...coverage.cluesOf(one),
      task: Math.sqrt(mean('task')), firstTask: ofRuns[0]!.task.get(one) ?? 0,
      helper: Math.sqrt(mean('helper')), origin: Math.sqrt(mean('origin')),
      thrown: Math.sqrt(mean('thrown')), onStack: Math.sqrt(mean('onStack')),
      calledThere: mean('calledThere'), lastInput: mean('lastInput'),
      unusedName: Number(one.hasUnusedName),
      words: mean('words'),
    }];
  }));
}

function runClues(run: FailedRun, {functions, isOfLab}: Evidence): RunClues {
  const {parts: {claim, hint = '', code = [], origin, stack = []}, title} = run;
  const ran = functions.filter(one => ranIn(one, run.ran));
  const ofLab = ran.filter(({file}) => isOfLab(file));
  const find = (names: readonly string[] = []): readonly SourceFunction[] =>
    names.flatMap(name => ran.filter(one => matchesName(one, name)));
  const called = claim.match(/\w+(?=\()|^[a-z]+[A-Z]\w+/g) ?? [];
  const tasks = [...new Set(find([...called, ...run.tasks]))];
  const frames = stack.flatMap(frame => holderOf(frame, functions) ?? [])
    .filter(({file}) => isOfLab(file));
  const words = new Set(`${claim} ${hint} ${code.at(-1) ?? ''} ${title}`.match(/\w+/g));
  const thrower = hasThrown(run.parts) ? frames.slice(0, 1) : [];
  const last = ofLab.filter(one => ranIn(one, run.ranLast));
  return {
    task: byRank(tasks), helper: evenly(helpersOf(tasks)), origin: byRank(find(origin?.functions)),
    thrown: evenly(thrower), onStack: evenly(frames.slice(thrower.length)),
    calledThere: evenly(frames.flatMap(({callees}) => callees).filter(one => last.includes(one))),
    lastInput: evenly(last),
    words: sharedWords(ofLab, words),
  };
}

/** Other failures have the stack of a deed that a check refused. */
function hasThrown({cause, rule = ''}: Pick<FailureParts, 'cause'> & {rule?: string}): boolean {
  return cause === 'fault' || rule.endsWith('-throws-nothing');
}

/** @param name 'restore', or with its file 'persistence.restore'. */
export function matchesName({name: own, file}: SourceFunction, name: string): boolean {
  const [first, second] = name.split('.');
  return second === undefined ? own === first : own === second && file.endsWith(`/${first}.ts`);
}

/** The function that holds a frame: 'RaftLog.append (skeleton/log.ts:61)'. */
export function holderOf(
  frame: string, functions: readonly SourceFunction[],
): SourceFunction | undefined {
  const [, file, line] = /([^ (][^(]*):(\d+)\)?$/.exec(frame) ?? [];
  return functions.findLast(one => one.file === file && one.line <= Number(line));
}

export function ranIn({statements}: SourceFunction, ran: RanStatements): boolean {
  return statements.some(n => ran.has(n));
}

/** All functions that these call, also through others. */
function helpersOf(callers: readonly SourceFunction[]): readonly SourceFunction[] {
  const found = new Set(callers);
  for (const {callees} of found) for (const callee of callees) found.add(callee);
  return [...found].filter(one => !callers.includes(one));
}

/** Many functions share the suspicion, though not in full: several may call the wrong one. */
function evenly(some: readonly SourceFunction[]): Shares {
  return new Map(some.map(one => [one, 1 / Math.sqrt(some.length)]));
}

function byRank(some: readonly SourceFunction[]): Shares {
  return new Map(some.map((one, n) => [one, 1 / Math.sqrt((n + 1 + some.length) / 2)]));
}

/** Names such as `commitIndex` that stand both in a failure's text and in few functions. */
function sharedWords(some: readonly SourceFunction[], words: ReadonlySet<string>): Shares {
  const shares = new Map<SourceFunction, number>();
  for (const word of words) {
    const holders = /[a-z][A-Z]/.test(word) ? some.filter(one => one.words.has(word)) : [];
    for (const one of holders) {
      shares.set(one, Math.min(1, (shares.get(one) ?? 0) + 1 / holders.length));
    }
  }
  return shares;
}

/** Counts the runs in which each statement ran. */
class Coverage {
  private readonly failed = new Map<number, number>();
  private readonly passed = new Map<number, number>();
  private readonly best: number;

  constructor(private readonly evidence: Evidence, suspects: readonly SourceFunction[]) {
    const count = (counts: Map<number, number>, ran: RanStatements): void => {
      for (const n of ran) counts.set(n, (counts.get(n) ?? 0) + 1);
    };
    for (const {ran} of evidence.failing) count(this.failed, ran);
    for (const ran of evidence.passing) count(this.passed, ran);
    this.best = Math.max(...suspects.map(one => this.spectrumOf(one)));
  }

  cluesOf(one: SourceFunction): Pick<Clues, CoverageClue> {
    const {failing, passing} = this.evidence;
    const {failed, passed, best} = this;
    const {statements} = one;
    const most = Math.max(...statements.map(n => failed.get(n) ?? 0));
    const fewest = Math.min(...statements.filter(n => failed.get(n) === most)
      .map(n => passed.get(n) ?? 0));
    const isDead = (n: number): boolean => !failed.has(n) && !passed.has(n);
    return {
      inFailures: most / failing.length, inAllFailures: Number(most === failing.length),
      spectrum: this.spectrumOf(one) / best,
      rareInPassing: 1 - Math.log(1 + fewest) / Math.log(2 + passing.length),
      deadCode: Number(statements.some(isDead)),
    };
  }

  /** The Ochiai coefficient of its most suspicious statement. */
  private spectrumOf({statements}: SourceFunction): number {
    const {length} = this.evidence.failing;
    return Math.max(...statements.map(n => {
      const failed = this.failed.get(n) ?? 0;
      return failed === 0 ? 0 : failed / Math.sqrt(length * (failed + (this.passed.get(n) ?? 0)));
    }));
  }
}
