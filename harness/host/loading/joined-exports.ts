/**
 * Lets a student import their own exports from a file that the kit has replaced or left unloaded.
 *
 * The kit's file answers for every name that it exports. The student's original answers for all
 * other names.
 * Promises: the original is evaluated only when one of those other names is needed, so a mistake in
 * it harms no code that does without it. If it throws, its exports until then can still be used.
 * Read next: module-loader.ts; scenario/subject.ts, which puts originals into import tables.
 */

/** An import table lists the original of '#solution/commit' as '#original/commit'. */
export const ORIGINAL = '#original/';
const SOLUTION = '#solution/';

/** Returns any other name unchanged. */
export function originalName(solutionName: string): string {
  return solutionName.replace(SOLUTION, ORIGINAL);
}

/** Says whether a name in an import table is that of a solution's file, or of its replacement. */
export function isSolutionName(name: string): boolean {
  return name.startsWith(SOLUTION) || name.startsWith(ORIGINAL);
}

export interface Evaluation {
  readonly exports: object;
  /** The error that kept the file from running to its end. */
  readonly failure?: {readonly error: unknown};
}

/** @param evaluateOriginal runs the file on its first call only. */
export function joinExports(replacement: object, evaluateOriginal: () => Evaluation): object {
  const findOwner = (name: string | symbol): object =>
    (Object.hasOwn(replacement, name) ? replacement : evaluateOriginal().exports);
  const read = (name: string | symbol): unknown => {
    // The compiler's helpers ask for this mark at every import.
    if (name === '__esModule') return true;
    if (Object.hasOwn(replacement, name)) return Reflect.get(replacement, name);
    const {exports, failure} = evaluateOriginal();
    const value: unknown = Reflect.get(exports, name);
    if (value === undefined && failure !== undefined) throw failure.error;
    return value;
  };
  return new Proxy({}, {
    get: (_target, name) => read(name),
    set: (_target, name, value) => Reflect.set(findOwner(name), name, value),
    has: (_target, name) => Reflect.has(findOwner(name), name),
    defineProperty: (_target, name, field) => Reflect.defineProperty(findOwner(name), name, field),
    ownKeys: () =>
      [...new Set([...Object.keys(replacement), ...Object.keys(evaluateOriginal().exports)])],
    getOwnPropertyDescriptor: (_target, name) => {
      const field = Reflect.getOwnPropertyDescriptor(findOwner(name), name);
      // A proxy may not call a field fixed unless its target has that field.
      return field && {...field, configurable: true};
    },
  });
}
