/**
 * Tells which labs a submission has not begun: nothing can be won there, whatever stands in.
 *
 * With earlier labs stood in, code that is as it was given to everybody does what it does for
 * everybody: it wins nothing. The kit's own tests run it to see that, so that no grade has to.
 * Promises: compares code, and trusts no word of it. Comments and layout do not count, so a file is
 * as it was given whichever comments it was handed out with. The skeleton's own folder is where
 * people work, so digests of what was given are kept beside this file.
 * Read next: engine/grade-submission.ts.
 */
import crypto from 'node:crypto';
import {isKitFile, readKitFile} from '../../parts/kit-files';
import {allLabs, needsOf} from '../../scenario/labs';
import type {Lab} from '../../scenario/labs';
import {isProgramFile} from '../../scenario/course/file-rule';
import {courseSkeleton} from '../../handout/course-skeleton';
import {isInElective} from './lab-files';

/** Of a digest. */
const DIGITS = 16;

/** Digests of a file as it is given. */
export interface GivenFile {
  readonly text: string;
  readonly code: string;
  /** Digests of the code that earlier kits gave out. A course keeps its first release's files. */
  readonly formerCodes: readonly string[];
}

/** By the name within the skeleton. */
const GIVEN = new Map(Object.entries(require('./given-files.json') as Record<string, GivenFile>));

/**
 * Whether every file is as it was given, or not there, but for those of labs that this one needs,
 * and those that it cannot see.
 *
 * @param texts by the name within the skeleton.
 */
export function isUntouchedFrom(lab: Lab, texts: ReadonlyMap<string, Buffer>): boolean {
  const earlier = new Set(allLabs().filter(({number}) => needsOf(lab.number).labs.includes(number))
    .flatMap(({files}) => files.map(({file}) => file)));
  const isElsewhere = (name: string): boolean => (lab.elective === undefined
    ? allLabs().some(one => isInElective(one, name)) : !isInElective(lab, name));
  return [...texts].every(([name, text]) =>
    earlier.has(name) || isElsewhere(name) || isAsGiven(name, text));
}

/** Lists the lab's files that are there as they were given. A program may stand for lab 12's. */
export function listUntouchedFiles(
  lab: Lab, texts: ReadonlyMap<string, Buffer>,
): readonly string[] {
  if ([...texts.keys()].some(name => isProgramFile(name) && isInElective(lab, name))) return [];
  return lab.files.map(({file}) => file)
    .filter(file => texts.has(file) && isAsReleased(file, texts.get(file)!));
}

/** A course's own texts count here too. They may earn points, so they must not skip a run. */
export function isAsReleased(name: string, text: Buffer): boolean {
  if (isAsGiven(name, text)) return true;
  const codes = courseSkeleton().get(name)?.courseTexts.map(codeDigest) ?? [];
  return codes.length > 0 && codes.includes(codeDigest(text.toString('utf8')));
}

/** Only the kit's own skeleton counts here. */
export function isAsGiven(name: string, text: Buffer): boolean {
  if (isGivenText(name, text)) return true;
  const codes = givenCodes(name);
  return codes.length > 0 && codes.includes(codeDigest(text.toString('utf8')));
}

function givenCodes(name: string): readonly string[] {
  const given = GIVEN.get(name);
  if (given !== undefined) return [given.code, ...given.formerCodes];
  const unwritten = readUnwritten(name);
  return unwritten === undefined ? [] : [codeDigest(unwritten)];
}

/**
 * An instructor's own lab has no stored digests. Its file in the kit's skeleton counts as given,
 * unless somebody has written one of its functions there.
 */
function readUnwritten(name: string): string | undefined {
  const labFile = allLabs().flatMap(({files}) => files).find(({file}) => file === name);
  if (labFile === undefined || !isKitFile(`skeleton/${name}`)) return undefined;
  const text = readKitFile(`skeleton/${name}`);
  // The pattern captures the name in todo(5, 'becomeLeader').
  const calls = text.matchAll(/\btodo\(\s*\d+,\s*['"](.+?)['"]/g);
  const unwritten = Array.from(calls, call => call[1]);
  return labFile.functions.every(asked => unwritten.includes(asked)) ? text : undefined;
}

/** Whether a file is as it was given, to the letter. */
export function isGivenText(name: string, text: Buffer): boolean {
  return GIVEN.get(name)?.text === textDigest(text.toString('utf8'));
}

/** Of all but how lines end. */
export function textDigest(text: string): string {
  return crypto.createHash('sha256').update(text.replaceAll('\r\n', '\n')).digest('hex')
    .slice(0, DIGITS);
}

/** Of the tokens. Most files that nobody has touched need no compiler, which takes long to load. */
export function codeDigest(text: string): string {
  const ts = require('typescript') as typeof import('typescript');
  const hash = crypto.createHash('sha256');
  const scanner = ts.createScanner(ts.ScriptTarget.Latest, true, ts.LanguageVariant.Standard, text);
  while (scanner.scan() !== ts.SyntaxKind.EndOfFileToken) {
    hash.update(`${scanner.getTokenText()}\0`);
  }
  return hash.digest('hex').slice(0, DIGITS);
}
