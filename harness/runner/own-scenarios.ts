/**
 * Scenarios that a student has written, or made by playing: `skeleton/tests/*.spec.ts`.
 *
 * `npm test mine` runs them. They are worth no points.
 * Read next: cli/test.ts; tutor/play/as-test.ts, which writes one.
 */
import {parseStack} from '../host/stack-frames';
import {fileSystem, path} from '../host/surroundings';
import type {ScenarioDefinition} from '../scenario/definition';
import {findLab} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {registry} from '../scenario/registry';
import type {Subject} from '../scenario/subject';
import {WrongUse} from '../system/wrong-use';

/** What is said in the place of a lab. */
export const MINE = 'mine';

/** A stack usually keeps ten frames, and the loader of Node.js fills them all. */
const FRAMES_WHILE_LOADING = 100;

const CALLS_MOCHA = /^(describe|it)\(/m;
const UNIT_TESTS = 'A unit test\'s name ends with .test.ts. Run it with npx flotilla run FILE';

/** Lists the files by their paths within the subject: 'tests/mine.spec.ts'. */
export function ownSpecFiles({folder}: Subject): readonly string[] {
  const tests = path.join(folder, 'tests');
  if (!fileSystem.exists(tests)) return [];
  return fileSystem.list(tests).filter(file => file.endsWith('.spec.ts')).sort()
    .map(file => `tests/${file}`);
}

/** @throws WrongUse if a file cannot be loaded; there may be none. */
export function ownScenarios(subject: Subject): readonly ScenarioDefinition[] {
  const {name, folder} = subject;
  const usualLimit = Error.stackTraceLimit;
  return ownSpecFiles(subject).flatMap(file => {
    const place = path.join(folder, file);
    Error.stackTraceLimit = FRAMES_WHILE_LOADING;
    try {
      return registry.scenariosIn([place]);
    } catch (error) {
      const reason = reasonOf(error, path.basename(file));
      const isUnitTest = fileSystem.isFile(place) && CALLS_MOCHA.test(fileSystem.readText(place));
      const advice = isUnitTest ? `. ${UNIT_TESTS}` : '';
      throw new WrongUse(`${name}/${file} cannot be loaded: ${reason}${advice}`);
    } finally {
      Error.stackTraceLimit = usualLimit;
    }
  });
}

/** The first line of an error, with the line of the file if it is known. */
function reasonOf(error: unknown, file: string): string {
  const {message, stack = ''} = error instanceof Error ? error : new Error(String(error));
  const [, wrongLine, mistake] = /\((\d+),\d+\): error \w+: (.+)/.exec(message) ?? [];
  if (wrongLine !== undefined) return `line ${wrongLine}: ${mistake}`;
  const [said = ''] = message.split('\n');
  const line = parseStack(stack).find(frame => frame.file.endsWith(`${path.sep}${file}`))?.line;
  return line === undefined ? said : `line ${line}: ${said}`;
}

/** The labs that they are about. @throws WrongUse if there are none, or labs are named too. */
export function labsOfOwn(words: readonly string[], subject: Subject): readonly NamedLab[] {
  if (words.length > 1) throw new WrongUse(`"${MINE}" is a run of its own: name no labs beside it`);
  const numbers = new Set(ownScenarios(subject).map(({lab}) => lab));
  if (numbers.size > 0) return [...numbers].map(number => ({lab: findLab(String(number))}));
  throw new WrongUse(
    `there are no tests of your own: they stand in ${subject.name}/tests/, in files whose names ` +
    `end with .spec.ts. ${UNIT_TESTS}`);
}

/** What a run has: a student's own scenarios, or those of the labs that were named. */
export function scenariosOf(
  words: readonly string[],
  {named, subject}: {readonly named: readonly NamedLab[]; readonly subject: Subject},
): readonly ScenarioDefinition[] {
  return words.includes(MINE) ? ownScenarios(subject)
    : [...new Set(named.flatMap(one => registry.homeScenariosOf(one)))];
}
