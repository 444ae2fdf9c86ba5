/**
 * A submission's program of lab 12 in its sandbox: built once, and then run in fresh processes.
 *
 * Promises: only the course's commands run, and nothing of a submission is in a command line. A
 * build writes to a scratch folder of limited size, and the grader takes ordinary files from it.
 * Read next: toolchain.ts; build-inside.js; programs/program-host.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {splitCommand} from '../../programs/command-line';
import {onThisSystem} from '../../programs/home-program';
import {variablesOfProcess} from '../../programs/languages';
import type {NamedLanguage} from '../../programs/languages';
import {ProgramHost} from '../../programs/program-host';
import type {Subject} from '../../scenario/subject';
import {capture} from './captured';
import type {Surroundings} from './confinement';
import {BUILDER, BUILT_LIMIT, PROGRAM, PROGRAM_BUILD_DEADLINE_MS} from './limits';
import type {Stage} from './stage';
import {findCommand, toolchainOf} from './toolchain';
import type {Toolchain} from './toolchain';

const INSIDE = '/program';
const SCRATCH_MB = {build: 512, run: 4} as const;
const ANSWER_MS = 20_000;
const BUILT_FILES_MAX = 2_000;
const BUILT_NAME = /^(?!.*(?:^|\/)\.\.?(?:\/|$))[^/\\:\0]+(?:\/[^/\\:\0]+)*$/;

/** The reason why no test can run. */
export interface NotBuilt {
  readonly reason: string;
  readonly output: string;
  readonly isByLimit: boolean;
}

interface BuiltFile {
  readonly name: string;
  readonly isExecutable: boolean;
  readonly base64: string;
}

export class ProgramStage {
  readonly subject: Subject;
  private readonly toolchain: Toolchain;
  private readonly sources: string;
  private readonly folder: string;
  private processCount = 0;

  /** @param labFolder within the skeleton: 'own-raft'. */
  constructor(
    private readonly stage: Stage, labFolder: string, private readonly language: NamedLanguage,
  ) {
    const {mounts, hasUsers} = stage.equipment.confinement;
    this.toolchain = toolchainOf(language, !mounts && !hasUsers);
    this.sources = path.join(stage.subject.folder, labFolder);
    this.folder = language.build === undefined ? this.sources : path.join(stage.folder, 'built');
    const words = onThisSystem(splitCommand(language.run, `"run" of ${language.name}`));
    const shownFolder = `skeleton/${labFolder}`;
    this.subject =
      {...stage.subject, program: {command: language.run, words, folder: this.folder, shownFolder}};
  }

  /** Undefined if the program is ready to run. @throws Error if this machine lacks a tool. */
  async build(): Promise<NotBuilt | undefined> {
    const {stage, language: {build, name}, sources} = this;
    if (build === undefined) return undefined;
    const [first, ...rest] = onThisSystem(splitCommand(build, `"build" of ${name}`));
    const tool = findCommand(first, this.toolchain);
    const files = Object.fromEntries(fs.readdirSync(sources)
      .filter(file => !/\.ts(?:\.error)?$/.test(file))
      .map(file => [file, fs.readFileSync(path.join(sources, file), 'utf8')]));
    const {child, tookTooMuch} = stage.start({
      executable: stage.equipment.node, limits: BUILDER, mounts: this.toolchain.mounts,
      arguments: ['-e', fs.readFileSync(path.join(__dirname, 'build-inside.js'), 'utf8')],
      surroundings: this.surroundings(tool, SCRATCH_MB.build),
    });
    const {output, stopped} = await capture(child, JSON.stringify({words: [tool, ...rest], files}),
      {deadlineMs: PROGRAM_BUILD_DEADLINE_MS, characters: BUILT_LIMIT});
    const limit = tookTooMuch() ? 'took more memory than it may' : stopped;
    if (limit !== undefined) return {reason: `"${build}" ${limit}`, output: '', isByLimit: true};
    return this.takeBuilt(output);
  }

  newHost({deadlineMs = ANSWER_MS}: {readonly deadlineMs?: number} = {}): ProgramHost {
    const [first, ...rest] = this.subject.program!.words;
    const isBuilt = !path.isAbsolute(first) && /[/\\]/.test(first);
    const outside = isBuilt ? path.join(this.folder, first) : findCommand(first, this.toolchain);
    const inside = isBuilt ? path.posix.join(INSIDE, first) : outside;
    const around = this.surroundings(isBuilt ? inside : outside, SCRATCH_MB.run);
    const started = this.stage.start({
      executable: {outside, inside}, arguments: rest, limits: PROGRAM,
      mounts: [...this.toolchain.mounts, {outside: this.folder, inside: INSIDE}],
      surroundings: {
        ...around, folder: {outside: this.folder, inside: INSIDE},
        variables: {...variablesOfProcess(++this.processCount), ...around.variables},
      },
    }, ['pipe', 'pipe', 'pipe']);
    const said = `took more than ${PROGRAM.memoryMb} MB of memory`;
    const tooMuch = {said, cause: 'memory'} as const;
    return new ProgramHost(
      {...started, endedByLimit: () => (started.tookTooMuch() ? tooMuch : undefined)},
      {startMs: 3 * deadlineMs, answerMs: deadlineMs});
  }

  private surroundings(executable: string, scratchMb: number): Surroundings {
    const {hidden, variables} = this.toolchain;
    const self = executable.startsWith(`${INSIDE}/`) ? executable : fs.realpathSync(executable);
    return {self, hidden, variables, scratchMb};
  }

  /** A build may run a submission's own code, so its report is checked like any answer. */
  private takeBuilt(report: string): NotBuilt | undefined {
    const {ending, output, built} = parsed(report);
    const notBuilt = (what: string): NotBuilt => ({
      reason: `"${this.language.build}" ${what}`, isByLimit: !String(ending).startsWith('exit'),
      output: typeof output === 'string' ? output : '',
    });
    if (typeof ending === 'string') return notBuilt(`ended with ${ending}`);
    if (!Array.isArray(built) || built.length > BUILT_FILES_MAX || !built.every(isBuiltFile)) {
      return notBuilt('left no files that the grader can take');
    }
    try {
      for (const {name, isExecutable, base64} of built) {
        const file = path.join(this.folder, name);
        fs.mkdirSync(path.dirname(file), {recursive: true});
        fs.writeFileSync(file, Buffer.from(base64, 'base64'), {mode: isExecutable ? 0o755 : 0o644});
      }
    } catch (error) {
      const {code = ''} = error as NodeJS.ErrnoException;
      if (!['EEXIST', 'EISDIR', 'ENOTDIR', 'ENAMETOOLONG'].includes(code)) throw error;
      return notBuilt('left no files that the grader can take');
    }
    return undefined;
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
