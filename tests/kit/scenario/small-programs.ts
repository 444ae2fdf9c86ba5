/**
 * Turns a few lines of JavaScript into what "Fix first" knows of a student's file.
 *
 * The word `private` is only in the written file, as it is after compiling.
 * Read next: ranking.spec.ts; conclusion.spec.ts; loose-ends.spec.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import vm from 'node:vm';
import {ParsedFile} from '../../../harness/host/edits/parsed-file';
import {instrument} from '../../../harness/host/instrumenter/insertion';
import {MARKS, Reach, checkWhatRan} from '../../../harness/host/reach';
import type {Evidence, TypeErrorPlace} from '../../../harness/scenario/blame/evidence';
import {functionsOf} from '../../../harness/scenario/blame/functions';
import type {RuleId} from '../../../harness/world/lab-failure';

export interface FailureSetting {
  readonly rule?: RuleId | undefined;
  /** The functions that the failure's cause names. */
  readonly origins?: readonly string[] | undefined;
  readonly hint?: string;
  readonly stack?: readonly string[];
  readonly typeErrors?: readonly TypeErrorPlace[] | undefined;
  /** The number of tests that fail in this way. */
  readonly failures?: number;
  /** Whether an empty function may be the placeholder of a later step. */
  readonly hasStubs?: boolean;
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
  {
    rule = 'few-effects', origins = [], hint = '', stack = [], typeErrors = [], failures = 1,
    hasStubs = false,
  }: FailureSetting,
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
  return {
    functions: functionsOf(failed!.statements, {hasStubs}), passing: [new Set(passed!.ran)],
    failing: Array.from({length: failures}, () => ({
      ran: new Set(failed!.ran), ranLast: new Set(), group: '', tasks: ['answer'],
      parts: {
        kind: 'contract', claim: '', rule, hint, stack, origin: {functions: origins, text: ''},
      },
    })),
    isOfLab: () => true, isOfPart: () => true, typeErrors,
  };
}

export function withParsedFile<T>(lines: readonly string[], use: (file: ParsedFile) => T): T {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-parsed-'));
  try {
    const written = path.join(folder, 'a.ts');
    fs.writeFileSync(written, lines.join('\r\n'));
    return use(new ParsedFile(written, compiled(lines)));
  } finally {
    fs.rmSync(folder, {recursive: true});
  }
}
