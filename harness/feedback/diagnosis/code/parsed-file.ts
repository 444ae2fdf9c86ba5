/**
 * A compiled file of a student's, as a syntax tree that can be edited.
 *
 * Promises: it knows no types, so variables are matched by name.
 * Read next: ../trials/function-edits.ts.
 */
import type {AnyNode} from 'acorn';
import {
  childNodes, isFunction, mainName, nameOfTop, nodesIn, variablesIn,
} from '../../../host/loading/function-facts';
import {instrument} from '../../../host/instrumenter/insertion';
import type {Probe} from '../../../host/instrumenter/insertion';
import {parseCompiled} from '../../../host/instrumenter/probe-places';
import type {Patch} from '../../../host/loading/module-loader';
import {sourceLines, withoutSourceMap} from '../../../host/loading/source-scan';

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

  constructor(private readonly path: string, private readonly compiled: string) {
    this.code = withoutSourceMap(compiled);
    this.lineAt = sourceLines(compiled);
    this.nodes = nodesIn(parseCompiled(this.code));
    for (const node of this.nodes) {
      for (const child of childNodes(node)) this.parents.set(child, node);
    }
  }

  functionAt({name, line}: {readonly name: string; readonly line: number}): AnyNode | undefined {
    return this.nodes.find(node => nameOfTop(node) === name && this.lineOf(node) === line);
  }

  /** Undefined if the function is not a method. */
  classOf(known: {readonly name: string; readonly line: number}): AnyNode | undefined {
    const syntax = this.functionAt(known);
    return syntax && this.pathTo(syntax).find(({type}) => type === 'ClassBody');
  }

  /** The function or method at the top of the file that holds a node. */
  topOf(node: AnyNode): AnyNode {
    return this.pathTo(node).findLast(one => nameOfTop(one) !== '') ?? node;
  }

  /** The line of the .ts file. */
  lineOf({loc}: AnyNode): number | undefined {
    return (loc == null ? null : this.lineAt(loc.start)) ?? undefined;
  }

  lastLineOf({loc}: AnyNode): number | undefined {
    const end = loc && {line: loc.end.line, column: loc.end.column - 1};
    return (end == null ? null : this.lineAt(end)) ?? undefined;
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

  /** Lists the parameters and the local variables that can be read where a node begins. */
  localsAt(node: AnyNode): readonly string[] {
    const declared = this.pathTo(node).slice(0, -1).flatMap((outer): readonly AnyNode[] => (
      isFunction(outer) ? outer.params : childNodes(outer)
        .flatMap(child => (child.type === 'VariableDeclaration' ? child.declarations : []))
        .filter(({end}) => end <= node.start).map(({id}) => id)));
    return [...new Set(declared.flatMap(variablesIn).map(mainName))];
  }

  edited({at, until = at, text}: TextEdit): EditedFile {
    return {file: this.path, code: this.code.slice(0, at) + text + this.code.slice(until)};
  }

  instrumented(probes: readonly Probe[]): EditedFile {
    return {file: this.path, code: instrument(this.code, probes)};
  }

  /** Returns the file as it would be after an edit. */
  withEdit(edit: TextEdit): ParsedFile {
    return new ParsedFile(this.path, this.editedWithMap(edit).code);
  }

  /** A shorter text keeps the old line ends, so that the source map still gives the lines. */
  editedWithMap({at, until = at, text}: TextEdit): EditedFile {
    const lineEnds = this.code.slice(at, until).split('\n').length - text.split('\n').length;
    const padded = text + '\n'.repeat(Math.max(0, lineEnds));
    const code = this.compiled.slice(0, at) + padded + this.compiled.slice(until);
    return {file: this.path, code};
  }
}
