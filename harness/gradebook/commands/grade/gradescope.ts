/**
 * `flotilla gradescope`: builds the zip that an instructor uploads as an autograder.
 *
 * Read next: reports/formats/gradescope/autograder-zip.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {listCourseTexts} from '../../../handout/course-skeleton';
import {autograderZip} from '../../reports/formats/gradescope/autograder-zip';
import {nameExtras, narrowToLabs} from '../../reports/formats/gradescope/settings';
import type {AssignmentPolicy} from '../../reports/formats/gradescope/settings';
import {nameList} from '../../people/name-list';
import {describeInstallation, gradedLanguages} from '../../../grade/sandbox/language-trial';
import {counted} from '../../../world/text-layout';
import {
  courseFileAround, labsAsked, notesOnFreeTime, notesOnWorth, OPEN_SEEDS, policyAsked,
} from '../grade-options';
import {leave, print} from '../../../cli/leave';
import {wholeNumber} from '../../../cli/options';
import type {ConfinementFlags} from '../sandbox-options';
import {refuseInputAsOutput} from '../../../system/others-files';
import {WrongUse} from '../../../system/wrong-use';
import {COURSE_FILE} from '../../inputs/policy-file';
import {hasOpenSeeds, worthOf} from '../../../grade/model/policy';

/** Gradescope lets an instructor raise its limit to this. */
const MINUTES_MOST = 40;
const MINUTES_LEAST = 3;

export interface GradescopeOptions extends ConfinementFlags {
  readonly out: string;
  readonly lab?: readonly string[];
  readonly policy?: string;
  readonly withExtras?: boolean;
  readonly minutes: string;
}

export async function gradescopeCommand(options: GradescopeOptions): Promise<void> {
  const minutes = wholeNumber(options.minutes, '--minutes', MINUTES_LEAST, MINUTES_MOST);
  const policyFile = options.policy ?? courseFileAround();
  refuseInputAsOutput('--out', options.out, [policyFile]);
  // The policy comes first, because a course.json says where the course's own tests are.
  const policy = policyAsked(policyFile);
  const asked = labsAsked(options.lab);
  // Electives without points would only use up the container's time.
  const labs = asked.filter(lab => options.lab !== undefined || worthOf(policy, lab) > 0);
  const languages = gradedLanguages({labs, policy});
  if (languages.length > 0) demandChoice(options);
  const numbers = labs.map(({number}) => number);
  const keepsAll = options.lab === undefined || options.withExtras === true;
  const own = keepsAll ? {policy, leftOut: []} : narrowToLabs(policy);
  const zip = autograderZip({
    labs: numbers, seconds: minutes * 60,
    allowUnconfined: options.allowUnconfined === true, policy: own.policy,
  });
  writeZip(options.out, zip);
  const points = labs.reduce((sum, lab) => sum + worthOf(policy, lab), 0);
  print(`Wrote ${options.out} (${(zip.length / 1e6).toFixed(1)} MB): it grades ` +
    `${counted(labs.length, 'lab')}, ${points} points, within ${minutes} minutes.`);
  for (const note of notesOnOtherPoints(own)) print(note);
  print('It holds the reference and the hidden tests: upload it to Gradescope, give it to nobody.');
  print(`On Gradescope: Configure Autograder, base image Ubuntu 22.04, time limit ${minutes} ` +
    'minutes. The default container is enough; a larger one is faster.');
  print('Gradescope\'s containers probably forbid bubblewrap, so TypeScript runs under Deno. ' +
    'Try one submission first: its log names the sandbox.');
  if (policyFile !== undefined && path.basename(policyFile) === COURSE_FILE) {
    print(`It has the settings of ${policyFile} and the course's own tests, but nothing of ` +
      'course adjust and course extend.');
  }
  if (listCourseTexts().length > 0) {
    print('It has your skeleton as it is released now. Build it again if a release changes that.');
  }
  for (const language of languages) {
    print(`For lab 12 in ${language.name}, its setup installs ${describeInstallation(language)}.`);
    if (language.version !== undefined) continue;
    print('  The setup\'s log shows the version. Set it as "version" in the policy, and release.');
  }
  for (const note of notesOnFreeTime(policy)) print(note);
  for (const note of notesOnWorth(options.lab, policy)) print(note);
  if (hasOpenSeeds(policy)) print(OPEN_SEEDS);
  await leave(0);
}

function writeZip(named: string, zip: Buffer): void {
  const file = path.resolve(named);
  try {
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, zip);
  } catch (error) {
    throw new WrongUse(`cannot write "${named}": ${(error as Error).message}`);
  }
}

export function notesOnOtherPoints({policy, leftOut}: AssignmentPolicy): readonly string[] {
  const notes: string[] = [];
  const included = nameExtras(policy);
  if (included.length > 0) notes.push(`It also has ${included.join(', ')}.`);
  if (leftOut.length > 0) {
    notes.push(`It leaves out ${leftOut.join(', ')}. To keep them, add --with-extras.`);
  }
  const overridden = Object.keys(policy.students).filter(name => policy.students[name]!.override);
  if (overridden.length > 0) {
    notes.push(`The policy's override sets the whole score of: ${nameList(overridden)}.`);
  }
  return notes;
}

/** Either choice shows only after students have submitted, so neither is the default. */
function demandChoice({allowUnconfined, requireSandbox}: ConfinementFlags): void {
  if (allowUnconfined === true || requireSandbox === true) return;
  throw new WrongUse('lab 12 takes other languages than TypeScript, and Gradescope probably ' +
    'cannot confine those. Add --require-sandbox to leave such submissions ungraded there, or ' +
    '--allow-unconfined to run them, although they could then tamper with their own grades');
}
