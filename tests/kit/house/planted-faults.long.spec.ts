/**
 * The checks find faults in files that nobody has listed, wherever these are.
 *
 * The faults are planted in a folder that has the kit's configuration, but none of its code.
 * Read next: lint/checks.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {
  BROWSER_PROJECT, BUNDLES_PROJECT, checkProject, lintWithTypes, SCRIPTS_PROJECT,
} from './lint/checks';

const PAGE_PROJECT = 'harness/extras/site/page/tsconfig.json';
const PROJECTS = [SCRIPTS_PROJECT, BROWSER_PROJECT, PAGE_PROJECT, BUNDLES_PROJECT];
const SETTINGS = [...PROJECTS, '.gitignore', '.oxlintrc.json', 'package.json', 'tsconfig.json'];

const FOLDERS = [
  '.', '.ci', 'docs', 'new/deep', 'harness/new', 'harness/feedback/picture',
  'harness/extras/site/page',
  'labs/20-new', 'reference', 'skeleton', 'tests/20-new', 'tests/kit/new', 'tests/kit/new/fixtures',
];
const WITH_DECLARATIONS = 'harness/new/declared.js';
const IN_WORKER = 'harness/guests/newer.ts';
const ONLY_FOR_TYPES = 'harness/new/of-types.ts';
const NEWER = 'new Set().union(new Set());';
const OLD_SCRIPT = 'harness/host/folders.js';
const FILES = [
  ...FOLDERS.flatMap(folder => ['js', 'cjs', 'mjs', 'ts', 'cts', 'mts']
    .map(ending => path.posix.join(folder, `planted-${ending}.${ending}`))),
  WITH_DECLARATIONS, OLD_SCRIPT,
];
const SCRIPTS = FILES.filter(file => file.endsWith('js'));
const TYPED_SCRIPTS = SCRIPTS.filter(file => file !== OLD_SCRIPT && !file.includes('/fixtures/'));

/** Every file has all of these lines, after one that imports `save`. */
const PLANTED = [
  {code: 'missing();', rule: 'no-undef', foundIn: SCRIPTS},
  {code: 'Math.missing();', rule: 'TS2339', foundIn: TYPED_SCRIPTS, among: SCRIPTS},
  {code: 'void (text => text);', rule: 'TS7006', foundIn: TYPED_SCRIPTS, among: SCRIPTS},
  {code: 'save();', rule: 'no-floating-promises', foundIn: FILES},
  {code: 'save().then(() => 1);', rule: 'no-floating-promises', foundIn: FILES},
  {code: '[1].map(save);', rule: 'no-floating-promises', foundIn: FILES},
  {code: 'new Blob([]).text();', rule: 'no-floating-promises', foundIn: FILES},
  {code: '[1].forEach(save);', rule: 'no-misused-promises', foundIn: FILES},
  {code: 'if (save()) void 0;', rule: 'no-misused-promises', foundIn: FILES},
  {code: 'void save();', rule: 'promises', foundIn: []},
  {code: 'void (async () => { await save(); });', rule: 'promises', foundIn: []},
];

function importLine(file: string): string {
  if (/\.c?js$/.test(file)) return 'const {save} = require(\'./save.js\');';
  return 'import {save} from \'./save.js\';';
}

describe('a fault that is planted in a new file', () => {
  let kit: string;
  let complaints: readonly string[];

  function write(file: string, text: string): void {
    fs.mkdirSync(path.dirname(path.join(kit, file)), {recursive: true});
    fs.writeFileSync(path.join(kit, file), text);
  }

  function complaintsAt(file: string, line: number): string {
    const places = [`${file}:${line}:`, `${file}(${line},`];
    return complaints.filter(text => places.some(place => text.startsWith(place))).join('\n');
  }

  before(async () => {
    kit = fs.realpathSync.native(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-planted-')));
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
    for (const file of SETTINGS) write(file, readKitFile(file));
    for (const file of FILES) {
      write(file, [importLine(file), ...PLANTED.map(({code}) => code)].join('\n'));
      write(path.join(file, '../save.ts'), 'export async function save(): Promise<void> {}');
    }
    write(WITH_DECLARATIONS.replace('.js', '.d.ts'), 'export {};');
    write('.ci/reads.js', 'require(\'node:fs\').promises.readFile(\'a\');\nclose();');
    write(IN_WORKER, `import type {} from '../new/of-types';\n${NEWER}`);
    write(ONLY_FOR_TYPES, `export {};\n${NEWER}`);
    write('.ci/newer.js', `\n${NEWER}`);
    const outputs = [await lintWithTypes(kit)];
    for (const project of PROJECTS) outputs.push(await checkProject(project, kit));
    complaints = outputs.join('\n').replaceAll('\\', '/').split('\n');
  });
  after(() => removeFolder(kit));

  for (const [index, {code, rule, foundIn, among = FILES}] of PLANTED.entries()) {
    it(foundIn.length === 0 ? `${code} is no fault` : `${code} breaks ${rule}`, () => {
      const refused = among.filter(file => complaintsAt(file, index + 2).includes(rule));
      expect(refused).to.deep.equal(foundIn);
    });
  }

  it('is a built-in after ES2024 only in code that a browser loads', () => {
    expect(complaintsAt(IN_WORKER, 2)).to.include('union');
    expect([complaintsAt(ONLY_FOR_TYPES, 2), complaintsAt('.ci/newer.js', 2)])
      .to.deep.equal(['', '']);
  });

  it('is judged by the types and globals of Node.js, outside a page', () => {
    expect(complaintsAt('.ci/reads.js', 1)).to.include('no-floating-promises');
    expect(complaintsAt('.ci/reads.js', 2)).to.include('no-undef');
  });
});
