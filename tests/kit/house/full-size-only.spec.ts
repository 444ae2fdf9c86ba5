/** Each test that CI never runs is listed, with its reason. */
import {expect} from 'chai';
import {listKitFiles, readKitFile} from '../../../harness/parts/kit-files';
import {casesToTest, testCases} from '../full-size';
import {FULL_SIZE_ONLY} from '../full-size-only';
import {findFullSizeUses} from './full-size-uses';
import type {FullSizeUses} from './full-size-uses';

const FOLDER = 'tests/kit/';
const OWN_FILES = ['full-size.ts', 'house/full-size-uses.ts'];

describe('the tests that run only at full size', () => {
  const usesByFile = new Map<string, FullSizeUses>();
  before(() => {
    for (const file of listKitFiles('tests/kit').filter(name => name.endsWith('.ts'))) {
      const name = file.slice(FOLDER.length);
      const text = readKitFile(file);
      if (OWN_FILES.includes(name) || !/full.?size/i.test(text)) continue;
      usesByFile.set(name, findFullSizeUses(text));
    }
  });

  it('are exactly those of the list', () => {
    const found = [...usesByFile].flatMap(([file, {titles}]) =>
      titles.map(title => `${file}: ${title}`));
    const listed = FULL_SIZE_ONLY.flatMap(({file, titles}) =>
      titles.map(title => `${file}: ${title}`));
    expect(found.sort(), 'give the test a small form, or update tests/kit/full-size-only.ts')
      .to.deep.equal(listed.sort());
  });

  it('are left out in no other way', () => {
    const places = [...usesByFile].flatMap(([file, {unlistedLines}]) =>
      unlistedLines.map(line => `${file}:${line}`));
    expect(places, 'use casesToTest, or call itAtFullSize with a title').to.deep.equal([]);
  });

  for (const code of [
    'const test = isFirst ? it : itAtFullSize;',
    'import {itAtFullSize as slow} from "../full-size";',
    'itAtFullSize(title, check);',
    'if (IS_FULL_SIZE) it("is slow", check);',
    'const group = IS_FULL_SIZE ? describe : describe.skip;',
    'if (process.env["FULL_SIZE"] !== "1") this.skip();',
    'if (!IS_FULL_SIZE) return;',
    'if (!IS_FULL_SIZE) { return; }',
    'it("is slow", () => { if (IS_FULL_SIZE) check(); });',
    'bySize({usual: it.skip, full: it})("is slow", check);',
    'bySize({usual: [], full: [7]}).forEach(lab => it("is slow", check));',
    'for (const lab of bySize({usual: [], full: [7]})) it("is slow", check);',
  ]) {
    it(`cannot hide behind ${code}`, () => {
      expect(findFullSizeUses(`\n${code}`)).to.deep.equal({titles: [], unlistedLines: [2]});
    });
  }

  it('cannot hide behind a sample without cases', () => {
    expect(() => casesToTest({usual: [], full: [7]})).to.throw('CI would never run');
    expect(() => testCases({usual: [6], full: [7]}, () => {})).to.throw('CI would never run');
  });
});
