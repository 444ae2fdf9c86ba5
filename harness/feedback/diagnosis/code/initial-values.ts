/**
 * Looks at the code that sets up a student's object or file: fields, constants and constructors.
 *
 * Promises: variables are matched by name, so in doubt a function counts as using one.
 * Read next: ../fix-first.ts.
 */
import type {AnyNode} from 'acorn';
import {isFunction, mainName, nodesIn, variablesIn} from '../../../host/loading/function-facts';
import type {ParsedFile} from './parsed-file';

/** Whether a function uses a field, or a variable at the top of its file. */
export function usesInitialValue(syntax: AnyNode, file: ParsedFile): boolean {
  const names = new Set(file.nodes.flatMap(node => listInitialized(node, file)).map(mainName));
  return nodesIn(syntax).some(node => names.has(mainName(node)));
}

function listInitialized(node: AnyNode, file: ParsedFile): readonly AnyNode[] {
  if (node.type === 'PropertyDefinition') return holdsData(node.value) ? [node.key] : [];
  if (node.type === 'VariableDeclarator') {
    const isAtTop = file.parentOf(file.parentOf(node)).type === 'Program';
    return isAtTop && holdsData(node.init) ? variablesIn(node.id) : [];
  }
  // The compiler turns an exported constant into an assignment.
  const isExport = node.type === 'AssignmentExpression' &&
    file.source(node.left).startsWith('exports.');
  return isExport && holdsData(node.right) ? [node.left] : [];
}

/** A missing value counts, because leaving it out may be the mistake. */
function holdsData(value: AnyNode | null | undefined): boolean {
  if (value == null) return true;
  const isImport = value.type === 'CallExpression' && mainName(value.callee) === 'require';
  return !isImport && !isFunction(value);
}

/** The compiler adds an assignment for `constructor(readonly a: A)`, in the parameter's line. */
export function isEmptyConstructor(syntax: AnyNode, file: ParsedFile): boolean {
  if (syntax.type !== 'MethodDefinition' || syntax.kind !== 'constructor') return false;
  const {params, body} = syntax.value;
  if (params.some(({type}) => type !== 'Identifier')) return false;
  return body.body.every(statement => params.some(parameter => {
    const name = mainName(parameter);
    return file.source(statement) === `this.${name} = ${name};` &&
      file.lineOf(statement) === file.lineOf(parameter);
  }));
}
