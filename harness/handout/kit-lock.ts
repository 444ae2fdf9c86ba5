/**
 * The lock file of the kit's packages, in a clone and in an installed kit.
 *
 * Promises: students' copies and autograders get the versions that the kit was tested with.
 * Read next: keep-lock.js, which makes the copy that an installed kit has.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';

/** The name that npm reads. */
export const LOCK_FILE = 'package-lock.json';
/** The name under which npm packs it. */
const PACKED_LOCK_FILE = 'kit-lock.json';

export function kitLockText(): string {
  const files = [LOCK_FILE, PACKED_LOCK_FILE].map(name => path.join(root, name));
  const file = files.find(fs.existsSync) ?? files[0]!;
  return fs.readFileSync(file, 'utf8').replaceAll('\r\n', '\n');
}
