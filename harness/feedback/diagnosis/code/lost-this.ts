/**
 * Tells whether the line that threw an error may have used a `this` that was null.
 *
 * Promises: it reads only the text. Comments and strings use nothing.
 * Read next: ../situations.ts.
 */
import {parseFrame} from '../../../host/stack-frames';
import {fileSystem} from '../../../host/surroundings';
import {modulesOf} from '../../../scenario/subject';
import type {Subject} from '../../../scenario/subject';
import type {FailureParts} from '../../../world/lab-failure';

const COMMENT_OR_STRING = /\/\/.*|\/\*.*?\*\/|'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"/g;
/** V8 names the field that null does not have. */
const MISSING_FIELD = /\((?:reading|setting) '(\w+)'\)/;

export function mayHaveLostThis(
  {stack: [frame] = [], form = ''}: FailureParts, lab: number, subject: Subject | undefined,
): boolean {
  // Without a line of the student's, the timer has called a given method itself.
  if (frame === undefined) return form.includes('TypeError');
  if (subject === undefined || subject.isUnreadable === true) return false;
  const code = readLine(frame, lab, subject).replace(COMMENT_OR_STRING, '');
  const [, field] = MISSING_FIELD.exec(form) ?? [];
  // In `this.snapshot.index`, a missing `index` means that the snapshot is null.
  const otherField = field === undefined ? '' : `(?!\\.(?!${field}\\b))`;
  return new RegExp(`\\bthis\\b${otherField}`).test(code);
}

/** @param frame is 'onTimeout (skeleton/timing.ts:61)' or 'skeleton/timing.ts:61'. */
function readLine(frame: string, lab: number, subject: Subject): string {
  const {file, line = 0} = parseFrame(frame) ?? {};
  const source = Object.values(modulesOf(subject, lab)).find(({shownAs}) => shownAs === file);
  if (source === undefined) return '';
  return fileSystem.readText(source.file).split('\n')[line - 1] ?? '';
}
