/** Each rule of the model is needed, and its demonstration shows why. */
import {expect} from 'chai';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {STEPS_BY_RULE} from '../../../../../harness/tutor/play/model/demonstration-steps';
import {recordDemonstration} from '../../../../../harness/tutor/play/model/demonstrations';
import {demonstrationRecording} from '../../../../../harness/tutor/play/model/model-game';
import {MODEL_LAB, modelSubject} from '../../../../../harness/tutor/play/model/model-subject';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {recordingText} from '../../../../../harness/tutor/play/show-recording';
import {exploreLab} from '../../../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../../../harness/scenario/labs';
import {expectGolden} from '../../../feedback/report/golden';
import {findHarmfulMoves} from './find-demonstration';

const TWO_LEADERS = /both lead term/;
const LOST_WRITE = /confirmed write \S+ is lost/;

/** Many seeds do harm. These were chosen because their runs are easy to follow. */
const CASES_BY_RULE: Readonly<Record<string, {seed: number; harm: RegExp; check: string}>> = {
  'vote-once': {seed: 12, harm: TWO_LEADERS, check: 'one-vote'},
  'up-to-date': {seed: 38, harm: LOST_WRITE, check: 'votes-for-up-to-date-logs'},
  'remember-vote': {seed: 118, harm: TWO_LEADERS, check: 'remembers-its-vote'},
  'previous-entry': {seed: 139, harm: LOST_WRITE, check: 'confirms-what-it-has'},
  'majority': {seed: 18, harm: LOST_WRITE, check: 'commits-by-majority'},
  'current-term': {seed: 15, harm: LOST_WRITE, check: 'counts-its-own-term'},
};

for (const {name} of MODEL_RULES) {
  describe(`the model without the rule ${name}`, () => {
    const {seed, harm, check} = CASES_BY_RULE[name]!;
    const code = {subject: modelSubject([name]), host: new InProcessHost()};
    after(() => code.host.close());

    it('is caught by the model checker', async () => {
      const {found} = await exploreLab({
        ...code, lab: findLab(String(MODEL_LAB)), servers: 3, statesMost: 5_000,
        bounds: {elections: 2, commands: 1, crashes: name === 'remember-vote' ? 1 : 0},
      });
      expect(found?.result.shown.failure?.parts.rule).to.equal(check);
    });

    it('does harm in a random world, which shrinks to the demonstration', async () => {
      const stored = STEPS_BY_RULE[name]!.flatMap(step => step.moves);
      expect(await findHarmfulMoves(seed, code)).to.equal(stored.join('\n'));
    });

    it('does harm in the last step, and none with the rule', async () => {
      const {off, on} = await recordDemonstration(name);
      expect(off.safetyByStop.at(-2)!.harm).to.deep.equal([]);
      expect(off.safetyByStop.at(-1)!.harm.join()).to.match(harm);
      expect(on.safetyByStop.at(-1)).to.deep.include({harm: [], hasLostWrite: false});
      expect(on.safetyByStop.at(-1)).not.to.have.property('brokenRule');
    });

    it('has the states that its captions describe', async () => {
      expectGolden(`${recordingText(await demonstrationRecording(name))}\n`, `break-${name}.txt`);
    });
  });
}
