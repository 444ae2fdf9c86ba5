/**
 * Reports an error in a scenario that a student wrote: an exception, or a misused verb.
 *
 * Promises: an error in a test of the kit or of a course is never blamed on the student.
 * Read next: kit-error.ts, which reports those; own-test-watch.ts.
 */
import {parseStack} from '../../host/stack-frames';
import {fileSystem, path, root, scripts} from '../../host/surroundings';
import type {FailureParts} from '../../world/lab-failure';
import type {ScenarioDefinition} from '../definition';
import {registry} from '../registry';
import type {Subject} from '../subject';

const TEST_FILE = /\.(?:spec|test)\.[jt]s$/;

export const DOUBT = 'Your test asks for this in the line below. Would correct servers do that ' +
  'at this moment? If so, the mistake is in your servers.';

/** Undefined unless the scenario is a student's own. */
export function partsOfOwnTestError(
  definition: ScenarioDefinition, error: unknown, subject?: Subject,
): FailureParts | undefined {
  if (definition.courseFile !== undefined) return undefined;
  const file = registry.findOwnFile(definition);
  const place = findOwnPlace(error, subject) ?? (file && nameTestFile(file, subject));
  if (place === undefined) return undefined;
  const [firstLine = ''] = String(error).split('\n');
  const claim = `Your own test stopped with an error — ${firstLine.replace(/\.$/, '')}.`;
  return partsOfOwnMistake(claim, place);
}

export function partsOfOwnMistake(claim: string, place: string | undefined): FailureParts {
  return {
    kind: 'contract', rule: 'own-test-runs', form: place ?? '', claim, namesItsMistake: true,
    stack: place === undefined ? [] : [place],
  };
}

/** Finds the line of a student's test in an error's stack: 'skeleton/tests/my.spec.ts:12'. */
export function findOwnPlace(error: unknown, subject?: Subject): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const kitTests = path.join(root, 'tests') + path.sep;
  const frame = parseStack(scripts.mapStack(error.stack ?? ''))
    .find(({file}) => TEST_FILE.test(file));
  if (frame === undefined || frame.file.startsWith(kitTests)) return undefined;
  return `${nameTestFile(frame.file, subject)}:${frame.line}`;
}

/** A file of the subject is named as in other failures, so that a report can quote it. */
export function nameTestFile(file: string, subject: Subject | undefined): string {
  if (subject === undefined) return path.basename(file);
  const start = [subject.folder, fileSystem.realPath(subject.folder)]
    .find(folder => file.startsWith(folder + path.sep));
  if (start === undefined) return path.basename(file);
  return subject.name + file.slice(start.length).replaceAll(path.sep, '/');
}
