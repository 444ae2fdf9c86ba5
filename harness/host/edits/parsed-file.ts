/**
 * A compiled file of a student's, as a syntax tree that can be edited.
 *
 * Promises: it knows no types, so variables are matched by name.
 * Read next: probes.ts; function-edits.ts.
 */
import type {AnyNode, Function as FunctionNode} from 'acorn';
import fs from 'node:fs';
import {
  childNodes, isFunction, mainName, nameOfTop, nodesIn, variablesIn, wordsInNode,
} from '../function-facts';
import {instrument} from '../instrumenter/insertion';
import type {Probe} from '../instrumenter/insertion';
import {parseCompiled} from '../instrumenter/probe-places';
import type {Patch} from '../module-loader';
import {sourceLines, withoutSourceMap} from '../source-scan';
import {ClassMembers} from './class-members';
import type {LooseEnd} from './class-members';
import {unfilledRecordFields, unreadRecordFields} from './record-fields';

export type EditedFile = Pick<Patch, 'file' | 'code'>;

export interface TextEdit {
  readonly at: number;
  /** The end of the text that it replaces. An insert has none. */
  readonly until?: number;
  readonly text: string;
}

export class ParsedFile {
  private readonly code: string;
  private readonly lineAt: ReturnType<typeof sourceLines>;
  private readonly parents = new Map<AnyNode, AnyNode>();
  readonly nodes: readonly AnyNode[];
  private readonly membersByClass = new Map<AnyNode, ClassMembers>();
  /** Functions that nothing calls, and fields of records that nothing fills or reads. */
  private readonly ownEnds: readonly LooseEnd[];

  constructor(private readonly path: string, private readonly compiled: string) {
    this.code = withoutSourceMap(compiled);
    this.lineAt = sourceLines(compiled);
    this.nodes = nodesIn(parseCompiled(this.code));
    for (const node of this.nodes) {
      for (const child of childNodes(node)) this.parents.set(child, node);
    }
    this.ownEnds = this.findOwnEnds();
  }

  /** The names and strings in its code. */
  get words(): readonly string[] {
    return wordsInNode(this.nodes[0]!);
  }

  functionAt({name, line}: {readonly name: string; readonly line: number}): AnyNode | undefined {
    return this.nodes.find(node => nameOfTop(node) === name && this.lineOf(node) === line);
  }

  hasEmptyBody(place: {readonly name: string; readonly line: number}): boolean {
    const top = this.functionAt(place);
    const block = top && nodesIn(top).find(node => node.type === 'BlockStatement');
    return block?.body.every(({type}) => type === 'EmptyStatement') ?? false;
  }

  linesOfStatement(text: string): readonly number[] {
    return this.nodes.filter(node => node.type.endsWith('Statement') && this.source(node) === text)
      .flatMap(node => this.lineOf(node) ?? []);
  }

  /** The function or method at the top of the file that holds a node. */
  topOf(node: AnyNode): AnyNode {
    return this.pathTo(node).findLast(one => nameOfTop(one) !== '') ?? node;
  }

  get topFunctions(): readonly (AnyNode & FunctionNode)[] {
    return childNodes(this.nodes[0]!).filter(isFunction);
  }

  /** Lists the numbers that have a name at the top of the file, as the code refers to them. */
  get constants(): readonly string[] {
    return [...this.code.matchAll(/^(?:const (\w+)|(exports\.\w+)) = \d/gm)]
      .map(([, own, exported]) => own ?? exported!);
  }

  /** The loose ends of all its classes, and its own. */
  get looseEnds(): readonly LooseEnd[] {
    const bodies = this.nodes.filter(({type}) => type === 'ClassBody');
    return [...bodies.flatMap(body => this.classAround(body)!.looseEnds), ...this.ownEnds];
  }

  /** Lists the loose ends of a function's class, and the file's own. */
  looseEndsAround(top: AnyNode): readonly LooseEnd[] {
    return [...this.classAround(top)?.looseEnds ?? [], ...this.ownEnds];
  }

  /** The line of the .ts file. */
  lineOf({loc}: AnyNode): number | undefined {
    return (loc == null ? null : this.lineAt(loc.start)) ?? undefined;
  }

  lastLineOf({loc}: AnyNode): number | undefined {
    const end = loc && {line: loc.end.line, column: loc.end.column - 1};
    return (end == null ? null : this.lineAt(end)) ?? undefined;
  }

  classAround(node: AnyNode): ClassMembers | undefined {
    const body = this.pathTo(node).find(one => one.type === 'ClassBody');
    if (body === undefined) return undefined;
    if (!this.membersByClass.has(body)) this.membersByClass.set(body, new ClassMembers(body, this));
    return this.membersByClass.get(body);
  }

  /** Compiled code has lost the word, so this reads the student's own line. */
  isPrivate(member: AnyNode): boolean {
    const lines = fs.readFileSync(this.path, 'utf8').split('\n');
    return /^\s*private\b/.test(lines[(this.lineOf(member) ?? 0) - 1] ?? '');
  }

  source({start, end}: Pick<AnyNode, 'start' | 'end'>): string {
    return this.code.slice(start, end);
  }

  parentOf(node: AnyNode): AnyNode {
    return this.parents.get(node) ?? node;
  }

  /** Lists a node and the nodes around it, the innermost first. */
  pathTo(node: AnyNode): readonly AnyNode[] {
    const parent = this.parents.get(node);
    return parent === undefined ? [node] : [node, ...this.pathTo(parent)];
  }

  /** The short property `{a}` needs its key before any other value. */
  keyBefore(node: AnyNode): string {
    const parent = this.parentOf(node);
    return parent.type === 'Property' && parent.shorthand ? `${mainName(node)}:` : '';
  }

  /** Lists the parameters and the local variables that can be read at a place in a node. */
  localsAt(node: AnyNode, at = node.start): readonly string[] {
    const declared = this.pathTo(node).slice(0, -1).flatMap((outer): readonly AnyNode[] => (
      isFunction(outer) ? outer.params : childNodes(outer)
        .flatMap(child => (child.type === 'VariableDeclaration' ? child.declarations : []))
        .filter(({end}) => end <= at).map(({id}) => id)));
    return [...new Set(declared.flatMap(variablesIn).map(mainName))];
  }

  edited({at, until = at, text}: TextEdit): EditedFile {
    return {file: this.path, code: this.code.slice(0, at) + text + this.code.slice(until)};
  }

  instrumented(probes: readonly Probe[]): EditedFile {
    return {file: this.path, code: instrument(this.code, probes)};
  }

  /** Returns the file as it would be after an edit. A shorter text keeps the old line ends. */
  withEdit({at, until = at, text}: TextEdit): ParsedFile {
    const lineEnds = this.code.slice(at, until).split('\n').length - text.split('\n').length;
    const padded = text + '\n'.repeat(Math.max(0, lineEnds));
    const edited = this.compiled.slice(0, at) + padded + this.compiled.slice(until);
    return new ParsedFile(this.path, edited);
  }

  private findOwnEnds(): readonly LooseEnd[] {
    const uncalled = this.topFunctions.map(nameOfTop).filter(name =>
      this.nodes.filter(one => one.type === 'Identifier' && one.name === name).length === 1);
    return [
      ...uncalled.map((name): LooseEnd => ({kind: 'uncalled', name})),
      ...unfilledRecordFields(this)
        .map((name): LooseEnd => ({kind: 'unfilled', name, isOfRecord: true})),
      ...unreadRecordFields(this)
        .map((name): LooseEnd => ({kind: 'unread', name, isOfRecord: true})),
    ];
  }
}
