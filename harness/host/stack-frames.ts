/**
 * Reads the frames of a stack, as V8 prints them and as failures store them.
 *
 * Promises: it imports nothing and never throws, so it works in a box and in a browser, on any
 * text. A frame has a function's name only if the text has one.
 * Read next: faults.ts, which keeps the student's frames.
 */

export interface StackFrame {
  /** The function as a stack shows it: 'async KvClient.#ask'. Empty if it has no name. */
  readonly label: string;
  /** The function as suspects and `replay --values` name it: 'ask'. */
  readonly functionName: string | undefined;
  /** True if the function is not running, but awaits the frame before it. */
  readonly isAwaiting: boolean;
  readonly file: string;
  readonly line: number;
}

const FRAME_START = /^\s+at /;
/** A stored frame has no column. */
const POSITION = /:(\d{1,9})(?::\d{1,9})?$/;
const ASYNC = /^async /;
const IDENTIFIER = /^[\p{ID_Continue}$]+$/u;
const ABSOLUTE_PATH = /^(?:\/|\\\\|[A-Za-z]:\\)/;
/** TypeScript adds these to a compiled file. Their lines are no lines of the source. */
const COMPILER_HELPERS: ReadonlySet<string> = new Set([
  '__addDisposableResource', '__disposeResources', '__esDecorate', '__runInitializers',
  '__decorate', '__setFunctionName', '__propKey', '__classPrivateFieldGet',
  '__classPrivateFieldSet', '__classPrivateFieldIn', '__importStar', '__importDefault',
  '__exportStar', '__createBinding', '__setModuleDefault',
]);

/** Whether a line of a printed stack is a frame, with or without a place. */
export function isStackLine(text: string): boolean {
  return FRAME_START.test(text);
}

/**
 * Reads '    at RaftLog.append (/kit/log.ts:61:12)', 'RaftLog.append (skeleton/log.ts:61)' or
 * 'skeleton/log.ts:61'. The result is undefined if the text has no file and line.
 */
export function parseFrame(text: string): StackFrame | undefined {
  const frame = text.replace(FRAME_START, '');
  // A folder may have brackets in its name, so only the last character shows that a name is there.
  const opening = frame.endsWith(')') ? frame.indexOf(' (') : -1;
  const place = opening === -1 ? frame.replace(ASYNC, '') : frame.slice(opening + 2, -1);
  const position = POSITION.exec(place);
  if (position === null || position.index === 0) return undefined;
  const label = opening === -1 ? '' : tidyLabel(frame.slice(0, opening));
  return {
    label, functionName: nameFunction(label), isAwaiting: ASYNC.test(frame),
    file: toPath(place.slice(0, position.index)), line: Number(position[1]),
  };
}

/** Lists the frames of a printed stack that are in files, innermost first. */
export function parseStack(stack: string): readonly StackFrame[] {
  return withoutCompilerHelpers(stack.split('\n'))
    .filter(isStackLine)
    .flatMap(text => parseFrame(text) ?? [])
    .filter(({file}) => ABSOLUTE_PATH.test(file));
}

/** Keeps all other lines of a printed stack as they are. */
export function withoutCompilerHelpers(lines: readonly string[]): readonly string[] {
  const labels = lines.map(text => (isStackLine(text) ? parseFrame(text)?.label ?? '' : ''));
  return lines.filter((_text, depth) => {
    const isPartOfHelper = labels[depth] === 'next' && labels[depth + 1] === '__disposeResources';
    return !isPartOfHelper && !COMPILER_HELPERS.has(labels[depth]!);
  });
}

function tidyLabel(printed: string): string {
  if (printed.includes('<anonymous>')) return '';
  return printed.split(' [as ')[0]!.replace(/^(async )?Object\./, '$1');
}

function nameFunction(label: string): string | undefined {
  if (label.startsWith('new ')) return 'constructor';
  const name = label.split(/[. #]/).at(-1)!;
  return IDENTIFIER.test(name) ? name : undefined;
}

/** The frames of an ES module have a URL. */
function toPath(file: string): string {
  if (!file.startsWith('file:///')) return file;
  const escaped = file.slice('file://'.length);
  const isOfWindows = /^\/[A-Za-z]:\//.test(escaped);
  try {
    return decodeURIComponent(isOfWindows ? escaped.slice(1).replaceAll('/', '\\') : escaped);
  } catch {
    return escaped;
  }
}
