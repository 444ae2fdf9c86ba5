/**
 * Gives the path of a page of the manual, as seen from the folder in which the command runs.
 *
 * That may be a course folder, or a project that has the kit in node_modules.
 * Read next: docs/README.md.
 */
import path from 'node:path';
import {root} from '../host/register.js';

/** @param file is a name in docs/, such as 'policy.md'. */
export function manualPage(file: string): string {
  return path.relative(process.cwd(), path.join(root, 'docs', file));
}
