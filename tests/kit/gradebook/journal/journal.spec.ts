/** The journal: whole lines only, whatever happened while one was written. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {RULES_VERSION} from '../../../../harness/gradebook/journal/former-rules';
import {CannotWrite, Journal, journalsIn} from '../../../../harness/gradebook/journal/journal';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {lineAt, readLines} from '../../../../harness/gradebook/journal/journal-lines';
import type {Place} from '../../../../harness/gradebook/journal/journal-lines';
import {fenced} from '../../../../harness/gradebook/journal/rules-fence';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {foundLab, foundLine, madeRun, seenLine} from '../grading/made-grades';

const LINES: readonly JournalLine[] = [
  madeRun(['kim', 'lee']), foundLine('kim', [foundLab(1)]), seenLine('lee', [1]),
];

describe('a journal', () => {
  let folder = '';
  let file = '';
  beforeEach(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-journal-'));
    file = path.join(folder, 'journal.jsonl');
  });
  afterEach(() => removeFolder(folder));

  function read(): {
    readonly lines: readonly JournalLine[]; readonly places: readonly Place[];
    readonly damaged: readonly number[];
  } {
    const lines: JournalLine[] = [];
    const places: Place[] = [];
    const about = readLines(file, (line, place) => {
      lines.push(line);
      places.push(place);
    });
    return {lines, places, ...about};
  }

  function write(lines: readonly JournalLine[]): void {
    const journal = new Journal(file);
    for (const line of lines) journal.append(line);
    journal.close();
  }

  it('gives back what was appended, over several runs', () => {
    write(LINES.slice(0, 2));
    write(LINES.slice(2));
    expect(read()).to.deep.include({lines: LINES, damaged: []});
    expect(read().places.map(lineAt)).to.deep.equal(LINES);
  });

  it('may have lines longer than what is read at a time, and lines of any length', () => {
    const lengths = [5_000_000, 7, 4_194_304];
    const long = lengths.map(length => madeRun(['kim'], {kit: 'ü'.repeat(length)}));
    write(long);
    expect(read().places.map(({bytes}) => bytes)).to.deep.equal(
      long.map(line => Buffer.byteLength(JSON.stringify(fenced(line)))));
    expect(read().places.map(lineAt)).to.deep.equal(long);
  });

  it('keeps and lists a torn last line, and goes on below it', () => {
    write(LINES);
    const whole = fs.readFileSync(file);
    const lastBut = whole.lastIndexOf('\n', whole.length - 2) + 1;
    const middle = Math.floor((lastBut + whole.length) / 2);
    for (const length of [lastBut + 1, middle, whole.length - 2]) {
      const torn = whole.subarray(0, length);
      const damaged = [String(torn).split('\n').length];
      fs.writeFileSync(file, torn);
      expect(read()).to.deep.include({lines: LINES.slice(0, 2), damaged});
      write(LINES.slice(2));
      expect(read()).to.deep.include({lines: LINES, damaged});
      expect(fs.readFileSync(file).subarray(0, length).equals(torn)).to.equal(true);
    }
  });

  for (const ending of ['', '\r', '\n\n', '\n  ']) {
    it(`counts a last line that an editor has ended with ${JSON.stringify(ending)}`, () => {
      write(LINES.slice(0, 2));
      fs.writeFileSync(file, fs.readFileSync(file, 'utf8').trimEnd() + ending);
      expect(read().places.map(lineAt)).to.deep.equal(LINES.slice(0, 2));
      write(LINES.slice(2));
      expect(read()).to.deep.include({lines: LINES, damaged: []});
    });
  }

  it('says which of its lines cannot be read, and reads the others', () => {
    write(LINES);
    const texts = fs.readFileSync(file, 'utf8').trimEnd().split('\n');
    fs.writeFileSync(file, `${texts[0]}\n{"kind":"gra\0\n${texts.at(-1)}\n`);
    expect(read()).to.deep.include({lines: [LINES[0], LINES[2]], damaged: [2]});
  });

  it('keeps nothing of a line that did not fit', () => {
    const command = `ulimit -f 8; trap '' XFSZ; exec "$0" -e "$1"`;
    const script = `
      require(${JSON.stringify(path.resolve('harness/host/register.js'))});
      const {Journal} = require(${JSON.stringify(
        path.resolve('harness/gradebook/journal/journal.ts'))});
      const journal = new Journal(${JSON.stringify(file)});
      journal.append({kind: 'run', members: [], text: 'x'.repeat(3000)});
      try { journal.append({kind: 'run', members: [], text: 'x'.repeat(9000)}); }
      catch (error) { process.stdout.write(error.name + ': ' + error.message); }`;
    const {stdout, stderr} = spawnSync('bash', ['-c', command, process.execPath, script], {
      encoding: 'utf8', env: {...process.env, FLOTILLA_CACHE: ''},
    });
    expect(stdout, stderr).to.match(/^CannotWrite: cannot write .*journal\.jsonl: EFBIG/);
    const {lines, damaged} = read();
    expect([lines.length, damaged.length]).to.deep.equal([1, 0]);
    expect(fs.readFileSync(file, 'utf8')).to.match(/^.*\n$/);
  });

  it('that cannot be opened is told as that', () => {
    expect(() => new Journal(path.join(folder, 'no/journal.jsonl'))).to.throw(CannotWrite);
  });

  it('is found with its shards\' ones, and with what a merge of earlier kits left', () => {
    const names = ['journal-2-of-12.jsonl', 'journal.jsonl', 'merged.jsonl'];
    for (const name of [...names, 'kim.json', 'journal.json']) {
      fs.writeFileSync(path.join(folder, name), '{"kind":"run"}\n');
    }
    expect(journalsIn(folder).map(name => path.basename(name))).to.deep.equal(names);
  });

  it('of a newer kit is refused, with what to do', () => {
    fs.writeFileSync(file, '{"kind": "people", "schema": 15, "members": []}\n');
    expect(() => read()).to.throw(/was written by a newer version of the kit \(schema 15, and/);
    fs.writeFileSync(file, '{"kind": "rooms", "schema": 15}\n');
    expect(() => read()).to.throw(/newer version of the kit \(schema 15/);
  });

  it('with newer rules is refused, even if its schema is known', () => {
    const run = madeRun(['kim']);
    const newer = {...run, policy: {...run.policy, rulesVersion: RULES_VERSION + 1}};
    fs.writeFileSync(file, `${JSON.stringify(newer)}\n`);
    expect(() => read())
      .to.throw(`newer version of the kit (version ${RULES_VERSION + 1} of the rules`);
  });

  it('stores a run with a schema that older kits refuse', () => {
    write([madeRun(['kim'])]);
    expect(JSON.parse(fs.readFileSync(file, 'utf8'))).to.include({schema: 14, fencedSchema: 2});
  });

  it('keeps the fence of a run whose rules are no longer today\'s', () => {
    const fenceOf = (formerRules: number) =>
      (fenced({...madeRun(['kim']), formerRules}) as {schema: number}).schema;
    expect([2, 3, 4, 5].map(fenceOf)).to.deep.equal([2, 12, 12, 14]);
  });
});
