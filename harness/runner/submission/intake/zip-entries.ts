/**
 * Reads the zips that people hand in or download, in Node.js and in a browser.
 *
 * Promises: an entry is unpacked only on request, and must match its size and its CRC. A zip stores
 * each name twice, and both must agree. Errors of the file system pass through unchanged.
 * Read next: zip-file.ts; gradebook/course-folder/class-zip.ts.
 */
import type {Entry, FileEntry} from '@zip.js/zip.js';
import {shownName} from './choose';
import {isOfFiles, Refused} from './refused';

type ZipLibrary = typeof import('@zip.js/zip.js');

/** A Uint8Array fits, and so does a BytesOnDisk. */
export interface ZipBytes {
  readonly length: number;
  subarray(start: number, end: number): Uint8Array;
}

export interface ZipEntry {
  /** It has '/' between folders. A folder's own entry ends with '/'. */
  readonly name: string;
  readonly bytes: number;
  readonly modifiedAt: Date;
  /** True if `modifiedAt` is the time on a clock, written as if it were UTC. */
  readonly isWallTime: boolean;
  readonly kind: 'a file' | 'a link' | 'a device' | 'encrypted';
  /** @throws Refused, perhaps after some chunks. */
  readonly unpack: (write: (chunk: Uint8Array) => unknown) => Promise<void>;
}

const MADE_ON_UNIX = 3;
const UNIX_KINDS = {mask: 0o170000, link: 0o120000, file: 0o100000};
const LOCAL_HEADER_BYTES = 30;
const DAMAGED = 'this zip is damaged: it cannot be unpacked; pack it again';

/** @throws Refused */
export async function* zipEntries(zip: ZipBytes, entriesMax: number): AsyncGenerator<ZipEntry> {
  const library = loadLibrary();
  const source = new library.Reader(undefined);
  source.size = zip.length;
  source.readUint8Array = (start, length) =>
    Promise.resolve(new Uint8Array(zip.subarray(start, start + length)));
  const reader = new library.ZipReader(source, {
    useWebWorkers: false, checkCrc32: true, checkLocalDirectory: false,
    // The callers decide about names that lead out of a folder.
    filenameValidation: 'tolerant',
  });
  let count = 0;
  try {
    for await (const entry of reader.getEntriesGenerator()) {
      if (++count > entriesMax) throw new Refused(`it holds more than ${entriesMax} files`);
      if (!hasSameLocalName(entry, zip)) throw new Refused(DAMAGED);
      yield describeEntry(entry);
    }
  } catch (error) {
    throw explainError(error as Error, DAMAGED);
  }
  const hasUncountedEntries = reader.warnings?.some(
    ({reason}) => reason === library.WARNING_TRAILING_CENTRAL_DIRECTORY_DATA);
  if (hasUncountedEntries) throw new Refused(DAMAGED);
}

/** The library is large, and most commands read no zip. */
function loadLibrary(): ZipLibrary {
  return require('@zip.js/zip.js/index-native.js') as
    typeof import('@zip.js/zip.js/index-native.js');
}

/** No CRC covers a name, and a file with a damaged name would be passed over. */
function hasSameLocalName({offset, rawFilename}: Entry, zip: ZipBytes): boolean {
  const start = offset + LOCAL_HEADER_BYTES;
  const localName = zip.subarray(start, start + rawFilename.length);
  const decoder = new TextDecoder();
  return withSlashes(decoder.decode(localName)) === withSlashes(decoder.decode(rawFilename));
}

function withSlashes(name: string): string {
  return name.replaceAll('\\', '/');
}

function describeEntry(entry: Entry): ZipEntry {
  const name = withSlashes(entry.filename);
  const exactTime = readExactTime(entry);
  return {
    name,
    isWallTime: exactTime === undefined,
    bytes: entry.uncompressedSize,
    modifiedAt: exactTime ?? readDosTime(Number(entry.rawLastModDate)),
    kind: entryKind(entry),
    async unpack(write) {
      const sink = new WritableStream<Uint8Array>({write: chunk => void write(chunk)});
      try {
        await (entry as FileEntry).getData(sink);
      } catch (error) {
        throw explainError(error as Error, `this zip is damaged: ${shownName(name)} is corrupt`);
      }
    },
  };
}

/** A field may be present without a time, or hold a zero in place of one. */
function readExactTime(entry: Entry): Date | undefined {
  const fields = [
    entry.extraFieldNTFS,
    entry.extraFieldExtendedTimestamp,
    entry.extraFieldUnixType1,
    entry.extraFieldPkwareUnix,
  ];
  const times = fields.flatMap(field => field?.lastModDate ?? []);
  return times.find(time => time.getTime() > 0);
}

/** The library would use this machine's time zone, and every machine must read the same time. */
function readDosTime(packed: number): Date {
  const bits = (first: number, count: number): number => (packed >>> first) % 2 ** count;
  const year = 1980 + bits(25, 7);
  const month = bits(21, 4);
  const day = bits(16, 5);
  const hour = bits(11, 5);
  const minute = bits(5, 6);
  const second = 2 * bits(0, 5);
  return new Date(Date.UTC(year, month - 1, day, hour, minute, second));
}

/** Only a zip that was made on Unix can hold links and devices. */
function entryKind({encrypted, versionMadeBy, externalFileAttributes}: Entry): ZipEntry['kind'] {
  if (encrypted) return 'encrypted';
  if (versionMadeBy >>> 8 !== MADE_ON_UNIX) return 'a file';
  const kind = (externalFileAttributes >>> 16) & UNIX_KINDS.mask;
  if (kind === 0 || kind === UNIX_KINDS.file) return 'a file';
  return kind === UNIX_KINDS.link ? 'a link' : 'a device';
}

function explainError(error: Error, defaultReason: string): Error {
  if (error instanceof Refused || isOfFiles(error)) return error;
  const library = loadLibrary();
  switch (error.message) {
    case library.ERR_BAD_FORMAT:
    case library.ERR_EOCDR_NOT_FOUND:
      return new Refused('this zip is damaged: its end is missing, or it never was a zip');
    case library.ERR_SPLIT_ZIP_FILE:
      return new Refused('this zip is one part of several: hand in one whole zip');
    case library.ERR_UNSUPPORTED_COMPRESSION:
      return new Refused(
        'this zip is packed in a way that is not read here: pack it again as a plain zip');
    case library.ERR_ENCRYPTED:
    case library.ERR_ENCRYPTED_CENTRAL_DIRECTORY:
    case library.ERR_UNSUPPORTED_ENCRYPTION:
      return new Refused('this zip is encrypted: hand it in without a password');
    default:
      return new Refused(defaultReason);
  }
}
