/**
 * Finds the places at which a function may lack a statement.
 *
 * Read next: statement-ideas.ts, which lists the statements; function-edits.ts, for other edits.
 */
import type {AnyNode} from 'acorn';
import {isFunction, nodesIn, wordsInNode} from '../function-facts';
import type {Edit} from './function-edits';
import type {ParsedFile} from './parsed-file';
import type {Probes} from './probes';
import {StatementIdeas} from './statement-ideas';
import type {StatementIdea} from './statement-ideas';

/** A place in a block, with the statements before and after it. */
interface Gap {
  readonly at: number;
  readonly block: AnyNode;
  readonly before: readonly AnyNode[];
  readonly after: readonly AnyNode[];
}

/** A sum or a flag is usually updated after the work that it records. */
const END_FACTOR = 2;
/** It is small, so that it only orders the places of one statement. */
const RARITY_EXPONENT = 0.03;
const JUMP = /^(?:Return|Break|Continue|Throw)Statement$/;

export class MissingStatements {
  private readonly ideas: StatementIdeas;

  /** @param failureWords the names from code that the failures mention. */
  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes, failureWords: readonly string[],
  ) {
    this.ideas = new StatementIdeas(top, file, probes, failureWords);
  }

  edits(): readonly Edit[] {
    const {file} = this;
    const nodes = nodesIn(this.top);
    return nodes.flatMap(node => this.gapsIn(node)).flatMap(gap => {
      const line = this.lineOf(gap);
      // A statement that a return may skip can be needed before that return.
      const firstExit = gap.after.findIndex(mayLeave);
      const sure = firstExit === -1 ? gap.after : gap.after.slice(0, firstExit + 1);
      const present = [...gap.before, ...sure].map(node => file.source(node).replace(/\s+/g, ' '));
      const visits = this.probes.visitsOf(gap.after[0] ?? gap.before.at(-1) ?? gap.block);
      const factorOf = (kind: Edit['kind']): number =>
        (kind === 'loose end' && gap.after.length === 0 ? END_FACTOR : 1) * rarity(visits);
      return this.ideas.at(file.localsAt(gap.block, gap.at))
        .filter(idea => !present.includes(idea.text) && this.fits(idea, gap))
        .map(({text, kind, weight}) => ({
          at: gap.at, text: ` ${text} `, line, kind, visits,
          weight: factorOf(kind) * weight,
        }));
    });
  }

  /** The end of a block is where its last statement ends, and that may be a long loop. */
  private lineOf({block, before, after: [next]}: Gap): number | undefined {
    const last = before.at(-1);
    return next !== undefined || last === undefined ? this.file.lineOf(next ?? block)
      : this.file.lastLineOf(last) ?? this.file.lineOf(last);
  }

  private gapsIn(block: AnyNode): readonly Gap[] {
    const body = (block.type === 'BlockStatement' ? block.body
      : block.type === 'SwitchCase' ? block.consequent : [])
      .filter(({type}) => type !== 'EmptyStatement');
    if (body.length === 0 && block.type !== 'BlockStatement') return [];
    const count = JUMP.test(body.at(-1)?.type ?? '') ? body.length : body.length + 1;
    return Array.from({length: count}, (_, n) => ({
      at: body[n]?.start ?? body.at(-1)?.end ?? block.end - 1,
      block, before: body.slice(0, n), after: body.slice(n),
    })).filter(({before, after}) => this.probes.mayHaveRun(after[0] ?? before.at(-1) ?? block));
  }

  /**
   * Most places in a block would do the same. A guard stands before the block's first effect. Any
   * other statement stands at the block's end, before the first one that may depend on it, or
   * before the first one that may return. A loose end is tried before each dependent statement.
   * One more place is behind the last statement that may return.
   */
  private fits({text, kind}: StatementIdea, {block, before, after}: Gap): boolean {
    if (/\bawait\b/.test(text) && !this.file.pathTo(block).find(isFunction)?.async) return false;
    const [next] = after;
    const isDeclaration = ({type}: AnyNode): boolean => type === 'VariableDeclaration';
    if (text.endsWith('return;')) {
      return next !== undefined && !isDeclaration(next) && !JUMP.test(next.type) &&
        before.every(isDeclaration);
    }
    if (next === undefined || JUMP.test(next.type)) return true;
    const names = [...text.match(/(?<=this\.)\w+/g) ?? [], ...this.ideas.functionNames];
    const mayDepend = (node: AnyNode): boolean =>
      wordsInNode(node).some(word => names.includes(word));
    const isBehindGuards = before.length > 0 && mayLeave(before.at(-1)!) && !after.some(mayLeave);
    if (isBehindGuards && after.some(mayDepend)) return true;
    return (kind === 'loose end' || !before.some(mayDepend)) &&
      (mayDepend(next) || mayLeave(next) && !before.some(mayLeave));
  }
}

function mayLeave(node: AnyNode): boolean {
  return nodesIn(node, inner => !isFunction(inner)).some(({type}) => type === 'ReturnStatement');
}

/** If a statement helps at several places, the one that runs least is most often its own. */
function rarity(visits: number): number {
  return (visits + 1) ** -RARITY_EXPONENT;
}
