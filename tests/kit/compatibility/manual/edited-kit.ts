/** A copy of today's kit, in which a test adds and edits files as a page says. */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {copyKit} from '../../../../harness/tools/versions/kit-copy';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {flotillaWords, splitWords} from './command-lines';
import {runNode} from './run-node';

export class EditedKit {
  private readonly top = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-kit-')));
  readonly folder = path.join(this.top, 'kit');

  constructor() {
    copyKit(this.folder);
    fs.symlinkSync(path.join(root, 'node_modules'), this.at('node_modules'), 'junction');
  }

  /** Some spec files ask git for the kit's files while they load. */
  addToGit(): void {
    execFileSync('git', ['init', '--quiet'], {cwd: this.folder});
    execFileSync('git', ['add', '--intent-to-add', '.'], {cwd: this.folder});
  }

  at(file: string): string {
    return path.join(this.folder, file);
  }

  read(file: string): string {
    return fs.readFileSync(this.at(file), 'utf8');
  }

  write(file: string, text: string): void {
    writeFiles(this.folder, [[file, text]]);
  }

  /** @param replacement may use `$&` for the text that was found. */
  replace(file: string, find: string | RegExp, replacement: string): void {
    const text = this.read(file);
    const edited = text.replace(find, replacement);
    if (edited === text) throw new Error(`${file} does not contain ${String(find)}`);
    this.write(file, edited);
  }

  /** Runs a line for the kit's program, mocha or node, and returns its output. */
  type(line: string, {mustFail = false}: {readonly mustFail?: boolean} = {}): string {
    const forFlotilla = flotillaWords(line);
    const forNode = line.replace(/^(\w+=\S+ )*npx mocha/, 'node node_modules/mocha/bin/mocha.js');
    const words = forFlotilla === undefined
      ? splitWords(forNode).slice(1) : ['harness/cli/flotilla.js', ...forFlotilla];
    return runNode(words, {cwd: this.folder, mustFail});
  }

  remove(): void {
    removeFolder(this.top);
  }
}
