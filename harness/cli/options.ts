/**
 * Options as people give them: on the command line, or swallowed by npm.
 *
 * Some shells eat the `--` of `npm test -- log --seed 7`; npm then takes `--seed` for its own and
 * leaves it in the environment as npm_config_seed.
 * Read next: commands.ts.
 */
import type {Lab} from '../scenario/labs';
import type {Subject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';

const SEED_MOST = 2 ** 31 - 1;
const SEED_COUNT_MAX = 1_000_000;

/** An option that npm swallowed, or undefined. */
export function swallowed(name: string): string | undefined {
  const value = process.env[npmVariable(name)];
  return value === '' ? undefined : value;
}

/** npm leaves an empty variable for `name` when it has swallowed `--no-name`. */
export function isSwallowedAsOff(name: string): boolean {
  return process.env[npmVariable(name)] === '';
}

/** Keeps a swallowed option from the processes that this one starts. */
export function forgetSwallowed(name: string): void {
  delete process.env[npmVariable(name)];
}

/** Both `problem-line` and `problemLine` give npm_config_problem_line. */
function npmVariable(name: string): string {
  const snakeCase = name.replace(/[A-Z]/g, '-$&').replaceAll('-', '_').toLowerCase();
  return `npm_config_${snakeCase}`;
}

/** An option that may be given more than once. */
export function collect(value: string, former: readonly string[] = []): readonly string[] {
  return [...former, value];
}

/** @throws WrongUse unless the text is a whole number from `least` to `most`. */
export function wholeNumber(text: string, option: string, least: number, most: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < least || value > most) {
    throw new WrongUse(`${option} takes a whole number from ${least} to ${most}, not "${text}"`);
  }
  return value;
}

/** Returns the seeds of --seed 7, --seeds 200 or --seeds 201-400, or undefined for the default. */
export function seedsAsked(seed?: string, seeds?: string): readonly number[] | undefined {
  if (seed !== undefined && seeds !== undefined) {
    throw new WrongUse('--seed names one seed and --seeds counts many: give one of them. To ' +
      'begin at a later seed, write --seeds 201-400');
  }
  if (seed !== undefined) return [wholeNumber(seed, '--seed', 0, SEED_MOST)];
  if (seeds === undefined) return undefined;
  const [, from, to] = /^(\d+)(?:-|\.\.)(\d+)$/.exec(seeds) ?? [];
  const first = wholeNumber(from ?? '1', '--seeds', 0, SEED_MOST);
  if (Number(to) < first) throw new WrongUse(`--seeds takes the lower seed first: ${to}-${from}`);
  const lastMax = Math.min(SEED_MOST, first + SEED_COUNT_MAX - 1);
  const last = wholeNumber(to ?? seeds, '--seeds', first, lastMax);
  return Array.from({length: last - first + 1}, (_, n) => first + n);
}

/**
 * Returns the subject with the program that runs lab 12, if that lab is among these.
 *
 * @param named the text of --program.
 * @throws WrongUse if the build fails, or if these labs cannot run the named program.
 */
export function withProgramFor(
  labs: readonly Lab[], subject: Subject, named: string | undefined,
): Subject {
  if (named === undefined && !labs.some(lab => lab.isFromScratch === true)) return subject;
  const {expectLabsOfPrograms, withOwnProgram} =
    require('../scenario/programs/home-program') as
      typeof import('../scenario/programs/home-program');
  if (named !== undefined) expectLabsOfPrograms(labs, named);
  return withOwnProgram(subject, named);
}
