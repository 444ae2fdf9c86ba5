/**
 * Sets up a row of the table: its folders, its copy of the kit, and the user who runs commands.
 *
 * Read next: main-job.ts.
 */
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {isRoot} from '../../../harness/grade/sandbox/place';
import {copyKit} from '../../../harness/tools/versions/kit-copy';
import type {FolderName, Surroundings} from './table';

const NOBODY = 65534;
const IS_WINDOWS = process.platform === 'win32';
const FINDER_FILES = ['.DS_Store', '._log.ts'];
const ONE_DRIVE = 'tests/kit/surroundings/one-drive.js';
const UNSHARE_WORDS = [
  '--pid', '--net', '--fork', '--kill-child', '--mount-proc',
  'sh', '-c', 'mount -t tmpfs -o mode=755 none /run && exec "$@"', 'sh',
];

export function canUnshare(): boolean {
  return spawnSync('unshare', [...UNSHARE_WORDS, 'true']).status === 0;
}

/** Node.js and the packages, where a plain user can reach them. */
export interface Tools {
  readonly node: string;
  readonly packages: string;
}

/** Root's own may lie in a private folder, so they are linked or copied into `folder`. */
export function shareTools(folder: string): Tools {
  const packages = fs.realpathSync(path.join(root, 'node_modules'));
  if (!isRoot()) return {node: process.execPath, packages};
  const shared = {node: path.join(folder, 'node'), packages: path.join(folder, 'node_modules')};
  linkOrCopy(fs.realpathSync(process.execPath), shared.node);
  linkFolder(packages, shared.packages);
  return shared;
}

/** All users may write into the new folders, because the kit keeps its cache there. */
function linkFolder(from: string, to: string): void {
  fs.mkdirSync(to);
  fs.chmodSync(to, 0o777);
  for (const entry of fs.readdirSync(from, {withFileTypes: true})) {
    const [source, target] = [path.join(from, entry.name), path.join(to, entry.name)];
    try {
      if (entry.isDirectory()) linkFolder(source, target);
      else if (entry.isFile()) linkOrCopy(source, target);
    } catch (error) {
      // Other tests write to the cache meanwhile.
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
    }
  }
}

function linkOrCopy(from: string, to: string): void {
  try {
    fs.linkSync(from, to);
  } catch {
    fs.copyFileSync(from, to);
  }
}

export class Machine {
  readonly folders: Readonly<Record<FolderName, string>>;

  /** @param top an empty folder that all users can reach. */
  constructor(
    private readonly top: string, readonly surroundings: Surroundings,
    private readonly tools: Tools,
  ) {
    this.folders = {
      temporary: this.makeFolder('temporary'), home: this.makeFolder('home'),
      kit: this.makeFolder('kit'), course: this.makeFolder('course'),
    };
    copyKit(fs.realpathSync(this.folders.kit));
    this.install(this.folders.kit);
  }

  /** Stands for `npm ci` in a copy of the kit. */
  install(folder: string): void {
    fs.symlinkSync(this.tools.packages, path.join(folder, 'node_modules'), 'junction');
  }

  /** Runs `flotilla` of the kit or of a students' copy, and returns all that it printed. */
  run(copy: string, words: readonly string[], {exitCode = 0} = {}): string {
    const {umask, variables, isFirstProcess = false, isInOneDrive = false} = this.surroundings;
    this.prepareFolders();
    const command = [this.tools.node, path.join(copy, 'harness/cli/flotilla.js'), ...words];
    if (isInOneDrive) command.splice(1, 0, '--require', path.join(this.folders.kit, ONE_DRIVE));
    if (isFirstProcess) command.unshift('unshare', ...UNSHARE_WORDS);
    const [program = '', ...rest] = umask === undefined || IS_WINDOWS ? command
      : ['sh', '-c', `umask ${umask} && exec "$@"`, 'sh', ...command];
    const {home, temporary} = this.folders;
    const {FLOTILLA_CACHE: _cache, NODE_OPTIONS: _options, ...inherited} = process.env;
    const {status, stdout, stderr} = spawnSync(program, rest, {
      cwd: copy, encoding: 'utf8', ...this.changesUser ? {uid: NOBODY, gid: NOBODY} : {},
      env: {
        ...inherited, HOME: home, USERPROFILE: home, TMPDIR: temporary + path.sep, TEMP: temporary,
        NO_COLOR: '1', ...variables,
      },
    });
    if (status === exitCode) return stdout + stderr;
    throw new Error(`flotilla ${words.join(' ')} ended with ${status}:\n${stdout}${stderr}`);
  }

  private get changesUser(): boolean {
    return this.surroundings.isPlainUser === true && isRoot();
  }

  private makeFolder(name: FolderName): string {
    const {linked = [], nameEnding = ''} = this.surroundings;
    const named = path.join(this.top, name + nameEnding);
    if (!linked.includes(name)) {
      fs.mkdirSync(named);
      return named;
    }
    // The target lies deeper, so that a path with '..' would lead elsewhere.
    const target = path.join(this.top, 'private', name + nameEnding);
    fs.mkdirSync(target, {recursive: true});
    fs.symlinkSync(target, named, 'junction');
    return named;
  }

  private prepareFolders(): void {
    const {home, kit, course} = this.folders;
    if (this.surroundings.hasFinderFiles === true) [home, kit, course].forEach(addFinderFiles);
    if (this.changesUser) execFileSync('chown', ['-hR', `${NOBODY}:${NOBODY}`, this.top]);
  }
}

function addFinderFiles(folder: string): void {
  for (const entry of fs.readdirSync(folder, {withFileTypes: true})) {
    if (entry.isDirectory() && entry.name !== '.git') addFinderFiles(path.join(folder, entry.name));
  }
  for (const name of FINDER_FILES) fs.writeFileSync(path.join(folder, name), '\0\0\0\x01Bud1');
}
