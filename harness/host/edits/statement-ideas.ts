/**
 * Lists the statements that a function may lack.
 *
 * A forgotten statement ties up a loose end, repeats one from elsewhere in the file, calls a
 * method of the kit, or is a guard or a reset. Arbitrary calls and assignments are not tried,
 * because they make up for a mistake more often than they undo one.
 * Promises: statements are made of the student's names and the failure's, never of the reference's.
 * Read next: missing-statements.ts, which finds places for them; class-members.ts.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';
import {
  fieldsOnFilledPaths, isBlank, isFunction, isOwnMember, mainName, nameOfTop, nodesIn, wordsInNode,
} from '../function-facts';
import type {ClassMembers, LooseEnd} from './class-members';
import {KnownValues, mayBeAlike, usesVariable, withVariableRenamed} from './known-values';
import type {ParsedFile} from './parsed-file';
import type {Kinds, Probes} from './probes';

export interface StatementIdea {
  readonly text: string;
  readonly kind: 'loose end' | 'insertion';
  /** How likely it is, compared with the other ideas of its kind. */
  readonly weight: number;
}

interface Callable {
  readonly name: string;
  /** 'this.save' or 'handOut'. */
  readonly callee: string;
  readonly node: AnyNode & FunctionNode;
}

const WEIGHTS = {oftenForgotten: 5, copy: 1, guard: 8, kitCall: 4} as const;
const RESETS_BY_KIND: Readonly<Record<string, string>> = {
  boolean: ' = false', number: ' = 0', Array: ' = []', Map: '.clear()', Set: '.clear()',
};
const COPY_LENGTH_MAX = 100;
const TIME_NAME = /(?:Ms|At|[tT]ime|[sS]ince)$/;
const OFTEN_FORGOTTEN = new RegExp('^(?:clear(?:Timeout|Interval)\\(this\\.\\w+\\)|' +
  '(?:await )?this\\.\\w+(?:\\(\\)|\\.clear\\(\\)| = (?:0|false|null|undefined|\\[\\])));$');

export class StatementIdeas {
  private readonly members: ClassMembers | undefined;
  private readonly nodes: readonly AnyNode[];
  private readonly callables: readonly Callable[];
  private readonly lackedWords: readonly string[];
  /** A function that only computes a result is not expected to do more. */
  private readonly isQuery: boolean;
  private readonly known: KnownValues;
  private readonly looseEnds: readonly LooseEnd[];

  /** @param failureWords the names from code that the failures mention. */
  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes, failureWords: readonly string[],
  ) {
    this.members = file.classAround(top);
    this.looseEnds = file.looseEndsAround(top);
    this.nodes = nodesIn(top);
    this.known = new KnownValues(top, file, probes);
    this.isQuery = this.nodes.every(node => !hasOuterEffect(node, file)) &&
      this.nodes.some(node => node.type === 'ReturnStatement' && node.argument != null);
    const ownWords = wordsInNode(top);
    this.lackedWords = failureWords.filter(word => !ownWords.includes(word));
    this.callables = [
      ...this.members?.methods.map(method => [method, 'this.', method.value] as const) ?? [],
      ...file.topFunctions.map(node => [node, '', node] as const),
    ].filter(([declared]) => declared !== top).map(([declared, prefix, node]) =>
      ({name: nameOfTop(declared), callee: prefix + nameOfTop(declared), node}));
  }

  /** @param locals the variables that can be read at the place. */
  at(locals: readonly string[]): readonly StatementIdea[] {
    const weighted = (texts: readonly string[], weight: number): readonly StatementIdea[] => texts
      .map(text => ({
        text, kind: 'insertion',
        weight: OFTEN_FORGOTTEN.test(text) ? WEIGHTS.oftenForgotten : weight,
      }));
    const fields = this.members?.fields ?? [];
    const ideas = [
      ...this.looseEnds.flatMap(end => this.tyingUp(end, locals))
        .map((text): StatementIdea => ({text, kind: 'loose end', weight: 1})),
      ...weighted(this.kitCalls(locals), WEIGHTS.kitCall),
      ...weighted(this.copies(locals), WEIGHTS.copy),
      ...weighted(this.guards(), WEIGHTS.guard),
      ...weighted(fields.flatMap(one => this.reset(one) ?? []), WEIGHTS.oftenForgotten),
      ...weighted(this.notes(locals), WEIGHTS.oftenForgotten),
      ...weighted(this.resetsOfRecords(locals), WEIGHTS.oftenForgotten),
    ];
    return ideas.filter(({text}, n) => ideas.findIndex(other => other.text === text) === n)
      .filter(({text, kind}) => !this.isQuery || kind === 'loose end' || text.endsWith('return;'));
  }

  /** The names of the functions that a statement may affect. */
  get functionNames(): readonly string[] {
    return this.callables.map(({name}) => name);
  }

  /** Calls the methods that the failure mentions, on the objects that the kit has handed over. */
  private kitCalls(locals: readonly string[]): readonly string[] {
    const {file, probes, known} = this;
    const values = ['', 'null', ...locals.filter(name => isPlain(known.kindsOfLocal(name)))];
    return (this.members?.nodes ?? this.nodes)
      .filter(node => isOwnMember(node) || locals.includes(file.source(node)))
      .flatMap(node => this.lackedWords
        .filter(word => probes.fieldsOf(node).get(word) === 'function')
        .flatMap(word => values.map(value => `${file.source(node)}.${word}(${value});`)));
  }

  /** Copies short statements and guards from elsewhere in the file. */
  private copies(locals: readonly string[]): readonly string[] {
    const {file, members} = this;
    return file.nodes.filter(isCopyable)
      .filter(node => node.end - node.start <= COPY_LENGTH_MAX)
      .filter(node => file.pathTo(node).some(isFunction))
      .filter(node => file.classAround(node) === members || !/\bthis\b/.test(file.source(node)))
      .filter(node => !file.source(node).includes(`this.${nameOfTop(this.top)}(`))
      .filter(node => !this.setsConstant(file.source(node)))
      .flatMap(node => {
        const text = file.source(node).replace(/\s+/g, ' ');
        const [missing, ...others] = file.localsAt(node)
          .filter(name => !locals.includes(name) && usesVariable(text, name));
        if (missing === undefined) return [text];
        // A field may hold the value that is a variable there.
        return others.length > 0 || members?.fields.includes(missing) !== true ? []
          : [withVariableRenamed(text, missing, `this.${missing}`)
            .replace(`this.${missing}.`, `this.${missing}?.`)];
      });
  }

  /** A new id makes later messages look foreign, which only hides a missing check. */
  private setsConstant(statement: string): boolean {
    const field = /^this\.(\w+) = /.exec(statement)?.[1];
    return field !== undefined && this.members?.isConstant(field) === true;
  }

  private guards(): readonly string[] {
    const {kindsByField} = this.known;
    const flags = this.members?.fields.filter(name => kindsByField.get(name) === 'boolean');
    const tests = this.callables.filter(({node}) => node.params.length === 0 && !hasEffects(node))
      .filter(({name}) => /^(?:is|has|may|can|should)[A-Z]/.test(name));
    return [
      ...flags?.map(name => `this.${name}`) ?? [],
      ...tests.flatMap(({callee}) => [`${callee}()`, `!${callee}()`]),
    ].map(test => `if (${test}) return;`);
  }

  /** Only a function that uses a field is expected to reset it, unless it is a set. */
  private reset(field: string): string | undefined {
    const text = RESETS_BY_KIND[this.known.kindsByField.get(field) ?? ''];
    const isUsed = this.nodes.some(node => isOwnMember(node) && mainName(node) === field);
    const isSet = this.known.kindsByField.get(field) === 'Set';
    return (isUsed || isSet) && text !== undefined ? `this.${field}${text};` : undefined;
  }

  /** A parameter may have been meant for the field of the same name. */
  private notes(locals: readonly string[]): readonly string[] {
    const [own] = this.nodes.filter(isFunction);
    const hasField = (owner: string, name: string): boolean => (owner === 'this'
      ? this.members?.fields.includes(name) === true : this.known.fieldsOfLocal(owner).has(name));
    return (own?.params.map(mainName) ?? []).flatMap(name => ['this', ...locals]
      .filter(owner => hasField(owner, name)).map(owner => `${owner}.${name} = ${name};`));
  }

  /** A function that resets one field of a record, such as `peer.queue`, may lack another one. */
  private resetsOfRecords(locals: readonly string[]): readonly string[] {
    const {file, known} = this;
    const filled = fieldsOnFilledPaths(file.nodes);
    const records = this.nodes.flatMap(node => (node.type === 'AssignmentExpression' &&
      node.left.type === 'MemberExpression' && isBlank(node.right) ? [node.left.object] : []))
      .map(node => file.source(node)).filter(name => locals.includes(name));
    return [...new Set(records)].flatMap(record => [...known.fieldsOfLocal(record)]
      .filter(([field, kind = '']) => filled.has(field) && kind in RESETS_BY_KIND)
      .map(([field, kind = '']) => `${record}.${field}${RESETS_BY_KIND[kind]};`));
  }

  private tyingUp(
    {kind, name, isOfRecord}: LooseEnd, locals: readonly string[],
  ): readonly string[] {
    if (kind === 'unstopped') return [`clearTimeout(this.${name});`];
    if (kind === 'unread') return this.drainings(name);
    if (isOfRecord === true) {
      return locals.flatMap(record => {
        const fields = this.known.fieldsOfLocal(record);
        return fields.has(name) ? this.fillings(`${record}.${name}`, fields.get(name), locals) : [];
      });
    }
    if (kind === 'unfilled') {
      return this.fillings(`this.${name}`, this.known.kindsByField.get(name), locals);
    }
    const uncalled = this.callables
      .filter(one => this.looseEnds.some(end => end.name === one.name));
    const method = uncalled.find(one => one.name === name);
    if (method === undefined) return [];
    const calls = this.callsOf(method, locals);
    if (hasEffects(method.node)) return calls.map(call => `${call};`);
    const actions = uncalled.filter(({node}) => hasEffects(node))
      .flatMap(one => this.callsOf(one, locals));
    return calls.flatMap(test => [
      ...actions.map(action => `if (${test}) ${action};`),
      `if (${test}) return;`, `if (!${test}) return;`,
    ]);
  }

  /** A list that nothing reads may have been meant for a function with one parameter. */
  private drainings(field: string): readonly string[] {
    if (this.known.kindsByField.get(field) !== 'Array') return [];
    return this.callables.filter(({node}) => node.params.length === 1)
      .map(({callee}) => `for (const $item of this.${field}.splice(0)) ${callee}($item);`);
  }

  /** Parameters get the local variables of the same names. A single one may get any other. */
  private callsOf({callee, node}: Callable, locals: readonly string[]): readonly string[] {
    const parameters = node.params.map(mainName);
    if (parameters.every(name => locals.includes(name))) {
      return [`${callee}(${parameters.join(', ')})`];
    }
    if (parameters.length > 1) return [];
    const wanted = this.known.kindsOfLocal(parameters[0]!, node);
    return locals.filter(name => mayBeAlike(wanted, this.known.kindsOfLocal(name)))
      .map(name => `${callee}(${name})`);
  }

  private sums(target: string, locals: readonly string[]): readonly string[] {
    return locals.flatMap(name => [...this.known.kindsOfLocal(name)]
      .filter(kind => /number|string|Array$/.test(kind))
      .map(kind => `${target} += ${name}${kind === 'number' ? '' : '.length'};`));
  }

  /** Only a time gets Date.now(). In a counter it would hide a missing `++`, because it grows. */
  private isTime(target: string): boolean {
    return TIME_NAME.test(target) || this.file.words.includes('now');
  }

  private fillings(
    target: string, kind: string | undefined, locals: readonly string[],
  ): readonly string[] {
    const wanted: Kinds = new Set(kind === undefined ? [] : [kind]);
    const lists = this.members?.fields.filter(other =>
      `this.${other}` !== target && this.known.kindsByField.get(other) === 'Array') ?? [];
    const assigned = locals.filter(name => mayBeAlike(wanted, this.known.kindsOfLocal(name)))
      .map(name => `${target} = ${name};`);
    switch (kind) {
      case 'boolean': return [`${target} = true;`];
      case 'number':
        return [
          `${target}++;`, ...this.isTime(target) ? [`${target} = Date.now();`] : [], ...assigned,
          ...this.sums(target, locals),
        ];
      case 'Set': return locals.map(name => `${target}.add(${name});`);
      case 'Map':
        return locals.slice(1).map((value, n) => `${target}.set(${locals[n]}, ${value});`);
      case 'Array':
        return [
          ...lists.map(other => `${target} = this.${other};`),
          ...lists.map(other => `${target}.push(...this.${other});`),
          ...locals.map(name => `${target}.push(${name});`),
        ];
      default: return assigned;
    }
  }
}

function hasEffects(node: AnyNode): boolean {
  return nodesIn(node).some(({type}) => type === 'ExpressionStatement');
}

/** A statement such as `count++` changes only a local variable. */
function hasOuterEffect(node: AnyNode, file: ParsedFile): boolean {
  if (node.type !== 'ExpressionStatement') return false;
  const [, target = ''] = /^(\w+)(?:\+\+|--| [-+]?= |\.sort\()/.exec(file.source(node)) ?? [];
  return !file.localsAt(node).includes(target);
}

function isPlain(kinds: Kinds): boolean {
  return kinds.has('string') || kinds.has('number');
}

/**
 * A statement with an effect, or a guard without a result. A second ticker would use up a trial's
 * events before the failure, which looks like a repair.
 */
function isCopyable(node: AnyNode): boolean {
  const isGuard = node.type === 'IfStatement' && node.alternate == null &&
    node.consequent.type === 'ReturnStatement' && node.consequent.argument == null;
  return (isGuard || node.type === 'ExpressionStatement') &&
    !wordsInNode(node).includes('setInterval') &&
    !nodesIn(node).some(({type}) => type === 'YieldExpression' || type === 'Super');
}
