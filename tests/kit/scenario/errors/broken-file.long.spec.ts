/** Every file of the skeleton gets the same help if it is missing or broken, and so do imports. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {refuseMisspelledImport} from '../../../../harness/host/loading/import-advice';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {quoteOwnCode} from '../../../../harness/feedback/failure/own-code';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {allLabs, findLab, warmUp} from '../../../../harness/scenario/labs';
import type {Lab} from '../../../../harness/scenario/labs';
import {registry} from '../../../../harness/scenario/registry';
import {runSeed} from '../../../../harness/scenario/run';
import {typeErrorHint} from '../../../../harness/scenario/errors/type-error-hint';
import {copyOf} from '../../cli/run-flotilla';
import {bySize} from '../../full-size';

/** A file without a text is deleted. */
type Changes = Readonly<Record<string, string | undefined>>;
type Damage = (file: string, text: string) => Changes;

const renamedTo = (rename: (file: string) => string): Damage =>
  (file, text) => ({[file]: undefined, [rename(file)]: text});

/** In a report, FILE stands for the file's name, and the quoted line comes last. */
const DAMAGES: readonly (readonly [what: string, damage: Damage, report: RegExp])[] = [
  ['is deleted', file => ({[file]: undefined}), /^The file FILE is missing.*HEAD -- FILE"/],
  ['has another name', renamedTo(file => file.replace(/[^/]+$/, 'my-try.ts')),
    /^The file FILE is missing.* Rename \S+my-try\.ts to FILE\./],
  ['has another ending', renamedTo(file => `${file}.txt`), /Rename FILE\.txt to FILE\./],
  ['has the wrong case', renamedTo(file => file.replace(/\w(?=\.ts)/, last => last.toUpperCase())),
    /^The file FILE is missing.* Rename \S+[A-Z]\.ts to FILE\./],
  ['is empty', file => ({[file]: ''}), /^The file FILE does not export \w+ .* has no code\./],
  ['exports nothing', (file, text) => ({[file]: `${text.replace(/^export /gm, '')}\nexport {};`}),
    /^The file FILE does not export (\w+) .* Write "export" .*\n.*(function|class) \1\b/],
  ['has a syntax error', (file, text) => ({[file]: `const = 1;\n${text}`}),
    /cannot load FILE:1: .*\nconst = 1;$/],
  ['lacks a }', (file, text) => ({[file]: `{\n  if (true) {\n}\n${text}`}),
    /cannot load FILE:2: .* never closed .*\n {2}if \(true\)/],
  ['throws while it is loaded', (file, text) => ({[file]: `JSON.parse('');\n${text}`}),
    /\(FILE:1\) — no test that needs this file can run\. Code outside .*\nJSON\.parse/],
];

const HELPER = 'export function help(): void {}\n';
const USES_HELPER = 'import {help} from \'IMPORT\'; help();';

/** Each row has an import in terms.ts, the added file, and the advice. */
const IMPORTS: readonly (readonly [name: string, file: string, advice: string])[] = [
  ...['#solution/aid.js', '#solution/aid.ts', '#solution/Aid', './aid.js', 'aid', 'skeleton/aid',
    '../skeleton/aid', '#solution/lib/aid',
  ].map(name => [name, 'aid.ts', 'write \'#solution/aid\' instead'] as const),
  ['./paxos/aid', 'paxos/aid.ts', 'write \'#solution/paxos/aid\' instead'],
  ['#solution/aid', 'paxos/aid.ts', 'write \'#solution/paxos/aid\' instead'],
  ...['#solution/lib/aid', './lib/aid.js'].map(name =>
    [name, 'lib/aid.ts', 'move the file to skeleton/aid.ts and write \'#solution/aid\''] as const),
  ['./aid', 'aid/index.ts', 'move the file to skeleton/aid.ts and write \'#solution/aid\''],
  ['#raft.js', 'aid.ts', 'write \'#raft\' instead'],
  ['../harness/raft/index.js', 'aid.ts', 'write \'#raft\' instead'],
  ['#solution/aid', 'other.ts', 'skeleton/aid.ts is missing — skeleton/terms.ts:1 imports it'],
];

describe('a broken file', () => {
  let copy: ReturnType<typeof copyOf>;
  before(() => { copy = copyOf('reference'); });
  after(() => copy.clean());

  const read = (file: string): string => fs.readFileSync(path.join(copy.path, file), 'utf8');

  /** Returns the changes that undo these. */
  function apply(changes: Changes): Changes {
    const undo = Object.entries(changes).map(([file, text]) => {
      const place = path.join(copy.path, file);
      const former = fs.existsSync(place) ? read(file) : undefined;
      fs.mkdirSync(path.dirname(place), {recursive: true});
      if (text === undefined) fs.rmSync(place);
      else fs.writeFileSync(place, text);
      return [file, former] as const;
    });
    return Object.fromEntries(undo.reverse());
  }

  /** Returns the claim, the hint and the quoted line, or '' if the test does not fail. */
  async function reportOf(test: ScenarioDefinition, changes: Changes): Promise<string> {
    const undo = apply(changes);
    const subject = {name: 'skeleton', folder: copy.path};
    const host = new InProcessHost();
    const {outcome} = await runSeed(test, {subject, host, seed: test.seeds[0]!});
    await host.close();
    const quote = quoteOwnCode(outcome, subject);
    apply(undo);
    if (outcome.failure === undefined) return '';
    const {claim, hint = '', brokenFile} = outcome.failure.parts;
    if (brokenFile === undefined) return `A test fails: ${claim}`;
    return `${claim} ${hint}\n${quote?.lines[quote.line - quote.firstLine] ?? ''}`;
  }

  /** Finds a test of the lab that calls the file. Tests that may concern it are tried first. */
  async function findTestOf(lab: Lab, file: string): Promise<ScenarioDefinition> {
    const part = lab.parts?.find(({files}) => files.includes(file));
    const tests = registry.homeScenariosOf({lab, ...part && {part}});
    const ofGroups = tests.filter((test, n) => test.group !== tests[n - 1]?.group);
    const isOfFile = ({options}: ScenarioDefinition): boolean => `${options.module}.ts` === file;
    for (const test of [...tests.filter(isOfFile), ...ofGroups]) {
      if (test.options.isSearched === true) continue;
      if (await reportOf(test, {[file]: ''}) !== '') return test;
    }
    throw new Error(`no test needs ${file}`);
  }

  let fileCount = 0;
  for (const lab of [warmUp, ...allLabs()]) {
    for (const {file} of lab.files.filter(({file: name}) => !name.startsWith('tests/'))) {
      // In the usual run, the files take turns with the damages.
      const damages = bySize({usual: [DAMAGES[fileCount++ % DAMAGES.length]!], full: DAMAGES});
      it(`gets the same help as ${file}`, async () => {
        const test = await findTestOf(lab, file);
        for (const [what, damage, report] of damages) {
          const text = await reportOf(test, damage(file, read(file)));
          expect(text.replaceAll(`skeleton/${file}`, 'FILE'), `it ${what}`).to.match(report);
        }
      });
    }
  }

  const clusterTest = (): ScenarioDefinition =>
    registry.find(findLab('3'), 'a-command-reaches-every-follower');

  it('gets that help in a later lab too, and does no harm to an earlier one', async () => {
    for (const [what, damage, report] of DAMAGES) {
      const text = await reportOf(clusterTest(), damage('log.ts', read('log.ts')));
      expect(text.replaceAll('skeleton/log.ts', 'FILE'), `it ${what}`).to.match(report);
      expect(await reportOf(clusterTest(), damage('commit.ts', read('commit.ts')))).to.equal('');
    }
  });

  it('is not blamed for an error that only mentions one of its functions', async () => {
    const terms = read('terms.ts').replace(/function observeTerm.*\n/,
      '$&throw new TypeError(\'observeTerm, takeCommitted\');\n');
    const changes = {'commit.ts': '', 'terms.ts': `const pattern = 'a/*';\n${terms}`};
    expect(await reportOf(clusterTest(), changes)).to.include('threw TypeError');
  });

  it('is one that calls an endless function while it is loaded', async () => {
    const changes = {
      'terms.ts': `import '#solution/spin';\n${read('terms.ts')}`,
      'spin.ts': 'function spin(): void {\n  while (true) {}\n}\nspin();\n',
    };
    expect(await reportOf(clusterTest(), changes))
      .to.match(/^Your code .*not end \(skeleton\/spin\.ts:2\).* Code outside .*\n {2}while/);
  });

  it('is not blamed for a loop in a function that a test calls', async () => {
    const terms = read('terms.ts').replace(/function observeTerm.*\n/, '$&for (;;);\n');
    expect(await reportOf(clusterTest(), {'terms.ts': terms})).to.match(/^A test fails: .*not end/);
  });

  it('gets that help if the student has added it', async () => {
    const terms = `${USES_HELPER.replace('IMPORT', '#solution/aid')}\n${read('terms.ts')}`;
    // Nothing says which exports a renamed file should have, and a wrong case is a wrong import.
    for (const [what, damage, report] of DAMAGES.filter(([name]) => !/name|case/.test(name))) {
      const changes = Object.entries({'terms.ts': terms, ...damage('aid.ts', HELPER)})
        .filter(([, text]) => text !== undefined);
      const text = await reportOf(clusterTest(), Object.fromEntries(changes));
      expect(text.replaceAll('skeleton/aid.ts', 'FILE'), `it ${what}`).to.match(report);
    }
  });

  for (const [name, file, advice] of IMPORTS) {
    it(`is told exactly, if '${name}' should lead to ${file}`, async () => {
      const line = USES_HELPER.replace('IMPORT', name);
      const changes = {'terms.ts': `${line}\n${read('terms.ts')}`, [file]: HELPER};
      expect(await reportOf(clusterTest(), changes)).to.include(advice).and.include(line);
    });
  }

  it('is told in the same words by the type check and in a unit test', () => {
    const advice = 'write \'#solution/log\' instead';
    expect(typeErrorHint('TS2307: Cannot find module \'#solution/log.js\' or its types.', '', 1))
      .to.include(advice);
    expect(() => refuseMisspelledImport('#solution/log.js')).to.throw(advice);
  });
});
