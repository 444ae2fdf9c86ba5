/**
 * New exported functions have names of their own.
 *
 * `former-words.json` counts the exceptions of older files. It can only shrink: UPDATE_GOLDENS=1
 * writes it anew where there are fewer.
 * Read next: plain-words.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {wordsOfHarness} from './plain-words';
import type {PlainWords} from './plain-words';

const FORMER = path.join(__dirname, 'former-words.json');

describe('plain words', () => {
  const former = JSON.parse(fs.readFileSync(FORMER, 'utf8')) as PlainWords;
  const today = wordsOfHarness();

  it('give each exported function a name of its own', () => {
    const worse = Object.entries(today.sharedNames)
      .filter(([name, count]) => count > (former.sharedNames[name] ?? 1))
      .map(([name]) => name);
    expect(worse, 'say what is inside: inputsByServer, not inputs').to.deep.equal([]);
  });

  it('count no exceptions that are gone', () => {
    if (process.env['UPDATE_GOLDENS'] === '1') {
      fs.writeFileSync(FORMER, `${JSON.stringify(today, null, 2)}\n`);
      return;
    }
    const gone = Object.keys(former.sharedNames)
      .filter(name => former.sharedNames[name] !== today.sharedNames[name]);
    expect(gone, 'UPDATE_GOLDENS=1 writes former-words.json anew').to.deep.equal([]);
  });
});
