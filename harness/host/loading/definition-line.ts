/**
 * Where a function stands in a file of source text, for failures that have no stack.
 *
 * Read next: faults.ts.
 */
import {withAddedFiles} from '../../system/source-names';
import type {BoxSpec, ModuleSource} from '../box';
import {originalName} from './joined-exports';
import {fileSystem} from '../surroundings';

const SOLUTION = '#solution/';

/**
 * Lists the files that hold a module's code: its own, and then the added files that it imports.
 *
 * @param module its name in an import: '#solution/commit'.
 */
export function sourcesOfModule(
  module: string, modules: BoxSpec['modules'],
): readonly ModuleSource[] {
  const own = modules[module];
  if (own === undefined) return [];
  if (!module.startsWith(SOLUTION)) return [own];
  const find = (file: string): ModuleSource | undefined => {
    const name = SOLUTION + file.slice(0, -'.ts'.length);
    return modules[name] ?? modules[originalName(name)];
  };
  const files = withAddedFiles([`${module.slice(SOLUTION.length)}.ts`], {
    isGiven: file => find(file)?.isAdded !== true,
    read(file) {
      const place = find(file)?.file ?? '';
      const isReadable = fileSystem.exists(place) && fileSystem.isFile(place);
      return isReadable ? fileSystem.readText(place) : undefined;
    },
  });
  return files.map(file => find(file)!);
}

/** The 1-based line of a function's or method's definition, or null if it is not found. */
export function definitionLine(file: string, name: string): number | null {
  const lines = fileSystem.readText(file).split('\n');
  const definition = `(function\\*?|const|let|class)\\s+${name}\\b`;
  const places = [
    new RegExp(`^(export\\s+)?(default\\s+)?(async\\s+)?${definition}`),
    new RegExp(`^\\s*((async|get|public|private|protected)\\s+)*#?${name}\\s*\\([^;]*$`),
    // Within a function, where a variable may also have the name of a method.
    new RegExp(`\\b${definition}`),
  ];
  for (const place of places) {
    const at = lines.findIndex(text => place.test(text));
    if (at !== -1) return at + 1;
  }
  return null;
}
