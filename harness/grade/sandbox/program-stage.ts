/**
 * A submission's program of lab 12 in its sandbox: built once, and then run in fresh processes.
 *
 * Promises: only the course's commands run, and a submission chooses none of their words. A
 * build writes to a scratch folder of limited size, and the grader takes ordinary files from it.
 * Each process has a fresh folder to write in. Only a sample's build fills the compiler's cache.
 * Read next: toolchain.ts; build-inside.js; scenario/programs/program-host.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {ProgramDied} from '../../host/box';
import {root} from '../../host/register.js';
import {splitCommand} from '../../scenario/programs/command-line';
import type {Words} from '../../scenario/programs/command-line';
import {QUICK_JAVAC, isJavaTool} from '../../scenario/programs/java-tools';
import {onThisSystem} from '../../scenario/programs/python-command';
import {
  BUILD_MINUTES, KIT_FOLDER, throwIfBuilderPanicked, variablesOfProcess,
} from '../../scenario/programs/languages';
import type {NamedLanguage} from '../../scenario/programs/languages';
import {ProgramHost} from '../../scenario/programs/program-host';
import {versionCommand} from '../../scenario/programs/versions';
import type {Subject} from '../../scenario/subject';
import {copyFolder} from '../../system/copy-folder';
import {readFolder} from '../../system/folder-entries';
import {decodeSavedText} from '../../system/saved-text';
import {WrongUse} from '../../system/wrong-use';
import type {SandboxReport} from '../model/grade';
import {NEEDS_BETTER_SANDBOX} from '../model/sandbox-identity';
import {capture} from './captured';
import {FailedStart} from './failed-start';
import type {Mount, Surroundings} from './confinement';
import {BUILDER, BUILT_LIMIT, FIRST_BUILD_MINUTES, PROGRAM, PROGRAM_FOLDER_MB} from './limits';
import {makeReadable} from './place';
import {sharedFolder, undamagedName} from './shared-folder';
import type {Stage} from './stage';
import {findCommand, toolchainOf} from './toolchain';
import type {Toolchain} from './toolchain';

const INSIDE = '/program';
const CACHE_INSIDE = '/cache';
const ANSWER_MS = 20_000;
const BUILT_FILES_MAX = 2_000;
const BUILT_NAME = /^(?!.*(?:^|\/)\.\.?(?:\/|$))[^/\\:\0]+(?:\/[^/\\:\0]+)*$/;

/** The reason why no test can run. */
export interface NotBuilt {
  readonly reason: string;
  readonly output: string;
}

interface ToolRun {
  /** Set if the tool failed. */
  readonly reason?: string;
  readonly output: string;
  readonly hasStarted?: boolean;
  readonly built?: unknown;
}

interface BuiltFile {
  readonly name: string;
  readonly isExecutable: boolean;
  readonly base64: string;
}

/** A program in another language may not run in this sandbox. */
export class ProgramForbidden extends WrongUse {
  readonly slipCode = {kind: 'needs better sandbox'} as const;

  constructor() {
    super(NEEDS_BETTER_SANDBOX);
  }
}

export class ProgramStage {
  readonly subject: Subject;
  private readonly toolchain: Toolchain;
  private readonly sources: string;
  private readonly folder: string;
  private processCount = 0;

  /**
   * @param labFolder within the skeleton: 'own-raft'.
   * @param report must say "not secure" if the stage has a wall, because programs run outside it.
   * @throws ProgramForbidden
   */
  constructor(
    private readonly stage: Stage, labFolder: string, private readonly language: NamedLanguage,
    report?: SandboxReport,
  ) {
    const hasWall = stage.equipment.wall !== undefined;
    if (hasWall && report?.isSecure !== false) throw new ProgramForbidden();
    const {mounts, hasUsers} = stage.equipment.confinement;
    this.toolchain = toolchainOf(language, !mounts && !hasUsers);
    this.sources = path.join(stage.subject.folder, labFolder);
    this.folder = language.build === undefined ? this.sources : path.join(stage.folder, 'built');
    const words = onThisSystem(splitCommand(language.run, `"run" of ${language.name}`));
    const shownFolder = `skeleton/${labFolder}`;
    const program = {command: language.run, words, folder: this.folder, shownFolder};
    this.subject = {...stage.subject, program: {...program, language: language.name}};
  }

  /** Undefined if the program is ready to run. @throws Error if this machine lacks a tool. */
  async build(emptyCache?: string): Promise<NotBuilt | undefined> {
    const {build, name, kitFolder} = this.language;
    if (build === undefined) return undefined;
    const files = readSources(this.sources);
    if (kitFolder) Object.assign(files, readSources(path.join(root, kitFolder), KIT_FOLDER));
    const outside = emptyCache ?? this.cacheFolder();
    const cache = {outside, inside: CACHE_INSIDE, isWritable: emptyCache !== undefined};
    const {reason, output, built} = await this.runTool(
      splitCommand(build, `"build" of ${name}`), files, fs.existsSync(outside) ? cache : undefined);
    if (kitFolder) throwIfBuilderPanicked(output);
    if (reason !== undefined) return {reason, output};
    if (this.takeBuilt(built)) return undefined;
    return {reason: `"${build}" left no files that the grader can take`, output};
  }

  /** Builds a trusted program. A machine's first build leaves its cache to all later ones. */
  async buildSample(): Promise<NotBuilt | undefined> {
    if (this.language.build === undefined) return undefined;
    const kept = this.cacheFolder();
    const filled = this.writableFolder('cache');
    const notBuilt = await this.build(fs.existsSync(kept) ? undefined : filled);
    if (notBuilt !== undefined) return notBuilt;
    fs.mkdirSync(path.dirname(kept), {recursive: true});
    sharedFolder(kept, empty => copyFolder(filled, empty));
    return undefined;
  }

  async runTool(words: Words, files: Record<string, string> = {}, cache?: Mount): Promise<ToolRun> {
    const {stage, toolchain} = this;
    const [first, ...rest] = onThisSystem(words);
    const tool = findCommand(first, toolchain);
    const {child, tookTooMuch, stderr} = stage.start({
      // The system's /bin is mounted, and may have no Node.js or another one.
      executable: {...stage.equipment.node, inside: '/node'}, limits: BUILDER,
      mounts: toolchain.mounts.concat(cache ?? []), surroundings: this.surroundings(tool),
      arguments: ['-e', fs.readFileSync(path.join(__dirname, 'build-inside.js'), 'utf8')],
    });
    const fillsCache = cache?.isWritable === true;
    const options = isJavaTool(first, 'javac') ? [QUICK_JAVAC] : [];
    const order = JSON.stringify({
      words: [tool, ...options, ...rest], files, fillsCache,
      cache: cache && stage.inside(cache.outside, cache.inside, ''),
    });
    const deadlineMs = (fillsCache ? FIRST_BUILD_MINUTES : BUILD_MINUTES) * 60_000;
    const captured = await capture(child, order, {deadlineMs, characters: BUILT_LIMIT});
    const command = `${fillsCache ? 'the first build with ' : ''}"${words.join(' ')}"`;
    const limit = tookTooMuch() ? 'took more memory than it may' : captured.stopped;
    if (limit !== undefined) return {reason: `${command} ${limit}`, output: ''};
    if (captured.output === '') throw new FailedStart(`${command} did not run`, await stderr);
    const {ending, output, built} = parsed(captured.output);
    if (typeof output !== 'string') return {reason: `${command} gave no result`, output: ''};
    if (ending === 'ENOENT' || ending === 'EACCES') {
      return {reason: `${command} needs ${fs.realpathSync(tool)}, which is out of reach`, output};
    }
    if (typeof ending !== 'string') return {output, built};
    const hasStarted = /^exit code \d\d?$/.test(ending);
    return {reason: `${command} ended with ${ending}`, output, hasStarted};
  }

  async whyNoGreeting(patience?: {readonly deadlineMs?: number}): Promise<NotBuilt | undefined> {
    const host = this.newHost(patience);
    try {
      await host.greeted;
      return undefined;
    } catch (error) {
      if (!(error instanceof ProgramDied)) throw error;
      const reason = `"${this.language.run}" ${error.message}`;
      const frames = error.stackOfProgram.map(frame => ` at ${frame}`);
      return {reason, output: [...error.errorLines, ...frames].join('\n')};
    } finally {
      await host.close();
    }
  }

  newHost({deadlineMs = ANSWER_MS}: {readonly deadlineMs?: number} = {}): ProgramHost {
    const [first, ...rest] = this.subject.program!.words;
    const isBuilt = !path.isAbsolute(first) && /[/\\]/.test(first);
    const outside = isBuilt ? path.join(this.folder, first) : findCommand(first, this.toolchain);
    const inside = isBuilt ? path.posix.join(INSIDE, first) : outside;
    const around = this.surroundings(isBuilt ? inside : outside);
    const copied = this.stage.equipment.confinement.mounts ? undefined : this.folder;
    const ownFolder = this.writableFolder(`process-${++this.processCount}`, copied);
    const files = fs.readdirSync(this.folder)
      .map(name => ({outside: path.join(this.folder, name), inside: `${INSIDE}/${name}`}));
    const started = this.stage.start({
      executable: {outside, inside}, arguments: rest, limits: PROGRAM,
      mounts: [...this.toolchain.mounts, ...files],
      surroundings: {
        ...around, folder: {outside: ownFolder, inside: INSIDE},
        variables: {...variablesOfProcess(this.processCount), ...around.variables},
      },
    });
    // Deeper files wait for the submission's end, when nothing can swap a folder for a link.
    started.gone.then(() => removeTopFiles(ownFolder)).catch(() => undefined);
    const said = `took more than ${PROGRAM.memoryMb} MB for memory and files`;
    const tooMuch = {said, cause: 'memory'} as const;
    return new ProgramHost(
      {...started, endedByLimit: () => (started.tookTooMuch() ? tooMuch : undefined)},
      {startMs: 3 * deadlineMs, answerMs: deadlineMs},
      {mayBlameKit: this.language.kitFolder !== undefined});
  }

  private writableFolder(name: string, copied?: string): string {
    const folder = this.stage.equipment.place.makeFolder(name);
    if (copied !== undefined) copyFolder(copied, folder);
    makeReadable(folder);
    fs.chmodSync(folder, 0o777);
    return folder;
  }

  private cacheFolder(): string {
    const [tool] = onThisSystem(versionCommand(this.language));
    const {size} = fs.statSync(findCommand(tool, this.toolchain));
    const digest = crypto.hash('sha1', JSON.stringify([this.language, size]));
    const parent = process.env['FLOTILLA_BUILD_CACHE'] ?? this.stage.equipment.place.shared;
    return undamagedName(path.resolve(parent, `build-${digest}`));
  }

  private surroundings(executable: string): Surroundings {
    const {hidden, variables} = this.toolchain;
    const self = executable.startsWith(`${INSIDE}/`) ? executable : fs.realpathSync(executable);
    return {self, hidden, variables, scratchMb: PROGRAM_FOLDER_MB};
  }

  /** A build may run a submission's own code, so its report is checked like any answer. */
  private takeBuilt(built: unknown): boolean {
    if (!Array.isArray(built) || built.length > BUILT_FILES_MAX || !built.every(isBuiltFile)) {
      return false;
    }
    fs.mkdirSync(this.folder, {recursive: true});
    try {
      for (const {name, isExecutable, base64} of built) {
        const file = path.join(this.folder, name);
        fs.mkdirSync(path.dirname(file), {recursive: true});
        fs.writeFileSync(file, Buffer.from(base64, 'base64'), {mode: isExecutable ? 0o755 : 0o644});
      }
    } catch (error) {
      const {code = ''} = error as NodeJS.ErrnoException;
      if (!['EEXIST', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'].includes(code)) throw error;
      return false;
    }
    return true;
  }
}

/**
 * Reads all files below a folder, except TypeScript. A byte order mark is dropped, as in a build at
 * home, because javac refuses it.
 */
export function readSources(folder: string, prefix = ''): Record<string, string> {
  const texts: Record<string, string> = {};
  for (const name of fs.readdirSync(folder, {recursive: true, encoding: 'utf8'})) {
    const file = path.join(folder, name);
    if (/\.ts(?:\.error)?$/.test(name) || !fs.statSync(file).isFile()) continue;
    texts[path.join(prefix, name)] = decodeSavedText(fs.readFileSync(file));
  }
  return texts;
}

function removeTopFiles(folder: string): void {
  for (const entry of readFolder(folder)) {
    if (entry.isFile()) fs.unlinkSync(path.join(folder, entry.name));
  }
}

function parsed(report: string): Readonly<Record<string, unknown>> {
  try {
    return Object(JSON.parse(report)) as Readonly<Record<string, unknown>>;
  } catch {
    return {};
  }
}

function isBuiltFile(value: unknown): value is BuiltFile {
  const {name, base64} = Object(value) as Partial<Record<keyof BuiltFile, unknown>>;
  return typeof name === 'string' && BUILT_NAME.test(name) && typeof base64 === 'string';
}
