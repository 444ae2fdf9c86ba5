/** A step is called done only on today's code, and a run tells first of what an edit has broken. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {readKitFile} from '../../../../harness/parts/kit-files';
import type {Standing} from '../../../../harness/feedback/progress/standing';
import {testsOfStep} from '../../../../harness/feedback/progress/units';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import {findSubject} from '../../../../harness/scenario/subject';
import {computedOnce} from '../../../../harness/system/computed-once';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {COPYING_LOG, GROWING_LOG} from '../../cli/copying-loop';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';

const STEPPING_DOWN = 'if (state.role !== \'follower\') becomeFollower(server, term);';
const STEP_3_IS_BROKEN = /^(Subject.*\n\n)?Lab 3 · replication, step 3 passed before, but fails/;

function findLog(store: ProgressStore): Standing {
  return store.standings().find(({unit}) => unit.id === '1')!;
}

const passLog = computedOnce(() => {
  const copy = copyOf('reference');
  flotilla(['test', 'log', '--subject', copy.path]);
  const store = new ProgressStore(findSubject(copy.path)).load();
  const record = store.records.get(findLog(store).unit)!;
  removeFolder(store.folder);
  copy.clean();
  return record;
});

/** Gives a subject the record that `test log` leaves on the reference. */
function recordPassedLog(folder: string): void {
  const store = new ProgressStore(findSubject(folder));
  store.save(findLog(store).unit, passLog());
}

describe('a step that has passed', () => {
  let mine: ReturnType<typeof copyOf>;
  const run = (...words: string[]): string => flotilla([...words, '--subject', mine.path]).out;
  const runStep = (step: number): string => run('test', 'replication', '--step', String(step));
  const restore = (file: string, from = 'reference'): void =>
    fs.writeFileSync(path.join(mine.path, file), readKitFile(`${from}/${file}`));
  const openStore = (): ProgressStore => new ProgressStore(findSubject(mine.path)).load();
  const listRunsOfStep3 = (): readonly unknown[] => {
    const [unit, record] = [...openStore().records].find(([{id}]) => id === '3')!;
    return testsOfStep(unit, 3, record.tests).map(({order}) => order);
  };
  before(() => {
    mine = copyOf('reference');
    restore('tests/log.test.ts', 'skeleton');
    runStep(2);
    runStep(3);
  });
  after(() => {
    removeFolder(openStore().folder);
    mine.clean();
  });

  it('stays done without a run when a later function in its file changes', () => {
    const runs = listRunsOfStep3();
    edit(mine.path, 'replication.ts', 'leaderCommit: ', 'leaderCommit: 0 + ');

    expect(runStep(4)).to.include('Steps 2, 3 and 4 are done.');
    expect(listRunsOfStep3()).to.eql(runs).and.not.have.length(0);
  });

  it('is not done in status once its own code has changed', () => {
    edit(mine.path, 'replication.ts', STEPPING_DOWN, '');
    expect(run('status')).to.match(/ done +2\. .*\n +changed +3\. /);
  });

  it('is the first news of a later step, and of status, while it is broken', () => {
    expect(runStep(4)).to.match(STEP_3_IS_BROKEN)
      .and.match(/Steps 2 and 4 are done\.\nNext: Lab 3 · replication, step 3/);
    expect(run('status')).to.match(STEP_3_IS_BROKEN).and.match(/ broken +3\. /);
  });

  it('comes before the problems in a run of the whole lab', () => {
    expect(run('test', 'replication')).to.match(/step 3 passed before, but fails now.*Problem 1/s);
  });

  it('is done again after the fix', () => {
    restore('replication.ts');
    expect(runStep(4)).to.include('Steps 2, 3 and 4 are done.').and.not.include('fails now');
  });

  it('lets a student go on from a log that works, and keeps the last step open', () => {
    const offer = /Lab 1 · log works, so you can go on\. Step 6 is still open\.\nNext: Lab [23]/;
    expect(run('test', 'log')).to.match(offer);
    expect(run('status')).to.match(offer).and.match(/waiting +6\. Your own tests/);
  });

  it('is tested again from a later lab, after an edit in its file', () => {
    edit(mine.path, 'log.ts', '.at(-1)?.term', '.at(0)?.term');
    expect(runStep(2)).to.match(/^Subject.*\n\nLab 1 · log, step 2 passed before, but fails now/)
      .and.include('Next: Lab 1 · log, step 2');
  });
});

describe('a step that has never passed', () => {
  let mine: ReturnType<typeof copyOf>;
  const runStep = (step: number): string =>
    flotilla(['test', 'replication', '--step', String(step), '--subject', mine.path]).out;
  before(() => {
    mine = copyOf('reference');
    edit(mine.path, 'replication.ts', STEPPING_DOWN, 'void 0;');
    runStep(2);
    runStep(3);
  });
  after(() => {
    removeFolder(new ProgressStore(findSubject(mine.path)).folder);
    mine.clean();
  });

  it('is not called broken if it still fails after an edit', () => {
    edit(mine.path, 'replication.ts', 'void 0;', 'void 1;');
    expect(runStep(4)).to.match(/Next: .* step 3.*\nThis command explains what fails/)
      .and.not.include('passed before');
  });

  it('is found to be done by a later step after its fix', () => {
    edit(mine.path, 'replication.ts', 'void 1;', STEPPING_DOWN);
    expect(runStep(4)).to.include('Steps 2, 3 and 4 are done.');
  });
});

describe('a log that fails most of its tests after an edit', () => {
  it('is reported without rerunning the labs after it', () => {
    const mine = copyOf('reference');
    const run = (...words: string[]): string => flotilla([...words, '--subject', mine.path]).out;
    recordPassedLog(mine.path);
    run('test', 'replication', '--step', '3');
    edit(mine.path, 'log.ts', 'lastIncludedIndex + this.entries.length;', 'lastIncludedIndex;');
    run('test', 'commit', '--step', '2');
    const store = new ProgressStore(findSubject(mine.path)).load();
    const [log, replication] =
      ['1', '3'].map(id => store.standings().find(({unit}) => unit.id === id)!);
    removeFolder(store.folder);
    mine.clean();

    expect(log!.failed).to.be.at.least(20);
    expect(replication).to.include({failed: 0, isOutdated: true});
  });
});

describe('a log that gets an endless loop after it has passed', () => {
  let mine: ReturnType<typeof copyOf>;
  const run = (...words: string[]): string => flotilla([...words, '--subject', mine.path]).out;
  const openStore = (): ProgressStore => new ProgressStore(findSubject(mine.path)).load();
  const writeLog = (text: string): void => fs.writeFileSync(path.join(mine.path, 'log.ts'), text);
  const listLongRuns = (): readonly unknown[] => {
    const [, record] = [...openStore().records].find(([{id}]) => id === '1')!;
    const names = ['direct-long-replacement', 'direct-long-tail'];
    return record.tests.filter(({name}) => names.includes(name)).map(({order}) => order);
  };
  before(() => {
    mine = copyOf('reference');
    run('test', 'log', '--step', '4');
  });
  after(() => {
    removeFolder(openStore().folder);
    mine.clean();
  });

  it('does not run the skipped long tests from a later lab', () => {
    const runs = listLongRuns();
    writeLog(COPYING_LOG);
    expect(run('test', 'log', '--step', '4')).to.include('2 long tests will run once');
    expect(run('test', 'replication', '--step', '2')).to.include('step 4 passed before, but fails');
    expect(listLongRuns()).to.eql(runs).and.have.length(2);
  });

  it('runs them from there once the loop is fixed', () => {
    const runs = listLongRuns();
    writeLog(readKitFile('reference/log.ts').replace('length = position;', 'splice(position);'));
    expect(run('test', 'replication', '--step', '2')).to.not.include('fails now');
    expect(listLongRuns()).to.have.length(2).and.not.include(runs[0]);
  });

  for (const words of [['test', 'log'], ['test', 'replication', '--step', '2']]) {
    it(`earns nothing for the tests that "${words.join(' ')}" skips, until they have run`, () => {
      const readPoints = (): number => findLog(openStore()).points;
      const reference = readKitFile('reference/log.ts');
      recordPassedLog(mine.path);
      writeLog(GROWING_LOG.text);
      expect(run('status')).to.match(/ 8 of 8 points.*This counts \d+ verdicts on earlier code/s);
      run(...words);
      expect(readPoints()).to.be.below(6);
      expect(run('status')).to.match(/\d+ tests were skipped after an endless loop/);
      writeLog(reference.replace('length = position;', 'splice(position);'));
      expect(readPoints()).to.be.below(6);
      run(...words);
      expect(readPoints()).to.equal(8);
    });
  }

  it('takes no points from a later lab that does not reach the loop', () => {
    writeLog(readKitFile('reference/log.ts'));
    // This loop ends, but it needs more turns than a first try gives it.
    fs.appendFileSync(path.join(mine.path, 'network.ts'),
      'for (const digit of "1".repeat(1_100)) JSON.parse(digit.repeat(2));');
    run('test', 'log', 'network');
    writeLog(GROWING_LOG.text);
    run('test', 'replication', '--step', '2');
    expect(run('status')).to.match(/Lab 2 .* 7 of 7 points/).and.not.include('changed since tests');
  });
});

describe('a type error that has been fixed', () => {
  it('is asked for only until its file changes, and any lab\'s type check clears it', () => {
    const mine = copyOf('reference');
    const run = (...words: string[]): string => flotilla([...words, '--subject', mine.path]).out;
    const openStore = (): ProgressStore => new ProgressStore(findSubject(mine.path)).load();
    try {
      fs.appendFileSync(path.join(mine.path, 'log.ts'), 'export const one: 2 = 1;');
      run('test', 'log');
      expect(run('status')).to.include('Fix the type errors');
      edit(mine.path, 'log.ts', 'one: 2', 'one: 1');
      expect(run('status')).to.include('changed since its type check').and.not.include('Fix the');
      run('test', 'replication', '--step', '2');
      expect(findLog(openStore())).to.include({state: 'done', hasTypeErrors: false});
    } finally {
      removeFolder(openStore().folder);
      mine.clean();
    }
  });
});
