/**
 * Tells a damaged kit from a student's mistake while a box loads its modules.
 *
 * Only reading and compiling count. An error in running code of the kit may have its cause in the
 * student's files, so it stays theirs.
 * Read next: module-loader.ts; faults.ts.
 */
import {isStackOverflow} from './stack-overflow';

/** A fault is the kit's only by this class, because any code can give an error a name. */
export class KitDamaged extends Error {
  override readonly name = 'KitDamaged';
}

/** @param name of the file or package. @throws KitDamaged */
export function readFromKit<Result>(name: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (isStackOverflow(error as Error)) throw error;
    const [reason] = String((error as Error).message).split('\n');
    throw new KitDamaged(`cannot load ${name.replaceAll('\\', '/')} (${reason})`);
  }
}
