/**
 * The sandbox options, which every command takes that runs students' code for staff.
 *
 * Promises: a secure sandbox is required, unless an option asks to go without.
 * Read next: grading/sandbox-tier.ts, which enforces that.
 */
import type {Command} from 'commander';
import {wholeNumber} from '../../cli/options';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import type {SandboxReport} from '../../grade/model/grade';

export interface ConfinementFlags {
  readonly allowUnconfined?: boolean;
  readonly requireSandbox?: boolean;
}

export interface SandboxFlags extends ConfinementFlags {
  readonly sandboxAtMost?: string;
  readonly sandboxDeno?: boolean;
}

/** @param condition opens the help texts if only one use of the command runs code. */
export function addConfinementOptions(command: Command, condition = ''): Command {
  const allow = command.createOption('--allow-unconfined',
    `${condition}also run code that the sandbox cannot confine; only for people you trust`);
  return command
    .addOption(allow.conflicts('requireSandbox'))
    .option('--require-sandbox',
      `${condition}never run code unconfined, whatever the code and the other options are`);
}

export function addSandboxOptions(command: Command, condition = ''): Command {
  return addConfinementOptions(command, condition)
    .option('--sandbox-at-most <tier>', `${condition}limit the sandbox to this tier, from 1 ` +
      '(strongest) to 4; without --sandbox-deno, 3 and 4 run code unconfined')
    .option('--sandbox-deno', `${condition}run TypeScript under Deno, on tier 3 or 4`);
}

/** @throws WrongUse */
export function sandboxAsked(flags: SandboxFlags): SandboxOptions {
  const limits = limitsAsked(flags);
  if (flags.requireSandbox === true) return {...limits, require: true};
  const {atMost = 1, usesDeno = false} = limits;
  const rulesOutSecurity = atMost >= 3 && !usesDeno;
  if (flags.allowUnconfined === true || rulesOutSecurity) return {...limits, require: false};
  return {...limits, require: true, exemptsSamples: true};
}

function limitsAsked(
  {sandboxAtMost, sandboxDeno}: SandboxFlags,
): Pick<SandboxOptions, 'atMost' | 'usesDeno'> {
  const atMost = sandboxAtMost === undefined ? undefined
    : wholeNumber(sandboxAtMost, '--sandbox-at-most', 1, 4) as SandboxReport['tier'];
  if (sandboxDeno === true) return {atMost: atMost === 4 ? 4 : 3, usesDeno: true};
  return atMost === undefined ? {} : {atMost};
}
