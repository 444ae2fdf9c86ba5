/**
 * `flotilla hand-in`: writes the zip that a student uploads, and says what it is worth at home.
 *
 * Promises: the zip is written before any test runs, so nobody has to wait at a deadline. Exit 0
 * means that the zip is there, whatever the points.
 * Read next: runner/submission/hand-in-zip.ts; runner/home-points.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {userFolder} from '../host/folders.js';
import {inlineLittle} from '../host/inline-little';
import {root} from '../host/register.js';
import {languageLine, listOtherSources, versionWarnings} from '../scenario/programs/home-language';
import {gradedLanguage} from '../scenario/programs/own-language';
import {codeReader} from '../feedback/failure/code-quote';
import {findLoadErrors, loadReportLines} from '../feedback/report/load-report';
import {chooseLook, tidy} from '../feedback/report/look';
import type {Look} from '../feedback/report/look';
import {HandInProgress} from '../runner/hand-in-progress';
import {countHomePoints} from '../runner/home-points';
import type {LabPoints} from '../runner/home-points';
import type {ProgressStore} from '../runner/progress-store';
import {isCourseCopy, percent} from '../scenario/course/course';
import {allLabs, findGraded, usualLabs} from '../scenario/labs';
import type {ScenarioResult} from '../scenario/outcome';
import {stepGainInWords} from '../scenario/course/step-point-words';
import {findSubject} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import type {GradedTexts} from '../runner/submission/checksum';
import {packHandIn} from '../runner/submission/hand-in-zip';
import {RECEIPT_FILE} from '../runner/submission/zip-format';
import {statsOf} from '../system/folder-entries';
import {rename} from '../system/held-files.js';
import {testCommandHere} from '../system/npm-test';
import {setAside} from '../system/others-files';
import {WrongUse} from '../system/wrong-use';
import {counted, wrap} from '../world/text-layout';
import {refuseAbsentLabs} from './absent-labs';
import {describeChangedGivenFiles} from './changed-given-files';
import {EXIT} from './exit-codes';
import {leave} from './leave';

export interface HandInOptions {
  readonly subject?: string;
  readonly out?: string;
  readonly plain?: boolean;
}

const WIDTH = 96;

export async function handInCommand(
  words: readonly string[], options: HandInOptions,
): Promise<void> {
  inlineLittle();
  const look = chooseLook({plain: options.plain === true, terminal: false}, process.env);
  const print = (...lines: readonly string[]): void => {
    for (const line of lines) process.stdout.write(`${tidy(line, look)}\n`);
  };
  refuseAbsentLabs(words);
  const labs = words.length === 0 ? usualLabs().map(lab => ({lab})) : words.map(findGraded);
  const file = zipFileNamed(options.out);
  // The kit's own default is the reference, which nobody should pack by accident.
  const subject = findSubject(options.subject ?? 'skeleton');
  const {zip, texts, checksum, checksumInGit, warnings} = packHandIn(subject);
  fs.writeFileSync(`${file}.part`, zip);
  const isNamed = options.out !== undefined && path.resolve(options.out) === file;
  if (!isNamed && isOthersZip(file)) print(setAside(file));
  rename(`${file}.part`, file);
  const progress = new HandInProgress(subject, labs);
  const languages = await describeLanguages(subject);
  const ofGit = checksumInGit === checksum ? []
    : [`If you hand in with git, it is ${checksumInGit}, because git changes Windows line ends.`];
  const shown = path.relative(process.cwd(), file);
  print(`Wrote ${shown} with ${counted(texts.size, 'file')}:`,
    ...wrap([...texts.keys()].join(', '), WIDTH).map(line => `  ${line}`),
    ...warnings, ...languages, ...describeChangedGivenFiles(root), '', `Checksum ${checksum}`,
    ...ofGit, '', 'Points on the public tests (the zip is ready, so you need not wait for them):');
  const notLoaded: ScenarioResult[] = [];
  const {store} = progress;
  const typeErrors = await countHomePoints(texts, labs, progress, lab => {
    notLoaded.push(...lab.notLoaded ?? []);
    const gains = lab.stepGains?.map(gain => stepGainInWords(lab.named.lab.number, gain)) ?? [];
    const reasons = [...gains, ...lab.notRun?.split('\n') ?? []].map(line => `    ${line}`);
    const lines = describeUncountedProgram(lab, subject, store);
    print(...lines ?? [`  ${pointsLine(lab, subject)}`, ...reasons]);
  });
  if (typeErrors !== 0) {
    print(`  ${typeErrors === undefined ? 'Types were not checked'
      : counted(typeErrors, 'type error')}: ${commandForLabs(words, subject)} says more`);
  }
  if (words.length === 0) print(...describeBegunElectives(subject, store));
  print(...describeLoadErrors(notLoaded, texts, look));
  if (!isCourseCopy()) return leave(EXIT.passed);
  print('', `Nothing has been sent. Upload ${shown} to your course.`,
    `Your feedback will show the checksum ${checksum} if these files were graded.`, ...ofGit);
  await leave(EXIT.passed);
}

async function describeLanguages(subject: Subject): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const lab of allLabs().filter(({isFromScratch}) => isFromScratch === true)) {
    const line = languageLine(subject, lab);
    if (line !== undefined) lines.push(line, ...await versionWarnings(subject, lab));
  }
  return lines;
}

/**
 * A learner may write lab 12 in a language that the kit cannot build. The points of the unwritten
 * TypeScript then say nothing about their work. In a course, those points are the true ones.
 */
function describeUncountedProgram(
  {named: {lab, part}, points, failed, notWritten}: LabPoints, subject: Subject,
  store: ProgressStore,
): readonly string[] | undefined {
  if (isCourseCopy() || lab.isFromScratch !== true) return undefined;
  const isUnwritten = notWritten > 0 && points === 0 && failed === 0;
  if (!isUnwritten || gradedLanguage(subject, lab) !== undefined) return undefined;
  const lastCommand = store.programOf(store.units.find(unit => unit.lab === lab)!);
  const hasChosenTypeScript = lab.files.some(({file}) => path.basename(file) === lastCommand);
  if (hasChosenTypeScript) return undefined;
  if (lastCommand === undefined && listOtherSources(subject, lab).length === 0) return undefined;
  const word = `${lab.number}${part?.letter ?? ''}`;
  const options = subjectOptions(subject.named, lastCommand ?? 'YOUR COMMAND');
  return [
    `  Lab ${word} is not counted here, because the kit does not build your program. To count it:`,
    `    ${testCommandHere({words: [word], options})}`,
  ];
}

/** The zip has the files of all labs, but an elective's points are counted only if it is named. */
function describeBegunElectives(subject: Subject, store: ProgressStore): readonly string[] {
  const electives = allLabs().filter(lab => !usualLabs().includes(lab));
  const begun = electives.filter(lab =>
    store.units.some(unit => unit.lab === lab && store.standing(unit).state !== 'waiting'));
  return begun.map(({number}) => {
    const command = ['npx flotilla hand-in', number, ...subjectOptions(subject.named, undefined)];
    return `  You have also begun lab ${number}. To see its points: ${command.join(' ')}`;
  });
}

function describeLoadErrors(
  results: readonly ScenarioResult[], texts: GradedTexts, look: Look,
): readonly string[] {
  const read = codeReader(file => texts.get(file.replace(/^skeleton\//, ''))?.toString());
  return loadReportLines(findLoadErrors(results), read, look);
}

/** Each zip of the kit has a receipt, and a zip does not compress its files' names. */
function isOthersZip(file: string): boolean {
  return statsOf(file)?.isFile() === true && !fs.readFileSync(file).includes(RECEIPT_FILE);
}

/** @throws WrongUse */
function zipFileNamed(out: string | undefined): string {
  if (out === undefined) return path.join(userFolder, 'hand-in.zip');
  const file = path.resolve(out);
  if (statsOf(file)?.isDirectory()) return path.join(file, 'hand-in.zip');
  if (!/\.zip$/i.test(file)) throw new WrongUse(`--out takes a name with .zip, not "${out}"`);
  if (statsOf(path.dirname(file))?.isDirectory()) return file;
  throw new WrongUse(`there is no folder "${path.dirname(out)}" to write the zip into`);
}

function pointsLine(
  {named: {lab, part}, points, pointsMost, failed, notWritten, postponed, loop, cap}: LabPoints,
  subject: Subject,
): string {
  const name = part?.name ?? lab.name;
  const problems = [
    ...failed === 0 ? [] : [`${counted(failed, 'test')} failed`],
    ...cap === undefined ? [] : [`at most ${percent(cap)} while it can lose data`],
    ...loop === undefined ? [] : [`an endless loop in ${loop} stopped the others`],
    ...notWritten === 0 ? [] : [`${notWritten} not written yet`],
  ];
  const notes = [
    ...problems.length === 0 ? [] : [`${problems.join(', ')} (${commandForLabs([name], subject)})`],
    ...postponed === 0 ? [] : [`${postponed} postponed on the short way`],
  ];
  return `Lab ${lab.number}${part?.letter ?? ''} ${name}`.padEnd(24) +
    `${points} of ${pointsMost}`.padStart(12) +
    (notes.length === 0 ? '' : `  ${notes.join(', ')}`);
}

function commandForLabs(words: readonly string[], subject: Subject): string {
  return testCommandHere({words, options: subjectOptions(subject.named)});
}
