/**
 * Says exactly what to write in place of an import that leads nowhere.
 *
 * A student's file is imported as '#solution/' and its path, without an ending. Boxes, unit tests
 * and the type check all give this advice for other spellings.
 * Read next: scenario/errors/broken-file.ts; runner/unit-tests/solution-imports.ts.
 */

const SOLUTION = '#solution/';
const ENDING = /\.[cm]?[jt]s$/;
/** This matches '#solution/', and slips such as 'solution/', '#solutions/' and 'skeleton/'. */
const PREFIX = /^[#@]?(?:solutions?|skeleton)\//i;
const GIVEN_MODULE = /^#(raft|testing|own-raft)[./]/;

/** All paths are within the skeleton: 'commit.ts', 'shards/lock.ts'. */
export interface ImportContext {
  readonly importer?: string;
  /** The student's files, as far as they are known. */
  readonly files?: readonly string[];
  /** Only files in these folders are handed in: '', 'tests/'. The default is any folder. */
  readonly folders?: readonly string[];
}

/** Returns a clause such as "write '#solution/terms' instead", or undefined if it knows none. */
export function adviseImport(name: string, context: ImportContext = {}): string | undefined {
  const [, given] = GIVEN_MODULE.exec(name) ?? [];
  if (given !== undefined) return `write '#${given}' instead`;
  if (/^\..*\/harness\/raft(\/|$)/.test(name)) return 'write \'#raft\' instead';
  const stem = findMeantFile(name, context);
  if (stem === undefined) return undefined;
  const folder = stem.slice(0, stem.lastIndexOf('/') + 1);
  if (context.folders?.includes(folder) === false) {
    const file = baseName(stem.replace(/\/index$/, ''));
    return `the folder ${folder} is not handed in, so move the file to skeleton/${file}.ts and ` +
      `write '${SOLUTION}${file}'`;
  }
  return name === SOLUTION + stem ? undefined : `write '${SOLUTION}${stem}' instead`;
}

/** Returns the path without its ending. A file that exists is preferred to the written path. */
function findMeantFile(
  name: string, {importer = '', files = []}: ImportContext,
): string | undefined {
  const stems = files.filter(file => file.endsWith('.ts')).map(file => file.replace(ENDING, ''));
  const bare = name.replace(ENDING, '');
  const isRelative = bare.startsWith('.');
  if (!isRelative && !PREFIX.test(bare)) return stems.find(stem => stem === bare);
  const written = isRelative ? resolve(importer, bare) : resolve('', bare.replace(PREFIX, ''));
  if (written === undefined) return undefined;
  const lower = written.toLowerCase();
  return stems.find(stem => stem === written) ??
    stems.find(stem => [lower, `${lower}/index`].includes(stem.toLowerCase())) ??
    stems.find(stem => baseName(stem) === baseName(written)) ?? written;
}

/** Undefined if the path leads out of the skeleton. */
function resolve(importer: string, relative: string): string | undefined {
  const parts = ['skeleton', ...importer.split('/').slice(0, -1)];
  for (const part of relative.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.' && part !== '') parts.push(part);
  }
  return parts[0] === 'skeleton' && parts.length > 1 ? parts.slice(1).join('/') : undefined;
}

function baseName(file: string): string {
  return file.slice(file.lastIndexOf('/') + 1);
}

/** Throws for a file that runs outside a box, whose loader would only say "not found". */
export function refuseMisspelledImport(name: string): void {
  const advice = name.startsWith(SOLUTION) ? adviseImport(name) : undefined;
  if (advice !== undefined) throw new Error(`Cannot find module '${name}': ${advice}`);
}
