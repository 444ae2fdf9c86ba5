/** Lab 12 judges Raft, and not the reference's habits. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {checkGreeting} from '../../../../harness/scenario/programs/wire';
import {asksBeyondRaft, breaksRaft} from '../../../../harness/protocols/own-raft/guarantees';
import {isRandom} from '../../../../harness/scenario/definition';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {resultOf} from '../../../../harness/scenario/results';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {TARGETS} from '../../../12-own-raft/target-table';
import {bySize, casesToTest} from '../../full-size';
import {DESIGNS, HABITS, edited, subjectFrom, withTiming} from './designs';
import type {Edit} from './designs';
import {SOLUTIONS, allScenarios, claimsOf, needs, resultsOn, scenariosNamed} from './programs';

const host = new InProcessHost();

async function run(text: string, scenarios: readonly ScenarioDefinition[]) {
  const subject = subjectFrom(text);
  const results = [];
  for (const scenario of scenarios) {
    const seeds = isRandom(scenario) ? bySize({usual: [1, 2], full: undefined}) : undefined;
    results.push(await resultOf(scenario, {subject, host, seeds, explain: false}));
  }
  return results;
}

function partsAToD() {
  return allScenarios().filter(({part}) => part !== 'e');
}

/** Habits matter most in elections, and in the tests of manners and costs. */
function sample() {
  const usual = scenariosNamed('timeouts', 'heartbeats', 'twelve-terms', 'random-elections',
    'count', 'lost-answers', 'log-goes');
  return bySize({usual, full: partsAToD()});
}

describe('lab 12 on servers that others wrote', () => {
  after(() => host.close());

  const {pipelined, ...withoutPreVote} = DESIGNS;
  it('passes group commits, PreVote and pipelining', async () => {
    expect(claimsOf(await run(DESIGNS['group-commit'], sample()))).to.deep.equal([]);
    expect(claimsOf(await run(pipelined, sample()))).to.deep.equal([]);
  });

  const full = Object.entries(withoutPreVote);
  for (const [name, text] of casesToTest({usual: full.slice(-1), full})) {
    it(`passes the design ${name}, and tells every story in full`, async () => {
      const results = await run(text, partsAToD());
      expect(claimsOf(results)).to.deep.equal([]);
      expect(results.flatMap(({shown}) => shown.remark ?? [])).to.deep.equal([]);
    });
  }

  const {'stands soon after a boot': hasty, ...harmless} = HABITS;
  for (const [habit, text] of Object.entries(harmless)) {
    it(`passes a server that ${habit}`, async () => {
      expect(claimsOf(await run(text, sample()))).to.deep.equal([]);
    });
  }

  it('fails a short first timeout in one test, which is not about a guarantee', async () => {
    const failed = (await run(hasty, sample())).filter(({verdict}) => verdict !== 'passed');
    expect(failed.map(({name}) => name)).to.deep.equal(['timeouts']);
    const [timeouts] = scenariosNamed('timeouts');
    expect(breaksRaft(timeouts!, failed[0]!.shown.failure!.parts)).to.equal(false);
  });

  it('knows which tests a correct Raft can fail', () => {
    const tests = scenariosNamed('alone', 'count', 'heartbeats', 'target-idle', 'figure-8');
    expect(tests.map(asksBeyondRaft)).to.deep.equal([true, true, true, true, false]);
  });

  it('counts broken safety in a test of manners as a broken guarantee', async () => {
    const text = edited(DESIGNS['empty-entry'], ['.size >= this.majority', '.size >= 1']);
    const [timeouts] = scenariosNamed('timeouts');
    const [result] = await run(text, [timeouts!]);
    expect(breaksRaft(timeouts!, result!.shown.failure!.parts)).to.equal(true);
  });

  it('names the step that a story could not do, and does not judge by it', async () => {
    const [result] = await run(HABITS['applies 400 ms later'], scenariosNamed('log-goes'));
    expect(result!.verdict).to.equal('passed');
    expect(result!.shown.remark).to.match(/^Not tested in full: the test could not make S2 apply/);
  });

  it('holds a server to the timing that it chose', async () => {
    const timing = {heartbeatIntervalMs: 50, electionTimeoutMs: 300, electionTimeoutMaxMs: 350};
    const [claim] = claimsOf(await run(withTiming(timing), scenariosNamed('timeouts')));
    expect(claim).to.include('from 300ms to 350ms');
  });

  it('refuses a timing that cannot work', async () => {
    for (const electionTimeoutMs of [undefined, null, '300', 300.5, 100, 1e9]) {
      const timing = {heartbeatIntervalMs: 100, electionTimeoutMs};
      expect(() => checkGreeting(JSON.stringify({protocol: 1, ...timing})))
        .to.throw('a timing has whole numbers');
    }
    const [claim] = claimsOf(await run(withTiming({}), scenariosNamed('calm')));
    expect(claim).to.include('S1 chose the timing {} — a timing has whole numbers');
  });

  it('has the limit of every target on its page', () => {
    const page = fs.readFileSync(path.join(root, 'labs/12-own-raft/README.md'), 'utf8');
    for (const {most, unit} of TARGETS) {
      const limit = `${most.toLocaleString('en-US')} ${unit === 'milliseconds' ? 'ms' : unit}`;
      expect(page).to.include(` ${limit}`);
    }
  });
});

describe('lab 12 on programs that others wrote', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-fairness-'));
  after(() => removeFolder(folder));

  function pythonWith(edit: Edit): string {
    const main = path.join(folder, 'raft.py');
    fs.copyFileSync(path.join(SOLUTIONS, 'flotilla.py'), path.join(folder, 'flotilla.py'));
    fs.writeFileSync(main, edited(fs.readFileSync(path.join(SOLUTIONS, 'raft.py'), 'utf8'), edit));
    return `python3 "${main}"`;
  }

  it('follows the timing in the answer to hello', async function () {
    needs(this, 'python3', '--version');
    const command = pythonWith(
      ['serve(Server', 'serve(Server, heartbeatIntervalMs=100, electionTimeoutMs=300']);
    const results = await resultsOn(command, scenariosNamed('target-idle', 'heartbeats', 'quick'));
    expect(claimsOf(results)).to.deep.equal([]);
    expect(results[0]!.shown.remark).to.include('yours 40,');
  });

  it('lets a field that is only shown differ between processes', async function () {
    needs(this, 'python3', '--version');
    const field = '"lastIndex": durable.last_index}';
    const command = pythonWith([field, `"process": __import__("os").getpid(), ${field}`]);
    expect(claimsOf(await resultsOn(command, scenariosNamed('one-vote')))).to.deep.equal([]);
  });
});
