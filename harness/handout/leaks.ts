/**
 * What must not be in a student's copy, and whether it is.
 *
 * Nothing of the reference and of logs that are classes may be there, but for what the
 * skeleton and the given half of a server show anyway; and nothing of the hidden tests, the grader
 * and the kit's own tests, but for what files that are handed out say, too. The text
 * of a course's own skeleton is allowed as well.
 * Promises: it looks at what is in the files, whatever they are called. Only two kinds are told by
 * name: files that were unlocked, which may be as they are, and compiled ones, where a piece counts
 * only if it is long.
 * Read next: token-windows.ts, how a piece is recognised; proof.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {cachedOnDisk, root} from '../host/register.js';
import {isPackedFile, unpack} from '../tutor/hunt/hunted';
import {CARRIED_TESTS} from '../scenario/course/course-tests';
import {allLabs} from '../scenario/labs';
import {listFilesDeep} from '../system/folder-entries';
import {filesOf, isUnlocked} from './choice';
import type {Choice} from './choice';
import type {CopyFiles} from './copy-files';
import {courseSkeleton, isLabFile} from './course-skeleton';
import {withFullComments} from './full-comments';
import {describeCompilers, readAhead, TokenWindows} from './token-windows';
import {listModelFiles} from './variants';

export interface Leak {
  /** In the copy. */
  readonly file: string;
  /** In the kit. */
  readonly source: string;
  readonly text: string;
}

const SOLUTIONS = /^(reference|tests\/\d-\w+\/variants)\//;
const INSTRUCTORS = /^(harness|tests\/(hidden|kit))\//;
const TEXT_FILES = /\.(ts|js|md|py|go|java|c|svg)$/;
const TEXTS_IN_JSON = /^harness\/tutor\/play\/recorded\/.*\.json$/;
/** These pages are part of the manual, which a course's own pages may quote. */
const MANUAL_PAGES = /^harness\/(.*\/)?README\.md$/;
/** What everybody may know: log-notation.ts is how tests of lab 1 write entries. */
const KNOWN_ANYWAY =
  /^(skeleton|harness\/raft|labs\/[^/]+\/starters)\/|^tests\/1-log\/log-notation\.ts$/;
/** @internal They write what students get. */
export const WRITERS = new RegExp(
  'handout/(pages/(pages|assistant-page)|finished-files|next-release|release-changes|' +
  'editor-settings)\\.ts$');

/** Public names stand between mangled ones, so that a short piece of a build means nothing. */
const COMPILED = /^(tests\/\d-\w+\/variants|harness\/(raft\/finished|(tutor\/)?hunt\/packed))\//;
const COMPILED_LEAST = 30;

/** The search takes seconds, so its result is kept under everything that it reads. */
export function leaksIn(copy: CopyFiles, choice: Choice): readonly Leak[] {
  const unlocked = new Set(filesOf(choice.unlocked.map(({lab}) => lab))
    .filter(({file}) => isUnlocked(choice, file))
    .flatMap(({file}) => [`skeleton/${file}`, `unlocked/${file}`]));
  const given = listGivenTexts(choice);
  const kit = new Map(listKitTexts().map(file => [file, readText(file)]));
  const inputs = [
    'leaks',
    describeCompilers(),
    JSON.stringify([copy.size, [...unlocked], given, allLabs().flatMap(listModelFiles)]),
    ...[...copy].flatMap(([file, content]) => [file, content.toString('utf8')]),
    // The kit's texts include the code of the search.
    ...[...kit].flat(),
  ];
  const search = (): string => JSON.stringify(searchCopy(copy, {kit, unlocked, given}));
  return JSON.parse(cachedOnDisk(inputs, search));
}

/** A course gives these texts on purpose, with either kind of comments. */
function listGivenTexts({ownSkeleton}: Choice): readonly string[] {
  const released = [...courseSkeleton()]
    .flatMap(([file, {courseTexts}]) => courseTexts.map(text => [file, text] as const));
  return [...released, ...ownSkeleton ?? []].flatMap(([file, text]) =>
    (isLabFile(file) ? [text, withFullComments(file, text)] : [text]));
}

interface Search {
  /** The kit's texts, by file. */
  readonly kit: ReadonlyMap<string, string>;
  readonly unlocked: ReadonlySet<string>;
  readonly given: readonly string[];
}

function searchCopy(copy: CopyFiles, {kit, unlocked, given}: Search): readonly Leak[] {
  const windows = secretsBeside(copy, kit);
  for (const text of given) windows.allow('given.ts', text);
  return [...copy].flatMap(([file, content]) => {
    // The instructor wrote the course's public tests for students, maybe from a hidden test.
    if (unlocked.has(file) || file.startsWith(`${CARRIED_TESTS}/`)) return [];
    const least = COMPILED.test(file) ? COMPILED_LEAST : undefined;
    const found = textsWithin(file, content.toString('utf8'))
      .map(text => windows.findIn(file, text, least)).find(leak => leak !== undefined);
    return found === undefined ? [] : [{file, ...found}];
  });
}

/** A packed file hides nothing from the proof: each build in it is a text. */
function textsWithin(file: string, text: string): readonly string[] {
  if (!isPackedFile(file)) return [text];
  const {right, mistakes} = unpack(text);
  return [right, ...mistakes.map(({builds}) => builds)].flatMap(builds => Object.values(builds));
}

/** Windows of all that the kit has and the copy must not have. */
function secretsBeside(copy: CopyFiles, kit: Search['kit']): TokenWindows {
  const windows = new TokenWindows();
  // What the kit says in a file that is handed out, not what the copy says there.
  const files = [...kit.keys()];
  const read = (file: string): string => kit.get(file) ?? readText(file);
  const models = new Set(allLabs().flatMap(listModelFiles));
  const isSolution = (file: string): boolean => SOLUTIONS.test(file) && !models.has(file);
  const isGiven = (file: string): boolean => copy.has(file) && !isSolution(file);
  const allow = (file: string): void => windows.allow(file, read(file));
  const isInstructors = (file: string): boolean => INSTRUCTORS.test(file) && !isGiven(file);
  readAhead(new Map([
    ...[...copy].map(([file, content]) => [`copy/${file}`, content.toString('utf8')] as const),
    ...files.filter(file => !isInstructors(file) || WRITERS.test(file))
      .map(file => [file, read(file)] as const),
  ]));
  // A given file that is unchanged has only allowed windows, so it needs no comparison.
  const inQuestion = new TokenWindows();
  const given = new Set(files.filter(isGiven));
  for (const [file, content] of copy) {
    const text = content.toString('utf8');
    if (given.has(file) && text === read(file)) continue;
    for (const one of textsWithin(file, text)) inQuestion.add(file, one);
  }
  files.filter(file => isInstructors(file) && !WRITERS.test(file))
    .forEach(file => windows.addAsItStands(file, read(file), inQuestion));
  files.filter(file => isGiven(file) || WRITERS.test(file)).forEach(allow);
  files.filter(isSolution).forEach(file => windows.add(file, read(file)));
  files.filter(file => KNOWN_ANYWAY.test(file)).forEach(allow);
  // Comments above the reference's functions are no secret: some classes get them.
  for (const {file} of filesOf(allLabs())) {
    windows.allow(file, withFullComments(file, read(`skeleton/${file}`)));
  }
  return windows;
}

function listKitTexts(): readonly string[] {
  return ['reference', 'harness', 'tests', 'skeleton', 'labs'].flatMap(textsBelow)
    .filter(file => !MANUAL_PAGES.test(file));
}

function textsBelow(folder: string): readonly string[] {
  const place = path.join(root, folder);
  if (!fs.existsSync(place)) return [];
  return listFilesDeep(place)
    .map(file => `${folder}/${file.split(path.sep).join('/')}`)
    .filter(file => TEXT_FILES.test(file) || TEXTS_IN_JSON.test(file)).sort();
}

function readText(file: string): string {
  return fs.readFileSync(path.join(root, file), 'utf8');
}
