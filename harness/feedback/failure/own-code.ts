/**
 * Reads the student's own files for the quotes in a report, at a terminal or in a browser.
 *
 * Promises: it reads only sources that a hand-in of the subject would have, the warm-up, and the
 * sources of a tested program. It reads nothing of a hunt's builds or of the model.
 * Read next: code-quote.ts.
 */
import {fileSystem, path} from '../../host/surroundings';
import type {Outcome} from '../../scenario/outcome';
import type {ServerProgram, Subject} from '../../scenario/subject';
import {isInWarmUp, whyPassedOver} from '../../scenario/course/file-rule';
import {decodeSavedText} from '../../system/saved-text';
import {isProgramSource, isTypeScriptSource} from '../../system/source-names';
import {codeReader} from './code-quote';
import type {CodeQuote, CodeReader} from './code-quote';
import {quoteFailure} from './report-quotes';

export function ownCodeReader(subject: Subject): CodeReader {
  return codeReader(shownAs => {
    const file = findOwnFile(shownAs, subject);
    if (file === undefined) return undefined;
    try {
      return decodeSavedText(fileSystem.readBytes(file));
    } catch {
      // The file may be gone by now, and the report is complete without its quote.
      return undefined;
    }
  });
}

/** Quotes the line that a failure names, for a command that tells only this failure. */
export function quoteOwnCode({failure}: Outcome, subject: Subject): CodeQuote | undefined {
  return failure && quoteFailure(failure.parts, ownCodeReader(subject));
}

/** Returns the path of a file that a failure names, or undefined if it is not the student's. */
export function findOwnFile(shownAs: string, subject: Subject): string | undefined {
  if (subject.isUnreadable === true || subject.box !== undefined) return undefined;
  if (subject.program !== undefined && !isTypeScriptSource(shownAs)) {
    return findProgramFile(shownAs, subject.program);
  }
  // A failure names a file by its subject, and the stack of a unit test names it by its path.
  const place = shownAs.startsWith(`${subject.name}/`)
    ? path.join(subject.folder, shownAs.slice(subject.name.length)) : path.resolve(shownAs);
  const name = path.relative(subject.folder, place).replaceAll(path.sep, '/');
  if (whyPassedOver(name) !== undefined && !isInWarmUp(name)) return undefined;
  return subject.overlay?.[name] ?? place;
}

/** A program names its files from the folder of its sources, and cannot lead out of that. */
function findProgramFile(name: string, {folder, sources}: ServerProgram): string | undefined {
  const leavesFolder = name.split('/').some(part => part === '' || part === '..');
  if (!isProgramSource(name) || leavesFolder || /[\\:]/.test(name)) return undefined;
  return path.join(sources ?? folder, name);
}
