/**
 * Tells an instructor which solutions students can recover from compiled code in a copy or a site.
 *
 * Read next: pasted/find-pasted.ts, which recognises that code in a submission.
 */
import {withNeeded} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {filesOf, huntedIn, neededFiles} from './choice';
import type {Choice, OwnedFile} from './choice';
import {FAULTS} from './hunt/hunted-builds';

/** Returns one line, or undefined if no compiled solution is shipped. */
export function describeRecoverable(choice: Choice): string | undefined {
  const labsByReason = {
    'omitted, but needed': neededFiles(choice).map(({lab}) => lab),
    'hunts': listHuntedFiles(choice).map(({lab}) => lab),
  };
  const groups = Object.entries(labsByReason)
    .filter(([, labs]) => labs.length > 0)
    .map(([reason, labs]) => `${nameLabs(labs)} (${reason})`);
  if (groups.length === 0) return undefined;
  return `Solutions can be recovered from its compiled code: ${groups.join('; ')}.`;
}

/** Lists the files of which the copy's hunts have builds. */
export function listHuntedFiles(choice: Choice): readonly OwnedFile[] {
  return filesOf(withNeeded(huntedIn(choice))).filter(({file}) => Object.hasOwn(FAULTS, file));
}

export function nameLabs(labs: readonly Lab[]): string {
  const numbers = [...new Set(labs.map(({number}) => number))];
  return `${numbers.length === 1 ? 'lab' : 'labs'} ${numbers.join(', ')}`;
}
