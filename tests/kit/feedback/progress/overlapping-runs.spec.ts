/** A run keeps the verdicts that another run has saved in the meantime. */
import {expect} from 'chai';
import sinon from 'sinon';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import {RunProgress} from '../../../../harness/runner/run-progress';
import {findLab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {findSubject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyOf, edit} from '../../cli/run-flotilla';
import {passed} from '../report/trace-builder';

describe('a step that passes during another run', () => {
  const host = new InProcessHost();
  let mine: ReturnType<typeof copyOf>;
  beforeEach(() => {
    mine = copyOf('reference');
    pass(startRun('log', 2));
    edit(mine.path, 'log.ts', 'export class', 'void 0;\nexport class');
  });
  afterEach(() => {
    removeFolder(new ProgressStore(findSubject(mine.path)).folder);
    mine.clean();
  });
  after(() => host.close());

  function startRun(labName: string, step: number): RunProgress {
    return new RunProgress({
      named: [{lab: findLab(labName)}],
      subject: findSubject(mine.path),
      seeds: undefined,
      options: {step: String(step)},
    });
  }

  function pass(run: RunProgress): void {
    const [unit] = run.codeByUnit.keys();
    const tests = run.select(registry.homeScenariosOf(unit!));
    run.finish(tests.map(({lab, name}) => passed({lab, name})), [], PLAIN);
  }

  /** Step 3 of lab 1 passes right after this run has read the records. */
  function overtake({store}: RunProgress): void {
    const load = sinon.stub(store, 'load').callsFake(() => {
      load.restore();
      store.load();
      pass(startRun('log', 3));
      return store;
    });
  }

  function listPassedSteps(): readonly number[] {
    const standings = new ProgressStore(findSubject(mine.path)).load().standings();
    return standings.find(({unit}) => unit.id === '1')!.passedSteps;
  }

  it('is kept by a run of the same lab', () => {
    const run = startRun('log', 4);
    overtake(run);
    pass(run);

    expect(listPassedSteps()).to.deep.equal([2, 3, 4]);
  });

  it('is kept by a run of another lab', () => {
    const run = startRun('commit', 2);
    overtake(run);
    pass(run);

    expect(listPassedSteps()).to.deep.equal([2, 3]);
  });

  it('is kept by a run that checks an edited step again', async () => {
    const run = startRun('log', 4);
    overtake(run);
    await run.recheck(PLAIN, {host, signal: undefined});

    expect(listPassedSteps()).to.deep.equal([2, 3]);
  });
});
