/** A copy's pages offer the short way only if the copy's learner can take it. */
import {expect} from 'chai';
import {choose} from '../../../../harness/handout/choice';
import {handoutPage, labPage, studentReadme} from '../../../../harness/handout/pages/pages';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';
import {SHORT_WAY} from '../../../../harness/feedback/progress/ways';
import {findLab} from '../../../../harness/scenario/labs';
import {estimatedHours, pagesWithSteps} from '../../house/lab-hours';

describe('the short way in a copy\'s pages', () => {
  const labOne = readKitFile('labs/1-log/README.md');

  it('is explained for self-study, and leads from lab 1 to lab 3', () => {
    const choice = {...choose('1,3-6'), isSelfStudy: true};
    expect(handoutPage(choice)).to.include('\n## The short way\n');
    expect(labPage(labOne, choice)).to.include('(../3-replication/README.md) now');
  });

  it('has the hours of its labs, and half of those that it leaves early', () => {
    let min = 0;
    let max = 0;
    for (const {lab, lastStep} of SHORT_WAY) {
      const [least, most] = estimatedHours(pagesWithSteps(findLab(String(lab)))).split('–');
      const share = lastStep === undefined ? 1 : 0.5;
      min += share * Number(least);
      max += share * Number(most);
    }
    const choice = {...choose('1-7'), isSelfStudy: true};
    expect(studentReadme(choice)).to.include(`estimated ${min} to ${max} hours`);
    expect(handoutPage(choice)).to.include(`estimate ${min} to ${max} hours`);
  });

  for (const [folder, onShortWay, inFullOrder] of [
    ['1-log', '3-replication', '2-network'],
    ['2-network', '7-kv', '3-replication'],
    ['6-timing', 'what-is-left', '7-kv'],
  ] as const) {
    it(`ends the page of ${folder} in a copy that begins on it`, () => {
      const page = readKitFile(`labs/${folder}/README.md`);
      const readEnding = (beginsOnShortWay: boolean): string | undefined =>
        labPage(page, {...choose('1-7'), isSelfStudy: true, beginsOnShortWay}).split('\n\n').at(-1);
      expect(readEnding(true)).to.include('short way').and.include(onShortWay);
      expect(readEnding(false)).to.include('full order').and.include(inFullOrder);
    });
  }

  for (const [kind, choice] of [
    ['lacks one of its labs', {...choose('1-5'), isSelfStudy: true}],
    ['is for a course', {...choose('0-13'), withHunts: choose('3-5').labs}],
  ] as const) {
    it(`is not mentioned in a copy that ${kind}`, () => {
      expect(handoutPage(choice) + studentReadme(choice)).to.not.match(/short\sway/i);
      for (const file of listKitFiles('labs').filter(name => name.endsWith('.md'))) {
        expect(labPage(readKitFile(file), choice), file).to.not.match(/short\sway/i);
      }
      expect(labPage(labOne, choice)).to.include('steps 5 and 6 can wait');
    });
  }

  it('ends in a page that links to lab 7 only if the copy has it', () => {
    const page = readKitFile('labs/6-timing/what-is-left.md');
    expect(labPage(page, choose('1-7'))).to.include('](../7-kv/');
    expect(labPage(page, choose('1-6'))).to.not.include('](../7-kv/');
    expect(handoutPage(choose('1-6'))).to.include('cluster --lab 6').and.not.include('7-kv');
  });
});
