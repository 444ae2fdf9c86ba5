/** What a replicated state machine may ask for: no time of its own, no chance. */
import {expect} from 'chai';
import {BoxClock} from '../../../../harness/host/box-clock';
import {PARAMETERS, environmentOf} from '../../../../harness/host/globals/environment';
import {environmentWithoutChance} from '../../../../harness/host/globals/state-machine';

describe('the environment of a state machine', () => {
  const own = environmentOf({
    clock: new BoxClock(), dateAtZeroMs: 0, random: () => 0.5, log: () => undefined,
  });

  /** Runs code as a module of the box does: its globals are parameters. */
  const run = (code: string, environment = environmentWithoutChance(own)) =>
    (new Function(...PARAMETERS, `return (${code});`) as (...of: unknown[]) => unknown)(
      ...environment);

  for (const code of [
    'Math.random()', 'Date.now()', 'new Date()', 'Date()', 'performance.now()',
    'crypto.randomUUID()', 'setTimeout(() => 1, 5)', 'setInterval(() => 1, 5)',
    'setImmediate(() => 1)',
  ]) {
    it(`refuses ${code}, which other modules may use`, () => {
      expect(() => run(code)).to.throw(/must lead to the same state on every server/)
        .with.property('name', 'NotReplicable');
      expect(() => run(code, own)).to.not.throw();
    });
  }

  it('has the rest of Math, and dates that are given', () => {
    expect(run('[Math.max(1, 2), Math.floor(1.5)]')).to.deep.equal([2, 1]);
    expect(run('new Date(0).toISOString()')).to.equal('1970-01-01T00:00:00.000Z');
    expect(run('new Date(5) instanceof Date')).to.equal(true);
    expect(run('Date.UTC(1970, 0, 2)')).to.equal(86_400_000);
  });
});
