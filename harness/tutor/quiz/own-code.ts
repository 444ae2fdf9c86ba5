/**
 * A student's files with a switch at each line, so that they can go on without one of them.
 *
 * Promises: the student's folder stays as it is.
 * Read next: own-lines.ts; kept-files.ts.
 */
import fs from 'node:fs';
import {allLabs, needsOf} from '../../scenario/labs';
import {sourceOf} from '../../scenario/subject';
import type {Subject} from '../../scenario/subject';
import {LAB_FILES} from '../../scenario/course/file-rule';
import {withAddedFiles} from '../../system/source-names';
import {withSwitches} from './own-lines';
import type {OwnFunction, OwnLine, SwitchedFile} from './own-lines';

export type OwnCode = Pick<SwitchedFile, 'lines' | 'functions'>;

/** Files of a student's with their switches. */
export interface SwitchedFiles extends Omit<SwitchedFile, 'text'> {
  readonly texts: Readonly<Record<string, string>>;
  /** Whether a file is nested too deep to be read. */
  readonly isTooDeep: boolean;
}

/** Keeps texts as files, and says where, by their names. */
export type Keep = (texts: Readonly<Record<string, string>>) => Readonly<Record<string, string>>;

/** Files with switches, as a subject that runs, and all that is known of them. */
export function ownCode(
  subject: Subject, lab: number, keep: Keep,
): {readonly own: OwnCode; readonly switched: Subject} {
  const {texts, lines, functions} = switchedFiles(lab, subject.name, name => {
    const {file} = sourceOf(subject, name);
    return fs.existsSync(file) ? fs.readFileSync(file, 'utf8') : undefined;
  });
  return {
    own: {lines, functions},
    switched: {...subject, overlay: {...subject.overlay, ...keep(texts)}},
  };
}

/**
 * @param lab The files are those of this lab and the ones before it, with their added files.
 * @param subject the name of the student's folder, for people.
 */
export function switchedFiles(
  lab: number, subject: string, textOf: (file: string) => string | undefined,
): SwitchedFiles {
  const numbers = [...needsOf(lab).labs, lab];
  const lines: OwnLine[] = [];
  const functions = new Map<number, OwnFunction>();
  const texts: Record<string, string> = {};
  let isTooDeep = false;
  const files = allLabs().filter(({number}) => numbers.includes(number))
    .flatMap(one => one.files.map(({file}) => file)).filter(file => !file.includes('/'));
  const solution = {isGiven: (file: string) => LAB_FILES.has(file), read: textOf};
  for (const name of withAddedFiles(files, solution).filter(file => !file.includes('/'))) {
    const text = textOf(name);
    if (text === undefined) continue;
    const switched = switchedFile(text, `${subject}/${name}`, functions.size + 1);
    isTooDeep ||= switched === undefined;
    if (switched === undefined) continue;
    const added = files.includes(name) ? {}
      : {importers: files.filter(file => withAddedFiles([file], solution).includes(name))};
    lines.push(...switched.lines.map(line => ({...line, ...added})));
    for (const [number, inside] of switched.functions) functions.set(number, {...inside, ...added});
    texts[name] = switched.text;
  }
  return {lines, functions, texts, isTooDeep};
}

/** Undefined if it is nested too deep to be read. */
function switchedFile(text: string, shownAs: string, first: number): SwitchedFile | undefined {
  try {
    return withSwitches(text, shownAs, first);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return undefined;
  }
}
