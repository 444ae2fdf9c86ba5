/**
 * The rule of what a source file is called, in any language.
 *
 * Read next: source-files.ts; scenario/course/file-rule.ts.
 */

/** Lab 12 takes these beside TypeScript. */
export const PROGRAM_ENDINGS: readonly string[] = [
  'c', 'cc', 'cpp', 'cs', 'csproj', 'erl', 'ex', 'exs', 'go', 'h', 'hpp', 'hs', 'java', 'js', 'kt',
  'lua', 'mjs', 'ml', 'mod', 'py', 'rb', 'rs', 'scala', 'swift', 'toml', 'zig',
];

/** Finder and Windows Explorer write these into folders that somebody looks at. */
export const FILE_MANAGER_FILES: readonly string[] = ['.DS_Store', 'Thumbs.db', 'desktop.ini'];

/** This also covers the '._log.ts' that macOS leaves beside a file, and Emacs's '.#log.ts'. */
export function isSideFile(file: string): boolean {
  const name = file.split(/[\\/]/).at(-1) ?? '';
  return /^\.[_#]/.test(name) || FILE_MANAGER_FILES.includes(name);
}

export function isTypeScriptSource(name: string): boolean {
  return /.\.ts$/s.test(name) && !isSideFile(name);
}

export function isProgramSource(name: string): boolean {
  const dot = name.lastIndexOf('.');
  return dot > 0 && PROGRAM_ENDINGS.includes(name.slice(dot + 1)) && !isSideFile(name);
}

/** `flotilla run` gives such a file to mocha. */
export function isTestSource(file: string): boolean {
  return /\.(test|spec)\.[jt]s$/.test(file);
}

/** This matches '#solution/helpers' and '#solution/paxos/helpers', but no way out of the folder. */
const SOLUTION_IMPORT = /(['"`])#solution\/((?:[\w-]+\/)?[^'"`/\\\n]{1,250})\1/g;

/** Paths are within the skeleton: 'commit.ts', 'shards/lock.ts'. */
export interface Solution {
  /** Whether the skeleton has this file. Every other file is one that the student has added. */
  isGiven(file: string): boolean;
  /** Returns undefined for a file that is not there. */
  read(file: string): string | undefined;
}

/**
 * Lists some labs' files, and then the added files that they import, directly or through each
 * other. Every command counts those as part of the lab. A file that nothing imports, such as
 * scratch.ts, belongs to no lab. An imported file is listed even if it is missing.
 */
export function withAddedFiles(files: readonly string[], solution: Solution): readonly string[] {
  const found = new Set(files);
  // Iterating over a set also visits the items that are added meanwhile.
  for (const file of found) {
    for (const [, , stem] of solution.read(file)?.matchAll(SOLUTION_IMPORT) ?? []) {
      const name = `${stem}.ts`;
      if (solution.isGiven(name)) continue;
      // macOS may store the 'ü' of a name as two characters, while its import has one.
      const forms = [name, name.normalize('NFC'), name.normalize('NFD')];
      found.add(forms.find(form => solution.read(form) !== undefined) ?? name);
    }
  }
  return [...found];
}
