/** On every Node.js, a newer built-in either works in a box or stops it in a way that is known. */
import {expect} from 'chai';
import type {Effect, Host} from '../../../harness/host/box';
import {POLYFILLS} from '../../../harness/host/newer-built-ins';
import {ProcessHost} from '../../../harness/host/process-host';
import {
  REMOVED_TYPE_CHECKS, UNEVEN_FUNCTIONS, VERSION_GAPS, describeGap,
} from '../../../harness/host/version-gaps';
import {GapWatch, NeedsOtherNode} from '../../../harness/instructor/grader/engine/gap-watch';
import {watchHost} from '../../../harness/instructor/grader/engine/limit-watch';
import {Chance} from '../../../harness/world/chance';
import {casesToTest} from '../full-size';
import {TRY_ALL, USES} from './fixtures/newer-built-ins';
import {StudentBoxes} from './student-boxes';

const IMPORTS = ['assert', 'buffer', 'util'].map(name => `import ${name} from 'node:${name}';`);
const PATTERNS_BY_SYNTAX = {
  'a modifier': '(?i:a)b', 'a repeated group name': '(?<n>a)|(?<n>b)',
  'a script of Unicode 17': '\\p{Script=Tai_Yo}',
};

describe('a box', () => {
  it('may use the global isNaN and isFinite', async () => {
    const host = new ProcessHost({isUnguarded: true});
    const text = 'export const run = () => isNaN(NaN) && isFinite(1);';
    try {
      expect(await new StudentBoxes({host, id: 'is-nan', text}).call('S1', 'run')).to.equal(true);
    } finally {
      await host.close();
    }
  });
});

describe('a newer built-in', () => {
  it('has a sample if it has a polyfill', () => {
    expect(Object.keys(USES)).to.include.members([...POLYFILLS.keys()]);
  });

  for (const name of casesToTest({usual: ['Iterator.zip'], full: Object.keys(USES)})) {
    it(`works if the code uses no other one: ${name}`, async () => {
      const host = new ProcessHost();
      const text = `export async function run() { return ${USES[name]}; }`;
      try {
        const boxes = new StudentBoxes({host, id: 'one-built-in', text});
        expect(await boxes.call('S1', 'run')).to.equal(true);
      } finally {
        await host.close();
      }
    });
  }

  for (const seed of casesToTest({usual: [1, 2], full: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]})) {
    it(`works in both realms of a new process, in the order of seed ${seed}`, async () => {
      const names = new Chance(seed, 'built-ins').shuffle(Object.keys(USES));
      const first = new ProcessHost();
      try {
        for (const host of [first, first.afresh]) {
          const boxes = new StudentBoxes({host, id: 'newer-built-ins', text: TRY_ALL});
          expect(await boxes.call('S1', 'run', [...names])).to.deep.equal([]);
        }
      } finally {
        await first.close();
      }
    });
  }
});

describe('a feature that depends on the version of Node.js', () => {
  let host: Host;
  let count = 0;
  before(() => { host = new ProcessHost(); });
  after(() => host.close());

  /** Returns the answer, or the grader's reason to withhold the grade. */
  async function outcomeOf(body: string): Promise<unknown> {
    const watch = new GapWatch();
    const text = `${IMPORTS.join('\n')}\nexport function run() { ${body} }`;
    const boxes = new StudentBoxes({host: watchHost(host, watch), id: `gap-${++count}`, text});
    const answer = await boxes.call('S1', 'run').catch(() => 'failed');
    try {
      watch.expectNone();
      return answer;
    } catch (error) {
      return error instanceof NeedsOtherNode ? error.message : error;
    }
  }

  async function expectRunOrWithheld(feature: string, use: string): Promise<void> {
    const gap = VERSION_GAPS.find(one => one.feature.includes(feature))!;
    const outcome = await outcomeOf(`try { ${use}; } catch {} return 'ran';`);
    expect(outcome, use).to.equal(gap.isLacking() ? new NeedsOtherNode(gap).message : 'ran');
  }

  it('runs or withholds the grade, even if the code catches the error', async () => {
    for (const [owner, versions] of Object.entries(UNEVEN_FUNCTIONS)) {
      // Where it exists, this function writes to the pipe of the process.
      const names = Object.keys(versions).filter(name => name !== 'log');
      for (const name of names) {
        await expectRunOrWithheld(`\`${owner}.${name}\``, `${owner}.${name}()`);
      }
    }
    await expectRunOrWithheld('assert.Assert', 'assert.strict.Assert()');
    await expectRunOrWithheld('assert.CallTracker', 'assert.strict.CallTracker()');
  });

  it('does the same for a regular expression, however it is made', async () => {
    for (const [syntax, pattern] of Object.entries(PATTERNS_BY_SYNTAX)) {
      const values = `${JSON.stringify(pattern)}, 'u'`;
      for (const use of [`/${pattern}/u`, `new RegExp(${values})`, `RegExp(${values})`]) {
        await expectRunOrWithheld(syntax, use);
      }
    }
  });

  it('does the same for a string that is used as a pattern', async () => {
    for (const method of ['match', 'matchAll', 'search']) {
      await expectRunOrWithheld('a modifier', `'a'.${method}('(?i:a)')`);
    }
    expect(await outcomeOf('return "ab".search("b");')).to.equal(1);
  });

  it('withholds nothing from code that only names it, and then fails', async () => {
    const names = 'void [util.diff, buffer.isLatin1, util.log, "(?i:a)"]; if (false) util.diff();';
    expect(await outcomeOf(`${names} throw new Error('util.diff is not a function');`))
      .to.equal('failed');
    expect(await outcomeOf('new RegExp("(")')).to.equal('failed');
  });

  it('cannot be claimed by a box if this Node.js has it', () => {
    const watch = new GapWatch();
    for (const gap of VERSION_GAPS.filter(one => !one.isLacking())) {
      const fault: Effect =
        {kind: 'fault', fault: 'import', text: describeGap(gap), file: null, line: null, stack: []};
      watch.noteEffects([[fault]]);
    }
    expect(() => watch.expectNone()).not.to.throw();
  });

  it('still works if it is a type check that a newer Node.js has removed', async () => {
    const checks = JSON.stringify(Object.keys(REMOVED_TYPE_CHECKS));
    expect(await outcomeOf(`return ${checks}.filter(name => util[name](null));`))
      .to.deep.equal(['isNull', 'isNullOrUndefined', 'isPrimitive']);
  });
});
