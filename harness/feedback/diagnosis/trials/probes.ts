/**
 * Notes the kind of value that each expression of a function has while failed tests run.
 *
 * Compiled code has no types. These kinds stand in for them, so that a number is only ever replaced
 * by a number.
 * Read next: function-edits.ts.
 */
import type {AnyNode} from 'acorn';
import {childNodes, mainName} from '../../../host/loading/function-facts';
import type {Probe} from '../../../host/instrumenter/insertion';
import {aroundValue} from '../../../host/instrumenter/probe-places';
import {MARKS} from '../../../host/reach';
import type {EditedFile, ParsedFile} from '../code/parsed-file';

/** 'number', 'Array' or 'Promise', for example. `null` and `undefined` have no kind. */
export type Kinds = ReadonlySet<string>;

interface SeenValues {
  readonly kinds: Set<string>;
  /** The kinds of the value's fields, if the code reads one of them. */
  readonly fields: Map<string, string | undefined> | undefined;
  visits: number;
}

const PROBED =
  /^(?:Identifier|(?:This|Member|Call|Binary|Chain|Logical|Update|Assignment)Expression)$/;
/** Each child of these nodes that is an expression is a value. */
const TAKES_VALUES = new RegExp('^(?:(?:Binary|Logical|Conditional|Await|Array)Expression|' +
  '(?:Return|If|While|Switch|Expression)Statement|SpreadElement)$');
/** An object with more fields is a table, and its keys are data. */
const FIELDS_MAX = 40;

export class Probes {
  private readonly probesByNode = new Map<AnyNode, SeenValues>();
  private readonly nodes: AnyNode[] = [];
  private readonly probes: Probe[] = [];
  private readonly ranByFailure: ReadonlySet<AnyNode>[] = [];
  private ran = new Set<AnyNode>();
  /** Reading a field may call a getter that has probes of its own. */
  private isReading = false;

  constructor(private readonly file: ParsedFile, functions: readonly AnyNode[]) {
    for (const node of functions) this.visit(node);
  }

  get probedFile(): EditedFile {
    return this.file.instrumented(this.probes);
  }

  get failures(): number {
    return this.ranByFailure.length;
  }

  /** The probed file calls this with each value. */
  readonly see = (number: number, value: unknown): unknown => {
    if (!this.isReading) this.note(this.nodes[number]!, value);
    return value;
  };

  endRun({hasFailed}: {readonly hasFailed: boolean}): void {
    if (hasFailed) this.ranByFailure.push(this.ran);
    this.ran = new Set();
  }

  /** A mistake can only be in code that all failures have run. */
  ranInAll(node: AnyNode): boolean {
    return this.ranByFailure.every(ran => ran.has(node)) && isValue(node, this.file) ||
      childNodes(node).some(child => this.ranInAll(child));
  }

  kindsOf(node: AnyNode): Kinds {
    return this.probesByNode.get(node)?.kinds ?? new Set();
  }

  fieldsOf(node: AnyNode): ReadonlyMap<string, string | undefined> {
    return this.probesByNode.get(node)?.fields ?? new Map();
  }

  private visit(node: AnyNode): void {
    const {file} = this;
    if (isValue(node, file)) {
      const number = this.nodes.push(node) - 1;
      this.probes.push(aroundValue(node, `${file.keyBefore(node)} ${MARKS}.see(${number},`));
    }
    const isShort = node.type === 'Property' && node.shorthand;
    for (const child of isShort ? [node.value] : childNodes(node)) this.visit(child);
  }

  private note(node: AnyNode, value: unknown): void {
    const parent = this.file.parentOf(node);
    const hasField = parent.type === 'MemberExpression' && !parent.computed;
    const probe = this.probesByNode.get(node) ?? {
      kinds: new Set(), fields: hasField ? new Map() : undefined, visits: 0,
    };
    this.probesByNode.set(node, probe);
    this.ran.add(node);
    // Visits 1, 2, 4, 8 and so on are enough.
    if (!Number.isInteger(Math.log2(++probe.visits))) return;
    const kind = kindOf(value);
    if (kind !== undefined) probe.kinds.add(kind);
    if (kind === 'Object' && probe.fields !== undefined) this.readFields(value, probe.fields);
  }

  private readFields(value: unknown, fields: Map<string, string | undefined>): void {
    this.isReading = true;
    for (const name of fieldNames(value).filter(one => /^[a-z_]\w*$/i.test(one))) {
      try {
        fields.set(name, kindOf((value as Record<string, unknown>)[name]) ?? fields.get(name));
      } catch {
        // A getter that throws is no replacement for anything.
      }
    }
    this.isReading = false;
  }
}

function kindOf(value: unknown): string | undefined {
  if (value === null || value === undefined) return undefined;
  return typeof value === 'object'
    ? Object.prototype.toString.call(value).slice('[object '.length, -1) : typeof value;
}

/** Getters are on the prototypes. */
function fieldNames(value: unknown): readonly string[] {
  const prototype: unknown = Object.getPrototypeOf(value);
  const own = Object.getOwnPropertyNames(value).slice(0, FIELDS_MAX);
  return prototype === null ? [] : [...own, ...fieldNames(prototype)];
}

/** Whether a call can be put around a node without changing what the code does. */
export function isValue(node: AnyNode, file: ParsedFile): boolean {
  if (!PROBED.test(node.type) || mainName(node) === 'undefined' || isInChain(node)) return false;
  if (isConstructed(node, file)) return false;
  const parent = file.parentOf(node);
  switch (parent.type) {
    case 'MemberExpression': return parent.object === node || parent.computed;
    case 'CallExpression': case 'NewExpression': return parent.callee !== node;
    case 'Property':
      return parent.value === node && file.parentOf(parent).type === 'ObjectExpression';
    case 'AssignmentExpression': case 'ForOfStatement': return parent.right === node;
    case 'VariableDeclarator': return parent.init === node;
    case 'UnaryExpression': return !['typeof', 'delete'].includes(parent.operator);
    case 'ArrowFunctionExpression': return parent.body === node;
    default: return TAKES_VALUES.test(parent.type);
  }
}

/** In `new a.B()`, a call around `a` would itself be constructed. */
function isConstructed(node: AnyNode, file: ParsedFile): boolean {
  const parent = file.parentOf(node);
  return parent.type === 'NewExpression' ? parent.callee === node
    : parent.type === 'MemberExpression' && parent.object === node && isConstructed(parent, file);
}

/** In `a?.b.c`, the part `a?.b` cannot stand alone. */
function isInChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || isInChain(node.object);
  return node.type === 'CallExpression' && (node.optional || isInChain(node.callee));
}
