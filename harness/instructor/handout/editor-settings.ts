/**
 * The settings of the editor, the type checker and mocha in a students' copy.
 *
 * Search and the file picker show what students read. The rest of the harness stays in the file
 * tree, and a link in a stack trace still opens it.
 * Read next: copy-files.ts.
 */
import type {KitPath} from '../../parts/declaration';
import {readKitFile} from '../../parts/kit-files';
import {FORMER_OPTIONS, STUDENT_OPTIONS} from '../../scenario/type-check';
import {readJson} from './student-package';

export const EDITOR_SETTINGS = '.vscode/settings.json';

const READ_BY_STUDENTS = 'harness/raft';
/** Placeholders and compiled files have the same names as the files that students edit. */
const ALSO_HIDDEN = [
  'harness/raft/absent', 'harness/raft/finished', 'harness/raft/given/placeholders',
  'tests/*/variants', 'package-lock.json',
];

/** Adds `search.exclude` to the kit's settings. Its patterns cannot say "all except". */
export function editorSettings(files: Iterable<KitPath>): string {
  const folders = [...files].filter(file => file.startsWith('harness/'))
    .map(file => file.split('/', 2).join('/')).filter(folder => folder !== READ_BY_STUDENTS);
  const patterns = [...new Set([...folders, ...ALSO_HIDDEN])].sort();
  return readKitFile(EDITOR_SETTINGS).replace('{', [
    '{',
    '  // Search and the file picker skip these. Remove a line to search there, too.',
    '  "search.exclude": {',
    patterns.map(pattern => `    "${pattern}": true`).join(',\n'),
    '  },',
  ].join('\n'));
}

/** The project of the tests and the harness, which need the kit's own options. */
export const TEST_TYPE_SETTINGS = {
  extends: '../tsconfig.json',
  compilerOptions: FORMER_OPTIONS,
  include: ['.', '../harness', '../labs', '../skeleton'],
};

/** The project of the student's files. It is small, so an editor loads it quickly. */
export function typeSettings(): object {
  const settings = readJson('tsconfig.json');
  const compilerOptions = {...settings['compilerOptions'] as object, ...STUDENT_OPTIONS};
  return {compilerOptions, include: ['skeleton'], exclude: ['tests/*/variants']};
}

/** A copy has one file of mocha's settings, because an explorer may list the tests for each. */
export function mochaSettings(): string {
  return `// Settings for npx mocha and test explorers.
require('./harness/host/register.js');
const {mochaConfig} = require('./harness/cli/mocha-config.ts');

module.exports = mochaConfig(${JSON.stringify(readJson('.mocharc.json'), null, 2)});
`;
}

/** Mocha for VS Code cannot list scenarios, because it does not follow a spec file's imports. */
export const EDITOR_EXTENSIONS = {recommendations: ['hbenl.vscode-mocha-test-adapter']};
