/** Lets the disk fill up in the middle of a command. */
import fs from 'node:fs';
import sinon from 'sinon';
import {printedBy} from './trial-course';

/**
 * Returns the command's error, or undefined if the room was enough.
 *
 * @param hasRoom is asked before each file that is written whole.
 */
export async function onFullDisk(
  hasRoom: (file: string) => boolean, command: () => unknown,
): Promise<Error | undefined> {
  const {writeFileSync} = fs;
  const stub = sinon.stub(fs, 'writeFileSync').callsFake((file, ...rest) => {
    if (hasRoom(String(file))) return writeFileSync(file, ...rest);
    throw Object.assign(new Error('ENOSPC: no space left on device'), {code: 'ENOSPC'});
  });
  try {
    await printedBy(command);
    return undefined;
  } catch (error) {
    if (error instanceof Error && error.message.includes('ENOSPC')) return error;
    throw error;
  } finally {
    stub.restore();
  }
}

export function isNoGradebook(file: string): boolean {
  return !file.includes('canvas.csv');
}
