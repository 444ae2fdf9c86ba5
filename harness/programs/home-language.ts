/**
 * Builds a hand-in's program at home, with the commands that the course's grader will use.
 *
 * Read next: languages.ts; runner/home-points.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {languagesOfCourse} from '../scenario/course';
import type {Lab} from '../scenario/labs';
import type {Subject} from '../scenario/subject';
import {run} from '../system/run-command';
import {isProgramSource} from '../system/source-names';
import {WrongUse} from '../system/wrong-use';
import {escapeControls} from '../world/text-layout';
import {splitCommand} from './command-line';
import {onThisSystem} from './home-program';
import {STARTER_LANGUAGES, findLanguage} from './languages';
import type {NamedLanguage} from './languages';

const BUILD_MINUTES_MAX = 3;
const LINES_SHOWN = 12;

function filesOf({folder}: Pick<Subject, 'folder'>, {elective = ''}: Lab): readonly string[] {
  const labFolder = path.join(folder, elective);
  return fs.existsSync(labFolder) ? fs.readdirSync(labFolder) : [];
}

/** Undefined if the grader will run the lab's TypeScript. */
export function gradedLanguage(
  subject: Pick<Subject, 'folder'>, lab: Lab,
): NamedLanguage | undefined {
  return findLanguage(filesOf(subject, lab), languagesOfCourse(lab.number) ?? STARTER_LANGUAGES);
}

/** Says how the lab will be graded. A folder with TypeScript alone needs no word. */
export function languageLine(subject: Pick<Subject, 'folder'>, lab: Lab): string | undefined {
  const language = gradedLanguage(subject, lab);
  if (language !== undefined) {
    const commands = [language.build ?? [], language.run].flat().map(one => `"${one}"`);
    return `Lab ${lab.number} is graded as ${language.name}, because ${language.file} is there: ${
      commands.join(', then ')}`;
  }
  const ignored = filesOf(subject, lab).filter(isProgramSource).sort().map(escapeControls);
  if (ignored.length === 0) return undefined;
  const taken = Object.entries(languagesOfCourse(lab.number) ?? STARTER_LANGUAGES)
    .map(([name, {file}]) => `${name} (${file})`);
  return `Lab ${lab.number} is graded as TypeScript, so ${ignored.join(', ')} will earn no ` +
    `points. Your course takes these other languages: ${taken.join(', ') || 'none'}.`;
}

/** @param subject a copy, which the build may write into. @throws WrongUse if the build fails. */
export async function built(subject: Subject, lab: Lab, language: NamedLanguage): Promise<Subject> {
  const folder = path.join(subject.folder, lab.elective ?? '');
  const {build, run: command} = language;
  if (build !== undefined) {
    const [program, ...words] = onThisSystem(splitCommand(build, 'the build'));
    const {code, output} = await run(folder, {
      command: build, program, words, minutesMost: BUILD_MINUTES_MAX,
    }).catch(() => ({code: null, output: `There is no "${program}" on the PATH.`}));
    if (code !== 0) {
      const lines = output.trim().split(/\r?\n/).slice(0, LINES_SHOWN).map(escapeControls);
      throw new WrongUse([`"${build}" failed:`, ...lines].join('\n    '));
    }
  }
  const words = onThisSystem(splitCommand(command, 'the command'));
  return {...subject, program: {command, words, folder, shownFolder: 'a copy of your files'}};
}
