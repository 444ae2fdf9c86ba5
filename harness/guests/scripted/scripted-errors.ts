/**
 * What a script's operation threw: an answer, or the end of the box.
 *
 * An error of the solution's own making is an answer, since refusing is part of the contract. What
 * concerns the box itself (not written yet, a forbidden import, a missing export) goes on to the
 * host, which reports it with file and line.
 * Promises: the same frames on every host, wherever its files are.
 * Read next: script.ts, which says what a frame is.
 */
import {isOfPackage} from '../../host/of-package';
import {parseStack} from '../../host/stack-frames';
import {isStackOverflow} from '../../host/stack-overflow';
import {path, root, scripts} from '../../host/surroundings';
import type {Thrown, ThrownFrame} from './script';

/** Errors of the kit that end the box; known by name, since modules are evaluated per box. */
const FOR_THE_HOST = new Set([
  'NotWritten', 'ContractError', 'ForbiddenName', 'NotReplicable', 'LoadRefused', 'TimerStorm',
  'ScriptError', 'Flood', 'BadMessage',
]);

const GUEST = path.join(root, 'harness/guests/scripted/scripted-guest.');
const KIT_FOLDER = path.join(root, 'harness', path.sep);

const FRAMES_SHOWN = 5;
/** Stacks are this long after an overflow, until the host resets the limit at the next input. */
const FRAMES_AFTER_OVERFLOW = 8;

/** The test's own mistake: a script that says nothing sensible. */
export class ScriptError extends Error {
  override readonly name = 'ScriptError';
}

/** Whether something thrown concerns the box itself, and so ends it. */
export function isForTheHost(thrown: unknown): boolean {
  return thrown instanceof Error && FOR_THE_HOST.has(thrown.name);
}

/** @throws what is for the host */
export function thrownAs(thrown: unknown, {hasFrames} = {hasFrames: true}): Thrown {
  if (!(thrown instanceof Error)) {
    return {name: 'not an Error', message: String(thrown), frames: []};
  }
  if (isForTheHost(thrown)) throw thrown;
  const {name, message} = thrown;
  // A script goes on after an error, and mapping a full stack for each overflow is slow.
  if (isStackOverflow(thrown)) Error.stackTraceLimit = FRAMES_AFTER_OVERFLOW;
  const frames = hasFrames ? framesOf(stackOutsideKit(thrown)) : [];
  return {name: String(name), message: String(message), frames};
}

function isGiven(file: string): boolean {
  return file.startsWith(KIT_FOLDER) || isOfPackage(file);
}

/** Passing tests provoke many errors, and mapping the kit's own frames is most of their cost. */
function stackOutsideKit(thrown: Error): string {
  const {prepareStackTrace: format} = Error as {prepareStackTrace?: typeof shorten};
  function shorten(error: Error, sites: NodeJS.CallSite[]): unknown {
    const end = sites.findIndex(site => site.getFileName()?.startsWith(GUEST));
    Error.prepareStackTrace = format!;
    return format!(error, sites.slice(0, end === -1 ? undefined : end)
      .filter(site => !isGiven(site.getFileName() ?? '')));
  }
  if (format !== undefined) Error.prepareStackTrace = shorten;
  const stack = String(thrown.stack);
  if (Error.prepareStackTrace === shorten) Error.prepareStackTrace = format!;
  return stack;
}

/** The frames inside the operation that are neither the kit's, nor Node's, nor a package's. */
function framesOf(stack: string): readonly ThrownFrame[] {
  const frames: ThrownFrame[] = [];
  for (const {label, file, line} of parseStack(scripts.mapStack(stack))) {
    if (file.startsWith(GUEST)) break;
    if (isGiven(file)) continue;
    frames.push({
      name: label,
      module: `#solution/${file.replace(/^.*[\\/]/, '').replace(/\.[jt]s$/, '')}`,
      line,
    });
    if (frames.length === FRAMES_SHOWN) break;
  }
  return frames;
}
