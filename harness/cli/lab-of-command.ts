/**
 * The lab that a command was given which is made for some labs alone, such as `quiz` and `hunt`.
 *
 * Read next: tutor/quiz/quiz-command.ts; tutor/hunt/hunt-command.ts.
 */
import {allLabs, findNamed, folderOf, warmUp} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {refuseAbsentLabs} from './absent-labs';
import {WrongUse} from '../system/wrong-use';

export interface MadeFor {
  isMadeFor(lab: Lab): boolean;
  /** 'no questions are made for'. */
  readonly missing: string;
}

/** @throws WrongUse */
export function labOfCommand(word: string | undefined, {isMadeFor, missing}: MadeFor): Lab {
  const there = allLabs().filter(isMadeFor).map(folderOf).join(', ');
  if (word === undefined) throw new WrongUse(`name a lab: ${there}`);
  refuseAbsentLabs([word]);
  let lab: Lab;
  try {
    ({lab} = findNamed(word));
  } catch (error) {
    throw new WrongUse((error as Error).message);
  }
  if (lab === warmUp) throw new WrongUse(`${missing} the warm-up: there are some for ${there}`);
  if (isMadeFor(lab)) return lab;
  throw new WrongUse(`${missing} lab ${lab.number}, ${lab.name}: there are some for ${there}`);
}
