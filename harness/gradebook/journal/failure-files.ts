/**
 * The folder failures/ beside a journal: the texts, pictures and recordings of failed tests.
 *
 * Each grading has at most one file, which is named by its checksum. The file is one line without a
 * line end, so two clones write the same bytes, and no checkout changes them.
 * Promises: no point depends on these files. A file is on the disk before a line names it.
 * Read next: packed-lines.ts, which has the rest of a grading; points/failure-texts.ts.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {definedFields} from '../../host/json';
import {rename} from '../../system/held-files.js';
import {removeNow} from '../../system/remove-folder.js';
import {syncFolder} from '../../system/sync-folder';
import {withoutText} from '../../grade/model/found';
import type {LabFound, LongField, RunFound, ScenarioFound} from '../../grade/model/found';

export const FAILURES = 'failures';

/** A journal's line names its file by this. */
export interface FailureFile {
  readonly checksum: string;
  readonly bytes: number;
}

type LongTexts = Pick<RunFound, LongField>;
type ScenarioTexts = LongTexts & {readonly stoodIn?: LongTexts};

/** The keys are a lab's number and a test's position in it: '3/17'. */
export type TextsByTest = Readonly<Record<string, ScenarioTexts>>;

const CHECKSUM_LENGTH = 20;
const FILE_NAME = /^([\da-f]{20})\.json$/;
/** Git ignores this ending in a course's results/. */
const UNFINISHED = `${FAILURES}.part`;

/** Writes the long texts of these labs. Returns undefined if they have none. */
export function keepFailures(folder: string, labs: readonly LabFound[]): FailureFile | undefined {
  const entries = labs.flatMap(({lab, scenarios}) => scenarios.flatMap((scenario, position) => {
    const texts = scenarioTexts(scenario);
    return isEmpty(texts) ? [] : [[`${lab}/${position}`, texts] as const];
  }));
  if (entries.length === 0) return undefined;
  const text = JSON.stringify(Object.fromEntries(entries));
  const file = {checksum: checksumOfText(text), bytes: Buffer.byteLength(text)};
  if (readText(folder, file) === undefined) writeText(folder, file, text);
  return file;
}

/** Returns undefined if the file is missing or damaged. */
export function readFailures(folder: string, file: FailureFile): TextsByTest | undefined {
  const text = readText(folder, file);
  return text === undefined ? undefined : JSON.parse(text) as TextsByTest;
}

export function withFailureTexts(lab: LabFound, textsByTest: TextsByTest): LabFound {
  const scenarios = lab.scenarios.map((scenario, position) => {
    const texts = textsByTest[`${lab.lab}/${position}`];
    if (texts === undefined) return scenario;
    const stoodIn = scenario.stoodIn && {...scenario.stoodIn, ...texts.stoodIn};
    const {stoodIn: _ofStandIns, ...own} = texts;
    return {...scenario, ...own, ...definedFields({stoodIn})};
  });
  return {...lab, scenarios};
}

/** Copies a file from other results, unless it is here already, or is unreadable there. */
export function copyFailures(from: string, to: string, file: FailureFile): void {
  if (path.resolve(from) === path.resolve(to) || readText(to, file) !== undefined) return;
  const text = readText(from, file);
  if (text !== undefined) writeText(to, file, text);
}

export function failurePath(folder: string, {checksum}: Pick<FailureFile, 'checksum'>): string {
  return path.join(folder, FAILURES, `${checksum}.json`);
}

export function listFailureChecksums(folder: string): readonly string[] {
  const place = path.join(folder, FAILURES);
  const names = fs.existsSync(place) ? fs.readdirSync(place) : [];
  return names.flatMap(name => FILE_NAME.exec(name)?.[1] ?? []);
}

/** Also removes the file that a killed command has left half written. */
export function removeFailures(folder: string, checksums: Iterable<string>): void {
  for (const checksum of checksums) removeNow(failurePath(folder, {checksum}));
  removeNow(path.join(folder, UNFINISHED));
}

function scenarioTexts(scenario: ScenarioFound): ScenarioTexts {
  const own = longTexts(scenario);
  const stoodIn = scenario.stoodIn === undefined ? {} : longTexts(scenario.stoodIn);
  return isEmpty(stoodIn) ? own : {...own, stoodIn};
}

function longTexts(run: RunFound): LongTexts {
  const short = withoutText(run);
  const fields = Object.entries(run)
    .filter(([name, value]) => !(name in short) && value !== undefined);
  return Object.fromEntries(fields);
}

function isEmpty(texts: ScenarioTexts): boolean {
  return Object.keys(texts).length === 0;
}

function checksumOfText(text: string): string {
  return crypto.hash('sha256', text).slice(0, CHECKSUM_LENGTH);
}

function readText(folder: string, file: FailureFile): string | undefined {
  try {
    // An editor may have added a line end, or a byte order mark.
    const text = fs.readFileSync(failurePath(folder, file), 'utf8').trim();
    return checksumOfText(text) === file.checksum ? text : undefined;
  } catch {
    return undefined;
  }
}

function writeText(folder: string, file: FailureFile, text: string): void {
  const place = failurePath(folder, file);
  const unfinished = path.join(folder, UNFINISHED);
  fs.mkdirSync(path.dirname(place), {recursive: true});
  try {
    fs.writeFileSync(unfinished, text, {flush: true});
    rename(unfinished, place);
  } finally {
    removeNow(unfinished);
  }
  syncFolder(path.dirname(place));
}
