/**
 * Turns a few lines of JavaScript into what "Fix first" knows of a student's file.
 *
 * Read next: ranking/ranking.spec.ts.
 */
import vm from 'node:vm';
import {ParsedFile} from '../../../../harness/feedback/diagnosis/code/parsed-file';
import {instrument} from '../../../../harness/host/instrumenter/insertion';
import {MARKS, Reach, checkWhatRan} from '../../../../harness/host/reach';
import type {Evidence} from '../../../../harness/feedback/diagnosis/ranking/evidence';
import {functionsOf} from '../../../../harness/feedback/diagnosis/ranking/functions';
import type {FailureParts} from '../../../../harness/world/lab-failure';

export interface FailureSetting {
  /** The lines of the functions that the failure holds responsible. */
  readonly named?: readonly number[];
  readonly parts?: Partial<FailureParts>;
  readonly isOfEarlierLab?: boolean;
  readonly history?: Evidence['history'];
}

function compiled(lines: readonly string[]): string {
  const mappings = lines.map((_, n) => (n === 0 ? 'AAAA' : 'AACA')).join(';');
  const map = btoa(JSON.stringify({version: 3, sources: ['a.ts'], names: [], mappings}));
  return `${lines.join('\n').replaceAll('private ', '')}\n` +
    `//# sourceMappingURL=data:application/json;base64,${map}`;
}

/** Runs `answer(1)` as a test that fails and `answer(0)` as one that passes. */
export function evidenceAgainst(
  lines: readonly string[],
  {named = [1], parts, isOfEarlierLab = false, history}: FailureSetting = {},
): Evidence {
  const reach = new Reach();
  const context = vm.createContext({[MARKS]: reach.marks, disk: {sync: () => undefined}});
  const code = compiled(lines);
  vm.runInContext(instrument(code, reach.marksFor('a.ts', code)), context);
  const [failed, passed] = [1, 0].map(given => {
    reach.nextInput();
    vm.runInContext(`answer(${given})`, context);
    return checkWhatRan(JSON.stringify(reach.take()), []);
  });
  const ran = new Set(failed!.ran);
  const responsible = named.map(line => `a.ts:${line}`);
  return {
    functions: functionsOf(failed!.statements), passing: [new Set(passed!.ran)], otherFailing: [],
    failing: [{ran, ranLast: ran, parts: {kind: 'contract', claim: '', responsible, ...parts}}],
    isOfLab: () => !isOfEarlierLab, history,
  };
}

export function withParsedFile<T>(lines: readonly string[], use: (file: ParsedFile) => T): T {
  return use(new ParsedFile('a.ts', compiled(lines)));
}
