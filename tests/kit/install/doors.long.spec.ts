/**
 * docs/imports.md: its example runs, and the types of imports are found by each way in which
 * TypeScript looks for modules.
 *
 * Read next: doors.spec.ts, for what runs.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../harness/host/register.js';
import {casesToTest} from '../full-size';
import {typeErrorsIn} from '../compatibility/type-errors';
import {projectWithKit} from './project-with-kit';
import type {Project} from './project-with-kit';

/** The second half holds that the types are known, and not just any. */
const IMPORTS = `
import {lab, scenario} from 'flotilla/scenario';
import {World} from 'flotilla/simulator';
import type {WorldOptions} from 'flotilla/simulator';
import {table} from 'flotilla/harness/scenario';
import type {Lab} from 'flotilla/harness/scenario/labs';
import {alignColumns} from 'flotilla/harness/world/text-layout';
import {counted} from 'flotilla/harness/world/text-layout.js';
import {compile} from 'flotilla/harness/host/register';
import {root} from 'flotilla/harness/host/register.js';

export const known = [lab, World, table, alignColumns, counted, compile];
export type Known = Lab | WorldOptions;
// @ts-expect-error
export const text: number = root;
// @ts-expect-error
scenario(1);
`;

const RESOLUTIONS = [
  {module: 'node20', moduleResolution: 'node16'},
  {module: 'preserve', moduleResolution: 'bundler'},
  {module: 'commonjs', moduleResolution: 'node10', ignoreDeprecations: '6.0',
    paths: {'pure-rand/*': ['./node_modules/flotilla/node_modules/pure-rand/lib/*']}},
];

describe('what docs/imports.md says', () => {
  const page = fs.readFileSync(path.join(root, 'docs/imports.md'), 'utf8');
  const blocks = [...page.matchAll(/^```(ts|js|json)\n([^]*?)^```/gm)]
    .map(([, language, text = '']) => ({language, text}));
  const blockOf = (wanted: string): string =>
    blocks.find(({language}) => language === wanted)?.text ?? '';
  let project: Project;
  before(() => {
    project = projectWithKit();
    write('ping.ts', blockOf('ts'));
    write('main.mjs', blockOf('js'));
    write('imports.ts', IMPORTS);
  });
  after(() => project.clean());

  const write = (file: string, text: string): void =>
    fs.writeFileSync(path.join(project.folder, file), text);
  const run = (...words: readonly string[]): string => {
    const {stdout, stderr} = spawnSync(process.execPath, words, {
      cwd: project.folder, encoding: 'utf8',
    });
    return stdout + stderr;
  };

  it('runs, twice the same', () => {
    const said = run('main.mjs');
    expect(said).to.match(/^\d+ B got ping\n[^]*\d+ A got pong\n$/);
    expect(run('main.mjs')).to.equal(said);
  });

  for (const resolution of casesToTest({usual: RESOLUTIONS.slice(0, 2), full: RESOLUTIONS})) {
    it(`has types for "moduleResolution": "${resolution.moduleResolution}"`, () => {
      const {compilerOptions} = JSON.parse(blockOf('json')) as {compilerOptions: object};
      write('tsconfig.json', JSON.stringify({
        compilerOptions: {...compilerOptions, noEmit: true, ...resolution},
        files: ['ping.ts', 'imports.ts'],
      }));
      const check = resolution.moduleResolution === 'node10' ? importErrorsIn : typeErrorsIn;
      expect(check(project.folder)).to.deep.equal([]);
    });
  }
});

/**
 * The native compiler has no `node10`, and the one in JavaScript is slow. So it checks all types of
 * the project's own files, and in the kit's files only that each import is found.
 */
function importErrorsIn(folder: string): readonly string[] {
  const json: unknown = JSON.parse(fs.readFileSync(path.join(folder, 'tsconfig.json'), 'utf8'));
  const {fileNames, options, errors} = ts.parseJsonConfigFileContent(json, ts.sys, folder);
  const host = {...ts.createCompilerHost(options), getCurrentDirectory: () => folder};
  const program = ts.createProgram(fileNames, options, host);
  const checker = program.getTypeChecker();
  const notFound = program.getSourceFiles().filter(file => !file.isDeclarationFile)
    .flatMap(file => file.statements.filter(ts.isImportDeclaration)
      .filter(({moduleSpecifier}) => checker.getSymbolAtLocation(moduleSpecifier) === undefined)
      .map(statement => `${file.fileName}: ${statement.getText()}`));
  const diagnostics = [
    ...errors, ...program.getOptionsDiagnostics(),
    ...fileNames.flatMap(name => program.getSemanticDiagnostics(program.getSourceFile(name))),
  ];
  return [...notFound, ...diagnostics.map(diagnostic => ts.formatDiagnostic(diagnostic, host))];
}
