/**
 * Gives the type checker a closed list of files, on the tiers where it could open any file.
 *
 * Promises: imports and reference comments add only submitted files, so no error quotes others.
 * An absolute path is not even looked up, because on Windows it could name another machine.
 * Read next: type-errors.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {parseImports} from '../../host/loading/parsed-imports';
import {importedFiles} from '../../parts/imports';
import {computedOnce} from '../../system/computed-once';

const RAFT = 'harness/raft/index.ts';
/** Every unknown name leads to this file, which is not on the list. */
const NOWHERE = 'nowhere.d.ts';
const SOLUTION = '#solution/';
const REFERENCE = /^[ \t]*\/\/\/[ \t]*<reference[ \t]+(?:path|types)[ \t]*=[ \t]*["']([^"'\n]+)/gm;
const PACKAGE_MANIFEST = /(?:^|node_modules\/)(?:@types\/)?((?:@[^/]+\/)?[^/]+)\/package\.json$/;
/** Node.js's types have such a folder for older versions of TypeScript. */
const FOR_OLDER_CHECKERS = /\/ts\d+\.\d+\//;

export interface Project {
  readonly extends: string;
  readonly compilerOptions: {
    readonly paths: Readonly<Record<string, readonly string[]>>;
    readonly [option: string]: unknown;
  };
  readonly files?: readonly string[];
  readonly include: readonly string[];
}

interface Folders {
  readonly stage: string;
  /** The checker's package, with the kit's sources and the packages' types. */
  readonly checker: string;
  readonly skeleton: string;
  /** It has the labs' files that were not handed in. */
  readonly missing: string;
}

/** This also writes two small files into the stage's folder. */
export function closeProject(project: Project, folders: Folders): object {
  const {stage, checker, skeleton, missing} = folders;
  // Without a manifest here, one in a folder above would decide the kind of the modules.
  fs.writeFileSync(path.join(stage, 'package.json'), '{"type": "commonjs"}\n');
  fs.writeFileSync(path.join(stage, NOWHERE), 'export {};\n');
  const {declarations, pathsByPackage} = readPackages(path.join(checker, 'node_modules'));
  const {compilerOptions, files = []} = project;
  const ofStudent = withImportedFiles(files, skeleton);
  // An editor may import a type of the kit by its path. Checking all those files takes longer.
  const namesKitFile = ofStudent.some(file => fs.readFileSync(file).includes('../harness/'));
  const ofKit = namesKitFile
    ? listSources(path.join(checker, 'harness'))
    : listRaftFiles().map(file => path.join(checker, file));
  return {
    ...project,
    compilerOptions: {
      ...compilerOptions,
      noResolve: true,
      rootDirs: [stage, checker],
      paths: {...compilerOptions.paths, ...pathsByPackage, '*': [path.join(stage, NOWHERE)]},
    },
    files: [...declarations, ...ofKit, ...listSources(missing), ...ofStudent],
  };
}

const listRaftFiles = computedOnce((): readonly string[] => {
  const files = new Set([RAFT]);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of files) {
    for (const imported of importedFiles(file, {withTypes: true})) files.add(imported);
  }
  return [...files];
});

function readPackages(folder: string): {
  readonly declarations: readonly string[];
  readonly pathsByPackage: Readonly<Record<string, readonly string[]>>;
} {
  const declarations: string[] = [];
  const pathsByPackage: Record<string, readonly string[]> = {};
  for (const name of listNames(folder)) {
    const file = path.join(folder, name);
    if (name.endsWith('.d.ts') && !FOR_OLDER_CHECKERS.test(name)) declarations.push(file);
    const packageName = PACKAGE_MANIFEST.exec(name)?.[1];
    if (packageName !== undefined) pathsByPackage[packageName] = [path.dirname(file)];
  }
  return {declarations, pathsByPackage};
}

/** As at home, a file of the student's own is checked only if a lab's file imports it. */
function withImportedFiles(roots: readonly string[], skeleton: string): readonly string[] {
  const files = new Set(roots);
  const all = listSources(skeleton);
  for (const importer of files) {
    const text = fs.readFileSync(importer, 'utf8');
    const unlisted = all.filter(file => !files.has(file));
    // The parser takes long to load.
    const imports = unlisted.some(file => mayImport(text, file)) ? parseImports(text).imports : [];
    const references = [...text.matchAll(REFERENCE)].map(([, name = '']) => name);
    for (const specifier of [...imports.map(imported => imported.specifier), ...references]) {
      const start = specifier.startsWith(SOLUTION) ? skeleton : path.dirname(importer);
      const named = path.join(start, specifier.replace(SOLUTION, ''));
      const stems = [withoutEnding(named), path.join(named, 'index')];
      for (const file of unlisted) {
        if (stems.includes(withoutEnding(file))) files.add(file);
      }
    }
  }
  return [...files];
}

function mayImport(text: string, file: string): boolean {
  const name = withoutEnding(path.basename(file));
  if (name === 'index') return true;
  return ['\'', '"', '`', '.js', '.ts'].some(end => text.includes(`/${name}${end}`));
}

function withoutEnding(file: string): string {
  return file.replace(/(?:\.d)?\.[jt]s$/, '');
}

function listSources(folder: string): readonly string[] {
  const names = listNames(folder).filter(name => name.endsWith('.ts'));
  return names.map(name => path.join(folder, name));
}

function listNames(folder: string): readonly string[] {
  return fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})
    .map(name => name.replaceAll(path.sep, '/'))
    .sort();
}
