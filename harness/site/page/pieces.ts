/**
 * Loads the pieces of the site, each once.
 *
 * Read next: ../site-data.ts.
 */
import {PIECES_GLOBAL} from '../site-data';
import type {Pieces} from '../site-data';

const loadsByName = new Map<string, Promise<unknown>>();

export async function loadPiece<Name extends keyof Pieces>(name: Name): Promise<Pieces[Name]> {
  if (!loadsByName.has(name)) loadsByName.set(name, addScript(name));
  await loadsByName.get(name);
  return loadedPiece(name);
}

export function loadedPiece<Name extends keyof Pieces>(name: Name): Pieces[Name] {
  return (Reflect.get(globalThis, PIECES_GLOBAL) as Pieces)[name];
}

function addScript(name: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = `scripts/${name}.js?${document.body.dataset['version']}`;
    script.onload = resolve;
    script.onerror = () => {
      loadsByName.delete(name);
      reject(new Error('A part of this site did not load. Check your connection, and try again.'));
    };
    document.head.append(script);
  });
}
