/**
 * Lists the uploads whose students are only a guess, or in dispute between two clones.
 *
 * Promises: even an exact full name withholds its lab, because the class list may lack a namesake.
 * Read next: points/unsure-matches.ts; course-notes.ts.
 */
import type {TeamPart} from '../../people/declared-teams';
import {listOwnerOptions} from '../../people/moodle-download';
import {naming} from '../../people/name-list';
import {studentLabel} from '../../people/student-label';
import type {ClassGrades} from '../../points/class-grades';
import {canConfirm, findOpen} from '../../points/confirmations';
import {
  describeFormerDoubt, isMatched, listOwnerItems, listStandingParts, listUnsureMatches,
} from '../../points/unsure-matches';
import type {MatchKind} from '../../points/unsure-matches';
import type {Item} from '../../reports/items/item';
import {
  confirmableItem, describeHandIn, describeOwners, listingItem, withCause,
} from '../../reports/items/make';

/** A name alone is only a suggestion, so the instructor gets to see each match. */
export function notesOnSuggestions(
  grades: ClassGrades, names: ReadonlySet<string>,
): readonly string[] {
  const newest = new Map(grades.people.parts.map(part => [part.handIn.submission, part]));
  const graded = [...newest.values()].filter(({handIn}) => names.has(handIn.submission));
  const carriedOver = graded.filter(part => isMatched('by another lab', part));
  const guessed = graded.filter(part => isMatched('by name alone', part));
  const matches = guessed.map(part => `  ${part.handIn.submission}: ${listOwners(part)}`);
  return [
    ...naming(withRemedy(describeMatches('by another lab', carriedOver), grades),
      carriedOver.map(one => one.handIn.submission)),
    ...matches.length === 0 ? []
      : [`${withRemedy(describeMatches('by name alone', guessed), grades)}:`, ...matches],
  ];
}

export function findMatchItems(grades: ClassGrades): readonly Item[] {
  return [...findUnsureMatches(grades), ...findDisputedOwners(grades)];
}

function findUnsureMatches(grades: ClassGrades): readonly Item[] {
  const {people} = grades;
  return listUnsureMatches(people).flatMap(matches => {
    const {how, parts, doubt} = matches;
    const subjects = parts.flatMap(part => {
      const {submission} = part.handIn;
      const shown = how === 'by name alone' ? `${submission} as ${listOwners(part)}` : submission;
      return describeOwners(part.handIn, grades)
        .map(owner => ({...owner, shown, detail: `handed in as "${submission}"`}));
    });
    const opening = describeMatches(how, parts);
    const items =
      withCause(listingItem(withRemedy(opening, grades), subjects, 'guessed-owner'), opening);
    if (!canConfirm(grades)) return items;
    const open = findOpen(describeFormerDoubt(matches, people), grades) && findOpen(doubt, grades);
    return confirmableItem(items[0]!,
      open && {code: open.code, confirms: listOwnerItems(matches, people)});
  });
}

function findDisputedOwners(grades: ClassGrades): readonly Item[] {
  const subjects = listStandingParts(grades.people)
    .filter(({sighting}) => sighting.confirmed === 'disputed')
    .map(({handIn}) => ({...describeHandIn(handIn, grades), name: handIn.submission}));
  const what = 'Two clones have confirmed different students for these submissions, so they ' +
    'count for nobody yet';
  return listingItem(what, subjects, 'guessed-owner',
    'Take the wrong confirmation back with course undo NUMBER (course history lists the numbers)');
}

function listOwners({owners}: TeamPart): string {
  return owners.map(owner => studentLabel(owner, [])).join(', ');
}

function describeMatches(how: MatchKind, parts: readonly TeamPart[]): string {
  if (how === 'by another lab') return 'The same students as under these names in another lab';
  const ways = parts.map(({sighting}) =>
    (sighting.isByIdWord === true ? 'by an id in the file name' : 'by name alone'));
  return `Matched ${[...new Set(ways)].sort().join(', or ')}`;
}

function withRemedy(opening: string, grades: ClassGrades): string {
  const options = listOwnerOptions(grades);
  return `${opening} (to name the students yourself, grade again with ${options})`;
}
