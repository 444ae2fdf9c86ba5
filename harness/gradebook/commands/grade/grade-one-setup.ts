/**
 * What `flotilla grade-one` was asked to do, checked before anything is graded.
 *
 * Read next: grade-one.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {definedFields} from '../../../host/json';
import type {SandboxOptions} from '../../../grade/engine/grade-submission';
import {refuseDistantTimes} from '../../inputs/lists/yearless-times';
import {dueDateAlone} from '../../points/grade-alone';
import {PolicyNames} from '../../points/policy-names';
import {ONE_FORMATS} from '../../reports/formats/formats';
import type {OneFormat} from '../../reports/formats/formats';
import {listDateNotices} from '../../reports/formats/gradescope/date-notices';
import {readMetadataFile, withDueDate} from '../../reports/formats/gradescope/metadata';
import type {SubmissionFacts} from '../../reports/formats/gradescope/metadata';
import {readSettings, RESERVE_SECONDS} from '../../reports/formats/gradescope/settings';
import type {AutograderSettings} from '../../reports/formats/gradescope/settings';
import {allLabs} from '../../../scenario/labs';
import type {Lab} from '../../../scenario/labs';
import {labsAsked, notesOnFreeTime, notesOnWorth, policyAsked} from '../grade-options';
import {wholeNumber} from '../../../cli/options';
import {whoIsWho} from '../../people/who-is-who';
import type {Sources, WhoIsWho} from '../../people/who-is-who';
import {refuseFileTimes} from './required-times';
import type {TimeFlags} from './required-times';
import {sandboxAsked} from '../sandbox-options';
import type {SandboxFlags} from '../sandbox-options';
import {refuseInputAsOutput} from '../../../system/others-files';
import {WrongUse} from '../../../system/wrong-use';
import {submissionAt} from '../../../grade/intake/class-folder';
import type {Submission} from '../../../grade/intake/submission';
import type {Policy} from '../../../grade/model/policy';
import {naming} from '../../people/name-list';
import {namedAs, notesOnTimes, withOwnNames} from '../../points/policy-notes';

export interface GradeOneOptions extends SandboxFlags, TimeFlags {
  readonly format: string;
  readonly out: string;
  readonly lab?: readonly string[];
  readonly name?: string;
  readonly policy?: string;
  readonly roster?: string;
  /** Gradescope's submission_metadata.json. */
  readonly metadata?: string;
  /** An autograder's autograder.json, which says what else is left out here. */
  readonly settings?: string;
  readonly seconds?: string;
}

export interface OneSetup {
  readonly format: OneFormat;
  readonly outFile: string;
  readonly submission: Submission;
  readonly labs: readonly Lab[];
  readonly policy: Policy;
  readonly sandbox: SandboxOptions;
  readonly seconds?: number;
  /** To be said before grading. */
  readonly notes: readonly string[];
}

const HOURS_24 = 86_400;

/** @throws WrongUse */
export function setUpOne(named: string, options: GradeOneOptions): OneSetup {
  refuseInputAsOutput('--out', options.out,
    [named, options.policy, options.roster, options.metadata, options.settings]);
  const settings = settingsFrom(options.settings);
  const labs = options.lab === undefined && settings !== undefined
    ? allLabs().filter(({number}) => settings.labs.includes(number)) : labsAsked(options.lab);
  const facts = readMetadataFile(options.metadata);
  const asked = options.policy === undefined && settings !== undefined
    ? settings.policy : policyAsked(options.policy);
  const seconds = secondsFrom(options.seconds, settings);
  const format = formatNamed(options.format);
  const numbers = labs.map(({number}) => number);
  const {submission, classmates, notes, yearless} = withFacts(submissionNamed(named), facts, {
    policy: asked, roster: options.roster, name: options.name, labs: numbers,
  });
  // Only a roster shows that a similar id in the policy is not another student's.
  const wholeClass = options.roster === undefined ? [] : [submission, ...classmates];
  const policyNames = new PolicyNames(wholeClass.map(namedAs));
  const renamed = policyNames.rename(withOwnNames(asked, [submission]));
  const policy = withDueDate(renamed, numbers, {...facts, name: submission.name});
  refuseDistantTimes(yearless ?? [], {submissions: [submission], labs: numbers},
    (dated, lab) => dueDateAlone(dated, lab, {labs, policy}), () => []);
  if (options.fileTimes !== true) refuseFileTimes(submission, labs, policy);
  const dates = labs.flatMap(({number: lab}) => {
    const dueAt = dueDateAlone(submission, lab, {labs, policy});
    return dueAt === undefined ? [] : [{lab, dueAt}];
  });
  const {forLog, forStudent} = listDateNotices(facts, dates, policy);
  return {
    format: {...format, write: grade => format.write(grade, forStudent)},
    outFile: path.resolve(options.out), labs, submission, policy,
    sandbox: sandboxAsked({...sandboxFlagsIn(settings), ...options}),
    ...seconds === undefined ? {} : {seconds},
    notes: [
      ...notesOnWorth(options.lab, policy), ...notesOnFreeTime(policy), ...facts.trouble, ...notes,
      ...notesOnTimes([submission], labs, policy), ...forLog,
    ],
  };
}

function sandboxFlagsIn(settings: AutograderSettings | undefined): SandboxFlags {
  const {allowUnconfined, sandboxAtMost, sandboxDeno} = settings ?? {};
  return definedFields({allowUnconfined, sandboxDeno, sandboxAtMost: sandboxAtMost?.toString()});
}

/** As `grade` would know it in its folder; but what is said of this one alone counts more. */
function withFacts(
  alone: Submission, {name, student, students, submittedAt}: SubmissionFacts,
  {name: called, ...sources}: Omit<Sources, 'folder'> & {readonly name: string | undefined},
): {submission: Submission; classmates: WhoIsWho['absent']} & Pick<WhoIsWho, 'notes' | 'yearless'> {
  const {submissions: [known = alone], absent, unknown, notes, yearless = []} =
    whoIsWho([alone], {...sources, folder: path.dirname(alone.path)});
  return {
    submission: {
      ...known, name: called ?? name ?? known.name,
      ...definedFields({student, students, submittedAt}),
    },
    classmates: absent, yearless,
    notes: [...notes, ...naming('Handed in, but not in the roster', unknown)],
  };
}

function formatNamed(named: string): OneFormat {
  const format = ONE_FORMATS.find(({name}) => name === named);
  if (format !== undefined) return format;
  throw new WrongUse(`--format takes ${ONE_FORMATS.map(({name}) => name).join(', ')}, ` +
    `not "${named}"`);
}

function submissionNamed(named: string): Submission {
  const place = path.resolve(named);
  if (!fs.existsSync(place)) throw new WrongUse(`there is no submission "${named}"`);
  return submissionAt(place);
}

export function settingsFrom(file: string | undefined): AutograderSettings | undefined {
  if (file === undefined) return undefined;
  try {
    return readSettings(file);
  } catch (error) {
    throw new WrongUse(`cannot read the settings in "${file}": ${(error as Error).message}`);
  }
}

function secondsFrom(
  asked: string | undefined, settings: AutograderSettings | undefined,
): number | undefined {
  if (asked !== undefined) return wholeNumber(asked, '--seconds', 1, HOURS_24);
  return settings === undefined ? undefined : settings.seconds - RESERVE_SECONDS;
}
