/**
 * One submission in its sandbox: its files beside the kit's half, and the processes that run them.
 *
 * Promises: the trusted side alone writes here; what runs here changes nothing. A process sees the
 * kit at /kit and the submission at /kit/skeleton, whoever's it is, where files can be mounted.
 * Nothing of a submission is in a command line or an environment, except paths to mount.
 * Read next: compile.ts; sandbox.ts, which opens stages.
 */
import fs from 'node:fs';
import path from 'node:path';
import type {ModuleSource} from '../../host/box';
import {flagsOfGuest} from '../../host/process/guest-flags';
import {HEAP_MB, ProcessHost} from '../../host/process/process-host';
import type {ProcessHostOptions} from '../../host/process/process-host';
import {root} from '../../host/register.js';
import type {Subject} from '../../scenario/subject';
import {removeFolder} from '../../system/remove-folder.js';
import {compileStage} from './compile';
import type {CompiledBefore} from './compile';
import type {Confinement, Mount, Program} from './confinement';
import {programForScript} from './deno';
import type {Wall} from './deno';
import {FailedStart, readStderr} from './failed-start';
import {isInGuestPackage} from './guest-package';
import type {Packages} from './guest-package';
import {SERVERS} from './limits';
import {killTree} from '../../system/processes/kill-tree';
import {endUser, makeReadable} from './place';
import type {Place} from './place';
import type {ShortageCheck} from './process-shortage';
import {startProgram} from './start-program';
import type {Child} from './start-program';
import {typeErrorsOf} from './type-errors';

/** What all stages of a place share. */
export interface Equipment {
  readonly confinement: Confinement;
  readonly place: Place;
  readonly node: Mount;
  /** Students' TypeScript runs behind it. Tiers 1 and 2 need none. */
  readonly wall?: Wall | undefined;
  readonly packages: Packages;
  /** The type checker's own folder. */
  readonly checkerProgram: string;
}

/** Where the two folders of a submission are mounted. */
const INSIDE = {skeleton: '/kit/skeleton', given: '/kit/given'} as const;

/** Codes of a program's end: what shells say of one that is not there; from where on by signals. */
const [NOT_STARTED, BY_SIGNAL] = [127, 128];

export class Stage {
  readonly subject: Subject;
  private readonly hosts = new Set<ProcessHost>();
  private readonly running = new Set<Started>();
  private readonly sideStages: Stage[] = [];
  /** Every boot names all its files. */
  private readonly paths = new Map<string, string>();
  /** Whether a program has ended by itself, and not well, before it said anything. */
  hadSilentEnd = false;
  private readonly shortageChecks: ShortageCheck[] = [];
  private failedStart: FailedStart | undefined;
  private isClosed = false;

  /**
   * @param folder made for this stage, with the submission's files in `skeleton`.
   * @param compiled what earlier stages of the same submission have compiled.
   */
  constructor(
    readonly equipment: Equipment, readonly folder: string,
    private readonly compiled: CompiledBefore = new Map(),
  ) {
    this.subject = {name: 'skeleton', folder: path.join(folder, 'skeleton')};
    fs.mkdirSync(path.join(folder, 'given'), {recursive: true});
  }

  /** A further file, of ours: what stands in for an earlier lab. Only before `compile`. */
  add(name: string, text: string): ModuleSource {
    const file = path.join(this.folder, 'given', name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
    return {file, shownAs: name};
  }

  /** Compiles all files. What does not compile says so when it is loaded. @throws FailedStart */
  compile(): Promise<void> {
    return compileStage(this, this.compiled);
  }

  /** Whether a limit of time or memory, and not the text of a file, decided what `compile` made. */
  get isCompiledByLimit(): boolean {
    return [...this.compiled.values()].some(({isByLimit}) => isByLimit === true);
  }

  /**
   * As a person reads them: 'skeleton/log.ts:12 TS2322: …'. They may be waited for later.
   *
   * @throws Error if there is no checker, or it does not start
   */
  typeErrors(): Promise<readonly string[]> {
    const errors = typeErrorsOf(this);
    errors.catch(() => undefined);
    return errors;
  }

  /** A fresh process. Only when all files are compiled. */
  newHost(options: ProcessHostOptions = {}): ProcessHost {
    const {packages: {kit}, wall} = this.equipment;
    const guest = options.guestFile === undefined
      ? this.inside(kit, '/kit',
        'harness/host/process/process-guest.js') : this.pathOf(options.guestFile);
    let started: Started | undefined;
    const host = new ProcessHost({...options, heapMb: HEAP_MB, elsewhere: {
      start: given => {
        const script = {
          file: guest, arguments: given, limits: SERVERS,
          v8Flags: flagsOfGuest(options.isUnguarded === true),
          mounts: [{outside: kit, inside: '/kit'}, ...this.mounts],
        };
        started = this.start(programForScript(script, this.equipment));
        return started.child;
      },
      failedToStart: async reason => {
        const runtime = wall?.name ?? `Node.js ${process.versions.node}`;
        const stderr = await started?.stderr;
        this.failedStart ??= new FailedStart(`${reason} under ${runtime}`, stderr);
      },
      usesDeno: wall !== undefined,
      pathOf: file => this.pathOf(file),
      kill: () => started?.kill(),
      tookTooMuch: () => started?.tookTooMuch() === true,
      ended: async () => {
        this.hosts.delete(host);
        await started?.gone;
      },
    }});
    this.hosts.add(host);
    return host;
  }

  /**
   * Makes a side stage with the same files, whose processes see another package as the kit.
   * It closes with this stage. The sandbox does not know it, so its troubles stop no grading.
   */
  withGuestPackage(kit: string): Stage {
    if (this.isClosed) throw new Error('the stage is closed, and nothing more starts in it');
    const packages = {...this.equipment.packages, kit};
    const wall = this.equipment.wall && {...this.equipment.wall, folder: kit};
    const stage = new Stage({...this.equipment, packages, wall}, this.folder, this.compiled);
    this.sideStages.push(stage);
    return stage;
  }

  /** Ends what runs and removes the files. */
  async close(): Promise<void> {
    await Promise.all([this, ...this.sideStages].map(stage => stage.endProcesses()));
    removeFolder(this.folder);
  }

  private async endProcesses(): Promise<void> {
    this.isClosed = true;
    for (const one of this.running) one.kill();
    await Promise.all([...this.hosts].map(host => host.close()));
    await Promise.all([...this.running].map(({gone}) => gone));
  }

  /** The submission's folders, as every process here sees them. */
  get mounts(): readonly Mount[] {
    return [
      {outside: this.subject.folder, inside: INSIDE.skeleton},
      {outside: path.join(this.folder, 'given'), inside: INSIDE.given},
    ];
  }

  /** What a file of a mounted folder is called inside. */
  inside(outside: string, inside: string, name: string): string {
    return path.join(this.equipment.confinement.mounts ? inside : outside, name);
  }

  /** What a file that the tests speak of is called inside. @throws Error if it is not there */
  pathOf(file: string): string {
    let name = this.paths.get(file);
    if (name === undefined) this.paths.set(file, name = this.findPath(file));
    return name;
  }

  private findPath(file: string): string {
    const mount = this.mounts.find(({outside}) => isWithin(outside, file));
    if (mount !== undefined) {
      return this.inside(mount.outside, mount.inside, path.relative(mount.outside, file));
    }
    if (!isInGuestPackage(file)) {
      throw new Error(`${file} is not a file that a sandbox has`);
    }
    return this.inside(this.equipment.packages.kit, '/kit', path.relative(root, file));
  }

  /** @throws ProcessShortage if the machine refused a process or thread while a program ran. */
  expectNoShortage(): void {
    for (const findShortage of this.shortageChecks) {
      const shortage = findShortage();
      if (shortage !== undefined) throw shortage;
    }
  }

  /** @throws FailedStart if a process for boxes has ended before it could run anything. */
  expectNoFailedStart(): void {
    if (this.failedStart !== undefined) throw this.failedStart;
  }

  /** Starts a program as a user that nothing else runs as. */
  start(program: Program): Started {
    if (this.isClosed) throw new Error('the stage is closed, and nothing more starts in it');
    this.expectNoShortage();
    this.expectNoFailedStart();
    const {confinement, place} = this.equipment;
    const user = confinement.hasUsers ? place.takeUser() : 0;
    makeReadable(this.folder);
    const {child, tookTooMuch, findShortage} =
      startProgram(confinement, program, {user, group: place.group}, ['pipe', 'pipe', 'pipe']);
    const stderr = readStderr(child);
    this.shortageChecks.push(findShortage);
    let hasSpoken = false;
    child.stdout.once('data', () => { hasSpoken = true; });
    const gone = new Promise<number | null>(resolve => {
      child.on('exit', resolve).on('error', () => resolve(NOT_STARTED));
    }).then(code => {
      if (!hasSpoken && code !== null && code > 0 && code < BY_SIGNAL) this.hadSilentEnd = true;
      // Where there is no namespace of processes, what it left behind is still running.
      if (confinement.hasUsers && !confinement.mounts) endUser(user);
      place.giveBack(user);
      this.running.delete(started);
    });
    // Whoever closes the stage is told.
    gone.catch(() => undefined);
    const started = {child, tookTooMuch, gone, stderr, kill: () => killTree(child)};
    this.running.add(started);
    return started;
  }
}

export interface Started {
  readonly child: Child;
  /** Whether it was ended since it used too much memory. Known once it is gone. */
  tookTooMuch(): boolean;
  kill(): void;
  /** Settled once nothing of it runs. */
  readonly gone: Promise<void>;
  /** The beginning of its stderr. Show it only if no submitted code has run, as deno.ts says. */
  readonly stderr: Promise<string>;
}

function isWithin(folder: string, file: string): boolean {
  return file.startsWith(folder + path.sep);
}
