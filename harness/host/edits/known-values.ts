/**
 * The variables and fields that a function can use, with the kinds that the probes saw in them.
 *
 * Promises: it knows no types, so variables are matched by name.
 * Read next: probes.ts.
 */
import type {AnyNode} from 'acorn';
import {isOwnMember, mainName, nodesIn} from '../function-facts';
import type {ParsedFile} from './parsed-file';
import type {Kinds, Probes} from './probes';

export interface KnownValue {
  /** 'chunk' or 'this.waiting'. */
  readonly text: string;
  readonly kinds: Kinds;
  /** Whether it was ever null or undefined. */
  readonly wasMissing: boolean;
}

export class KnownValues {
  readonly kindsByField = new Map<string, string | undefined>();
  private readonly fields: readonly KnownValue[];

  constructor(
    private readonly top: AnyNode, private readonly file: ParsedFile,
    private readonly probes: Probes,
  ) {
    const members = file.classAround(top);
    const seen = members?.nodes.filter(({type}) => type === 'ThisExpression')
      .flatMap(node => [...probes.fieldsOf(node)]) ?? [];
    for (const [name, kind] of seen) if (kind !== undefined) this.kindsByField.set(name, kind);
    this.fields = members?.fields.map(name => {
      const kind = this.kindsByField.get(name);
      const uses = members.nodes.filter(node => isOwnMember(node) && mainName(node) === name);
      return {
        text: `this.${name}`, kinds: new Set(kind === undefined ? [] : [kind]),
        wasMissing: members.startsMissing(name) || uses.some(node => probes.wasMissing(node)),
      };
    }) ?? [];
  }

  /** Lists the local variables that can be read at a node, and the fields. */
  at(node: AnyNode): readonly KnownValue[] {
    const locals = this.file.localsAt(node).map(name => ({
      text: name, kinds: this.kindsOfLocal(name),
      wasMissing: this.valuesOfLocal(name).some(value => this.probes.wasMissing(value)),
    }));
    return [...locals, ...this.fields];
  }

  /** @param within the function that has the variable. */
  kindsOfLocal(name: string, within = this.top): Kinds {
    return new Set(this.valuesOfLocal(name, within).flatMap(one => [...this.probes.kindsOf(one)]));
  }

  /** The kinds of the fields of a local variable's objects. Empty if the code reads no field. */
  fieldsOfLocal(name: string): ReadonlyMap<string, string | undefined> {
    return new Map(this.valuesOfLocal(name).flatMap(one => [...this.probes.fieldsOf(one)]));
  }

  private valuesOfLocal(name: string, within = this.top): readonly AnyNode[] {
    return nodesIn(within).filter(one => one.type === 'Identifier' && one.name === name)
      .map(one => {
        const parent = this.file.parentOf(one);
        return parent.type === 'VariableDeclarator' && parent.id === one ? parent.init ?? one : one;
      });
  }
}

export function mayBeAlike(one: Kinds, other: Kinds): boolean {
  return one.size === 0 || other.size === 0 || [...one].some(kind => other.has(kind));
}

export function withVariableRenamed(text: string, name: string, other: string): string {
  return text.replace(variablePattern(name), () => other);
}

export function usesVariable(text: string, name: string): boolean {
  return variablePattern(name).test(text.replaceAll('...', ''));
}

function variablePattern(name: string): RegExp {
  return new RegExp(`(?<![.\\w$])${name.replaceAll('$', '\\$')}(?![\\w$])`, 'g');
}
