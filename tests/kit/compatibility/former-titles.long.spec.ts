/**
 * A test of the latest release keeps its id, and `--grep` finds it by the title that it had then.
 *
 * Read next: make/former-titles.ts, which records a reworded title.
 */
import {expect} from 'chai';
import {filterByTitle} from '../../../harness/runner/title-filter';
import {RELEASES} from './fixtures';
import {findRewordedTests} from './released-titles';

describe('the tests of the latest release', () => {
  it('keep their ids, and are found by their former titles', async () => {
    const reworded = await findRewordedTests(RELEASES.at(-1)!);
    const lost = reworded.filter(({former, current}) => current === undefined ||
      filterByTitle([current], `${former.group} ${former.title}`).length === 0);
    expect(lost.map(({former}) => former), 'see "When code moves or goes" in README.md')
      .to.deep.equal([]);
  });
});
