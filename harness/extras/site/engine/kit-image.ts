/**
 * The parts of a students' copy that the worker finds by their paths.
 *
 * The bundle begins by filling this object, before any other file of the kit is evaluated.
 * It brings all that the warm-up needs. A second script adds the rest.
 * Read next: bundle-worker.ts; worker-surroundings.ts.
 */
import type {ScenarioDefinition} from '../../../scenario/definition';
import type {Transpiler} from './bundle-typescript';

/** The copy's folder, as the worker knows it. */
export const ROOT = '/kit';
export const SKELETON_FOLDER = `${ROOT}/skeleton/`;

export interface ImageFiles {
  readonly textsByFile: Record<string, string>;
  /** The JavaScript of the files that run in boxes. */
  readonly codeByFile: Record<string, string>;
  /** Functions that evaluate a spec file, a declaration, a package or a shared module. */
  readonly loadersByName: Record<string, () => unknown>;
}

export interface KitImage extends ImageFiles {
  /** Folders list these files from the start, but only the second script has their texts. */
  readonly laterFiles: readonly string[];
  /** A course's tests whose files use Node.js. They are not in the bundle. */
  readonly unbundledTests: readonly Omit<ScenarioDefinition, 'body'>[];
  readonly compilerOptions: object;
  transpiler?: Transpiler;
}

export const image: KitImage = {
  textsByFile: {},
  codeByFile: {},
  loadersByName: {},
  laterFiles: [],
  unbundledTests: [],
  compilerOptions: {},
};
