/**
 * Reads the traceback of a Python or Java exception, or a Go panic, from a program's error output.
 *
 * Promises: the frames are those of the student's files, innermost first, as a TypeScript error
 * has them. Lines that belong to no traceback are kept.
 * Read next: program-host.ts; line-pipe.ts.
 */
import {GIVEN_FILES} from './languages';

export interface Traceback {
  /** The error as the language names it: "KeyError: 'term'". Go's runtime may name none. */
  readonly text: string | undefined;
  /** For example 'on_append (raft.py:69)'. */
  readonly stack: readonly string[];
}

export interface ErrorOutput {
  readonly tracebacks: readonly Traceback[];
  readonly otherLines: readonly string[];
}

/** A traceback, and the position of the line after it. */
interface Found extends Traceback {
  readonly end: number;
}

const STARTER_FILES = Object.values(GIVEN_FILES);
const PYTHON_HEAD = 'Traceback (most recent call last):';
/** The place of a syntax error names no function. */
const PYTHON_FRAME = /^ {2}File "(.+)", line (\d+)(?:, in (.+))?$/;
const PYTHON_CHAIN = /^(?:During handling of the above|The above exception was the direct)/;
const GO_HEAD = /^(?:panic: |fatal error: |runtime: goroutine stack|goroutine \d+ .*\[running)/;
const GO_ERROR = /^(?:panic|fatal error): /;
const GO_PLACE = /^\t(?:.*[\\/])?([^\\/]+\.go):(\d+)/;
const GO_FILLER = /^(?:\t|\.\.\.|\[signal |runtime[: ]|goroutine \d+ |created by |exit status )/;
const JAVA_HEAD = /^Exception in thread ".*?" /;
const JAVA_CAUSE = /^Caused by: /;
/** A frame of Java's own library has its module before a slash, and does not match. */
const JAVA_FRAME = /^\tat (?:app\/\/)?([^\s/(]+)\.([^\s.(]+)\(([^():]+\.java):(\d+)\)$/;
/** The message of an exception may have several lines. */
const JAVA_MESSAGE_LINES = 5;
const JAVA_MODULES = / \(\S+ (?:and \S+ are|is) in (?:unnamed )?module .*\)$/;

/** Java ends the text of a failed cast with the modules of both classes, which help nobody. */
export function withoutJavaModules(text: string): string {
  return text.includes('ClassCastException') ? text.replace(JAVA_MODULES, '') : text;
}

/** @param lines have no empty ones among them. */
export function readErrorOutput(lines: readonly string[]): ErrorOutput {
  const tracebacks: Traceback[] = [];
  const otherLines: string[] = [];
  let position = 0;
  while (position < lines.length) {
    const found =
      readPython(lines, position) ?? readGo(lines, position) ?? readJava(lines, position);
    if (found === undefined) {
      otherLines.push(lines[position++]!);
      continue;
    }
    position = found.end;
    // Python prints the cause of an exception first, and then the exception itself.
    if (PYTHON_CHAIN.test(lines[position] ?? '')) position++;
    else tracebacks.push({text: found.text, stack: found.stack});
  }
  return {tracebacks, otherLines};
}

function readPython(lines: readonly string[], start: number): Found | undefined {
  const hasHead = lines[start] === PYTHON_HEAD;
  if (!hasHead && !PYTHON_FRAME.test(lines[start]!)) return undefined;
  let end = hasHead ? start + 1 : start;
  while (lines[end]?.startsWith(' ') === true) end++;
  const frames = lines.slice(start, end).flatMap(line => {
    const [, file, number, name] = PYTHON_FRAME.exec(line) ?? [];
    return file === undefined ? [] : [{file: file.replaceAll('\\', '/'), number, name}];
  });
  const text = lines[end];
  if (frames[0] === undefined || text === undefined) return undefined;

  // The outermost frame is in the program's folder. Python's own library is elsewhere.
  const folder = frames[0].file.replace(/[^/]*$/, '');
  const stack = frames.toReversed().flatMap(({file, number, name}) => {
    const shown = file.slice(folder.length);
    const isOwn = file.startsWith(folder) && !/^(?:<|\/|\w:)/.test(shown);
    if (!isOwn || STARTER_FILES.includes(shown)) return [];
    return name === undefined ? `${shown}:${number}` : `${name} (${shown}:${number})`;
  });
  return {text, stack: [...new Set(stack)], end: end + 1};
}

function readGo(lines: readonly string[], start: number): Found | undefined {
  if (!GO_HEAD.test(lines[start]!)) return undefined;
  const stack: string[] = [];
  let text: string | undefined;
  let hasFrames = false;
  let end = start;
  for (; end < lines.length; end++) {
    const line = lines[end]!;
    // The next panic of a server that has survived this one begins here.
    if (stack.length > 0 && GO_HEAD.test(line)) break;
    const [, file, number] = GO_PLACE.exec(lines[end + 1] ?? '') ?? [];
    if (GO_ERROR.test(line)) text ??= line;
    else if (file === undefined && !GO_FILLER.test(line)) break;
    hasFrames ||= file !== undefined;
    if (file === undefined || !line.startsWith('main.') || STARTER_FILES.includes(file)) continue;
    stack.push(`${nameGoFunction(line)} (${file}:${number})`);
  }
  // The loop of the starter is called by main, which tells nothing.
  const callers = stack.filter((frame, depth) => depth === 0 || !frame.startsWith('main ('));
  return hasFrames ? {text, stack: [...new Set(callers)], end} : undefined;
}

/** Turns 'main.(*Raft).Receive(0xc0, {0x1})' into 'Raft.Receive'. */
function nameGoFunction(line: string): string {
  return line.replace(/^main\./, '').replace(/\([^()]*\)$/, '').replace(/[(*)]|\[\.\.\.\]/g, '');
}

/** The deepest cause with a line of the student's is the error. Java prints it last. */
function readJava(lines: readonly string[], start: number): Found | undefined {
  if (!JAVA_HEAD.test(lines[start]!)) return undefined;
  let found = readJavaException(lines, start, JAVA_HEAD);
  while (found !== undefined && JAVA_CAUSE.test(lines[found.end] ?? '')) {
    const cause = readJavaException(lines, found.end, JAVA_CAUSE);
    if (cause === undefined) break;
    const isBetter = cause.stack.length > 0 || found.stack.length === 0;
    found = isBetter ? cause : {...found, end: cause.end};
  }
  return found;
}

function readJavaException(
  lines: readonly string[], start: number, head: RegExp,
): Found | undefined {
  const next = lines.slice(start + 1, start + 1 + JAVA_MESSAGE_LINES);
  const moreCount = next.findIndex(line => line.startsWith('\t') || JAVA_CAUSE.test(line));
  if (moreCount === -1) return undefined;
  const firstLine = lines[start]!.replace(head, '').replace(/^(?:[a-z]\w*\.)+(?=[A-Z])/, '');
  const text = withoutJavaModules([firstLine, ...next.slice(0, moreCount)].join(' '));
  const stack = new Set<string>();
  let isInStarter = false;
  let end = start + 1 + moreCount;
  for (; lines[end]?.startsWith('\t') === true; end++) {
    const [, owner = '', method = '', file, number] = JAVA_FRAME.exec(lines[end]!) ?? [];
    if (file === undefined || /^(?:java|jdk|sun)\./.test(owner)) continue;
    isInStarter ||= file === GIVEN_FILES.java;
    // The loop of the starter is called by main, which tells nothing.
    if (file === GIVEN_FILES.java || isInStarter && method === 'main') continue;
    stack.add(`${nameJavaMethod(owner, method)} (${file}:${number})`);
  }
  return {text, stack: [...stack], end};
}

/** Turns 'raft.Raft$Log' and 'lambda$cut$0' into 'Log.cut'. A constructor has its class's name. */
function nameJavaMethod(owner: string, method: string): string {
  const className = owner.split(/[.$]/).findLast(part => /^\D/.test(part)) ?? owner;
  const name = method.replace(/^lambda\$|\$\d+$/g, '');
  return name.startsWith('<') || name === 'new' ? className : `${className}.${name}`;
}
