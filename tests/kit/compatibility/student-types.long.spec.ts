/**
 * Files that students wrote for an earlier release are right for today's kit, as their types say.
 *
 * `#raft` has every name it had, and each has what it had; the harness takes the functions it took,
 * and today's skeleton has them, so that files of both can be mixed.
 * Read next: student-files.long.spec.ts, which runs them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import {root} from '../../../harness/host/register.js';
import {filesBelow} from './archive';
import {RELEASES, unpacked} from './fixtures';
import {typeErrorsIn} from './type-errors';

/** Most files of the skeleton are the same in many releases, and today's are needed for each. */
const declarationsBySource = new Map<string, string>();

for (const release of RELEASES) {
  describe(`students' files of ${release}`, () => {
    const raft = unpacked(release, 'raft');
    const solution = unpacked(release, 'solution');
    let errors: readonly string[] = [];
    const errorsOf = (part: string): readonly string[] =>
      errors.filter(error => error.replace(/\(.*/, '').includes(part));

    before(() => {
      const complete = path.join(solution.folder, 'reference');
      const skeleton = path.join(solution.folder, 'skeleton');
      fs.writeFileSync(path.join(raft.folder, 'every-name.ts'), everyName(raft.folder));
      declare(skeleton, path.join(raft.folder, 'former'));
      declare(path.join(root, 'skeleton'), path.join(raft.folder, 'today'));
      fs.writeFileSync(path.join(raft.folder, 'every-function.ts'), everyFunction(skeleton));
      fs.writeFileSync(path.join(raft.folder, 'tsconfig.json'), JSON.stringify({
        extends: path.join(root, 'tsconfig.json'),
        compilerOptions: {
          noUnusedLocals: false, noUnusedParameters: false, rootDir: path.parse(root).root,
          typeRoots: [path.join(root, 'node_modules/@types')],
          paths: {
            '#raft': [path.join(root, 'harness/raft/index.ts')],
            '#own-raft': [path.join(root, 'harness/guests/own-raft/contract.ts')],
            '#solution/*': [path.join(complete, '*.ts')],
          },
        },
        include: ['*.ts', `${complete}/**/*.ts`, `${skeleton}/**/*.ts`],
        files: [path.join(root, 'harness/guests/server.ts')],
        exclude: [`${solution.folder}/*/tests`],
      }));
      errors = typeErrorsIn(raft.folder);
    });

    it('find every name in #raft, with what it had', () => {
      expect(errorsOf('every-name.ts')).to.deep.equal([]);
    });

    it('find every file and function of the skeleton, with the arguments it took', () => {
      expect(errorsOf('every-function.ts')).to.deep.equal([]);
    });

    it('compile, and are what the harness calls', () => {
      expect(errors.filter(error => !errorsOf('every-').includes(error))).to.deep.equal([]);
    });
  });
}

/** For each name that a release exported: who has today's has the former one. */
function everyName(folder: string): string {
  const index = fs.readFileSync(path.join(folder, 'index.d.ts'), 'utf8');
  const lines = [...index.matchAll(/export (type )?\{([^}]*)\}/g)].flatMap(([, type, names = '']) =>
    names.split(',').map(name => name.trim()).filter(name => name !== '').map(name => {
      const is = type === undefined ? 'typeof ' : '';
      return `export const ${name} = (today: ${is}Today.${name}): ${is}Former.${name} => today;`;
    }));
  expect(lines).to.have.length.above(50);
  return [
    'import type * as Former from \'./index\';', 'import type * as Today from \'#raft\';', ...lines,
  ].join('\n');
}

/** What files offer to others: all but what is private or protected in their classes. */
function declare(folder: string, target: string): void {
  for (const file of listLabFiles(folder)) {
    fs.mkdirSync(path.dirname(path.join(target, file)), {recursive: true});
    const text = fs.readFileSync(path.join(folder, file), 'utf8');
    const declarations = declarationsBySource.getOrInsertComputed(`${file}\n${text}`,
      () => ts.transpileDeclaration(text, {fileName: file}).outputText);
    fs.writeFileSync(path.join(target, file.replace('.ts', '.d.ts')),
      declarations.replace(/^ *(private|protected) .*\n/gm, ''));
  }
}

/** The same for each file of the skeleton. */
function everyFunction(skeleton: string): string {
  const files = listLabFiles(skeleton);
  expect(files).to.have.length.above(15);
  return files.map(file => file.replace('.ts', '')).map((name, n) => `
import type * as Former${n} from './former/${name}';
import type * as Today${n} from './today/${name}';
export const file${n} = (today: typeof Today${n}): typeof Former${n} => today;`).join('');
}

function listLabFiles(folder: string): readonly string[] {
  return filesBelow(folder).filter(file => file.endsWith('.ts') && !file.startsWith('tests/'));
}
