/**
 * The similar pairs that a comparison has found, and whose submissions still stand.
 *
 * Promises: a pair stays until one of its submissions is replaced, withdrawn or undone, or until
 * staff confirm it.
 * Read next: findings.ts; html/similar-page.ts; commands/grade/grade-similarity.ts, which finds
 * them.
 */
import {stringify} from 'csv-stringify/sync';
import {countOf} from '../../feedback/report/markup';
import {checksumOf} from '../../runner/submission/checksum';
import {plainCell} from '../model/plain-text';
import {nameList} from '../people/name-list';
import type {ClassGrades} from '../points/class-grades';
import {canConfirm, findOpen} from '../points/confirmations';
import type {Confirmable} from '../points/confirmations';
import {pairForStaff} from './anonymous-view';
import type {Excerpt, Findings, PairFinding, PairSide} from './findings';
import type {Item} from './items/item';
import {findTeam, listShown} from './items/make';

export const SIMILAR_PAGE = 'similarity.html';
export const NO_VERDICT = 'A list to look at, never a verdict: there are few ways to write a ' +
  'small function, and partners, lectures and books leave traces too.';
/** A list tells of this many stretches of each pair. */
export const REGIONS_MAX = 5;

type Place = Omit<Excerpt, 'code'>;

/** A pair as a list shows it. */
export interface ListedPair {
  readonly one: {readonly name: string};
  readonly other: {readonly name: string};
  readonly shared: number;
  readonly shareOfOne: number;
  readonly shareOfOther: number;
  readonly files?: readonly [string, string] | undefined;
  readonly regions: readonly {
    readonly tokens: number; readonly one: Place; readonly other: Place;
  }[];
}

export interface StandingPair extends ListedPair {
  readonly labs: readonly number[];
  readonly regions: PairFinding['regions'];
  /** The name of its file in findings/. */
  readonly file: string;
  /** True if its regions have no code, because a side is anonymous. */
  readonly isAnonymized?: true;
  /** Only a course can confirm a pair. */
  readonly open?: Confirmable;
}

/** Maps a lab and a checksum to the grades that have it. A group appears once. */
type Holders = (lab: number, checksum: string) => readonly string[];

/** The newest lab comes first, and in it the most similar pair. */
export function listStandingPairs(
  findings: Findings, grades: ClassGrades,
): readonly StandingPair[] {
  const stored = findings.all().filter(finding => finding.kind === 'pair');
  if (stored.length === 0) return [];
  const holders = findHolders(grades);
  const ordered = stored.sort((a, b) => Math.max(...b.labs) - Math.max(...a.labs) ||
    Number(a.files !== undefined) - Number(b.files !== undefined) || a.rank - b.rank);
  const pairs = ordered.flatMap(finding => nameSides(finding, holders, findings.fileOf(finding))
    .flatMap(pair => unlessDismissed(pairForStaff(pair, grades.grades), finding, grades)));
  // Two clones may both have compared a lab.
  const alike = Map.groupBy(pairs, ({labs, one, other, files}) =>
    JSON.stringify([labs, [one.name, other.name].sort(), files?.toSorted()]));
  return [...alike.values()].map(([first]) => first!);
}

/** The comparisons of whole submissions and of single files share one code. */
function unlessDismissed(
  pair: StandingPair, {one, other}: PairFinding, grades: ClassGrades,
): readonly StandingPair[] {
  if (!canConfirm(grades)) return [pair];
  const {labs} = pair;
  const people = [pair.one, pair.other]
    .flatMap(({name}) => findTeam({submission: name, labs}, grades));
  const facts = [one, other].map(({checksum, name}) => checksum ?? name).sort();
  const open = findOpen({kind: 'similar pair', lab: labs[0], people, facts}, grades);
  return open === undefined ? [] : [{...pair, open}];
}

/** A submission stands if it counts, or if it is the newest, as a late one may be. */
function findHolders({grades, standingOf}: ClassGrades): Holders {
  const entries = grades.flatMap(grade => grade.labs.flatMap(({lab, checksum}) => {
    const handIns = standingOf(grade).handIns.filter(({asked}) => asked.includes(lab));
    const counted = handIns.findLast(({digest}) => checksumOf(digest) === checksum);
    const newest = handIns.findLast(({digest}) => digest !== '');
    return [counted, newest].flatMap(handIn => (handIn === undefined ? [] : {
      key: `${lab} ${checksumOf(handIn.digest)}`, given: handIn.submission, row: grade.submission,
    }));
  }));
  const entriesByKey = Map.groupBy(entries, ({key}) => key);
  return (lab, checksum) => {
    const byGivenName =
      Map.groupBy(entriesByKey.get(`${lab} ${checksum}`) ?? [], ({given}) => given);
    return [...byGivenName.values()].map(([first]) => first!.row);
  };
}

/** Students with identical files share a checksum, so one finding may be several pairs. */
function nameSides(finding: PairFinding, holders: Holders, file: string): readonly StandingPair[] {
  const {one, other, shared, files, regions} = finding;
  const named = finding.labs.flatMap(lab => {
    const listNames = ({checksum, name = ''}: PairSide): readonly string[] =>
      (checksum === undefined ? [name] : holders(lab, checksum));
    return listNames(one).flatMap(first => listNames(other).filter(second => second !== first)
      .map(second => ({lab, first, second})));
  });
  const byNames = Map.groupBy(named, ({first, second}) => JSON.stringify([first, second]));
  return [...byNames.values()].map(own => ({
    one: {name: own[0]!.first}, other: {name: own[0]!.second}, labs: own.map(({lab}) => lab),
    shareOfOne: one.share, shareOfOther: other.share, shared, files, regions, file,
  }));
}

/** Makes one item for each comparison's labs. */
export function findPairItems(pairs: readonly StandingPair[]): readonly Item[] {
  return [...Map.groupBy(pairs, ({labs}) => String(labs)).values()].map(own => {
    const {labs} = own[0]!;
    const byNames =
      Map.groupBy(own, ({one, other}) => JSON.stringify([one.name, other.name].sort()));
    const subjects = [...byNames.values()].map(same => {
      const {one, other, open} = same.at(-1)!;
      const shown = `${one.name} and ${other.name}`;
      return {shown, submission: one.name, other: other.name, labs, ...open};
    });
    const headline = countOf(subjects.length, 'pair shares code', 'pairs share code');
    const text = `${headline} in ${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}, which ` +
      `is a lead and no proof (see report/${SIMILAR_PAGE}): ${nameList(listShown(subjects))}`;
    const codedItems = own.flatMap(({open}) => (open ? {...open, submission: undefined} : []));
    const remedy = codedItems.length > 0 ? undefined
      : 'Read the code. To dismiss a harmless pair, delete the file that the page names';
    const details = [`${headline}, which is a lead and no proof`];
    return {
      kind: 'similar', labs, about: subjects, text, details, remedy, codedItems, page: SIMILAR_PAGE,
    };
  });
}

/** Writes one row for each stretch of a pair, or one row for a pair without any. */
export function pairsCsv(pairs: readonly ListedPair[]): string {
  const header = [
    'rank', 'kind', 'one', 'other', 'shared fingerprints', 'percent of one', 'percent of other',
    'tokens', 'file of one', 'from', 'to', 'file of other', 'from', 'to',
  ];
  const pairsByKind =
    Map.groupBy(pairs, ({files}) => (files === undefined ? 'submission' : 'file'));
  const rows = [...pairsByKind].flatMap(([kind, own]) => own.flatMap((pair, position) => {
    const {one, other, shared, shareOfOne, shareOfOther, regions} = pair;
    const head = [
      position + 1, kind, plainCell(one.name), plainCell(other.name), shared,
      sharePercent(shareOfOne), sharePercent(shareOfOther),
    ];
    if (regions.length === 0) return [[...head, '', '', '', '', '', '', '']];
    return regions.slice(0, REGIONS_MAX).map(region => [
      ...head, region.tokens,
      ...[region.one, region.other].flatMap(({file, from, to}) => [plainCell(file), from, to]),
    ]);
  }));
  return stringify([header, ...rows], {record_delimiter: '\r\n'});
}

export function sharePercent(share: number): number {
  return Math.round(100 * share);
}
