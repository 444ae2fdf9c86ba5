/**
 * Each rule of eslint.config.mjs refuses its examples, and accepts their near misses.
 *
 * Read next: lint.long.spec.ts, which applies the rules to the whole kit.
 */
import {expect} from 'chai';
import {ESLint} from 'eslint';
import {root} from '../../../harness/host/register.js';
import {allParts} from '../../../harness/parts/all-parts';
import type {Part} from '../../../harness/parts/declaration';
import {describeStaleEntries, readOldFiles} from './lint/old-files';
import {nondeterministicGlobs, requireLintMatches, requireProjectMatches} from './lint/patterns';
import {plugin} from './lint/plugin';

const HEAD = '/** An example for the rules of the linter. */\n';
const ONE_VOTE = 'harness/protocols/raft/checks/one-vote.ts';
const INTERNAL = '../../harness/runner/turns';

interface Examples {
  readonly refused: readonly string[];
  readonly accepted: readonly string[];
  readonly file?: string;
}

const calls = (count: number): string => 'a();\n'.repeat(count);

const EXAMPLES: Readonly<Record<string, Examples>> = {
  '@stylistic/max-len': {refused: [`// ${'→'.repeat(98)}`], accepted: [`// ${'→'.repeat(97)}`]},
  'max-lines': {refused: [calls(450)], accepted: [calls(449)]},
  '@typescript-eslint/no-explicit-any': {
    refused: ['f(a as Map<string, any>)'], accepted: ['f(\'a: any\')'],
  },
  '@typescript-eslint/ban-ts-comment': {
    refused: ['// @ts-ignore', '// @ts-expect-error: with a reason'], accepted: ['// @ts-check'],
  },
  'no-restricted-globals': {
    refused: ['console.log(1)', 'const {log} = console', 'globalThis.console.table([])'],
    accepted: ['box.console.log(1)'],
  },
  'no-restricted-syntax': {
    refused: [
      'function f() { fs.fsyncSync(fs.openSync(a, \'r\')); }',
      'fs.readdirSync(a, {withFileTypes: true})', 'const a = {\'withFileTypes\': true}',
      'fs.promises.opendir(a)', 'fs.globSync(a)', 'import {opendirSync} from \'node:fs\'',
    ],
    accepted: ['function f() { fs.fsyncSync(fs.openSync(a, \'w\')); }', 'fs.readdirSync(a)'],
  },
  'flotilla/max-function-lines': {
    refused: [`function f() {\n${calls(49)}}`, `it('a', () => {\n${calls(49)}})`],
    accepted: [`function f() {\n${calls(48)}}`, `describe('a', () => {\n${calls(49)}})`],
  },
  'flotilla/public-imports': {
    file: 'tests/1-log/01-appending.spec.ts',
    refused: [
      `import {a} from '${INTERNAL}'`, `import type {A} from '${INTERNAL}'`, `import '${INTERNAL}'`,
      `export {a} from '${INTERNAL}'`, `export * from '${INTERNAL}.ts'`, `require('${INTERNAL}')`,
      `import a = require('${INTERNAL}')`, `type A = import('${INTERNAL}').A`,
      `import('${INTERNAL}')`, `require.resolve('${INTERNAL}.js')`, 'require(name)',
      'import \'flotilla/harness/runner/turns\'', 'import \'../kit/waiting\'',
      'import \'../shared/helper\'', 'import \'../hidden/helper\'',
    ],
    accepted: [
      'import {a} from \'../../harness/scenario\'', 'import type {A} from \'#raft\'',
      'require(\'../../harness/protocols/members\')', 'import \'./helper\'', 'import \'chai\'',
      'import \'#solution/log\'', `f('${INTERNAL}')`, 'import \'../hidden/1-log/helper\'',
      'import \'flotilla/scenario\'', 'import \'flotilla/simulator\'', 'import \'#own-raft\'',
    ],
  },
  'flotilla/subject-first': {
    file: 'harness/new.ts',
    refused: ['/** What it says. */', '/**\n * Of the log.\n */', 'f(); // Who knows?'],
    accepted: ['// Servers wait.\n// Those that crash do not.', '// Bytes.', 'f(\'// By term\')'],
  },
  'flotilla/no-double-cast': {
    refused: [
      'a as unknown as B', 'a as object as B', 'a as unknown[] as B[]', '(a as never) as B',
      '<B><object>a', '<B>(a as object)', '(a as object)! as B', 'a as object as\n  B',
      'a as object satisfies object as B', '(0, a as object) as B', 'await (a as object) as B',
    ],
    accepted: ['(a as A).b as B', '[1] as const as B', 'f(a as A) as B', 'a satisfies A as B'],
  },
  'flotilla/typed-require': {
    refused: [
      'require(\'./a\') as typeof import(\'./b\')', 'require(\'a\') as typeof import(\'b\')',
      '<typeof import(\'./b\')>require(`./a`)', 'require(\'./a\') as {run(): void}',
      'const a: Hand = require(\'../a\')', 'lazily(() => require(\'./a\'), \'run\')',
      'const name = \'./a\'; f(require(name) as Hand)',
    ],
    accepted: [
      'require(\'./a\') as typeof import(\'./a\')', 'require(\'./a\');', 'require(file) as Hand',
      'const a: typeof import(\'./a\') = require(\'./a\')', 'require(\'./a.json\') as Table',
    ],
  },
  'flotilla/no-default-export': {
    refused: ['export default 1', 'export {a as default}', 'export {default} from \'a\'',
      'export = a'],
    accepted: ['export {default as a} from \'a\''],
  },
  'flotilla/no-module-variable': {
    refused: [
      'let a', 'export let a', '  var a', 'namespace N { let a; }',
      'const known: string[] = []; const f = () => known[0] ??= g()',
      'const state = {count: 0}; function f() { state.count++; }',
    ],
    accepted: [
      'function f() { let a; const b = {}; b.c = a; }', 'for (let n = 0; n < 3; n++) f(n)',
      'const table = {}; table.a = 1',
    ],
  },
  'flotilla/no-focused-test': {
    refused: ['it.only(\'a\', f)', 'describe[\'only\'](\'a\', f)', 'const {only} = it'],
    accepted: ['f(options.only)'],
  },
  'flotilla/no-test-timeout': {
    file: 'tests/kit/a.spec.ts',
    refused: ['this.timeout(5)', 'it(\'a\', f)[\'timeout\'](5)'], accepted: ['f(options.timeout)'],
  },
  'flotilla/no-race': {
    file: 'tests/kit/a.ts',
    refused: [
      'await new Promise(done => setTimeout(done, 50))', 'Date.now() - before', 'performance.now()',
      'process.cpuUsage()', 'import {setTimeout as wait} from \'node:timers/promises\'',
      'AbortSignal.timeout(5)', 'import {hrtime} from \'node:process\'',
    ],
    accepted: [
      'await new Promise(setImmediate)', 'new Date(ms)', 'clock.setTimeout(f)',
      'boxOf(\'setTimeout(f, 5)\')',
    ],
  },
  'flotilla/no-spelled-test-command': {
    refused: [
      'f(\'npm test -- log\')', 'f(`Next: npm test ${lab}`)', 'f([\'npm test\', lab])',
      'f(`npx flotilla test ${lab} --id a`)', 'f(\'See `npm test 4`.\')', 'f(\'npm run test 4\')',
    ],
    accepted: [
      '// npm test log', 'f(/^npm test/)', 'f(\'npm run test:all\')', 'f(\'npx flotilla replay\')',
      'f(\'The last lines of `npm test` say so.\')',
    ],
  },
  'flotilla/server-words': {
    refused: ['f(peers)', '// Each node votes.', 'f(\'Disconnect\')'],
    accepted: ['// Node.js has node_modules.', 'import \'node:fs\''],
  },
  'flotilla/no-real-time': {
    refused: [
      'Date.now()', 'new Date()', 'Date()', 'new Date(...none)', 'const {now} = Date',
      'Reflect.construct(Date, [])', 'globalThis.Date.now()', 'Math.random()', 'Math[\'random\']',
      'const {random} = Math', 'const m = Math; m.random()', 'setTimeout(f)', 'f(setInterval)',
      '(global as Timers).setImmediate(f)', 'const {setTimeout: later} = globalThis',
      'performance.now()', 'process.hrtime.bigint()', 'process.uptime()', 'crypto.randomUUID()',
      'AbortSignal.timeout(5)', 'import {setTimeout as wait} from \'node:timers/promises\'',
      'export * from \'timers\'', 'require(\'node:perf_hooks\')', 'import(\'node:timers\')',
      'import {hrtime} from \'node:process\'', 'import {randomInt as n} from \'node:crypto\'',
      'import c from \'crypto\'; c.randomBytes(1)', 'const {randomUUID} = require(\'crypto\')',
      'import * as c from \'node:crypto\'; c.webcrypto.getRandomValues(a)',
      'import c = require(\'crypto\'); c.randomInt(2)', '(await import(\'crypto\')).randomInt(2)',
      'process.getBuiltinModule(\'node:crypto\').randomInt(2)',
    ],
    accepted: [
      'new Date(ms)', 'Date.parse(iso) + Date.UTC(2026)', 'a instanceof Date', 'Math.floor(a)',
      'f(a as Date, b as ReturnType<typeof setTimeout>)', 'clock.setTimeout(f)',
      'function f(performance) { performance.now(); }', 'import type {A} from \'node:timers\'',
      'import c from \'node:crypto\'; c.createHash(\'sha256\')',
    ],
  },
};

describe('ESLint', () => {
  const eslint = new ESLint({cwd: root});

  async function brokenRules(text: string, filePath: string): Promise<readonly (string | null)[]> {
    const {messages} = (await eslint.lintText(text, {filePath}))[0]!;
    expect(messages.filter(({fatal}) => fatal), text).to.deep.equal([]);
    return messages.map(({ruleId}) => ruleId);
  }

  for (const [rule, {refused, accepted, file = ONE_VOTE}] of Object.entries(EXAMPLES)) {
    it(`${rule} refuses its examples, and accepts near misses`, async () => {
      for (const code of refused) {
        expect(await brokenRules(HEAD + code, file), code).to.include(rule);
      }
      for (const code of accepted) {
        expect(await brokenRules(HEAD + code, file), code).not.to.include(rule);
      }
    });
  }

  it('flotilla/file-head refuses a file without a head', async () => {
    for (const text of ['f();', `f();\n${HEAD}`, '/** Log. */ f(); /* It has more to say. */']) {
      expect(await brokenRules(text, ONE_VOTE), text).to.deep.equal(['flotilla/file-head']);
    }
    expect(await brokenRules(`#!/usr/bin/env node\n${HEAD}`, 'harness/a.js')).to.deep.equal([]);
  });

  it('has examples for each of the kit\'s own rules', () => {
    expect([...Object.keys(EXAMPLES), 'flotilla/file-head'])
      .to.include.members(Object.keys(plugin.rules).map(name => `flotilla/${name}`));
  });

  it('guards determinism everywhere, except where a part says why not', async () => {
    const guarded = [
      'harness/new/a.ts', 'harness/host/a.js', 'harness/grade/engine/a.ts',
      'labs/20-new/lab.ts',
      'tests/20-new/a.spec.ts', 'tests/hidden/1-log/a.ts', 'tests/1-log/variants/a.ts',
    ];
    const free = ['harness/host/process/deadline.ts', 'harness/extras/real-cluster/a.ts',
      'tests/kit/waiting.ts'];
    for (const file of [...guarded, ...free]) {
      expect(await brokenRules(`${HEAD}Date.now();`, file), file)
        .to.deep.equal(guarded.includes(file) ? ['flotilla/no-real-time'] : []);
    }
  });

  it('keeps the tests of the kit\'s labs to public files, and no other tests', async () => {
    const guarded = [
      ...[...readOldFiles()].filter(file => /^tests\/\d/.test(file)).slice(0, 1),
      'tests/warm-up/a.ts', 'tests/13-members/direct/a.ts', 'tests/hidden/12-own-raft/a.spec.ts',
      'tests/1-log/variants/a.ts',
    ];
    const free = ['tests/20-new/a.ts', 'tests/hidden/100-new/a.ts', 'tests/kit/a.spec.ts'];
    for (const file of [...guarded, ...free]) {
      expect(await brokenRules(`${HEAD}import 'flotilla/harness/runner/turns';`, file), file)
        .to.deep.equal(guarded.includes(file) ? ['flotilla/public-imports'] : []);
    }
  });

  it('refuses a property that nobody awaits, in every folder of tests', async () => {
    const call = 'fc.assert(law, {seed: 1})';
    const refused = [call, `void ${call}`, `${call}.catch(note)`, `void ${call}.catch(note)`];
    const accepted = [`await ${call}`, `return ${call}`, `await ${call}.catch(note)`];
    for (const folder of ['warm-up', '1-log', '20-new', 'hidden/2-network', 'kit/new']) {
      for (const code of [...refused, ...accepted]) {
        const text = `${HEAD}it('holds', async () => { ${code}; });`;
        expect(await brokenRules(text, `tests/${folder}/a.spec.ts`), `${folder}: ${code}`)
          .to.deep.equal(refused.includes(code) ? ['no-restricted-syntax'] : []);
      }
    }
  });

  it('lets a comment in an old file open with any word', async () => {
    const [oldFile = ''] = readOldFiles();
    expect(await brokenRules(`${HEAD}// What it says.`, oldFile)).to.deep.equal([]);
  });

  it('lets reports print', async () => {
    expect(await brokenRules(`${HEAD}console.log(1);`, 'harness/feedback/report/a.ts'))
      .to.deep.equal([]);
  });
});

describe('a path that matches nothing', () => {
  const withExceptions = (nondeterministic: Record<string, string>): readonly Part[] =>
    [{...allParts()[0]!, nondeterministic}];

  it('is an error under nondeterministic, and so is a missing reason', () => {
    expect(() => nondeterministicGlobs(withExceptions({'harness/checks': 'Moved.'})))
      .to.throw('calls harness/checks nondeterministic, but there is no such file');
    expect(() => nondeterministicGlobs(withExceptions({'harness/host': ' '})))
      .to.throw('gives no reason');
  });

  it('is an error in ESLint\'s configuration, also as one of several in braces', () => {
    requireLintMatches([{files: ['harness/{raft,world}/**']}]);
    expect(() => requireLintMatches([{files: ['harness/{raft,checks}/**']}]))
      .to.throw('harness/checks/** matches no file');
    expect(() => requireLintMatches([{ignores: ['**/*.tsx']}])).to.throw('matches no file');
  });

  it('is an error in the list of old files', () => {
    expect(describeStaleEntries()).to.equal('');
    expect(describeStaleEntries(new Set([ONE_VOTE, 'harness/moved.ts'])))
      .to.match(/^\S+old-files.txt: there is no file harness.moved.ts. If it has moved, .*$/);
  });

  it('is an error in a tsconfig file', () => {
    requireProjectMatches('tsconfig.json', '{"exclude": ["tests/*/variants"]}');
    requireProjectMatches('tests/kit/tsconfig.json', '{"include": ["../../harness"]}');
    expect(() => requireProjectMatches('tests/kit/tsconfig.json', '{"include": ["harness"]}'))
      .to.throw('harness matches no file');
    expect(() => requireProjectMatches('tsconfig.json', '{"exclude": ["harness/*/samples"]}'))
      .to.throw('tsconfig.json: harness/*/samples matches no file');
  });
});
