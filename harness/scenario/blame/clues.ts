/**
 * The clues against a function, and how much each one counts.
 *
 * The weights come from a logistic regression on mutants. tests/kit/mutants/made/
 * fit-weights.ts repeats it. Only `lacksSetting` and `mistyped` are set by hand.
 * Promises: no clue uses a name that only the reference has.
 * Read next: duties.ts and coverage.ts, which find the clues; ranking.ts, which adds them up.
 */
import {Coverage} from './coverage';
import {dutyInFailure, withCallees} from './duties';
import type {Duty} from './duties';
import {ranIn} from './evidence';
import type {Evidence} from './evidence';
import type {SourceFunction} from './functions';

export const WEIGHTS = {
  /** It is responsible, and its code shows something odd, such as an unused variable. */
  slip: 6.5,
  /** It wrote the wrong state, or its link of the chain is missing. */
  firstOrigin: 1.2,
  /** The failure or its rule names it. */
  named: 0.7,
  responsibleForFirst: 0.8,
  /** The share of the named functions that it is, or helps. */
  sharedHelper: 1.7,
  /** A responsible function is in its file, and may share fields with it. */
  sameFile: 1.9,
  /** It ran during the input at which the rule broke. */
  ranLast: 0.7,
  onStack: 2.2,
  /** It threw the error. A loop is as often kept going by a function that it calls. */
  innermost: 1.5,
  /** It uses a name that code for the broken rule is likely to use. */
  keyword: 2.3,
  /** A cause is more specific than its rule, so a keyword counts for less beside one. */
  keywordBesideOrigin: 0.6,
  /** It uses a name that the failure's text mentions, and few other functions do. */
  mentioned: 2.3,
  /** The cause names it first, and the hint mentions a setting that no code uses. */
  lacksSetting: 2,
  /** A block of it ran in all failures, and in few tests that passed. */
  rareBlock: 0.9,
  /** A single failure runs rare code by chance, and many failures do not. */
  rareInManyFailures: 0.5,
  stuckResult: 3.2,
  stuckCondition: 0.6,
  /** It has a type error that all failures ran. Several such functions share the weight. */
  mistyped: 3,
  /** The statements that all failures ran. More code has more room for a mistake. */
  size: 1.2,
  /** A function with many names matches keywords and mentions by chance. */
  vocabulary: -1.1,
} as const;

/** A hint asks about these calls because one is missing, so their users are no more suspect. */
const MISSED_CALL = /^clear(?:Timeout|Interval)$/;

export type Clues = Readonly<Record<keyof typeof WEIGHTS, number>>;

export class ClueFinder {
  readonly coverage: Coverage;
  private readonly duties: readonly Duty[];
  /** Many tests may fail alike, so each way to fail has the same share. */
  private readonly shares: readonly number[];
  private readonly mistyped: readonly SourceFunction[];

  constructor(private readonly evidence: Evidence) {
    this.coverage = new Coverage(evidence);
    this.mistyped = evidence.functions.filter(one => this.coverage.mistypedLine(one) !== undefined);
    this.duties = evidence.failing.map(run => dutyInFailure(run, evidence));
    const ways = this.duties.map(({named, onStack}, n) =>
      [evidence.failing[n]!.parts.rule, ...named.map(({name}) => name), onStack[0]?.name].join());
    this.shares = ways.map(way => 1 / ways.filter(one => one === way).length / new Set(ways).size);
  }

  hasSlip(one: SourceFunction): boolean {
    return one.slip !== undefined &&
      this.duties.some(({responsible}) => responsible.has(one) || responsible.size === 0);
  }

  against(one: SourceFunction): Clues {
    const {duties, coverage, evidence: {failing}} = this;
    const hasKeyword = ({keywords}: Duty): boolean =>
      keywords.some(word => word.split('.').every(name => one.words.has(name)));
    const rareBlock = -Math.log(3 + coverage.fewestPasses(one));
    return {
      slip: Number(this.hasSlip(one)),
      firstOrigin: this.mean(({hasOrigin, named}) => hasOrigin && named[0] === one),
      named: this.mean(({named}) => named.includes(one)),
      responsibleForFirst: Number(duties[0]?.responsible.has(one) === true),
      sharedHelper: this.mean(({named}) =>
        named.filter(other => withCallees([other]).has(one)).length / Math.max(1, named.length)),
      sameFile: this.mean(({responsible}) => [...responsible].some(({file}) => file === one.file)),
      ranLast: failing.filter(({ranLast}) => ranIn(one, ranLast)).length / failing.length,
      onStack: this.mean(({onStack}) => onStack.includes(one)),
      innermost: this.mean(({onStack, isLoop}) => onStack[0] === one && !isLoop),
      keyword: this.mean(duty => !duty.hasOrigin && hasKeyword(duty)),
      keywordBesideOrigin: this.mean(duty => duty.hasOrigin && hasKeyword(duty)),
      mentioned: isAccessor(one) ? 0 : this.mean(({mentions}) => this.mentionShare(one, mentions)),
      lacksSetting: Number(duties.some(({hasOrigin, named, unusedSetting}) =>
        hasOrigin && named[0] === one && unusedSetting !== undefined)),
      rareBlock, rareInManyFailures: rareBlock * Math.log(failing.length),
      stuckResult: Number(coverage.hasStuckResult(one)),
      stuckCondition: Number(coverage.hasStuckCondition(one)),
      mistyped: this.mistyped.includes(one) ? 1 / this.mistyped.length : 0,
      size: Math.log(1 + one.statements.filter(n => coverage.isInAllFailures(n)).length),
      vocabulary: Math.log(1 + one.words.size),
    };
  }

  private mean(strength: (duty: Duty) => number | boolean): number {
    return this.duties.reduce((sum, duty, n) => sum + Number(strength(duty)) * this.shares[n]!, 0);
  }

  /** A name that three functions use counts a third for each. */
  private mentionShare(one: SourceFunction, mentions: readonly string[]): number {
    const {functions, isOfLab} = this.evidence;
    const users = (word: string): number =>
      functions.filter(({file, words}) => isOfLab(file) && words.has(word)).length;
    return Math.min(1, mentions
      .filter(word => word !== one.name && one.words.has(word) && !MISSED_CALL.test(word))
      .reduce((sum, word) => sum + 1 / users(word), 0));
  }
}

/** A function such as `next(id) { return nextIndex[id] ?? 1; }` only fetches a name for others. */
function isAccessor({statements, valuesByMark, callees}: SourceFunction): boolean {
  const roles = [...valuesByMark.values()].map(({role}) => role);
  return statements.length <= 2 && callees.length === 0 && roles.join() === 'result';
}
