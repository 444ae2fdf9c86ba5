/**
 * Finds out who is who in a course's download, before its grading has written a line.
 *
 * A name on a platform leads to a student only once the journal has the run, so a copy gets it.
 * Promises: nothing is written.
 * Read next: download-doubts.ts; timed-absences.ts.
 */
import {computedOnce} from '../../../system/computed-once';
import {listOf, runLineOf} from '../../grading/run-line';
import {HandIns} from '../../journal/hand-ins';
import {journalFile} from '../../journal/journal';
import type {Member, RunLine} from '../../journal/journal';
import {People} from '../../people/people';
import type {Setup} from '../grade/grade-setup';

export interface ComingRun {
  readonly handIns: HandIns;
  readonly line: RunLine;
  readonly classList: RunLine;
  people(): People;
}

export function foreseeRun({submissions, run}: Setup, members: readonly Member[]): ComingRun {
  const handIns = new HandIns();
  handIns.read(journalFile(run.outFolder));
  const line = runLineOf(submissions, {...run, kitDigest: ''});
  const classList: RunLine = {...line, isClassList: true, labs: [], members};
  handIns.runs.push(classList, line);
  const worksheet = listOf(run.listed, line.labs, handIns);
  if (worksheet !== undefined) handIns.lists.push(worksheet);
  const people = computedOnce(() =>
    new People([], run.act === undefined ? handIns : handIns.withAct(run.act)));
  return {handIns, line, classList, people};
}
