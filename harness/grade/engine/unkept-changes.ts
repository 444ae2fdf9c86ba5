/**
 * Finds changes to a student's file that a stand-in drops without an error.
 *
 * No run shows whether her code needs them, so staff check her failures on that stand-in.
 * Read next: stand-in-subject.ts, for the additions that a stand-in keeps;
 * gradebook/points/supplied-work.ts.
 */
import type TypeScript from 'typescript';
import {findInSource} from '../../host/loading/parsed-source';
import type {Parser} from '../../host/loading/parsed-source';
import {readKitFile} from '../../parts/kit-files';

type ParameterKind = 'required' | 'optional' | 'rest';

interface Outline {
  readonly functions: readonly {
    /** A method has a name such as 'RaftLog.termAt'. A constructor's is 'RaftLog.'. */
    readonly name: string;
    readonly parameters: readonly ParameterKind[];
    readonly isPublic: boolean;
  }[];
  readonly exportedClasses: readonly string[];
  /** These extend a class of another file, or this file makes instances of them. */
  readonly tangledClasses: readonly string[];
}

export function hasUnkeptChange(file: string, text: string): boolean {
  const own = findInSource(text, OutlineFinder);
  const given = findInSource(readKitFile(`reference/${file}`), OutlineFinder);
  if (own === null || given === null) return false;
  const plainClasses = given.exportedClasses.filter(name => !given.tangledClasses.includes(name));
  if (own.tangledClasses.some(name => plainClasses.includes(name))) return true;
  const givenByName = new Map<string, readonly ParameterKind[]>();
  for (const name of given.exportedClasses) givenByName.set(`${name}.`, []);
  for (const {name, parameters, isPublic} of given.functions) {
    if (isPublic) givenByName.set(name, parameters);
  }
  return own.functions
    .some(({name, parameters}) => allowsMoreCalls(parameters, givenByName.get(name) ?? parameters));
}

function allowsMoreCalls(own: readonly ParameterKind[], given: readonly ParameterKind[]): boolean {
  if (own.length > given.length) return true;
  return own.some((kind, position) => kind !== 'required' && kind !== given[position]);
}

function parameterKind(parameter: TypeScript.ParameterDeclaration): ParameterKind {
  if (parameter.dotDotDotToken !== undefined) return 'rest';
  return (parameter.initializer ?? parameter.questionToken) === undefined ? 'required' : 'optional';
}

class OutlineFinder {
  /** The grader has the whole package. */
  private readonly ts: typeof TypeScript;

  constructor(parser: Parser, private readonly nodes: readonly TypeScript.Node[]) {
    this.ts = parser as typeof TypeScript;
  }

  find(): Outline {
    const {ts, nodes} = this;
    const classes = nodes.filter(ts.isClassDeclaration);
    const functions = nodes.filter(ts.isFunctionLike).map(node => {
      const {parent} = node;
      const isAssigned = ts.isVariableDeclaration(parent) || ts.isPropertyDeclaration(parent);
      const named = isAssigned ? parent : node;
      const parameters = node.parameters.map(parameterKind);
      return {name: this.fullName(named), parameters, isPublic: this.isPublic(named)};
    });
    return {
      functions,
      exportedClasses: classes.filter(node => this.isPublic(node)).map(node => this.fullName(node)),
      tangledClasses: classes.filter(node => this.isTangled(node)).map(node => this.fullName(node)),
    };
  }

  private isPublic(node: TypeScript.Declaration): boolean {
    const {ts} = this;
    const flags = ts.getCombinedModifierFlags(node);
    if (!ts.isClassDeclaration(node.parent)) return (flags & ts.ModifierFlags.Export) !== 0;
    return this.isPublic(node.parent) && (flags & ts.ModifierFlags.Private) === 0;
  }

  private fullName({name, parent}: TypeScript.NamedDeclaration): string {
    const owner = this.ts.isClassDeclaration(parent) ? `${this.fullName(parent)}.` : '';
    return owner + (name?.getText() ?? '');
  }

  private isTangled({name, heritageClauses}: TypeScript.ClassDeclaration): boolean {
    const {ts, nodes} = this;
    const clause = heritageClauses?.find(({token}) => token === ts.SyntaxKind.ExtendsKeyword);
    const base = clause?.types[0]?.expression.getText();
    const isBaseHere = nodes.some(node => ts.isClassDeclaration(node) && node.name?.text === base);
    if (base !== undefined && !isBaseHere) return true;
    return nodes.filter(ts.isNewExpression)
      .some(({expression}) => expression.getText() === name?.text);
  }
}
