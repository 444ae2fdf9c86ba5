/**
 * Finds the uploads whose students the kit has only guessed, and what confirming them stores.
 *
 * Promises: pure. A match stays in doubt until staff or a roster confirm it, or its submission is
 * withdrawn.
 * Read next: people/confirmed-owners.ts; commands/items/match-items.ts, which words them.
 */
import type {ConfirmedItem} from '../journal/acts';
import type {HandIn} from '../journal/hand-ins';
import type {TeamPart} from '../people/declared-teams';
import type {People} from '../people/people';
import {studentLabel} from '../people/student-label';
import {toItem} from './confirmations';
import type {Doubt} from './confirmations';
import {teamIn} from './reach';

export type MatchKind = 'by name alone' | 'by another lab';

/** The matches of one kind whose first lab is the same. */
export interface UnsureMatches {
  readonly how: MatchKind;
  readonly parts: readonly TeamPart[];
  readonly doubt: Doubt;
}

export function listUnsureMatches(people: People): readonly UnsureMatches[] {
  return (['by name alone', 'by another lab'] as const).flatMap(how => {
    const unsure = listStandingParts(people).filter(part => isMatched(how, part));
    const byLab = Map.groupBy(unsure, ({handIn}) => handIn.assignment[0]!);
    return [...byLab].sort(([a], [b]) => a - b).map(([lab, parts]) => {
      const facts = parts.map(({handIn, named}) =>
        JSON.stringify([describeUpload(handIn), named.map(({student}) => student?.id)])).sort();
      const senders = [...new Set(parts.flatMap(({named}) => named))];
      return {how, parts, doubt: {kind: `matched ${how}`, lab, people: senders, facts}};
    });
  });
}

/** Returns the newest upload of each name in each assignment, unless it is withdrawn. */
export function listStandingParts(people: People): readonly TeamPart[] {
  // A submission on Brightspace is renamed once the student's number is known.
  const identify = ({assignment, submission, stated}: HandIn): string =>
    `${assignment} ${stated.platformName?.numbers?.join() ?? submission}`;
  const newest = new Map(people.parts.map(part => [identify(part.handIn), part]));
  return [...newest.values()].filter(({handIn}) =>
    handIn.assignment.some(lab => !people.isWithdrawn(handIn, lab)));
}

export function isMatched(how: MatchKind, {handIn, sighting, named, owners}: TeamPart): boolean {
  const {isSuggested = false, isCarriedOver = false, students, account, confirmed} = sighting;
  if (confirmed !== undefined) return false;
  // A platform's account is the same student's in every lab.
  if (how === 'by another lab') return isCarriedOver && students.length === 1 && !account;
  return isSuggested || isCarriedOver && named.length > 1 ||
    owners.some(({matchedByName}) => matchedByName.has(handIn.submission));
}

/** Each item names an upload's sender. Her team is still the one that the course declares. */
export function listOwnerItems(
  {parts, doubt: {kind, lab}}: UnsureMatches, people: People,
): readonly ConfirmedItem[] {
  return parts.map(({handIn, named}) => {
    const upload = describeUpload(handIn);
    return {...toItem({kind, lab, people: named, facts: [upload]}, people), upload};
  });
}

/** Versions 0.10.0 and 0.11.0 made the code of these matches from this doubt. */
export function describeFormerDoubt({how, parts, doubt}: UnsureMatches, people: People): Doubt {
  const team = parts.flatMap(({owners: [first]}) => {
    const standing = first && people.standingOf(first);
    return standing === undefined ? [] : teamIn(standing, doubt.lab!, people);
  });
  const facts = parts.map(({handIn: {submission, assignment}, owners}) => {
    const labels = owners.map(owner => studentLabel(owner, [])).join(', ');
    const match = how === 'by name alone' ? `${submission} as ${labels}` : submission;
    return JSON.stringify([assignment, [match]]);
  });
  return {...doubt, kind: how, people: [...new Set(team)], facts: [...new Set(facts)].sort()};
}

function describeUpload(handIn: HandIn): NonNullable<ConfirmedItem['upload']> {
  const numbers = handIn.stated.platformName?.numbers;
  return {name: handIn.submission, labs: handIn.assignment, ...numbers && {numbers}};
}
