/**
 * A trial edit leads to the line of each kind of small mistake, and harms nothing.
 *
 * Read next: harness/feedback/diagnosis/trials/repair-search.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import {listEdits} from '../../../../../harness/feedback/diagnosis/trials/function-edits';
import {ParsedFile} from '../../../../../harness/feedback/diagnosis/code/parsed-file';
import {Probes} from '../../../../../harness/feedback/diagnosis/trials/probes';
import {nameOfTop, nodesIn} from '../../../../../harness/host/loading/function-facts';
import {compile, root} from '../../../../../harness/host/register.js';
import {Watchdog} from '../../../../../harness/host/limits/watchdog';
import {filesAskedFor} from '../../../../../harness/feedback/diagnosis/ranking/earlier-labs';
import {testsCode} from '../../../../../harness/scenario/definition';
import {isTableOrStory} from '../../../../../harness/scenario/reruns/bounded-runs';
import {findNamed} from '../../../../../harness/scenario/labs';
import {registry} from '../../../../../harness/scenario/registry';
import {TrialRuns} from '../../../../../harness/feedback/diagnosis/trials/trial-runs';
import {RerunBudget} from '../../../../../harness/scenario/reruns/rerun-budget';
import {findReference} from '../../../../../harness/scenario/subject';
import {casesToTest} from '../../../full-size';
import {lineOf} from '../../../host/broken-subject';
import {fixFirstFor} from '../../../mutants/made/named-first';
import {labsToInstrument} from '../instrumented-labs';

const SNAPSHOTS = 'global-snapshots/snapshots.ts';

const MISTAKES: readonly (readonly [
  mistake: string, lab: string, file: string, right: string, wrong: string,
])[] = [
  ['a mistake that its caller could hide', '3', 'terms.ts', 'term > state.', 'term >= state.'],
  ['many edits that never end', '1', 'log.ts', 'length = position', 'length = prevLogIndex'],
  ['another variable', '8', SNAPSHOTS, 'recordings[snapshot] ??', 'recordings[from] ??'],
  ['another field', '10', 'mapreduce/worker.ts', 'map(split.name,', 'map(split.text,'],
  ['another operator', '2', 'framing.ts', 'bytes > this.limits', 'bytes >= this.limits'],
  ['another setting', '6', 'timing.ts', 'settings.heartbeatIntervalMs', 'settings.rpcTimeoutMs'],
  ['a missing await', '7d', 'driver.ts', 'await write();', 'write();'],
];

/** These labs run quickly. Their mistakes are in a function, a class and asynchronous code. */
const USUAL_MISTAKES = MISTAKES.filter(([, lab]) => ['1', '3', '7d'].includes(lab));

const pathOf = (file: string) => path.join(root, 'reference', file);
const changed = (text: string, right: string, wrong: string) => {
  expect(text.split(right), right).to.have.lengthOf(2);
  return text.replace(right, wrong);
};

describe('a trial edit', () => {
  let watchdog: Watchdog;
  before(() => { watchdog = Watchdog.start()!; });
  after(() => watchdog.stop());

  const mistakes = casesToTest({usual: USUAL_MISTAKES, full: MISTAKES});
  for (const [mistake, lab, file, right, wrong] of mistakes) {
    const textOf = (): string => changed(fs.readFileSync(pathOf(file), 'utf8'), right, wrong);
    it(`leads to the line with ${mistake}, and keeps the edit to itself`, async () => {
      const {named} = await fixFirstFor({file, text: textOf()}, lab, watchdog);

      expect(named?.place).to.include(file);
      expect(named?.remark).to.equal(`Look near line ${lineOf(file, right)}. ` +
        'A small change there fixed this problem in a trial run.');
    });
  }

  it('is no repair if it switches off the snapshots under test', async () => {
    const file = 'kv-store.ts';
    const text = changed(fs.readFileSync(pathOf(file), 'utf8'), '[...this.sessions]', '[]');
    const {named} = await fixFirstFor({file, text}, '7c', watchdog);

    expect(named?.place).to.match(/^(snapshot|restore) .*kv-store/);
  });

  it('is no repair if it stalls the cluster, so that no test gets to its end', async () => {
    const file = 'compaction.ts';
    const text = changed(fs.readFileSync(pathOf(file), 'utf8'),
      'if (lastIncludedTerm === undefined) return;', 'return;');
    const {named} = await fixFirstFor({file, text}, '7b', watchdog);

    expect(named?.remark ?? '').to.not.include('Look near');
  });

  it('is no repair if its messages use up the events before the failure', async () => {
    const file = 'timing.ts';
    const text = changed(fs.readFileSync(pathOf(file), 'utf8'),
      ' + Math.floor(Math.random() * (electionTimeoutMs + 1))', '');
    const {named} = await fixFirstFor({file, text}, '6', watchdog);

    expect(named?.remark ?? '').to.not.include('Look near');
  });

  it('that makes up for a mistake elsewhere does not outrank the stack of an error', async () => {
    const file = 'persistence.ts';
    const student = fs.readFileSync(path.join(root, 'tests/kit/mutants/made/fixtures/seen', file));
    const text = changed(String(student), 'r.from - 1, state.log.termAt(r.from - 1)',
      'r.from, state.log.termAt(r.from)');
    const {named} = await fixFirstFor({file, text}, '7a', watchdog);

    expect(named?.place).to.match(/^restore /);
    expect(named?.remark ?? '').to.not.include('Look near');
  });

  const ENDLESS = [
    ['a loop', 'this.isIdle = false;', 'for (;;) this.isIdle = false;'],
    ['a recursion', 'this.isIdle = false;', 'void this.work([]); void this.work([]);'],
    ['a chain of promises', 'this.isIdle = false;', 'while (true) await 0;'],
    ['a buffer', 'this.isIdle = false;', 'new Uint8Array(2 ** 30); this.isIdle = false;'],
  ] as const;
  for (const [what, right, wrong] of ENDLESS) {
    it(`that makes ${what} endless is stopped without the watchdog`, async () => {
      const file = pathOf('driver.ts');
      const code = changed(compile(file), right, wrong);
      const definition = registry.scenariosNamed(findNamed('7d'))
        .find(one => isTableOrStory(one) && /driver/i.test(one.section + one.group))!;
      const runs = new TrialRuns(findReference()!, watchdog, new RerunBudget());
      runs.load(new ParsedFile(file, code).instrumented([]));
      const verdict = await runs.run({definition, seed: definition.seeds[0]!});
      await runs.close();

      expect([verdict, runs.hasWaited]).to.deep.equal(['unclear', false]);
    });
  }

  it('is valid JavaScript, as are the probes, in solutions of any style', () => {
    const folders = ['reference', 'tests/kit/alternatives'].map(one => path.join(root, one));
    const files = folders.flatMap(folder => fs.readdirSync(folder, {recursive: true})
      .map(name => path.join(folder, String(name))))
      .filter(name => /[\\/](?:reads|kv-client|transport)\.ts$/.test(name));
    let edits = 0;
    for (const name of files) {
      const file = new ParsedFile(name, compile(name));
      const functions = file.nodes
        .filter(({type}) => type === 'MethodDefinition')
        .filter((one, _, all) => !all.some(other => other !== one && nodesIn(other).includes(one)));
      const probes = new Probes(file, functions);
      new vm.Script(probes.probedFile.code, {filename: name});
      const all = functions.flatMap(node => listEdits(node, file, probes));
      for (const edit of all) {
        new vm.Script(file.edited(edit).code, {filename: `${name} ${edit.text}`});
        edits++;
      }
    }
    expect(edits).to.be.above(500);
  });

  for (const lab of labsToInstrument()) {
    it(`relies on probes that leave correct code correct, in lab ${lab}`, async () => {
      const named = findNamed(lab);
      const tests = registry.scenariosNamed(named)
        .filter(one => isTableOrStory(one) && testsCode(one))
        .filter((_, n, all) => n % Math.ceil(all.length / 5) === 0);
      for (const name of filesAskedFor(named, 'reference').filter(one => !one.includes('tests/'))) {
        const file = new ParsedFile(path.join(root, name), compile(path.join(root, name)));
        const probes = new Probes(file, file.nodes.filter(node => nameOfTop(node) !== '' &&
          !file.pathTo(node).slice(1).some(outer => nameOfTop(outer) !== '')));
        const runs = new TrialRuns(findReference()!, watchdog, new RerunBudget());
        runs.load(probes.probedFile, probes.see);
        for (const definition of tests) {
          expect(await runs.run({definition, seed: definition.seeds[0]!, enoughEvents: 100}),
            `${name} in ${definition.name}`).to.not.equal('failed');
        }
        await runs.close();
      }
    });
  }
});

describe('a bad argument that the log takes', () => {
  it('is blamed on the method that got it', async () => {
    const text = fs.readFileSync(pathOf('log.ts'), 'utf8')
      .replace('checkEntries(entries, prevLogTerm);', '');
    const {named} = await fixFirstFor({file: 'log.ts', text}, '1', undefined);
    expect(named?.place).to.match(/^appendEntries /);
  });
});
