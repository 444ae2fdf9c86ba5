/**
 * The settings of the editor, Prettier, the type checker and mocha in a students' copy.
 *
 * Search and the file picker show what students read. The rest of the harness stays in the file
 * tree, and a link in a stack trace still opens it.
 * Read next: copy-files.ts.
 */
import path from 'node:path';
import {TEST_PACKAGES} from '../guests/student-tests/test-collector';
import {MODULES} from '../host/globals/allow-list';
import type {KitPath} from '../parts/declaration';
import {readKitFile} from '../parts/kit-files';
import {TEST_MODULES} from '../protocols/given-files';
import {warmUp} from '../scenario/labs';
import {contractModules} from '../scenario/subject';
import {BUILT_IN_TYPES, STUDENT_OPTIONS} from '../scenario/errors/type-check';
import {readJson} from './student-package';

export const EDITOR_SETTINGS = '.vscode/settings.json';
export const EDITOR_TASKS = '.vscode/tasks.json';

const READ_BY_STUDENTS = 'harness/raft';
/** Placeholders and compiled files have the same names as the files that students edit. */
const ALSO_HIDDEN = [
  'harness/raft/absent', 'harness/raft/finished', 'harness/raft/given/placeholders',
  'tests/*/variants', 'package-lock.json',
];
const PREVIEW = 'vscode.markdown.preview.editor';
/** A student's own scenarios in `skeleton/tests/` import this. */
const SCENARIO_IMPORT = '../../harness/scenario';

/** Adds the settings for students to those of the kit. */
export function editorSettings(files: Iterable<KitPath>): string {
  const names = [...files];
  const forbidden = [forbiddenImports()];
  const lines = [
    '// Releases replace this file. Keep your personal settings in the user\'s settings.',
    '// Search and the file picker skip these.',
    formatSetting('search.exclude', excludeFromSearch(names)),
    formatSetting('files.exclude', {'{harness,labs,skeleton,tests}/**/tsconfig.json': true}),
    '// The given pages open rendered, because their source shows every hint.',
    formatSetting('workbench.editorAssociations', associatePages(names)),
    formatSetting('workbench.startupEditor', 'readme'),
    '// Auto-import offers only the modules that you may use. Each setting has two names.',
    ...['js/ts', 'typescript'].flatMap(prefix => [
      formatSetting(`${prefix}.preferences.autoImportSpecifierExcludeRegexes`, forbidden),
      formatSetting(`${prefix}.preferences.includePackageJsonAutoImports`, 'off'),
    ]),
  ];
  const added = lines.join('\n').replace(/^/gm, '  ');
  return readKitFile(EDITOR_SETTINGS).replace('{', () => `{\n${added}`);
}

function formatSetting(name: string, value: unknown): string {
  return `"${name}": ${JSON.stringify(value, null, 2)},`;
}

/** The patterns of `search.exclude` cannot say "all except". */
function excludeFromSearch(files: readonly KitPath[]): Readonly<Record<string, boolean>> {
  const folders = files.filter(file => file.startsWith('harness/'))
    .map(file => file.split('/', 2).join('/')).filter(folder => folder !== READ_BY_STUDENTS);
  const patterns = [...new Set([...folders, ...ALSO_HIDDEN])].sort();
  return Object.fromEntries(patterns.map(pattern => [pattern, true]));
}

/**
 * VS Code matches a pattern against a file's absolute path, and the longest match wins. A pattern
 * for all of `labs/` would catch a student's own notes if her copy lay in a folder of that name.
 */
function associatePages(files: readonly KitPath[]): Readonly<Record<string, string>> {
  const pages = files.filter(file => /^(labs|docs)\/.*\.md$/.test(file)).sort();
  const patterns = pages.map(page =>
    (page.startsWith('labs/') ? `**/${path.posix.dirname(page)}/*.md` : `**/${page}`));
  return {
    'README.md': PREVIEW,
    'HANDOUT.md': PREVIEW,
    ...Object.fromEntries(patterns.map(pattern => [pattern, PREVIEW])),
    '**/skeleton/**/README.md': 'default',
  };
}

/** Returns a regular expression that matches every import except the allowed ones. */
function forbiddenImports(): string {
  const allowed = [
    ...Object.keys({...TEST_MODULES, ...contractModules()}),
    `#solution/(?!${warmUp.elective}/).+`,
    `(node:)?(${MODULES.join('|')})`,
    ...TEST_PACKAGES,
    SCENARIO_IMPORT.replaceAll('.', '\\.'),
  ];
  return `^(?!(${allowed.join('|')})$)`;
}

/** Prettier's guide says to run `prettier --write .`, which would rewrite every given file. */
export const PRETTIER_IGNORE = '# Format only your own code.\n/*\n!/skeleton/\n';

/** The project of the tests and the harness, which need the kit's own options. */
export const TEST_TYPE_SETTINGS = {
  extends: '../tsconfig.json',
  compilerOptions: {noUncheckedIndexedAccess: true, exactOptionalPropertyTypes: true},
  include: ['.', '../harness', '../labs', '../skeleton'],
};

/** Every command reads these options. `unlocked/` and `revised/` come with later releases. */
export function typeSettings(): object {
  const settings = readJson('tsconfig.json');
  const compilerOptions = {...settings['compilerOptions'] as object, ...STUDENT_OPTIONS};
  const include = ['skeleton', 'unlocked', 'revised'];
  return {compilerOptions, files: [BUILT_IN_TYPES], include, exclude: ['tests/*/variants']};
}

/**
 * An editor takes the tsconfig.json that is nearest to a file, and offers imports from that
 * project's files. So a server's files and their tests are separate projects.
 */
export const EDITOR_PROJECTS: ReadonlyMap<KitPath, object> = new Map<KitPath, object>([
  ['harness/tsconfig.json', {extends: '../tests/tsconfig.json'}],
  ['labs/tsconfig.json', {extends: '../tests/tsconfig.json'}],
  ['skeleton/tsconfig.json', {
    extends: '../tsconfig.json',
    compilerOptions: {types: ['node']},
    include: ['.'],
    exclude: ['tests'],
  }],
  ['skeleton/tests/tsconfig.json', {
    extends: '../../tsconfig.json',
    compilerOptions: {types: ['node', ...TEST_PACKAGES]},
    include: ['..', ...Object.values(TEST_MODULES).map(({shownAs}) => `../../${shownAs}`)],
  }],
]);

/** A copy has one file of mocha's settings, because an explorer may list the tests for each. */
export function mochaSettings(): string {
  const fixed = JSON.stringify(readJson('.mocharc.json'), null, 2);
  return readKitFile('.mocharc.js')
    .replace(/^\/\*\*.*/, '// Settings for npx mocha and test explorers.')
    .replace('require(\'./.mocharc.json\')', () => fixed);
}

/** Mocha for VS Code cannot list scenarios, because it does not follow a spec file's imports. */
export const EDITOR_EXTENSIONS = {recommendations: ['hbenl.vscode-mocha-test-adapter']};
