/**
 * Loads the pieces of the site, each once.
 *
 * Read next: ../site-data.ts.
 */
import {PIECES_GLOBAL} from '../site-data';
import type {Pieces} from '../site-data';
import {loadScript} from './hosting/site-scripts';

const loadsByName = new Map<string, Promise<unknown>>();

export async function loadPiece<Name extends keyof Pieces>(name: Name): Promise<Pieces[Name]> {
  await loadScriptOnce(name);
  return loadedPiece(name);
}

export async function loadScriptOnce(name: string): Promise<void> {
  if (!loadsByName.has(name)) loadsByName.set(name, addScript(name));
  await loadsByName.get(name);
}

export function loadedPiece<Name extends keyof Pieces>(name: Name): Pieces[Name] {
  return (Reflect.get(globalThis, PIECES_GLOBAL) as Pieces)[name];
}

async function addScript(name: string): Promise<void> {
  try {
    await loadScript(name);
  } catch (error) {
    loadsByName.delete(name);
    throw error;
  }
}
