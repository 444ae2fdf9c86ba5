/**
 * Giving again a list or a roster that was not undone changes nobody's points, except those of a
 * further student. That also holds after `compact`, in a new zone, and after a merge of two clones.
 *
 * random-runs.ts says how to draw more.
 * Read next: line-model.ts; trials/trial-stories.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {storyTerms} from '../trials/drawn-stories';
import type {Story} from '../trials/drawn-stories';
import {KitProcess} from '../trials/kit-process';
import {Office} from '../trials/line-desk';
import {randomRuns, SEED} from '../trials/random-runs';
import {StoryStaff} from '../trials/trial-stories';

const CONFLICT_SHARE_MIN = 0.3;
const PLAIN = {
  file: 0, line: 0, goesBack: false, meanwhile: 'nothing', plot: 'plain', hasFurtherStudent: true,
  isRenamed: false,
} as const;

/** These terms have each way once, so that the usual size does not depend on its few draws. */
const STORIES_BY_FILE: Readonly<Record<string, readonly Story[]>> = {
  'a roster': [
    {...PLAIN, cell: 'time', way: '--at', meanwhile: 'new zone'},
    // This appeal comes after the roster was repeated.
    {...PLAIN, cell: 'time', way: '--at', hasFurtherStudent: false},
    {...PLAIN, cell: 'time', way: 'corrected file', line: 1, plot: 'clone gives last'},
    {
      ...PLAIN, cell: 'owner', way: 'corrected file', plot: 'clone gives last',
      meanwhile: 'compact',
    },
  ],
  'a column\'s list': [
    {...PLAIN, cell: 'midterm', way: 'command', plot: 'undo last'},
    {...PLAIN, cell: 'midterm', way: 'page', meanwhile: 'compact', isRenamed: true},
  ],
  'a list of adjustments': [
    {...PLAIN, cell: 'adjustment', way: 'sheet'},
    {...PLAIN, cell: 'adjustment', way: 'corrected file', line: 1, plot: 'clone gives first'},
  ],
};

describe('an old file that is given again', () => {
  let kit: KitProcess;
  before(() => void (kit = new KitProcess()));
  after(() => kit.close());

  /** Returns the stories whose old file contradicted a newer decision. */
  async function runTerm(stories: readonly Story[]): Promise<readonly Story[]> {
    using office = new Office(kit);
    const staff = new StoryStaff(office);
    const conflicts: Story[] = [];
    try {
      await staff.begin();
      for (const story of stories) if (await staff.enter(story)) conflicts.push(story);
      return conflicts;
    } catch (cause) {
      throw new Error([String(cause), ...office.diary].join('\n'), {cause});
    }
  }

  for (const [file, stories] of Object.entries(STORIES_BY_FILE)) {
    it(`beats no appeal if it is ${file}`, async () => {
      expect(await runTerm(stories)).to.deep.equal(stories);
    });
  }

  it('changes nobody else\'s points in any term', async function runAll() {
    const counts = {terms: 0, stories: 0, conflicts: 0};
    await fc.assert(fc.property(storyTerms, async stories => {
      counts.conflicts += (await runTerm(stories)).length;
      counts.stories += stories.length;
      counts.terms++;
    }), {...randomRuns({usual: 1, full: 80}), seed: SEED});
    expect(counts.conflicts).to.be.at.least(CONFLICT_SHARE_MIN * counts.stories);
    this.test!.title += ` ${JSON.stringify(counts)}`;
  });
});
