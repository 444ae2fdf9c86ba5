/**
 * `--similarity` of `grade` and `course grade`: compares a download, and keeps the pairs.
 *
 * Read next: similarity.ts; reports/similar-pairs.ts, which lists the kept pairs.
 */
import fs from 'node:fs';
import path from 'node:path';
import {print} from '../../../cli/leave';
import {labsWorthPoints} from '../../grading/run-line';
import type {People} from '../../people/people';
import type {ClassGrades} from '../../points/class-grades';
import {Findings} from '../../reports/findings';
import type {Excerpt, PairFinding, PairSide} from '../../reports/findings';
import {ownReports} from '../../reports/writing/report-files';
import {REGIONS_MAX, SIMILAR_PAGE} from '../../reports/similar-pairs';
import type {Document} from '../../similarity/document';
import type {Lines} from '../../similarity/regions';
import type {SimilarPair} from '../../similarity/report';
import {similarityCsv, similarityLines} from '../../similarity/similarity-text';
import {forgottenIn} from './grade-setup';
import type {Setup} from './grade-setup';
import {compareFolders} from './similarity';

const PAIRS_TOLD = 20;
const EXCERPT_LINES_MAX = 60;
const LINE_LENGTH_MAX = 200;

/** Returns a function that prints the list, for when the reports are written. @throws WrongUse */
export async function keepSimilarPairs(
  past: readonly string[], {folder, fileNames, outFolder, outShown, run}: Setup,
  {people}: ClassGrades,
): Promise<() => void> {
  const filter = forgottenIn(outFolder, []);
  const labs = labsWorthPoints(run);
  const report = await compareFolders({
    folder, past, fileNames, top: PAIRS_TOLD, choose: all => filter.filterList(all),
    teams: numberTeams(people, labs),
  });
  const found = [report.pairs, report.files]
    .flatMap(pairs => pairs.map((pair, position) => toFinding(pair, labs, position + 1)));
  const findings = new Findings(outFolder);
  const keys = new Set(found.map(pairKey));
  findings.remove(finding => finding.kind === 'pair' && keys.has(pairKey(finding)));
  for (const finding of new Map(found.toReversed().map(pair => [pairKey(pair), pair])).values()) {
    findings.add(finding);
  }
  return () => {
    // The reports have no list if no pair was found, and a shard has no reports.
    const own = ownReports(outFolder);
    if (!own.isUnchanged('similarity.csv')) own.write('similarity.csv', similarityCsv(report));
    print('', ...similarityLines(report), `The list is in ${outShown}/similarity.csv`);
    const page = `report/${SIMILAR_PAGE}`;
    if (fs.existsSync(path.join(outFolder, page))) print(`The code is in ${outShown}/${page}`);
  };
}

/** Submissions get one number if the same students own them in all of these labs. */
function numberTeams({owners}: People, labs: readonly number[]): ReadonlyMap<string, number> {
  const numbersByPerson = new Map([...new Set([...owners.values()].flat())]
    .map((person, number) => [person, number]));
  const keysByName = new Map<string, Record<number, string>>();
  for (const [{submission, assignment}, people] of owners) {
    const key = people.map(person => numbersByPerson.get(person)).sort().join();
    for (const lab of assignment.filter(own => labs.includes(own) && people.length > 1)) {
      keysByName.set(submission, {...keysByName.get(submission), [lab]: key});
    }
  }
  const teams = Map.groupBy([...keysByName], ([, keys]) => JSON.stringify(keys));
  return new Map([...teams.values()]
    .flatMap((uploads, number) => uploads.map(([name]) => [name, number] as const)));
}

function pairKey({labs, one, other, files}: PairFinding): string {
  const sides = [one, other].map(({checksum, name}) => checksum ?? name).sort();
  return JSON.stringify([labs, sides, files?.toSorted()]);
}

function toFinding(pair: SimilarPair, labs: readonly number[], rank: number): PairFinding {
  const {one, other, shared, files} = pair;
  const regions = pair.regions.slice(0, REGIONS_MAX).map(region => ({
    tokens: region.tokens, one: quoteLines(one, region.one), other: quoteLines(other, region.other),
  }));
  return {
    kind: 'pair', labs, rank, shared, ...files === undefined ? {} : {files},
    one: toSide(one, pair.shareOfOne), other: toSide(other, pair.shareOfOther), regions,
  };
}

function toSide({origin, name, checksum}: Document, share: number): PairSide {
  return origin === 'class' ? {checksum: checksum!, share} : {name, share};
}

function quoteLines({files}: Document, {file, from, to}: Lines): Excerpt {
  const {text} = files.find(({name}) => name === file)!;
  const lines = text.split(/\r?\n/).slice(from - 1, to);
  const shown = lines.slice(0, EXCERPT_LINES_MAX).map(line => line.slice(0, LINE_LENGTH_MAX));
  if (shown.length < lines.length) shown.push('…');
  return {file, from, to, code: shown.join('\n')};
}
