/** Files as people save them have the same words, and pieces of them are cut between words. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {JOBS, linesOf} from '../../../../../harness/guests/mapreduce/jobs';
import {
  piecesOf, readPiece,
} from '../../../../../harness/extras/real-cluster/mapreduce/text-pieces';

const TEXT = 'Der Käse und der Bär.\nThe whale’s café, don\'t worry\nnaïve façade 42\n'.repeat(40);

describe('pieces of texts', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-texts-'));
  after(() => fs.rmSync(folder, {recursive: true}));

  const saved = (bytes: Buffer | string): string => {
    const file = path.join(folder, 'text.txt');
    fs.writeFileSync(file, bytes);
    return file;
  };
  const wordsOf = (file: string, pieceBytes: number): readonly string[] =>
    linesOf(piecesOf(file, pieceBytes).flatMap(piece => JOBS.words.map('', readPiece(piece))));
  const utf16 = Buffer.from(TEXT, 'utf16le');
  const windows = Buffer.from(TEXT.replaceAll('’', '\u0092'), 'latin1');

  const ways: Readonly<Record<string, Buffer | string>> = {
    'with ends of lines of Windows': TEXT.replaceAll('\n', '\r\n'),
    'with those of old Macs': TEXT.replaceAll('\n', '\r'),
    'with a mark': `\ufeff${TEXT}`,
    'with accents apart from their letters': TEXT.normalize('NFD'),
    'as UTF-16 with a mark': Buffer.concat([Buffer.from([0xff, 0xfe]), utf16]),
    'as UTF-16 in the other order': Buffer.concat([
      Buffer.from([0xfe, 0xff]), Buffer.from(utf16).swap16(),
    ]),
    'as Windows-1252': windows,
    'as both, one behind the other': Buffer.concat([Buffer.from(TEXT), windows]),
  };

  for (const [how, bytes] of Object.entries(ways)) {
    it(`have the same words if they were saved ${how}`, () => {
      const isDouble = how.startsWith('as both');
      const expected = wordsOf(saved(isDouble ? TEXT + TEXT : TEXT), 1e6);
      expect(wordsOf(saved(bytes), 1e6)).to.deep.equal(expected);
    });
  }

  it('are cut between words, wherever that is', () => {
    const counts = (bytes: Buffer | string, size: number): ReadonlyMap<string, number> => {
      const sums = new Map<string, number>();
      for (const line of wordsOf(saved(bytes), size)) {
        const [word = '', count] = line.split(' ');
        sums.set(word, (sums.get(word) ?? 0) + Number(count));
      }
      return sums;
    };
    const whole = counts(TEXT, 1e6);
    expect(whole.get('whale\'s')).to.equal(40);
    for (const size of [1, 7, 100, 101]) {
      expect(counts(TEXT, size)).to.deep.equal(whole);
      expect(counts(ways['as UTF-16 with a mark']!, size)).to.deep.equal(whole);
      expect(counts(windows, size)).to.deep.equal(whole);
    }
  });

  it('are one, without a word, of an empty file', () => {
    expect(piecesOf(saved(''), 10).map(readPiece)).to.deep.equal(['']);
  });

  it('are refused in one line where there is no text', () => {
    expect(() => piecesOf(folder, 10)).to.throw(/ is a folder: name the files in it, as in /);
    expect(() => piecesOf(path.join(folder, 'none'), 10)).to.throw(/^there is no file /);
    const picture = Buffer.from(Array.from({length: 2_000}, (_, n) => n % 256));
    expect(() => piecesOf(saved(picture), 10)).to.throw(/ is not text, or /);
    expect(() => piecesOf(saved(utf16), 10)).to.throw('UTF-16 without a byte order mark');
  });
});
