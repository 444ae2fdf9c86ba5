/** Real mistakes are told before the failures that they cause. */
import {expect} from 'chai';
import sinon from 'sinon';
import {TrialRuns} from '../../../../harness/feedback/diagnosis/trials/trial-runs';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {Reach} from '../../../../harness/host/reach';
import {orderProblems} from '../../../../harness/runner/experiments/problem-order';
import type {RunToOrder} from '../../../../harness/runner/experiments/problem-order';
import {ProgressStore} from '../../../../harness/runner/progress-store';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findNamed} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import {copyOf, edit, flotilla} from '../../cli/run-flotilla';
import {layOver} from '../../freedoms/lay-over';

type Edit = [string, string];

interface Draft {
  readonly lab: string;
  readonly edits: Record<string, Edit[]>;
  readonly selects: (test: ScenarioDefinition) => boolean;
}

const STEP_3 = 'direct tests of step 3';
const STEP_4 = 'direct tests of step 4';
const watchdog = {enter: () => undefined, progress: () => undefined, leave: () => undefined};
const FLOOD: Edit = ['hasMore && !this.isWaitingFor(from)', '!this.isWaitingFor(from)'];
/** No count catches this mistake of resultsReceived, so only the experiment can find it. */
const GIVES_UP: Edit = [`${FLOOD[0]}) this.sendTo(from)`, '!hasMore) this.leadershipEnded()'];
const NO_HEARTBEATS: Edit = ['() => this.onHeartbeat(), this', '() => undefined, this'];
const NEVER_SENDS: Edit = [FLOOD[0], 'false'];

function timingDraft(steps: readonly number[], ...edits: Edit[]): Draft {
  const selects = ({group}: ScenarioDefinition) =>
    steps.some(step => group === `direct tests of step ${step}`);
  return {lab: '6', edits: {'timing.ts': edits}, selects};
}

async function order({lab, edits, selects}: Draft, search: RunToOrder['search']) {
  const id = JSON.stringify(edits);
  const [host, watchedHost] = [new InProcessHost(), new InProcessHost({reach: new Reach()})];
  const running = {subject: layOver({id, change: id, edits}), host, explain: false};
  try {
    const given = new Map<ScenarioResult, ScenarioDefinition>();
    for (const test of registry.homeScenariosOf(findNamed(lab)).filter(selects)) {
      given.set(await resultOf(test, running), test);
    }
    const {problems, definitionsByResult} =
      await orderProblems({definitionsByResult: given, running, search, watchedHost});
    const [told] = problems[0]!.failures;
    const addedCount = definitionsByResult.size - given.size;
    return {problems, told, addedCount, tested: told.shown.failure!.parts.functions?.[0]};
  } finally {
    await Promise.all([host.close(), watchedHost.close()]);
  }
}

describe('the first problem', () => {
  afterEach(() => sinon.restore());

  it('is the function that floods, and not the earlier step that it fails', async () => {
    const {tested, addedCount} = await order(timingDraft([3, 4], FLOOD), {watchdog});
    expect(tested).to.equal('timing.resultsReceived');
    expect(addedCount).to.equal(0);
  });

  it('is the test of the function that does too much, although its step is later', async () => {
    const {tested, told} = await order(timingDraft([3, 4], GIVES_UP), {watchdog});
    expect([tested, told.group]).to.deep.equal(['timing.resultsReceived', STEP_4]);
  });

  it('is a test of the next step, if its function fails the selected step', async () => {
    const {tested, told, addedCount} =
      await order(timingDraft([3], GIVES_UP), {watchdog, isWholeStep: true});
    expect([tested, told.group, addedCount]).to.deep.equal(['timing.resultsReceived', STEP_4, 1]);
  });

  it('stays in the earlier step if that has a mistake of its own', async () => {
    const {tested} = await order(timingDraft([3, 4], NO_HEARTBEATS, GIVES_UP), {watchdog});
    expect(tested).to.equal('timing.leadershipBegan');
  });

  it('is a loss of data, and not the set-ups that the same mistake stops', async () => {
    const wrongStart: Edit = [
      'state.matchIndex[follower] = 0;',
      'state.matchIndex[follower] = state.log.lastIncludedIndex;',
    ];
    const {problems, told} = await order({
      lab: '7b', edits: {'replication.ts': [wrongStart]},
      selects: ({name}) => /^(direct-snapshot-|a-server-begins-behind-its-snapshot$)/.test(name),
    }, {watchdog});
    expect(told.shown.failure!.parts.claim).to.include('matchIndex is wrong');
    expect(problems[1]!.failures[0].shown.failure!.parts.claim).to.include('in its set-up');
  });

  it('is not taken from a later step whose function is only unfinished', async () => {
    const draft = timingDraft([3], NO_HEARTBEATS, NEVER_SENDS);
    const {tested, addedCount} = await order(draft, {watchdog, isWholeStep: true});
    expect(tested).to.equal('timing.leadershipBegan');
    expect(addedCount).to.equal(0);
  });

  it('is not taken from a later step whose tests meet an unwritten function', async () => {
    const unwritten: Edit[] = [
      ['export class Timing', 'import {todo} from \'#raft\';\nexport class Timing'],
      ['entriesAppended(): void {', 'entriesAppended(): void { todo(6, \'entriesAppended\');'],
    ];
    const trial = sinon.spy(TrialRuns.prototype, 'run');
    const draft = timingDraft([3], GIVES_UP, ...unwritten);
    const {told, addedCount} = await order(draft, {watchdog, isWholeStep: true});
    expect(await Promise.all(trial.returnValues)).to.deep.equal(['passed', 'passed']);
    expect([told.group, addedCount]).to.deep.equal([STEP_3, 0]);
  });

  it('stays among the selected tests, unless they are a whole step', async () => {
    const {told} = await order(timingDraft([3], GIVES_UP), {watchdog});
    expect(told.group).to.equal(STEP_3);
  });

  it('costs no trial where trial edits are off', async () => {
    const trial = sinon.spy(TrialRuns.prototype, 'run');
    const {told} = await order(timingDraft([3, 4], GIVES_UP), {isWholeStep: true});
    expect(told.group).to.equal(STEP_3);
    expect(trial.callCount).to.equal(0);
  });
});

describe('a step that fails for a mistake in a later one', () => {
  const CLEARS = 'this.conversations.clear();';
  let mine: ReturnType<typeof copyOf>;
  before(() => {
    mine = copyOf('reference');
    edit(mine.path, 'timing.ts', ...GIVES_UP);
  });
  after(() => mine.clean());

  it('names that function and its step, and records only its own tests', () => {
    const {out} = flotilla(['test', 'timing', '--step', '3', '--subject', mine.path]);
    const text = out.replace(/\s+/g, ' ');
    expect(text).to.match(/Problem 1 [^:]* resultsReceived [^:]*\(a test of step 4\):/);
    expect(text).to.include('This test belongs to step 4. A test of step 3 runs resultsReceived');
    expect(text).to.include('passes if timing.resultsReceived is empty.');
    expect(text).to.match(/(Suspects|Guesses|Fix first): resultsReceived /);
    expect(text).to.include('test timing --step 3');

    const {records} = new ProgressStore(findSubject(mine.path)).load();
    const ran = [...records.values()].flatMap(({tests}) => tests.filter(({verdict}) => verdict));
    expect(ran.map(({title}) => title).join()).to.include(STEP_3).and.not.include(STEP_4);
  });

  it('has pictures for the first three problems, of which a loss of data has moved up', () => {
    const appendsACommand = 'this.server.append(\'no client sent this\');';
    edit(mine.path, 'timing.ts', CLEARS, `${CLEARS} ${appendsACommand}`);
    const {out} = flotilla(['test', 'timing', '--step', '3', '--verbose', '--subject', mine.path]);
    const problems = out.split(/^Problem \d+ /m).slice(1, 5);
    expect(problems[1]).to.include('this bug can lose data');
    const hasPicture = (text: string): boolean => /^ +Picture /m.test(text);
    expect(problems.map(hasPicture)).to.deep.equal([true, true, true, false]);
  });
});
