/**
 * A trial edit leads to the line of each kind of small mistake, and harms nothing.
 *
 * Read next: conclusion.spec.ts, for what is said once the edits have been tried.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import vm from 'node:vm';
import {editsOf} from '../../../harness/host/edits/all-edits';
import {ParsedFile} from '../../../harness/host/edits/parsed-file';
import {Probes} from '../../../harness/host/edits/probes';
import {nameOfTop, nodesIn} from '../../../harness/host/function-facts';
import {StatementMarks} from '../../../harness/host/instrumenter/statement-marks';
import {compile, compileAhead, root} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/watchdog';
import {filesAskedFor, testsCode} from '../../../harness/scenario/blame/earlier-labs';
import {isTableOrStory} from '../../../harness/scenario/blame/watched-runs';
import {findNamed} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {TrialRuns} from '../../../harness/scenario/repair/trial-runs';
import {RerunBudget} from '../../../harness/scenario/rerun-budget';
import {findReference} from '../../../harness/scenario/subject';
import {itAtFullSize} from '../full-size';
import {lineOf} from '../host/broken-subject';
import {fixFirstFor} from '../mutants/made/named-first';
import {isRepairedBy} from './proposed-edits';

const SNAPSHOTS = 'global-snapshots/snapshots.ts';

/**
 * A row with a test repeats the search of another row with another kind of edit. The usual run
 * tries only its edits, on that test. FULL_SIZE=1 also runs its whole search.
 */
const MISTAKES: readonly (readonly [
  mistake: string, lab: string, file: string, right: string, wrong: string, test?: string,
])[] = [
  ['a mistake that its caller could hide', '3', 'terms.ts', 'term > state.', 'term >= state.'],
  ['many edits that never end', '1', 'log.ts', 'length = position', 'length = prevLogIndex'],
  ['another variable', '8', SNAPSHOTS, 'recordings[snapshot] ??', 'recordings[from] ??', 'place-1'],
  [
    'another field', '10', 'mapreduce/worker.ts', 'map(split.name,', 'map(split.text,',
    'index-by-hand',
  ],
  ['another operator', '2', 'framing.ts', 'bytes > this.limits', 'bytes >= this.limits', 'chunk-9'],
  [
    'another setting', '6', 'timing.ts', 'settings.heartbeatIntervalMs', 'settings.rpcTimeoutMs',
    'never-silent',
  ],
  ['a missing await', '7d', 'driver.ts', 'await write();', 'write();', 'driver-order'],
];

const ONE_MORE = /One more statement/;
const FORGOTTEN: readonly (readonly [
  what: string, file: string, statement: string, inside: string, remark: RegExp | null,
  test?: string,
])[] = [
  ['a time', 'transport.ts', 'this.triedAtMs = nowMs;', 'tryToOpen', ONE_MORE],
  ['a sum', 'transport.ts', 'this.waitingBytes += frame.length;', 'send', /line 120\. One more/],
  ['a flag', 'driver.ts', 'this.isOver = true;', 'stop', ONE_MORE, 'failing-disk-1'],
  // A single test fails, and it cannot tell two methods called close apart. So no line is given.
  [
    'a call on a field', 'transport.ts', 'this.connection?.close();', 'close', null,
    'transport-closed',
  ],
  ['a guard', 'driver.ts', 'if (!this.isDue()) return;', 'step', ONE_MORE, 'former-alarm'],
];

const pathOf = (file: string) => path.join(root, 'reference', file);
const changed = (text: string, right: string, wrong: string) => {
  expect(text.split(right), right).to.have.lengthOf(2);
  return text.replace(right, wrong);
};

describe('a trial edit', () => {
  let watchdog: Watchdog;
  before(() => { watchdog = Watchdog.start()!; });
  after(() => watchdog.stop());

  for (const [mistake, lab, file, right, wrong, test] of MISTAKES) {
    const textOf = (): string => changed(fs.readFileSync(pathOf(file), 'utf8'), right, wrong);
    if (test !== undefined) {
      it(`in the line with ${mistake} makes a failed test pass`, async () => {
        const line = lineOf(file, right);
        expect(await isRepairedBy({file, text: textOf(), line, lab, test},
          edit => edit.kind === 'exchange' && edit.line === line, watchdog)).to.equal(true);
      });
    }

    const search = test === undefined ? it : itAtFullSize;
    search(`leads to the line with ${mistake}, and keeps the edit to itself`, async () => {
      const {named} = await fixFirstFor({file, text: textOf()}, lab, watchdog);

      expect(named?.place).to.include(file);
      expect(named?.remark).to.equal(`Look near line ${lineOf(file, right)}. ` +
        'A small change there fixed the failures in a trial run.');
    });
  }

  for (const [what, file, statement, inside, remark, test] of FORGOTTEN) {
    const textOf = (): string => changed(fs.readFileSync(pathOf(file), 'utf8'), statement, '');
    if (test !== undefined) {
      it(`that puts back ${what} makes a failed test pass`, async () => {
        const mistake = {file, text: textOf(), line: lineOf(file, statement), lab: '7d', test};
        expect(await isRepairedBy(mistake, ({text}) => text.trim() === statement, watchdog))
          .to.equal(true);
      });
    }

    const search = test === undefined ? it : itAtFullSize;
    search(`or a loose end leads to ${what} that was forgotten`, async () => {
      const {named} = await fixFirstFor({file, text: textOf()}, '7d', watchdog);

      expect([named?.place, ...named?.otherPlaces ?? []].join()).to.include(`${inside} (`);
      if (remark !== null) expect(named?.remark).to.match(remark);
      else expect([named?.isUnsure, named?.remark]).to.deep.equal([true, undefined]);
    });
  }

  it('lists both functions in which a call from the hint would help, and no line', async () => {
    const file = 'timing.ts';
    const text = changed(fs.readFileSync(pathOf(file), 'utf8'), 'this.server.startElection();', '');
    const {named} = await fixFirstFor({file, text}, '6', watchdog);

    expect([named?.place, named?.otherPlaces?.[0]].map(place => place?.split(' ')[0]))
      .to.deep.equal(['askAgain', 'onElectionTimeout']);
    expect([named?.isUnsure, named?.remark]).to.deep.equal([true, undefined]);
  });

  it('is no repair if it stalls the cluster, so that no test gets to its end', async () => {
    const file = 'compaction.ts';
    const text = changed(fs.readFileSync(pathOf(file), 'utf8'),
      'if (lastIncludedTerm === undefined) return;', 'return;');
    const {named} = await fixFirstFor({file, text}, '7b', watchdog);

    expect([named?.place.split(' ')[0], named?.otherPlaces])
      .to.deep.equal(['takeSnapshot', undefined]);
  });

  it('is no repair if its messages use up a test\'s events before the failure', async () => {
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

    expect([named?.place, ...named?.otherPlaces ?? []].map(place => place?.split(' ')[0]))
      .to.deep.equal(['restore', 'answer']);
    expect(named?.remark).to.equal(undefined);
  });

  it('names both lines at which a number that is off by one can be corrected', async () => {
    const file = 'persistence.ts';
    const text =
      changed(fs.readFileSync(pathOf(file), 'utf8'), 'firstIndex = 1;', 'firstIndex = 0;');
    const {named} = await fixFirstFor({file, text}, '7a', watchdog);

    expect(named?.remark).to.match(/^Look near line \d+ or \d+\. A small change to either/);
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
      const stuckLines = Array.from({length: 100}, (_, n) => 2 * n);
      const all = functions
        .flatMap(node => editsOf(node, {file, probes, failureWords: ['close'], stuckLines}))
        // Edits of conditions differ only in their tests, and there are thousands.
        .filter(({kind}, n) => kind !== 'clause' && kind !== 'condition' || n % 7 === 0);
      for (const edit of all) {
        new vm.Script(file.edited(edit).code, {filename: `${name} ${edit.text}`});
        edits++;
      }
    }
    expect(edits).to.be.above(500);
  });

  it('relies on probes that leave correct code correct, in each lab', async () => {
    for (const lab of ['0', '1', '2', '3', '6', '7a', '7b', '7c', '7d', '8', '9', '10', '11']) {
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
    }
  });

  it('finds no loose end, idle variable or mixed unit in any correct solution', () => {
    const folders = ['reference', 'tests/kit/alternatives', 'tests/kit/mutants/made/fixtures'];
    const files = folders.map(folder => path.join(root, folder))
      .flatMap(folder => fs.readdirSync(folder, {recursive: true})
        .map(name => path.join(folder, String(name))))
      .filter(name => name.endsWith('.ts'));
    compileAhead(files);
    for (const name of files) {
      const code = compile(name);
      expect(new ParsedFile(name, code).looseEnds, name).to.deep.equal([]);
      expect(new StatementMarks(code, 1).statements().map(({facts}) => facts?.slip?.kind ?? '')
        .filter(kind => !/^(?:|unused|empty|same|unawaited)$/.test(kind)), name).to.eql([]);
    }
    expect(files.length).to.be.above(40);
  });
});
