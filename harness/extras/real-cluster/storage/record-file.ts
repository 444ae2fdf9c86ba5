/**
 * The disk of one real server: its records in a file, safe when `sync` says so.
 *
 * Promises:
 *   1. What was appended before a sync is on the disk when the sync's promise resolves (fdatasync).
 *   2. A rewrite happens whole or not at all: a new file, its fsync, a rename, the folder's fsync.
 *   3. Opening cuts a torn tail and says so. A file that is damaged, another's, of another version,
 *      missing, or shorter than when it was closed is refused, and left as it is.
 *   4. After a failure nothing more is written, and every promise is rejected with it.
 * Read next: server-process.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {WireText} from '../../../host/box';
import {lockFolder} from '../../../system/folder-lock';
import {rename} from '../../../system/held-files.js';
import {removeNow} from '../../../system/remove-folder.js';
import {syncFolder, syncFolderLater} from '../../../system/sync-folder';
import {renameWhenFree, whenFree} from '../../../system/when-free';
import {
  headerLine, readRecords, RecordFileError, recordLine, recordLineInTurns, WHAT_NOW,
} from './record-format';
import type {Owner} from './record-format';
import {writeAt, writeNow} from './write-at';

const RECORDS = 'records';
const BESIDE = 'records.new';
/** There while no server runs: how long the file was when it was closed. */
const CLOSED = 'closed';

/**
 * With this flag a write returns when its own bytes are safe: one wait instead of two. macOS has
 * the flag, too, but leaves such bytes in the cache of the disk.
 */
const WRITES_THROUGH = process.platform === 'linux' ? fs.constants.O_DSYNC : undefined;

/**
 * A file grows by so many NUL bytes at a time. To overwrite them costs a disk half of what growing
 * costs, since the length of the file need not be synced too.
 */
const ROOM = Buffer.alloc(512 * 1024);

/** To write more than this takes a while. */
const FEW_BYTES = 64 * 1024;

export interface RecordFileOptions {
  readonly folder: string;
  readonly owner: Owner;
  /** Appended bytes stay in memory until a sync, so that even kill -9 loses them. */
  readonly holdUnsynced?: boolean;
  /**
   * Whether this server may stand still while it saves a few records. Another thread does not hold
   * it up, but to hand over to that and back costs as much as a third of the sync.
   */
  readonly mayStandStill?: () => boolean;
}

/** Makes the folder of a server that has no records yet. */
export function createRecordFile(folder: string, owner: Owner): void {
  fs.mkdirSync(folder, {recursive: true});
  const beside = path.join(folder, BESIDE);
  fs.writeFileSync(beside, headerLine(owner), {flush: true});
  rename(beside, path.join(folder, RECORDS));
  syncFolder(folder);
}

export class RecordFile {
  /** The records that were there when it was opened. */
  readonly records: readonly WireText[];
  /** How many bytes of a torn tail were cut off then. */
  readonly bytesCut: number;
  /** How often the disk was waited for. */
  syncs = 0;
  private pending: Buffer[] = [];
  /** The file's length with the room at its end; Infinity once there is no more to be had. */
  private bytesWithRoom: number;
  /** Writes to it are safe when they return; undefined where the system cannot do that. */
  private throughFd: number | undefined;
  /** Something was written that no sync has followed yet. */
  private hasUnsynced = true;
  /** The last operation; operations run one after the other. */
  private last: Promise<void> = Promise.resolve();
  private underWay = 0;
  private failure: Error | undefined;
  private flushAt: NodeJS.Immediate | undefined;

  private constructor(
    private readonly options: RecordFileOptions, private fd: number, private bytes: number,
    private readonly unlock: () => void, found: readonly WireText[], bytesCut: number,
  ) {
    this.records = found;
    this.bytesWithRoom = bytes;
    this.bytesCut = bytesCut;
    this.throughFd = openThrough(options.folder);
  }

  /** @throws RecordFileError, and leaves the folder as it was. */
  static open(options: RecordFileOptions): RecordFile {
    const {folder, owner} = options;
    const file = path.join(folder, RECORDS);
    let unlock = (): void => undefined;
    try {
      unlock = lockFolder(folder);
      const bytes = fs.existsSync(file) ? fs.readFileSync(file) : undefined;
      if (bytes === undefined) throw new RecordFileError(`${file} is missing. ${WHAT_NOW}`);
      const {records, wholeBytes, tornBytes} = readRecords(bytes, owner, file);
      refuseShorter(folder, bytes.length);
      const fd = fs.openSync(file, 'r+');
      if (wholeBytes < bytes.length) cut(fd, wholeBytes);
      removeNow(path.join(folder, BESIDE));
      removeNow(path.join(folder, CLOSED));
      syncFolder(folder);
      return new RecordFile(options, fd, wholeBytes, unlock, records, tornBytes);
    } catch (error) {
      unlock();
      throw inOwnWords(folder, error);
    }
  }

  /** Bytes of the file, what waits for a sync included. */
  get size(): number {
    return this.pending.reduce((sum, line) => sum + line.length, this.bytes);
  }

  append(text: WireText): void {
    this.pending.push(recordLine(text));
    if (this.options.holdUnsynced === true) return;
    this.flushAt ??= setImmediate(() => this.flush());
  }

  /** Everything that was appended so far is safe when this resolves. */
  sync(): Promise<void> {
    const lines = this.takePending();
    return this.inTurn(async () => {
      this.syncs++;
      // Messages that were sent in the same turn leave first: others can work on them meanwhile.
      await new Promise<void>(goOn => { process.nextTick(goOn); });
      if (!this.hasUnsynced && this.throughFd !== undefined) {
        await this.write(lines, this.throughFd);
        return;
      }
      await this.write(lines);
      await dataSync(this.fd);
      this.hasUnsynced = false;
    });
  }

  /** Replaces all records; what was appended and not synced goes with them. */
  rewrite(texts: readonly WireText[]): Promise<void> {
    this.takePending();
    return this.inTurn(async () => {
      const pieces = [headerLine(this.options.owner)];
      for (const text of texts) pieces.push(...await recordLineInTurns(text));
      await this.replaceFile(pieces);
    });
  }

  /** Ends in good order: what was appended is saved, and the length is kept for the next start. */
  async close(): Promise<void> {
    const {folder} = this.options;
    await this.sync();
    cut(this.fd, this.bytes);
    this.closeFiles();
    fs.writeFileSync(path.join(folder, CLOSED), `${this.bytes}\n`, {flush: true});
    this.unlock();
  }

  private takePending(): readonly Buffer[] {
    const lines = this.pending;
    this.pending = [];
    clearImmediate(this.flushAt);
    this.flushAt = undefined;
    return lines;
  }

  /** Hands over to the system what nobody has asked to be synced. */
  private flush(): void {
    const lines = this.takePending();
    // An error here is told by the next sync.
    this.inTurn(async () => {
      this.hasUnsynced = true;
      await this.write(lines);
    }).catch(() => undefined);
  }

  private inTurn(operation: () => Promise<void>): Promise<void> {
    const run = async (): Promise<void> => {
      try {
        if (this.failure !== undefined) throw this.failure;
        await operation();
      } catch (error) {
        this.failure ??= error as Error;
        throw this.failure;
      } finally {
        this.underWay--;
      }
    };
    const mine = this.underWay++ === 0 ? run() : this.last.then(run, run);
    this.last = mine;
    return mine;
  }

  private async write(lines: readonly Buffer[], fd = this.fd): Promise<void> {
    if (lines.length === 0) return;
    const bytes = lines.length === 1 ? lines[0] as Buffer : Buffer.concat(lines);
    const isShort = bytes.length <= FEW_BYTES && this.options.mayStandStill?.() === true;
    if (isShort) writeNow(fd, bytes, this.bytes);
    else await writeAt(fd, bytes, this.bytes);
    this.bytes += bytes.length;
    if (this.bytes > this.bytesWithRoom) await this.makeRoom();
  }

  /** Where the disk has no room to spare, the file grows by what it holds. */
  private async makeRoom(): Promise<void> {
    // The room is to be on the disk, too: a write into it then costs nothing but its bytes.
    this.hasUnsynced = true;
    try {
      await writeAt(this.fd, ROOM, this.bytes);
      this.bytesWithRoom = this.bytes + ROOM.length;
    } catch {
      this.bytesWithRoom = Infinity;
    }
  }

  private closeFiles(): void {
    fs.closeSync(this.fd);
    if (this.throughFd !== undefined) fs.closeSync(this.throughFd);
  }

  /**
   * Windows replaces no file that is open, not even one of the same process. So the old file is
   * closed first. It stays whole until the rename: a crash before that leaves it as it was.
   */
  private async replaceFile(pieces: readonly Buffer[]): Promise<void> {
    const {folder} = this.options;
    const beside = path.join(folder, BESIDE);
    const records = path.join(folder, RECORDS);
    this.syncs++;
    await fs.promises.writeFile(beside, pieces, {flush: true});
    this.closeFiles();
    await renameWhenFree(beside, records);
    await syncFolderLater(folder);
    this.fd = await whenFree(() => fs.openSync(records, 'r+'));
    this.throughFd = openThrough(folder);
    this.bytes = pieces.reduce((sum, {length}) => sum + length, 0);
    this.bytesWithRoom = this.bytes;
  }
}

function openThrough(folder: string): number | undefined {
  if (WRITES_THROUGH === undefined) return undefined;
  return fs.openSync(path.join(folder, RECORDS), fs.constants.O_RDWR | WRITES_THROUGH);
}

/** The system's error, with the folder that cannot be used. */
function inOwnWords(folder: string, error: unknown): unknown {
  const {code, message} = error as NodeJS.ErrnoException;
  if (error instanceof RecordFileError || code === undefined) return error;
  return new RecordFileError(`${folder} cannot be used (${message})`);
}

function refuseShorter(folder: string, bytes: number): void {
  const marker = path.join(folder, CLOSED);
  if (!fs.existsSync(marker)) return;
  const before = Number(fs.readFileSync(marker, 'utf8'));
  if (bytes >= before) return;
  throw new RecordFileError(`${path.join(folder, RECORDS)} has ${bytes} bytes, and had ${before} ` +
    `when its server was stopped: something cut it off. ${WHAT_NOW}`);
}

function cut(fd: number, bytes: number): void {
  fs.ftruncateSync(fd, bytes);
  fs.fsyncSync(fd);
}

function dataSync(fd: number): Promise<void> {
  return new Promise((done, failed) => {
    fs.fdatasync(fd, error => {
      if (error === null) done();
      else failed(error);
    });
  });
}
