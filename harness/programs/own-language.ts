/**
 * Finds the language in which a subject writes lab 12, by the rule that the grader uses.
 *
 * Promises: it reads only the names of files, so `status` and the browser can ask it too.
 * Read next: home-program.ts, which builds and starts the program.
 */
import {fileSystem, path} from '../host/surroundings';
import {languagesOfCourse} from '../scenario/course';
import {allLabs} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import type {Subject} from '../scenario/subject';
import {findLanguage} from './languages';
import type {NamedLanguage} from './languages';

/** Returns undefined in a copy that has no lab 12. */
export function findProgramLab(): Lab | undefined {
  return allLabs().find(lab => lab.isFromScratch === true);
}

export function programFolder(subject: Pick<Subject, 'folder'>, lab: Lab): string {
  return path.join(subject.folder, lab.elective ?? '');
}

export function listLabFolder(subject: Pick<Subject, 'folder'>, lab: Lab): readonly string[] {
  const folder = programFolder(subject, lab);
  const isFolder = fileSystem.exists(folder) && !fileSystem.isFile(folder);
  return isFolder ? fileSystem.list(folder) : [];
}

/** Returns undefined if the grader will run the lab's TypeScript. */
export function gradedLanguage(
  subject: Pick<Subject, 'folder'>, lab: Lab,
): NamedLanguage | undefined {
  return findLanguage(listLabFolder(subject, lab), languagesOfCourse(lab.number));
}

/** The commands run this language by default. The reference has several, and runs TypeScript. */
export function defaultLanguage(subject: Subject, lab: Lab): NamedLanguage | undefined {
  if (lab.isFromScratch !== true || subject.name === 'reference') return undefined;
  return gradedLanguage(subject, lab);
}
