/**
 * Adds students who handed in nothing to the class, when a roster is given to a merge.
 *
 * Runs say who is in the class, so the newest run is written again with these members. It keeps its
 * time, so that it outranks no correction and no policy.
 * Read next: grading/roster-correction.ts; journal/telling-runs.ts.
 */
import type {ActLine} from '../journal/acts';
import {withoutTimes} from '../journal/compact';
import {HandIns} from '../journal/hand-ins';
import type {Member} from '../journal/journal';
import {runsWithMembers} from '../journal/telling-runs';
import {gatherInto} from './one-journal';

/** The caller has locked the journal. @throws CannotWrite */
export function addAbsentMembers(file: string, absent: readonly Member[], act?: ActLine): void {
  if (absent.length === 0) return;
  const handIns = new HandIns();
  handIns.read(file);
  const runs = runsWithMembers(handIns.runs);
  const known = new Set(runs.flatMap(({members}) => members.map(({name}) => name)));
  const added = absent.filter(({name}) => !known.has(name));
  const run = runs.findLast(({isClassList}) => isClassList !== true);
  if (run === undefined || added.length === 0) return;
  const {merge: _merge, ...line} = withoutTimes({...run, members: [...run.members, ...added]});
  gatherInto(file, [], [line], act);
}
