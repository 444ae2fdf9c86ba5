/**
 * The name of a file with a large state, which stands for it in records and messages.
 *
 * Programs inside and outside of boxes import this file, so it imports next to nothing.
 * Read next: snapshot-files.ts.
 */
import {isAscii} from 'node:buffer';
import type {Json} from '../../../raft/messages';

export type FiledSnapshot = {
  /** The state. */
  readonly snapshotFile: string;
  /** The entries that were applied after it, if there are any. */
  readonly changesFile?: string;
};

/** The files' names; undefined if the state itself is there. */
export function filedIn(data: Json): FiledSnapshot | undefined {
  const {snapshotFile, changesFile} = (data ?? {}) as Partial<FiledSnapshot>;
  if (typeof snapshotFile !== 'string') return undefined;
  return typeof changesFile === 'string' ? {snapshotFile, changesFile} : {snapshotFile};
}

/** The index of the last entry whose effect is in the state; changes have that of their state. */
export function indexOfFile(name: string): number {
  return Number(name.split('-')[1]);
}

export function bytesOfFile(name: string): number {
  return Number(name.split('-')[2]);
}

/** Decodes UTF-8. Most bytes are ASCII, and to copy those takes a tenth of the time. */
export function decodeUtf8(bytes: Buffer): string {
  return bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
}
