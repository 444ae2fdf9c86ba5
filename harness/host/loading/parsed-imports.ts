/**
 * Finds the imports of a student's file with TypeScript's parser.
 *
 * Promises: comments, strings and the student's own functions named `require` import nothing.
 * Read next: scenario/own-imports.ts, which follows the imports from file to file.
 */
import type TypeScript from 'typescript';
import {findInSource} from './parsed-source';
import type {Parser} from './parsed-source';

export interface ParsedImport {
  /** For example '#solution/tools' or './types'. */
  readonly specifier: string;
  readonly isTypeOnly: boolean;
  /** The imported values. If this is undefined, the importer may use any export. */
  readonly names?: readonly string[] | undefined;
}

export interface ParsedImports {
  readonly imports: readonly ParsedImport[];
  /** True if the file computes the name of a module, or is nested too deeply to be parsed. */
  readonly mayImportAnything: boolean;
}

type Node = TypeScript.Node;

export function parseImports(text: string): ParsedImports {
  return findInSource(text, ImportFinder) ?? {imports: [], mayImportAnything: true};
}

class ImportFinder {
  private readonly identifiersByName = new Map<string, Node[]>();
  private readonly namespaces = new Set<string>();

  constructor(private readonly ts: Parser, private readonly nodes: readonly Node[]) {
    for (const node of nodes.filter(ts.isIdentifier)) {
      const identifiers = this.identifiersByName.get(node.text) ?? [];
      identifiers.push(node);
      this.identifiersByName.set(node.text, identifiers);
    }
  }

  find(): ParsedImports {
    const {ts} = this;
    const imports = this.nodes.flatMap(node => this.declaredImport(node) ?? []);
    const keywords = this.nodes.filter(node => node.kind === ts.SyntaxKind.ImportKeyword);
    let mayImportAnything = false;
    for (const loader of [...this.usesOfRequire(), ...keywords]) {
      const {parent} = loader;
      const isCalled = ts.isCallExpression(parent) && parent.expression === loader;
      const imported = isCalled ? this.importFrom(parent.arguments[0], false) : undefined;
      if (imported === undefined) mayImportAnything = true;
      else imports.push(imported);
    }
    return {imports, mayImportAnything};
  }

  private declaredImport(node: Node): ParsedImport | undefined {
    const {ts} = this;
    if (ts.isImportDeclaration(node)) {
      const clause = node.importClause;
      const isTypeOnly = clause?.phaseModifier === ts.SyntaxKind.TypeKeyword;
      return this.importFrom(node.moduleSpecifier, isTypeOnly, this.namesInClause(clause));
    }
    if (ts.isExportDeclaration(node)) {
      const clause = node.exportClause;
      const names = clause && ts.isNamedExports(clause) ? this.namesInList(clause) : undefined;
      return this.importFrom(node.moduleSpecifier, node.isTypeOnly, names);
    }
    if (ts.isExternalModuleReference(node)) {
      return this.importFrom(node.expression, node.parent.isTypeOnly);
    }
    if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) {
      return this.importFrom(node.argument.literal, true);
    }
    return undefined;
  }

  private importFrom(
    source: Node | undefined, isTypeOnly: boolean, names?: ParsedImport['names'],
  ): ParsedImport | undefined {
    if (source === undefined || !this.ts.isStringLiteralLike(source)) return undefined;
    return {specifier: source.text, isTypeOnly, names};
  }

  private namesInClause(clause: TypeScript.ImportClause | undefined): ParsedImport['names'] {
    const bindings = clause?.namedBindings;
    if (bindings === undefined || clause?.name !== undefined) return undefined;
    if (this.ts.isNamespaceImport(bindings)) return this.usedMembers(bindings.name.text);
    return this.namesInList(bindings);
  }

  private namesInList({elements}: TypeScript.NamedImportsOrExports): readonly string[] {
    const values = elements.filter(({isTypeOnly}) => !isTypeOnly);
    return values.map(({propertyName, name}) => (propertyName ?? name).text);
  }

  /** Returns undefined if the file uses the namespace as a whole, or has declared it before. */
  private usedMembers(namespace: string): ParsedImport['names'] {
    if (this.namespaces.has(namespace)) return undefined;
    this.namespaces.add(namespace);
    const members = new Set<string>();
    for (const {parent} of this.usesOfVariable(namespace)) {
      if (this.ts.isPropertyAccessExpression(parent)) members.add(parent.name.text);
      else if (this.ts.isQualifiedName(parent)) members.add(parent.right.text);
      else return undefined;
    }
    return [...members];
  }

  /** `typeof require` and `require.main` load nothing. */
  private usesOfRequire(): readonly Node[] {
    const {ts} = this;
    return this.usesOfVariable('require').filter(({parent}) => {
      if (ts.isPropertyAccessExpression(parent)) return parent.name.text !== 'main';
      return !ts.isTypeOfExpression(parent);
    });
  }

  /** Leaves out properties with this name, and the student's own variables that shadow it. */
  private usesOfVariable(name: string): readonly Node[] {
    const identifiers = this.identifiersByName.get(name) ?? [];
    const declarations = identifiers.filter(node => this.isDeclaredName(node));
    const shadowed = new Set(declarations.map(node => this.scopeAround(node.parent)));
    for (const node of shadowed) this.ts.forEachChild(node, child => void shadowed.add(child));
    return identifiers.filter(node => this.isValue(node) && !shadowed.has(node));
  }

  private isDeclaredName(identifier: Node): boolean {
    const {ts} = this;
    const {parent} = identifier;
    const isDeclaration = ts.isVariableDeclaration(parent) || ts.isFunctionDeclaration(parent) ||
      ts.isParameter(parent) || ts.isBindingElement(parent) || ts.isImportSpecifier(parent) ||
      ts.isImportClause(parent);
    if (!isDeclaration || parent.name !== identifier) return false;
    // `declare const require` describes the real one.
    return (ts.getCombinedModifierFlags(parent) & ts.ModifierFlags.Ambient) === 0;
  }

  private scopeAround({parent}: Node): Node {
    const {ts} = this;
    const {CaseBlock, CatchClause, ForInStatement, ForOfStatement, ForStatement, ModuleBlock} =
      ts.SyntaxKind;
    const otherScopes =
      [CaseBlock, CatchClause, ForInStatement, ForOfStatement, ForStatement, ModuleBlock];
    const isScope = ts.isSourceFile(parent) || ts.isBlock(parent) || ts.isFunctionLike(parent) ||
      otherScopes.includes(parent.kind);
    return isScope ? parent : this.scopeAround(parent);
  }

  private isValue(identifier: Node): boolean {
    const {ts} = this;
    const {parent} = identifier;
    if (ts.isShorthandPropertyAssignment(parent)) return true;
    if (ts.isExportSpecifier(parent)) {
      const isLocal = parent.parent.parent.moduleSpecifier === undefined;
      return isLocal && (parent.propertyName ?? parent.name) === identifier;
    }
    if (ts.isTypeQueryNode(parent)) return false;
    if (ts.isQualifiedName(parent)) {
      return parent.left === identifier && parent.parent.kind !== ts.SyntaxKind.TypeReference;
    }
    const namingFields = ['name', 'propertyName', 'label'];
    return !namingFields.some(field => Reflect.get(parent, field) === identifier);
  }
}
