/**
 * Large snapshots as files beside the records of a server, which only hold their names.
 *
 *     S1/snapshot-1000001-130000411-8d777f38     index, bytes and CRC-32 of its JSON text
 *
 * Promises: a file that has its name is whole and on the disk. It is written a piece at a time, and
 * the server has its turn between two pieces.
 * Read next: snapshot-text.ts, what is in a file; snapshot-exchange.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {WireText} from '../../../host/box';
import type {Json} from '../../../raft/messages';
import {removeNow} from '../../../system/remove-folder.js';
import {syncFolderLater} from '../../../system/sync-folder';
import {renameWhenFree} from '../../../system/when-free';
import type {ReachedSnapshot} from './filed-snapshots';
import {PacedFile} from './paced-file';
import {RecordFileError, shownSum, WHAT_NOW} from './record-format';
import {indexOfFile} from './snapshot-names';
import {jsonLines, snapshotPieces, readSnapshotText} from './snapshot-text';

/** A record's own field. In a text that a client wrote, the quotes are escaped. */
const NAMED = /"(?:snapshotFile|changesFile)":"(snapshot-\d+-\d+-[0-9a-f]{8})"/g;
/** Any mention: records may hold JSON within a text, and clients may write what they like. */
const MENTIONED = /(snapshot-\d+-\d+-[0-9a-f]{8})/g;
/** A whole file has its size and checksum in its name. */
const OWN_FILE = /^snapshot-\d+(-\d+-[0-9a-f]{8}(\.new)?|(-changes)?\.new)$/;
const UNFINISHED = '.new';
const COPY_BYTES = 256 * 1024;
/** Changes that come while so many bytes are written may stay in the log. */
const FEW_BYTES = 200_000;
/** On a disk that is slower than the clients, the changes would never end. */
const ROUNDS_MOST = 20;

export class SnapshotFiles {
  /** Contents that were read when the server started, and are not asked for yet. */
  private readonly contents = new Map<string, Json>();

  constructor(private readonly folder: string) {}

  /**
   * Before the server starts: all that its records name is there, and nothing else.
   * @throws RecordFileError
   */
  open(records: readonly WireText[]): void {
    for (const name of namesIn(records, NAMED)) this.contents.set(name, this.read(name));
    const mentioned = namesIn(records, MENTIONED);
    for (const name of this.present()) {
      if (!mentioned.has(name)) removeNow(path.join(this.folder, name));
    }
  }

  has(name: string): boolean {
    return fs.existsSync(path.join(this.folder, name));
  }

  /** The content of a file. @throws RecordFileError */
  take(name: string): Json {
    const content = this.contents.get(name) ?? this.read(name);
    this.contents.delete(name);
    return content;
  }

  /** Returns the name. @throws NotJson if the state is no plain JSON. */
  save(index: number, state: Json): Promise<string> {
    return this.write(`snapshot-${index}`, async file => {
      for (const piece of snapshotPieces(state)) await file.write(Buffer.from(piece));
    });
  }

  /**
   * Saves what was applied after the state at `index`, and what is applied meanwhile, until only
   * little is missing. Its name has the index of its state, too.
   * @returns undefined if the server has got a later snapshot meanwhile.
   */
  async saveChanges(
    index: number, changesAfter: ReachedSnapshot['changesAfter'],
  ): Promise<{readonly index: number; readonly changesFile: string} | undefined> {
    let through = index;
    let isKnown = true;
    const changesFile = await this.write(`snapshot-${index}-changes`, async file => {
      let before = '[\n';
      for (let round = 0; round < ROUNDS_MOST; round++) {
        const changes = changesAfter(through);
        isKnown = changes !== undefined;
        if (changes === undefined) break;
        const {bytes} = file;
        for (const line of jsonLines(changes)) {
          await file.write(Buffer.from(before + line));
          before = ',\n';
        }
        through += changes.length;
        if (file.bytes - bytes < FEW_BYTES) break;
      }
      await file.write(Buffer.from(before === '[\n' ? '[\n]' : '\n]'));
    });
    if (isKnown) return {index: through, changesFile};
    await fs.promises.unlink(path.join(this.folder, changesFile));
    return undefined;
  }

  /**
   * Takes a file over from another server of this machine.
   * @throws Error if it is not there, or not as its name says.
   */
  async copyFrom(folder: string, name: string): Promise<void> {
    const source = await fs.promises.open(path.join(folder, name), 'r');
    try {
      await this.write(name, file => copyAll(source, file), name);
    } finally {
      await source.close();
    }
  }

  /** Snapshots before the one that the records name are of no use any more. */
  async removeBefore(records: readonly WireText[]): Promise<void> {
    const present = this.present().sort((a, b) => indexOfFile(b) - indexOfFile(a));
    // A client's text may name a file that never was.
    const latest = present.find(name => records.some(record => record.includes(name)));
    if (latest === undefined) return;
    for (const name of present) {
      // A file that is being written is no concern of this one.
      if (name.endsWith(UNFINISHED) || indexOfFile(name) >= indexOfFile(latest)) continue;
      // One that cannot be removed goes when the server starts again.
      await fs.promises.unlink(path.join(this.folder, name)).catch(() => undefined);
    }
  }

  /**
   * Writes a file that has its name only when it is whole, and returns that name.
   * @throws Error if it was to have another name.
   */
  private async write(
    unfinished: string, fill: (file: PacedFile) => Promise<void>, expected?: string,
  ): Promise<string> {
    const beside = path.join(this.folder, `${unfinished}${UNFINISHED}`);
    try {
      const file = await PacedFile.create(beside);
      try {
        await fill(file);
      } finally {
        await file.close();
      }
      const name = `snapshot-${indexOfFile(unfinished)}-${file.bytes}-${shownSum(file.sum)}`;
      if (name !== (expected ?? name)) throw new Error(`${expected} is not as it was written`);
      await renameWhenFree(beside, path.join(this.folder, name));
      await syncFolderLater(this.folder);
      return name;
    } catch (error) {
      await fs.promises.unlink(beside).catch(() => undefined);
      throw error;
    }
  }

  private present(): string[] {
    return fs.readdirSync(this.folder).filter(name => OWN_FILE.test(name));
  }

  private read(name: string): Json {
    const file = path.join(this.folder, name);
    if (!fs.existsSync(file)) throw new RecordFileError(`${file} is missing. ${WHAT_NOW}`);
    const damaged =
      new RecordFileError(`${file} is damaged: it does not match its checksum. ${WHAT_NOW}`);
    try {
      const {state, sum} = readSnapshotText(file);
      if (name.endsWith(shownSum(sum))) return state;
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
    }
    throw damaged;
  }
}

async function copyAll(source: fs.promises.FileHandle, file: PacedFile): Promise<void> {
  const piece = Buffer.allocUnsafe(COPY_BYTES);
  for (;;) {
    const {bytesRead} = await source.read(piece, 0, piece.length, null);
    if (bytesRead === 0) return;
    await file.write(piece.subarray(0, bytesRead));
  }
}

function namesIn(records: readonly WireText[], pattern: RegExp): ReadonlySet<string> {
  return new Set(records.flatMap(record =>
    [...record.matchAll(pattern)].map(([, name = '']) => name)));
}
