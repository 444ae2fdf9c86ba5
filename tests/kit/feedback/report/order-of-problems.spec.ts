/** Problems follow the five sentences of harness/feedback/report/order-of-problems.ts. */
import {expect} from 'chai';
import {gradedSymptom} from '../../../../harness/grade/model/graded-problems';
import {putCauseFirst} from '../../../../harness/feedback/report/order-of-problems';
import {
  findProblems, groupIntoProblems, resultSymptom,
} from '../../../../harness/feedback/report/problems';
import type {Problem, Symptom} from '../../../../harness/feedback/report/problems';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {failed} from './trace-builder';

interface Failure extends ScenarioResult {
  readonly added?: Partial<Symptom>;
}

interface Findings {
  readonly cures?: readonly string[];
  readonly failuresByLater?: Record<string, readonly Failure[]>;
  readonly failingLab?: string;
}

function failure(name: string, parts: Partial<FailureParts>, added?: Partial<Symptom>): Failure {
  const result = failed({kind: 'contract', rule: 'gets-there-in-time', claim: name, ...parts});
  return {...result, lab: 6, name, ...added && {added}};
}

function inStep(number: number, partIndex = 0) {
  return {step: {lab: 6, partIndex, number}};
}

function direct(name: string, step: number, parts: Partial<FailureParts> = {}) {
  const own = {rule: 'direct-test', form: name, isDirect: true, functions: [name]} as const;
  return failure(name, {...own, ...parts}, inStep(step));
}

function symptomOf(result: Failure) {
  return {...resultSymptom(result), ...result.added};
}

function namesOf(problems: readonly Problem<{name: string}>[]) {
  return problems.map(({failures}) => failures.map(({name}) => name).join(' '));
}

function sorted(...results: readonly Failure[]) {
  return namesOf(findProblems(results, symptomOf));
}

async function ordered(results: readonly Failure[], findings: Findings) {
  const {cures = [], failuresByLater = {}, failingLab} = findings;
  const tried: string[] = [];
  const {problems} = await putCauseFirst(findProblems(results, symptomOf), {
    symptomOf,
    listLaterFunctions: ({name}) => (name in failuresByLater ? [] : Object.keys(failuresByLater)),
    testAhead: async later => findProblems(failuresByLater[later]!, symptomOf),
    async* emptyInTurn(_failure, functions) {
      for (const emptied of functions) {
        tried.push(emptied);
        yield {emptied, hasPassed: cures.includes(emptied)};
      }
    },
    openSearch: async ({failures: [{lab}]}) => ({
      earlierLab: lab === 6 && failingLab !== undefined ? {lab: findLab(failingLab)} : undefined,
      findFunction: async () => undefined,
    }),
  });
  return {names: namesOf(problems), tried};
}

const LOST = failure('lost', {rule: 'remembers-its-vote'});
const RISK = failure('risk', {rule: 'log-goes-on-behind-a-snapshot'});
const CRASH = failure('crash', {rule: 'survives-every-input', cause: 'fault'});
const LINE = failure('line', {rule: 'timers-do-not-multiply'});
const STALL = failure('stall', {});
const HARMLESS = failure('harmless', {rule: 'few-messages'});

describe('the sort key of problems', () => {
  it('puts the tests of one function or object first, step by step', () => {
    const object = failure('object', {rule: 'agreement-in-time'}, inStep(2));
    const laterPart = failure('part', {rule: 'client-gets-an-answer'}, inStep(1, 1));
    expect(sorted(LOST, laterPart, direct('c', 3), object, direct('b', 2), direct('a', 1)))
      .to.deep.equal(['a', 'b', 'object', 'c', 'part', 'lost']);
  });

  it('leaves a harmless failure of an object at the end', () => {
    expect(sorted({...HARMLESS, added: inStep(1)}, STALL, direct('a', 2)))
      .to.deep.equal(['a', 'stall', 'harmless']);
  });

  it('goes by harm, and counts a stopped test as the first stall', () => {
    const ways: readonly Partial<FailureParts>[] = [
      {isInSetUp: true}, {rule: 'events-come-to-an-end'},
      {rule: 'finishes-each-input', cause: 'time'},
    ];
    for (const parts of ways) {
      expect(sorted(HARMLESS, STALL, direct('stopped', 1, parts), LINE, CRASH, RISK, LOST))
        .to.deep.equal(['lost', 'risk', 'crash', 'line', 'stopped', 'stall', 'harmless']);
    }
  });

  it('tells a function\'s problem by a test that reached its own check', () => {
    const setUp = {...direct('a', 1, {isInSetUp: true}), name: 'set-up'};
    expect(sorted(setUp, LOST, direct('a', 2))).to.deep.equal(['a set-up', 'lost']);
  });

  it('puts a step that may stay open last', () => {
    const open = {...direct('open', 5), added: {...inStep(5), canWait: true}};
    expect(sorted(open, HARMLESS)).to.deep.equal(['harmless', 'open']);
  });

  it('orders graded failures by harm alone', () => {
    const graded = [
      {name: 'stall', rule: 'gets-there-in-time'},
      {name: 'clock', rule: 'finishes-each-input', cause: 'time'},
      {name: 'limit', rule: 'no-storm-of-messages'},
      {name: 'line', rule: 'timers-do-not-multiply'},
      {name: 'crash', rule: 'survives-every-input', cause: 'fault'},
      {name: 'lost', rule: 'remembers-its-vote', broke: ['Persistence']},
    ] as const;
    expect(namesOf(groupIntoProblems(graded, test => gradedSymptom(6, test))))
      .to.deep.equal(['lost', 'crash', 'line', 'clock', 'limit', 'stall']);
  });
});

describe('the experiment on the first problem', () => {
  const [a, b, c] = [direct('a', 1), direct('b', 2), direct('c', 3)];

  it('moves up the test of the function whose emptying cures it', async () => {
    expect((await ordered([a, b, c], {cures: ['c']})).names).to.deep.equal(['c', 'a', 'b']);
    expect((await ordered([a, b, c], {})).names).to.deep.equal(['a', 'b', 'c']);
  });

  it('goes on from the new first problem, but never back', async () => {
    expect(await ordered([a, b, c], {cures: ['a', 'b', 'c']}))
      .to.deep.equal({names: ['c', 'a', 'b'], tried: ['b', 'c']});
  });

  it('tries no function whose test was stopped, or belongs to another lab', async () => {
    const others = [direct('b', 2, {isInSetUp: true}), {...c, lab: 7}];
    expect((await ordered([a, ...others], {cures: ['b', 'c']})).tried).to.deep.equal([]);
  });

  it('makes four trials in all, and begins with the tests that have failed', async () => {
    const {tried} = await ordered([a, b, c], {failuresByLater: {x: [], y: [], z: []}});
    expect(tried).to.deep.equal(['b', 'c', 'x', 'y']);
    const chain = ['a', 'b', 'c', 'd', 'e', 'f'];
    const {names} = await ordered(chain.map((name, step) => direct(name, step)), {cures: chain});
    expect(names[0]).to.equal('e');
  });

  it('takes a later function only if it cures, and fails its own check', async () => {
    const failuresByLater = {
      innocent: [direct('innocent', 4)], passing: [],
      stopped: [direct('stopped', 4, {isInSetUp: true})], guilty: [direct('guilty', 5)],
    };
    const cures = ['passing', 'stopped', 'guilty'];
    expect((await ordered([STALL], {cures, failuresByLater})).names)
      .to.deep.equal(['guilty', 'stall']);
  });

  it('leaves the first place to a harmful problem of an earlier lab that was used', async () => {
    const findings = {cures: ['b'], failingLab: '3'};
    expect((await ordered([{...STALL, lab: 3}, a, b], findings)).names)
      .to.deep.equal(['stall', 'b', 'a']);
    expect((await ordered([{...HARMLESS, lab: 3}, a, b], findings)).names)
      .to.deep.equal(['b', 'a', 'harmless']);
  });
});
