/**
 * Opens the sandbox that a command asked for, and refuses one that is too weak.
 *
 * Read next: ../../grade/sandbox/sandbox.ts.
 */
import {manualPage} from '../../cli/manual-page';
import {definedFields} from '../../host/json';
import {ControlFailed} from '../../grade/control-result';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import {WrongUse} from '../../system/wrong-use';
import {escapeControls} from '../../world/text-layout';
import type {SandboxReport} from '../../grade/model/grade';
import {describeSandboxChange} from '../../grade/model/sandbox-identity';
import {findSandbox} from '../../grade/sandbox/sandbox';
import type {Sandbox} from '../../grade/sandbox/sandbox';

/** A secure sandbox was required, and this machine has none. */
export class NotSecure extends WrongUse {}

/** Deno was asked for, and does not work here. */
export class NoDeno extends NotSecure {}

/** These options open the same sandbox each time, or none. */
export interface SandboxPlan extends SandboxOptions {
  readonly expected: SandboxReport;
  /** The names of the submissions whose language this sandbox cannot confine. */
  readonly programs: readonly string[];
}

/** The code that a command will run. These are called only if the sandbox is too weak for it. */
export interface PlannedCode {
  /** Names the submissions that have lab 12 in another language. */
  findPrograms?(): Promise<readonly string[]> | readonly string[];
  isAllSamples?(): Promise<boolean> | boolean;
}

/** @param slot differs for sandboxes that are open at the same time. @throws NotSecure */
export async function openSandbox(options: SandboxOptions, slot = 0): Promise<Sandbox> {
  const {atMost, usesDeno, expected} = options;
  const sandbox = await findSandbox({slot, ...definedFields({atMost, usesDeno, expected})})
    .catch(refuseDamagedKit);
  const refusal = findRefusal(sandbox, options);
  if (refusal === undefined) return sandbox;
  await sandbox.close();
  throw refusal;
}

function findRefusal({report, obstacles}: Sandbox, options: SandboxOptions): NotSecure | undefined {
  const {usesDeno, require, expected} = options;
  const change = describeSandboxChange(report, expected);
  if (change !== undefined) return new NotSecure(`${change}.${whyOf(report)}`);
  if (report.isSecure) return undefined;
  if (usesDeno === true && report.wall === undefined) {
    return new NoDeno(`--sandbox-deno: ${obstacles.at(-1)}`);
  }
  return require ? refuseUnconfined(report, options) : undefined;
}

function refuseUnconfined(report: SandboxReport, {exemptsSamples}: SandboxOptions): NotSecure {
  const best = `the best here is tier ${report.tier}, ${report.name}, which is not secure.` +
    whyOf(report);
  if (exemptsSamples !== true) return new NotSecure(`--require-sandbox: ${best}`);
  return new NotSecure(`no code was run, because it needs a sandbox: ${best}. See ` +
    `${manualPage('sandbox.md')}, or add --allow-unconfined to go without`);
}

/** The advice for submissions that have waited, because Deno confines only TypeScript. */
export function howToRunPrograms(): string {
  return `use sandbox tier 1 or 2, which is Linux with bubblewrap (${manualPage('sandbox.md')}), ` +
    'or add --allow-unconfined to go without';
}

/** @throws NotSecure */
export async function planSandbox(
  options: SandboxOptions, code: PlannedCode = {},
): Promise<SandboxPlan> {
  const {sandbox, plan} = await openPlannedSandbox(options, code);
  await sandbox.close();
  return plan;
}

/** Programs in other languages wait, unless no secure sandbox is required. @throws NotSecure */
export async function openPlannedSandbox(
  options: SandboxOptions, code: PlannedCode, slot = 0,
): Promise<{readonly sandbox: Sandbox; readonly plan: SandboxPlan}> {
  const sandbox = await openSandbox({...options, require: false}, slot);
  try {
    const isTooWeak = options.require && !sandbox.report.isSecure;
    const isExempt =
      isTooWeak && options.exemptsSamples === true && await code.isAllSamples?.() === true;
    if (isTooWeak && !isExempt) throw refuseUnconfined(sandbox.report, options);
    const require = options.require && !isExempt;
    const programs = sandbox.report.tier <= 2 ? [] : await code.findPrograms?.() ?? [];
    if (programs.length > 0 && !require) sandbox.allowPrograms();
    return {sandbox, plan: {...options, require, expected: sandbox.report, programs}};
  } catch (error) {
    await sandbox.close();
    throw error;
  }
}

/** @internal @throws NotSecure */
export async function sandboxReport(options: SandboxOptions): Promise<SandboxReport> {
  return (await planSandbox(options)).expected;
}

/** A run says first how well code is shut in, and why it is no better. */
export function sandboxLines(
  report: SandboxReport, programs: readonly string[] = [],
): readonly string[] {
  const {tier, name, isSecure, wall} = report;
  const judged = isSecure ? 'Secure.' : 'Not secure.';
  const isWallEnough = wall !== undefined && isSecure && programs.length === 0;
  const line = `Sandbox: tier ${tier}, ${name}. ${judged}${isWallEnough ? '' : whyOf(report)}`;
  if (programs.length === 0) return [line];
  const fate = isSecure ? 'are not graded here' : 'run unconfined';
  const names = escapeControls(programs.join(', '));
  return [line, `  Other languages need tier 1 or 2, so these submissions ${fate}: ${names}`];
}

function whyOf({why}: SandboxReport): string {
  return why === undefined ? '' : ` No better one, because ${why}`;
}

/** The sandbox is built from the kit's files and packages, so a missing one shows here first. */
function refuseDamagedKit(error: NodeJS.ErrnoException): never {
  if (error.code !== 'ENOENT' && error.code !== 'MODULE_NOT_FOUND') throw error;
  throw new ControlFailed(`its sandbox cannot be set up (${error.message})`);
}
