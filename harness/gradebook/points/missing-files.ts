/**
 * Says which of a lab's files an upload lacks, and words its failures for somebody who has them.
 *
 * A test's report is written for a student at home, where a missing file is really gone. A file
 * that an upload lacks is probably still in her copy, and the same advice would overwrite it.
 * Promises: no points change. Only the names that intake took decide, so gradings of earlier kits
 * are told in the same way.
 * Read next: settled-labs.ts, which applies this; reports/missing-file-words.ts.
 */
import {definedFields} from '../../host/json';
import {loadErrorLines} from '../../feedback/report/load-report';
import {PLAIN} from '../../feedback/report/look';
import {MISSING_FILE} from '../../scenario/errors/fault-watch';
import {labNumbered} from '../../scenario/labs';
import {isProgramFile, PROGRAM_FOLDERS, splitPath} from '../../scenario/course/file-rule';
import type {LabFound} from '../../grade/model/found';
import type {LabGrade, ScenarioGrade} from '../../grade/model/grade';

export const UPLOAD_LACKS = 'Your submission lacks';

/** This captures 'terms.ts' in the claim of scenario/errors/broken-file.ts. */
const MISSING_CLAIM = /^The file skeleton\/(.+?) is missing(?= — )/;
/** These match the hints of that file which change a student's copy, as all releases store them. */
const HINTS_FOR_UPLOADS: readonly (readonly [atHome: RegExp, graded: string])[] = [
  [/^Get it back with .*, or correct the import\.$/, 'Hand it in too, or correct the import.'],
  [/^Get it back with .*/, 'Look for that file in your copy, and hand it in with the others.'],
  [/^Rename skeleton\/(.+) to skeleton\/(.+)\.$/, 'If $1 is that file, hand it in as $2.'],
  [/^The file has no code\. .*/, 'The file in your submission has no code. Had you saved it?'],
];
/** This matches the hint of a report, with the lines over which it is wrapped. */
const HINT_LINES = /^Hint {4}.*(?:\n {8}.*)*/m;

/**
 * Lists the lab's own files that are not among `taken`. A part whose public tests could all run
 * lacks none, because its functions may stand in other files.
 */
export function findMissingFiles(found: LabFound, taken: readonly string[]): readonly string[] {
  const {files = [], parts = []} = labNumbered(found.lab) ?? {};
  const isTaken = (file: string): boolean => taken.includes(file) ||
    PROGRAM_FOLDERS.has(splitPath(file).folder) && taken.some(isProgramFile);
  return files.map(({file}) => file).filter(file => !isTaken(file)).filter(file => {
    const letter = parts.find(part => part.files.includes(file))?.letter;
    return found.scenarios.some(({part = letter, isHidden, verdict, cause}) => !isHidden &&
      part === (letter ?? part) && (verdict === 'not written' || cause === 'fault'));
  });
}

export function withMissingFiles(lab: LabGrade, missingFiles: readonly string[]): LabGrade {
  return {
    ...lab,
    scenarios: lab.scenarios.map(test => wordForUpload(test, filesOfPart(lab, test, missingFiles))),
    ...missingFiles.length > 0 && {missingFiles},
    ...lab.earlierStage && {earlierStage: withMissingFiles(lab.earlierStage, missingFiles)},
  };
}

/** Returns 'Your submission lacks terms.ts.' */
export function describeUpload(missingFiles: readonly string[]): string {
  return `${UPLOAD_LACKS} ${new Intl.ListFormat('en-GB').format(missingFiles)}.`;
}

/** True if a test could not run because the upload lacks a file. */
export function needsMissingFile({reason}: Pick<ScenarioGrade, 'reason'>): boolean {
  return reason?.startsWith(UPLOAD_LACKS) === true;
}

/** True if a test has met a `todo`. A missing file of the student's tests has the same verdict. */
export function needsUnwrittenCode(test: ScenarioGrade): boolean {
  return test.verdict === 'not written' && !needsMissingFile(test);
}

/** Stand-ins replace a lab's earlier parts, so only the files of a test's own part can stop it. */
function filesOfPart(
  {lab}: LabGrade, {part}: ScenarioGrade, files: readonly string[],
): readonly string[] {
  const others = labNumbered(lab)?.parts?.filter(({letter}) => letter !== (part ?? letter)) ?? [];
  return files.filter(file => !others.some(other => other.files.includes(file)));
}

function wordForUpload(test: ScenarioGrade, missingFiles: readonly string[]): ScenarioGrade {
  const {verdict, reason, text, card} = test;
  if (verdict === 'passed') return test;
  if (verdict === 'not written') {
    const file = missingFiles.find(name => reason?.includes(`(skeleton/${name})`));
    return file === undefined ? test : {...test, reason: describeUpload([file])};
  }
  // A run on stand-ins keeps only its rule, and not the name of the file.
  const {isRuleOnly, ...told} = test;
  if (isRuleOnly === true && test.rule === MISSING_FILE && missingFiles.length > 0) {
    return {...told, reason: describeUpload(missingFiles)};
  }
  const claim = reason?.replace(MISSING_CLAIM, `${UPLOAD_LACKS} $1`);
  const hint = card?.hint && hintForUpload(card.hint);
  if (claim === reason && hint === card?.hint) return test;
  return {...test, ...definedFields({
    reason: claim, card: card && {...card, ...definedFields({hint})},
    text: text && rewordReport(text, claim ?? '', hint),
  })};
}

function hintForUpload(hint: string): string {
  const found = HINTS_FOR_UPLOADS.find(([atHome]) => atHome.test(hint));
  return found === undefined ? hint : hint.replace(...found);
}

/** The lines that quote her code are indented, and stay between the claim and the hint. */
function rewordReport(text: string, claim: string, hint: string | undefined): string {
  const quote = text.replace(HINT_LINES, '').split('\n').filter(line => line.startsWith(' '));
  const write = (parts: {claim: string; hint?: string}): string[] =>
    loadErrorLines(parts, undefined, PLAIN);
  return write({claim, ...definedFields({hint})})
    .toSpliced(write({claim}).length, 0, ...quote).join('\n');
}
