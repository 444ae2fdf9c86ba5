/**
 * A lab whose failures have taken long leaves out its other long tests, and says so.
 *
 * Read next: harness/runner/slow-failures.ts.
 */
import {expect} from 'chai';
import sinon from 'sinon';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {openReport} from '../../../harness/feedback/report/console-report';
import {SlowFailures} from '../../../harness/runner/slow-failures';
import {Turns} from '../../../harness/runner/turns';
import type {ScenarioDefinition, Scene} from '../../../harness/scenario/definition';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {LabFailure} from '../../../harness/world/lab-failure';
import type {RuleId} from '../../../harness/world/lab-failure';
import {allMutants, layOver} from '../mutants/lay-over';

interface Run {
  readonly failures: number;
  readonly eventsEach: number;
  readonly isWhole?: boolean;
  readonly ci?: string;
  readonly lastPart?: string;
  readonly rule?: RuleId;
}

const TIMEOUT = 'gets-there-in-time';

function scenario(title: string, part: string, body: ScenarioDefinition['body']) {
  return {
    lab: 7, labName: 'kv', part, section: '§8', group: 'any', title, name: 'any', points: 1,
    seeds: [1], options: {points: 1, servers: 3}, body,
  };
}

/** The failures only claim their events, which would take seconds to run. */
async function reportOf(
  {failures, eventsEach, isWhole = true, ci = '', lastPart = 'c', rule = TIMEOUT}: Run,
) {
  const failing = ({world}: Scene) => {
    sinon.stub(world, 'counts').value({...world.counts, inputs: eventsEach});
    throw new LabFailure({kind: 'progress', rule, claim: 'No answer.'});
  };
  sinon.stub(process, 'env').value({...process.env, CI: ci});
  const host = new InProcessHost();
  let text = '';
  const tests = [
    ...Array.from({length: failures}, () => scenario('fails', 'c', failing)),
    scenario('short', lastPart, ({cluster}) => cluster.runFor(10)),
    scenario('long', lastPart, ({cluster}) => cluster.runFor(10_000)),
  ];
  const report = openReport({write: more => { text += more; }});
  const turns = new Turns({subject: findSubject('reference'), host});
  await turns.open(tests, report, {isWhole});
  for (const test of tests) {
    const turn = await turns.take(test);
    if ('verdict' in turn) report.result(turn);
    else report.notRun(turn);
  }
  report.end();
  await host.close();
  return text;
}

describe('a run with slow failures', () => {
  afterEach(() => sinon.restore());
  const slow = {failures: 3, eventsEach: 50_000};

  it('leaves out long tests, but runs the short ones', async () => {
    const text = await reportOf(slow);

    expect(text).to.include('1 long test for 1 of the points did not run, because several ' +
      'failures were slow or had to be stopped.\nTo run all tests, add --verbose.');
    expect(text).to.include('1 passed, 3 failed, 1 skipped');
    expect(text.match(/did not run/g), 'reasons for leaving tests out').to.have.lengthOf(1);
  });

  it('leaves out long tests after three runaways, though each was stopped early', async () => {
    const text = await reportOf({failures: 3, eventsEach: 800, rule: 'answers-end-an-exchange'});

    expect(text).to.include('1 passed, 3 failed, 1 skipped');
  });

  it('leaves out nothing after floods of a client, which are stopped early', async () => {
    const subject = layOver(allMutants().find(({id}) => id === 'c-sends-without-waiting')!);
    const host = new InProcessHost();
    const test = registry.find(findLab('7'), 'hears-nothing');
    const result = await resultOf(test, {subject, host, explain: false});
    const failures = new SlowFailures();
    for (let count = 0; count < 70; count++) failures.note(test, result);
    const long = scenario('long', 'c', ({cluster}) => cluster.runFor(10_000));

    const isLeftOut = await failures.leavesOut(long, {subject, host});
    await host.close();

    expect(result.verdict).to.equal('failed');
    expect(isLeftOut).to.equal(false);
  });

  for (const [reason, run] of Object.entries<Run>({
    'the failures are few': {failures: 2, eventsEach: 100_000},
    'only two were runaways': {failures: 2, eventsEach: 800, rule: 'answers-end-an-exchange'},
    'the failures are short': {failures: 20, eventsEach: 1_000},
    'they are of another part': {...slow, lastPart: 'd'},
    'an option such as --verbose is given': {...slow, isWhole: false},
    'it is part of a CI job': {...slow, ci: 'true'},
  })) {
    it(`leaves out nothing if ${reason}`, async () => {
      expect(await reportOf(run)).to.include(`2 passed, ${run.failures} failed\n`);
    });
  }
});
