/**
 * Lets `flotilla test` take a lab's name or file in every form that the kit prints.
 *
 * A student copies 'Lab 7b · snapshots', 'skeleton/election.ts:75' or 'labs/5-election/README.md'
 * from a report, with or without quotes. Each becomes a word that the command knows.
 * Promises: words that name tests as they are keep their meaning. An unknown word stays as it is.
 * Read next: named-specs.ts; scenario/labs.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {absentFiles, allLabs, findNamed, isLabName, warmUp} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {subjectFiles} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {labWord} from '../scenario/stories/lab-words';
import {isProgramSource, isTestSource} from '../system/source-names';
import {WrongUse} from '../system/wrong-use';
import {KIT, namesTests} from './named-specs';
import {MINE} from './own-scenarios';

/** This matches ':75', ':75:3' and '(75,3)' after a file's name, and a link's '#steps'. */
const PLACE_IN_FILE = /(?:(?::\d+){1,2}|\(\d+,\d+\)|(?<=\.md)#.*)$/;
/** A frame has its place in brackets: 'vote (skeleton/election.ts:75)'. */
const IN_BRACKETS = /(?:^| )\((.+)\)$/;
/** This captures the number in 'lab 5', 'part 7b' and the site's address 'lab-5/2'. */
const NUMBERED = /^(?:lab|part)[ -]?(\d+[a-z]?)(?:\/\d+)?$/;
/** The run refuses a wrong number, as it does after --step. */
const STEP = /^step(?: (\S+))?$/;

export interface TypedTests {
  readonly words: readonly string[];
  /** The number in 'lab 5, step 2'. */
  readonly step?: string | undefined;
}

/** @throws WrongUse */
export function readPrintedNames(typed: readonly string[], subject: Subject): TypedTests {
  const isKnown = (word: string): boolean =>
    word === MINE || namesTests(word) && !hidesFileOfElective(word, subject);
  if (typed.every(isKnown)) return {words: typed};
  const kitAt = typed.includes(KIT) ? typed.indexOf(KIT) : typed.length;
  const left = typed.slice(0, kitAt).flatMap(word => (isKnown(word) ? word : splitQuoted(word)));
  const words: string[] = [];
  let step: string | undefined;
  while (left.length > 0) {
    const stepWords = isKnown(left[0]!) ? null : STEP.exec(simplify(left.slice(0, 2)));
    if (stepWords !== null) {
      step = stepWords[1];
      if (step === undefined) throw new WrongUse('step needs a number, as in "step 2"');
      // The step's title follows a colon.
      left.splice(0, left[1]?.endsWith(':') === true ? left.length : 2);
      continue;
    }
    const name = findName(left, isKnown);
    const [first = ''] = left.splice(0, name?.length ?? 1);
    words.push(name?.word ?? (isKnown(first) ? first : readFileName(first, subject) ?? first));
  }
  return {words: [...words, ...typed.slice(kitAt)], step};
}

/** A name in quotes is read like one without them. A path may have spaces, and stays whole. */
function splitQuoted(word: string): readonly string[] {
  return /^(?:lab|part|the|warm-up,) | step(?: [^/\\]*)?$/i.test(word) ? word.split(/ +/) : [word];
}

/** Leaves out the case, and the signs that a heading or a sentence has between its words. */
function simplify(words: readonly string[]): string {
  return words.join(' ').toLowerCase().split(' ').map(word => word.replace(/^[#·-]|[,.:]$/g, ''))
    .filter(word => word !== '').join(' ');
}

/** Finds the longest name at the start of these words, and says how many of them it takes. */
function findName(
  words: readonly string[], isKnown: (word: string) => boolean,
): {readonly word: string; readonly length: number} | undefined {
  const wordsByName = listNames();
  for (let length = words.length; length > 0; length--) {
    const taken = words.slice(0, length);
    // 'test 12d snapshots' has always run two parts.
    if (taken.every(isKnown)) return undefined;
    const name = simplify(taken);
    // A copy may lack the lab, and says so if it gets the number.
    const word = wordsByName.get(name) ?? NUMBERED.exec(name)?.[1];
    if (word !== undefined) return {word, length};
  }
  return undefined;
}

/** Lab 12's parts have the titles of earlier labs, which keep them. */
function listNames(): ReadonlyMap<string, string> {
  const wordsByName = new Map([['the warm-up', warmUp.name]]);
  for (const named of listUnits().toReversed()) {
    const word = wordOf(named);
    const {name, title} = named.part ?? named.lab;
    const numbered = [word, `lab ${word}`]
      .flatMap(number => [`${number} ${name}`, `${number} ${title}`]);
    for (const text of [word, name, title, ...numbered]) wordsByName.set(simplify([text]), word);
  }
  return wordsByName;
}

function listUnits(): readonly NamedLab[] {
  return [warmUp, ...allLabs()]
    .flatMap(lab => [{lab}, ...lab.parts?.map(part => ({lab, part})) ?? []]);
}

function wordOf({lab, part}: NamedLab): string {
  return labWord(lab.number) + (part?.letter ?? '');
}

function readFileName(word: string, subject: Subject): string | undefined {
  const unpunctuated = word.replace(/[,.:]$/, '');
  const place = IN_BRACKETS.exec(unpunctuated)?.[1] ?? unpunctuated;
  const file = path.posix.normalize(place.replace(PLACE_IN_FILE, '').replaceAll('\\', '/'))
    .replace(/\/$/, '');
  if (isTestSource(file) && namesTests(file)) return file;
  return readPageName(file) ?? readSourceName(file, subject);
}

/** Reads 'labs/7-kv' and 'labs/7-kv/b-snapshots.md'. */
function readPageName(file: string): string | undefined {
  const [, folder, page] = /(?:^|\/)labs\/(\d+-[^/]+|warm-up)(?:\/([^/]+\.md))?$/.exec(file) ?? [];
  if (folder === undefined || !isLabName(folder)) return folder;
  const {lab} = findNamed(folder);
  const [part, otherPart] = lab.parts?.filter(({handout}) => handout === page) ?? [];
  return wordOf(part === undefined || otherPart !== undefined ? {lab} : {lab, part});
}

/** Reads a file or folder of the subject, with or without the subject's own folder before it. */
function readSourceName(file: string, subject: Subject): string | undefined {
  const folders = file.split('/');
  const subjectAt = folders.findLastIndex(name => ['skeleton', subject.name].includes(name));
  const name = folders.slice(subjectAt + 1).join('/');
  if (isLabName(name) && !hidesFileOfElective(name, subject)) return name;
  // 'election.js' is no program of lab 12.
  const owner = findOwner(name.replace(/\.js$/, '.ts'), subject) ?? findOwner(name, subject);
  if (owner !== undefined) return wordOf(owner);
  // A copy may lack the file's lab, and says so if it gets the file's name.
  return absentFiles().has(name) ? name : undefined;
}

/** A student's added 'quorum.ts' keeps its name, although lab 13 has 'members/quorum.ts'. */
function hidesFileOfElective(name: string, {folder}: Subject): boolean {
  if (!/^[^/]+\.ts$/.test(name) || !isLabName(name)) return false;
  return findNamed(name).lab.elective !== undefined && fs.existsSync(path.join(folder, name));
}

/** A file that the student has added belongs to the first lab that imports it. */
function findOwner(name: string, subject: Subject): NamedLab | undefined {
  const isNamed = (file: string): boolean => file === name || file.endsWith(`/${name}`);
  const hasProgram = ({lab}: NamedLab): boolean => lab.isFromScratch === true &&
    isProgramSource(name) && !isTestSource(name) &&
    (!name.includes('/') || name.startsWith(`${lab.elective}/`));
  const units = listUnits();
  const owners = units.filter(({lab, part}) =>
    subjectFiles(subject, part?.files ?? lab.files.map(({file}) => file)).some(isNamed));
  // A lab is listed just before its parts, and a part is the better answer.
  const [first, second] = owners;
  return (second?.lab === first?.lab ? second : first) ?? units.find(hasProgram);
}
