/**
 * Versions of the reference that print, and the reports of tests on them.
 *
 * Read next: lost-prints.long.spec.ts.
 */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {InProcessHost} from '../../../../harness/host/in-process-host';
import {root} from '../../../../harness/host/register.js';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import type {LabReportOptions} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {ScenarioDefinition} from '../../../../harness/scenario/definition';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {registry} from '../../../../harness/scenario/registry';
import {resultOf} from '../../../../harness/scenario/results';
import {findSubject} from '../../../../harness/scenario/subject';
import type {Subject} from '../../../../harness/scenario/subject';
import {removeFolder} from '../../../../harness/system/remove-folder.js';

export interface Insertion {
  readonly file: string;
  /** The code goes into the first block that opens after this text, or else to the file's end. */
  readonly after?: string;
  readonly code: string;
}

export class PrintingCode {
  private readonly insertionsByFile = new Map<string, Insertion>();
  private folder = '';

  /** Call this while the tests are declared. The subject works once `write` has run. */
  add(insertion: Insertion): () => Subject {
    const name = `version-${this.insertionsByFile.size}.ts`;
    this.insertionsByFile.set(name, insertion);
    return () =>
      ({...findSubject('reference'), overlay: {[insertion.file]: path.join(this.folder, name)}});
  }

  /** The versions share a folder, so that one run of the compiler serves them all. */
  write(): void {
    this.folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-prints-'));
    for (const [name, insertion] of this.insertionsByFile) {
      fs.writeFileSync(path.join(this.folder, name), withInsertion(insertion));
    }
  }

  remove(): void {
    removeFolder(this.folder);
  }
}

function withInsertion({file, after, code}: Insertion): string {
  const text = fs.readFileSync(path.join(root, 'reference', file), 'utf8');
  if (after === undefined) return `${text}\n${code}\n`;
  if (!text.includes(after)) throw new Error(`${file} has no "${after}"`);
  const position = text.indexOf('{\n', text.indexOf(after)) + 1;
  return text.slice(0, position) + code + text.slice(position);
}

export function findTest(lab: string, name: string): ScenarioDefinition {
  return registry.find(findLab(lab), name);
}

export async function runPrinting(
  test: ScenarioDefinition, subject: Subject, seeds = test.seeds.slice(0, 1),
): Promise<ScenarioResult> {
  const host = new InProcessHost();
  return resultOf(test, {subject, host, seeds, explain: false, keepsPrints: true})
    .finally(() => host.close());
}

export function reportOf(
  results: readonly ScenarioResult[], options: Partial<LabReportOptions> = {},
): string {
  let text = '';
  const write = (more: string): void => { text += more; };
  const report = new LabReport({...PLAIN, brief: true, write, ...options});
  for (const result of results) report.result(result);
  report.end();
  return text;
}

/** Returns the block about prints. A failure's steps may quote some of them too. */
export function printedBlock(result: ScenarioResult): string {
  return /^Your code printed.*:\n[^]*?\n(?=\n)/m.exec(reportOf([result]))?.[0] ?? '';
}
