/**
 * Lists the small edits that might repair a function: another operator or name, or an `await`.
 *
 * Promises: edits come from the student's own code and from JavaScript, never from the reference.
 * None switches code off or shifts a number, because that often makes up for a mistake elsewhere.
 * Read next: probes.ts, which knows the kind of each value; repair-search.ts.
 */
import type {
  AnyNode, BinaryExpression, CallExpression, Identifier, LogicalExpression, MemberExpression,
} from 'acorn';
import {isFunction, mainName, nodesIn} from '../../../host/loading/function-facts';
import type {ParsedFile, TextEdit} from '../code/parsed-file';
import type {Kinds, Probes} from './probes';

export interface Edit extends TextEdit {
  readonly line: number;
  readonly kind: 'operator' | 'name';
}

const OTHER_OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='], '<=': ['<', '>'], '>': ['>=', '<='], '>=': ['>', '<'],
  '===': ['!=='], '!==': ['==='], '+': ['-'], '-': ['+'], '||': ['??', '&&'], '&&': ['||'],
};
const PLAIN_KINDS: readonly (string | undefined)[] = ['number', 'string', 'boolean', undefined];

export function listEdits(top: AnyNode, file: ParsedFile, probes: Probes): readonly Edit[] {
  const list = new EditList(top, file, probes);
  // The text of an error fails no test.
  for (const node of new Set(nodesIn(top, ({type}) => type !== 'ThrowStatement'))) {
    if (!probes.ranInAll(node)) continue;
    list.editSyntax(node);
    list.addAwait(node);
  }
  return list.edits;
}

class EditList {
  readonly edits: Edit[] = [];

  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes,
  ) {}

  editSyntax(node: AnyNode): void {
    switch (node.type) {
      case 'BinaryExpression': case 'LogicalExpression': return this.editOperation(node);
      case 'CallExpression': return this.editCall(node);
      case 'Identifier': return this.replaceVariable(node);
      case 'MemberExpression': return this.replaceField(node);
      default:
    }
  }

  addAwait(node: AnyNode): void {
    const isPromise = this.probes.kindsOf(node).has('Promise');
    const mayAwait = this.file.pathTo(node).find(isFunction)?.async === true;
    if (isPromise && mayAwait && this.file.parentOf(node).type !== 'AwaitExpression') {
      this.add(node, `(await ${this.file.source(node)})`);
    }
  }

  private editOperation(node: BinaryExpression | LogicalExpression): void {
    const left = `(${this.file.source(node.left)})`;
    const right = `(${this.file.source(node.right)})`;
    const isTruthValue = this.probes.kindsOf(node).has('boolean');
    for (const operator of OTHER_OPERATORS[node.operator] ?? []) {
      if (operator !== '??' || !isTruthValue) this.add(node, `(${left} ${operator} ${right})`);
    }
  }

  private editCall({callee, arguments: given}: CallExpression): void {
    const {file, probes} = this;
    if (file.source(callee) === 'Math.min') this.add(callee, 'Math.max');
    if (file.source(callee) === 'Math.max') this.add(callee, 'Math.min');
    for (const [position, second] of given.slice(1).entries()) {
      const first = given[position]!;
      if (!mayBeAlike(probes.kindsOf(first), probes.kindsOf(second))) continue;
      this.add({...first, end: second.end}, `${file.source(second)}, ${file.source(first)}`);
    }
  }

  private replaceVariable(node: Identifier): void {
    const locals = this.file.localsAt(node);
    if (!locals.includes(node.name)) return;
    const parent = this.file.parentOf(node);
    const kinds = this.probes.kindsOf(node);
    const isAskedForField = parent.type === 'MemberExpression' && !parent.computed;
    for (const name of locals.filter(local => local !== node.name)) {
      const uses = nodesIn(this.top).filter(use => use.type === 'Identifier' && use.name === name);
      const fields = uses.flatMap(use => [...this.probes.fieldsOf(use).keys()]);
      if (isAskedForField && fields.length > 0 && !fields.includes(mainName(parent))) continue;
      const otherKinds = new Set(uses.flatMap(use => [...this.probes.kindsOf(use)]));
      if (mayBeAlike(kinds, otherKinds)) this.add(node, name, 'name');
    }
  }

  private replaceField({object, property, computed}: MemberExpression): void {
    const kindsByField = this.probes.fieldsOf(object);
    const ownKind = kindsByField.get(mainName(property));
    if (computed || !PLAIN_KINDS.includes(ownKind)) return;
    for (const [name, kind] of kindsByField) {
      if (name === mainName(property) || !PLAIN_KINDS.includes(kind)) continue;
      const mayFit = kind === ownKind || kind === undefined || ownKind === undefined;
      if (mayFit) this.add(property, name, 'name');
    }
  }

  private add(node: AnyNode, code: string, kind: Edit['kind'] = 'operator'): void {
    const line = this.file.lineOf(node);
    if (line === undefined) return;
    const text = `${this.file.keyBefore(node)} ${code}`;
    this.edits.push({at: node.start, until: node.end, text, line, kind});
  }
}

/** A value of which nothing is known may be of any kind. */
export function mayBeAlike(kinds: Kinds, others: Kinds): boolean {
  return kinds.size === 0 || others.size === 0 || [...kinds].some(kind => others.has(kind));
}
