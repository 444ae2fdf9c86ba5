/** The handout's table of commands offers other names for a lab, and each must mean that lab. */
import {expect} from 'chai';
import {choose} from '../../../harness/handout/choice';
import {handoutPage} from '../../../harness/handout/pages/pages';
import {findNamed} from '../../../harness/scenario/labs';
import {shippedLabs} from '../shipped-labs';

const ROW = /^\| `npm test ([\w-]+)` \|(.*)\|$/gm;

/** Returns a unit such as '5' or '7b'. */
function unitNamed(name: string): string {
  const {lab, part} = findNamed(name);
  return `${lab.number}${part?.letter ?? ''}`;
}

function expectSameUnits(page: string): void {
  const offers = [...page.matchAll(ROW)].flatMap(([, name = '', purpose = '']) =>
    [...purpose.matchAll(/`(\S+)`/g)].map(([, other = '']) => ({name, other})));
  expect(offers.length, 'other names').to.be.at.least(2);
  for (const {name, other} of offers) {
    expect(unitNamed(other), `"${other}" in the row of "${name}"`).to.equal(unitNamed(name));
  }
}

describe('the other names that a handout offers for a lab', () => {
  for (const labs of ['1-7', ...shippedLabs().map(({number}) => String(number))]) {
    it(`run that lab, in a copy with ${labs}`, () => {
      expectSameUnits(handoutPage(choose(labs)));
    });
  }

  it('run the copy\'s lab, if a course\'s own handout also lists a file', () => {
    const row = '| `npm test election` | `5`, `5-election` and `terms` (a file) work too |';
    const page = `# Ours\n\n## Commands\n\n| command | purpose |\n| --- | --- |\n${row}\n`;
    const ownPages = new Map([['HANDOUT.md', Buffer.from(page)]]);
    expectSameUnits(handoutPage({...choose('7'), ownPages}));
  });
});
