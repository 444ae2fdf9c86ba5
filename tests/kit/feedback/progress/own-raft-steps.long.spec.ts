/**
 * Lab 12's steps can be done in their order: each needs its own feature, and no later one.
 *
 * The sample runs a step's own tests on a server that sends at once. For the second step of each
 * part, it also runs the tests up to there on a server that sends with its heartbeats. FULL_SIZE=1
 * does that for every step, at both paces.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {casesToTest} from '../../full-size';
import {subjectFrom} from '../../protocols/own-raft/designs';
import {FEATURES, serverAfter} from './staged-servers';

const PACES = ['at once', 'with heartbeats'] as const;

describe('the steps of lab 12', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  async function listFailures(server: string, unit: Unit, step: number): Promise<string[]> {
    const subject = subjectFrom(server);
    const titled = registry.homeScenariosOf(unit).map(test => ({test, title: fullTitleOf(test)}));
    const failures: string[] = [];
    for (const {test} of testsOfStep(unit, step, titled)) {
      await new Promise<void>(inMacrotask);
      const {verdict, shown} = await resultOf(test, {subject, host, explain: false});
      if (verdict !== 'passed') failures.push(`${test.name}: ${shown.failure?.parts.claim}`);
    }
    return failures;
  }

  for (const unit of unitsOf([findLab('12')], readKitFile)) {
    for (const {part, step, without} of FEATURES.filter(feature => feature.part === unit.id)) {
      it(`fail at ${part}, step ${step}, while the server ${without}`, async () => {
        const server = serverAfter(part, step - 1, 'at once');
        expect(await listFailures(server, unit, step)).to.not.deep.equal([]);
      });

      it(`pass at ${part}, step ${step}, without the features of later steps`, async () => {
        const server = serverAfter(part, step, 'at once');
        expect(await listFailures(server, unit, step)).to.deep.equal([]);
      });
    }

    const full = unit.steps.flatMap(({number}) => PACES.map(pace => ({number, pace})));
    const usual = full.filter(({number, pace}) => number === 2 && pace === 'with heartbeats');
    for (const {number, pace} of casesToTest({usual, full})) {
      it(`pass up to ${unit.id}, step ${number}, if it sends ${pace}`, async () => {
        const server = serverAfter(unit.id, number, pace);
        for (let step = 1; step <= number; step++) {
          expect(await listFailures(server, unit, step), `step ${step}`).to.deep.equal([]);
        }
      });
    }
  }
});
