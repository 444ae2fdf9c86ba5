/**
 * `flotilla samples`: says where the bundled submissions are, and writes them if need be.
 *
 * Read next: grader/make-samples.ts.
 */
import path from 'node:path';
import {samplesFolder} from '../grader/make-samples';

export function samplesCommand(): Promise<void> {
  process.stdout.write(`The samples are in ${path.relative(process.cwd(), samplesFolder())}\n`);
  return Promise.resolve();
}
