/**
 * The other side of process-host.ts: boxes in a process that holds nothing else.
 *
 * Reads a line, runs its inputs through the same in-process host that `npm test` uses, writes one
 * line back. No tests, no assertions, no score and no clock of the world are here to be reached.
 * Read next: in-process-host.ts.
 */
// This import must come first, because it changes the globals under Deno.
import '../globals/like-node';
import type {BatchEffects, BoxInput, BoxSpec} from '../box';
import {CpuMeter, UNGUARDED} from '../limits/cpu-meter';
import {FreshRealm} from '../fresh-realm';
import {LineReader, greetHost, sendToHost} from './guest-pipes';
import {InProcessHost} from '../in-process-host';
import {isOfPackage} from '../of-package';
import {Reach, WATCHING} from '../reach';
import type {ToldRan} from '../reach';
import {AFRESH} from '../realm';
import type {Guard} from '../limits/watchdog';

type Modules = BoxSpec['modules'];
type Loaded = Pick<NodeModule, 'filename' | 'exports'>;

/** See input-line.ts, which makes it. */
interface Asked {
  readonly drop: readonly number[];
  /** Asks for what ran, and for nothing else. */
  readonly whatRan?: true;
  /** The inputs have run in an earlier process, and only bring their boxes back. */
  readonly isReplay?: true;
  /** Import tables that were not needed before; they are numbered in the order of their coming. */
  readonly tables?: readonly Modules[];
  readonly inputs: readonly (Omit<BoxInput, 'spec'> & {
    readonly spec?: Omit<BoxSpec, 'modules'> & {readonly modules: number};
  })[];
}

/** Boxes that share their built-ins, and what notes which statements they run. */
class Realm {
  private statementsTold = 0;

  /** @param parse makes objects of this realm. */
  constructor(
    readonly host: InProcessHost, private readonly reach: Reach | undefined,
    readonly parse: (text: string) => unknown,
  ) {}

  ran(): ToldRan | undefined {
    const told = this.reach?.take();
    if (told === undefined || told.statements.length !== this.statementsTold) {
      this.statementsTold = told?.statements.length ?? 0;
      return told;
    }
    return {ran: told.ran, ranLast: told.ranLast};
  }
}

/** It loads threads and the inspector, which a process without one can spare. */
function startWatchdog(cpuLimitMs: number | undefined): Guard | undefined {
  const {Watchdog} = require('../limits/watchdog') as typeof import('../limits/watchdog');
  const {inlineLittle} = require('../inline-little') as typeof import('../inline-little');
  const watchdog = Watchdog.start(cpuLimitMs);
  // V8 rejects Node's own bytecode under other flags, which doubles the cost of a thread's start.
  watchdog?.waitForThread();
  inlineLittle();
  return watchdog;
}

type OpenRealm = (Host: typeof InProcessHost, parse: Realm['parse']) => Realm;

/** Loads the kit's half once more, for boxes that find nothing of those before them. */
function openFresh(openRealm: OpenRealm): Realm {
  const realm = new FreshRealm();
  const {InProcessHost: Host} = realm.load('in-process-host') as {
    readonly InProcessHost: typeof InProcessHost;
  };
  freezeKit(realm.loaded);
  return openRealm(Host, realm.parse);
}

/** Counts the inputs of a line for the watchdog. */
interface CurrentLine {
  position: number;
  isReplay: boolean;
}

function makeRealmOpener(currentLine: CurrentLine): OpenRealm {
  const [inputCpuMs, ...modes] = process.argv.slice(2);
  const cpuLimitMs = inputCpuMs ? Number(inputCpuMs) : undefined;
  const watchdog: Guard | undefined =
    modes.includes(UNGUARDED) ? new CpuMeter(cpuLimitMs) : startWatchdog(cpuLimitMs);
  const beforeInput = (): void =>
    watchdog?.notePosition?.(currentLine.isReplay ? -1 : currentLine.position++);
  return (Host, parse) => {
    const reach = modes.includes(WATCHING) ? new Reach() : undefined;
    // Messages and records were read with the line that they came in: they are no text here.
    const host = new Host({
      watchdog, beforeInput, read: value => value, ...reach === undefined ? {} : {reach},
    });
    return new Realm(host, reach, parse);
  };
}

function serve(): void {
  const currentLine = {position: 0, isReplay: false};
  const openRealm = makeRealmOpener(currentLine);
  const first = openRealm(InProcessHost, JSON.parse);
  freezeKit(Object.values(require.cache));
  let fresh: Realm | undefined;
  const answer = (effects: BatchEffects): void =>
    sendToHost(JSON.stringify(currentLine.isReplay ? [] : effects));
  const lines = new LineReader();
  const tables: Modules[] = [];
  const next = (): void => {
    for (;;) {
      const line = lines.next();
      if (line === undefined) process.exit(0);
      const realm = line.startsWith(AFRESH) ? fresh ??= openFresh(openRealm) : first;
      const asked = realm.parse(line) as Asked;
      if (asked.whatRan === true) {
        sendToHost(JSON.stringify(realm.ran()));
        continue;
      }
      for (const box of asked.drop) {
        first.host.drop(box);
        fresh?.host.drop(box);
      }
      if (asked.tables !== undefined) tables.push(...asked.tables);
      currentLine.position = 0;
      currentLine.isReplay = asked.isReplay === true;
      const effects = realm.host.step(asked.inputs.map(item => item.spec === undefined
        ? item as Omit<BoxInput, 'spec'>
        : {...item, spec: {...item.spec, modules: tables[item.spec.modules]!}}));
      if (effects instanceof Promise) {
        void effects.then(answer).then(() => setImmediate(next));
        return;
      }
      answer(effects);
    }
  };
  greetHost();
  // Boxes need a macrotask of their own to drain their microtasks.
  setImmediate(next);
}

/**
 * From now on nobody can put other methods into the kit's classes, or other classes into its files:
 * whoever breaks out of a box finds these files by their names, the watchdog among them.
 */
function freezeKit(files: readonly (Loaded | undefined)[]): void {
  for (const file of files) {
    if (file === undefined || isOfPackage(file.filename)) continue;
    const exported = file.exports as Readonly<Record<string, unknown>>;
    for (const value of Object.values(exported)) {
      if (typeof value !== 'function') continue;
      Object.freeze(value);
      Object.freeze(value.prototype);
    }
    Object.freeze(exported);
  }
}

serve();
