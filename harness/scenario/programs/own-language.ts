/**
 * Finds the language in which a subject writes lab 12, by the rule that the grader uses.
 *
 * Promises: it starts no tool and builds nothing, so `status` and the browser can ask it too.
 * Read next: home-program.ts, which builds and starts the program.
 */
import {fileSystem, path} from '../../host/surroundings';
import {isCourseCopy, languagesOfCourse} from '../course/course';
import {allLabs} from '../labs';
import type {Lab} from '../labs';
import type {Subject} from '../subject';
import {ALL_STARTERS, GIVEN_FILES, JAVA, findLanguage} from './languages';
import type {Languages, NamedLanguage} from './languages';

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
  const files = listLabFolder(subject, lab);
  const language = findLanguage(files, languagesHere(lab));
  if (isCourseCopy() || language?.file !== JAVA.file) return language;
  // Without the starter, a learner's Raft.java may need other commands than the kit's.
  const hasStarter = files.includes(GIVEN_FILES.java);
  return !hasStarter && hasWrittenTypeScript(subject, lab) ? undefined : language;
}

/** Undefined means a course's default. The kit itself and a learner's copy have every starter. */
function languagesHere(lab: Lab): Languages | undefined {
  return languagesOfCourse(lab.number) ?? (isCourseCopy() ? undefined : ALL_STARTERS);
}

function hasWrittenTypeScript(subject: Pick<Subject, 'folder'>, lab: Lab): boolean {
  return lab.files.some(({file}) => {
    const place = path.join(subject.folder, file);
    if (!fileSystem.exists(place) || !fileSystem.isFile(place)) return false;
    return !fileSystem.readText(place).includes(`todo(${lab.number},`);
  });
}

/** The commands run this language by default. The reference has several, and runs TypeScript. */
export function defaultLanguage(subject: Subject, lab: Lab): NamedLanguage | undefined {
  if (lab.isFromScratch !== true || subject.name === 'reference') return undefined;
  return gradedLanguage(subject, lab);
}
