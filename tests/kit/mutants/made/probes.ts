/**
 * The reference with a probe for each mutant: a piece of code that runs only if the mutant would
 * have done something else there. A scenario that never runs it cannot catch the mutant.
 *
 * Promises: a file with probes does what it does without them. Where that is not sure, since the
 * changed code would do more than compute a value, the probe runs whenever the mutant does.
 * Read next: trial-process.ts, which runs them.
 */
import ts from 'typescript';
import type {Change} from './changes';

/** Calls that change nothing and draw nothing. */
const PURE = new Set([
  'abs', 'at', 'ceil', 'entries', 'entryAt', 'every', 'filter', 'find', 'flat', 'floor', 'get',
  'has', 'includes', 'indexOf', 'isArray', 'isDue', 'isSafeInteger', 'isWaitingFor', 'keys', 'map',
  'max', 'min', 'now', 'positionOf', 'slice', 'some', 'termAt', 'values',
]);

interface Probe {
  readonly n: number;
  /** The mutant's value there; undefined if that may do more. */
  readonly mutated: string | undefined;
}

/** Where a box leaves what has run. Of all that it can reach, this alone is there for all boxes. */
const RAN = 'Buffer[Symbol.for("ran")]';
/** The value there without the change. */
const UNCHANGED = '$unchanged';

/** Notes the numbers of probes that run in this process, as 1 at their places. */
export function noteProbes(count: number): Uint8Array {
  const ran = new Uint8Array(count);
  // A later spec in this process would take a named field for a new function of Node.js.
  Object.assign(Buffer, {[Symbol.for('ran')]: ran});
  return ran;
}

/** @param first number of a probe; each change of the file has the next one. */
export function withProbes(text: string, changes: readonly Change[], first = 0): string {
  const source = ts.createSourceFile('any.ts', text, ts.ScriptTarget.Latest, true);
  const probes = new Map<ts.Node, Probe[]>();
  for (const [n, change] of changes.entries()) {
    const [node, mutated] = placeOf(source, change);
    probes.set(node, [...probes.get(node) ?? [], {n: first + n, mutated}]);
  }
  const write = (node: ts.Node): string => {
    let written = '';
    let position = node.getStart();
    ts.forEachChild(node, child => {
      written += text.slice(position, child.getStart()) + write(child);
      position = child.end;
    });
    written += text.slice(position, node.end);
    const here = probes.get(node) ?? [];
    if (here.length === 0) return written;
    return ts.isStatement(node) ? beforeStatement(node, written, here)
      : around(node, written, here);
  };
  return write(source);
}

/** The expression or statement that does something else, and its value with the change. */
function placeOf(
  source: ts.SourceFile, {from, to, replace}: Change,
): readonly [ts.Node, string | undefined] {
  let node: ts.Node = source;
  for (let inner: ts.Node | undefined = node; inner !== undefined;) {
    node = inner;
    inner = ts.forEachChild(node, child =>
      (child.getStart() <= from && to <= child.end ? child : undefined));
  }
  // A chain of nodes with one extent: what was changed is the outermost.
  while (node.parent !== undefined && node.parent.getStart() === from && node.parent.end === to) {
    node = node.parent;
  }
  if (ts.isIfStatement(node) && replace === ';') {
    return [node.expression, isPure(node.expression) ? 'false' : undefined];
  }
  while (!ts.isStatement(node) && !canBeWrapped(node)) {
    if (node.parent === undefined) return [source.statements[0]!, undefined];
    node = node.parent;
  }
  // Another operand is no other result yet.
  while (canBeWrapped(node.parent) && isSimple(node.parent) && isPure(node.parent)) {
    node = node.parent;
  }
  if (!ts.isStatement(node)) {
    const start = node.getStart();
    const mutated = node.getText().slice(0, from - start) + replace +
      node.getText().slice(to - start);
    return [node, isPure(node) ? mutated : undefined];
  }
  const {expression} = node as Partial<ts.ExpressionStatement>;
  const isAssignment = ts.isExpressionStatement(node) && expression !== undefined &&
    ts.isBinaryExpression(expression) && replace === ';' &&
    expression.operatorToken.kind === ts.SyntaxKind.EqualsToken &&
    isPure(expression.left) && isPure(expression.right);
  return [node, isAssignment ? expression.left.getText() : undefined];
}

function beforeStatement(node: ts.Statement, written: string, probes: readonly Probe[]): string {
  const before = probes.map(({n, mutated}) => {
    if (mutated === undefined) return `${RAN}[${n}] = 1; `;
    const {right} = (node as ts.ExpressionStatement).expression as ts.BinaryExpression;
    return `if (${mutated} !== (${right.getText()})) ${RAN}[${n}] = 1; `;
  }).join('');
  const isOneOfMany = ts.isBlock(node.parent) || ts.isSourceFile(node.parent) ||
    ts.isCaseOrDefaultClause(node.parent);
  return isOneOfMany ? before + written : `{ ${before}${written} }`;
}

/**
 * A probe that has run once does not compute its value any more: some code runs very often. What it
 * computes may name any variable of the reference, so its own has a name that is nowhere else.
 */
function around(node: ts.Node, written: string, probes: readonly Probe[]): string {
  const not = isCondition(node) ? '!' : '';
  const looks = probes.map(({n, mutated}) => mutated === undefined ? `${RAN}[${n}] = 1;`
    : `if (${RAN}[${n}] === 0) { try { ` +
      `if (${not}${UNCHANGED} !== ${not}(${mutated})) ${RAN}[${n}] = 1; ` +
      `} catch { ${RAN}[${n}] = 1; } }`);
  return `((${UNCHANGED}: any) => { ${looks.join(' ')} return ${UNCHANGED}; })(${written})`;
}

/** Whether all that counts of a value is if it holds. */
function isCondition(node: ts.Node): boolean {
  const {parent} = node;
  return ts.isIfStatement(parent) || ts.isWhileStatement(parent) ||
    ts.isConditionalExpression(parent) && parent.condition === node ||
    ts.isPrefixUnaryExpression(parent) && parent.operator === ts.SyntaxKind.ExclamationToken;
}

/** Whether a node is a value that a function could be given instead. */
function canBeWrapped(node: ts.Node): boolean {
  const {parent} = node;
  if (!ts.isExpression(node) || ts.isSpreadElement(node) || parent === undefined) return false;
  if ((parent.flags & ts.NodeFlags.OptionalChain) !== 0) {
    // The part before a `?.` decides whether the rest is run.
    if ((parent as ts.PropertyAccessChain).expression === node) return false;
  }
  if (ts.isPropertyAccessExpression(parent)) return parent.name !== node;
  if (ts.isCallExpression(parent)) return parent.expression !== node;
  if (ts.isBinaryExpression(parent)) return parent.left !== node || !isAssignment(parent);
  if (ts.isPropertyAssignment(parent) || ts.isVariableDeclaration(parent)) {
    return parent.initializer === node;
  }
  return !ts.isDeleteExpression(parent) && !ts.isPostfixUnaryExpression(parent) &&
    !ts.isShorthandPropertyAssignment(parent) && !ts.isBindingElement(parent) &&
    !ts.isTypeNode(parent) && !ts.isExpressionStatement(parent) &&
    !(ts.isPrefixUnaryExpression(parent) && parent.operator !== ts.SyntaxKind.ExclamationToken);
}

/** Whether equal values of a node are one and the same: a new list never is. */
function isSimple(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) {
    const {name} = node.expression as Partial<ts.PropertyAccessExpression>;
    return name !== undefined && /^(abs|ceil|every|floor|has|includes|is\w+|max|min|some|termAt)$/
      .test(name.text);
  }
  return ts.isBinaryExpression(node) || ts.isPrefixUnaryExpression(node) ||
    ts.isParenthesizedExpression(node) || ts.isConditionalExpression(node) ||
    ts.isPropertyAccessExpression(node);
}

function isAssignment({operatorToken: {kind}}: ts.BinaryExpression): boolean {
  return kind >= ts.SyntaxKind.FirstAssignment && kind <= ts.SyntaxKind.LastAssignment;
}

/** Whether a node computes a value and does nothing else. */
function isPure(node: ts.Node): boolean {
  if (ts.isCallExpression(node)) {
    const {expression} = node;
    if (!ts.isPropertyAccessExpression(expression) || !PURE.has(expression.name.text)) return false;
  }
  if (ts.isBinaryExpression(node) && isAssignment(node)) return false;
  if (ts.isAwaitExpression(node) || ts.isDeleteExpression(node) || ts.isNewExpression(node) ||
    ts.isPostfixUnaryExpression(node) || ts.isPrefixUnaryExpression(node) &&
    (node.operator === ts.SyntaxKind.PlusPlusToken ||
      node.operator === ts.SyntaxKind.MinusMinusToken)) return false;
  return ts.forEachChild(node, child => !isPure(child)) !== true;
}
