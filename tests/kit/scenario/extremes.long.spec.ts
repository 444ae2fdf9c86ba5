/** Long work and long logs never make a verdict depend on the speed of the machine. */
import {expect} from 'chai';
import sinon from 'sinon';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/limits/watchdog';
import type {Guard} from '../../../harness/host/limits/watchdog';
import {ENTRIES_MOST} from '../../../harness/raft/given/pieces';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {runSeed} from '../../../harness/scenario/run';
import type {SeedRun} from '../../../harness/scenario/run';
import {layOver} from '../freedoms/lay-over';
import type {Edit} from '../mutants/edited-text';

interface Variant {
  readonly id: string;
  readonly lab: string;
  readonly scenario: string;
  readonly edits: Readonly<Record<string, readonly Edit[]>>;
}

async function runVariant({id, lab, scenario, edits}: Variant, watchdog?: Guard): Promise<SeedRun> {
  const host = new InProcessHost({watchdog});
  const subject = layOver({id, change: id, edits});
  const run = await runSeed(registry.find(findLab(lab), scenario), {subject, host, seed: 1});
  await host.close();
  return run;
}

/** Each call is listed with its result, or with 'null' if the program gave up. */
function listAnswers({trace}: SeedRun): readonly string[] {
  return trace.steps.flatMap(step => (step.kind === 'effect' && step.effect.kind === 'result'
    ? [`${step.box}: ${step.effect.value}`] : []));
}

describe('a trial at the extremes', () => {
  const search = 'while (state.log.termAt(conflictIndex - 1) === conflictTerm) conflictIndex--;';
  const withSearch = (id: string, replace: string): Variant => (
    {id, lab: '3', scenario: 'extremes', edits: {'replication.ts': [[search, replace]]}});

  it('gives up on code that copies the log for each entry, and passes it', async () => {
    const run = await runVariant(withSearch('searches-in-copies',
      search.replace('termAt(conflictIndex - 1)', 'entriesFrom(1)[conflictIndex - 2]?.term')));
    expect(run.outcome.verdict).to.equal('passed');
    expect(listAnswers(run).at(-1)).to.equal('a server with 30000 entries: null');
  });

  const appendsInCopies = (id: string, replace: string): Variant => ({
    id, lab: '4', scenario: 'extremes', edits: {'log.ts': [
      ['entries.push(frozenCopy(entry));', 'entries = [...this.entries, frozenCopy(entry)];'],
      ['for (const entry of added) this.entries.push(entry);', replace],
    ]},
  });

  for (const [id, statement] of Object.entries({
    'copies-in-append': 'this.append(entry);',
    'copies-in-a-loop': 'this.entries = [...this.entries, entry];',
  })) {
    it(`gives up on a log that copies its array for each entry, and passes it: ${id}`, async () => {
      const run = await runVariant(appendsInCopies(id, `for (const entry of added) ${statement}`));
      expect(run.outcome.verdict).to.equal('passed');
      expect(listAnswers(run).at(-1)).to.match(/ entries: null$/);
    });
  }

  it('goes to the end with a log that copies its array once for each request', async () => {
    const run = await runVariant(
      appendsInCopies('copies-per-request', 'this.entries = [...this.entries, ...added];'));
    expect(listAnswers(run).at(-1)).to.include('"commitIndex":65541');
  });

  it('leaves a service that copies its state for each entry to the test of that', async () => {
    const run = await runVariant({
      id: 'copies-its-state', lab: '7', scenario: 'extreme-sessions',
      edits: {'kv-server.ts': [[
        'if (this.isSnapshotDue())', 'if (this.store.snapshot() !== null && this.isSnapshotDue())',
      ]]},
    });
    expect(run.outcome.verdict).to.equal('passed');
    expect(listAnswers(run).join()).not.to.include('12000');
  });

  it('passes code that prints a line for each entry', async () => {
    const run = await runVariant(withSearch('prints-each-index',
      search.replace('conflictIndex--', 'console.log(conflictIndex--)')));
    expect(run.outcome.verdict).to.equal('passed');
    expect(listAnswers(run).at(-1)).to.include('"matchIndex[S2]":30000');
  });

  it('passes a leader that keeps answered reads until its next entry', async () => {
    const watchdog = Watchdog.start();
    const run = await runVariant({
      id: 'keeps-the-latest-reads', lab: '6', scenario: 'read-forgotten',
      edits: {'reads.ts': [['index > lastApplied', 'index >= lastApplied']]},
    }, watchdog);
    await watchdog?.stop();
    expect(listAnswers(run).at(-1)).to.equal('a leader with 70000 reads in turn: {}');
  });

  it('leaves a mistake that shows with modest sizes to the other tests', async () => {
    const run = await runVariant({
      id: 'commits-nothing', lab: '4', scenario: 'extremes',
      edits: {'commit.ts': [['    state.commitIndex = index;', '']]},
    });
    expect(run.outcome.verdict).to.equal('passed');
    expect(listAnswers(run).join()).not.to.include('30000');
  });
});

describe('a script on a function that calls itself', () => {
  it('formats a long stack for its first overflow only', async () => {
    const format = Error.prepareStackTrace.bind(Error);
    const depths: number[] = [];
    const spy = sinon.stub(Error, 'prepareStackTrace').callsFake((error, frames): unknown => {
      if (error instanceof RangeError) depths.push(frames.length);
      return format(error, frames);
    });

    const {outcome} = await runVariant({
      id: 'calls-itself', lab: '1', scenario: 'figure7-4',
      edits: {'log.ts': [['return this.lastIncludedIndex + this', 'return this.lastIndex + this']]},
    }).finally(() => spy.restore());

    expect(depths).to.have.length.above(10);
    expect(depths.filter(depth => depth > 10)).to.have.length(1);
    expect(outcome.failure?.parts.stack?.[0]).to.match(/lastIndex .*log\.ts:\d+/);
  });
});

describe('the limit on work', () => {
  it('begins anew with each entry that is taken, and with each that is applied', async () => {
    const restartsByInput: number[] = [];
    const guard: Guard = {
      enter: () => { restartsByInput.push(0); }, leave: () => undefined,
      progress: () => { restartsByInput.push(restartsByInput.pop()! + 1); },
    };

    await runVariant({id: 'as-it-is', lab: '4', scenario: 'much-to-apply', edits: {}}, guard);

    expect(Math.max(...restartsByInput)).to.equal(2 * ENTRIES_MOST);
  });

  it('begins anew with each chunk, so a decoder may take its bytes one by one', async () => {
    const edits: readonly Edit[] = [[
      '    let rest = chunk;\n',
      `const bytes: number[] = [];
       for (const byte of chunk) bytes.push(byte);
       let rest: Uint8Array = Uint8Array.from(bytes);`,
    ]];
    const variant = {id: 'byte-by-byte', lab: '2', scenario: 'oversize-not-kept'};
    let restarts = 0;
    const guard = {enter: () => undefined, leave: () => undefined, progress: () => restarts++};

    const {outcome} = await runVariant({...variant, edits: {'framing.ts': edits}}, guard);

    expect(outcome.verdict).to.equal('passed');
    expect(restarts).to.be.above(30);
  });
});
