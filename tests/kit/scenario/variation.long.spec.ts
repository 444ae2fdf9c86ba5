/** The values, the scales and the pasts that the labs' tests vary. */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {root} from '../../../harness/host/register.js';
import {toWire} from '../../../harness/host/json';
import {DEALT_VALUES} from '../../../harness/guests/awkward-values';
import {
  AWKWARD_VALUES, LabFailure, SCALES, inThePast, meddlingsWith, noneOneAll,
} from '../../../harness/scenario';
import {allLabs} from '../../../harness/scenario/labs';
import {PAST_SKIPPED, SkippedPast} from '../../../harness/scenario/past';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import {scaleFor} from '../../../harness/scenario/scale';
import {Variation} from '../../../harness/scenario/variation';
import type {FailureKind} from '../../../harness/world/lab-failure';
import {flotilla} from '../cli/run-flotilla';

describe('awkward values', () => {
  const texts = AWKWARD_VALUES.map(value => JSON.stringify(value));

  it('are plain JSON, and all different', () => {
    expect(AWKWARD_VALUES.map(value => toWire(value, 'message'))).to.deep.equal(texts);
    expect(new Set(texts).size).to.equal(texts.length);
  });

  it('are all dealt out before one comes again, and only in a varied world', () => {
    const varied = new Variation({isVaried: true}, 7);
    expect(DEALT_VALUES.map(() => varied.value('plain'))).to.have.members([...DEALT_VALUES]);
    expect(new Variation({}, 7).value('plain')).to.equal('plain');
  });

  it('have a key named __proto__ in a varied world only for a token from before 0.10.0', () => {
    const replay = (version: string): string =>
      flotilla(['replay', `4-varied-s1-v${version}`]).out;
    expect(replay('0.9.0')).to.include('{"__proto__":');
    expect(replay('0.10.0')).to.include('{"__plain__":').and.not.include('{"__proto__":');
  });

  it('are changed at each depth, with nothing, the top or all around them frozen', () => {
    expect(meddlingsWith({a: {b: []}}).filter(({changed}) => changed.length === 3)).to.deep.equal([
      {frozen: [], changed: ['a', 'b', 0]},
      {frozen: [[]], changed: ['a', 'b', 0]},
      {frozen: [[], ['a']], changed: ['a', 'b', 0]},
    ]);
  });
});

describe('scales', () => {
  it('come one by one in the first seeds, and mixed in later ones', () => {
    const scales = Array.from({length: 40}, (_, n) => scaleFor(n + 1));
    expect(scales.slice(0, SCALES.length)).to.deep.equal(SCALES);
    expect(new Set(scales.map(one => JSON.stringify(one))).size).to.be.above(20);
  });

  it('have none, one and all of each thing in every combination', () => {
    expect(noneOneAll({a: 5, b: 7}).map(({a, b}) => `${a}${b}`))
      .to.deep.equal(['00', '01', '07', '10', '11', '17', '50', '51', '57']);
  });
});

describe('a past', () => {
  const host = new InProcessHost();
  after(() => host.close());

  const thrownBy = (kind: FailureKind): Promise<unknown> => inThePast(() => Promise.reject(
    new LabFailure({kind, rule: 'one-vote', claim: 'It went wrong.'}),
  )).catch((error: unknown) => error);

  it('is skipped if the code fails in it, but a bug of the kit is reported', async () => {
    expect(await thrownBy('safety')).to.be.instanceOf(SkippedPast);
    expect(await thrownBy('kit')).to.be.instanceOf(LabFailure);
  });

  for (const lab of allLabs()) {
    it(`of lab ${lab.number} is never skipped by the reference`, async () => {
      const subject = {name: 'reference', folder: `${root}/reference`};
      const skipped: string[] = [];
      for (const definition of registry.scenariosOf(lab)) {
        for (const [n, {told}] of (definition.options.pasts ?? []).entries()) {
          const {goals} = await runSeed(definition, {subject, host, seed: n + 2});
          if (goals.has(PAST_SKIPPED)) skipped.push(`${definition.name}: ${told}`);
        }
      }
      expect(skipped).to.deep.equal([]);
    });
  }
});
