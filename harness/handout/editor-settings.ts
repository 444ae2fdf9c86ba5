/**
 * The editor's settings in a students' copy: search and the file picker show what students read.
 *
 * The rest of the harness stays in the file tree, and a link in a stack trace still opens it.
 * Read next: copy-files.ts.
 */
import type {KitPath} from '../parts/declaration';
import {readKitFile} from '../parts/kit-files';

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
