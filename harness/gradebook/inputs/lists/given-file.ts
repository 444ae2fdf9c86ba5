/**
 * Reads a list or a JSON file that an instructor names, up to a stated size.
 *
 * Promises: a file that is too large is refused before it is read. A pipe or a device is read up to
 * the limit and no further.
 * Read next: table.ts and inputs/json-text.ts, which limit lines, cells and nesting.
 */
import {readAtMost} from '../../../system/named-file';
import {ListMistake} from './list-mistake';

const MEGABYTE = 1024 * 1024;
const LIMITS = {
  list: {megabytes: 32, called: 'a list'},
  json: {megabytes: 4, called: 'a JSON file'},
  /** Platforms' files and the kit's own hold whole texts of tests and questions. */
  records: {megabytes: 256, called: 'such a file'},
} as const;

export type GivenKind = keyof typeof LIMITS;

/** The reason is kept apart for callers that put the file's name in front of it themselves. */
export class UnreadableFile extends ListMistake {
  constructor(file: string, readonly reason: string) {
    super(`${file} ${reason}`);
  }
}

/** @throws UnreadableFile */
export function readGivenFile(file: string, kind: GivenKind): Buffer {
  const {megabytes, called} = LIMITS[kind];
  let bytes: Buffer | undefined;
  try {
    bytes = readAtMost(file, megabytes * MEGABYTE);
  } catch (error) {
    throw new UnreadableFile(file, `cannot be read: ${(error as Error).message}`);
  }
  if (bytes !== undefined) return bytes;
  throw new UnreadableFile(file, `is too large: ${called} may have at most ${megabytes} MB`);
}
