/**
 * Lists the edits of a function's conditions: another test, one more clause, or no test at all.
 *
 * A test that is missing in one place often stands elsewhere in the file, or asks whether a value
 * is there. Only a condition that came out the same in all tests is replaced whole. Such a
 * condition is a blocker if the failures pass once it is false, whatever other tests then do.
 * Promises: tests are made of the student's own code, never of the reference's.
 * Read next: function-edits.ts, for the edits within an expression.
 */
import type {AnyNode, ConditionalExpression, IfStatement} from 'acorn';
import {isFunction, nodesIn} from '../function-facts';
import type {Edit} from './function-edits';
import {KnownValues, mayBeAlike, usesVariable, withVariableRenamed} from './known-values';
import type {KnownValue} from './known-values';
import type {ParsedFile} from './parsed-file';
import type {Probes} from './probes';

type Branch = IfStatement | ConditionalExpression;
type WeightedTest = readonly [text: string, weight: number];

const TEST_LENGTH_MAX = 70;
const WEIGHTS = {
  uncalled: 8, noTest: 8, ofVariable: 4, ofOwnFunction: 4, copied: 2, ofField: 1, renamed: 1,
} as const;

export class ConditionEdits {
  private readonly known: KnownValues;

  /** @param stuckLines the lines of its conditions that came out the same in all tests. */
  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes, private readonly stuckLines: readonly number[],
  ) {
    this.known = new KnownValues(top, file, probes);
  }

  edits(): readonly Edit[] {
    return nodesIn(this.top).filter(isBranch)
      .filter(node => this.isStuck(node.test) || this.probes.mayHaveRun(node))
      .flatMap(node => this.editsOf(node));
  }

  private isStuck(test: AnyNode): boolean {
    return this.stuckLines.includes(this.file.lineOf(test) ?? 0);
  }

  private editsOf({test, alternate}: Branch): readonly Edit[] {
    const [line, old] = [this.file.lineOf(test), `(${this.file.source(test)})`];
    const edit = (text: string, kind: Edit['kind'], weight = 1): Edit =>
      ({at: test.start, until: test.end, text: ` ${text}`, line, kind, weight});
    const tests = this.testsAt(test).filter(([text]) => !old.includes(text))
      .flatMap(([text, weight]): WeightedTest[] => [[`(${text})`, weight], [`!(${text})`, weight]]);
    const opposites = alternate == null ? ['false', `!${old}`] : [`!${old}`];
    if (this.isStuck(test)) {
      return [
        ...opposites.map(text => edit(text, 'condition', WEIGHTS.noTest)),
        edit('false', 'blocker'),
        ...tests.map(([text, weight]) => edit(text, 'condition', weight)),
      ];
    }
    return [
      ...opposites.map(text => edit(text, 'removal')),
      ...tests.flatMap(([text, weight]) =>
        ['&&', '||'].map(operator => edit(`${text} ${operator} ${old}`, 'clause', weight))),
    ];
  }

  /** Each text is listed once, with its highest weight. */
  private testsAt(place: AnyNode): readonly WeightedTest[] {
    const uncalled = this.file.classAround(this.top)?.looseEnds
      .filter(({kind, name}) => kind === 'uncalled' && /^(?:is|has|may|can|should)/.test(name));
    const all: readonly WeightedTest[] = [
      ...uncalled?.map(({name}): WeightedTest => [`this.${name}()`, WEIGHTS.uncalled]) ?? [],
      ...this.known.at(place).flatMap(testsOfValue),
      ...this.file.nodes.filter(isBranch).flatMap(({test}) => clausesOf(test))
        .flatMap(clause => this.copiesAt(place, clause)),
    ];
    return [...new Map(all.toSorted((a, b) => a[1] - b[1]))];
  }

  /** A variable that the place lacks is replaced by each one of the same kind. */
  private copiesAt(place: AnyNode, clause: AnyNode): readonly WeightedTest[] {
    const {file, known} = this;
    const text = file.source(clause).replace(/\s+/g, ' ');
    const home = file.pathTo(clause).findLast(isFunction);
    const isOfOtherClass = /\bthis\b/.test(text) &&
      file.classAround(clause) !== file.classAround(place);
    if (home === undefined || isOfOtherClass || text.length > TEST_LENGTH_MAX) return [];
    const locals = file.localsAt(place);
    const [missing, ...others] = file.localsAt(clause)
      .filter(name => !locals.includes(name) && usesVariable(text, name));
    if (missing === undefined) {
      const isOwn = file.pathTo(clause).includes(this.top);
      return [[text, isOwn ? WEIGHTS.ofOwnFunction : WEIGHTS.copied]];
    }
    const wanted = known.kindsOfLocal(missing, home);
    return others.length > 0 ? [] : locals
      .filter(name => mayBeAlike(wanted, known.kindsOfLocal(name)))
      .map(name => [withVariableRenamed(text, missing, name), WEIGHTS.renamed]);
  }
}

function isBranch(node: AnyNode): node is Branch {
  return node.type === 'IfStatement' || node.type === 'ConditionalExpression';
}

/** Splits a condition at `&&`, `||` and `!`. Clauses that change or await something are dropped. */
function clausesOf(test: AnyNode): readonly AnyNode[] {
  if (test.type === 'UnaryExpression' && test.operator === '!') return clausesOf(test.argument);
  if (test.type === 'LogicalExpression' && test.operator !== '??') {
    return [test.left, test.right].flatMap(clausesOf);
  }
  const acts = nodesIn(test).some(({type}) => /^(?:Await|Yield|Assignment|Update)/.test(type));
  return acts || test.type === 'Literal' ? [] : [test];
}

function testsOfValue({text, kinds, wasMissing}: KnownValue): readonly WeightedTest[] {
  const weight = text.startsWith('this.') ? WEIGHTS.ofField : WEIGHTS.ofVariable;
  if (wasMissing) return [[`${text} === undefined`, weight], [`${text} === null`, weight / 2]];
  if (kinds.has('boolean')) return [[text, weight]];
  return kinds.has('Array') ? [[`${text}.length === 0`, weight]] : [];
}
