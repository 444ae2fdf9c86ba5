/**
 * Chooses the failures of a lab that get a picture: the clearest of each rule, for a few rules.
 *
 * Promises: the choice is the same, however many runs a lab was found in.
 * Read next: run-tasks.ts, which has them drawn.
 */
import {isRandom} from '../../scenario/definition';
import {putsDataAtRisk} from '../model/safety';
import type {Finding} from './finding';

const PICTURES_A_LAB = 4;
const ROW_NUMBER = /-\d+$/;

export function choosePictured(findings: readonly Finding[]): ReadonlySet<Finding> {
  const chosen: Finding[] = [];
  // Only a failure whose text may be told has a picture.
  const failures = findings.filter(({told}) => told.text !== undefined);
  for (const failure of failures.sort(clearerFirst)) {
    const inLab = chosen.filter(({task}) => task.lab === failure.task.lab);
    const isNewRule = inLab.every(({told}) => told.rule !== failure.told.rule);
    if (isNewRule && inLab.length < PICTURES_A_LAB) chosen.push(failure);
  }
  return new Set(chosen);
}

export function clearerFirst(first: Finding, second: Finding): number {
  return Number(first.task.isHidden) - Number(second.task.isHidden) ||
    rankRun(first) - rankRun(second);
}

/**
 * Runs that put data at risk come first. Among them a story is best, because it shows how the risk
 * came about. A table's row only sets it up, and a random run buries it in other events.
 */
function rankRun({task: {definition}, told}: Finding): number {
  const failure = {...told, name: definition.name};
  if (!putsDataAtRisk(failure)) return 3;
  if (isRandom(definition)) return 2;
  return ROW_NUMBER.test(definition.name) ? 1 : 0;
}

/** Runs of a part of a lab each draw their own choice. */
export function withFewPictures(findings: readonly Finding[]): readonly Finding[] {
  const pictured = choosePictured(findings);
  return findings.map(finding => {
    const {picture, recording: _recording, ...told} = finding.told;
    return picture === undefined || pictured.has(finding) ? finding : {...finding, told};
  });
}
