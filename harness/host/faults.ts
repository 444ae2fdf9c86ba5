/**
 * Turns whatever went wrong inside a box into a fault that leads to the student's line.
 *
 * Promises: one sentence, the file as a person knows it, the line, and the student's own frames
 * only. Frames of the kit and of Node are left out. Nothing that is thrown can make this throw.
 * Read next: box-runner.ts.
 */
import {KitDamaged} from './box';
import type {BoxSpec, Fault, FaultKind, ModuleSource} from './box';
import {definitionLine, sourcesOfModule} from './loading/definition-line';
import {readTodo} from './effect-fields';
import type {ContractError} from './guest';
import {isSolutionName} from './loading/joined-exports';
import {LoadRefused} from './loading/load-refusals';
import {isStackLine, parseFrame, parseStack, withoutCompilerHelpers} from './stack-frames';
import type {StackFrame} from './stack-frames';
import {isStackOverflow} from './stack-overflow';
import {scripts} from './surroundings';
import type {ExceededLimit} from './limits/work-limit';

const FRAMES_SHOWN = 5;
/** Characters of an error's message that are shown. */
const MESSAGE_LIMIT = 500;

/** Errors made inside a box belong to modules evaluated there, so only their names are known. */
interface NamedError extends Error {
  readonly lab?: number;
  readonly functionName?: string;
  readonly culprit?: ContractError['culprit'];
  readonly isOfJson?: boolean;
  /** The box sets this if a student's file threw the error while it was being evaluated. */
  readonly isOfLoading?: boolean;
}

const KIND_OF: ReadonlyMap<unknown, FaultKind> = new Map([
  ['NotWritten', 'not written'],
  ['ContractError', 'contract'],
  ['NotJson', 'contract'],
  ['ForbiddenName', 'import'],
  ['NotReplicable', 'chance'],
  ['TimerStorm', 'storm'],
  ['Flood', 'flood'],
]);

/** A fault for something thrown (or rejected) while a box handled an input. */
export function faultOf(
  thrown: unknown, spec: BoxSpec, locate: (module: string, name: string) => number | null,
  rejected = false,
): Fault {
  try {
    return faultOfAny(thrown, spec, locate, rejected);
  } catch {
    // A getter or a toString of the student's that throws in its turn.
    const kind = rejected ? 'rejection' : 'throw';
    return fault(kind, 'threw something that cannot even be printed', []);
  }
}

function faultOfAny(
  thrown: unknown, spec: BoxSpec, locate: (module: string, name: string) => number | null,
  rejected: boolean,
): Fault {
  if (thrown instanceof KitDamaged) return fault('kit', shorten(thrown.message), []);
  if (thrown instanceof LoadRefused) {
    const {message, file, line, column, module} = thrown;
    return {
      kind: 'fault', fault: thrown.fault, text: message, file, line, stack: [], isOfLoading: true,
      ...column === undefined ? {} : {column},
      ...module === undefined ? {} : {module},
    };
  }
  if (!(thrown instanceof Error)) return thrownValue(thrown, rejected);
  const error = thrown as NamedError;
  const frames = recursionIn(error, spec) ?? studentFrames(String(error.stack), spec);
  const kind = KIND_OF.get(error.name) ?? (rejected ? 'rejection' : 'throw');
  if (error.culprit?.isOnStack === true && frames.length > 0) {
    return fault(kind, String(error.message), frames);
  }
  if (error.culprit !== undefined) return culpritFault(error, kind, spec, locate);
  const todo = kind === 'not written' ? {todo: readTodo(error.lab, error.functionName)} : {};
  return {
    ...fault(kind, sentence(error, kind) + spreadIn(error, frames), frames), ...todo,
    ...isOfJson(error) ? {isOfJson: true} : {},
    ...error.isOfLoading === true ? {isOfLoading: true} : {},
  };
}

/** A fault found by the watchdog or a counter, which knows only a stack. */
export function faultAt(kind: FaultKind, text: string, stack: string, spec: BoxSpec): Fault {
  return fault(kind, text, studentFrames(stack, spec));
}

/** A fault for a counted limit. The student's code must be on the stack. */
export function loopFault(exceeded: ExceededLimit, spec: BoxSpec): Fault {
  const {text, isInLoop, isSum, isEarly, isTimed} = exceeded;
  const frames = studentFrames(String(new Error().stack), spec, Infinity);
  if (isTimed === true) return fault('slow', text, frames.slice(0, FRAMES_SHOWN));
  const kind = isSum === true ? 'work' : 'loop';
  const early = isEarly && {isEarly};
  if (isInLoop) return {...fault(kind, text, frames.slice(0, FRAMES_SHOWN)), ...early};
  // The innermost call may be of any helper, so a recursion or the outermost call is named.
  return fault(kind, text, repeatedCalls(frames) ?? frames.slice(-1));
}

function fault(kind: FaultKind, text: string, frames: readonly Frame[]): Fault {
  return {
    kind: 'fault', fault: kind, text,
    file: frames[0]?.file ?? null, line: frames[0]?.line ?? null,
    stack: frames.map(frame => frame.text),
  };
}

function thrownValue(thrown: unknown, rejected: boolean): Fault {
  const value = `${show(thrown)}, which is not an Error and so has no line number`;
  return rejected ? fault('rejection', `left a promise rejected with ${value}`, [])
    : fault('throw', `threw ${value}`, []);
}

/** A thrown value as code would write it. */
function show(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(shorten(value));
  if (typeof value !== 'object' || value === null) return shorten(String(value));
  return shorten(JSON.stringify(value) ?? String(value));
}

function shorten(text: string): string {
  return text.length > MESSAGE_LIMIT ? `${text.slice(0, MESSAGE_LIMIT)}…` : text;
}

function sentence(error: NamedError, kind: FaultKind): string {
  const message = shorten(String(error.message));
  const said = message === '' ? String(error.name) : `${String(error.name)}: ${message}`;
  switch (kind) {
    case 'rejection': return `left a promise rejected with ${said}`;
    case 'throw': return `threw ${said}`;
    case 'import': return message.replace(/^a server may not use (`[^`]+`): /, 'uses $1 — ');
    default: return message;
  }
}

/**
 * Finds the calls that repeat in an overflowed stack, and starts with the same one in every run.
 *
 * The innermost frame is no use, because the place of the overflow depends on V8's optimizer.
 */
function recursionIn(error: NamedError, spec: BoxSpec): readonly Frame[] | undefined {
  if (!isStackOverflow(error)) return undefined;
  return repeatedCalls(studentFrames(String(error.stack), spec, Infinity).slice(1));
}

function repeatedCalls(frames: readonly Frame[]): readonly Frame[] | undefined {
  const calls = frames.map(({text}) => text);
  const [first] = calls.filter((call, n) => calls.indexOf(call) < n).sort();
  if (first === undefined) return undefined;
  return frames.slice(calls.indexOf(first)).slice(0, FRAMES_SHOWN);
}

/**
 * The stack also overflows without any function that calls itself, and then V8's words mislead:
 * arguments lie on it, so one call with some hundred thousand of them is too much.
 */
function spreadIn(error: NamedError, frames: readonly Frame[]): string {
  if (!isStackOverflow(error)) return '';
  const calls = new Set(frames.map(({text}) => text));
  const isRecursion = calls.size < frames.length || frames.length === 0;
  return isRecursion ? '' : ', as f(...list) does if the list is very long';
}

/** A function returned something wrong: it is not on the stack, so its definition is shown. */
function culpritFault(
  error: NamedError, kind: FaultKind, spec: BoxSpec,
  locate: (module: string, name: string) => number | null,
): Fault {
  const culprit = error.culprit!;
  const ownLine = locate(culprit.module, culprit.function);
  const moved = ownLine === null ? findMovedFunction(culprit, spec) : undefined;
  const file = moved?.shownAs ?? spec.modules[culprit.module]?.shownAs ?? null;
  const line = moved?.line ?? ownLine;
  const at = file === null || line === null ? [] : [`${culprit.function} (${file}:${line})`];
  const {field} = culprit;
  const writer = `${culprit.module.replace('#solution/', '')}.${culprit.function}`;
  return {
    kind: 'fault', fault: kind, text: String(error.message), file, line, stack: at,
    ...typeof field === 'string' ? {field, writer} : {},
    ...isOfJson(error) ? {isOfJson: true} : {},
  };
}

/** The student may have moved a function to an added file. */
function findMovedFunction(
  culprit: NonNullable<NamedError['culprit']>, {modules}: BoxSpec,
): {readonly shownAs: string; readonly line: number} | undefined {
  for (const {file, shownAs} of sourcesOfModule(culprit.module, modules).slice(1)) {
    const line = definitionLine(file, culprit.function);
    if (line !== null) return {shownAs, line};
  }
  return undefined;
}

function isOfJson({name, isOfJson: says}: NamedError): boolean {
  return name === 'NotJson' || name === 'ContractError' && says === true;
}

interface Frame {readonly file: string; readonly line: number; readonly text: string}

/** The frames of a V8 stack that lie in the student's files, innermost first. */
export function studentFrames(stack: string, spec: BoxSpec, most = FRAMES_SHOWN): readonly Frame[] {
  const sources = studentSources(spec);
  return parseStack(scripts.mapStack(stack))
    .flatMap(frame => frameOf(frame, sources) ?? [])
    .slice(0, most);
}

/**
 * Stacks in what a program prints, with the student's frames only: the others, and the folder the
 * kit lies in, differ from host to host and from machine to machine.
 */
export function cleanStacks(text: string, spec: BoxSpec): string {
  const printed = scripts.mapStack(text);
  if (!printed.includes('\n    at ')) return printed;
  const sources = studentSources(spec);
  const lines: string[] = [];
  for (const line of withoutCompilerHelpers(printed.split('\n'))) {
    // An error's properties begin on the line of its last frame.
    const parsed = isStackLine(line) ? parseFrame(line.replace(/ \{$/, '')) : undefined;
    const isBuiltIn = isStackLine(line) && line.endsWith('(<anonymous>)');
    if (parsed === undefined && !isBuiltIn) lines.push(line);
    const frame = parsed && frameOf(parsed, sources);
    if (frame !== undefined) lines.push(`    at ${frame.text}`);
  }
  return lines.join('\n');
}

function frameOf(
  {label, file, line}: StackFrame, sources: ReadonlyMap<string, ModuleSource>,
): Frame | undefined {
  const source = sources.get(file);
  if (source === undefined) return undefined;
  const where = `${source.shownAs}:${line}`;
  return {file: source.shownAs, line, text: label === '' ? where : `${label} (${where})`};
}

function studentSources(spec: BoxSpec): ReadonlyMap<string, ModuleSource> {
  const sources = new Map<string, ModuleSource>();
  for (const [name, source] of Object.entries(spec.modules)) {
    if (isSolutionName(name)) sources.set(source.file, source);
  }
  return sources;
}
