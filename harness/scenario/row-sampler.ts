/**
 * Samples a protocol's table of servers after every input, so that a picture can show it later.
 *
 * Read next: rig.ts; world/circumstances.ts.
 */
import type {World} from '../world/world';
import type {ServerRow} from './outcome';

/** Writes each row that has changed into the trace's circumstances. */
export function sampleRows(world: World, rows: () => readonly ServerRow[]): void {
  const textsByServer = new Map<string, string>();
  const sample = (): void => {
    for (const row of rows()) {
      const text = JSON.stringify(row);
      if (textsByServer.get(row.id) !== text) world.notice({kind: 'row', row});
      textsByServer.set(row.id, text);
    }
  };
  world.observe({inputDone: sample, crashed: sample});
}
