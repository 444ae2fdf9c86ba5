/**
 * Finds code in a submission that was pasted from a compiled solution, or from the given code
 * that does a lab's job: the model of lab 1, the model for lectures, and the records that are saved
 * before lab 7a.
 *
 * shipped-builds.json has the builds of all releases, because a student may have an older copy.
 * Windows of the reference's source do not count, because an honest solution may resemble the
 * reference, and an unlocked file is the reference. Nor do those of a course's own skeleton.
 * Read next: code-shapes.ts; tests/kit/handout/pasted/shipped-builds.long.spec.ts, which adds
 * builds.
 */
import {listKitFiles, readKitFile} from '../../parts/kit-files';
import {allLabs} from '../../scenario/labs';
import {computedOnce} from '../../system/computed-once';
import {listCourseTexts} from '../course-skeleton';
import {listModelFiles} from '../variants';
import {codeWindows} from './code-shapes';
import type {CodeWindow} from './code-shapes';

/** A file with fewer different known windows may have them by chance. */
const MATCHES_MIN = 20;
const KIT_RECORDS = 'harness/raft/given/kit-records.ts';
const LECTURE_MODEL = 'harness/guests/model/raft-model.ts';
const CODE_FILE = /\.[cm]?[jt]s$/;

/** The lines span all matches in the file. */
export interface PastedCode {
  readonly file: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

const knownShapes = computedOnce((): ReadonlySet<string> => {
  const buildsByFile = require('./shipped-builds.json') as Record<string, readonly string[]>;
  const given = [KIT_RECORDS, LECTURE_MODEL, ...allLabs().flatMap(listModelFiles)].map(readKitFile);
  const shapes = new Set<string>();
  for (const code of [...Object.values(buildsByFile).flat(), ...given]) {
    for (const {shape} of codeWindows(code)) shapes.add(shape);
  }
  for (const file of Object.keys(buildsByFile).flatMap(name => listKitFiles(`reference/${name}`))) {
    for (const {shape} of codeWindows(readKitFile(file))) shapes.delete(shape);
  }
  return shapes;
});

export function findPastedCode(textsByFile: ReadonlyMap<string, Buffer>): readonly PastedCode[] {
  const found: PastedCode[] = [];
  const givenShapes = computedOnce(() => new Set(listCourseTexts()
    .flatMap(text => Array.from(codeWindows(text), ({shape}) => shape))));
  for (const [file, text] of textsByFile) {
    if (!CODE_FILE.test(file)) continue;
    const matches: CodeWindow[] = [];
    for (const window of codeWindows(text.toString('utf8'))) {
      if (knownShapes().has(window.shape) && !givenShapes().has(window.shape)) matches.push(window);
    }
    if (new Set(matches.map(({shape}) => shape)).size < MATCHES_MIN) continue;
    found.push({file, firstLine: matches[0]!.firstLine, lastLine: matches.at(-1)!.lastLine});
  }
  return found;
}
