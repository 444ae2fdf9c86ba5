/**
 * Keeps the warnings that only a grading can give, because they are about its download.
 *
 * Promises: they stay until that grading is undone, or the lab's download is graded again.
 * Read next: reports/findings.ts; download-doubts.ts.
 */
import {definedFields} from '../../host/json';
import {countOf} from '../../report/markup';
import {groupedBy} from '../../system/grouped-by';
import {kitDigest} from '../grader/kit-digest';
import type {ActLine} from '../journal/acts';
import {labsWorthPoints} from '../journal/run-line';
import type {ClassGrades} from '../points/class-grades';
import {Findings} from '../reports/findings';
import type {DownloadFinding} from '../reports/findings';
import type {Matter} from '../reports/formats/report-maker';
import {joinedMatter, listingMatter} from '../reports/matters';
import type {Setup} from './grade-setup';

type GradingAct = Extract<ActLine, {type: 'grade'}>;

interface Download {
  readonly act: GradingAct;
  readonly finding: DownloadFinding;
}

/** A grading that brings nothing new records no act, so it speaks for the one that it repeats. */
export function keepDownloadFindings(
  {run, submissions, outFolder}: Setup, grades: ClassGrades,
  notes: Pick<DownloadFinding, 'doubts' | 'warnings' | 'leftBehind'>,
): void {
  const gradings = listGradings(grades)
    .filter(({labs}) => String(labs) === String(labsWorthPoints(run)));
  const source = run.act?.type === 'grade' ? run.act.source : undefined;
  const act = gradings.findLast(grading => grading.source === source) ?? gradings.at(-1);
  if (act === undefined) return;
  const findings = new Findings(outFolder);
  findings.remove(finding => finding.kind === 'download' && finding.act === act.id);
  const finding: DownloadFinding = {
    kind: 'download', act: act.id, submissionCount: submissions.length, ...notes,
    ...definedFields({shard: run.shard}),
  };
  const hasNotes = Object.values(notes).some(list => list.length > 0);
  const earlier = listDownloads(findings, grades);
  // A shard's journal lacks the earlier gradings.
  const mayReplace =
    run.shard !== undefined || earlier.some(other => replaces({act, finding}, other));
  if (hasNotes || mayReplace) findings.add(finding);
}

export function keepDoubtsAboutTests(
  resultsFolder: string, labs: readonly {readonly number: number}[], doubts: readonly string[],
): void {
  if (doubts.length === 0) return;
  new Findings(resultsFolder)
    .add({kind: 'tests', labs: labs.map(({number}) => number), kitDigest: kitDigest(), doubts});
}

export function findDownloadMatters(findings: Findings, grades: ClassGrades): readonly Matter[] {
  const standing = listStanding(findings, grades);
  return standing.flatMap(({act, finding: {doubts, warnings, leftBehind}}) => {
    const {labs, source} = act;
    const download = `the download of ${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(', ')}`;
    const overruled = doubts.length === 0 ? [] : [{
      text: `${source} was graded with --anyway (if that was right, grade it once more; ` +
        `otherwise see: course undo): ${doubts.join(' ')}`,
      headline: `${countOf(doubts.length, 'doubt')} about ${download}`,
    }];
    const warned = joinedMatter(warnings, download)
      .map(matter => ({...matter, text: `In ${source}: ${matter.text}`}));
    return [...overruled, ...warned, ...findLeftBehind(act, leftBehind, grades)]
      .map(matter => ({...matter, labs}));
  });
}

export function hasDownloadWarnings(resultsFolder: string, grades: ClassGrades): boolean {
  return listStanding(new Findings(resultsFolder), grades)
    .some(({finding}) => finding.warnings.length > 0);
}

function listStanding(findings: Findings, grades: ClassGrades): readonly Download[] {
  const downloads = listDownloads(findings, grades);
  const standing = downloads.filter((download, position) =>
    !downloads.slice(position + 1).some(later => replaces(later, download)));
  const byDownload = groupedBy(standing, ({act}) => `${act.labs.join()} ${act.source}`);
  return [...byDownload.values()].map(joinShards);
}

function joinShards(shards: readonly Download[]): Download {
  const join = (notes: 'doubts' | 'warnings'): readonly string[] =>
    [...new Set(shards.flatMap(shard => shard.finding[notes]))];
  const {act, finding} = shards[0]!;
  return {act, finding: {...finding, doubts: join('doubts'), warnings: join('warnings')}};
}

function findLeftBehind(
  {labs, source}: GradingAct, checksums: readonly string[], {grades}: ClassGrades,
): readonly Matter[] {
  const counting = grades.filter(grade => grade.labs.some(({lab, checksum = ''}) =>
    labs.includes(lab) && checksums.includes(checksum)));
  return listingMatter(
    `Not in ${source}, but an earlier submission still counts (course withdraw takes it out)`,
    counting.map(({submission}) => ({submission})),
    ['submission is not in the newest download', 'submissions are not in the newest download']);
}

/** The doubts hold for as long as the tests and the kit are the same. */
export function findTestMatters(findings: Findings): readonly Matter[] {
  return findings.all().filter(finding => finding.kind === 'tests')
    .filter(finding => finding.kitDigest === kitDigest())
    .map(({labs, doubts}) => ({
      text: `${doubts.join(' ')} Correct the test, and run: course regrade`,
      headline: 'The reference fails at least 1 test of your own', labs,
    }));
}

function listGradings({acts}: ClassGrades): readonly GradingAct[] {
  return acts.filter(act => act.type === 'grade').sort((a, b) => a.at.localeCompare(b.at));
}

/** The oldest comes first. An undone grading has none. */
function listDownloads(findings: Findings, grades: ClassGrades): readonly Download[] {
  const stored = findings.all().filter(finding => finding.kind === 'download');
  return listGradings(grades).flatMap(act =>
    stored.filter(finding => finding.act === act.id).map(finding => ({act, finding})));
}

/** A few latecomers do not replace the download of a class. */
function replaces(later: Download, earlier: Download): boolean {
  if (String(later.act.labs) !== String(earlier.act.labs)) return false;
  const {shard} = later.finding;
  const other = earlier.finding.shard;
  if (shard?.count === other?.count && shard?.index !== other?.index) return false;
  const count = later.finding.submissionCount;
  return later.act.source === earlier.act.source ||
    count > 1 && 2 * count > earlier.finding.submissionCount;
}
