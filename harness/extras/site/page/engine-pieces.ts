/**
 * Loads only those scripts of the engine that a request needs.
 *
 * Read next: ../engine/worker-plans.ts; ../engine/worker-additions.ts.
 */
import {isTestSource} from '../../../system/source-names';
import type {Additions, StudentFiles, WorkerRequest} from '../engine/messages';
import {loadedPiece, loadPiece} from './pieces';

type AdditionName = keyof Additions;

const WARM_UP = 'warm-up';
const IMPORT_FROM_NODE = /['"`](node:)?(assert|assert\/strict|events|util|buffer)['"`]/;

export function chooseAdditions(request: WorkerRequest): readonly AdditionName[] {
  const names = [...chooseKitScripts(request), ...chooseLibraries(request.files)];
  if (request.kind === 'run' && isTestSource(request.name)) names.push('mocha');
  return names;
}

export function chooseLibraries(files: StudentFiles): readonly AdditionName[] {
  return Object.values(files).some(text => IMPORT_FROM_NODE.test(text)) ? ['nodeModules'] : [];
}

function chooseKitScripts(request: WorkerRequest): readonly AdditionName[] {
  const files = Object.entries(request.files).filter(([name]) => name.startsWith(`${WARM_UP}/`));
  // The record of a lab is compared with the texts of its tests.
  const hasOtherRecords = Object.keys(request.records ?? {}).some(unit => unit !== WARM_UP);
  if (namesOtherLab(request) || hasOtherRecords) return ['transpiler', 'labs'];
  const {given} = loadedPiece('start');
  const isEdited = files.some(([name, text]) => text !== given[name]);
  return isEdited ? ['transpiler'] : [];
}

function namesOtherLab(request: WorkerRequest): boolean {
  if ('lab' in request) return request.lab !== WARM_UP;
  if (!('token' in request)) return true;
  // A worker that has written a file in traces/ has that file's lab already.
  return ![`${WARM_UP}-`, 'traces/'].some(start => request.token.startsWith(start));
}

export async function loadEngine(
  names: readonly AdditionName[],
): Promise<{readonly engine: string; readonly additions: Additions}> {
  const loads = names.map(async name => [name, await loadPiece(name)] as const);
  const [engine, entries] = await Promise.all([loadPiece('engine'), Promise.all(loads)]);
  return {engine, additions: Object.fromEntries(entries)};
}
