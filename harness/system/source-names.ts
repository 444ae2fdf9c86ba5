/**
 * Tells source files of any language by their names.
 *
 * Read next: source-files.ts; submission/file-rule.ts.
 */

/** Lab 12 takes these beside TypeScript. */
export const PROGRAM_ENDINGS: readonly string[] = [
  'c', 'cc', 'cpp', 'cs', 'csproj', 'erl', 'ex', 'exs', 'go', 'h', 'hpp', 'hs', 'java', 'js', 'kt',
  'lua', 'mjs', 'ml', 'mod', 'py', 'rb', 'rs', 'scala', 'swift', 'toml', 'zig',
];

export function isProgramSource(name: string): boolean {
  const dot = name.lastIndexOf('.');
  return dot > 0 && PROGRAM_ENDINGS.includes(name.slice(dot + 1));
}
