/**
 * Lists the small edits that might repair a function, such as `<=` for `<` or another variable.
 *
 * Promises: edits come from the student's own code and from JavaScript, never from the reference.
 * Read next: scenario/repair/repair-search.ts, which tries them.
 */
import type {AnyNode, BinaryExpression, CallExpression, LogicalExpression} from 'acorn';
import {isFunction, mainName, nodesIn} from '../function-facts';
import type {TextEdit} from '../watched-code';
import type {ParsedFile} from './parsed-file';
import type {Kinds, Probes} from './probes';

/** statement-ideas.ts lists the edits of the first kind and of the last. */
export const EDIT_KINDS = ['loose end', 'exchange', 'adjustment', 'removal', 'insertion'] as const;

export interface Edit extends TextEdit {
  readonly line: number | undefined;
  readonly kind: (typeof EDIT_KINDS)[number];
  /** How likely it is, compared with the function's other edits of its kind. */
  readonly weight: number;
}

export function isInsertion(kind: Edit['kind']): boolean {
  return kind === 'loose end' || kind === 'insertion';
}

const OTHER_OPERATORS: Readonly<Record<string, readonly string[]>> = {
  '<': ['<=', '>='], '<=': ['<', '>'], '>': ['>=', '<='], '>=': ['>', '<'],
  '===': ['!=='], '!==': ['==='], '+': ['-'], '-': ['+'], '||': ['??', '&&'], '&&': ['||'],
};
/** A name has many alternatives and an operator has few, so each of these is more likely. */
const OPERATOR_WEIGHT = 2;
const PLAIN_KINDS: readonly (string | undefined)[] = ['number', 'string', 'boolean', undefined];
/** A value in these nodes is kept or handed on, so it may need to be a copy. */
const KEEPS_VALUE = /^(?:AssignmentExpression|ReturnStatement|Property|VariableDeclarator)$/;

export class FunctionEdits {
  readonly all: Edit[] = [];
  private readonly nodes: readonly AnyNode[];

  constructor(top: AnyNode, private readonly file: ParsedFile, private readonly probes: Probes) {
    // The text of an error fails no test.
    this.nodes = [...new Set(nodesIn(top, ({type}) => type !== 'ThrowStatement'))];
    for (const node of this.nodes.filter(one => probes.ranInAll(one))) {
      this.editSyntax(node);
      this.editValue(node);
    }
  }

  private editSyntax(node: AnyNode): void {
    switch (node.type) {
      case 'BinaryExpression': case 'LogicalExpression': return this.editOperation(node);
      case 'CallExpression': return this.editCall(node);
      case 'Identifier': return this.replaceVariable(node, node);
      case 'UpdateExpression': return this.replaceVariable(node.argument, node);
      case 'AssignmentExpression': return this.replaceVariable(node.left, node);
      case 'MemberExpression':
        return node.computed ? undefined : this.replaceField(node.object, node.property);
      case 'ExpressionStatement': return this.add(node, ';', 'removal');
      case 'IfStatement': case 'ConditionalExpression':
        if (node.alternate == null) this.add(node.test, 'false', 'removal');
        return this.add(node.test, `!(${this.file.source(node.test)})`, 'removal');
      default:
    }
  }

  private editValue(node: AnyNode): void {
    const [kinds, text] = [this.probes.kindsOf(node), this.file.source(node)];
    const parent = this.file.parentOf(node);
    if (node.type === 'ThisExpression') return;
    // A whole sum is moved by one instead of its operands, and a comparison gets another operator.
    const isOperand = parent.type === 'BinaryExpression' && /[-+<>]/.test(parent.operator);
    if (kinds.has('number') && !isOperand && parent.type !== 'ExpressionStatement') {
      for (const sign of '+-') this.add(node, `((${text}) ${sign} 1)`, 'adjustment');
    }
    if (/^(?:Identifier|MemberExpression)$/.test(node.type) && KEEPS_VALUE.test(parent.type)) {
      if (kinds.has('Array')) this.add(node, `[...${text}]`, 'adjustment');
      if (kinds.has('Object')) this.add(node, `({...${text}})`, 'adjustment');
    }
    const isInAsync = this.file.pathTo(node).find(isFunction)?.async === true;
    if (kinds.has('Promise') && isInAsync && parent.type !== 'AwaitExpression') {
      this.add(node, `(await ${text})`);
    }
  }

  private editOperation(node: BinaryExpression | LogicalExpression): void {
    const [left, right] = [node.left, node.right].map(side => `(${this.file.source(side)})`);
    for (const operator of OTHER_OPERATORS[node.operator] ?? []) {
      this.add(node, `(${left} ${operator} ${right})`, 'exchange', OPERATOR_WEIGHT);
    }
    if (/^[-+]$/.test(node.operator)) this.add(node, left!, 'adjustment');
    if (!/^(?:&&|\|\|)$/.test(node.operator)) return;
    for (const side of [left!, right!]) this.add(node, side, 'removal');
  }

  private editCall({callee, arguments: given}: CallExpression): void {
    const {file, probes} = this;
    if (callee.type === 'MemberExpression' && /^Math\.(?:min|max)$/.test(file.source(callee))) {
      this.add(callee.property, mainName(callee) === 'min' ? 'max' : 'min');
    }
    for (const [n, second] of given.slice(1).entries()) {
      const first = given[n]!;
      if (!mayBeAlike(probes.kindsOf(first), probes.kindsOf(second))) continue;
      this.add({...first, end: second.end}, `${file.source(second)}, ${file.source(first)}`);
    }
  }

  /** @param value the expression that has the variable's value. A target has none of its own. */
  private replaceVariable(node: AnyNode, value: AnyNode): void {
    const {file, probes} = this;
    const locals = file.localsAt(node);
    if (node.type !== 'Identifier' || !locals.includes(node.name)) return;
    for (const name of locals.filter(one => one !== node.name)) {
      const kinds = this.nodes.filter(one => one.type === 'Identifier' && one.name === name)
        .flatMap(one => [...probes.kindsOf(one)]);
      if (mayBeAlike(probes.kindsOf(value), new Set(kinds))) this.add(node, name);
    }
  }

  private replaceField(object: AnyNode, field: AnyNode): void {
    const fields = this.probes.fieldsOf(object);
    const own = fields.get(mainName(field));
    if (!PLAIN_KINDS.includes(own)) return;
    for (const [name, kind] of fields) {
      const isAlike = PLAIN_KINDS.includes(kind) && (kind ?? own) === (own ?? kind);
      if (isAlike && name !== mainName(field)) this.add(field, name);
    }
  }

  private add(node: AnyNode, text: string, kind: Edit['kind'] = 'exchange', weight = 1): void {
    this.all.push({
      at: node.start, until: node.end, text: `${this.file.keyBefore(node)} ${text}`, order: 0,
      line: this.file.lineOf(node), kind, weight,
    });
  }
}

export function mayBeAlike(one: Kinds, other: Kinds): boolean {
  return one.size === 0 || other.size === 0 || [...one].some(kind => other.has(kind));
}
