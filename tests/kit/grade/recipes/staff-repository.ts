/** An instructor's private repository with the kit, beside a mock of GitHub and its runner. */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {sandboxReport} from '../../../../harness/gradebook/grading/sandbox-tier';
import type {Grade} from '../../../../harness/grade/model/grade';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {copyKit} from '../../../../harness/tools/versions/kit-copy';
import {skipBecause} from '../../skip';
import {writeFiles} from '../../runner/submission/drawn-skeleton';
import {shortGrading} from '../../gradebook/grading/short-grading';
import {MockGitHub, runGit, skipWithout} from './mock-github';
import type {Workflow} from './workflow-file';
import {WorkflowRunner} from './workflow-runner';

/** The recipes are graded on one test of lab 1 and one of lab 2. */
export const TWO_TESTS = shortGrading('append', 'asynchronous');

/** The workflows grade nothing without a secure sandbox. */
export async function skipUnlessLikeRunner(context: Mocha.Context): Promise<void> {
  skipWithout(context, 'jq', 'unzip');
  const {isSecure} = await sandboxReport({require: false});
  if (!isSecure) skipBecause(context, 'needs a secure sandbox');
}

export class StaffRepository {
  readonly top = makeTemporaryFolder('flotilla-recipes-');
  readonly folder = path.join(this.top, 'kit');
  readonly github = new MockGitHub(path.join(this.top, 'github'));

  constructor() {
    copyKit(this.folder);
    removeFolder(this.at('tests/kit/compatibility'));
    runGit(this.folder, 'init');
    // Git would otherwise compress the whole kit, and each job would expand it again.
    runGit(this.folder, 'config', 'core.compression', '0');
    fs.symlinkSync(path.join(root, 'node_modules'), this.at('node_modules'));
    // The kit's .gitignore names a folder, and this is a link.
    this.write('.git/info/exclude', '/node_modules\n');
  }

  at(file: string): string {
    return path.join(this.folder, file);
  }

  write(file: string, text: string | Buffer): void {
    writeFiles(this.folder, [[file, text]]);
  }

  readGrade(results: string, name: string): Grade {
    return JSON.parse(fs.readFileSync(this.at(`${results}/${name}.json`), 'utf8')) as Grade;
  }

  commit(): void {
    runGit(this.folder, 'add', '-A');
    runGit(this.folder, 'commit', '-m', 'Work');
  }

  /** Runs a line in the kit's folder, and returns its output. @throws Error if it fails. */
  type(line: string): string {
    const {status, stdout, stderr} = spawnSync('bash', ['-e', '-c', line], {
      cwd: this.folder, encoding: 'utf8', env: {...this.github.env, ...TWO_TESTS, GH_TOKEN: 'READ'},
    });
    if (status !== 0) throw new Error(`${line} exited with ${status}:\n${stdout}${stderr}`);
    return stdout;
  }

  runnerFor(workflow: Workflow, env: NodeJS.ProcessEnv = {}): WorkflowRunner {
    return new WorkflowRunner(workflow, {
      repository: this.folder, folder: path.join(this.top, 'runner'),
      env: {...this.github.env, ...TWO_TESTS, ...env},
    });
  }

  remove(): void {
    removeFolder(this.top);
  }
}
