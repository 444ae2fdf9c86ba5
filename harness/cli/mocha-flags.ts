/**
 * The kit's options on mocha's command line. Each is obeyed or refused, because mocha ignores them.
 *
 * Mocha takes the word after an unknown option for a file, so a value needs `=`. It refuses
 * `--seed 7` itself, before it reads any settings.
 * Read next: mocha-config.ts; lab-commands.ts, which has the options.
 */
import {Command} from 'commander';
import type {Option} from 'commander';
import fs from 'node:fs';
import type {MochaChoice} from '../runner/mocha/mocha-session';
import type {TestOptions} from '../runner/test-options';
import {findSubject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';
import {EXIT} from './exit-codes';
import {addLabCommands} from './lab-commands';
import {seedsAsked} from './options';

const OBEYED = ['subject', 'program', 'step', 'id', 'seed', 'seeds', 'trace'] as const;
const SHARED_WITH_MOCHA = ['bail', 'grep', 'watch', 'reporter', 'reporter-option'];
/** These options are checked against all tests of a run, and a worker sees only one file. */
const NOT_PARALLEL = ['program', 'step', 'id'] as const;
/** Mocha's workers and restarts get this variable, but not the command line. */
const VARIABLE = 'FLOTILLA_MOCHA';

export type MochaFlags = Pick<TestOptions, typeof OBEYED[number]>;

export interface MochaRequest {
  readonly flags: MochaFlags;
  /** True if mocha loads all spec files into this process before the global setup. */
  readonly isSingleRun: boolean;
  /** The whole paths of the named files and folders. The default is the subject's own tests. */
  readonly tests?: readonly string[];
}

/** @param parsed the options as mocha has parsed them. @throws WrongUse */
export function readMochaFlags(parsed: Readonly<Record<string, unknown>>): MochaFlags {
  const program = new Command();
  addLabCommands(program);
  const flags: Record<string, unknown> = {};
  for (const command of program.commands) {
    for (const option of command.options) {
      const name = option.name();
      // Mocha reads --no-x as x=false.
      const value = parsed[option.negate ? name.replace('no-', '') : name];
      if (value === undefined || SHARED_WITH_MOCHA.includes(name)) continue;
      refuseUnlessObeyed(option, value, command);
      flags[name] = value;
    }
  }
  const serial = NOT_PARALLEL.find(name => name in flags);
  if (serial !== undefined && parsed['parallel'] === true) {
    throw new WrongUse(`--${serial} does not work with --parallel: leave one of them out`);
  }
  return flags;
}

function refuseUnlessObeyed(option: Option, value: unknown, command: Command): void {
  const {long, flags, required} = option;
  if (!OBEYED.some(name => name === option.name())) {
    throw new WrongUse(`mocha has no ${long}: use npx flotilla ${command.name()} ${flags}`);
  }
  if (required && (typeof value !== 'string' || value === '')) {
    throw new WrongUse(`under mocha, ${long} needs an equals sign: ${flags.replace(' ', '=')}`);
  }
  if (!required && value !== true) throw new WrongUse(`${long} takes no value`);
}

/** @throws WrongUse or UnknownSubject */
export function choiceFrom({subject, seed, seeds, ...others}: MochaFlags): MochaChoice {
  return {...others, subject: findSubject(subject), seeds: seedsAsked(seed, seeds)};
}

export function passOnRequest(request: MochaRequest): void {
  process.env[VARIABLE] = JSON.stringify(request);
}

/** An editor reads the settings in another process, so it passes nothing on. */
export function passedRequest(): MochaRequest {
  const text = process.env[VARIABLE];
  if (text === undefined) return {flags: {}, isSingleRun: false};
  return JSON.parse(text) as MochaRequest;
}

/** Ends mocha with one line, where it would print a stack. Other errors are thrown again. */
export function endIfWrongUse(error: unknown): never {
  const isMistake = error instanceof Error && ['UnknownSubject', 'WrongUse'].includes(error.name);
  if (!isMistake) throw error;
  fs.writeSync(process.stderr.fd, `flotilla: ${error.message}\n`);
  process.exit(EXIT.wrongUse);
}
