/**
 * Lists the small edits that might repair a function, such as `<=` for `<` or another variable.
 *
 * Promises: edits come from the student's own code and from JavaScript, never from the reference.
 * Read next: scenario/repair/repair-search.ts, which tries them.
 */
import type {
  AnyNode, BinaryExpression, CallExpression, Literal, LogicalExpression, UpdateExpression,
} from 'acorn';
import {FILLING_METHODS, isFunction, mainName, nameOfTop, nodesIn} from '../function-facts';
import {KnownValues, mayBeAlike, usesVariable} from './known-values';
import type {ParsedFile, TextEdit} from './parsed-file';
import type {Probes} from './probes';

/** statement-ideas.ts lists the first two kinds, and condition-edits.ts the last three. */
export const EDIT_KINDS = [
  'loose end', 'insertion', 'exchange', 'reversal', 'adjustment', 'move', 'removal',
  'condition', 'clause', 'blocker',
] as const;

export interface Edit extends TextEdit {
  readonly line: number | undefined;
  readonly kind: (typeof EDIT_KINDS)[number];
  /** How likely it is, compared with the function's other edits of its kind. */
  readonly weight: number;
  /** How often an added statement would have run in the failures. */
  readonly visits?: number;
}

export function isInsertion(kind: Edit['kind']): boolean {
  return kind === 'loose end' || kind === 'insertion';
}

const OTHER_OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='], '<=': ['<', '>'], '>': ['>=', '<='], '>=': ['>', '<'],
  '===': ['!=='], '!==': ['==='], '+': ['-'], '-': ['+'], '||': ['??', '&&'], '&&': ['||'],
};
/** Numbers may have been compared for equality where a range was meant, or the other way round. */
const OTHER_RANGES: Readonly<Record<string, readonly string[]>> = {
  '===': ['<=', '>='], '<=': ['==='], '>=': ['==='], '<': ['!=='], '>': ['!=='],
  '!==': ['<', '>'],
};
/** A name has many alternatives and a count's first value has one, so that is more likely. */
const LITERAL_WEIGHT = 2;
/** Students make some mistakes often, such as `<` for `<=`, or a missing `await`. */
export const LIKELY_WEIGHT = 8;
const RANGE_WEIGHT = 2;
const COUNT_WEIGHT = 16;
const BOUND_WEIGHT = 0.5;
const MOVE_MAX = 3;
/** A declaration with such a call has an effect too, so its order matters. */
const ACTING_CALL = /\bawait\b|\.(?:apply|submit|append)\(/;
const ABSENT = /^(?:null|undefined)$/;
const FILTERED_COUNT = /\.filter\(.*\)\.length$/s;
export const CLOCK_READING = /\bnow(?:Ms)?\b/;
const TIME_SETTING = /(?:Timeout|Interval)Ms$/;
/** These names are easily mixed up, and the type checker accepts both. */
const TWIN_NAMES: ReadonlyMap<string, string> = new Map(([
  ['nextIndex', 'matchIndex'], ['sendHeartbeat', 'sendAppendEntries'],
] as const).flatMap(([one, other]) => [[one, other], [other, one]]));
const PLAIN_KINDS: readonly (string | undefined)[] = ['number', 'string', 'boolean', undefined];
/** A value in these nodes is kept or handed on, so it may need to be a copy. */
const KEEPS_VALUE = /^(?:AssignmentExpression|ReturnStatement|Property\w*|VariableDeclarator)$/;

export class FunctionEdits {
  readonly all: Edit[] = [];
  private readonly known: KnownValues;
  /** Fields that a class of the file assigns and never reads, as 'this.first'. */
  private readonly unread: readonly string[];

  constructor(top: AnyNode, private readonly file: ParsedFile, private readonly probes: Probes) {
    this.known = new KnownValues(top, file, probes);
    this.unread = file.looseEnds.filter(({kind, isOfRecord}) => kind === 'unread' && !isOfRecord)
      .map(({name}) => `this.${name}`);
    // The text of an error fails no test.
    const nodes = [...new Set(nodesIn(top, ({type}) => type !== 'ThrowStatement'))];
    for (const node of nodes.filter(one => probes.ranInAll(one))) {
      this.editSyntax(node);
      this.editValue(node);
    }
    for (const node of nodes.filter(({type}) => /^(?:Break|Return)/.test(type))) {
      if (probes.mayHaveRun(node)) this.stayInLoop(node);
    }
    // The first values of fields are the constructor's work.
    const firstValues = nameOfTop(top) === 'constructor' ? file.classAround(top)?.firstValues : [];
    for (const node of [...nodes, ...firstValues ?? []].filter(one => one.type === 'Literal')) {
      this.editLiteral(node);
    }
  }

  private editSyntax(node: AnyNode): void {
    switch (node.type) {
      case 'BinaryExpression': case 'LogicalExpression': return this.editOperation(node);
      case 'CallExpression': return this.editCall(node);
      case 'Identifier': return this.replaceVariable(node, node);
      case 'UpdateExpression': return this.editUpdate(node);
      case 'AssignmentExpression':
        if (node.operator === '=') this.keepMaximum(node.left, node.right);
        return this.replaceVariable(node.left, node);
      case 'MemberExpression':
        return node.computed ? undefined : this.replaceField(node.object, node.property);
      case 'ExpressionStatement':
        this.keepResult(node.expression);
        this.editTimerCall(node.expression);
        return this.add(node, ';', 'removal');
      case 'BlockStatement': return this.moveStatements(node.body);
      case 'IfStatement':
        if (node.alternate?.type !== 'IfStatement') return;
        // The word `else` goes.
        return this.add({...node.alternate, start: node.consequent.end, end: node.alternate.start},
          '', 'exchange', LIKELY_WEIGHT);
      case 'VariableDeclarator': return node.init == null ? undefined : this.addBounds(node.init);
      default:
    }
  }

  private editValue(node: AnyNode): void {
    const [kinds, text] = [this.probes.kindsOf(node), this.file.source(node)];
    const parent = this.file.parentOf(node);
    if (node.type === 'ThisExpression') return;
    // A whole sum is moved by one instead of its operands, and a comparison gets another operator.
    const isOperand = parent.type === 'BinaryExpression' &&
      (/[-+<>]/.test(parent.operator) || ABSENT.test(this.file.source(parent.right)));
    if (kinds.has('number') && !isOperand && parent.type !== 'ExpressionStatement') {
      // A server that counts answers often forgets itself.
      const weight = FILTERED_COUNT.test(text) ? COUNT_WEIGHT : 1;
      this.add(node, `((${text}) + 1)`, 'adjustment', weight);
      this.add(node, `((${text}) - 1)`, 'adjustment');
    }
    if (/^(?:Identifier|MemberExpression)$/.test(node.type) && KEEPS_VALUE.test(parent.type)) {
      if (kinds.has('Array')) this.add(node, `[...${text}]`, 'adjustment');
      if (kinds.has('Object')) this.add(node, `({...${text}})`, 'adjustment');
    }
    const isInAsync = this.file.pathTo(node).find(isFunction)?.async === true;
    if (kinds.has('Promise') && isInAsync && parent.type !== 'AwaitExpression') {
      this.add(node, `(await ${text})`, 'exchange', LIKELY_WEIGHT);
    }
  }

  /** The result of a call may have been meant for a field that nothing fills. */
  private keepResult(call: AnyNode): void {
    const {file, probes, known} = this;
    const kinds = probes.kindsOf(call);
    if (call.type !== 'CallExpression' || kinds.size === 0) return;
    // The result of `list.push(x)` is a number too, but nobody means to keep it.
    if (FILLING_METHODS.test(mainName(call.callee))) return;
    const unfilled = file.classAround(call)?.looseEnds.filter(({kind}) => kind === 'unfilled');
    for (const {name} of unfilled ?? []) {
      const kind = known.kindsByField.get(name);
      if (kind !== undefined && !kinds.has(kind)) continue;
      this.add(call, `this.${name} = ${file.source(call)}`, 'exchange', LIKELY_WEIGHT);
    }
  }

  /** A new timer may not have been kept, or the wrong one may have been stopped. */
  private editTimerCall(call: AnyNode): void {
    const [, verb] = /^(set|clear)(?:Timeout|Interval)\(/.exec(this.file.source(call)) ?? [];
    if (verb === undefined) return;
    for (const field of this.file.classAround(call)?.timerFields ?? []) {
      const text = verb === 'set' ? `this.${field} = ${this.file.source(call)}`
        : `clearTimeout(this.${field})`;
      this.add(call, text, 'exchange', LIKELY_WEIGHT);
    }
  }

  /** A loop may end where it was meant to skip one element. */
  private stayInLoop(exit: AnyNode): void {
    const outer = this.file.pathTo(exit)
      .find(one => isFunction(one) || /^(?:For|While|Switch)/.test(one.type));
    const isBare = /^\w+;$/.test(this.file.source(exit));
    if (isBare && /^(?:For|While)/.test(outer?.type ?? '')) {
      this.add(exit, 'continue;', 'exchange', LIKELY_WEIGHT);
    }
  }

  /** A field such as matchIndex must not fall when a late message arrives. */
  private keepMaximum(target: AnyNode, value: AnyNode): void {
    if (target.type !== 'MemberExpression' || !this.probes.kindsOf(value).has('number')) return;
    const [old, fresh] = [target, value].map(one => this.file.source(one));
    this.add(value, `Math.max(${old} ?? 0, ${fresh})`, 'adjustment', RANGE_WEIGHT);
  }

  /** A count may begin at the wrong number, and a flag may get the wrong value. */
  private editLiteral(node: Literal): void {
    const {value} = node;
    const parent = this.file.parentOf(node);
    const isStored = KEEPS_VALUE.test(parent.type) || parent.type === 'CallExpression';
    if (!isStored || !this.probes.mayHaveRun(node)) return;
    if (typeof value === 'boolean') this.add(node, String(!value), 'reversal');
    if (value === 0 || value === 1) this.add(node, String(1 - value), 'exchange', LITERAL_WEIGHT);
  }

  /** Each statement with an effect is moved past a few of its neighbours, in both directions. */
  private moveStatements(statements: readonly AnyNode[]): void {
    const isMovable = ({type}: AnyNode): boolean => /^(?:Expression|If|For)/.test(type);
    const mayAct = (node: AnyNode): boolean => isMovable(node) ||
      node.type === 'VariableDeclaration' && ACTING_CALL.test(this.file.source(node));
    for (const [n, first] of statements.entries()) {
      for (let count = 2; count <= Math.min(MOVE_MAX + 1, statements.length - n); count++) {
        const run = statements.slice(n, n + count);
        const [last, texts] = [run.at(-1)!, run.map(one => this.file.source(one))];
        const add = (moved: AnyNode, order: readonly string[]): void => this.add(
          {...moved, start: first.start, end: last.end}, order.join(' '), 'move', 1 / (count - 1));
        // If two neighbours change places, the shorter one counts as moved.
        const isLastMoved = count === 2 && isMovable(last) && texts[1]!.length < texts[0]!.length;
        if (!mayAct(first) || !mayAct(last)) continue;
        if (isMovable(first)) add(isLastMoved ? last : first, [...texts.slice(1), texts[0]!]);
        if (isMovable(last) && (count > 2 || !isMovable(first)) && this.mayPrecede(last, first)) {
          add(last, [texts.at(-1)!, ...texts.slice(0, -1)]);
        }
      }
    }
  }

  /** A statement cannot stand before the declaration of one of its variables. */
  private mayPrecede(moved: AnyNode, earlier: AnyNode): boolean {
    const [text, known] = [this.file.source(moved), this.file.localsAt(earlier)];
    return this.file.localsAt(moved)
      .every(name => known.includes(name) || !usesVariable(text, name));
  }

  /** A number that is computed may lack a `Math.min` or a `Math.max`. */
  private addBounds(value: AnyNode): void {
    if (!this.probes.kindsOf(value).has('number')) return;
    const old = this.file.source(value);
    const bounds = this.known.at(value).flatMap(({text, kinds}) => (kinds.has('number') ? text
      : [...kinds].some(kind => kind.endsWith('Array')) ? `${text}.length` : []));
    for (const bound of ['0', ...bounds].filter(text => text !== old)) {
      for (const name of ['min', 'max']) {
        const text = `Math.${name}(${old}, ${bound})`;
        if (this.unread.includes(bound)) this.add(value, text, 'exchange', LIKELY_WEIGHT);
        else this.add(value, text, 'adjustment', BOUND_WEIGHT);
      }
    }
  }

  private editOperation(node: BinaryExpression | LogicalExpression): void {
    const [left, right] = [node.left, node.right].map(side => `(${this.file.source(side)})`);
    const isTruthValue = this.probes.kindsOf(node.left).has('boolean') ||
      node.left.type === 'UnaryExpression';
    for (const operator of OTHER_OPERATORS[node.operator] ?? []) {
      if (operator === '??' && isTruthValue) continue;
      const isOffByOne = /^[<>]/.test(operator) && operator[0] === node.operator[0];
      const text = `(${left} ${operator} ${right})`;
      if (isOffByOne || operator === '??') this.add(node, text, 'exchange', LIKELY_WEIGHT);
      else this.add(node, text, 'reversal');
    }
    const isConstant = node.right.type === 'Literal' || right === '(undefined)';
    if (this.probes.kindsOf(node.left).has('number') && !isConstant) {
      for (const operator of OTHER_RANGES[node.operator] ?? []) {
        this.add(node, `(${left} ${operator} ${right})`, 'exchange', RANGE_WEIGHT);
      }
    }
    // Swapped operands make a comparator sort the other way round, or make an age negative.
    // A positive delay stays, because a timer without one polls, which hides other mistakes.
    const mayBeReversed = isFunction(this.file.parentOf(node)) ||
      CLOCK_READING.test(right!) && !this.probes.wasPositive(node);
    if (node.operator === '-' && mayBeReversed) {
      this.add(node, `(${right} - ${left})`, 'exchange', LIKELY_WEIGHT);
    }
    if (/^[-+]$/.test(node.operator)) {
      this.add(node, left!, 'adjustment', right === '(1)' ? LIKELY_WEIGHT : 1);
    }
    if (!/^(?:&&|\|\|)$/.test(node.operator)) return;
    for (const side of [left!, right!]) this.add(node, side, 'removal');
  }

  /** The value of `n++` is the old one, and that of `++n` the new one. */
  private editUpdate(node: UpdateExpression): void {
    this.replaceVariable(node.argument, node);
    if (/^(?:Expression|For)Statement$/.test(this.file.parentOf(node).type)) return;
    const operand = this.file.source(node.argument);
    const text = node.prefix ? `${operand}${node.operator}` : `${node.operator}${operand}`;
    this.add(node, `(${text})`, 'exchange', LIKELY_WEIGHT);
  }

  private editCall({callee, arguments: given}: CallExpression): void {
    const {file, probes} = this;
    if (callee.type === 'MemberExpression' && /^Math\.(?:min|max)$/.test(file.source(callee))) {
      this.add(callee.property, mainName(callee) === 'min' ? 'max' : 'min', 'exchange',
        LIKELY_WEIGHT);
    }
    for (const [n, second] of given.slice(1).entries()) {
      const first = given[n]!;
      if (!mayBeAlike(probes.kindsOf(first), probes.kindsOf(second))) continue;
      this.add({...first, end: second.end}, `${file.source(second)}, ${file.source(first)}`);
    }
  }

  /** @param value the expression that has the variable's value. A target has none of its own. */
  private replaceVariable(node: AnyNode, value: AnyNode): void {
    const {file, probes, known} = this;
    const locals = file.localsAt(node);
    if (node.type !== 'Identifier' || !locals.includes(node.name)) return;
    const [kinds, parent] = [probes.kindsOf(value), file.parentOf(node)];
    const isObject = parent.type === 'MemberExpression' && !parent.computed;
    for (const name of locals.filter(one => one !== node.name)) {
      const fields = known.fieldsOfLocal(name);
      const lacksField = isObject && fields.size > 0 && !fields.has(mainName(parent));
      if (!lacksField && mayBeAlike(kinds, known.kindsOfLocal(name))) this.add(node, name);
    }
    if (node !== value || !kinds.has('number')) return;
    for (const constant of file.constants) this.add(node, constant);
  }

  private replaceField(object: AnyNode, field: AnyNode): void {
    const fields = this.probes.fieldsOf(object);
    const own = fields.get(mainName(field));
    const twin = TWIN_NAMES.get(mainName(field));
    if (twin !== undefined) this.add(field, twin, 'exchange', LIKELY_WEIGHT);
    if (!PLAIN_KINDS.includes(own)) return;
    const member = this.file.parentOf(field);
    const user = this.file.parentOf(member);
    // A test such as `op === 'get'` that has been true would only be switched off.
    if (/ === ['"]\w+['"]$/.test(this.file.source(user)) && this.probes.wasPositive(user)) return;
    const isTarget = object.type === 'ThisExpression' &&
      (user.type === 'UpdateExpression' || user.type === 'AssignmentExpression' &&
        user.left === member);
    for (const [name, kind] of fields) {
      if (isTarget && this.file.classAround(object)?.isConstant(name) === true) continue;
      const isAlike = PLAIN_KINDS.includes(kind) && (kind ?? own) === (own ?? kind);
      const isOtherSetting = [name, mainName(field)].every(one => TIME_SETTING.test(one));
      const tiesEnd = isTarget ? this.file.looseEndsAround(object)
        .some(end => end.kind === 'unfilled' && end.name === name)
        : this.file.looseEnds.some(end => end.kind === 'unread' && end.name === name);
      const weight = isOtherSetting || tiesEnd ? LIKELY_WEIGHT : 1;
      if (isAlike && name !== mainName(field)) this.add(field, name, 'exchange', weight);
    }
  }

  private add(node: AnyNode, text: string, kind: Edit['kind'] = 'exchange', weight = 1): void {
    this.all.push({
      at: node.start, until: node.end, text: `${this.file.keyBefore(node)} ${text}`,
      line: this.file.lineOf(node), kind, weight,
    });
  }
}
