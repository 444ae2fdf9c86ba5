/**
 * The packages and settings that a verdict can depend on.
 *
 * Promises: a package counts by its installed version, and so do those that it needs. Optional
 * packages differ between systems, so they count only through the package that names them.
 * Read next: ../../gradebook/grading/kit-digest.ts.
 */
import fs from 'node:fs';
import {isBuiltin} from 'node:module';
import path from 'node:path';
import {packageFolder} from '../../host/folders.js';
import type {KitPath} from '../../parts/declaration';
import type {ImportedName} from '../../parts/imports';
import {isKitFile, readKitFile} from '../../parts/kit-files';

/** These fields say how imports are resolved, how code is checked, and which labs a copy has. */
const FIELDS_BY_FILE: Readonly<Record<KitPath, readonly string[]>> = {
  'package.json': ['name', 'type', 'imports', 'exports', 'flotilla'],
  'tsconfig.json': ['extends', 'compilerOptions'],
  'tsconfig.reference.json': ['extends', 'compilerOptions'],
};
/** This finds '@zip.js/zip.js' in '@zip.js/zip.js/index.js', and nothing in './log' or '#raft'. */
const PACKAGE_NAME = /^(@[^/]+\/)?\w[^/]*/;

interface Manifest {
  readonly version: string;
  readonly dependencies?: Readonly<Record<string, string>>;
}

export function describeSettings(): string {
  return Object.entries(FIELDS_BY_FILE)
    .filter(([file]) => isKitFile(file))
    .map(([file, fields]) => describeFields(readKitFile(file), fields))
    .join('\n');
}

function describeFields(text: string, fields: readonly string[]): string {
  try {
    const settings = JSON.parse(text) as Readonly<Record<string, unknown>>;
    return JSON.stringify(fields.map(field => settings[field]));
  } catch {
    // A tsconfig file may have comments. Then all of it counts.
    return text.replaceAll('\r\n', '\n');
  }
}

export function loadedPackages(imports: readonly ImportedName[]): readonly string[] {
  return imports
    .filter(({specifier, isTypeOnly}) => !isTypeOnly && !isBuiltin(specifier))
    .flatMap(({specifier}) => PACKAGE_NAME.exec(specifier)?.[0] ?? [])
    .filter(name => name !== 'flotilla');
}

/** The result does not depend on the folders in which npm has put the packages. */
export function describePackages(names: readonly string[]): string {
  const {dependencies: wanted = {}} = JSON.parse(readKitFile('package.json')) as Manifest;
  const lines = new Set(names.map(name => `${name} wanted ${wanted[name]}`));
  const namesByFolder = new Map([...new Set(names)].map(name => [packageFolder(name), name]));
  // Iterating over a map also visits the entries that are added meanwhile.
  for (const [folder, name] of namesByFolder) {
    const file = path.join(folder, 'package.json');
    if (!fs.existsSync(file)) continue;
    const {version, dependencies = {}} = JSON.parse(fs.readFileSync(file, 'utf8')) as Manifest;
    lines.add(`${name} installed ${version}`);
    for (const needed of Object.keys(dependencies)) {
      namesByFolder.set(packageFolder(needed, folder), needed);
    }
  }
  return [...lines].sort().join('\n');
}
