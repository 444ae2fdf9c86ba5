/** The model for lectures is a correct Raft, and survives anything with its rules switched off. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {MODEL_LAB, modelSubject} from '../../../../../harness/tutor/play/model/model-subject';
import {MODEL_RULES} from '../../../../../harness/tutor/play/model/rules';
import {readStory} from '../../../../../harness/protocols';
import {isRandom} from '../../../../../harness/scenario/definition';
import {exploreLab} from '../../../../../harness/scenario/reruns/explored-lab';
import {findLab} from '../../../../../harness/scenario/labs';
import {scenarioOf} from '../../../../../harness/scenario/played-story';
import {registry} from '../../../../../harness/scenario/registry';
import {runSeed} from '../../../../../harness/scenario/run';
import {bySize} from '../../../full-size';

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** Draws one move of a visitor, and the time until the next. */
const move = fc.tuple(fc.shuffledSubarray(SERVERS, {minLength: 2}), fc.nat(99))
  .chain(([[server, other], value]) => fc.tuple(
    fc.constantFrom(
      `${server} stands for election`,
      `${server} stands for election\n${other} stands for election`,
      SERVERS.map(name => `submit ${name}=${value} to ${name}`).join('\n'),
      `crash ${server}`, `start ${server}`, `crash and restart ${server}`,
      `cut ${server} and ${other}`, `heal ${server} and ${other}`, 'lose all messages'),
    fc.constantFrom(1, 25, 45, 90)))
  .map(([lines, ms]) => `${lines}\nrun for ${ms} ms`);

describe('the model for lectures', () => {
  const host = new InProcessHost();
  const lab = findLab(String(MODEL_LAB));
  const subject = modelSubject();
  after(() => host.close());

  it('passes the random worlds of lab 5', async () => {
    const worlds = registry.scenariosOf(lab).filter(isRandom);
    expect(worlds.map(world => world.name)).to.include.members(['random-five', 'varied']);
    for (const world of worlds) {
      for (const seed of bySize({usual: world.seeds.slice(0, 5), full: world.seeds})) {
        const {outcome} = await runSeed(world, {subject, host, seed});
        expect(outcome.verdict, outcome.failure?.parts.claim).to.equal('passed');
      }
    }
  });

  it('passes the model checker', async () => {
    const {end, found, missed, hidden} = await exploreLab({
      lab, subject, host, servers: 3, statesMost: 10_000_000,
      bounds: {elections: bySize({usual: 1, full: 2}), commands: 1, crashes: 1},
      isStaged: bySize({usual: false, full: true}),
    });
    expect(end, found?.result.shown.failure?.parts.claim).to.equal('exhausted');
    expect({missed, hidden}).to.deep.equal({missed: [], hidden: undefined});
  });

  it('never stops, whichever rules are off and whatever a visitor does', async () => {
    const names = MODEL_RULES.map(rule => rule.name);
    const visits = fc.array(move, {minLength: bySize({usual: 15, full: 50}), maxLength: 80});
    for (let switches = 0; switches < 2 ** names.length; switches++) {
      const rulesOff = names.filter((_, n) => (switches >> n) % 2 === 1);
      const run = {subject: modelSubject(rulesOff), host, seed: 1, isUnjudged: switches > 0};
      await fc.assert(fc.property(visits, async moves => {
        const story = readStory(['lab 5, 5 servers', ...moves].join('\n'));
        const {outcome} = await runSeed(scenarioOf(story, 'visit'), run);
        expect(outcome.verdict, outcome.failure?.parts.claim).to.equal('passed');
      }), {seed: switches, numRuns: bySize({usual: 1, full: 10}), endOnFailure: true});
    }
  });
});
