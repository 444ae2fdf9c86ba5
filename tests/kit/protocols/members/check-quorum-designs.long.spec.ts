/**
 * Lab 13b's tests of CheckQuorum accept every correct design of that class.
 *
 * The other specs try a design only in the part that has its file, which is 13a.
 * Read next: ../../../13-members/direct/changing-quorum.ts.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {Subject} from '../../../../harness/scenario/subject';
import {tests as directTests} from '../../../13-members/direct/changing-quorum';
import {alternativesOf} from '../../alternatives/all-alternatives';
import {allFreedoms, layOver} from '../../freedoms/lay-over';

const FILE = 'members/check-quorum.ts';
const TEST_NAMES = [
  ...directTests.map(({name}) => name),
  'new-voters-answer', 'promoted-pauses', 'leaving-needs-both',
];

describe('the tests of CheckQuorum while the members change', () => {
  const lab = findLab('13');
  const host = new InProcessHost({});
  after(() => host.close());

  const designs: readonly Subject[] = [
    ...alternativesOf(lab).filter(({overlay = {}}) => FILE in overlay),
    ...allFreedoms().filter(({edits}) => FILE in edits)
      .map(freedom => ({...layOver(freedom), name: freedom.id})),
  ];

  for (const subject of designs) {
    it(`accept ${subject.name}`, async () => {
      for (const name of TEST_NAMES) {
        const test = registry.find(lab, name);
        const {verdict, shown} = await resultOf(test, {subject, host, explain: false});
        expect(verdict, `${name}: ${shown.failure?.parts.claim}`).to.equal('passed');
      }
    });
  }
});
