/**
 * The terminal's lines about the short way: how much is left, and the real cluster at its end.
 *
 * Read next: way-progress.ts; progress-lines.ts.
 */
import {paintFor} from '../report/look';
import type {Look} from '../report/look';
import {fitted} from './progress-lines';
import {listLastRun} from './standing';
import type {Standing} from './standing';
import {
  describeWayLeft, hasPassedLaterStep, hasRunSkippedStep, isAtEndOfShortWay, staysInElective,
  isShortWayFinished, measureShortWay,
} from './way-progress';
import {LAST_LAB_OF_SHORT_WAY, WEAKNESSES_PAGE} from './ways';
import type {WayName} from './ways';

export interface WaySetting {
  readonly way: WayName;
  /** These name the subject in a command, such as '--subject mine'. */
  readonly subjectOptions: readonly string[];
}

/** These lines come before "Next". */
export function wayLines(
  all: readonly Standing[], look: Look, setting: WaySetting,
): readonly string[] {
  if (setting.way === 'full') return clusterOfferLines(all, look, setting);
  if (staysInElective(all)) return [];
  if (isAtEndOfShortWay(all)) return endingLines(look, setting);
  if (isShortWayFinished(all)) return clusterOfferLines(all, look, setting);
  const left = `The short way: ${describeWayLeft(measureShortWay(all))}.`;
  const isOffWay = listLastRun(all).every(hasRunSkippedStep);
  if (!isOffWay) return [left];
  const command = wayCommand('full', setting.subjectOptions);
  const offWay = 'Your last run had tests that the short way skips.';
  return fitted([offWay, `To take every step: ${command}`, left], look);
}

/** `status` names the learner's way, and the command that changes it. */
export function chosenWayLines(
  all: readonly Standing[], {way, subjectOptions}: WaySetting,
): readonly string[] {
  if (way === 'full') {
    const command = wayCommand('short', subjectOptions);
    return [`You are taking the full order. For the short way: ${command}`];
  }
  const change = `For the full order: ${wayCommand('full', subjectOptions)}`;
  if (!isShortWayFinished(all)) return [`You are on the short way. ${change}`];
  const finished = `You have finished the short way. ${change}`;
  if (isAtEndOfShortWay(all)) return [finished];
  return [finished, `To run your Raft as a real cluster: ${clusterCommand(subjectOptions)}`];
}

export function wayCommand(way: WayName, subjectOptions: readonly string[]): string {
  return ['npx flotilla status --way', way, ...subjectOptions].join(' ');
}

function endingLines(look: Look, setting: WaySetting): readonly string[] {
  return [
    paintFor(look).green('Congratulations, you have built Raft! The short way is finished.'),
    'Now run it as a real cluster. Store a value, kill the leader, and read it back:',
    clusterLine(look, setting),
    'Then see what your Raft still does badly, and which steps cure it:',
    `  ${WEAKNESSES_PAGE}`,
    '',
  ];
}

/** The offer lasts from the end of the whole of lab 6 until the student runs another lab. */
function clusterOfferLines(
  all: readonly Standing[], look: Look, setting: WaySetting,
): readonly string[] {
  const isFinished = listLastRun(all).some(({unit, state}) =>
    unit.lab.number === LAST_LAB_OF_SHORT_WAY && state === 'done');
  if (!isFinished || hasPassedLaterStep(all)) return [];
  return [
    'Your Raft can now run as a real cluster. Store a value, kill the leader, and read it back:',
    clusterLine(look, setting),
    '',
  ];
}

function clusterLine(look: Look, {subjectOptions}: WaySetting): string {
  return `  ${paintFor(look).bold(clusterCommand(subjectOptions))}`;
}

function clusterCommand(subjectOptions: readonly string[]): string {
  return ['npx flotilla cluster --lab', LAST_LAB_OF_SHORT_WAY, ...subjectOptions].join(' ');
}
