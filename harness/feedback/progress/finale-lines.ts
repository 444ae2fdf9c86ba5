/**
 * The ending of the course: the lines that lead from lab 12 to the student's real cluster.
 *
 * Promises: a student in a course is never told that they are done while a graded lab is open.
 * Read next: next.ts; progress-lines.ts.
 */
import {paintFor, tidy} from '../report/look';
import type {Look} from '../report/look';
import {testCommandHere} from '../../system/npm-test';
import {wrap} from '../../world/text-layout';
import type {Standing} from './standing';
import {wrapWithCommand} from './step-words';
import {isFinale} from './units';

const WIDTH = 100;

export interface FinaleSetting {
  /** An instructor grades this copy, and may release more labs. */
  readonly isInCourse: boolean;
  /** These name the subject in a command, such as '--subject mine'. */
  readonly subjectOptions: readonly string[];
  /** These name the subject and its program in a command for lab 12. */
  readonly finaleOptions: readonly string[];
}

export function listFinaleParts(all: readonly Standing[]): readonly Standing[] {
  return all.filter(({unit}) => isFinale(unit));
}

export function isFinaleDone(all: readonly Standing[]): boolean {
  const parts = listFinaleParts(all);
  return parts.length > 0 && parts.every(({state}) => state === 'done');
}

/** Congratulates. The cluster's command stands alone on the last line. */
export function congratulationLines(
  all: readonly Standing[], look: Look, setting: FinaleSetting,
): readonly string[] {
  const paint = paintFor(look);
  const fit = (texts: readonly string[]): readonly string[] =>
    texts.flatMap(text => wrap(tidy(text, look), WIDTH));
  const open = all.filter(({unit, state}) =>
    unit.kind === 'core' && !isFinale(unit) && state !== 'done');
  const headline = `Congratulations, you have built Raft! ${describeCourse(open, setting)}`;
  const notes = [
    ...describeEdits(all, setting),
    ...fit(describeSubmission(all, setting)),
    ...describeOpenLabs(open, setting),
  ];
  return [
    ...fit([headline]).map(line => paint.green(line)),
    ...notes,
    '',
    'Now run your own server as a real cluster. Store a value, kill the leader, and read it back:',
    `  ${paint.bold(clusterCommand(setting))}`,
  ];
}

/** Part e only tunes a server, so the cluster works as soon as the parts before it pass. */
export function earlyClusterLines(
  all: readonly Standing[], look: Look, setting: FinaleSetting,
): readonly string[] {
  const parts = listFinaleParts(all);
  const tuning = parts.at(-1);
  const needed = parts.slice(0, -1);
  if (tuning === undefined || needed.some(({state}) => state !== 'done')) return [];
  // The offer is made between the parts, and not after each step of the last one.
  const lastRunNumber = Math.max(...all.map(({order}) => order));
  if (needed.every(({order}) => order < lastRunNumber)) return [];
  return [
    'The last part only tunes your server. You can already run it as a real cluster:',
    `  ${paintFor(look).bold(clusterCommand(setting))}`,
    '',
  ];
}

function clusterCommand({finaleOptions}: FinaleSetting): string {
  return ['npx flotilla cluster --lab 12', ...finaleOptions].join(' ');
}

function describeCourse(open: readonly Standing[], {isInCourse}: FinaleSetting): string {
  if (!isInCourse) return 'That was the finale: you have reached the end.';
  if (open.length > 0) return 'You have finished the finale of the course.';
  return 'The course is finished, unless more labs are handed out.';
}

/** All parts test one server, so the work on a later part may have broken an earlier one. */
function describeEdits(all: readonly Standing[], setting: FinaleSetting): readonly string[] {
  if (listFinaleParts(all).every(({changedFiles}) => changedFiles.length === 0)) return [];
  const text = 'Some tests passed before your last edit, so run them all once more';
  const command = testCommandHere({words: [12], options: setting.finaleOptions});
  return wrapWithCommand(text, command, WIDTH);
}

function describeSubmission(all: readonly Standing[], setting: FinaleSetting): readonly string[] {
  const isGraded = listFinaleParts(all).some(({unit}) => unit.kind === 'core');
  if (!setting.isInCourse || !isGraded) return [];
  return ['Remember to submit it: npx flotilla hand-in 12'];
}

function describeOpenLabs(open: readonly Standing[], setting: FinaleSetting): readonly string[] {
  const [first] = open;
  if (first === undefined) return [];
  const numbers = [...new Set(open.map(({unit}) => unit.lab.number))];
  const [labs, pronoun] = numbers.length === 1
    ? [`Lab ${numbers[0]} is`, 'it']
    : [`Labs ${listNumbers(numbers)} are`, 'them'];
  const remark = setting.isInCourse ? 'and your course counts' : 'if you want';
  const command = testCommandHere({words: [first.unit.word], options: setting.subjectOptions});
  return wrapWithCommand(`${labs} still open, ${remark} ${pronoun}`, command, WIDTH);
}

/** Returns '1 to 7', or '1, 2 and 6' if there is a gap. */
function listNumbers(numbers: readonly number[]): string {
  const first = numbers[0]!;
  const last = numbers.at(-1)!;
  if (numbers.length > 2 && last - first === numbers.length - 1) return `${first} to ${last}`;
  return `${numbers.slice(0, -1).join(', ')} and ${last}`;
}
