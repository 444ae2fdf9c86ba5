/**
 * The folder findings/ of the results: the similar pairs, which no later command could compute.
 *
 * Promises: no points depend on it. A file is named by its content, so git merges two clones'
 * findings without a conflict. A damaged file is skipped and named.
 * Read next: similar-pairs.ts; commands/items/download-findings.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {isRecord} from '../../host/json';
import {writeSharedFile} from '../../system/cache-file.js';
import {isFolder} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {checksumOf} from '../../runner/submission/checksum';
import {withoutTellingNotes} from '../journal/doubts';
import type {DownloadFinding, TestsFinding} from '../journal/doubts';
import {CannotWrite} from '../journal/journal';
import type {SoughtStudent} from '../people/forgotten-student';
import type {ClassGrades} from '../points/class-grades';

export const FINDINGS = 'findings';

const FILE_NAME = /^[a-z]+-([\da-f]{12})\.json$/;

export interface Excerpt {
  readonly file: string;
  readonly from: number;
  readonly to: number;
  /** A long stretch is cut. */
  readonly code: string;
}

/** A student of this class is known only by the checksum of the files that were compared. */
export interface PairSide {
  readonly checksum?: string;
  /** This names a submission of an earlier class, or the reference. */
  readonly name?: string;
  /** The share of its own fingerprints that the other side has too, from 0 to 1. */
  readonly share: number;
}

export interface PairFinding {
  readonly kind: 'pair';
  readonly labs: readonly number[];
  /** Its place in the list that the comparison printed. */
  readonly rank: number;
  readonly one: PairSide;
  readonly other: PairSide;
  readonly shared: number;
  /** These are set if two single files were compared. */
  readonly files?: readonly [string, string];
  readonly regions: readonly {
    readonly tokens: number; readonly one: Excerpt; readonly other: Excerpt;
  }[];
}

/** Only kits before the journal's schema 9 wrote doubts here. They are still read. */
export type StoredFinding = PairFinding | DownloadFinding | TestsFinding;

export class Findings {
  /** The names of the files that could not be read. */
  readonly damaged: string[] = [];
  private readonly folder: string;
  private readonly findingsByFile = new Map<string, StoredFinding>();

  constructor(resultsFolder: string) {
    this.folder = path.join(resultsFolder, FINDINGS);
    const names = isFolder(this.folder) ? fs.readdirSync(this.folder) : [];
    const files = names.filter(name => FILE_NAME.test(name));
    for (const file of files.sort()) {
      const finding = readFinding(path.join(this.folder, file));
      if (finding === undefined) this.damaged.push(file);
      else this.findingsByFile.set(file, finding);
    }
  }

  all(): readonly StoredFinding[] {
    return [...this.findingsByFile.values()];
  }

  fileOf(finding: StoredFinding): string {
    return `${finding.kind}-${hashFinding(finding)}.json`;
  }

  /** @throws CannotWrite */
  add(finding: StoredFinding): void {
    const file = this.fileOf(finding);
    try {
      const text = JSON.stringify({schema: 1, finding}, undefined, 1);
      writeSharedFile(path.join(this.folder, file), `${text}\n`);
    } catch (error) {
      throw new CannotWrite(`cannot write ${path.join(this.folder, file)}`, error);
    }
    this.findingsByFile.set(file, finding);
  }

  remove(isGone: (finding: StoredFinding) => boolean): void {
    for (const [file, finding] of this.findingsByFile) {
      if (!isGone(finding)) continue;
      removeNow(path.join(this.folder, file));
      this.findingsByFile.delete(file);
    }
  }
}

/** The name's hash shows that the content is what the kit wrote, whatever its line ends are. */
function readFinding(file: string): StoredFinding | undefined {
  try {
    const stored: unknown = JSON.parse(fs.readFileSync(file, 'utf8'));
    if (!isRecord(stored) || stored['schema'] !== 1) return undefined;
    const finding = stored['finding'] as StoredFinding;
    return hashFinding(finding) === FILE_NAME.exec(path.basename(file))![1] ? finding : undefined;
  } catch {
    return undefined;
  }
}

function hashFinding(finding: StoredFinding): string {
  return crypto.hash('sha256', JSON.stringify(finding)).slice(0, 12);
}

/** Brings the findings of merged results along, unless they may tell of a forgotten student. */
export function copyFindings(from: readonly string[], to: string, grades: ClassGrades): void {
  const findings = new Findings(to);
  const isKnown = isOfKnownFiles(grades);
  const forgottenAt = grades.acts.findLast(({type}) => type === 'forget')?.at ?? '';
  const laterActs = new Set(grades.acts.filter(({at}) => at > forgottenAt).map(({id}) => id));
  for (const finding of from.flatMap(folder => new Findings(folder).all())) {
    if (finding.kind === 'download' ? laterActs.has(finding.act) : isKnown(finding)) {
      findings.add(finding);
    }
  }
}

/** @param student is undefined if another clone has forgotten them, so their names are unknown. */
export function forgetFindings(
  resultsFolder: string, grades: ClassGrades | undefined, student?: SoughtStudent,
): void {
  const findings = new Findings(resultsFolder);
  const isKnown = isOfKnownFiles(grades);
  findings.remove(finding => !isKnown(finding));
  if (student === undefined) return;
  const isNamed = ({name = ''}: PairSide): boolean => student.isMentionedIn(name);
  findings.remove(finding => finding.kind === 'pair' && [finding.one, finding.other].some(isNamed));
  for (const finding of findings.all()) {
    const cleaned = withoutStudent(finding, student);
    if (hashFinding(cleaned) === hashFinding(finding)) continue;
    findings.add(cleaned);
    findings.remove(other => other === finding);
  }
}

function isOfKnownFiles(grades: ClassGrades | undefined): (finding: StoredFinding) => boolean {
  const handIns = [...grades?.people.owners.keys() ?? []];
  const checksums = new Set(handIns.map(({digest}) => checksumOf(digest)));
  return finding => finding.kind !== 'pair' ||
    [finding.one, finding.other].every(({checksum}) => !checksum || checksums.has(checksum));
}

function withoutStudent(finding: StoredFinding, student: SoughtStudent): StoredFinding {
  const clean = (text: string): string => student.withoutMentions(text);
  if (finding.kind === 'tests') return finding;
  if (finding.kind === 'download') {
    return withoutTellingNotes(finding, text => clean(text) !== text);
  }
  const cleanExcerpt = (excerpt: Excerpt): Excerpt => ({...excerpt, code: clean(excerpt.code)});
  const regions = finding.regions.map(region =>
    ({...region, one: cleanExcerpt(region.one), other: cleanExcerpt(region.other)}));
  return {...finding, regions};
}
