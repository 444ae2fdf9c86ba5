/**
 * Puts stand-ins into a stage, and finds the members that the student has added to their classes.
 *
 * Promises: her files are only parsed here.
 * Read next: host/loading/added-members.ts, which adds the members inside a box.
 */
import fs from 'node:fs';
import path from 'node:path';
import type TypeScript from 'typescript';
import type {AddedMember} from '../../host/loading/added-members';
import {findInSource} from '../../host/loading/parsed-source';
import type {Parser} from '../../host/loading/parsed-source';
import {readKitFile} from '../../parts/kit-files';
import type {Subject} from '../../scenario/subject';
import type {Stage} from '../sandbox/stage';
import {addBuilds} from './compiled-labs';

interface Member extends Pick<AddedMember, 'className' | 'name' | 'isStatic'> {
  readonly isField: boolean;
  readonly isPrivate: boolean;
  readonly hasInitialValue: boolean;
  /** The names that follow `this.` in its code, and all names that begin with #. */
  readonly uses: readonly string[];
}

/** A class, an interface that merges with it, or an assignment to its prototype. */
interface ClassPiece {
  readonly className: string;
  readonly bases: readonly string[];
  readonly members: readonly Omit<Member, 'className'>[];
}

/** The stage must not be compiled yet. */
export function addStandIns(stage: Stage, own: Subject, files: readonly string[]): Subject {
  const addedMembers: Record<string, readonly AddedMember[]> = {};
  for (const file of files) {
    const ownFile = path.join(own.folder, file);
    if (!fs.existsSync(ownFile)) continue;
    addedMembers[file] = findAddedMembers(file, fs.readFileSync(ownFile, 'utf8'));
  }
  return {...own, standIns: addBuilds(stage, files), addedMembers};
}

function findAddedMembers(file: string, text: string): readonly AddedMember[] {
  const reference = readKitFile(`reference/${file}`);
  const given = readPieces(reference)
    .flatMap(({className, members}) => members.map(member => ({...member, className})))
    .filter(({isPrivate}) => !isPrivate);
  if (given.length === 0) return [];
  const own = readPieces(text);
  const added = [...Map.groupBy(given, ({className}) => className)]
    .flatMap(([className, members]) => compareClasses(listMembers(className, own), members));
  const hasKeptMember = added.some(({needsOwnState}) => !needsOwnState);
  return hasKeptMember ? [...added, ...listRenamed(given, reference)] : added;
}

function compareClasses(own: readonly Member[], given: readonly Member[]): readonly AddedMember[] {
  const givenNames = new Set(given.map(({name}) => name));
  const added = own.filter(({name}) => !givenNames.has(name) && name !== 'constructor');
  const used = new Set(own.flatMap(({uses}) => uses));
  const state = new Set(added
    .filter(({isField, isStatic}) => isField && !isStatic)
    // A field that only other code fills works on a stand-in too.
    .filter(({name, hasInitialValue}) => hasInitialValue || used.has(name))
    .map(({name}) => name));
  const isState = (name: string): boolean => state.has(name) || name.startsWith('#');
  // Overloads and accessors declare one name several times.
  const lost = new Set(added
    .filter(({name, uses}) => [name, ...uses].some(isState))
    .map(({name}) => name));
  return added.map(({className, name, isStatic}) => ({
    className, name, isStatic,
    needsOwnState: lost.has(name),
    refusesWrites: state.has(name) && used.has(name),
  }));
}

function listRenamed(given: readonly Member[], reference: string): readonly AddedMember[] {
  const {listNamesInBuild} = require('../../handout/sealed/private-names') as
    typeof import('../../handout/sealed/private-names');
  const namesInBuild = listNamesInBuild(reference);
  return given.flatMap(({className, name, isStatic}) => {
    const nameInBuild = namesInBuild.get(`${className} ${name}`);
    if (nameInBuild === undefined) return [];
    return {className, name, isStatic, needsOwnState: false, nameInBuild};
  });
}

/** The list includes the members of base classes in the same file. */
function listMembers(className: string, pieces: readonly ClassPiece[]): readonly Member[] {
  const piecesByClass = Map.groupBy(pieces, piece => piece.className);
  const findPieces = (name: string): readonly ClassPiece[] => piecesByClass.get(name) ?? [];
  const family = new Set([className]);
  // The loop also visits the names that it adds.
  for (const name of family) {
    for (const base of findPieces(name).flatMap(({bases}) => bases)) family.add(base);
  }
  return [...family].flatMap(findPieces)
    .flatMap(({members}) => members.map(member => ({...member, className})));
}

function readPieces(text: string): readonly ClassPiece[] {
  return findInSource(text, MemberFinder) ?? [];
}

class MemberFinder {
  /** The grader has the whole package. */
  private readonly ts: typeof TypeScript;

  constructor(parser: Parser, private readonly nodes: readonly TypeScript.Node[]) {
    this.ts = parser as typeof TypeScript;
  }

  find(): readonly ClassPiece[] {
    const {ts} = this;
    const declared = this.nodes
      .filter(node => ts.isClassDeclaration(node) || ts.isInterfaceDeclaration(node))
      .filter(({parent}) => ts.isSourceFile(parent));
    const assigned = this.nodes.filter(ts.isBinaryExpression)
      .filter(({operatorToken}) => operatorToken.kind === ts.SyntaxKind.EqualsToken)
      .map(({left}) => left)
      .filter(ts.isPropertyAccessExpression);
    return [
      ...declared.map(type => this.describeDeclared(type)),
      ...assigned.flatMap(target => this.describeAssigned(target)),
    ];
  }

  private describeDeclared(
    type: TypeScript.ClassDeclaration | TypeScript.InterfaceDeclaration,
  ): ClassPiece {
    const {ts} = this;
    const members = [...type.members];
    const ofConstructor = members.filter(ts.isConstructorDeclaration)
      .flatMap(({parameters}) => parameters)
      .filter(parameter => ts.isParameterPropertyDeclaration(parameter, parameter.parent));
    const clause = type.heritageClauses?.find(({token}) => token === ts.SyntaxKind.ExtendsKeyword);
    return {
      className: type.name?.text ?? '',
      bases: clause?.types.map(({expression}) => expression.getText()) ?? [],
      members: [...members, ...ofConstructor].map(node => this.describe(node)),
    };
  }

  /** Recognizes `RaftLog.prototype.size = …`, also with a cast. */
  private describeAssigned(target: TypeScript.PropertyAccessExpression): readonly ClassPiece[] {
    const {ts} = this;
    let owner: TypeScript.Expression = target.expression;
    while (ts.isParenthesizedExpression(owner) || ts.isAssertionExpression(owner)) {
      owner = owner.expression;
    }
    if (!ts.isPropertyAccessExpression(owner) || owner.name.text !== 'prototype') return [];
    return [{className: owner.expression.getText(), bases: [], members: [this.describe(target)]}];
  }

  private describe(node: TypeScript.NamedDeclaration): Omit<Member, 'className'> {
    const {ts} = this;
    const flags = ts.getCombinedModifierFlags(node);
    const isParameter = ts.isParameter(node);
    const isProperty = ts.isPropertyDeclaration(node);
    return {
      name: node.name?.getText() ?? 'constructor',
      isStatic: (flags & ts.ModifierFlags.Static) !== 0,
      isPrivate: (flags & ts.ModifierFlags.Private) !== 0,
      isField: isParameter || isProperty,
      hasInitialValue: isParameter || (isProperty && node.initializer !== undefined),
      uses: this.listUses(node),
    };
  }

  private listUses(member: TypeScript.Node): readonly string[] {
    const {ts} = this;
    const nodes = [member];
    // The loop also visits the nodes that it adds.
    for (const node of nodes) ts.forEachChild(node, child => void nodes.push(child));
    return nodes.filter(ts.isPropertyAccessExpression)
      .filter(({expression, name}) =>
        expression.kind === ts.SyntaxKind.ThisKeyword || ts.isPrivateIdentifier(name))
      .map(({name}) => name.text);
  }
}
