/** The ways in which a power cut, a bad disk or a careless tool leaves a file of a cache. */
import fs from 'node:fs';
import path from 'node:path';

const BLOCK_BYTES = 4096;

function rewriting(change: (bytes: Buffer) => Buffer): (file: string) => void {
  return file => fs.writeFileSync(file, change(fs.readFileSync(file)));
}

function flipped(bytes: Buffer, index: number): Buffer {
  return bytes.fill((bytes[index] ?? 0) ^ 1, index, index + 1);
}

export const DAMAGES: Readonly<Record<string, (file: string) => void>> = {
  'has zeros in its last block':
    rewriting(bytes => bytes.fill(0, Math.max(bytes.length - BLOCK_BYTES, bytes.length >> 1))),
  'is all zeros': rewriting(bytes => bytes.fill(0)),
  'is four zeros': rewriting(() => Buffer.alloc(4)),
  'has a flipped bit in the middle': rewriting(bytes => flipped(bytes, bytes.length >> 1)),
  'has a flipped bit at the end': rewriting(bytes => flipped(bytes, bytes.length - 1)),
  'is cut short': rewriting(bytes => bytes.subarray(0, bytes.length >> 1)),
  'is empty': rewriting(() => Buffer.alloc(0)),
  'is gone': file => fs.unlinkSync(file),
  'has become a folder': file => {
    fs.unlinkSync(file);
    fs.mkdirSync(file);
    fs.writeFileSync(path.join(file, 'stray'), 'text');
  },
};

export function filesBelow(folder: string): readonly string[] {
  return fs.readdirSync(folder, {recursive: true, withFileTypes: true})
    .filter(entry => entry.isFile())
    .map(entry => path.join(entry.parentPath, entry.name));
}
