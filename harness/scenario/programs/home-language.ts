/**
 * Tells a student in which language, and with which version of it, lab 12 will be graded.
 *
 * Promises: outside a course's copy, no line speaks of a course, a grader or points.
 * Read next: own-language.ts, which decides.
 */
import {isCourseCopy, languagesOfCourse, versionsOfCourse} from '../course/course';
import type {Lab} from '../labs';
import type {Subject} from '../subject';
import {run} from '../../system/processes/run-command';
import {isProgramSource} from '../../system/source-names';
import {escapeControls} from '../../world/text-layout';
import {listLanguages} from './languages';
import {gradedLanguage, listLabFolder} from './own-language';
import {onThisSystem} from './python-command';
import {isNewer, versionCommand, versionIn} from './versions';

/** Says how the lab will be graded. A folder with TypeScript alone needs no word. */
export function languageLine(subject: Pick<Subject, 'folder'>, lab: Lab): string | undefined {
  const language = gradedLanguage(subject, lab);
  if (language !== undefined) {
    const commands = [language.build ?? [], language.run].flat().map(one => `"${one}"`);
    const verb = isCourseCopy() ? 'is graded' : 'runs';
    return `Lab ${lab.number} ${verb} as ${language.name}, because ${language.file} is there: ${
      commands.join(', then ')}`;
  }
  const ignored = listOtherSources(subject, lab);
  if (ignored.length === 0 || !isCourseCopy()) return undefined;
  const taken = listLanguages(languagesOfCourse(lab.number))
    .map(({name, file}) => `${name} (${file})`);
  return `Lab ${lab.number} is graded as TypeScript, so ${ignored.join(', ')} will earn no ` +
    `points. Your course takes these other languages: ${taken.join(', ') || 'none'}.`;
}

/** Lists the lab's sources that are not TypeScript. */
export function listOtherSources(subject: Pick<Subject, 'folder'>, lab: Lab): readonly string[] {
  return listLabFolder(subject, lab).filter(isProgramSource).sort().map(escapeControls);
}

/** Returns a note for a run of the TypeScript, if there are other sources beside it. */
function suggestProgramOption(subject: Subject, lab: Lab): readonly string[] {
  const sources = listOtherSources(subject, lab);
  if (sources.length === 0) return [];
  return [`This runs the TypeScript, and not ${sources.join(', ')}. For your program, add ` +
    '--program with the command that starts it.'];
}

/** Returns the notes for a run of tests, if the folder has other code that may have been meant. */
export function describeUntestedCode(subject: Subject, lab: Lab): readonly string[] {
  if (!isCourseCopy()) {
    const hasChosen = subject.program !== undefined || subject.namedProgram !== undefined;
    return hasChosen ? [] : suggestProgramOption(subject, lab);
  }
  const line = languageLine(subject, lab);
  if (line === undefined) return [];
  const {program} = subject;
  const graded = gradedLanguage(subject, lab);
  if (program === undefined) {
    const advice = graded === undefined ? ' --program tests a program.' : '';
    return [line, `This run tests the TypeScript.${advice}`];
  }
  const isGraded = graded !== undefined && (program.language ?? graded.name) === graded.name;
  return isGraded ? [] : [line];
}

/** Warns if this machine has a newer version of the program's language than the grader. */
export async function versionWarnings(subject: Subject, lab: Lab): Promise<readonly string[]> {
  const language = gradedLanguage(subject, lab);
  const graders = versionsOfCourse(lab.number)[language?.name ?? ''];
  if (language === undefined || graders === undefined) return [];
  const [program, ...words] = onThisSystem(versionCommand(language));
  const own = await run(subject.folder, {command: program, program, words, minutesMost: 1})
    .then(({output}) => versionIn(output), () => undefined);
  if (own === undefined || !isNewer(own, graders)) return [];
  return [`Warning: you have ${language.name} ${own}, and the grader has ${graders}. A program ` +
    `that needs anything newer earns no points, whatever it earns below. Test with ${graders}.`];
}
