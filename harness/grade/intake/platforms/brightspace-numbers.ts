/**
 * Tells which of the two numbers in Brightspace's names is the student's.
 *
 * Promises: a number that several names share is the assignment's. One student's entries cannot
 * show that, so the course's earlier downloads decide for them.
 * Read next: brightspace.ts; gradebook/people/settled-names.ts, which asks again once more is
 * known.
 */
import type {RecordedName} from './platform';

export interface Numbered {
  readonly who: string;
  readonly numbers: readonly [string, string];
}

type Place = 0 | 1;

interface StudentPlace {
  readonly place: Place | undefined;
  /** False if it only keeps namesakes apart. */
  readonly isSure: boolean;
}

const PLACES = [0, 1] as const;

/** @param listRecords gives the names of earlier downloads. Those of this assignment are first. */
export function findStudentPlace(
  own: readonly Numbered[], listRecords: () => readonly (readonly RecordedName[])[],
): StudentPlace {
  const inDownload = placeInClass(own);
  if (inDownload !== undefined) return {place: inDownload, isSure: true};
  const records = listRecords();
  const [earlier = [], ...others] = records.map(listNumbered);
  const ofAssignment = [...earlier, ...own];
  const place = [ofAssignment, ...others].map(placeInClass).find(found => found !== undefined) ??
    placeOfKnownNumber(own, records);
  if (place !== undefined) return {place, isSure: true};
  const differs = (at: Place): boolean => ofAssignment.some(({numbers}) =>
    numbers[at] !== own[0]!.numbers[at]);
  return {place: PLACES.find(differs), isSure: false};
}

export function listNumbered(names: readonly RecordedName[]): readonly Numbered[] {
  return names.flatMap(({platformName: {name = '', numbers}}) =>
    (numbers === undefined ? [] : {who: name, numbers}));
}

/**
 * Finds the number that mostly belongs to one name alone. A few numbers may have several names: a
 * student marries, or the members of a group hand in by turns.
 */
function placeInClass(found: readonly Numbered[]): Place | undefined {
  if (countNames(found) < 2) return undefined;
  const places = PLACES.map(place => {
    const groups = [...Map.groupBy(found, ({numbers}) => numbers[place]).values()];
    const shared = groups.filter(group => countNames(group) > 1).length;
    return {place, count: groups.length, shared};
  });
  // A number that changes with each hand-in has more values than the student's.
  places.sort((a, b) => a.count - b.count);
  return (places.find(({count, shared}) => shared * 2 < count) ??
    places.findLast(({count}) => count > 1))?.place;
}

/** Kits before 0.11.0 recorded one number, which is the student's if the class had several. */
function placeOfKnownNumber(
  own: readonly Numbered[], records: readonly (readonly RecordedName[])[],
): Place | undefined {
  const known = records
    .map(names => names.flatMap(({platformName: {platform, number}}) =>
      (platform === 'brightspace' ? number ?? [] : [])))
    .filter(numbers => new Set(numbers).size > 1)
    .flat();
  const places = PLACES.filter(place => own.some(({numbers}) => known.includes(numbers[place])));
  return places.length === 1 ? places[0] : undefined;
}

function countNames(found: readonly Numbered[]): number {
  return new Set(found.map(({who}) => who)).size;
}
