/**
 * A library for Windows with one function, which is another library's function.
 *
 * Node.js asks `bcryptprimitives.dll` for random bytes, and Wine 8 has no such file. Its
 * `advapi32.dll` has a function that does the same. A PE file can name that function as its own
 * ("forwarding"), so it needs no machine code.
 * Source: Microsoft's "PE Format": the headers, and section ".edata".
 * Read next: versions-wine.ts.
 */

export interface Forwarded {
  /** 'bcryptprimitives.dll'. */
  readonly library: string;
  readonly exported: string;
  /** The library without its ending, a dot, and the function: 'advapi32.SystemFunction036'. */
  readonly target: string;
}

type Field = readonly [bytes: 1 | 2 | 4 | 8, value: number];

const FILE_ALIGNMENT = 0x200;
const SECTION_ALIGNMENT = 0x1000;
/** The only section begins on the second page, behind the headers. */
const SECTION_AT = SECTION_ALIGNMENT;
const DIRECTORIES = 16;
const EXPORT_DIRECTORY_BYTES = 40;

export function forwardingLibrary(forwarded: Forwarded): Buffer {
  const exports = padded(exportSection(forwarded));
  return Buffer.concat([padded(headers(exports.length)), exports]);
}

/** The export directory, its three tables of one entry each, and the texts that these point to. */
function exportSection({library, exported, target}: Forwarded): Buffer {
  const functions = SECTION_AT + EXPORT_DIRECTORY_BYTES;
  const [names, ordinals, texts] = [functions + 4, functions + 8, functions + 10];
  const exportedAt = texts + library.length + 1;
  const targetAt = exportedAt + exported.length + 1;
  return Buffer.concat([
    // Flags, time, version, name, first ordinal, numbers of functions and names, three tables.
    fields([4, 0], [4, 0], [4, 0], [4, texts], [4, 1], [4, 1], [4, 1],
      [4, functions], [4, names], [4, ordinals]),
    // An address within this section is no code: it is the text of a forwarded function.
    fields([4, targetAt], [4, exportedAt], [2, 0]),
    Buffer.from([library, exported, target].map(text => `${text}\0`).join(''), 'latin1'),
  ]);
}

function headers(sectionBytes: number): Buffer {
  const optional = optionalHeader(sectionBytes);
  const peAt = 0x40;
  const dos = Buffer.alloc(peAt);
  dos.write('MZ');
  dos.writeUInt32LE(peAt, 0x3c);
  return Buffer.concat([
    dos, Buffer.from('PE\0\0', 'latin1'),
    // x64, one section, no symbols; a library that may lie anywhere.
    fields([2, 0x8664], [2, 1], [4, 0], [4, 0], [4, 0], [2, optional.length], [2, 0x2022]),
    optional,
    Buffer.from('.edata\0\0', 'latin1'),
    // Its size and address in memory, then in the file; it is data, and can be read.
    fields([4, sectionBytes], [4, SECTION_AT], [4, sectionBytes], [4, FILE_ALIGNMENT],
      [4, 0], [4, 0], [2, 0], [2, 0], [4, 0x4000_0040]),
  ]);
}

function optionalHeader(sectionBytes: number): Buffer {
  const directories = Buffer.alloc(8 * DIRECTORIES);
  fields([4, SECTION_AT], [4, sectionBytes]).copy(directories);
  return Buffer.concat([
    // 64 bits; no code, no entry point.
    fields([2, 0x20b], [2, 0], [4, 0], [4, sectionBytes], [4, 0], [4, 0], [4, 0]),
    // Where it likes to lie, alignments, and version 6 of Windows.
    fields([8, 0x1_8000_0000], [4, SECTION_ALIGNMENT], [4, FILE_ALIGNMENT],
      [2, 6], [2, 0], [2, 0], [2, 0], [2, 6], [2, 0], [4, 0]),
    // Sizes of the image and its headers, no checksum, a program without a window, relocatable.
    fields([4, 2 * SECTION_ALIGNMENT], [4, FILE_ALIGNMENT], [4, 0], [2, 3], [2, 0x100]),
    // Reserved and committed memory of stack and heap, which a library has no use for.
    fields([8, 0x10_0000], [8, 0x1000], [8, 0x10_0000], [8, 0x1000], [4, 0], [4, DIRECTORIES]),
    directories,
  ]);
}

/** Numbers one after the other, the lowest byte first. */
function fields(...all: readonly Field[]): Buffer {
  return Buffer.concat(all.map(([bytes, value]) => {
    const field = Buffer.alloc(8);
    field.writeBigUInt64LE(BigInt(value));
    return field.subarray(0, bytes);
  }));
}

function padded(part: Buffer): Buffer {
  const missing = (FILE_ALIGNMENT - part.length % FILE_ALIGNMENT) % FILE_ALIGNMENT;
  return Buffer.concat([part, Buffer.alloc(missing)]);
}
