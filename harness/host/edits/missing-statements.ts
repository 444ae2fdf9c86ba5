/**
 * Lists the statements that a method may lack, and the places where each could stand.
 *
 * They tie up a loose end of the class, or they are one of the short statements that are often
 * forgotten: a guard, a reset, a call without arguments.
 * Promises: statements are made of the student's own names, never of the reference's.
 * Read next: class-members.ts; function-edits.ts, for the other edits.
 */
import type {AnyNode, MethodDefinition} from 'acorn';
import {mainName, nodesIn, wordsInNode} from '../function-facts';
import type {ClassMembers, LooseEnd} from './class-members';
import {mayBeAlike} from './function-edits';
import type {Edit} from './function-edits';
import type {ParsedFile} from './parsed-file';
import type {Kinds, Probes} from './probes';

/** A place in a block, with the statements before and after it. */
interface Gap {
  readonly at: number;
  readonly block: AnyNode;
  readonly before: readonly AnyNode[];
  readonly after: readonly AnyNode[];
}

const JUMP = /^(?:Return|Break|Continue|Throw)Statement$/;
/** A statement like these is tried in the other methods of its class. */
const OFTEN_FORGOTTEN = new RegExp('^(?:clear(?:Timeout|Interval)\\(this\\.\\w+\\)|' +
  'this\\.\\w+(?:\\(\\)|\\.clear\\(\\)| = (?:0|false|null|undefined|\\[\\])));$');

export class MissingStatements {
  private readonly nodes: readonly AnyNode[];
  private readonly kindsByField = new Map<string, string | undefined>();

  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes, private readonly members: ClassMembers,
  ) {
    this.nodes = nodesIn(top);
    const fields = members.nodes.filter(({type}) => type === 'ThisExpression')
      .flatMap(node => [...probes.fieldsOf(node)]);
    for (const [name, kind] of fields) if (kind !== undefined) this.kindsByField.set(name, kind);
  }

  edits(): readonly Edit[] {
    const {file, members: {looseEnds}} = this;
    const present = new Set(this.nodes.map(node => file.source(node).replace(/\s+/g, ' ')));
    const common = this.commonStatements();
    return this.nodes.flatMap(node => this.gapsIn(node)).flatMap(gap => {
      const locals = file.localsAt(gap.block, gap.at);
      const line = file.lineOf(gap.after[0] ?? gap.before.at(-1) ?? gap.block);
      const inserted = (kind: Edit['kind'], texts: readonly string[]): readonly Edit[] => texts
        .filter(text => !present.has(text) && this.fits(text, gap))
        .map(text => ({at: gap.at, text: ` ${text} `, order: 0, kind, line}));
      return [
        ...inserted('loose end', looseEnds.flatMap(end => this.tyingUp(end, locals))),
        ...inserted('insertion', common),
      ];
    });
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
   * other statement stands at the block's end, or before the first one that may depend on it.
   */
  private fits(text: string, {before, after: [next]}: Gap): boolean {
    const isDeclaration = ({type}: AnyNode): boolean => type === 'VariableDeclaration';
    if (text.endsWith('return;')) {
      return next !== undefined && !isDeclaration(next) && !JUMP.test(next.type) &&
        before.every(isDeclaration);
    }
    if (next === undefined || JUMP.test(next.type)) return true;
    const names = [
      ...text.match(/(?<=this\.)\w+/g) ?? [], ...this.members.methods.map(({key}) => mainName(key)),
    ];
    const mayDepend = (node: AnyNode): boolean =>
      wordsInNode(node).some(word => names.includes(word));
    return mayDepend(next) && !before.some(mayDepend);
  }

  private commonStatements(): readonly string[] {
    const {members, file} = this;
    const flags = members.fields.filter(name => this.kindsByField.get(name) === 'boolean');
    const tests = members.methods.filter(one => one.value.params.length === 0 && !hasEffects(one))
      .filter(({key}) => /^(?:is|has|may|can|should)[A-Z]/.test(mainName(key)))
      .flatMap(one => this.callsOf(one, []));
    const repeated = members.nodes.filter(({type}) => type === 'ExpressionStatement')
      .map(node => file.source(node)).filter(text => OFTEN_FORGOTTEN.test(text));
    return [...new Set([
      ...repeated.filter(text => text !== `this.${this.name}();`),
      ...flags.map(name => `if (this.${name}) return;`),
      ...tests.flatMap(test => [`if (${test}) return;`, `if (!${test}) return;`]),
    ])];
  }

  private tyingUp({kind, name}: LooseEnd, locals: readonly string[]): readonly string[] {
    if (kind === 'unstopped') return [`clearTimeout(this.${name});`];
    if (kind === 'unfilled') return this.fillings(name, locals);
    const uncalled = this.members.methods
      .filter(({key}) => this.members.looseEnds.some(end => end.name === mainName(key)));
    const method = uncalled.find(({key}) => mainName(key) === name)!;
    const calls = this.callsOf(method, locals);
    if (hasEffects(method)) return calls.map(call => `${call};`);
    const actions = uncalled.filter(hasEffects).flatMap(one => this.callsOf(one, locals));
    return calls.flatMap(test => [
      ...actions.map(action => `if (${test}) ${action};`),
      `if (${test}) return;`, `if (!${test}) return;`,
    ]);
  }

  /** Parameters get the local variables of the same names. A single one may get any other. */
  private callsOf(method: MethodDefinition, locals: readonly string[]): readonly string[] {
    if (method === this.top) return [];
    const callee = `this.${mainName(method.key)}`;
    const parameters = method.value.params.map(mainName);
    if (parameters.every(name => locals.includes(name))) {
      return [`${callee}(${parameters.join(', ')})`];
    }
    return parameters.length > 1 ? [] : locals.map(name => `${callee}(${name})`);
  }

  private fillings(field: string, locals: readonly string[]): readonly string[] {
    const [target, kind] = [`this.${field}`, this.kindsByField.get(field)];
    const wanted: Kinds = new Set(kind === undefined ? [] : [kind]);
    const lists = this.members.fields
      .filter(other => other !== field && this.kindsByField.get(other) === 'Array');
    const assigned = locals.filter(name => mayBeAlike(wanted, this.kindsOfLocal(name)))
      .map(name => `${target} = ${name};`);
    switch (kind) {
      case 'boolean': return [`${target} = true;`];
      case 'number': return [`${target}++;`, ...assigned];
      case 'Set': return locals.map(name => `${target}.add(${name});`);
      case 'Map':
        return locals.slice(1).map((value, n) => `${target}.set(${locals[n]}, ${value});`);
      case 'Array':
        return [
          ...lists.map(other => `${target} = this.${other};`),
          ...locals.map(name => `${target}.push(${name});`),
        ];
      default: return assigned;
    }
  }

  private kindsOfLocal(name: string): Kinds {
    return new Set(this.nodes.filter(one => one.type === 'Identifier' && one.name === name)
      .flatMap(one => [...this.probes.kindsOf(one)]));
  }

  private get name(): string {
    return this.top.type === 'MethodDefinition' ? mainName(this.top.key) : '';
  }
}

function hasEffects(method: MethodDefinition): boolean {
  return nodesIn(method).some(({type}) => type === 'ExpressionStatement');
}
