/** The mistake that a folded hint of an elective describes fails the step of that hint. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../harness/host/macrotask';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {stepTextsIn, testsOfStep, unitsOf} from '../../../../harness/feedback/progress/units';
import type {Unit} from '../../../../harness/feedback/progress/units';
import {fullTitleOf} from '../../../../harness/feedback/report/scenario-list';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {Subject} from '../../../../harness/scenario/subject';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {layOver} from '../../freedoms/lay-over';
import {HINTED_MISTAKES} from './hinted-mistakes';

describe('the mistake of a hint', () => {
  const host = new InProcessHost({});
  after(() => host.close());

  async function firstFailure(
    unit: Unit, step: number, subject: Subject,
  ): Promise<FailureParts | undefined> {
    const titled = registry.homeScenariosOf(unit).map(test => ({test, title: fullTitleOf(test)}));
    for (const {test} of testsOfStep(unit, step, titled)) {
      await new Promise<void>(inMacrotask);
      const {shown} = await resultOf(test, {subject, host, explain: false});
      if (shown.failure) return shown.failure.parts;
    }
    return undefined;
  }

  for (const unit of unitsOf(['0', '8', '9', '10'].map(number => findLab(number)), readKitFile)) {
    const steps = stepTextsIn(readKitFile(unit.page));
    const mistakes = unit.lab.files.flatMap(({file}) =>
      (HINTED_MISTAKES[file] ?? []).map(mistake => ({...mistake, file})));

    it(`is known for each hint of lab ${unit.id} that asks why something goes wrong`, () => {
      const questions = steps.flatMap(({text}) => text.match(/(?<=<summary>)Why .*/g) ?? []);
      const unknown = questions.filter(text => !mistakes.some(({hint}) => text.includes(hint)));
      expect(unknown).to.eql([]);
    });

    for (const [position, {hint, file, edits, blames}] of mistakes.entries()) {
      it(`fails its step: lab ${unit.id}, ${position + 1}, ${hint}`, async () => {
        const {number} = steps.find(({text}) => new RegExp(`<summary>.*${hint}`).test(text))!;
        const id = `hint-${unit.id}-${position}`;
        const subject = layOver({id, change: hint, edits: {[file]: edits}});
        const failure = await firstFailure(unit, number, subject);
        expect(failure?.kind).to.be.oneOf(['contract', 'safety', 'progress']);
        if (blames === undefined) return;
        expect(failure?.functions?.[0], failure?.claim).to.equal(file.replace(/ts$/, blames));
      });
    }
  }
});
