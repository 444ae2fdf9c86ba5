/** Spec files that run in processes beside the one that prints. */
import {expect} from 'chai';
import path from 'node:path';
import sinon from 'sinon';
import {idleCoresMeter} from '../../../../harness/runner/idle-cores';
import {SpecProcesses} from '../../../../harness/tools/spec-runner/spec-processes';
import {renderError} from '../../../../harness/feedback/report/plain-test';
import type {PlainTest} from '../../../../harness/feedback/report/plain-test';
import {useVariables} from '../../variables';

const fixtures = path.join(__dirname, '../../cli/fixtures');

describe('tests beside', () => {
  it('start the dearest first and unknown ones early, and measure those that pass', async () => {
    const inKit = (name: string): string => `tests/kit/cli/fixtures/${name}.ts`;
    const known = new Map([[inKit('large'), {seconds: 1}], [inKit('fresh'), {seconds: 500}]]);
    const files = ['large', 'sound', 'alone', 'fresh'].map(name => `${fixtures}/${name}.ts`);
    const beside = new SpecProcesses(files, () => 0, known);
    await beside.work();
    const costs = beside.costsOfPassedFiles();
    expect([...costs.keys()]).to.deep.equal(['fresh', 'alone', 'large'].map(inKit));
    expect(costs.get(inKit('fresh'))?.seconds).to.be.above(0);
  });

  it('are told file by file, and one that ends its process takes no other with it', async () => {
    const names = ['sound', 'alone', 'deadly', 'sound'];
    const beside = onBusyMachine(names);
    const working = beside.work();

    const files: string[][] = [];
    for await (const tests of beside.all()) files.push(tests.map(told));
    await working;

    const sound = [
      'a sound file: passes: passed', 'a sound file: fails: failed, expected 1 to equal 2',
      'a sound file: is skipped: skipped',
    ];
    expect(files).to.deep.equal([
      sound,
      ['a later file: is the only one that listens for rejections: passed'],
      [
        'a deadly file: passes first: passed',
        'tests/kit/cli/fixtures/deadly.ts: comes to its end: failed, ' +
          'the process that ran this file ended before it was over (code 1)',
      ],
      sound,
    ]);
  });

  it('report a file that throws while it loads, and go on', async () => {
    const beside = onBusyMachine(['sound', 'unloadable', 'sound']);
    await beside.work();
    const files: string[][] = [];
    for await (const tests of beside.all()) files.push(tests.map(told));
    expect(files[1]).to.deep.equal(
      ['tests/kit/cli/fixtures/unloadable.ts: loads: failed, its table lacks a lab']);
    expect(files[2]).to.deep.equal(files[0]);
  });

  it('tell the whole values of a failed comparison, and its line', async () => {
    const beside = new SpecProcesses([path.join(fixtures, 'long-values.ts')]);
    void beside.work();
    const lines: string[] = [];
    for await (const [test] of beside.all()) {
      lines.push(...renderError(test!.error, {plain: false, colour: false}));
    }
    expect(lines.join('\n')).to.include('the-last-of-three.ts').and.to.include('long-values.ts:7');
  });

  it('tell a value of which chai names only the kind', async () => {
    const beside = new SpecProcesses([path.join(fixtures, 'hidden-values.ts')]);
    void beside.work();
    const messages: string[] = [];
    for await (const tests of beside.all()) messages.push(...tests.map(told));
    expect(messages.join()).to.include(', in a list').and.to.include(', in an object');
  });

  it('say how far they are, with the files under way and the failures so far', async () => {
    const beside = onBusyMachine(['sound', 'alone']);
    const working = beside.work();
    expect(beside.progress())
      .to.equal('0 of 2 files of the kit\'s tests are done; running: sound.ts');
    await working;
    expect(beside.progress())
      .to.equal('2 of 2 files of the kit\'s tests are done; failed: sound.ts');
  });

  it('leave a process that has grown large', async () => {
    const beside = onBusyMachine(['large', 'large']);
    await beside.work();
    const titles: string[] = [];
    for await (const tests of beside.all()) titles.push(...tests.map(({title}) => title));
    expect(new Set(titles).size).to.equal(2);
  });

  it('leave a process in which somebody follows every promise', async () => {
    const names = ['follows-promises', 'fresh'];
    const beside = onBusyMachine(names);
    const working = beside.work();
    const states: string[] = [];
    for await (const tests of beside.all()) states.push(...tests.map(({state}) => state));
    await working;
    expect(states).to.deep.equal(['passed', 'passed']);
  });
});

describe('a process that is used again', () => {
  useVariables({TO_CHANGE: 'given', TO_REMOVE: 'given'});

  it('gives no file the environment variables of an earlier one', async () => {
    const beside = onBusyMachine(['changes-variables', 'changes-variables']);
    await beside.work();
    const lines: string[] = [];
    for await (const tests of beside.all()) lines.push(...tests.map(told));
    expect(lines[0]).to.match(/: passed$/);
    expect(lines).to.deep.equal([lines[0], lines[0]]);
  });
});

describe('idle cores', () => {
  it('get a further file each time they are seen, and two at most', async () => {
    const clock = sinon.useFakeTimers({toFake: ['setInterval', 'clearInterval']});
    const readings = [0.1, 1, 0, 1, 1];
    const files = ['sound', 'alone', 'fresh', 'long-values'].map(name => `${fixtures}/${name}.ts`);
    const beside = new SpecProcesses(files, () => readings.shift() ?? 0);
    const working = beside.work();
    const running = [...readings].map(() => {
      clock.next();
      return beside.progress().split(', ').length;
    });
    clock.restore();
    const finished: (readonly PlainTest[])[] = [];
    for await (const tests of beside.all()) finished.push(tests);
    await working;

    expect(running).to.deep.equal([1, 2, 2, 3, 3]);
    expect(finished.map(tests => tests.length)).to.deep.equal([3, 1, 1, 1]);
  });

  it('are counted since the previous measurement', () => {
    const core = (user: number, idle: number) => ({user, idle, nice: 0, sys: 0, irq: 0});
    const readings = [
      [core(0, 90), core(0, 90)], [core(10, 90), core(5, 95)], [core(10, 90), core(5, 99)],
    ];
    const idleCores = idleCoresMeter(() => readings.shift()!);
    expect([idleCores(), idleCores()]).to.deep.equal([0.5, 1]);
  });
});

/** No core is idle here, so each file runs after the one before it. */
function onBusyMachine(names: readonly string[]): SpecProcesses {
  return new SpecProcesses(names.map(name => path.join(fixtures, `${name}.ts`)), () => 0);
}

function told({path: names, title, state, error}: PlainTest): string {
  const why = error instanceof Error ? `, ${error.message}` : '';
  return `${names.join(', ')}: ${title}: ${state}${why}`;
}
