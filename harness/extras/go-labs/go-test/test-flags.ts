/**
 * Reads what a user of `go-test` has asked for, and writes the commands that ask for it again.
 *
 * Read next: command.ts; ../go-flags.ts.
 */
import {seedsAsked, wholeNumber} from '../../../cli/options';
import {isFolder} from '../../../system/held-files.js';
import {shellOption, shellWord} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import {escapeControls} from '../../../world/text-layout';
import {resolveTypedFolder} from '../typed-folder';

const COUNT_MAX = 1_000_000;
/** `go-test` came with this version, whose seeds gave other runs. */
const FORMER_KIT = /^v?0\.4(?:\.0)?$/;
/** A package's flag with one of these names must follow -args. */
const OPTION_NAME =
  /^--?(?:run|skip|test|seeds?|count|failfast|short|timeout|kit|jobs|v|verbose|h|help)\b/;
const MEASURES = 'measures real runs, so use go test for it';
const REASONS_BY_REFUSED_FLAG = new Map([
  ['race', 'cannot work here, because one goroutine runs at a time. Run go test -race as well'],
  ['list', 'runs no test, so use go test for it'],
  ['bench', MEASURES],
  ['cover', MEASURES],
  ['coverprofile', MEASURES],
  ['cpuprofile', MEASURES],
  ['memprofile', MEASURES],
  ['parallel', 'is called --jobs here'],
  ['p', 'is called --jobs here'],
]);

export interface GoTestOptions {
  readonly run?: string;
  readonly skip?: string;
  readonly test?: string;
  readonly seed?: string;
  readonly seeds?: string;
  readonly count?: string;
  readonly failfast?: boolean;
  readonly short?: boolean;
  readonly timeout?: string;
  readonly kit?: string;
  readonly jobs?: string;
  readonly verbose?: boolean;
}

export interface AskedTests {
  readonly packageFolder: string;
  readonly options: GoTestOptions;
  /** These words are for the package's own flags. */
  readonly ownFlags: readonly string[];
}

/** @param words are the package's folder and its own flags. @throws WrongUse */
export function readAskedTests(words: readonly string[], options: GoTestOptions): AskedTests {
  const candidates = words.filter(word => !word.startsWith('-'));
  // The value of a flag may come before the package.
  const typed = candidates.find(word => isFolder(resolveTypedFolder(word))) ?? candidates[0];
  const ownFlags = typed === undefined ? words : words.toSpliced(words.indexOf(typed), 1);
  ownFlags.forEach(refuseFlagOfGo);
  if (typed === undefined) throw new WrongUse('name the folder in which you would run go test');
  if (ownFlags[0]?.startsWith('-') === false) {
    throw new WrongUse(`name one package. To choose tests, write --run ${shellWord(ownFlags[0])}`);
  }
  if (options.kit !== undefined && !FORMER_KIT.test(options.kit)) {
    throw new WrongUse(`--kit takes only 0.4.0, not "${escapeControls(options.kit)}"`);
  }
  // Go's pattern for a folder and all below it names the folder here.
  const packageFolder = resolveTypedFolder(typed.replace(/[/\\]\.\.\.$/, ''));
  return {packageFolder, options, ownFlags};
}

function refuseFlagOfGo(word: string): void {
  const name = /^--?([^=]*)/.exec(word)?.[1] ?? '';
  const reason = REASONS_BY_REFUSED_FLAG.get(name);
  if (reason !== undefined) throw new WrongUse(`-${name} ${reason}`);
}

/** @throws WrongUse */
export function readSeeds({seed, seeds, count}: GoTestOptions): readonly number[] {
  if (count === undefined) return seedsAsked(seed, seeds) ?? [1];
  if (seeds !== undefined) throw new WrongUse('-count and --seeds both count seeds: give only one');
  const [first = 1] = seedsAsked(seed) ?? [];
  return Array.from({length: wholeNumber(count, '-count', 1, COUNT_MAX)}, (_, n) => first + n);
}

/** Returns the words for the test program, which go/std/testing/options.go reads. */
export function programFlags(options: GoTestOptions): string[] {
  const {run, skip, verbose, short, timeout, kit} = options;
  const flags: string[] = [];
  if (run !== undefined) flags.push('-run', run);
  if (skip !== undefined) flags.push('-skip', skip);
  if (timeout !== undefined) flags.push('-timeout', timeout);
  if (verbose === true) flags.push('-v');
  if (short === true) flags.push('-short');
  if (kit !== undefined) flags.push('-former');
  return flags;
}

/** Writes a command with this choice of tests and seeds, and all else that shapes a run. */
export function writeCommand(
  {packageFolder, options, ownFlags}: AskedTests, choice: readonly string[],
): string {
  const words = ['npx flotilla go-test', shellWord(packageFolder), ...choice];
  if (options.skip !== undefined) words.push(shellOption('--skip', options.skip));
  if (options.timeout !== undefined) words.push(shellOption('--timeout', options.timeout));
  if (options.short === true) words.push('--short');
  if (options.kit !== undefined) words.push('--kit 0.4.0');
  if (ownFlags.some(word => OPTION_NAME.test(word))) words.push('-args');
  return [...words, ...ownFlags.map(shellWord)].join(' ');
}
