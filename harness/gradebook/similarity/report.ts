/**
 * Ranks submissions of a class by the code they share: a list to look at, never a verdict.
 *
 * What everybody was given does not count: the skeleton, the given half, and whatever many share.
 * The reference and former classes are compared with, too.
 * Promises: a submission that cannot be read is named, and does not stop the others. The same
 * folders give the same list.
 * Own code, since `@dodona/dolos-lib` needs a C++ compiler to install and takes 330 MB.
 * Read next: similarity-text.ts, how it is printed.
 */
import fs from 'node:fs';
import path from 'node:path';
import {huntedLab} from '../../handout/hunt/hunted-builds';
import {root} from '../../host/register.js';
import {findProgramLab} from '../../scenario/programs/own-language';
import {allLabs, folderOf, isSearched, warmUp} from '../../scenario/labs';
import {checksumOf} from '../../runner/submission/checksum';
import {listFilesDeep} from '../../system/folder-entries';
import {isProgramSource} from '../../system/source-names';
import {submissionsIn} from '../../grade/intake/class-folder';
import {Refused, take} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import {listCourseTexts} from '../../handout/course-skeleton';
import {commonMostFor, filePairsAmong, hashesOf, pairsAmong} from './comparison';
import type {ComparisonOptions, Pair} from './comparison';
import {documentFrom, hashesIn} from './document';
import type {Document, Origin} from './document';
import {regionsOf} from './regions';
import type {Region} from './regions';
import {listUnitExamples} from './unit-examples';

export interface SimilarityFolders {
  /** A folder with a folder or an archive for each submission. */
  readonly submissions: string;
  /** The same of former classes. */
  readonly past?: readonly string[];
  /** The pattern for the names of a platform that the kit does not know. */
  readonly fileNames?: string | undefined;
}

export interface SimilarityOptions {
  /** Returns the submissions of a folder that may be compared. */
  readonly choose?: ((all: readonly Submission[]) => readonly Submission[]) | undefined;
  /** Maps the names of this class's submissions to their teams. */
  readonly teams?: ReadonlyMap<string, number> | undefined;
  /** How many pairs are wanted, of submissions and of single files each; 20 if absent. */
  readonly top?: number;
}

export interface SimilarPair extends Pair {
  readonly regions: readonly Region[];
}

export interface SimilarityReport {
  /** How many of this class, and of former ones. */
  readonly compared: Readonly<Record<Origin, number>>;
  readonly notCompared: readonly {readonly name: string; readonly why: string}[];
  /** The most alike first. */
  readonly pairs: readonly SimilarPair[];
  /** Single files that are alike, of submissions that are not told above. */
  readonly files: readonly SimilarPair[];
}

const TOP = 20;
/** Five shared fingerprints in a row are some eight lines that stand in few other submissions. */
const SHARED_LEAST = 5;

export async function similarityReport(
  {submissions, past = [], fileNames}: SimilarityFolders,
  {top = TOP, choose = all => all, teams}: SimilarityOptions = {},
): Promise<SimilarityReport> {
  const reader = new Reader();
  await reader.read(choose(submissionsIn(submissions, fileNames)), 'class');
  for (const folder of past) {
    const prefix = `${path.basename(path.resolve(folder))}/`;
    await reader.read(choose(submissionsIn(folder, fileNames)), 'past', prefix);
  }
  reader.readReference();
  const {notCompared} = reader;
  const documents = reader.documents.map(document =>
    (document.origin === 'class' ? {...document, team: teams?.get(document.name)} : document));
  const options = {commonMost: commonMostFor(documents.length), sharedLeast: SHARED_LEAST};
  const isMeant = rareIn(documents, options);
  const detailed = (pair: Pair): SimilarPair => ({...pair, regions: regionsFor(pair, isMeant)});
  const pairs = pairsAmong(documents, options).slice(0, top);
  const told = new Set(pairs.map(namesOf));
  const files = filePairsAmong(documents, options).filter(pair => !told.has(namesOf(pair)));
  return {
    compared: countsOf(documents), notCompared,
    pairs: pairs.map(detailed), files: files.slice(0, top).map(detailed),
  };
}

class Reader {
  readonly documents: Document[] = [];
  readonly notCompared: {name: string; why: string}[] = [];
  private readonly given = givenHashes();

  async read(submissions: readonly Submission[], origin: Origin, prefix = ''): Promise<void> {
    for (const submission of submissions) {
      const name = `${prefix}${submission.name}`;
      try {
        const {texts, digest} = await take(submission);
        this.add({name, origin, checksum: checksumOf(digest)},
          [...texts].map(([file, text]) => [file, text.toString('utf8')]));
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        this.notCompared.push({name, why: error.message});
      }
    }
  }

  /** A copy of the kit without it has nothing to compare with. */
  readReference(): void {
    if (!fs.existsSync(path.join(root, 'reference'))) return;
    // Every student has builds of it, to hunt mistakes on, and could hand them in.
    const lab = allLabs().findLast(isSearched);
    const builds = Object.entries(lab === undefined ? {} : huntedLab(lab).right)
      .map(([file, text]) => [`hunt/${file}`, text] as const);
    this.add({name: 'the reference', origin: 'reference'}, [...textsBelow('reference'), ...builds]);
  }

  private add(
    whose: Omit<Document, 'files'>, texts: readonly (readonly [string, string])[],
  ): void {
    this.documents.push(documentFrom(whose, texts, this.given));
  }
}

/**
 * Includes the pages' unit tests, the starters of lab 12, every text that the course has released,
 * and hashes that the skeletons and unit tests of earlier kits have.
 */
export function givenHashes(): ReadonlySet<number> {
  const texts = [...textsBelow('skeleton'), ...textsBelow('harness/raft')].map(([, text]) => text);
  const examples = listUnitExamples().map(({text}) => text);
  const former = require('./former-skeletons.json') as readonly number[];
  const given = [...texts, ...listCourseTexts(), ...examples, ...starterTexts()];
  return new Set([...hashesIn(given), ...former]);
}

function starterTexts(): readonly string[] {
  const lab = findProgramLab();
  if (lab === undefined) return [];
  const folder = path.join(root, 'labs', folderOf(lab), 'starters');
  return listFilesDeep(folder).filter(isProgramSource)
    .map(file => fs.readFileSync(path.join(folder, file), 'utf8'));
}

function textsBelow(folder: string): readonly (readonly [name: string, text: string])[] {
  const place = path.join(root, folder);
  return listFilesDeep(place)
    .filter(file => file.endsWith('.ts') && path.dirname(file) !== warmUp.name).sort()
    .map(file => [file.split(path.sep).join('/'), fs.readFileSync(path.join(place, file), 'utf8')]);
}

/** Whether few enough documents have a hash. */
function rareIn(
  documents: readonly Document[], {commonMost}: ComparisonOptions,
): (hash: number) => boolean {
  const counts = new Map<number, number>();
  for (const {files} of documents) {
    for (const hash of hashesOf(files)) counts.set(hash, (counts.get(hash) ?? 0) + 1);
  }
  return hash => (counts.get(hash) ?? 0) <= commonMost;
}

function regionsFor(
  {one, other, files}: Pair, isMeant: (hash: number) => boolean,
): readonly Region[] {
  const only = (document: Document, file: string | undefined): Document => (file === undefined
    ? document : {...document, files: document.files.filter(({name}) => name === file)});
  return regionsOf(only(one, files?.[0]), only(other, files?.[1]), isMeant);
}

function namesOf({one, other}: Pair): string {
  return `${one.name}\0${other.name}`;
}

function countsOf(documents: readonly Document[]): SimilarityReport['compared'] {
  const count = (origin: Origin): number =>
    documents.filter(document => document.origin === origin).length;
  return {class: count('class'), past: count('past'), reference: count('reference')};
}
