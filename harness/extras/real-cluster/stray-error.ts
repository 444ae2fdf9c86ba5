/**
 * What nobody caught in a server's process: an error of the subject's driver or transport, or ours.
 *
 * Read next: server-process.ts.
 */
import type {BoxSpec} from '../../host/box';
import {faultOf} from '../../host/faults';
import {findSubject, modulesOfProcess} from '../../scenario/subject';
import type {ServerOptions} from './server-options';
import {StudentFault} from './student-parts';

/** One line, with the place in the subject's files if the error came from there. */
export function describeStray(error: unknown, options: ServerOptions): string {
  if (error instanceof StudentFault) return `its code cannot be used. ${error.message}`;
  const modules = modulesOfProcess(findSubject(options.subject));
  const spec: BoxSpec = {id: options.self, program: '', modules};
  const {text, file, line} = faultOf(error, spec, () => null);
  if (file !== null && !file.startsWith('harness/')) {
    return `its code stopped. ${file}:${line}: ${text}`;
  }
  const stack = error instanceof Error ? error.stack ?? error.message : String(error);
  // A rejected promise of a socket or a disk has no frame of the code that failed to catch it.
  return 'nothing caught this error, and its stack does not show whose code should have: ' +
    stack.replace(/\s*\n\s*/g, ' | ');
}
