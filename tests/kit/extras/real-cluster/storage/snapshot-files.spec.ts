/**
 * Files of large snapshots are found by a record's own field, and not by what clients write.
 *
 * Read next: harness/extras/real-cluster/storage/snapshot-files.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import zlib from 'node:zlib';
import type {Json} from '../../../../../harness/raft/messages';
import {RecordFileError} from '../../../../../harness/extras/real-cluster/storage/record-format';
import {SnapshotFiles} from '../../../../../harness/extras/real-cluster/storage/snapshot-files';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

const NEVER_WAS = 'snapshot-999999-2-deadbeef';

describe('snapshots in files', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-snapshots-')); });
  afterEach(() => removeFolder(folder));

  const texts = [NEVER_WAS, `{"snapshotFile":"${NEVER_WAS}"}`];
  for (const text of texts) {
    it(`stay, and let the server start, if a client writes ${text}`, async () => {
      const files = new SnapshotFiles(folder);
      const name = await files.save(7, {keys: ['a']});
      const records = [
        JSON.stringify({snapshot: {snapshotFile: name}}), JSON.stringify({command: text}),
      ];
      await files.removeBefore(records);
      files.open(records);
      expect(fs.readdirSync(folder)).to.deep.equal([name]);
    });
  }

  it('are missed if a record names them', () => {
    const records = [JSON.stringify({snapshot: {snapshotFile: NEVER_WAS}})];
    expect(() => new SnapshotFiles(folder).open(records)).to.throw(RecordFileError, 'is missing');
  });

  it('go when a later one has taken their place', async () => {
    const files = new SnapshotFiles(folder);
    await files.save(7, ['a']);
    const later = await files.save(8, ['a', 'b']);
    await files.removeBefore([JSON.stringify({snapshot: {snapshotFile: later}})]);
    expect(fs.readdirSync(folder)).to.deep.equal([later]);
  });
});

/** As a student's store may make it. */
const states: readonly {readonly what: string; readonly state: Json}[] = [
  {what: 'a number', state: 5},
  {what: 'an empty list', state: []},
  {what: 'lists in lists', state: [[['a', []], []], 'b']},
  {what: 'many lists', state: {a: [], b: [1], c: {d: [2, 3], e: []}, f: null, g: [null]}},
  {what: 'fields that JSON puts first', state: {b: ['b'], 1: ['one'], 0: ['zero'], c: {}}},
  {what: 'a field __proto__', state: JSON.parse('{"__proto__": ["a"], "b": {"__proto__": 1}}')},
  {what: 'texts like its own marks', state: {a: [']', '[\n', ',\n', ''], '],\n': [']']}},
  {what: 'letters of several bytes', state: {a: Array.from({length: 40_000}, () => 'ü🔑\u2028')}},
  {what: 'a long element', state: {a: ['x'.repeat(2_500_000), 'y']}},
  {what: 'many elements', state: {a: Array.from({length: 30_000}, (_, n) => [`${n}`, 'v'])}},
];

describe('a state in a file', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-snapshots-')); });
  afterEach(() => removeFolder(folder));

  for (const {what, state} of states) {
    it(`comes back as it was, and is JSON: ${what}`, async () => {
      const files = new SnapshotFiles(folder);
      const name = await files.save(7, state);
      expect(files.take(name)).to.deep.equal(state);
      expect(JSON.parse(fs.readFileSync(path.join(folder, name), 'utf8'))).to.deep.equal(state);
    });

    it(`is read without line breaks, too: ${what}`, () => {
      const text = JSON.stringify(state);
      const sum = zlib.crc32(text).toString(16).padStart(8, '0');
      const name = `snapshot-7-${Buffer.byteLength(text)}-${sum}`;
      fs.writeFileSync(path.join(folder, name), text);
      expect(new SnapshotFiles(folder).take(name)).to.deep.equal(state);
    });
  }

  const damages = [
    (bytes: Buffer): Buffer => bytes.subarray(0, -2),
    (bytes: Buffer): Buffer => Buffer.from(bytes.toString().replace('value 7', 'value 8')),
  ];
  for (const damage of damages) {
    it(`is refused if it was changed: ${damage}`, async () => {
      const files = new SnapshotFiles(folder);
      const name = await files.save(7, {a: ['value 7']});
      fs.writeFileSync(path.join(folder, name), damage(fs.readFileSync(path.join(folder, name))));
      const records = [JSON.stringify({snapshot: {data: {snapshotFile: name}}})];
      expect(() => files.open(records)).to.throw(RecordFileError, 'is damaged');
    });
  }
});
