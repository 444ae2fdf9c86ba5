/**
 * Decides whether `flotilla cluster` runs the servers of lab 6, 7, 12 or 13.
 *
 * Read next: cluster-command.ts.
 */
import {refuseAbsentLabs} from '../../cli/absent-labs';
import {findLab, labNumbered} from '../../scenario/labs';
import {WrongUse} from '../../system/wrong-use';
import {KV_LAB, MEMBERS_LAB, OWN_LAB, TIMING_LAB} from './own-servers';

interface LabFlags {
  readonly lab: string | undefined;
  readonly program: string | undefined;
  readonly groups: number | undefined;
}

/** Without --lab, the command takes the first of these that the copy has. */
const LABS_WITH_SERVERS = [KV_LAB, OWN_LAB, TIMING_LAB, MEMBERS_LAB];

/** @throws WrongUse, UnknownLab */
export function chooseLab({lab: named, program, groups}: LabFlags): number {
  const labsHere = LABS_WITH_SERVERS.filter(isHere);
  const word = named ?? String(program !== undefined && isHere(OWN_LAB) ? OWN_LAB : labsHere[0]);
  refuseAbsentLabs([word]);
  const {number} = findLab(word);
  if (!labsHere.includes(number)) {
    const numbers = labsHere.toSorted((a, b) => a - b).map(String);
    const choices = new Intl.ListFormat('en-GB', {type: 'disjunction'}).format(numbers);
    throw new WrongUse(`a real cluster runs the servers of lab ${choices}, not those of lab ${
      number}`);
  }
  if (number === MEMBERS_LAB && !isHere(KV_LAB)) {
    throw new WrongUse(`the real cluster of lab ${number} needs your driver and transport of lab ${
      KV_LAB}, which is not part of this copy`);
  }
  if (number !== OWN_LAB && program !== undefined) {
    throw new WrongUse(isHere(OWN_LAB)
      ? `only lab ${OWN_LAB} runs a program: leave out --lab or --program`
      : `the servers of lab ${number} run your TypeScript: leave out --program`);
  }
  if (number !== KV_LAB && groups !== undefined) {
    throw new WrongUse(`--groups runs on the Raft of labs 1 to 7, not on that of lab ${number}`);
  }
  return number;
}

/**
 * Returns sentences for somebody who has not written the default lab, and may have meant another
 * lab or another language.
 *
 * @param lab the lab whose servers were started.
 */
export function adviseOtherLabs(refusal: string, lab: number = KV_LAB): string {
  if (lab === OWN_LAB && refusal.includes('createServer() is not written yet')) {
    return `${adviseLabs(refusal, lab)}. If your server is in another language, add --program ` +
      'with its main file or its command';
  }
  return adviseLabs(refusal, lab);
}

function adviseLabs(refusal: string, lab: number): string {
  const unwrittenLab = Number(/is not written yet \(lab (\d+)\)/.exec(refusal)?.[1]);
  const isUnwritten = unwrittenLab <= lab;
  if (!isUnwritten || lab === TIMING_LAB || lab !== LABS_WITH_SERVERS.find(isHere)) return '';
  let advice = '';
  if (isHere(TIMING_LAB)) {
    advice += `. To run your Raft of labs 1 and 3 to 6, use --lab ${TIMING_LAB}`;
  }
  if (lab !== OWN_LAB && isHere(OWN_LAB)) advice += `. To run your own Raft, add --lab ${OWN_LAB}`;
  return advice;
}

function isHere(lab: number): boolean {
  return labNumbered(lab) !== undefined;
}
