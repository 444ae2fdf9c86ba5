/**
 * The rule of what a source file is called, in any language.
 *
 * Read next: source-files.ts; submission/file-rule.ts.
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
