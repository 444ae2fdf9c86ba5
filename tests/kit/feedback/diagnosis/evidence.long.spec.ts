/** A failure claims no more than its run has shown: in its harm, its hint and its blame. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {lookUpAdvice} from '../../../../harness/feedback/diagnosis/explain';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {findLab} from '../../../../harness/scenario/labs';
import type {ServerRow} from '../../../../harness/scenario/outcome';
import {protectedBy} from '../../../../harness/scenario/protection';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import type {RuleId} from '../../../../harness/world/lab-failure';
import {copyOf, flotilla} from '../../cli/run-flotilla';
import {allMutants, layOver} from '../../mutants/lay-over';
import type {Mutant} from '../../mutants/mutant';
import {mutantsOf} from '../../mutants/mutants-of';

const COUNTING = 'if (index > state.commitIndex &&';
const ON_ALL = 'state.commitIndex = Math.max(state.commitIndex, Math.min(...replicated));';
const SAFE_DESIGNS = [
  ...mutantsOf(4, 'commit.ts', {
    'stored-on-all': {
      mistake: '', harms: 'nothing', edits: [[COUNTING, `${ON_ALL} ${COUNTING}`]],
      caughtBy: ['own-term-1'], says: /this is safe here/,
    },
  }),
  ...mutantsOf(7, 'log.ts', {
    'term-at-zero': {
      mistake: '', harms: 'nothing', edits: [['if (index === 0) return 0;', '']],
      caughtBy: ['discard-1'], says: /termAt\(0\) — it must be 0\.$/,
    },
  }),
];
const STALLING_MUTANTS = [
  'L-refuses-empty', 'L-returns-nothing', 'network-throws', 'match-index-is-prev', 'G-a-set',
];

describe('a breach that cannot lose data', () => {
  const host = new InProcessHost();
  after(() => host.close());
  const stalling = STALLING_MUTANTS.map((id): Mutant => allMutants().find(row => row.id === id)!);

  for (const mutant of [...SAFE_DESIGNS, ...stalling]) {
    it(`is not reported as one that can: ${mutant.id}`, async () => {
      const definition = registry.find(findLab(String(mutant.lab)), mutant.caughtBy[0]!);
      const {shown} = await resultOf(definition, {subject: layOver(mutant), host, explain: false});

      expect(shown.failure?.parts.claim).to.match(mutant.says);
      expect(protectedBy(shown.failure!.parts)).to.equal(mutant.harms);
    });
  }
});

describe('a hint', () => {
  const leader = {id: 'S1', role: 'leader', commitIndex: 5, log: '[4/1] 1'};
  const rows: readonly (readonly [RuleId, symptom: Partial<ServerRow>, hint: RegExp])[] = [
    ['agreement-in-time', {commitIndex: 1, log: '1'}, /only in the leader's snapshot/],
    ['agreement-in-time', {commitIndex: 4, log: '[4/1]'}, /send the missing entries/],
    ['votes-for-up-to-date-logs', {log: '[5/1]'}, /no entry follows the snapshot/],
  ];
  const hintFor = (rule: RuleId, follower: Partial<ServerRow>): string => lookUpAdvice({
    parts: {kind: 'progress', rule, claim: ''}, lab: 7, atMs: 0, steps: [],
    servers: [leader, {...leader, id: 'S2', role: 'follower', ...follower}],
    definition: {options: {points: 1}},
  }).hint ?? '';

  for (const [rule, symptom, hint] of rows) {
    it(`needs its symptom: ${hint.source}`, () => {
      expect(hintFor(rule, symptom)).to.match(hint);
      expect(hintFor(rule, {})).to.not.match(hint);
    });
  }
});

describe('a mistake in a student\'s own scenario', () => {
  const mistakes = [
    'throw new Error("no")', 'throw "a text"', 'throw undefined', 'await cluster.noSuchVerb()',
    'cluster.view("S9")', 'await cluster.appoint()',
    'await new Promise(() => {})', 'await Promise.resolve(); await new Promise(() => {})',
  ];

  function copyWithOwn(bodies: readonly string[]): ReturnType<typeof copyOf> {
    const subject = copyOf('reference');
    const kit = JSON.stringify(path.join(root, 'harness/scenario'));
    const scenarios = bodies.map((body, n) => `scenario('test ${n}', ` +
      `{name: 'own-${n}', points: 0, servers: 3}, async ({cluster}: any) => { ${body}; });`);
    fs.writeFileSync(path.join(subject.path, 'tests/own.spec.ts'), [
      `import {lab, scenario, section} from ${kit};`,
      'lab(4, "commit", () => section("§5.3", "own", () => {', ...scenarios, '}));',
    ].join('\n'));
    return subject;
  }

  function runOwn(bodies: readonly string[]): ReturnType<typeof flotilla> {
    const subject = copyWithOwn(bodies);
    const result = flotilla(['test', 'mine', '--verbose', '--subject', subject.path]);
    subject.clean();
    return result;
  }

  it('is reported with its line, and never as a bug in the kit', () => {
    const {out, err} = runOwn(mistakes);

    expect(out + err).to.not.include('lab kit');
    expect(out).to.include('own.spec.ts:3').and.include(`${mistakes.length} failed`);
  });

  it('is the student\'s under bare mocha too', () => {
    const subject = copyWithOwn(mistakes);
    const words = [require.resolve('mocha/bin/mocha.js'), `${subject.path}/tests/own.spec.ts`];
    const {stdout} = spawnSync(process.execPath, words, {cwd: root, encoding: 'utf8'});
    subject.clean();

    expect(stdout).to.not.include('lab kit');
    expect(stdout).to.include('never settles').and.include(`${mistakes.length} failing`);
  });

  it('fails its own test if nothing awaits it', () => {
    const {code, out} = runOwn(['void Promise.reject(new Error("no")); await cluster.now()']);

    expect(out).to.include('own.spec.ts:3').and.include('0 passed, 1 failed');
    expect(code).to.equal(1);
  });

  it('ends the run in one line if it is thrown outside every promise', () => {
    const body = 'process.nextTick(() => { throw new Error("no"); }); await cluster.now()';
    const {code, err} = runOwn([body]);

    expect(err).to.equal('flotilla: an error escaped from your own tests: Error: no\n');
    expect(code).to.equal(1);
  });
});
