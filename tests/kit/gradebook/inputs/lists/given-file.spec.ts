/** Lists and JSON files that are too large, or nested too deeply, are refused in one line. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {readAnswers} from '../../../../../harness/gradebook/exams/answer-lists';
import {readExtraPoints} from '../../../../../harness/gradebook/inputs/extra-points';
import {readJson} from '../../../../../harness/gradebook/inputs/json-text';
import {readPolicy} from '../../../../../harness/gradebook/inputs/policy-file';
import {withRoster} from '../../../../../harness/gradebook/people/rosters/roster';
import {readSettings} from '../../../../../harness/gradebook/reports/formats/gradescope/settings';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';

describe('a file that an instructor gives', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-given-file-'));
  const file = path.join(folder, 'given');
  const asPolicy = (): unknown => readPolicy(file, []);
  const asLists =
    [() => withRoster([], file), () => readExtraPoints(file), () => readAnswers(file)];
  after(() => removeFolder(folder));

  function expectRefusal(read: () => unknown, reason: RegExp): void {
    expect(read).to.throw(reason).that.includes({name: 'WrongUse'});
  }

  it('is refused by its size', () => {
    fs.writeFileSync(file, '');
    fs.truncateSync(file, 33 * 1024 * 1024);
    for (const read of asLists) expectRefusal(read, /^.*given is too large: .* at most 32 MB$/);
    for (const read of [asPolicy, () => readSettings(file)]) expectRefusal(read, /^.* 4 MB$/);
  });

  it('is refused by the number of its lines or cells', () => {
    fs.writeFileSync(file, `file\n${'\n'.repeat(500_000)}`);
    for (const read of asLists) expectRefusal(read, /^.* at most 500,000 lines$/);
    fs.writeFileSync(file, `file${';'.repeat(5_000_001)}`);
    expectRefusal(asLists[0]!, /^.* at most 5,000,000 cells$/);
  });

  it('is refused by its nesting, which brackets in texts do not add to', () => {
    fs.writeFileSync(file, `{\n"labs":${'['.repeat(200_000)}${']'.repeat(200_000)}}`);
    expectRefusal(asPolicy, /^.*given: line 2: brackets may be nested at most 32 deep$/);
    const value = [`"\\${'['.repeat(40)}`, ...Array.from({length: 40}, () => [])];
    expect(readJson(Buffer.from(JSON.stringify(value)))).to.deep.equal(value);
  });

  it('has its mistake named after the longest text that it may hold', () => {
    fs.writeFileSync(file, `{"a": "${'x'.repeat(4_190_000)}",}`);
    expectRefusal(asPolicy, /line 1: no comma may follow/);
  });

  it('gets no endless list of mistakes', () => {
    const unknown = Array.from({length: 999}, (_, n) => [`setting${n}`, 1]);
    fs.writeFileSync(file, JSON.stringify(Object.fromEntries(unknown)));
    expectRefusal(asPolicy, /^(.*\n){50}.*: and 949 more mistakes$/);
  });
});
