/**
 * Where a function stands in a file of source text, for failures that have no stack.
 *
 * Read next: faults.ts.
 */
import {fileSystem} from './surroundings';

/** The 1-based line of a function's or method's definition, or null if it is not found. */
export function definitionLine(file: string, name: string): number | null {
  const lines = fileSystem.readText(file).split('\n');
  const definition = `(function\\*?|const|let|class)\\s+${name}\\b`;
  const places = [
    new RegExp(`^(export\\s+)?(default\\s+)?(async\\s+)?${definition}`),
    new RegExp(`^\\s*((async|get|public)\\s+)*${name}\\s*\\([^;]*$`),
    // Within a function, where a variable may also have the name of a method.
    new RegExp(`\\b${definition}`),
  ];
  for (const place of places) {
    const at = lines.findIndex(text => place.test(text));
    if (at !== -1) return at + 1;
  }
  return null;
}
