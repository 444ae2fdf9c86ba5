/** A course can leave out the folded rules. less-help.long.spec.ts tests the trial lines. */
import {expect} from 'chai';
import {carriedChoice} from '../../../harness/handout/carried-choice';
import {choose} from '../../../harness/handout/choice';
import {labPage} from '../../../harness/handout/pages/pages';
import type {LastRelease} from '../../../harness/handout/releases';
import {studentPackage} from '../../../harness/handout/student-package';
import {unitsOf} from '../../../harness/feedback/progress/units';
import {readKit} from './sample-block';

const FULL = choose('0-13');
const LESS = {...FULL, guidance: 'less'} as const;

function count(text: string, part: string): number {
  return text.split(part).length - 1;
}

describe('a copy with less guidance', () => {
  for (const lineEnd of ['\n', '\r\n']) {
    it(`keeps each question, and no folded rule (${JSON.stringify(lineEnd)})`, () => {
      let rulesInAll = 0;
      for (const {page} of unitsOf(FULL.labs, readKit)) {
        const text = readKit(page).replaceAll('\n', lineEnd);
        const full = labPage(text, FULL);
        const less = labPage(text, LESS);
        const rules = count(full, '>The rule<');
        rulesInAll += rules;
        expect(less, page).to.not.match(/>The rule<|rule folded/);
        for (const tag of ['<details>', '</details>']) {
          expect(count(less, tag), page).to.equal(count(full, tag) - rules);
        }
      }
      expect(rulesInAll).to.be.above(30);
    });
  }

  it('stays so in the next release, unless the instructor says otherwise', () => {
    const record = Buffer.from(JSON.stringify(studentPackage(LESS, [])));
    const last: Partial<LastRelease> = {labs: [1], files: new Map([['package.json', record]])};
    const next = (guidance?: 'full') => carriedChoice({
      labs: '2', unlock: [], comments: undefined, assistant: undefined, hunts: false,
      courseFor: undefined, guidance,
    }, last as LastRelease).guidance;
    expect([next(), next('full')]).to.deep.equal(['less', 'full']);
  });
});
