/**
 * Passes on the prints of a search of schedules, which asks its boxes outside of any world.
 *
 * Promises: a search repeats its inputs very often, so each server's line is passed on only once.
 * Read next: every-schedule.ts; print-log.ts.
 */
import {isPrint} from '../../host/box';
import type {BatchEffects, BoxInput, Host, Print} from '../../host/box';

export function withPrintsPassed(host: Host, onPrint: (print: Print) => void): Host {
  const serversByBox = new Map<number, string>();
  const seen = new Set<string>();
  const pass = (batch: readonly BoxInput[], effects: BatchEffects): BatchEffects => {
    for (const [position, {box, spec}] of batch.entries()) {
      if (spec !== undefined) serversByBox.set(box, spec.id);
      for (const effect of effects[position] ?? []) {
        if (!isPrint(effect)) continue;
        const who = serversByBox.get(box) ?? '';
        const key = `${who} ${effect.line}`;
        if (!seen.has(key)) onPrint({who, atMs: null, text: effect.line});
        seen.add(key);
      }
    }
    return effects;
  };
  return {
    name: host.name,
    newBox: () => host.newBox(),
    step(batch) {
      const effects = host.step(batch);
      if (effects instanceof Promise) return effects.then(answer => pass(batch, answer));
      return pass(batch, effects);
    },
    drop(box) {
      serversByBox.delete(box);
      host.drop(box);
    },
    close: () => host.close(),
  };
}
