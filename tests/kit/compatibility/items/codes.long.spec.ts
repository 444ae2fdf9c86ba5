/**
 * The items of stored courses keep their codes and the identities that confirmations store.
 *
 * A changed line means that staff would have to confirm the item again. A line may leave
 * pinned.json only if its item has become a note, which needs no confirmation.
 * Read next: identities.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {unpacked} from '../fixtures';
import {listIdentities} from './identities';

type Pinned = Record<string, Record<string, readonly string[]>>;

/** Its keys are a fixture, an archive and the course's folder in it, and then a variant. */
const PINNED =
  JSON.parse(fs.readFileSync(path.join(__dirname, 'pinned.json'), 'utf8')) as Pinned;

for (const [place, variants] of Object.entries(PINNED)) {
  describe(`the items of the stored course ${place}`, () => {
    const [release = '', archive = '', inner = ''] = place.split('/');
    const stored = unpacked(release, archive);

    for (const [variant, identities] of Object.entries(variants)) {
      it(`keep their identities ${variant}`, () => {
        expect(listIdentities(path.join(stored.folder, inner), variant)).to.deep.equal(identities);
      });
    }
  });
}
