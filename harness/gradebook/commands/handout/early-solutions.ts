/**
 * Stops a release or a site that would give away the compiled solution of a lab with points.
 *
 * Such a solution leaves only by --unlock, or by --hunts on a command that names its lab. Dates
 * play no part, because late work may earn points for any length of time.
 * Promises: a refusal has a command that goes on. Solutions in the last release stop nothing.
 * Read next: handout/recoverable-labs.ts, which lists those solutions; filled-skeleton.ts.
 */
import {FINISHED} from '../../../protocols/given-files';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {shellOption} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import {choiceBehind} from '../../../handout/carried-choice';
import {huntedIn, isUnlocked, listUnhuntedLabs, neededFiles} from '../../../handout/choice';
import type {Choice, OwnedFile} from '../../../handout/choice';
import {listHuntedFiles, nameLabs} from '../../../handout/recoverable-labs';
import type {LastRelease} from '../../../handout/releases';
import {DEFAULT_POLICY, worthOf} from '../../../grade/model/policy';
import type {Policy} from '../../../grade/model/policy';

/** An advised command differs from the refused one only in these words. */
export interface AdvisedRelease {
  /** This is a list such as '1,3-5'. It is empty if the command names no lab. */
  readonly labs: string;
  /** These labs are unlocked in addition. */
  readonly unlock: readonly string[];
  readonly hunts: boolean;
}

export interface Releasing {
  readonly last: Pick<LastRelease, 'files' | 'labs'> | undefined;
  /** The labs that this command names. With --hunts, the instructor asks for their solutions. */
  readonly named: readonly Lab[];
  readonly asksForHunts: boolean;
  readonly policy: Policy | undefined;
  writeCommand(advised: AdvisedRelease): string;
}

const LATE_WORK = 'Even after a due date, late work may still earn points.';

/** @throws WrongUse */
export function refuseEarlySolutions(choice: Choice, releasing: Releasing): void {
  if (choice.isSelfStudy === true) return;
  const {last, named, asksForHunts, policy, writeCommand} = releasing;
  const shipped = listShippedFiles(last);
  const omitted = findLabsWithPoints(neededFiles(choice), shipped, policy);
  const unnamed = findLabsWithPoints(listLockedHuntedFiles(choice), shipped, policy)
    .filter(lab => !named.includes(lab) && !omitted.includes(lab));
  if (omitted.length === 0 && unnamed.length === 0) return;

  // A first release has only the labs that it names, and hunts end at the last one that is named.
  const kept = last === undefined ? choice.labs : named;
  const lastHunted = unnamed.length === 0 ? [] : huntedIn(choice).slice(-1);
  const giveAway = writeCommand({
    labs: writeLabRanges([...kept, ...unnamed, ...lastHunted]),
    unlock: omitted.map(({number}) => String(number)),
    hunts: asksForHunts,
  });
  const reasons = [
    ...omitted.length === 0 ? [] : [`${nameLabs(omitted)}, which your labs run on`],
    ...unnamed.length === 0 ? [] : [`${nameLabs(unnamed)}, which the hunts contain`],
  ];
  const refusal = 'nothing was released, because students would get the compiled solution of ' +
    `${reasons.join(', and of ')}. ${LATE_WORK}`;
  if (omitted.length === 0) {
    throw new WrongUse(`${refusal} Wait, or give the solutions away: ${giveAway}`);
  }
  const missing = listMissingLabs(choice, shipped, policy);
  const labs = writeLabRanges([...kept, ...missing]);
  const releaseToo = writeCommand({labs, unlock: [], hunts: false});
  throw new WrongUse(`${refusal} Release ${nameLabs(missing)} too (${releaseToo}), or give the ` +
    `solutions away: ${giveAway}`);
}

/** A site without a release has no way to unlock a lab. @throws WrongUse */
export function refuseSolutionsOnSite(choice: Choice): void {
  const omitted = findLabsWithPoints(neededFiles(choice), []);
  if (omitted.length === 0) return;
  const labs = writeLabRanges([...choice.labs, ...listMissingLabs(choice, [])]);
  throw new WrongUse('the site was not made, because every visitor would get the compiled ' +
    `solution of ${nameLabs(omitted)}, which your labs run on. ${LATE_WORK} ` +
    `To include the earlier labs, use ${shellOption('--labs', labs)}`);
}

/** Returns the labs that a later command must name to add the missing hunts, such as '1,3-4'. */
export function writeLabsForHunts(choice: Choice): string {
  const shipped = listHuntedFiles(choice).map(({file}) => file);
  const contained = listLockedHuntedFiles({...choice, withHunts: choice.labs})
    .filter(({file, lab}) => !shipped.includes(file) && choice.labs.includes(lab))
    .map(({lab}) => lab);
  return writeLabRanges([...contained, ...listUnhuntedLabs(choice)]);
}

/** Lists the labs to add so that none with points is omitted. An added lab may need more. */
function listMissingLabs(
  choice: Choice, shipped: readonly string[], policy?: Policy,
): readonly Lab[] {
  const omitted = findLabsWithPoints(neededFiles(choice), shipped, policy);
  if (omitted.length === 0) return [];
  const further = listMissingLabs({...choice, labs: [...choice.labs, ...omitted]}, shipped, policy);
  return allLabs().filter(lab => omitted.includes(lab) || further.includes(lab));
}

function listLockedHuntedFiles(choice: Choice): readonly OwnedFile[] {
  return listHuntedFiles(choice).filter(({file}) => !isUnlocked(choice, file));
}

function listShippedFiles(last: Releasing['last']): readonly string[] {
  if (last === undefined) return [];
  const compiled = [...last.files.keys()]
    .filter(file => file.startsWith(`${FINISHED}/`))
    .map(file => file.slice(FINISHED.length + 1));
  return [...compiled, ...listHuntedFiles(choiceBehind(last)).map(({file}) => file)];
}

function findLabsWithPoints(
  files: readonly OwnedFile[], shipped: readonly string[], policy: Policy = DEFAULT_POLICY,
): readonly Lab[] {
  const labs = files.filter(({file}) => !shipped.includes(file)).map(({lab}) => lab);
  return [...new Set(labs)].filter(lab => worthOf(policy, lab) > 0);
}

/** Returns a list such as '1,3-5'. */
function writeLabRanges(labs: readonly Lab[]): string {
  const numbers = allLabs().filter(lab => labs.includes(lab)).map(({number}) => number);
  const firsts = numbers.filter(number => !numbers.includes(number - 1));
  const lasts = numbers.filter(number => !numbers.includes(number + 1));
  return firsts
    .map((first, index) => (first === lasts[index] ? `${first}` : `${first}-${lasts[index]}`))
    .join(',');
}
