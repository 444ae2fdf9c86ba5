/**
 * Lists each lab's versions over a term: what each submission earned there, and when it came.
 *
 * Promises: pure. Each submission has its own result and its own time. So a late one can neither
 * replace a punctual result nor borrow its time, whichever file has changed.
 * Read next: arrivals.ts; former-versions.ts, for older gradings; points/time/late-days.ts, which
 * says which version counts.
 */
import type {LabFound} from '../../grade/model/found';
import {isOfOtherLabs} from '../model/other-labs';
import {
  cameAgain, cameIn, findUploadTimes, firstGradedAt, firstWrittenAt, inputsCameAt, inputsWrittenAt,
} from './arrivals';
import type {Arrival} from './arrivals';
import {gradingThatStands, listFormerVersions} from './former-versions';
import type {Grading, HandIn} from './hand-ins';
import {filesOf} from './hand-ins';
import {labInputsKey, ownFilesKey} from './lab-inputs';
import {hasSameTestsAndSeeds} from './same-tests';

export interface LabResult {
  readonly found: LabFound;
  readonly grading: Grading;
}

export interface Version extends LabResult, Arrival {
  /** These are the submission's own, even if its result was found in another one. */
  readonly typeErrors?: readonly string[];
  readonly isOfOtherLabs?: true;
}

/** One set of submitted files, as it concerns one lab. */
interface Submitted {
  readonly digest: string;
  readonly lines: readonly HandIn[];
  readonly result: LabResult | undefined;
  readonly ownFiles: string;
  readonly inputs: string;
  /** ISO 8601: when all code on which the lab runs was there. */
  readonly inputsAt: string | undefined;
  readonly inputsWrittenAt: string | undefined;
}

/**
 * Lists the versions of each lab. The one that was graded or seen last is at the end. A version is
 * there once for each time that it was handed in.
 */
export function versionsOf(handIns: readonly HandIn[]): readonly (readonly Version[])[] {
  const labs = new Set(handIns.flatMap(handIn => handIn.labs.map(({lab}) => lab)));
  return [...labs].sort((a, b) => a - b).map(lab => listLabVersions(lab, handIns));
}

function listLabVersions(lab: number, handIns: readonly HandIn[]): readonly Version[] {
  const all = listSubmitted(lab, handIns);
  const current = all.filter(({result}) => (result?.grading.schema ?? 0) >= 8);
  const renewed = new Map(current.map(({digest, result}) => [digest, result!]));
  const versions = [
    ...listFormerVersions(lab, handIns, renewed),
    ...current.flatMap(submitted => datedVersions(lab, submitted, {all, handIns})),
  ];
  return versions.map(version => {
    const {digest, files, typeErrors} = version.grading;
    const inputs = all.find(submitted => submitted.digest === digest)?.inputs;
    const ofSameCode = current.filter(other => other.inputs === inputs).map(({result}) => result!);
    const lines = handIns.filter(handIn => handIn.digest === digest && handIn.asked.includes(lab));
    const isWrong = isOfOtherLabs(files, [lab, ...lines.flatMap(line => line.wholeAssignment)]);
    return {
      ...version, ...findNewerResult(version, ofSameCode), typeErrors,
      ...isWrong && {isOfOtherLabs: true},
    };
  });
}

/** The submission that was graded or seen last is at the end. */
function listSubmitted(lab: number, handIns: readonly HandIn[]): readonly Submitted[] {
  const ofLab = handIns.filter(({asked}) => asked.includes(lab));
  const newestFirst = Map.groupBy(ofLab.toReversed(), ({digest}) => digest);
  return [...newestFirst].reverse().map(([digest, [newest]]) => {
    const lines = handIns.filter(handIn => handIn.digest === digest);
    return {
      digest,
      lines,
      result: gradingThatStands(lab, lines, true),
      ownFiles: ownFilesKey(newest!, lab),
      inputs: labInputsKey(newest!, lab),
      inputsAt: inputsCameAt(lab, lines),
      inputsWrittenAt: inputsWrittenAt(lab, lines),
    };
  });
}

function datedVersions(
  lab: number, submitted: Submitted,
  {all, handIns}: {readonly all: readonly Submitted[]; readonly handIns: readonly HandIn[]},
): readonly Version[] {
  const files = filesOf(submitted.lines.at(-1)!, lab);
  // A submission for another lab may date the same files, by their dates or by this lab's column.
  const isWitness = (handIn: HandIn): boolean => mayDate(handIn, submitted, lab) &&
    filesOf(handIn, lab) === files && all.every(({digest}) => digest !== handIn.digest);
  const lines = handIns.filter(handIn => handIn.digest === submitted.digest || isWitness(handIn));
  let first = cameIn(lab, lines);
  let writtenAt = firstWrittenAt(lab, lines);
  // The time of the lab's own files cannot tell submissions apart that differ only around them.
  const twins = all.filter(({ownFiles, inputs}) =>
    ownFiles === submitted.ownFiles && inputs !== submitted.inputs);
  if (twins.some(twin => isEarlier(twin.inputsAt, submitted.inputsAt))) {
    first = {...cameIn(lab, submitted.lines), submittedAt: submitted.inputsAt!};
  }
  if (twins.some(twin => isEarlier(twin.inputsWrittenAt, submitted.inputsWrittenAt))) {
    writtenAt = submitted.inputsWrittenAt;
  }
  if (first.isUndated) {
    const ofSameCode = lines.filter(line => labInputsKey(line, lab) === submitted.inputs);
    first = {...first, gradedAt: firstGradedAt(ofSameCode)};
  }
  const dated = {files, writtenAt, upload: findUploadTimes(submitted.lines)};
  const times = [first, ...cameAgain(lab, lines, first)];
  return times.map(time => ({...submitted.result!, ...time, dated}));
}

/** A stated time yields only to this lab's column, or to an earlier copy of all the same code. */
function mayDate(witness: HandIn, {lines, inputs}: Submitted, lab: number): boolean {
  return lines.every(({stated}) => stated.submittedAt === undefined) ||
    witness.stated.submittedAtByLab?.[lab] !== undefined || labInputsKey(witness, lab) === inputs;
}

function isEarlier(moment: string | undefined, other: string | undefined): boolean {
  return moment !== undefined && other !== undefined && Date.parse(moment) < Date.parse(other);
}

/** A result of the same code replaces one by older tests, and one on which the grader failed. */
function findNewerResult(own: LabResult, ofSameCode: readonly LabResult[]): LabResult | undefined {
  const sound = ofSameCode.filter(({found}) => found.slips === undefined);
  const newest = sound.sort((a, b) => a.grading.at.localeCompare(b.grading.at)).at(-1);
  if (newest === undefined || own.found.slips !== undefined) return newest;
  const hasSameTests = hasSameTestsAndSeeds(own.found.lab, own.grading, newest.grading);
  return hasSameTests || newest.grading.at < own.grading.at ? undefined : newest;
}
