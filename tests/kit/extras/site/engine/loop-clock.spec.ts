/** The site's clock names the loop that has used the time. Here each `work()` moves that clock. */
import {expect} from 'chai';
import vm from 'node:vm';
import {countersFor} from '../../../../../harness/host/instrumenter/counters';
import {WORK, instrument} from '../../../../../harness/host/instrumenter/insertion';
import {WorkLimit} from '../../../../../harness/host/limits/work-limit';
import {LoopClock} from '../../../../../harness/extras/site/engine/loop-clock';

/** Returns the line at which the code was stopped, if it was. */
function findStoppedLine(lines: readonly string[]): number | undefined {
  let nowMs = 0;
  let stack = '';
  const limit = new WorkLimit(({isTimed}) => { if (isTimed) stack = String(new Error().stack); });
  new LoopClock({readClockMs: () => nowMs, findLimitMs: () => 8_000}).watch(limit);
  limit.beginStep();
  const code = lines.join('\n');
  const globals = {[WORK]: limit, work: (ms: number) => { nowMs += ms; }};
  try {
    vm.runInNewContext(instrument(code, countersFor(code)), globals, 'her-code');
  } catch {
    return Number(/her-code:(\d+)/.exec(stack)?.[1]);
  }
  return undefined;
}

describe('the site\'s clock for loops', () => {
  it('names the endless loop, and not a short one inside or a finite one around it', () => {
    expect(findStoppedLine([
      'for (const n of [1, 2]) {',
      '  while (true) {',
      '    for (const m of [1, 2, 3]) work(50);',
      '  }',
      '}',
    ])).to.equal(2);
  });

  it('lets a loop finish within the limit', () => {
    expect(findStoppedLine(['for (let n = 0; n < 700; n++) work(10);'])).to.equal(undefined);
  });

  it('does not count a sleep of the machine', () => {
    expect(findStoppedLine(['for (let n = 0; n < 900; n++) work(n === 400 ? 3_600_000 : 1);']))
      .to.equal(undefined);
  });
});
