/**
 * Chooses the probes by which each statement of a student's file reports its values.
 *
 * Promises: no expression is evaluated twice or in another order.
 * Read next: value-recorder.ts, which the probes call.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';
import {
  childNodes, isFunction, isOwnMember, mainName, nameOfTop, nodesIn, variablesIn,
} from '../../../host/loading/function-facts';
import type {Probe} from '../../../host/instrumenter/insertion';
import {aroundValue, atStartOf} from '../../../host/instrumenter/probe-places';
import {MARKS} from '../../../host/reach';
import type {EditedFile, ParsedFile} from '../code/parsed-file';
import {isValue} from '../trials/probes';

export interface TracedStatement {
  /** The method or top-level function around it, with that one's line. */
  readonly inside: {readonly name: string; readonly line: number};
  readonly line: number;
  readonly lastLine: number;
  /** True if the lines in between are the body of a callback. */
  readonly hasCallback: boolean;
  /** `a++` returns the old number, and this gives the new one. */
  readonly increment: number;
  /** An 'entry' is the head of its function. A 'callback' is an arrow without a block. */
  readonly role: 'entry' | 'callback' | 'condition' | 'other';
  /** The result of a plain call matters only if there is one, and `a = 0` needs none. */
  readonly showsResult: 'always' | 'if any' | 'never';
  /** A field is known by its name alone: 'this.round', or 'sentAt' for that of any record. */
  readonly readFields: readonly string[];
  readonly changedFields: readonly string[];
  /** The statement's result is the new value of this variable or field. */
  readonly assigned?: string | undefined;
}

export interface TracedValue {
  readonly statement: number;
  readonly label: string;
  /** A method is called on a 'receiver' or a 'target', and changes the latter. */
  readonly role: 'used' | 'receiver' | 'target';
}

const CHANGING_METHOD = /^(?:set|add|push|unshift|delete|clear|shift|pop|splice|sort|reverse)$/;
/** Their callbacks run once for each element, and their result says enough. */
const LIST_METHOD = /^(?:filter|some|every|find\w*|map|flatMap|reduce|sort|toSorted)$/;
const GIVEN_OWNER = /^(?:this|server|state)\./;
const UNSHOWN_LABEL = /^(?:…|this|Infinity|NaN|Math|JSON|performance|crypto)$/;

export class TracedCode {
  readonly statements: TracedStatement[] = [];
  readonly values: TracedValue[] = [];
  private readonly probes: Probe[] = [];

  constructor(private readonly file: ParsedFile) {
    this.visit(file.nodes[0]!);
  }

  get tracedFile(): EditedFile {
    return this.file.instrumented(this.probes);
  }

  private visit(node: AnyNode): void {
    const parent = this.file.parentOf(node);
    if (isFunction(node) && LIST_METHOD.test(calledMethod(parent))) return;
    if (isFunction(node) && this.beginsCall(node.body)) {
      const text = `const ${MARKS}${node.body.start}=${MARKS}.newCall();`;
      this.probes.push(atStartOf(node.body, text));
    }
    // Code that the compiler has added has no line.
    if (this.file.lineOf(node) !== undefined && this.file.pathTo(node).some(isFunction)) {
      this.trace(node);
    }
    for (const child of childNodes(node)) this.visit(child);
  }

  /** The function in `new Promise` runs at once, so it counts as part of the call around it. */
  private beginsCall(body: AnyNode): boolean {
    const [, owner, user] = this.file.pathTo(body);
    return body.type === 'BlockStatement' && isFunction(owner!) &&
      !(user?.type === 'NewExpression' && mainName(user.callee) === 'Promise');
  }

  private beginning(statement: number, node: AnyNode): string {
    const calls = this.file.pathTo(node).filter(one => this.beginsCall(one))
      .map(({start}) => `${MARKS}${start}`);
    return `${MARKS}.begin(${[statement, ...calls.slice(-1), ...calls.slice(0, 1)].join()})`;
  }

  private trace(node: AnyNode): void {
    const {file} = this;
    const head = headOf(node);
    if (head != null && !isFunction(head)) {
      const statement = this.addStatement(node, head);
      this.probes.push(aroundValue(head, ` ${MARKS}.end(${this.beginning(statement, node)},`));
      const pause = ownNodes(head).filter(({type}) => /^(?:Await|Yield)/.test(type));
      this.traceValues(head, {statement, head, until: Math.min(...pause.map(({end}) => end))});
    } else if (/^(?:Return|Break|Continue)Statement$/.test(node.type)) {
      const beginning = this.beginning(this.addStatement(node), node);
      this.probes.push(atStartOf(node, `${MARKS}.end(${beginning});`));
    } else if (isFunction(node) && [node, file.parentOf(node)].includes(file.topOf(node))) {
      this.traceEntry(node);
    }
  }

  private traceEntry(node: AnyNode & FunctionNode): void {
    if (node.body.type !== 'BlockStatement') return;
    const statement = this.addStatement(node);
    const seen = node.params.flatMap(variablesIn).map(mainName).map(label =>
      `${MARKS}.see(${this.values.push({statement, label, role: 'used'}) - 1},${label}),`);
    const text = `${MARKS}.end(${this.beginning(statement, node.body)},(${seen.join('')}void 0));`;
    this.probes.push(atStartOf(node.body, text));
  }

  /** @param until the end of the first `await`. Other calls may run before what follows it. */
  private traceValues(
    node: AnyNode,
    where: {readonly statement: number; readonly head: AnyNode; readonly until: number},
  ): void {
    if (isFunction(node) || node.type === 'ClassBody') return;
    const role = node === where.head || node.end > where.until ? undefined : this.roleOf(node);
    if (role !== undefined) {
      const number = this.values.push({statement: where.statement, role, label: labelOf(node)}) - 1;
      this.probes.push(aroundValue(node, `${this.file.keyBefore(node)} ${MARKS}.see(${number},`));
    }
    const isShort = node.type === 'Property' && node.shorthand;
    for (const child of isShort ? [node.value] : childNodes(node)) this.traceValues(child, where);
  }

  /** Only the whole of `a.b.c` is worth showing, but `a.get(b)` shows the map too. */
  private roleOf(node: AnyNode): TracedValue['role'] | undefined {
    if (!isValue(node, this.file) || UNSHOWN_LABEL.test(labelOf(node))) return undefined;
    const parent = this.file.parentOf(node);
    if (parent.type === 'UnaryExpression' && parent.operator === 'void') return undefined;
    if (parent.type === 'AwaitExpression') return undefined;
    if (parent.type !== 'MemberExpression' || parent.object !== node) return 'used';
    const outer = this.file.parentOf(parent);
    if (outer.type !== 'CallExpression' || outer.callee !== parent) return undefined;
    return CHANGING_METHOD.test(calledMethod(outer)) ? 'target' : 'receiver';
  }

  private addStatement(node: AnyNode, head?: AnyNode): number {
    const {file} = this;
    const top = file.topOf(node);
    const line = file.lineOf(head ?? node) ?? file.lineOf(node)!;
    const isCount = node.type === 'ExpressionStatement' && head?.type === 'UpdateExpression';
    const isEntry = isFunction(node) && [node, file.parentOf(node)].includes(top);
    return this.statements.push({
      inside: {name: nameOfTop(top), line: file.lineOf(top) ?? line},
      line: node.type === 'DoWhileStatement' ? line : file.lineOf(node)!,
      lastLine: Math.max(line, (head && file.lastLineOf(head)) ?? line),
      hasCallback: head !== undefined && nodesIn(head).some(one => one.type === 'BlockStatement'),
      increment: !isCount || head.prefix ? 0 : head.operator === '++' ? 1 : -1,
      role: isEntry ? 'entry' : isFunction(node) ? 'callback'
        : 'test' in node ? 'condition' : 'other',
      showsResult: head === undefined ? 'never' : resultPolicy(node, head),
      readFields: head === undefined ? [] : readFields(head),
      changedFields: head === undefined ? [] : changedFields(head),
      assigned: node.type === 'ExpressionStatement' ? assignedLabel(node.expression) : undefined,
    }) - 1;
  }
}

/** Returns the expression that a statement evaluates before any statement inside it. */
function headOf(node: AnyNode): AnyNode | null | undefined {
  switch (node.type) {
    case 'ExpressionStatement': return node.directive === undefined ? node.expression : undefined;
    case 'VariableDeclarator': return node.init;
    case 'ReturnStatement': case 'ThrowStatement': return node.argument;
    case 'IfStatement': case 'WhileStatement': case 'DoWhileStatement': case 'ForStatement':
      return node.test;
    case 'ForOfStatement': case 'ForInStatement': return node.right;
    case 'SwitchStatement': return node.discriminant;
    case 'ArrowFunctionExpression': return node.expression ? node.body : undefined;
    default: return undefined;
  }
}

function resultPolicy(node: AnyNode, head: AnyNode): TracedStatement['showsResult'] {
  const isAssignment = head.type === 'AssignmentExpression';
  const value = isAssignment && head.operator === '=' ? head.right : head;
  if (childNodes(value).length === 0 && value.type !== 'Identifier') return 'never';
  if (node.type === 'VariableDeclarator' && node.id.type === 'ObjectPattern') return 'never';
  if (node.type === 'ReturnStatement' && head.type === 'CallExpression') return 'if any';
  return isAssignment || !/^(?:Expression|Arrow)/.test(node.type) ? 'always' : 'if any';
}

function ownNodes(head: AnyNode): readonly AnyNode[] {
  return nodesIn(head, inner => !isFunction(inner));
}

function readFields(head: AnyNode): readonly string[] {
  const isPlainWrite = head.type === 'AssignmentExpression' && head.operator === '=';
  return nodesIn(isPlainWrite ? head.right : head, ({type}) => type !== 'BlockStatement')
    .flatMap(fieldName);
}

/** Storing a new record sets all its fields. */
function changedFields(head: AnyNode): readonly string[] {
  const parts = ownNodes(head);
  const places = parts.flatMap(changedPlace);
  const keys = places.length === 0 ? []
    : parts.flatMap(one => (one.type === 'Property' ? [mainName(one.key)] : []));
  return [...places.flatMap(fieldName), ...keys];
}

function assignedLabel(node: AnyNode): string | undefined {
  if (node.type === 'AssignmentExpression') return labelOf(node.left);
  return node.type === 'UpdateExpression' ? labelOf(node.argument) : undefined;
}

function fieldName(node: AnyNode): readonly string[] {
  if (node.type !== 'MemberExpression') return [];
  if (node.computed) return fieldName(node.object);
  return [isOwnMember(node) ? `this.${mainName(node)}` : mainName(node)];
}

function calledMethod(node: AnyNode): string {
  return node.type === 'CallExpression' && node.callee.type === 'MemberExpression'
    ? mainName(node.callee) : '';
}

function changedPlace(node: AnyNode): readonly AnyNode[] {
  if (node.type === 'AssignmentExpression') return [node.left];
  if (node.type === 'UpdateExpression') return [node.argument];
  if (node.type === 'UnaryExpression') return node.operator === 'delete' ? [node.argument] : [];
  return node.type === 'CallExpression' && node.callee.type === 'MemberExpression' &&
    CHANGING_METHOD.test(calledMethod(node)) ? [node.callee.object] : [];
}

/** The source stands beside a label, so a label may be shorter. */
function labelOf(node: AnyNode): string {
  switch (node.type) {
    case 'Identifier': return node.name;
    case 'ThisExpression': return 'this';
    case 'UpdateExpression': return node.prefix ? node.operator + labelOf(node.argument) : '…';
    case 'ChainExpression': return labelOf(node.expression);
    // The compiler writes a call of an imported function as `(0, module_1.f)()`.
    case 'SequenceExpression': return labelOf(node.expressions.at(-1)!);
    case 'CallExpression': {
      // It matters which clock was read.
      const name = labelOf(node.callee).replace(/^.*\.(?!now$)/, '');
      return `${name}(${node.arguments.length > 0 ? '…' : ''})`;
    }
    case 'MemberExpression': {
      const owner = labelOf(node.object).replace(GIVEN_OWNER, '');
      if (node.computed) {
        const key = node.property.type === 'Literal' ? node.property.raw : labelOf(node.property);
        return `${owner}[${key}]`;
      }
      return /^(?:exports|\w+_\d+)$/.test(owner) ? mainName(node)
        : `${owner}${node.optional ? '?.' : '.'}${mainName(node)}`;
    }
    default: return '…';
  }
}
