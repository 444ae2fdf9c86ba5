/**
 * Turns the `error` of a program's answer into a fault with its place and its callers.
 *
 * Read next: wire.ts; tracebacks.ts.
 */
import type {Fault} from '../../host/box';
import {parseFrame} from '../../host/stack-frames';
import type {Fields} from '../../world/notation';
import {cut} from '../../world/text-layout';
import {findProgramLab} from './own-language';
import {withoutJavaModules} from './tracebacks';
import type {Traceback} from './tracebacks';

/** A list of problems has three lines for a claim, and the place must fit in them too. */
const TEXT_SHOWN = 160;
const FRAME_SHOWN = 300;
const FRAMES_SHOWN = 6;
/** Earlier starters end the text of an error with its place. */
const PLACE_AT_END = / \(([^\s()]+\.\w+:\d{1,9})\)$/;

/** Reads an error that is only a text. */
export function readErrorText(error: string): Fault {
  const place = PLACE_AT_END.exec(error)?.[1];
  const stack = place === undefined ? [] : [place];
  return readPlacedError(`threw ${error.replace(PLACE_AT_END, '')}`, {stack});
}

export function readPlacedError(text: string, error: Fields): Fault {
  const stack = readStack(error['stack']);
  const {name, file, line} = readFrame(stack[0] ?? '');
  const fault: Fault = {
    kind: 'fault',
    fault: error['isStuck'] === true ? 'stuck' : 'throw',
    text: cut(withoutJavaModules(text), TEXT_SHOWN),
    stack,
    file,
    line,
  };
  if (error['isKitBug'] === true) return {...fault, fault: 'kit'};
  if (error['isNotWritten'] !== true) return fault;
  const todo = {lab: findProgramLab()?.number ?? 0, functionName: name};
  return {...fault, fault: 'not written', todo};
}

export function readStack(field: unknown): string[] {
  const frames = [field].flat().filter(frame => typeof frame === 'string');
  return frames.slice(0, FRAMES_SHOWN).map(frame => cut(frame, FRAME_SHOWN));
}

export function readFrame(frame: string): Pick<Fault, 'file' | 'line'> & {readonly name: string} {
  const {label = '', file = null, line = null} = parseFrame(frame) ?? {};
  return {name: label || '?', file, line};
}

/** Adds the callers from a traceback that the program has printed for this fault. */
export function withCallers(fault: Fault, {stack}: Traceback): Fault {
  const isSamePlace = stack[0]?.endsWith(`(${fault.file}:${fault.line})`) === true;
  return isSamePlace ? {...fault, stack: stack.slice(0, FRAMES_SHOWN)} : fault;
}
