/** The quick way through a text finds the tokens that the pattern describes. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {hashTokens, listTokens} from '../../../harness/handout/text-tokens';

const ASCII = Array.from({length: 128}, (_, code) => String.fromCharCode(code));
const PIECES =
  [...'ab_$19 =!|&?.+*->,"\'', 'é', '²', '→', '\u00a0', '\ufeff', '𝒳', '😀', '\ud835'];

function expectHashesOfTokens(text: string): void {
  const tokens = listTokens(text);
  const hashes = [...hashTokens(text)];
  expect(hashes).to.have.length(tokens.length);
  expect(hashes.join()).to.equal(hashTokens(tokens.join(' ')).join());
  expect(new Set(hashes).size).to.equal(new Set(tokens).size);
}

describe('the hashes of a text', () => {
  it('are those of its tokens, for every two characters of ASCII', () => {
    for (const first of ASCII) expectHashesOfTokens(ASCII.map(next => first + next).join(' '));
  });

  it('are those of its tokens, among longer signs and other alphabets', async () => {
    const texts = fc.string({unit: fc.constantFrom(...PIECES), maxLength: 40, size: 'max'});
    await fc.assert(fc.property(texts, expectHashesOfTokens), {seed: 1, numRuns: 1000});
  });
});
