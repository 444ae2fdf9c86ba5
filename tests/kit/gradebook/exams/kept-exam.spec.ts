/** An exam keeps its sheets, its key and its answers when students are added. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {examWithSheets, writeExam} from '../../../../harness/gradebook/exams/exam';
import {
  codeDigests, readKeptExam, refuseChangedSheets,
} from '../../../../harness/gradebook/exams/kept-exam';
import type {WantedExam} from '../../../../harness/gradebook/exams/kept-exam';
import {marksOf} from '../../../../harness/gradebook/exams/marks';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {madeQuestion} from '../../tutor/quiz/made-question';

function wantedFor(names: readonly string[]): WantedExam {
  return {secret: 'ours', count: 2, digestsBySubmission: new Map(names.map(name => [name, name]))};
}

describe('an exam in a folder', () => {
  const top = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-kept-exam-'));
  let folder = '';
  const fresh = (): void => { folder = fs.mkdtempSync(path.join(top, 'exam-')); };
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');
  const write = (name: string, text: string): void =>
    fs.writeFileSync(path.join(folder, name), text);
  beforeEach(fresh);
  after(() => removeFolder(top));

  /** @returns the list with the rows of these students. */
  function add(...names: readonly string[]): string {
    const kept = readKeptExam(folder);
    return writeExam(folder, examWithSheets(kept, {
      ...wantedFor(names), submissions: names.map(name => ({name, path: name})),
      asked: names.map(submission =>
        ({submission, questions: [1, 2].map(n => madeQuestion(`${submission} ${n}?`))})),
    }), kept?.sheets.length);
  }

  it('keeps each page and each typed letter, whoever comes later', async () => {
    const names = fc.shuffledSubarray(['ada', 'Ada', '=ben', 'Müller, Kim'], {minLength: 2});
    await fc.assert(fc.property(names, fc.iterator(fc.boolean()), (all, typing) => {
      fresh();
      const pages = new Map<string, string>();
      const typed: string[] = [];
      for (const name of all) {
        const list = add(name);
        for (const [page, text] of pages) expect(read(`pages/${page}`)).to.equal(text);
        for (const page of fs.readdirSync(path.join(folder, 'pages'))) {
          pages.set(page, read(`pages/${page}`));
        }
        if (!typing.next().value) continue;
        write(list, read(list).replace(/,,\n$/, ',a,b\n'));
        typed.push(name);
      }
      expect(pages.size).to.equal(all.length);
      expect(marksOf(folder, folder).map(({submission, right}) => [submission, right]))
        .to.deep.equal(all.map(name => [name, Number(typed.includes(name))]));
    }), {seed: 1, numRuns: 30});
  });

  it('refuses every change of a sheet, and names its student', () => {
    add('ada', 'ben');
    const same = wantedFor(['ada', 'ben', 'eve']);
    const check = (change: Partial<WantedExam>) => (): void =>
      refuseChangedSheets(readKeptExam(folder)!, {...same, ...change});
    expect(check({})).to.not.throw();
    expect(check({secret: 'theirs'})).to.throw(/sheet of ada \(and 1 more\), .* another secret/);
    expect(check({count: 3})).to.throw(/sheet of ada \(and 1 more\), .* --questions 2/);
    expect(check(wantedFor(['ada']))).to.throw(/sheet of ben, because that submission is missing/);
    expect(check({digestsBySubmission: new Map([['ada', 'ada'], ['ben', 'new']])}))
      .to.throw(/sheet of ben, because that submission has other code/);
  });

  it('is not written over if its key was edited, or cannot be restored', () => {
    add('ada', 'ben');
    write('key.csv', read('key.csv').replace(/(ben,\w+),a/, '$1,b'));
    expect(() => add('eve')).to.throw(/key\.csv:3: the key of ben was edited/);
    for (const text of ['', 'null', '{}', read('key.json').slice(0, -9)]) {
      write('key.json', text);
      expect(() => add('eve')).to.throw(/whose key would be lost/);
    }
    for (const name of ['key.json', 'key.csv']) {
      fs.rmSync(path.join(folder, name));
      expect(() => add('eve')).to.throw(/whose key would be lost/);
    }
  });

  it('tells other code from other tests of a student', async () => {
    const digest = async (): Promise<unknown> =>
      (await codeDigests([{name: 'ada', path: folder}])).get('ada');
    write('log.ts', 'export const a = 1;\n');
    const first = await digest();
    fs.mkdirSync(path.join(folder, 'tests'));
    write('tests/log.test.ts', 'export const b = 1;\n');
    expect(await digest()).to.equal(first);
    write('log.ts', 'export const a = 2;\n');
    expect(await digest()).to.not.equal(first);
  });
});
