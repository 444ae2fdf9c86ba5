/** The table of the kinds of items, and its page in the manual. */
import {expect} from 'chai';
import {ITEM_KINDS} from '../../../harness/gradebook/reports/items/kinds';
import {writeItemsPage} from './items-page';
import {expectFresh} from './refresh/fresh-files';

describe('the kinds of items', () => {
  const rows = Object.entries(ITEM_KINDS);

  it('never have a confirmation as their next command, or among their own choices', () => {
    for (const [kind, {next, choices}] of rows) {
      expect([next, ...choices].join(' '), kind).to.not.include('course confirm');
    }
  });

  it('each have an explanation, a choice and an example of their own', () => {
    for (const field of ['explanation', 'example'] as const) {
      expect(new Set(rows.map(([, row]) => row[field])).size, field).to.equal(rows.length);
    }
    for (const [kind, {choices}] of rows) expect(choices, kind).to.not.have.lengthOf(0);
  });

  it('are all on their page', () => {
    const page = writeItemsPage();
    expect(page.match(/(?<=^### ).*/gm)).to.have.members(Object.keys(ITEM_KINDS));
    expect(page).to.not.match(/\{\w+\}/);
    expectFresh('items', 'docs/items.md', page);
  });
});
