/**
 * Replay tokens: one word that brings a failing world back.
 *
 * `5-random-five-s7-v0.2.0` is lab 5, scenario random-five, seed 7, kit 0.2.0; what stands between
 * seed and version, as in `-without-loss-delay`, says which faults were switched off. Behind
 * `-short1-` stand the few acts and faults that are left of a run (sparing.ts).
 * Read next: cli/replay.ts.
 */
import {kitVersion} from '../parts/build';
import {shellOption} from '../system/shell-option';
import {labWord, readLabWord} from './stories/lab-words';

export {kitVersion};

/** For each earlier version, the labs in which a seed may mean another run today. */
const CHANGED_LABS = new Map<string, readonly number[]>([
  ['0.1.0', [12]],
  ['0.2.0', [12]],
  ['0.3.0', []],
  ['0.4.0', []],
  ['0.5.0', []],
  ['0.6.0', []],
  ['0.7.0', []],
  ['0.8.0', []],
  ['0.9.0', []],
  ['0.10.0', []],
  ['0.11.0', []],
  ['0.12.0', []],
  ['0.13.0', []],
]);

const BEFORE_VERSION_0_5 = /^0\.[1-4]\./;

/** These stories of lab 12 took other steps before version 0.5.0. */
const CHANGED_STORIES: ReadonlySet<string> = new Set([
  'vote-twice', 'late-requests', 'asks-again', 'votes-again', 'leader-crashes', 'overwritten-tail',
  'first-of-many', 'earlier-term', 'overwritten-after-snapshot', 'snapshot-again', 'snapshot-late',
  'snapshot-over-tail', 'snapshot-to-candidate', 'snapshot-answer', 'snapshot-of-old',
  'snapshot-first', 'snapshot-and-terms', 'install-crashes', 'figure-8', 'figure-8-long',
  'late-answers', 'stale-tail', 'learns-later', 'follower-crashes',
]);

const BEFORE_VERSION_0_10 = /^0\.\d\./;

/** Before version 0.10.0, these stories were shorter. */
const CHANGED_IN_0_10: ReadonlySet<string> =
  new Set(['6-read-old-answer', '6-read-two-minorities']);

const BEFORE_VERSION_0_11 = /^0\.(?:\d|10)\./;

const BEFORE_VERSION_0_13 = /^0\.(?:\d|1[0-2])\./;

/** Before version 0.13.0, fast-check drew other messages from the same seed. */
const CHANGED_IN_0_13: ReadonlySet<string> = new Set(['2-random-streams', '2-more-streams']);

export interface Token {
  readonly lab: number;
  readonly name: string;
  readonly seed: number;
  readonly off: readonly string[];
  readonly version: string;
  /** What does not happen, as sparing.ts writes it. */
  readonly spared?: string;
}

/**
 * Whether a token of this version takes the same steps as the run that it was printed for. Today's
 * checks judge those steps, so a failing run may end sooner or later, or pass.
 */
export function replaysExactly(
  {version, lab, name}: Pick<Token, 'version' | 'lab' | 'name'>,
): boolean {
  if (version === kitVersion()) return true;
  if (lab === 12 && CHANGED_STORIES.has(name) && BEFORE_VERSION_0_5.test(version)) return false;
  if (CHANGED_IN_0_10.has(`${lab}-${name}`) && BEFORE_VERSION_0_10.test(version)) return false;
  if (lab === 7 && name === 'varied-snapshots' && BEFORE_VERSION_0_11.test(version)) return false;
  if (CHANGED_IN_0_13.has(`${lab}-${name}`) && BEFORE_VERSION_0_13.test(version)) return false;
  const changedLabs = CHANGED_LABS.get(version);
  return changedLabs !== undefined && !changedLabs.includes(lab);
}

/** Up to version 0.4.0 a print counted among the effects after which a server crashes. */
export function crashedAfterPrints({version}: Pick<Token, 'version'>): boolean {
  return BEFORE_VERSION_0_5.test(version);
}

/** Before version 0.10.0, a varied world also dealt out values with a key named __proto__. */
export function dealtProtoKey({version}: Pick<Token, 'version'>): boolean {
  return BEFORE_VERSION_0_10.test(version);
}

export function writeToken({lab, name, seed, off, version, spared}: Token): string {
  const run = `${labWord(lab)}-${name}-s${seed}`;
  if (spared !== undefined) return `${run}-short1-${spared}-v${version}`;
  const without = off.length === 0 ? '' : `-without-${off.join('-')}`;
  return `${run}${without}-v${version}`;
}

const TOKEN =
  /^(\d+|warm-up)-([a-z0-9-]+?)-s(\d+)(?:-without-([a-z-]+?)|-short1-([a-z0-9_.]+))?-v(\d[\w.]*)$/;

/** The command that brings a failing world back. */
export function replayCommandFor(token: string, subject?: string, program?: string): string {
  return [`npx flotilla replay ${token}`, ...subjectOptions(subject, program)].join(' ');
}

/** The options that make another command run the same code. */
export function subjectOptions(subject?: string, program?: string): readonly string[] {
  const options: string[] = [];
  if (subject !== undefined) options.push(shellOption('--subject', subject));
  if (program === undefined) return options;
  // Every shell takes double quotes, and --program takes single ones inside them.
  const command = program.includes('\'') ? program : program.replaceAll('"', '\'');
  return [...options, shellOption('--program', command)];
}

/** The command that lets a person go through what another replays; undefined if there is none. */
export function playCommandFor(replay: string): string | undefined {
  const played = replay.replace(/^npx flotilla replay /, 'npx flotilla play ');
  return played === replay ? undefined : played;
}

/** What a token says, or undefined if it is none. */
export function readToken(text: string): Token | undefined {
  const found = TOKEN.exec(text.trim());
  if (found === null) return undefined;
  const [, lab, name, seed, off, spared, version] = found;
  if (lab === undefined || name === undefined || seed === undefined || version === undefined) {
    return undefined;
  }
  return {
    lab: readLabWord(lab), name, seed: Number(seed),
    off: off === undefined ? [] : off.split('-'), version,
    ...spared === undefined ? {} : {spared},
  };
}
