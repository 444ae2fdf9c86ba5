/**
 * Lists the edits that undo well-known slips in JavaScript, such as `if` for `while`.
 *
 * Each applies only to code that has the shape of its slip, so there are few, and they go first.
 * Read next: function-edits.ts, whose edits apply to any expression.
 */
import type {AnyNode} from 'acorn';
import {childNodes, isFunction, isOwnMember, mainName, nodesIn} from '../function-facts';
import {CLOCK_READING, LIKELY_WEIGHT} from './function-edits';
import type {Edit} from './function-edits';
import type {ParsedFile} from './parsed-file';
import type {Probes} from './probes';

/** Returns the text that replaces a node, if the node may be this slip. */
type Correction = (node: AnyNode, file: ParsedFile, probes: Probes) => string | undefined;

const CORRECTIONS: readonly Correction[] = [
  loopOverQueue, drainedQueue, oppositeFilter, bracketedSum, wrappedPosition, absoluteTime,
  earliestTime, summedLength, numericSort, secondBound, calledMethod, singleRange,
  otherAbsence, endOfCase, earlyReturn, valueWithoutDefault, workAfterLoop, zeroByDefault,
  sameClock, loopOverValues, loopOverCopy, eitherAbsence, wholeArgument,
];

export function slipCorrections(top: AnyNode, file: ParsedFile, probes: Probes): readonly Edit[] {
  return nodesIn(top).flatMap(node => CORRECTIONS
    .flatMap(correct => correct(node, file, probes) ?? [])
    .filter(() => probes.mayHaveRun(node))
    .map((text): Edit => ({
      at: node.start, until: node.end, text: ` ${text}`, line: file.lineOf(node),
      kind: 'exchange', weight: LIKELY_WEIGHT,
    })));
}

/** An `if` that takes from a queue may have to repeat. */
function loopOverQueue(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'IfStatement' || node.alternate != null) return undefined;
  const test = file.source(node.test);
  const queue = /[\w.]+(?=\.length\b)/.exec(test)?.[0];
  const body = file.source(node.consequent);
  const takes = ['shift', 'splice'].some(method => body.includes(`${queue}.${method}(`));
  return takes ? `while (${test}) { ${body} }` : undefined;
}

/** `slice` leaves the items in their list. */
function drainedQueue(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'CallExpression') return undefined;
  const queue = /^\w+\.[\w.]+(?=\.slice\(0?\)$)/.exec(file.source(node))?.[0];
  return queue && `${queue}.splice(0)`;
}

/** A filter may keep the items that it was meant to drop. */
function oppositeFilter(node: AnyNode, file: ParsedFile): string | undefined {
  if (!/^(?:Identifier|(?:Unary|Call|Member)Expression)$/.test(node.type)) return undefined;
  const parent = file.parentOf(node);
  const isResult = parent.type === 'ReturnStatement' || isFunction(parent) && parent.body === node;
  if (!isResult) return undefined;
  const call = file.parentOf(file.pathTo(node).find(isFunction)!);
  return call.type === 'CallExpression' && mainName(call.callee) === 'filter'
    ? `!(${file.source(node)})` : undefined;
}

/** In `n + 1 % count`, the remainder is taken first. */
function bracketedSum(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'BinaryExpression' || node.operator !== '+') return undefined;
  const {left, right} = node;
  if (right.type !== 'BinaryExpression' || !/^[%/]$/.test(right.operator)) return undefined;
  return `((${file.source(left)}) + (${file.source(right.left)})) ${right.operator} ` +
    `(${file.source(right.right)})`;
}

/** A position in a list that only counts up runs off the end. */
function wrappedPosition(node: AnyNode, file: ParsedFile): string | undefined {
  const counter = incrementedField(node, file);
  if (counter === undefined) return undefined;
  const use = file.nodes.filter(one => one.type === 'MemberExpression')
    .find(({computed, property}) => computed && file.source(property) === counter);
  return use && `${counter} = (${counter} + 1) % ${file.source(use.object)}.length;`;
}

/** A time may have been taken for a delay, and added to the clock. */
function absoluteTime(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'BinaryExpression' || node.operator !== '+') return undefined;
  const others = [node.left, node.right].map(side => file.source(side))
    .filter(side => !CLOCK_READING.test(side));
  return others.length === 1 && /(?:\bat|At)(?:Ms)?$/.test(others[0]!) ? others[0] : undefined;
}

/** A clock may begin at 0, so that number cannot stand for "long ago". */
function earliestTime(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'Literal' || node.value !== 0) return undefined;
  const parent = file.parentOf(node);
  const holder = parent.type === 'Property' ? parent.key
    : parent.type === 'LogicalExpression' ? parent.left : undefined;
  if (holder === undefined) return undefined;
  const names = nodesIn(holder).filter(one => one === holder || isOwnMember(one)).map(mainName);
  const clockWrites = file.nodes.filter(({type}) => type === 'ExpressionStatement')
    .map(one => file.source(one)).filter(text => CLOCK_READING.test(text))
    .map(text => /^[\w.]*\.(\w+)(?: =|\.set\()/.exec(text)?.[1]);
  return names.some(name => clockWrites.includes(name)) ? '-Infinity' : undefined;
}

/** A count of bytes may count the items that are pushed beside it. */
function summedLength(node: AnyNode, file: ParsedFile): string | undefined {
  const counter = incrementedField(node, file);
  if (counter === undefined || !/bytes|size/i.test(counter)) return undefined;
  const item = /(?<=\.push\()\w+(?=\))/.exec(file.source(file.parentOf(node)))?.[0];
  return item && `${counter} += ${item}.length;`;
}

/** Without a comparator, `sort` puts 10 before 9. */
function numericSort(node: AnyNode, file: ParsedFile): string | undefined {
  const isPlainSort = node.type === 'CallExpression' && node.arguments.length === 0 &&
    /^(?:sort|toSorted)$/.test(mainName(node.callee));
  return isPlainSort ? `${file.source(node.callee)}((a, b) => a - b)` : undefined;
}

/** A field that nothing reads may be a second bound of a comparison. */
function secondBound(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'BinaryExpression' || !/^[<>]=$/.test(node.operator)) return undefined;
  const unread = file.classAround(node)?.looseEnds.find(({kind}) => kind === 'unread');
  const greater = node.operator === '>=' ? node.left : node.right;
  return unread && `(${file.source(node)} && ${file.source(greater)} >= this.${unread.name})`;
}

/** In `() => this.beat`, the method is never called. */
function calledMethod(node: AnyNode, file: ParsedFile): string | undefined {
  const isDropped = /^(?:ExpressionStatement|ArrowFunction)/.test(file.parentOf(node).type);
  const isMethod = isDropped && isOwnMember(node) &&
    file.classAround(node)?.methods.some(({key}) => mainName(key) === mainName(node)) === true;
  return isMethod ? `${file.source(node)}()` : undefined;
}

/** A random number from T to 2T has a range of T. */
function singleRange(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'Literal' || node.value !== 2) return undefined;
  const product = file.pathTo(node)
    .findLast(one => one.type === 'BinaryExpression' && one.operator === '*');
  return product !== undefined && file.source(product).includes('Math.random()') ? '1' : undefined;
}

/** A caller may tell `null` from `undefined`. */
function otherAbsence(node: AnyNode, file: ParsedFile): string | undefined {
  const [, word] = /^return (null|undefined);$/.exec(file.source(node)) ?? [];
  return word && `return ${word === 'null' ? 'undefined' : 'null'};`;
}

/** A `return` in a `switch` also ends the loop around it. */
function endOfCase(node: AnyNode, file: ParsedFile): string | undefined {
  const isInCase = file.parentOf(node).type === 'SwitchCase';
  if (!isInCase || file.source(node) !== 'return;') return undefined;
  const outer = file.pathTo(node).find(one => isFunction(one) || /^(?:For|While)/.test(one.type));
  return outer === undefined || isFunction(outer) ? undefined : 'break;';
}

/** A branch that has done the work may fall through to the code for the other case. */
function earlyReturn(node: AnyNode, file: ParsedFile): string | undefined {
  const branch = file.parentOf(node);
  if (branch.type !== 'IfStatement' || branch.consequent !== node || branch.alternate != null) {
    return undefined;
  }
  const body = file.parentOf(branch);
  const isFollowed = isFunction(file.parentOf(body)) && childNodes(body).at(-1) !== branch;
  const last = nodesIn(node, inner => !isFunction(inner))
    .findLast(({type}) => type.endsWith('Statement'));
  const endsWithCall = last?.type === 'ExpressionStatement' &&
    /^(?:Call|Unary|Await)/.test(last.expression.type);
  return isFollowed && endsWithCall ? `{ ${file.source(node)} return; }` : undefined;
}

/** An empty string may stand where `null` was meant to be passed on. */
function valueWithoutDefault(node: AnyNode, file: ParsedFile): string | undefined {
  const hasDefault = node.type === 'LogicalExpression' && node.operator === '??' &&
    node.right.type === 'Literal' && node.right.value === '';
  return hasDefault ? `((${file.source(node.left)}) ?? null)` : undefined;
}

/** The last call of a loop may be needed only once, after all turns. */
function workAfterLoop(node: AnyNode, file: ParsedFile): string | undefined {
  if (node.type !== 'ForOfStatement' || node.body.type !== 'BlockStatement') return undefined;
  const texts = node.body.body.map(one => file.source(one));
  const last = texts.pop() ?? '';
  const head = file.source({start: node.start, end: node.body.start});
  return texts.length > 0 && /^(?:await )?this\.\w+\(\);$/.test(last)
    ? `{ ${head}{ ${texts.join(' ')} } ${last} }` : undefined;
}

/** A number that is not there yet makes a sum or a maximum NaN. */
function zeroByDefault(node: AnyNode, file: ParsedFile, probes: Probes): string | undefined {
  if (!probes.wasMissing(node)) return undefined;
  const user = file.parentOf(node);
  const isOperand = user.type === 'BinaryExpression' ? /^[-+]$/.test(user.operator)
    : user.type === 'CallExpression' && file.source(user.callee) === 'Math.max';
  return isOperand ? `((${file.source(node)}) ?? 0)` : undefined;
}

/** The two clocks begin at different times, so their readings cannot be compared. */
function sameClock(node: AnyNode, file: ParsedFile): string | undefined {
  const clocks = ['Date.now()', 'performance.now()'];
  if (!clocks.includes(file.source(node))) return undefined;
  return clocks.find(other =>
    other !== file.source(node) && file.nodes.some(one => file.source(one) === other));
}

/** `for … in` gives the positions of an array. */
function loopOverValues(node: AnyNode, file: ParsedFile): string | undefined {
  const loop = file.parentOf(node);
  return loop.type === 'ForInStatement' && loop.right === node
    ? `Object.fromEntries(Object.values(${file.source(node)}).map(key => [key]))` : undefined;
}

/** A loop skips items if it removes others from its own array. */
function loopOverCopy(node: AnyNode, file: ParsedFile): string | undefined {
  const [user, list] = [file.parentOf(node), file.source(node)];
  const loop = user.type === 'ForOfStatement' && user.right === node ? user
    : file.source(user) === `${list}.forEach` ? file.parentOf(user) : undefined;
  const removes = loop !== undefined &&
    ['shift', 'splice'].some(method => file.source(loop).includes(`${list}.${method}(`));
  return removes ? `[...${list}]` : undefined;
}

/** A test for `null` lets `undefined` through, and the other way round. */
function eitherAbsence(node: AnyNode, file: ParsedFile, probes: Probes): string | undefined {
  if (node.type !== 'BinaryExpression') return undefined;
  const [, operator, word] = / ([!=]=)= (null|undefined)$/.exec(file.source(node)) ?? [];
  return operator !== undefined && probes.hadValue(node.left, word === 'null' ? undefined : null)
    ? `((${file.source(node.left)}) ${operator} null)` : undefined;
}

/** A call may get one field of an object, and need all of it. */
function wholeArgument(node: AnyNode, file: ParsedFile, probes: Probes): string | undefined {
  if (node.type !== 'MemberExpression' || node.object.type !== 'Identifier') return undefined;
  const isArgument = file.parentOf(node).type === 'CallExpression';
  return isArgument && !node.computed && probes.kindsOf(node).has('Object')
    ? node.object.name : undefined;
}

/** Returns 'this.n' for a statement such as `this.n++`, `this.n += 1` or `this.n = this.n + 1`. */
function incrementedField(node: AnyNode, file: ParsedFile): string | undefined {
  return node.type !== 'ExpressionStatement' ? undefined
    : /^(\w+\.\w+)(?:\+\+| \+= 1| = \1 \+ 1);$/.exec(file.source(node))?.[1];
}
