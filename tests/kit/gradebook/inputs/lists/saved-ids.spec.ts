/** An id that a spreadsheet has changed leads to its student, and to nobody else. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {
  areSimilarIds, isRoundedId, lessChangedId, plainId,
} from '../../../../../harness/gradebook/inputs/lists/saved-ids';
import type {Student} from '../../../../../harness/grade/model/grade';
import {IdHistory} from '../../../../../harness/gradebook/people/id-history';
import {ID_CHANGES} from './id-changes';

const LOCALES = ['en-US', 'de-DE', 'de-CH', 'fr-FR', 'en-IN'];

const WAYS_TO_SAVE: readonly ((id: string) => string)[] = [
  id => String(BigInt(id)),
  id => `${BigInt(id)}.0`,
  id => `'${id}`,
  id => String(BigInt(id)).replace(/(?<=^\d{15})\d+/, digits => '0'.repeat(digits.length)),
  id => String(BigInt(Number(id))),
  ...LOCALES.map(locale => (id: string) => BigInt(id).toLocaleString(locale)),
];

describe('an id that a spreadsheet has saved', () => {
  for (const [change, id, saved] of ID_CHANGES) {
    it(`is similar to its original after ${change}`, () => {
      expect([areSimilarIds(id, saved), areSimilarIds(saved, id)]).to.deep.equal([true, true]);
      expect([lessChangedId(id, saved), lessChangedId(saved, id)]).to.deep.equal([id, id]);
      expect(isRoundedId(saved)).to.equal(false);
    });
  }

  for (const [one, other] of [
    ['41001', '410010'], ['s07', 's7'], ['1.10', '1.1'], ['41.000', '41'], ['2.026E+06', '2026000'],
    ['1234567890123456', '1234567890123457'],
  ] as const) {
    it(`is not ${one} if it is ${other}`, () => expect(areSimilarIds(one, other)).to.equal(false));
  }

  it('keeps the form of an id that has dots, dashes or an E of its own', () => {
    for (const id of ['12.345.678', '12-345-678', '21E1234', '007', 'a.0']) {
      expect([plainId(id), isRoundedId(id)]).to.deep.equal([id, false]);
    }
  });

  it('leads each student of a class to their own id, whichever list is the newer one', async () => {
    const ids = fc.uniqueArray(fc.stringMatching(/^0{0,3}[1-9]\d{0,18}$/),
      {minLength: 1, maxLength: 8, selector: id => Number(id).toPrecision(12)});
    const cases = fc.tuple(ids, fc.constantFrom(...WAYS_TO_SAVE), fc.boolean());
    await fc.assert(fc.property(cases, ([originals, save, isSavedLater]) => {
      const original: readonly Student[] = originals.map(id => ({id}));
      const saved: readonly Student[] = originals.map(id => ({id: plainId(save(id))}));
      const lists = isSavedLater ? [saved, original] : [original, saved];
      const history = new IdHistory(lists.map(students => ({students, isClassList: true})));
      for (const students of lists) {
        expect(students.map(student => history.withCurrentId(student).id)).to.deep.equal(originals);
      }
    }), {seed: 1, numRuns: 300});
  });
});
