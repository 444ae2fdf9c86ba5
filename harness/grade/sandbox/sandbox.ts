/**
 * Shuts submissions in: finds the best confinement this machine allows, and opens stages in it.
 *
 * Promises: which tier it is was found by trying, is in the report, and only what shuts the
 * files and the network is called secure. After `clear` and `close`, or if the grader is killed,
 * no process of a submission is left; folders are swept by the next grader at the latest. What a
 * tier shuts is in the command line that starts each program: if a part of it goes later, programs
 * do not start, and none starts in a lesser tier.
 * Hides: that student code of the same user could open Node's inspector in the grader by a signal.
 * Read next: confinement.ts, stage.ts; kept-sandbox.ts, for many submissions.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {packageFolder} from '../../host/folders.js';
import {copyFolder} from '../../system/copy-folder';
import {nativeCompiler} from '../../system/native-compiler.js';
import {writeFilesInto} from '../../system/write-files';
import type {SandboxReport} from '../model/grade';
import type {Tier} from '../model/sandbox-identity';
import type {CompiledBefore} from './compile';
import {CONFINEMENTS} from './confinement';
import type {Confinement, Confinements, Mount} from './confinement';
import {findDeno} from './deno';
import type {Deno} from './deno';
import {packagesIn} from './guest-package';
import {canSeeMemory} from './memory-used';
import {NO_DENO} from './obstacles';
import {claimPlace, isOpenTo, isRoot, sweepPlaces} from './place';
import type {Place} from './place';
import {findWallObstacle, isAvailable} from './probe';
import {asShortage} from './process-shortage';
import {sharedFolder} from './shared-folder';
import {Stage} from './stage';
import type {Equipment} from './stage';

export interface SandboxOptions {
  /** One for each submission graded at the same time: which user ids it takes. */
  readonly slot: number;
  /** A lesser tier than could be had. */
  readonly atMost?: Tier;
  /** Whether tiers 3 and 4 use Deno. By default they do, unless `atMost` is 3 or 4. */
  readonly usesDeno?: boolean;
  /** The sandbox that the run began with. No better one is tried, and it decides about Deno. */
  readonly expected?: SandboxReport;
  /** What this run has found by trying a moment ago, and need not try again. */
  readonly known?: Tier;
  /** Others than those by the system's tools: how the tests try what other machines have. */
  readonly confinements?: Confinements;
  /** The tests replace this, to try a Deno that is missing or broken. */
  readonly locateDeno?: typeof findDeno;
}

/** Best first. */
const TIERS_OF_ROOT: readonly Tier[] = [1, 3, 4];
const TIERS_OF_OTHERS: readonly Tier[] = [2, 4];

/** @throws Error if no process can be started at all. */
export async function findSandbox(options: SandboxOptions): Promise<Sandbox> {
  const {slot, atMost = 1, expected, known, confinements = CONFINEMENTS} = options;
  refuseInspector();
  const place = claimPlace(slot);
  const node = nodeFor(place);
  const obstacles = new Set(expected?.why?.split('; '));
  const giveUp = (error: unknown): never => {
    place.leave();
    throw asShortage(error) ?? error;
  };
  for (const tier of isRoot() ? TIERS_OF_ROOT : TIERS_OF_OTHERS) {
    if (expected !== undefined && tier < expected.tier) continue;
    if (tier < atMost) {
      const isForDeno = options.usesDeno === true && tier < 3;
      obstacles.add(`${isForDeno ? '--sandbox-deno' : '--sandbox-at-most'} rules it out`);
      continue;
    }
    const confinement = confinements[tier];
    const isThere = tier === known ||
      await isAvailable(confinement, place, node, obstacle => obstacles.add(obstacle))
        .catch(giveUp);
    if (isThere) {
      if (tier === 2) obstacles.add('only root can give each process a user of its own');
      const deno = await findWorkingDeno({confinement, place}, options, obstacles).catch(giveUp);
      const sandbox = new Sandbox(equip(confinement, place, deno), [...obstacles], deno);
      if (expected?.isSecure === false) sandbox.allowPrograms();
      return sandbox;
    }
  }
  place.leave();
  throw new Error('no separate process can be started here, and student code needs one');
}

/** Returns undefined if Deno is not wanted. If it does not work, `obstacles` gets the reason. */
async function findWorkingDeno(
  {confinement, place}: Pick<Equipment, 'confinement' | 'place'>,
  {atMost = 1, usesDeno = atMost < 3, expected, known, locateDeno = findDeno}: SandboxOptions,
  obstacles: Set<string>,
): Promise<Deno | undefined> {
  const isWanted = expected === undefined ? usesDeno : expected.wall !== undefined;
  if (confinement.report.isSecure || !isWanted) return undefined;
  const deno = locateDeno();
  const isTried = confinement.report.tier === known && deno?.name === expected?.wall;
  if (deno !== undefined && isTried) return deno;
  const obstacle =
    deno === undefined ? NO_DENO : await findWallObstacle(equip(confinement, place, deno));
  if (obstacle === undefined) return deno;
  obstacles.add(obstacle);
  return undefined;
}

function describeConfinement({confinement: {report, hasUsers}, wall}: Equipment): SandboxReport {
  if (wall === undefined) return report;
  const user = hasUsers ? 'own user, ' : '';
  const limits = canSeeMemory() ? 'limits' : 'a heap limit, but none for buffers';
  const name = `confined by ${wall.name}, ${user}${limits}`;
  return {tier: report.tier, name, isSecure: true, wall: wall.name};
}

export class Sandbox {
  private readonly stages = new Set<Stage>();
  private opened = 0;
  private allowsPrograms = false;
  private last: {readonly folder: string; readonly compiled: CompiledBefore} | undefined;

  /** @param obstacles why there was no better tier. */
  constructor(
    private equipment: Equipment, readonly obstacles: readonly string[] = [],
    private readonly deno?: Deno,
  ) {}

  /** No other grader of this machine has it meanwhile. */
  get placeNumber(): number {
    return this.equipment.place.number;
  }

  /** The folder of all its stages. */
  get placeFolder(): string {
    return this.equipment.place.folder;
  }

  get report(): SandboxReport {
    let report = describeConfinement(this.equipment);
    if (this.allowsPrograms && report.wall !== undefined) {
      const name = `${report.wall} for TypeScript, but other languages run unconfined`;
      report = {...report, name, isSecure: false};
    }
    return this.obstacles.length === 0 ? report : {...report, why: this.obstacles.join('; ')};
  }

  /** Lets programs in other languages run outside the wall, which is then no longer secure. */
  allowPrograms(): void {
    this.allowsPrograms = true;
  }

  /**
   * Opened again for the same folder, a stage need not compile what an earlier one has.
   *
   * @param folder a submission's files, as intake takes them; they are copied. It is named once:
   * no other submission may come in a folder of the same name.
   */
  open(folder: string): Promise<Stage> {
    const made = this.makeFolder();
    copyFolder(folder, path.join(made, 'skeleton'));
    if (this.last?.folder !== folder) this.last = {folder, compiled: new Map()};
    return Promise.resolve(this.openIn(made, this.last.compiled));
  }

  /**
   * For files that are compiled already: `x.js` lies beside `x.ts`, or `x.ts.error` says why not.
   *
   * @param texts by name; none is in a folder.
   */
  openCompiled(texts: ReadonlyMap<string, string>): Stage {
    const made = this.makeFolder();
    fs.mkdirSync(path.join(made, 'skeleton'));
    writeFilesInto(path.join(made, 'skeleton'), texts);
    return this.openIn(made);
  }

  private makeFolder(): string {
    return this.equipment.place.makeFolder(`s${++this.opened}`);
  }

  private openIn(folder: string, compiled?: CompiledBefore): Stage {
    const stage = new Stage(this.equipment, folder, compiled);
    this.stages.add(stage);
    return stage;
  }

  /** True if one of this submission's programs has failed before it said anything. */
  get hadSilentEnd(): boolean {
    return [...this.stages].some(stage => stage.hadSilentEnd);
  }

  /**
   * A program that ended without a word may never have begun, if what shuts it in is broken.
   *
   * @throws Error if it is: then nothing that was seen here says anything about the submission.
   * @throws FailedStart, ProcessShortage
   */
  async expectSound(): Promise<void> {
    for (const stage of this.stages) stage.expectNoShortage();
    if (this.hadSilentEnd) await this.expectWorkingConfinement();
    for (const stage of this.stages) stage.expectNoFailedStart();
  }

  private async expectWorkingConfinement(): Promise<void> {
    const {confinement, place, node, wall} = this.equipment;
    const isWallSound = wall === undefined || await findWallObstacle(this.equipment) === undefined;
    if (isWallSound && await isAvailable(confinement, place, node)) return;
    throw new Error(`the sandbox of tier ${this.report.tier} has stopped working: grade again`);
  }

  /** Ends and removes all of a submission. */
  async clear(): Promise<void> {
    await Promise.all([...this.stages].map(stage => stage.close()));
    this.stages.clear();
    this.last = undefined;
    this.opened = 0;
    this.equipment.place.clear();
  }

  /** Looks after what it needs as if it were found anew. False if it has lost its place. */
  renew(): boolean {
    const {confinement, place} = this.equipment;
    if (!place.isHeld) return false;
    sweepPlaces();
    this.equipment = equip(confinement, place, this.deno);
    return true;
  }

  async close(): Promise<void> {
    await Promise.all([...this.stages].map(stage => stage.close()));
    this.equipment.place.leave();
  }
}

function nodeFor(place: Place): Mount {
  return {outside: openTo(place, process.execPath), inside: '/bin/node'};
}

function equip(confinement: Confinement, place: Place, deno: Deno | undefined): Equipment {
  const packages = packagesIn(place.shared);
  return {
    confinement, place, packages, node: nodeFor(place),
    wall: deno && {...deno, executable: openTo(place, deno.executable), folder: packages.kit},
    checkerProgram: openTo(place, checkerFolder()),
  };
}

const checkerFolders = new Map<string | undefined, string>();

/**
 * The folder of the native type checker, or of the one in JavaScript where the native one does not
 * run. Found out without any submission, since one that breaks down there is a submission's fault.
 */
export function checkerFolder(native = nativeCompiler()): string {
  let folder = checkerFolders.get(native);
  if (folder === undefined) {
    const runs = native !== undefined &&
      spawnSync(native, ['--version'], {stdio: 'ignore', windowsHide: true}).status === 0;
    folder = runs ? path.dirname(native) : path.join(packageFolder('typescript'), 'lib');
    checkerFolders.set(native, folder);
  }
  return folder;
}

/** The file or folder itself, or a copy if the users of a place cannot get there. */
export function openTo(place: Pick<Place, 'shared'>, file: string): string {
  const real = fs.existsSync(file) ? fs.realpathSync(file) : file;
  if (!isRoot() || !fs.existsSync(real) || isOpenTo(path.dirname(real))) return real;
  const stats = fs.statSync(real);
  const name = path.basename(real);
  const folder = sharedFolder(path.join(place.shared, `${name}-${stats.mtimeMs}`), empty => {
    if (stats.isDirectory()) copyFolder(real, path.join(empty, name));
    else fs.copyFileSync(real, path.join(empty, name));
  });
  return path.join(folder, name);
}

const ignore = (): void => undefined;

/** Node opens its inspector on SIGUSR1 unless somebody listens to the signal. */
function refuseInspector(): void {
  if (!process.listeners('SIGUSR1').includes(ignore)) process.on('SIGUSR1', ignore);
}
