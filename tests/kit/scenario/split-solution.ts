/**
 * A copy of the reference whose author has moved code to files of their own.
 *
 * Read next: added-files.long.spec.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {Subject} from '../../../harness/scenario/subject';
import {copyOf, edit} from '../cli/run-flotilla';

const HELPERS = `export function majorityIndex(replicated: number[]): number {
  replicated.sort((a, b) => b - a);
  return replicated[Math.ceil((replicated.length + 1) / 2) - 1] ?? 0;
}
`;
/** These files of labs only pass on the exports of an added file. */
const MOVED_FILES = {
  'election': 'voting', 'paxos/paxos': 'paxos/rules', 'states/traffic-light': 'states/lights',
};

export class SplitSolution {
  private copy: ReturnType<typeof copyOf> | undefined;
  private readonly formerTextsByFile = new Map<string, string>();

  get folder(): string {
    return this.copy!.path;
  }

  write(): void {
    this.copy = copyOf('reference');
    const {folder} = this;
    fs.writeFileSync(path.join(folder, 'helpers.ts'), HELPERS);
    edit(folder, 'commit.ts', '  replicated.sort((a, b) => b - a);\n', '');
    edit(folder, 'commit.ts', 'replicated[Math.floor(servers.length / 2)] ?? 0',
      'majorityIndex(replicated)');
    edit(folder, 'commit.ts', '\'#raft\';',
      '\'#raft\';\nimport {majorityIndex} from \'#solution/helpers\';');
    for (const [given, added] of Object.entries(MOVED_FILES)) {
      fs.renameSync(path.join(folder, `${given}.ts`), path.join(folder, `${added}.ts`));
      fs.writeFileSync(path.join(folder, `${given}.ts`), `export * from '#solution/${added}';\n`);
    }
  }

  /** Each call gives a new subject, because the kit remembers a subject's files. */
  subject(): Subject {
    return {name: 'mine', folder: this.folder};
  }

  /** Puts code at the start of a function's body. */
  insert(file: string, functionName: string, code: string): void {
    this.change(file, text => {
      const position = text.indexOf('{\n', text.indexOf(`function ${functionName}(`)) + 1;
      return text.slice(0, position) + code + text.slice(position);
    });
  }

  replace(file: string, find: string, replacement: string): void {
    this.change(file, text => text.replace(find, replacement));
  }

  undoEdits(): void {
    for (const [file, text] of this.formerTextsByFile) fs.writeFileSync(file, text);
    this.formerTextsByFile.clear();
  }

  remove(): void {
    this.copy?.clean();
  }

  private change(name: string, change: (text: string) => string): void {
    const file = path.join(this.folder, name);
    const text = fs.readFileSync(file, 'utf8');
    if (!this.formerTextsByFile.has(file)) this.formerTextsByFile.set(file, text);
    fs.writeFileSync(file, change(text));
  }
}
