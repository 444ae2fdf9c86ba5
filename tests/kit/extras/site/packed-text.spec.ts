/** A packed text unpacks to itself, and fits between the quotes of a script. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import zlib from 'node:zlib';
import {encodeDeflated, unpackText} from '../../../../harness/extras/site/packed-text';

describe('a packed text', () => {
  it('unpacks to itself, and needs no escapes', async () => {
    await fc.assert(fc.property(fc.string({unit: 'grapheme'}), text => {
      const packed = encodeDeflated(zlib.deflateRawSync(text));
      expect(JSON.stringify(packed)).to.equal(`"${packed}"`);
      expect(unpackText(packed)).to.equal(text);
    }), {seed: 1});
  });
});
