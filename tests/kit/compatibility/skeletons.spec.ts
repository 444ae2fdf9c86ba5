/**
 * The untouched skeleton of each release still counts as given.
 *
 * If its code changes, add the hashes that the second test lists to former-skeletons.json.
 */
import {expect} from 'chai';
import path from 'node:path';
import {isUntouchedFrom} from '../../../harness/grade/engine/untouched';
import {take} from '../../../harness/grade/intake/submission';
import {allLabs} from '../../../harness/scenario/labs';
import {hashesIn} from '../../../harness/similarity/document';
import {givenHashes} from '../../../harness/similarity/report';
import {computedOnce} from '../../../harness/system/computed-once';
import {unpacked} from './fixtures';

describe('an untouched skeleton', () => {
  const skeletons = unpacked('94adf01a', 'skeletons');
  const given = computedOnce(givenHashes);

  for (const name of ['25e3bf6', '86a432e', 'f6ca0da4', '94adf01a']) {
    const read = async () => (await take({name, path: path.join(skeletons.folder, name)})).texts;

    it(`of ${name} has begun no lab`, async () => {
      const texts = await read();
      expect(texts.size).to.be.above(15);
      expect(allLabs().filter(lab => !isUntouchedFrom(lab, texts))).to.deep.equal([]);
    });

    it(`of ${name} has nothing that similarity compares`, async () => {
      const hashes = hashesIn([...(await read()).values()].map(String));
      expect([...hashes].filter(hash => !given().has(hash))).to.deep.equal([]);
    });
  }
});
