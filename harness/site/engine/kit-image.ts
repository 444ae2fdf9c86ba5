/**
 * The parts of a students' copy that the worker finds by their paths.
 *
 * The bundle begins by filling this object, before any other file of the kit is evaluated.
 * Read next: bundle-worker.ts; worker-surroundings.ts.
 */
import type {ScenarioDefinition} from '../../scenario/definition';

/** The copy's folder, as the worker knows it. */
export const ROOT = '/kit';

export interface KitImage {
  readonly textsByFile: Record<string, string>;
  /** The JavaScript of the files that run in boxes. */
  readonly codeByFile: Record<string, string>;
  /** Functions that evaluate a spec file, a declaration or a package. */
  readonly loadersByName: Record<string, () => unknown>;
  /** A course's tests whose files use Node.js. They are not in the bundle. */
  readonly unbundledTests: readonly Omit<ScenarioDefinition, 'body'>[];
  readonly compilerOptions: object;
}

export const image: KitImage =
  {textsByFile: {}, codeByFile: {}, loadersByName: {}, unbundledTests: [], compilerOptions: {}};
