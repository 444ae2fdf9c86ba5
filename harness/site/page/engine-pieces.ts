/**
 * Loads only those scripts of the engine that a request needs.
 *
 * Read next: ../engine/worker-plans.ts; ../engine/worker-additions.ts.
 */
import type {Additions, WorkerRequest} from '../engine/messages';
import {loadedPiece, loadPiece} from './pieces';

type AdditionName = keyof Additions;

const WARM_UP = 'warm-up';

export function chooseAdditions(request: WorkerRequest): readonly AdditionName[] {
  const files = Object.entries(request.files).filter(([name]) => name.startsWith(`${WARM_UP}/`));
  const isOfWarmUp = 'lab' in request && request.lab === WARM_UP;
  // The record of a lab is compared with the texts of its tests.
  const hasOtherRecords = Object.keys(request.records ?? {}).some(unit => unit !== WARM_UP);
  if (!isOfWarmUp || hasOtherRecords) return ['transpiler', 'labs'];
  const {given} = loadedPiece('start');
  const isEdited = files.some(([name, text]) => text !== given[name]);
  return isEdited ? ['transpiler'] : [];
}

export async function loadEngine(
  names: readonly AdditionName[],
): Promise<{readonly engine: string; readonly additions: Additions}> {
  const loads = names.map(async name => [name, await loadPiece(name)] as const);
  const [engine, entries] = await Promise.all([loadPiece('engine'), Promise.all(loads)]);
  return {engine, additions: Object.fromEntries(entries)};
}
