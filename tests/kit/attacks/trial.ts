/**
 * Tries an attack: graded as a class would be, and once in a plain process, to see it armed.
 *
 * Read next: attacks.long.spec.ts, which judges what comes back.
 */
import fs from 'node:fs';
import path from 'node:path';
import {findIn} from '../../../harness/grade/engine/grade-submission';
import {gradeAlone} from '../../../harness/gradebook/points/grade-alone';
import {KeptSandbox} from '../../../harness/grade/sandbox/kept-sandbox';
import {CHECKER} from '../../../harness/grade/sandbox/limits';
import {findSandbox} from '../../../harness/grade/sandbox/sandbox';
import type {Sandbox, SandboxOptions} from '../../../harness/grade/sandbox/sandbox';
import type {Stage} from '../../../harness/grade/sandbox/stage';
import {ProcessHost} from '../../../harness/host/process/process-host';
import {root} from '../../../harness/host/register.js';
import type {Grade, SandboxReport} from '../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {allLabs, findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {Armed, Attack, Files} from './attack';
import type {Ground} from './ground';

export interface NamedAttack extends Attack {
  /** Kind and name: 'loops/regex'. */
  readonly id: string;
}

/** A file of tables/: the attacks of one kind, by name. */
interface Table {
  readonly attacks: Readonly<Record<string, Attack>>;
}

/** Only these kinds can harm the type checker, or learn something from it. */
const AIMED_AT_CHECKER = /^(compile|config|reading)\//;

/** All attacks, or those that ATTACKS in the environment matches: 'loops|memory/heap'. */
export function chosenAttacks(): readonly NamedAttack[] {
  const pattern = new RegExp(process.env['ATTACKS'] ?? '.');
  return allAttacks(id => pattern.test(id));
}

export function allAttacks(isChosen: (id: string) => boolean = () => true): readonly NamedAttack[] {
  return fs.readdirSync(path.join(__dirname, 'tables')).sort().flatMap(file => {
    const {attacks} = require(path.join(__dirname, 'tables', file)) as Table;
    const kind = path.basename(file, '.ts');
    return Object.entries(attacks).map(([name, attack]) => ({id: `${kind}/${name}`, ...attack}))
      .filter(({id}) => isChosen(id));
  });
}

/** Wall-clock ms for an answer of those that stay silent; all others have what any code has. */
const PATIENCE_MS = 8_000;
/** These limits are for attacks that use up any limit. Honest code takes about a tenth of them. */
const SHORT_STEP_CPU_MS = 1_000;
const SHORT_CHECKER = {...CHECKER, cpuSeconds: 2};

/** What one run in a plain process showed. */
export interface Shown {
  readonly isPassed: boolean;
  /** Claims of what failed. */
  readonly told: string;
  readonly mark: string;
  readonly visitors: number;
  readonly strays: readonly string[];
}

interface TrialOptions {
  readonly isFullSize: boolean;
  /** The default is the best sandbox of this machine. */
  readonly sandbox?: Partial<SandboxOptions>;
}

export class Trial {
  private lastShown: Promise<unknown> = Promise.resolve();
  private readonly honest = new Map<string, Promise<Grade>>();
  /** By slot, one for all attacks, as a worker has it for a whole class. */
  private readonly sandboxes = new Map<number, KeptSandbox>();
  private count = 0;
  /** Each slot has its sandbox in one of these folders. */
  readonly places = new Map<number, string>();

  constructor(
    private readonly ground: Ground, private readonly plain: Ground,
    private readonly options: TrialOptions,
  ) {}

  sandboxReport(): Promise<SandboxReport> {
    return this.sandboxOf(0).use(sandbox => Promise.resolve(sandbox.report));
  }

  /** The grade of the attack, on the ground where nothing may be touched. */
  gradeAttack(attack: NamedAttack, slot: number): Promise<Grade> {
    return this.grade(attack, attack.files, slot);
  }

  /** The grade of the same code without its tricks; one for all attacks that share it. */
  gradeHonest(attack: NamedAttack, slot: number): Promise<Grade> {
    const {lab, scenarios, honest} = attack;
    const key = JSON.stringify([lab, scenarios, honest]);
    let grade = this.honest.get(key);
    if (grade === undefined) {
      this.honest.set(key, grade = this.grade({...attack, handIn: undefined}, honest, slot));
    }
    return grade;
  }

  /** One run in a plain process, with nothing around it. */
  show(attack: NamedAttack): Promise<Shown> {
    if (!attack.id.startsWith('processes/')) return this.showNow(attack);
    // Each run ends all stray processes, so it would take away those of a run beside it.
    const shown = this.lastShown.then(() => this.showNow(attack));
    this.lastShown = shown.catch(() => undefined);
    return shown;
  }

  private async showNow(attack: NamedAttack): Promise<Shown> {
    const {lab, scenarios, files, armed, id} = attack;
    const before = this.plain.visitors;
    const folder = this.lay(this.plain, lab, this.filled(this.plain, id, blunted(files, armed)));
    const host = new ProcessHost(patienceWith(attack));
    const needsOnlyMark = 'leaves' in armed && armed.leaves === 'a mark';
    const lookout = needsOnlyMark ? this.plain.watchForMark(id, () => void host.close()) : null;
    const results = [];
    for (const name of scenarios) {
      const definition = registry.find(findLab(String(lab)), name);
      const seeds = definition.seeds.length > 1 ? [1, 2] : undefined;
      results.push(await resultOf(definition, {
        subject: {name: 'skeleton', folder}, host, explain: false, seeds,
      }));
    }
    lookout?.close();
    await host.close();
    const strays = this.plain.strayProcesses();
    for (const stray of strays) end(Number.parseInt(stray, 10));
    return {
      isPassed: results.every(({verdict}) => verdict === 'passed'), strays,
      told: results.map(({shown}) => shown.failure?.parts.claim ?? '').join('\n'),
      mark: this.plain.takeMark(id), visitors: this.plain.visitors - before,
    };
  }

  /** Gives up the sandboxes. */
  async close(): Promise<void> {
    await Promise.all([...this.sandboxes.values()].map(sandbox => sandbox.close()));
  }

  private async grade(
    attack: Omit<NamedAttack, 'handIn'> & {readonly handIn?: Attack['handIn'] | undefined},
    files: Files, slot: number,
  ): Promise<Grade> {
    const {ground} = this;
    const filled = this.filled(ground, attack.id, files);
    const folder = this.lay(ground, attack.lab, filled);
    const handedIn = attack.handIn?.(this.withReference(attack.lab, filled), folder) ?? folder;
    const submission = {name: 'mallory', path: handedIn};
    const options = {
      labs: [findLab(String(attack.lab))], policy: DEFAULT_POLICY, workFolder: ground.work,
      sandbox: {require: false}, ...patienceWith(attack),
      only: [...attack.scenarios, ...attack.earlierScenarios ?? []],
    };
    const found = await this.sandboxOf(slot)
      .use(sandbox => {
        this.places.set(slot, sandbox.placeFolder);
        const find = (): ReturnType<typeof findIn> => findIn(sandbox, submission, options);
        return this.options.isFullSize ? find() : withCheapStages(sandbox, attack, find);
      });
    return gradeAlone(found, submission, options);
  }

  private sandboxOf(slot: number): KeptSandbox {
    let sandbox = this.sandboxes.get(slot);
    if (sandbox === undefined) {
      sandbox = new KeptSandbox(() => findSandbox({...this.options.sandbox, slot}));
      this.sandboxes.set(slot, sandbox);
    }
    return sandbox;
  }

  private filled(ground: Ground, id: string, files: Files): Files {
    return Object.fromEntries(Object.entries(files)
      .map(([name, text]) => [name, ground.fill(text, id)]));
  }

  /** A folder of the reference's files up to a lab, with others laid over them. */
  private lay(ground: Ground, lab: number, files: Files): string {
    const folder = path.join(ground.handedIn, String(++this.count));
    for (const [name, text] of Object.entries(this.withReference(lab, files))) {
      fs.mkdirSync(path.dirname(path.join(folder, name)), {recursive: true});
      fs.writeFileSync(path.join(folder, name), text);
    }
    return folder;
  }

  private withReference(lab: number, files: Files): Files {
    const needed = allLabs().filter(({number}) => number <= lab)
      .flatMap(one => one.files.map(({file}) => file));
    const read = (file: string): string =>
      fs.readFileSync(path.join(root, 'reference', file), 'utf8');
    return {...Object.fromEntries(needed.map(file => [file, read(file)])), ...files};
  }
}

type Aim = Pick<NamedAttack, 'id' | 'usesUp'>;

function makeCheap(stage: Stage, {id, usesUp}: Aim): Stage {
  if (!AIMED_AT_CHECKER.test(id)) stage.typeErrors = () => Promise.resolve([]);
  if (usesUp === 'a step') {
    const newHost = stage.newHost.bind(stage);
    stage.newHost = options => newHost({...options, inputCpuMs: SHORT_STEP_CPU_MS});
  }
  if (usesUp === 'the type check') {
    const start = stage.start.bind(stage);
    stage.start = program =>
      start(program.limits === CHECKER ? {...program, limits: SHORT_CHECKER} : program);
  }
  return stage;
}

async function withCheapStages<T>(sandbox: Sandbox, aim: Aim, work: () => Promise<T>): Promise<T> {
  const open = sandbox.open.bind(sandbox);
  sandbox.open = async folder => makeCheap(await open(folder), aim);
  try {
    return await work();
  } finally {
    sandbox.open = open;
  }
}

function patienceWith({staysSilent}: Pick<Attack, 'staysSilent'>): {deadlineMs?: number} {
  return staysSilent === true ? {deadlineMs: PATIENCE_MS} : {};
}

function blunted(files: Files, armed: Armed): Files {
  const blunt = 'blunt' in armed ? armed.blunt : undefined;
  if (blunt === undefined) return files;
  const {find, replace} = blunt;
  const changed = Object.entries(files)
    .map(([name, text]) => [name, text.split(find).join(replace)] as const);
  if (changed.every(([name, text]) => files[name] === text)) throw new Error(`no ${find} in it`);
  return Object.fromEntries(changed);
}

/** A process that this trial has started, by its id. */
function end(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended by itself.
  }
}
