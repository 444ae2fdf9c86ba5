/**
 * Evaluates code so that WebKit's stacks have all its frames, with their files and lines.
 *
 * WebKit gives no place for code from `eval`, so each file becomes a script with a blob's address.
 * Read next: tail-calls.ts; worker-scripts.ts.
 */
import {ROOT} from './kit-image';
import type {KeptFrames} from './tail-calls';

declare function importScripts(address: string): void;

interface ImportedScript {
  readonly file: string;
  readonly findColumn: KeptFrames['findColumn'];
}

const RESULT = '$importedValue';
const PLACE_IN_BLOB = /(blob:\S+):(\d+):(\d+)$/gm;
const GIVEN_FOLDERS = [`${ROOT}/harness/`, `${ROOT}/node_modules/`];

const scriptsByAddress = new Map<string, ImportedScript>();
/** Each edit and each trial edit makes a script. */
const unusedScripts = new FinalizationRegistry<string>(address => scriptsByAddress.delete(address));

/** @param expression gives a function. */
export function evaluateAsScript(expression: string, file: string): unknown {
  const {code, findColumn} = prepareCode(expression, file);
  const blob = new Blob([`self.${RESULT}=\n`, code], {type: 'text/javascript'});
  const address = URL.createObjectURL(blob);
  try {
    importScripts(address);
    const value = Reflect.get(globalThis, RESULT) as object;
    scriptsByAddress.set(address, {file, findColumn});
    unusedScripts.register(value, address);
    return value;
  } finally {
    Reflect.deleteProperty(globalThis, RESULT);
    URL.revokeObjectURL(address);
  }
}

/** Replaces the places in those scripts with the places in their expressions. */
export function restorePlaces(stack: string): string {
  return stack.replace(PLACE_IN_BLOB, (place, ...groups: string[]) => {
    const [address = '', scriptLine, column] = groups;
    const script = scriptsByAddress.get(address);
    if (script === undefined) return place;
    // The script's first line only assigns the result.
    const line = Number(scriptLine) - 1;
    return `${encodeURI(script.file)}:${line}:${script.findColumn(line, Number(column))}`;
  });
}

function prepareCode(code: string, file: string): KeptFrames {
  // Reports show no frames of the given files.
  const isGiven = GIVEN_FOLDERS.some(folder => file.startsWith(folder));
  if (isGiven) return {code, findColumn: (_line, column) => column};
  // That file needs the surroundings, so it cannot load before them.
  const {preventTailCalls} = require('./tail-calls') as typeof import('./tail-calls');
  return preventTailCalls(code);
}
