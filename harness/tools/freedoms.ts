/**
 * `flotilla mutants --freedoms`: permitted variants of the reference against every lab they are
 * part of.
 *
 * Variants that change different lines are tried together. Where they lose points, each is tried
 * alone; so are those that a rule forbids.
 * Promises: prints by lab how many variants have full points, how many lose some because of a rule
 * that students read, and which lose some for no such reason. Exit 1 if there is one of the last.
 * Read next: tests/kit/freedoms/freedom.ts.
 */
import type {Freedom} from '../../tests/kit/freedoms/freedom';
import * as kitFreedoms from '../../tests/kit/freedoms/lay-over';
import type {Host} from '../host/box';
import {InProcessHost} from '../host/in-process-host';
import {Watchdog} from '../host/watchdog';
import {isRandom} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {allLabs, findLab} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import {resultOf} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {leave} from '../cli/leave';

type FreedomFolder = Pick<typeof kitFreedoms, 'layOver'>;

/** Variants that do not pass all scenarios of a lab, alone or together. */
export interface Loss {
  readonly members: readonly Freedom[];
  /** 'returning-leader: S1 has applied [] — it must be …', one for each scenario. */
  readonly claims: readonly string[];
}

/** Seeds of a random world: about as many as a grade runs. */
const FEW = 5;
const CLAIMS_SHOWN = 6;

export async function freedomsCommand(labsNamed: readonly string[]): Promise<void> {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  const rows: string[] = [];
  let isFair = true;
  for (const lab of labsNamed.length === 0 ? allLabs() : labsNamed.map(findLab)) {
    const all = kitFreedoms.allFreedoms().filter(freedom => kitFreedoms.isFor(lab, freedom));
    if (all.length === 0) continue;
    const fair = all.filter(({forbiddenBy}) => forbiddenBy === undefined);
    const others = all.filter(freedom => !fair.includes(freedom)).map(freedom => [freedom]);
    const options = {folder: kitFreedoms, host, seedsMost: FEW};
    const lost = await lossesOf(lab, kitFreedoms.groupsWithAllPairs(fair), options);
    const forbidden = await lossesOf(lab, others, options);
    for (const loss of forbidden) tellForbidden(lab, loss);
    for (const loss of lost) tellLost(lab, loss);
    isFair &&= lost.length === 0;
    const losers = new Set(lost.flatMap(({members}) => members)).size;
    const full = all.length - forbidden.length - losers;
    rows.push([`${lab.number} · ${lab.name}`, all.length, full, forbidden.length, losers]
      .join(' | '));
  }
  await host.close();
  printLine('| lab | freedoms tried | full points | forbidden by a stated rule | lose points |');
  printLine('| --- | --- | --- | --- | --- |');
  for (const row of rows) printLine(`| ${row} |`);
  await leave(isFair ? 0 : 1);
}

interface Trial {
  readonly folder: Pick<FreedomFolder, 'layOver'>;
  readonly host: Host;
  /** Random worlds run with their first seeds only. */
  readonly seedsMost: number;
}

/** Tries groups of variants, and of those that lose points each member. */
export async function lossesOf(
  lab: Lab, groups: readonly (readonly Freedom[])[], trial: Trial,
): Promise<readonly Loss[]> {
  const losses: Loss[] = [];
  for (const members of groups) {
    const claims = await claimsAgainst(trial.folder.layOver(...members), lab, trial);
    if (claims.length === 0) continue;
    const alone = members.length === 1 ? []
      : await lossesOf(lab, members.map(member => [member]), trial);
    losses.push(...alone.length > 0 ? alone : [{members, claims}]);
  }
  return losses;
}

async function claimsAgainst(
  subject: Subject, lab: Lab, {host, seedsMost}: Trial,
): Promise<readonly string[]> {
  const claims: string[] = [];
  for (const definition of [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)]) {
    const seeds = seedsFor(definition, seedsMost);
    const {verdict, shown} = await resultOf(definition, {subject, host, explain: false, seeds});
    if (verdict === 'passed') continue;
    const claim = (shown.failure?.parts.claim ?? verdict).replaceAll(/\s+/g, ' ');
    claims.push(`${definition.name}: ${claim}`);
  }
  return claims;
}

function seedsFor(definition: ScenarioDefinition, most: number): readonly number[] {
  return isRandom(definition) ? definition.seeds.slice(0, most) : definition.seeds;
}

function tellForbidden(lab: Lab, {members: [freedom], claims}: Loss): void {
  const {page = '', says = ''} = freedom?.forbiddenBy ?? {};
  printLine(`lab ${lab.number}  forbidden  ${freedom?.id ?? ''} (${claims.length} scenarios): ` +
    `"${says}" (${page})`);
}

function tellLost(lab: Lab, {members, claims}: Loss): void {
  printLine(`lab ${lab.number}  LOSES      ${members.map(({id}) => id).join(' with ')}`);
  for (const claim of claims.slice(0, CLAIMS_SHOWN)) printLine(`       ${claim}`);
  if (claims.length > CLAIMS_SHOWN) printLine(`       and ${claims.length - CLAIMS_SHOWN} more`);
}

function printLine(line: string): void {
  process.stdout.write(`${line}\n`);
}
