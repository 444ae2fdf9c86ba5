/**
 * A file of a lab was deleted: one line says which, in place of a failure for every claim.
 *
 * Promises: refuses only what cannot start. A file may be gone that these tests do not use: one of
 * another lab, or one whose functions now stand elsewhere. A folder that --subject names, such as a
 * submission, is tested with what it has.
 * Read next: test-run.ts.
 */
import type {Host} from '../host/box';
import {adviseOnMissingFile} from '../scenario/broken-file';
import {specFilesOf} from '../scenario/labs';
import type {NamedLab} from '../scenario/labs';
import {resultOf} from '../scenario/results';
import type {Subject} from '../scenario/subject';
import {filterByTitle} from './title-filter';
import {scenariosWithoutMocha} from './lab-run';
import {WrongUse} from '../system/wrong-use';

export interface Asked {
  readonly words: readonly string[];
  readonly named: readonly NamedLab[];
  readonly subject: Subject;
  readonly options: {readonly grep?: string};
}

/**
 * @param gone files of labs that the subject does not have.
 * @throws WrongUse if the first scenario asked for cannot start without one of them.
 */
export async function refuseMissingFile(
  gone: readonly string[], asked: Asked, host: Host,
): Promise<void> {
  const {subject} = asked;
  if (subject.named !== undefined && subject.named !== subject.name) return;
  const file = await fileMissedFirst(asked, host);
  if (file === undefined || !gone.includes(file)) return;
  throw new WrongUse(missingFileLine(file, subject));
}

export function missingFileLine(file: string, subject: Subject): string {
  const advice = adviseOnMissingFile(file, subject);
  return `${subject.name}/${file} is missing, and these tests need it: ${advice}`;
}

/** The file that the first scenario could not start without. */
async function fileMissedFirst(asked: Asked, host: Host): Promise<string | undefined> {
  const {named, subject, options: {grep = ''}} = asked;
  const first = filterByTitle(scenariosWithoutMocha(asked) ?? [], grep)
    .find(test => !test.options.isUngraded);
  // Mocha may be the one to run them, and has to load them itself.
  for (const file of named.flatMap(specFilesOf)) delete require.cache[file];
  if (first === undefined) return undefined;
  const {shown} = await resultOf(first, {subject, host, explain: false});
  const last = shown.failure?.trace.steps.findLast(({kind}) => kind === 'effect');
  if (last?.kind !== 'effect' || last.effect.kind !== 'fault') return undefined;
  const {fault, module = ''} = last.effect;
  return fault === 'missing' ? `${module.replace('#solution/', '')}.ts` : undefined;
}
