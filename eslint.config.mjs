/**
 * The kit's rules about code. An editor shows them while one types, and `npm run check` runs them.
 *
 * tests/kit/house/lint/eslint-suppressions.json counts the exceptions in older files.
 * No rule here may need types, because the cache sees one file at a time. Use .oxlintrc.json.
 * Read next: tests/kit/house/lint/plugin.ts, the rules called flotilla/…; CONTRIBUTING.md.
 */
import stylistic from '@stylistic/eslint-plugin';
import {defineConfig, includeIgnoreFile} from 'eslint/config';
import {createRequire} from 'node:module';
import {fileURLToPath} from 'node:url';
import tseslint from 'typescript-eslint';

const require = createRequire(import.meta.url);
require('./harness/host/register.js');
const {PROJECTS} = require('./tests/kit/house/lint/checks.ts');
const {toKitPath} = require('./harness/parts/kit-files.ts');
const {readOldFiles} = require('./tests/kit/house/lint/old-files.ts');
const {nondeterministicGlobs, requireLintMatches, requireProjectMatches} =
  require('./tests/kit/house/lint/patterns.ts');
const {isOfOwnLab} = require('./tests/kit/shipped-labs.ts');
const {plugin} = require('./tests/kit/house/lint/plugin.ts');
const {TRACKED_GLOBALS} = require('./tests/kit/house/lint/real-time.ts');

/** Calls that do something else on another system. Each has an owner in harness/system/. */
const BY_SYSTEM = [
  ...['rm', 'rmSync', 'rmdir'].map(property => ({
    object: 'fs', property,
    message: 'Use system/remove-folder.js: Windows removes no file that another program reads.',
  })),
  ...['cp', 'cpSync'].map(property => ({
    object: 'fs', property,
    message: 'Use system/copy-folder.ts: it leaves out lock files, broken links and pipes.',
  })),
  ...['rename', 'renameSync'].map(property => ({
    object: 'fs', property,
    message: 'Use system/held-files.js: Windows moves no file that another program reads.',
  })),
  {
    object: 'os', property: 'tmpdir',
    message: 'Use system/temporary-folder.ts: on macOS this path leads through a link.',
  },
  {
    object: 'process', property: 'kill',
    message: 'Use system/processes/: Windows has no groups and no signals.',
  },
];
const WRITTEN_BY_SYSTEM = [
  {
    selector: 'Literal[value=/^SIG(STOP|CONT)$/]',
    message: 'Use system/processes/kill-tree.ts: Windows cannot halt a process.',
  },
  {
    selector: 'Property[key.name="detached"]',
    message: 'Use IN_GROUP of system/processes/process-group.ts: Windows has no groups.',
  },
  {
    // Selectors are matched from right to left, so the costly :has() is seldom tried.
    selector: ':function:has(CallExpression[callee.property.name="fsyncSync"]) ' +
      'CallExpression[callee.property.name="openSync"] > Literal[value="r"]',
    message: 'Use system/sync-folder.ts: Windows syncs nothing that was opened for reading.',
  },
  {
    selector: 'MemberExpression[object.property.name="promises"]' +
      '[property.name=/^(rm|rmdir|cp|rename)$/]',
    message: 'Use the functions of harness/system/: this fails on Windows now and then.',
  },
  {
    selector: 'ImportDeclaration[source.value=/^(node:)?fs/]' +
      ' > ImportSpecifier[imported.name=/^(rm|cp|rename)/]',
    message: 'Use the functions of harness/system/: this fails on Windows now and then.',
  },
  {
    selector: 'TemplateElement[value.raw=/^@typescript.typescript-/]',
    message: 'Use system/native-compiler.js: the program has another name on Windows.',
  },
];

/** These trust the type that a listing gives, and on Windows that can be wrong. */
const LISTINGS = [
  ':matches(Identifier[name="withFileTypes"], Literal[value="withFileTypes"])',
  'MemberExpression[property.name=/^(opendir|glob)(Sync)?$/]',
  'ImportDeclaration[source.value=/^(node:)?fs/]' +
    ' > ImportSpecifier[imported.name=/^(opendir|glob)/]',
].map(selector => ({
  selector,
  message: 'Use readFolder of system/folder-entries.ts: it tells OneDrive\'s files from links.',
}));

/** Code tells failures and acts apart by data, because sentences may change. */
const NAMED = [
  {
    // The parent is tested first, so the costly :has() is not tried on every object.
    selector: 'NewExpression > ObjectExpression[parent.callee.name="LabFailure"]' +
      ':has(> Property[key.name="claim"])' +
      ':not(:has(> Property[key.name="rule"])):not(:has(> SpreadElement))',
    message: 'Name the rule that broke: rule: \'one-vote\'. docs/rules.md has all of them.',
  },
  {
    selector: 'CallExpression[callee.property.name="act"][callee.object.property.name="world"]' +
      '[arguments.length=1]',
    message: 'Add the act as data: {kind: \'crash\', boxes: [server]}.',
  },
];

const UNSEEDED_PROPERTIES = [
  'CallExpression[callee.object.name="fc"][callee.property.name="assert"][arguments.length=1]',
  'CallExpression[callee.property.name="assert"] > ' +
    'ObjectExpression[parent.callee.object.name="fc"]:not(:has(Property[key.name="seed"]))',
].map(selector => ({selector, message: 'Give it a seed: a run must be repeatable.'}));

/** Oxlint accepts a promise after `void` or with a `catch`, but such a property fails no test. */
const UNAWAITED_PROPERTIES = ['callee', 'callee.object.callee'].map(callee => ({
  selector: ':matches(ExpressionStatement, UnaryExpression) > ' +
    `CallExpression[${callee}.object.name="fc"][${callee}.property.name="assert"]`,
  message: 'Await it: otherwise the test passes even if the property fails.',
}));

/** These imitate submissions, so they are written in other people's styles. */
const SUBMISSIONS = ['tests/*/variants/**', 'tests/kit/alternatives/*/**'];
const LAB_TESTS = 'tests/[0-9]*/**';
const OLD_FILES = readOldFiles();

const BLOCKS = [
  // Fixtures are wrong on purpose, or come from earlier releases.
  {ignores: ['**/fixtures/**']},
  {
    plugins: {'@stylistic': stylistic, flotilla: plugin},
    languageOptions: {
      globals: Object.fromEntries([...TRACKED_GLOBALS, 'console'].map(name => [name, 'readonly'])),
      // No rule needs the names of TypeScript's library, which would be declared for each file.
      parserOptions: {jsDocParsingMode: 'none', lib: []},
    },
    rules: {
      // A file is loaded where it is needed first, so that a command starts fast.
      '@typescript-eslint/no-require-imports': 'off',
      '@typescript-eslint/no-unused-vars': ['error', {
        argsIgnorePattern: '^_', varsIgnorePattern: '^_', destructuredArrayIgnorePattern: '^_',
        ignoreRestSiblings: true,
      }],
      eqeqeq: ['error', 'always', {null: 'ignore'}],
      'no-var': 'error',
      'prefer-const': 'error',
    },
  },
  {
    ignores: SUBMISSIONS,
    rules: {
      '@stylistic/max-len': ['error', {code: 100}],
      '@typescript-eslint/ban-ts-comment': ['error', {'ts-expect-error': true}],
      'flotilla/file-head': 'error',
      'flotilla/max-function-lines': 'error',
      'flotilla/no-double-cast': 'error',
      'flotilla/no-focused-test': 'error',
      'flotilla/no-module-variable': 'error',
      'flotilla/subject-first': 'error',
      'max-lines': ['error', 450],
    },
  },
  {
    files: ['**/*.ts'],
    ignores: SUBMISSIONS,
    rules: {'flotilla/no-default-export': 'error', 'flotilla/typed-require': 'error'},
  },
  {
    ignores: [...SUBMISSIONS, 'harness/{cli,feedback/report}/**'],
    rules: {
      'no-restricted-globals': ['error', {
        globals: [{name: 'console',
          message: 'Only harness/feedback/report/ and harness/cli/ print.'}],
        checkGlobalObject: true, globalObjects: ['global'],
      }],
    },
  },
  {
    files: ['{harness,labs,tests/hidden}/**', LAB_TESTS],
    // The labs' examples of unit tests set timers on sinon's fake clock.
    ignores: [...nondeterministicGlobs(), 'tests/[0-9]*/*.test.ts'],
    rules: {'flotilla/no-real-time': 'error'},
  },
  {
    files: [
      '{labs,reference,skeleton}/**', LAB_TESTS,
      'harness/{cluster,protocols/raft/checks,raft,scenario,world}/**',
    ],
    ignores: [...SUBMISSIONS, 'harness/scenario/{programs,rules,stories}/**'],
    rules: {'flotilla/server-words': 'error'},
  },
  {
    files: ['tests/kit/**'],
    ignores: [...SUBMISSIONS, 'tests/kit/waiting.ts'],
    rules: {'flotilla/no-race': 'error'},
  },
  // Labs from number 20 on are a course's own.
  {
    files: ['tests/{warm-up,[0-9]-*,1[0-9]-*}/**', 'tests/hidden/{[0-9]-*,1[0-9]-*}/**'],
    rules: {'flotilla/public-imports': 'error'},
  },
  // The skeleton has imports and parameters that only a solution uses.
  {files: ['skeleton/**'], rules: {'@typescript-eslint/no-unused-vars': 'off'}},
  {files: ['**/*.spec.ts'], rules: {'flotilla/no-test-timeout': 'error'}},
  {
    files: ['harness/**'],
    ignores: ['harness/system/**'],
    rules: {
      'no-restricted-properties': ['error', ...BY_SYSTEM],
      'no-restricted-syntax': ['error', ...WRITTEN_BY_SYSTEM, ...LISTINGS, ...NAMED],
    },
  },
  {files: ['harness/system/**'], rules: {'no-restricted-syntax': ['error', ...LISTINGS]}},
  {
    files: ['harness/**'],
    // The benchmark's rows are named after the scripts that it times.
    ignores: ['harness/system/test-command.ts', 'harness/tools/bench/bench-suite.ts'],
    rules: {'flotilla/no-spelled-test-command': 'error'},
  },
  {
    files: ['tests/**'],
    rules: {
      // `expect(x).to.be.empty` is a statement that asserts.
      '@typescript-eslint/no-unused-expressions': 'off',
      'no-restricted-syntax': ['error', ...UNSEEDED_PROPERTIES, ...UNAWAITED_PROPERTIES],
    },
  },
];

requireLintMatches(BLOCKS);
for (const project of PROJECTS) requireProjectMatches(project);

export default defineConfig(
  includeIgnoreFile(fileURLToPath(new URL('.gitignore', import.meta.url))),
  tseslint.configs.recommended,
  BLOCKS,
  {files: [file => OLD_FILES.has(toKitPath(file))], rules: {'flotilla/subject-first': 'off'}},
  // An instructor's lab may be older than this rule, too.
  {
    files: [file => file.endsWith('.ts') && isOfOwnLab(toKitPath(file))],
    rules: {'flotilla/subject-first': 'off'},
  },
);
