/**
 * An organization on GitHub, for the recipes: real git repositories, and a record of their pushes.
 *
 * Read next: fixtures/bin/gh, which answers from that record; workflow-runner.ts.
 */
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {skipBecause} from '../../skip';
import {writeFiles} from '../../runner/submission/drawn-skeleton';

export type Files = Readonly<Record<string, string>>;

interface PushOptions {
  /** The time at which GitHub receives the push. */
  readonly at: string;
  /** True if the new commit takes the place of the last one. */
  readonly isForced?: boolean;
  readonly branch?: string;
  /** False for a commit that the list of activity lacks, as a template's may. */
  readonly isListed?: boolean;
}

export interface CommitStatus {
  readonly state: string;
  readonly description: string;
}

/** Every commit claims this date, which is before all due dates. */
const FORGED_DATE = '2026-09-01T08:00:00Z';

const GIT_SETTINGS: NodeJS.ProcessEnv = {
  GIT_CONFIG_GLOBAL: '/dev/null', GIT_AUTHOR_DATE: FORGED_DATE, GIT_COMMITTER_DATE: FORGED_DATE,
  GIT_AUTHOR_NAME: 'Tester', GIT_AUTHOR_EMAIL: 'tester@school.example',
  GIT_COMMITTER_NAME: 'Tester', GIT_COMMITTER_EMAIL: 'tester@school.example',
};

export const TERM_POLICY = {
  labs: {1: {due: '2026-10-16T23:59:00Z'}, 2: {due: '2026-10-30T23:59:00Z'}},
  late: {penaltyPerDay: 0.1, of: 'earned'},
};

/** Returns these files of the reference, by their paths in a student's repository. */
export function solved(...files: readonly string[]): Files {
  return Object.fromEntries(
    files.map(file => [`skeleton/${file}`, readKitFile(`reference/${file}`)]));
}

export function runGit(folder: string, ...words: readonly string[]): string {
  const env = {...process.env, ...GIT_SETTINGS};
  return execFileSync('git', words, {cwd: folder, env, encoding: 'utf8', stdio: 'pipe'}).trim();
}

export function skipWithout(context: Mocha.Context, ...programs: readonly string[]): void {
  if (process.platform === 'win32') skipBecause(context, 'needs Bash');
  const missing = programs.find(name => spawnSync('bash', ['-c', `type ${name}`]).status !== 0);
  if (missing !== undefined) skipBecause(context, `needs ${missing}`);
}

export class MockGitHub {
  private readonly activityByName = new Map<string, object[]>();

  constructor(private readonly folder: string) {}

  /** In this environment, gh, sudo and `npm ci` are mocks. */
  get env(): NodeJS.ProcessEnv {
    const programs = [path.join(__dirname, 'fixtures/bin'), path.dirname(process.execPath)];
    return {
      ...process.env, ...GIT_SETTINGS, PATH: [...programs, process.env['PATH']].join(':'),
      MOCK_GITHUB: this.folder, MOCK_PACKAGES: path.join(root, 'node_modules'),
    };
  }

  addressOf(name: string): string {
    return path.join(this.folder, name, 'git');
  }

  create(name: string): void {
    const home = path.join(this.folder, name);
    fs.mkdirSync(home, {recursive: true});
    runGit(home, 'init', '--bare', '--initial-branch=main', 'git');
    runGit(this.addressOf(name), 'config', 'uploadpack.allowAnySHA1InWant', 'true');
    runGit(home, 'init', '--initial-branch=main', 'work');
    this.activityByName.set(name, []);
    this.record(name, null);
  }

  /** Commits the files on top of the student's work, and pushes. An empty text deletes a file. */
  push(name: string, files: Files, options: PushOptions): void {
    const {at, isForced = false, branch = 'main', isListed = true} = options;
    if (!this.activityByName.has(name)) this.create(name);
    const work = path.join(this.folder, name, 'work');
    writeFiles(work, Object.entries(files));
    for (const [file, text] of Object.entries(files)) {
      if (text === '') fs.rmSync(path.join(work, file));
    }
    runGit(work, 'add', '-A');
    runGit(work, 'commit', '--allow-empty', '-m', at, ...isForced ? ['--amend'] : []);
    const ref = `refs/heads/${branch}`;
    runGit(work, 'push', '--force', this.addressOf(name), `HEAD:${ref}`);
    const after = runGit(work, 'rev-parse', 'HEAD');
    const entry = {ref, after, timestamp: at, activity_type: isForced ? 'force_push' : 'push'};
    if (isListed) this.activityByName.get(name)!.push(entry);
    this.record(name, at);
  }

  /** Pushes the last commit's files, and a further one with a name that `git add` refuses. */
  pushInvalidName(name: string, at: string): void {
    const cwd = this.addressOf(name);
    const blob = execFileSync('git', ['hash-object', '-w', '--stdin'], {cwd, input: ''});
    const input = `${runGit(cwd, 'ls-tree', 'main')}\n100644 blob ${String(blob).trim()}\t.GIT\n`;
    const tree = execFileSync('git', ['mktree'], {cwd, input, encoding: 'utf8'}).trim();
    const after = runGit(cwd, 'commit-tree', '-m', at, tree);
    const ref = 'refs/heads/main';
    runGit(cwd, 'update-ref', ref, after);
    this.activityByName.get(name)!.push({ref, after, timestamp: at, activity_type: 'force_push'});
    this.record(name, at);
  }

  /** Deletes the commits that forced pushes have replaced. */
  collectGarbage(name: string): void {
    runGit(this.addressOf(name), 'prune', '--expire=now');
  }

  /** Returns the status of the newest commit. */
  statusOf(name: string): CommitStatus {
    const head = runGit(this.addressOf(name), 'rev-parse', 'HEAD');
    const file = path.join(this.folder, name, `status-${head}.json`);
    return JSON.parse(fs.readFileSync(file, 'utf8')) as CommitStatus;
  }

  private record(name: string, pushedAt: string | null): void {
    // Git clones a plain path with all its objects, and an address without the replaced ones.
    const facts = {
      name, clone_url: `file://${this.addressOf(name)}`, default_branch: 'main',
      pushed_at: pushedAt,
    };
    writeFiles(path.join(this.folder, name), [
      ['facts.json', JSON.stringify(facts)],
      ['activity.json', JSON.stringify(this.activityByName.get(name))],
    ]);
  }
}
