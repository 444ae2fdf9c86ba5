/** Staff hear of a lab 13 that lacks lab 7, while their policy counts that lab. */
import {expect} from 'chai';
import {findResultItems} from '../../../../harness/gradebook/commands/items/result-items';
import type {ScenarioFound} from '../../../../harness/grade/model/found';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {listDoubts} from '../../../../harness/gradebook/reports/items/withholding';
import {foundLab, foundLine, foundScenario, runBy, standingFrom} from '../grading/made-grades';

const ONLY_13: Policy = {...DEFAULT_POLICY, labs: {13: {points: 14}}};
const WITHOUT_7 = ['log.ts', 'members/quorum.ts'];
const WITH_7 = [...WITHOUT_7, 'persistence.ts'];

function listed(
  files: readonly string[], policy: Policy, test: Partial<ScenarioFound> = {verdict: 'failed'},
): string {
  const lab = foundLab(13, 10, {scenarios: [foundScenario(test)]});
  const grades = standingFrom(
    {...runBy(policy, ['ada']), labs: [13]}, foundLine('ada', [lab], {found: {files}}));
  return listDoubts(findResultItems(grades), {labs: [13]}).map(({text}) => text).join();
}

function unwrittenIn(file: string): Partial<ScenarioFound> {
  return {verdict: 'not written', reason: `some() is not written yet: skeleton/${file}:31`};
}

describe('a submission of lab 13 without lab 7', () => {
  it('is listed with the line that mends the policy', () => {
    expect(listed(WITHOUT_7, ONLY_13))
      .to.include('ada (lab 13, no file of lab 7)').and.include('"7": {"points": 0}');
  });

  it('is listed if its tests reach unwritten code of lab 7', () => {
    expect(listed(WITH_7, ONLY_13, unwrittenIn('persistence.ts')))
      .to.include('ada (lab 13, its tests reach unwritten code of lab 7)');
  });

  it('is not listed once the policy or a release leaves lab 7 out', () => {
    expect(listed(WITHOUT_7, {...ONLY_13, labs: {...ONLY_13.labs, 7: {points: 0}}})).to.equal('');
    expect(listed(WITHOUT_7, {...ONLY_13, compiledLabs: [7]})).to.equal('');
  });

  it('is not listed if it has full points', () => {
    expect(listed(WITHOUT_7, ONLY_13, {})).to.equal('');
  });

  it('is not confused with one whose own work is wrong or unwritten', () => {
    expect(listed(WITH_7, ONLY_13)).to.equal('');
    expect(listed(WITH_7, ONLY_13, unwrittenIn('members/quorum.ts'))).to.equal('');
  });
});
