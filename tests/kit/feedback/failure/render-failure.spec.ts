/** The text of each kind of failure, byte for byte. Read next: ../report/golden/*.txt. */
import {expect} from 'chai';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {
  FIRST_LINES, chooseFrames, renderFailure,
} from '../../../../harness/feedback/failure/render-failure';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {expectGolden} from '../report/golden';
import {contractStory, costStory, kitStory, progressStory, safetyStory} from '../report/stories';
import {TraceBuilder, failed} from '../report/trace-builder';

const STORIES: Readonly<Record<string, () => ScenarioResult>> = {
  safety: safetyStory, progress: progressStory, contract: contractStory, cost: costStory,
  kit: kitStory,
};
const UNICODE = {plain: false, colour: false};

function textOf(result: ScenarioResult, look = UNICODE): string {
  return `${renderFailure(result, {...look, tracePath: 'traces/it.html'}).join('\n')}\n`;
}

describe('a failure that is told as code', () => {
  it('shows the last lines that the student has printed', () => {
    const parts = {...contractStory().shown.failure!.parts, code: ['log.append(entry);']};
    const run = new TraceBuilder();
    for (let n = 1; n <= 50; n++) run.effect('S1', {kind: 'log', line: `print ${n}\u001b[2J`});
    const text = textOf(failed(parts, {trace: run.trace}));

    expect(text.match(/print \d+/g)).to.deep.equal([47, 48, 49, 50].map(n => `print ${n}`));
    expect(text).to.not.include('\u001b');
    expect(textOf(failed(parts))).to.not.include('console.log');
  });
});

describe('the text of a failure', () => {
  for (const [kind, story] of Object.entries(STORIES)) {
    it(`of kind ${kind} is as in its golden file`, () => {
      expectGolden(textOf(story()), `failure-${kind}.txt`);
    });

    it(`of kind ${kind} begins as its kind does`, () => {
      const [first] = textOf(story()).split('\n');
      expect(first).to.match(FIRST_LINES[kind as keyof typeof FIRST_LINES]);
    });
  }

  it('keeps the caller from another file when it has to cut a stack', () => {
    const [check, append, load, restore] = [
      'checkEntry (skeleton/log.ts:173)', 'RaftLog.append (skeleton/log.ts:81)',
      'skeleton/persistence.ts:41', 'Persistence.restore (skeleton/persistence.ts:60)',
    ] as const;
    const stack = [check, append, load, restore];

    expect(chooseFrames(stack, 1)).to.deep.equal([check]);
    expect(chooseFrames(stack, 2)).to.deep.equal([check, load]);
    expect(chooseFrames(stack, 3)).to.deep.equal([check, append, load]);
    expect(chooseFrames(stack, 5)).to.deep.equal(stack);
  });

  it('is ASCII when it is to be plain', () => {
    const text = textOf(safetyStory(), PLAIN);

    expect(text).to.match(/^[\x0a\x20-\x7e]*$/);
    expectGolden(text, 'failure-safety-plain.txt');
  });

  it('says the same with colours', () => {
    const coloured = textOf(safetyStory(), {plain: false, colour: true});

    expect(coloured).to.include('\u001b[31m');
    expect(coloured.replace(/\u001b\[\d+m/g, '')).to.equal(textOf(safetyStory()));
  });

  it('keeps the last facts if they are in the order of time', () => {
    const facts = Array.from({length: 20}, (_, n) => ({who: 'disk', what: `sync ${n}.`, atMs: n}));
    const text = textOf(failed({kind: 'contract', claim: 'It left early — it must wait.', facts}));

    expect(text).to.include('(11 earlier lines not shown)').and.include('sync 19.');
  });

  it('gives a fact with a very long subject a line of its own', () => {
    const facts = [{who: 'before', what: '1 1 3 3 3 3'}, {who: 'x'.repeat(88), what: 'false'}];
    const text = textOf(failed({kind: 'contract', claim: 'It refused — it must accept.', facts}));

    expect(text).to.include('  before  1 1 3 3 3 3\n').and.include('false');
  });

  it('is at most 38 lines of 95 characters, however much there is to say', () => {
    const long = 'very long words '.repeat(60);
    const facts = Array.from({length: 40}, (_, n) => ({who: `S${n}`, what: long, atMs: n}));
    const story = new TraceBuilder();
    for (let n = 0; n < 100; n++) story.at(n).add({kind: 'act', text: long});
    const lines = renderFailure(failed({
      kind: 'safety', claim: long, facts, why: {source: '§5', text: long}, hint: long.slice(0, 300),
      stack: facts.map(() => 'f (skeleton/log.ts:1)'),
    }, {
      trace: story.trace, conditions: long.slice(0, 300), needs: ['loss'],
      servers: facts.map(({who}) => ({id: who, role: 'leader', log: '1 '.repeat(200)})),
    }), UNICODE);

    expect(lines.length).to.be.at.most(38);
    expect(Math.max(...lines.map(line => line.length))).to.be.at.most(95);
    expect(lines.join('\n')).to.include('Replay  npx flotilla replay 4-figure8-7f3a');
  });
});
