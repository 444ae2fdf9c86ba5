/** A direct test's failure shows the state, the call, and both values. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {ANYTHING, between, oneOf} from '../../../harness/guests/direct/direct-test';
import {asCode, findDifference} from '../../../harness/guests/direct/expected-values';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {inMacrotask} from '../../../harness/host/macrotask';
import {readKitFile} from '../../../harness/parts/kit-files';
import {testsOfStep, unitsOf} from '../../../harness/feedback/progress/units';
import {findProblems} from '../../../harness/feedback/report/problems';
import {fullTitleOf} from '../../../harness/feedback/report/scenario-list';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {findSubject} from '../../../harness/scenario/subject';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {editedText} from '../mutants/edited-text';

type Edit = readonly [file: string, from: string, to: string];

const FOLLOWS = 'state.role = \'follower\';';
const STEPS_DOWN_EARLY: Edit =
  ['terms.ts', 'term > server.state.currentTerm', 'term >= server.state.currentTerm'];

/** Each row has a lab and a step, a classic mistake, and the finding of the first failure. */
const CLASSIC_MISTAKES: readonly (readonly [string, number, Edit, string])[] = [
  ['3', 2, STEPS_DOWN_EARLY, 'After observeTerm(server, 3), role is \'follower\''],
  ['3', 2, ['terms.ts', FOLLOWS, `${FOLLOWS} state.votedFor = null;`], 'votedFor is null'],
  ['3', 2, ['terms.ts', FOLLOWS, `${FOLLOWS} server.resetElectionTimer();`], 'timer is reset'],
  ['3', 4, ['replication.ts', 'leaderCommit: commitIndex', 'leaderCommit: 0'], 'leaderCommit is 0'],
  ['5', 2, ['election.ts', 'votesGranted = new Set([self])', 'votesGranted.add(self)'], '\'S2\']'],
  ['5', 3, ['election.ts', 'const isFree', 'server.resetElectionTimer(); const isFree'], ' reset'],
  ['5', 3, ['election.ts', 'Id;\n    server.resetElectionTimer();', 'Id;'], 'timer is left alone'],
];

/** Each row has a lab, a test, the place of an endless loop, and the function that hangs. */
const HANGING_CALLS = [
  ['1', 'direct-long-request', ['log.ts', 'this.entries.length = position;'], 'appendEntries'],
  ['1', 'direct-several-terms', ['log.ts', 'return this.entries.slice('], 'entriesFrom'],
  ['2', 'direct-own-messages', ['network.ts', 'endpoint.arrived.push(packet);'], 'deliver'],
] as const;

describe('a direct test', () => {
  const host = new InProcessHost({});
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-direct-'));
  });
  after(async () => {
    await host.close();
    removeFolder(folder);
  });

  async function run(lab: string, names: readonly string[], [file, from, to]: Edit) {
    const laid = path.join(fs.mkdtempSync(path.join(folder, 'own-')), file);
    fs.writeFileSync(laid, editedText(readKitFile(`reference/${file}`), [[from, to]], file));
    const subject = {...findSubject('reference'), overlay: {[file]: laid}};
    const results = [];
    for (const name of names) {
      await new Promise<void>(inMacrotask);
      const test = registry.find(findLab(lab), name);
      results.push(await resultOf(test, {subject, host, explain: false}));
    }
    return results;
  }

  async function factsOf(name: string, edit: Edit) {
    const [result] = await run('3', [name], edit);
    return result!.shown.failure!.parts.facts!.map(({who, what}) => `${who}: ${what}`);
  }

  for (const [lab, step, edit, finding] of CLASSIC_MISTAKES) {
    it(`fails step ${lab}.${step} with ${JSON.stringify(edit[2])}`, async () => {
      const unit = unitsOf(allLabs(), readKitFile).find(({id}) => id === lab)!;
      const direct = registry.homeScenariosOf(unit).filter(({options}) => options.isUngraded)
        .map(test => ({name: test.name, title: fullTitleOf(test)}));
      const results = await run(lab, testsOfStep(unit, step, direct).map(({name}) => name), edit);
      expect(findProblems(results)[0]!.failures[0].shown.failure!.parts.claim).to.include(finding);
    });
  }

  it('shows the state, the call, what was expected and what happened', async () => {
    const facts = await factsOf('direct-observes-others', STEPS_DOWN_EARLY);
    expect(facts[0]).to.equal('State: S1 is a candidate in a cluster of 3');
    expect(facts.slice(-3)).to.eql([
      'Call: observeTerm(server, 3)',
      'Expected: role is \'candidate\'',
      'Got: role is \'follower\'',
    ]);
  });

  it('counts the earlier calls that it leaves out', async () => {
    const edit: Edit = ['network.ts', 'this.arrived.shift()', 'this.arrived.pop()'];
    const [result] = await run('2', ['direct-delay-changes'], edit);
    const before = result!.shown.failure!.parts.facts!.find(({who}) => who === 'Before');
    expect(before!.what).to.match(/^1 earlier call; /);
  });

  for (const stop of ['throw new Error(\'no\')', 'while (term > 0) state.role = state.role']) {
    it(`shows the call that did not return: ${stop}`, async () => {
      const edit: Edit = ['terms.ts', FOLLOWS, `${FOLLOWS} if (term === 10) ${stop};`];
      expect((await factsOf('direct-later-term', edit)).at(-1))
        .to.equal('Call: becomeFollower(server, 10)');
    });
  }

  for (const [lab, name, [file, statement], call] of HANGING_CALLS) {
    it(`shows a loop under ${call}, although no step of ${name} calls it`, async () => {
      const [result] = await run(lab, [name], [file, statement, `for (;;);\n${statement}`]);
      const {parts} = result!.shown.failure!;
      expect(parts.claim).to.match(new RegExp(`uring ${call}\\(…\\), your code does not end`));
      expect(parts.call).to.equal(call);
    });
  }

  it('does not blame a case for what an earlier one left in a module\'s variable', async () => {
    const head = 'export function observeTerm(server: RaftServer, term: number): void {';
    const onlyOnce = `let calls = 0;\n${head} if (++calls > 1) return;`;
    const [result] = await run('3', ['direct-observes-later'], ['terms.ts', head, onlyOnce]);
    expect(result!.verdict).to.equal('passed');
  });

  it('comes before a problem that can lose data', async () => {
    const edit: Edit = ['terms.ts', FOLLOWS, `${FOLLOWS} state.votedFor = null;`];
    const graded = registry.scenariosOf(findLab('3')).filter(({name}) => /^terms-/.test(name));
    const names = [...graded.map(({name}) => name), 'direct-same-term'];
    const problems = findProblems(await run('3', names, edit));
    expect(problems[0]!.failures[0].name).to.equal('direct-same-term');
    expect(problems[1]!.harm).to.equal('data');
  });

  it('has no points, and the grader never gets it', () => {
    for (const lab of allLabs()) {
      const direct = registry.homeScenariosOf({lab}).filter(({options}) => options.isUngraded);
      expect(direct.filter(({points}) => points > 0)).to.eql([]);
      expect(registry.scenariosOf(lab).filter(test => direct.includes(test))).to.eql([]);
    }
  });
});

describe('an expected value', () => {
  /** Each row has a value, the expected one, and the name of the difference, if there is one. */
  const COMPARISONS: readonly (readonly [unknown, unknown, string?])[] = [
    [{a: 1, b: 2}, {a: 1}],
    [{a: {b: '1'}}, {a: {b: 1}}, 'x.a.b'],
    [{a: 1}, {}, 'x'],
    [{a: 1}, {a: undefined}, 'x.a'],
    [[1, 2], [1], 'x'],
    [{0: 1}, [1], 'x'],
    [null, undefined, 'x'],
    [undefined, {a: 1}, 'x'],
    [undefined, oneOf({a: 1}, undefined)],
    [NaN, between(1, 2), 'x'],
    [[3], [ANYTHING]],
  ];

  for (const [actual, expected, name] of COMPARISONS) {
    it(`${asCode(expected)} ${name ? 'refuses' : 'accepts'} ${asCode(actual)}`, () => {
      expect(findDifference('x', actual, expected)?.name).to.equal(name);
    });
  }

  it('is written as code, also where JSON would hide it', () => {
    const circle: Record<string, unknown> = {};
    circle['self'] = circle;
    expect(asCode({'a b': [NaN, undefined], votes: new Set(['S1']), circle})).to.equal(
      '{\'a b\': [NaN, undefined], votes: new Set([\'S1\']), circle: {self: {self: {self: …}}}}');
  });
});
