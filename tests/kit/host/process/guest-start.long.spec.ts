/** Every kind of process for boxes starts. `flotilla versions` runs this on each Node.js. */
import {expect} from 'chai';
import {FailedStart} from '../../../../harness/grade/sandbox/failed-start';
import type {Stage} from '../../../../harness/grade/sandbox/stage';
import {ShutIn} from '../../grade/sandbox/shut-in';

const KINDS = {
  'with a watchdog': {isWatched: true},
  'without a watchdog': {isWatched: true, isUnguarded: true},
};

for (const usesDeno of [true, false]) {
  describe(`a process for boxes under ${usesDeno ? 'Deno' : 'Node.js'}`, () => {
    let shutIn: ShutIn;
    let stage: Stage;

    before(async function start() {
      shutIn = await ShutIn.start(this, {atMost: 4, usesDeno});
      expect(shutIn.sandbox.report.wall !== undefined, shutIn.sandbox.report.why)
        .to.equal(usesDeno);
    });
    beforeEach(async () => { stage = await shutIn.stageOf({}); });
    afterEach(() => shutIn.sandbox.clear());
    after(() => shutIn.close());

    const findError = (): Promise<unknown> =>
      shutIn.sandbox.expectSound().catch((error: unknown) => error);

    for (const [kind, options] of Object.entries(KINDS)) {
      it(`answers ${kind}`, async () => {
        expect((await stage.newHost(options).whatRan()).ran).to.deep.equal([]);
      });
    }

    it('is the kit\'s problem if it ends at its start, and gets no successor', async () => {
      const start = stage.start.bind(stage);
      stage.start = program => start({...program, arguments: ['--unknown']});

      const death = await stage.newHost().whatRan().catch(String);

      expect(death).to.match(/ended at its start \(code \d+\)/);
      expect(await findError()).to.be.instanceOf(FailedStart);
      expect(() => stage.newHost()).to.throw(FailedStart, usesDeno ? 'under Deno' : 'under Node');
      expect(() => stage.newHost()).to.throw('--unknown');
    });

    it('is not the kit\'s problem if it ends after its start, before any answer', async () => {
      const start = stage.start.bind(stage);
      stage.start = program => {
        const started = start(program);
        started.child.stdin.write('This line is no JSON.\n');
        return started;
      };

      const death = await stage.newHost().whatRan().catch(String);

      expect(death).to.include('the process that ran the servers ended (code 1)');
      expect(await findError()).to.equal(undefined);
    });

    it('is not the kit\'s problem if the grader ends it during its start', async () => {
      await stage.newHost().close();
      expect(await findError()).to.equal(undefined);
    });
  });
}
