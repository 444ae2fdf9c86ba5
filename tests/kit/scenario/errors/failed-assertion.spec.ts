/** A failed assertion is a failure of the code, and mocha's error has the compared values. */
import {assert, expect} from 'chai';
import nodeAssert from 'node:assert';
import sinon from 'sinon';
import {textsForDiff} from '../../../../harness/guests/assertions';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {findingOf} from '../../../../harness/grade/engine/finding';
import type {Task} from '../../../../harness/grade/engine/tasks';
import type {ScenarioDefinition, Scene} from '../../../../harness/scenario/definition';
import {ScenarioFailed} from '../../../../harness/scenario/mocha-bridge';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';

type Check = (scene: Scene) => void;

const roleOfS2 = ({cluster}: Scene): string => cluster.view('S2').state.role;
const expectLeader: Check = scene => expect(roleOfS2(scene), 'the role').to.equal('leader');

const COMPARISONS: readonly (readonly [string, Check, actual?: string, expected?: string])[] = [
  ['expect', expectLeader, 'follower', 'leader'],
  ['assert', () => assert.deepEqual([1], [2]), '[\n  1\n]', '[\n  2\n]'],
  ['sinon.assert', () => sinon.assert.calledOnce(sinon.spy())],
  ['expectRole', ({cluster}) => cluster.expectRole('S2', 'leader'), 'follower', 'leader'],
  ['expectLog', ({cluster}) => cluster.expectLog('S2', '1 1'), '', '1 1'],
  ['expectVotedFor', ({cluster}) => cluster.expectVotedFor('S2', null), '"S1"', 'null'],
];

function callSpy(...values: readonly unknown[]): sinon.SinonSpy {
  const spy = sinon.spy();
  spy(...values);
  return spy;
}

const MESSAGES: readonly (readonly [Check, string])[] = [
  [() => sinon.assert.notCalled(callSpy(7)),
    'expected spy to not have been called but was called once spy(7)'],
  [() => sinon.assert.notCalled(callSpy(new Error('lost'))),
    'expected spy to not have been called but was called once spy(Error: lost)'],
  [scene => nodeAssert.ok(roleOfS2(scene) === 'leader'), 'expected false to be truthy'],
  [() => nodeAssert.deepStrictEqual({a: [1, 2]}, {}), 'expected {"a": [1, 2]} to deeply equal {}'],
  [() => nodeAssert.strictEqual(1, 2, 'the term'), 'the term: expected 1 to equal 2'],
  [() => nodeAssert.equal(2, true), 'expected 2 to equal true'],
  [() => nodeAssert.throws(() => { throw new Error('a'); }, RangeError),
    'assert.throws() failed, because the error was Error: a'],
];

describe('a comparison that fails in a course\'s scenario', () => {
  let host: InProcessHost;
  before(() => { host = new InProcessHost(); });
  after(() => host.close());

  function run(check: Check, more: Partial<ScenarioDefinition> = {}): Promise<ScenarioResult> {
    const definition: ScenarioDefinition = {
      lab: 5, labName: 'election', section: '§5', group: 'ours', title: 'S2 leads', points: 1,
      name: 'course-leads', courseFile: '5-election/ours.spec.ts', seeds: [1],
      options: {points: 1, servers: 3}, ...more,
      body: async scene => {
        await scene.cluster.elect('S1');
        check(scene);
      },
    };
    return resultOf(definition, {subject: findSubject('reference'), host});
  }

  const gradeOf = (result: ScenarioResult) =>
    findingOf({} as Task, result, {mayTell: true, picture: null}).told;

  for (const [name, check, actual, expected] of COMPARISONS) {
    it(`is the submission's failure, and mocha gets its values: ${name}`, async () => {
      const result = await run(check);
      expect(gradeOf(result).cause).to.equal('rule');
      const error = new ScenarioFailed(result);
      expect([error.actual, error.expected]).to.deep.equal([actual, expected]);
    });
  }

  it('has the trace, the replay and the line of its assertion', async () => {
    const result = await run(expectLeader);
    expect(gradeOf(result).text).to.include('An assertion of the test failed')
      .and.include('S1 stands for election').and.include('replay 5-course-leads-s1');
    expect(result.shown.failure!.parts.stack).to.include('failed-assertion.spec.ts:18');
  });

  it('keeps its explanation beside mocha\'s diff', async () => {
    // Mocha prints only the label of a message that looks like one of chai's.
    expect(new ScenarioFailed(await run(expectLeader)).message).to.not.match(/^[^:]+: expected/);
  });

  it('stores neither a hidden test\'s file, nor more of a value than its message has', async () => {
    const secret = [...Array<string>(30).fill('filler'), 'unseen'];
    const result = await run(() => expect([]).to.deep.equal(secret), {isHidden: true});
    expect(new ScenarioFailed(result).expected).to.include('unseen');
    expect(JSON.stringify(gradeOf(result))).to.not.match(/unseen|failed-assertion/);
  });

  for (const [check, message] of MESSAGES) {
    it(`has no place, source or words of one Node.js in its claim: ${message}`, async () => {
      const result = await run(check, {isHidden: true});
      expect(result.shown.failure!.parts.claim)
        .to.equal(`An assertion of the test failed — ${message}.`);
      expect(JSON.stringify(gradeOf(result))).to.not.match(/failed-assertion|roleOfS2/);
    });
  }

  it('shows the first difference of two values that its message shortens', async () => {
    const pad = 'x'.repeat(200);
    const textOf = async (actual: unknown, expected: unknown): Promise<string | undefined> =>
      gradeOf(await run(() => expect(actual).to.deep.equal(expected))).text?.replace(/\s+/g, ' ');
    expect(await textOf({pad, log: [{term: 1}]}, {pad, log: [{term: 2}]}))
      .to.include('Expected value.log[0].term is 2 Got value.log[0].term is 1');
    expect(await textOf(`${pad}a`, `${pad}b`)).to.match(/value is \S+xb" Got value is \S+xa"/);
    expect(await textOf([1], [2])).to.not.include('Got');
  });

  it('is told from another error of the test, which costs the student nothing', async () => {
    expect(gradeOf(await run(() => JSON.parse('{') as void)).cause).to.equal('grader');
  });
});

describe('the texts for a diff', () => {
  it('tell apart the values that JSON cannot', () => {
    expect(textsForDiff({actual: NaN, expected: undefined}))
      .to.deep.equal({actual: 'NaN', expected: 'undefined'});
    expect(textsForDiff({actual: new Set([1]), expected: {}}))
      .to.deep.equal({actual: 'Set [\n  1\n]', expected: '{}'});
  });

  it('end at a cycle', () => {
    const actual: unknown[] = [];
    actual.push(actual);
    expect(textsForDiff({actual, expected: 1})?.actual).to.equal('[\n  [Circular]\n]');
  });

  it('are left out if only the order of keys differs', () => {
    expect(textsForDiff({actual: {a: 1, b: 2}, expected: {b: 2, a: 1}})).to.equal(undefined);
  });
});
