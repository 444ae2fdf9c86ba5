/**
 * Puts together what is kept of one submission: its files, its type errors and its labs' results.
 *
 * Promises: it can be called at any moment of a grading, and changes nothing.
 * Read next: lab-found.ts, which does this for one lab; model/found.ts, which has the types.
 */
import {definedFields} from '../../host/json';
import {kitBuild} from '../../parts/build';
import {checksumOf} from '../../runner/submission/checksum';
import type {PastedCode} from '../../handout/pasted/find-pasted';
import type {Taken} from '../intake/submission';
import type {LabFound, SubmissionFound} from '../model/found';
import type {SandboxReport, Times} from '../model/grade';
import {labFilesOf} from '../model/lab-files';
import {listUntouchedFiles} from '../model/untouched';
import type {KnownVerdicts} from '../verdicts/known-verdicts';
import {safeFeedback} from './failure-feedback';
import type {FixFirstByLab} from './fix-first-by-lab';
import {isFull, labFound} from './lab-found';
import type {LabFindings} from './lab-found';
import type {LabStates} from './lab-states';

interface GraderFacts {
  /** The kit's version and build, if the caller knows them already. */
  readonly kit: string | undefined;
  readonly sandbox: SandboxReport;
}

interface GradingFacts {
  readonly taken: Taken;
  readonly states: LabStates;
  readonly fixFirst: FixFirstByLab;
  readonly known: KnownVerdicts | undefined;
  readonly typeErrors: readonly string[];
  readonly pastedCode: readonly PastedCode[];
}

export function submissionFound(grader: GraderFacts, grading: GradingFacts): SubmissionFound {
  const {taken, typeErrors} = grading;
  return safeFeedback.withQuotedCode({
    kit: grader.kit ?? kitBuild(),
    sandbox: grader.sandbox,
    typeErrors,
    ...cacheCounts(grading),
    slips: [],
    digest: taken.digest,
    files: [...taken.texts.keys()],
    passedOver: taken.passedOver,
    labFiles: labFilesOf(taken),
    ...remarksOnFiles(taken),
    labs: labsFound(grading),
  }, taken.texts);
}

/** Describes a submission whose files could not be taken. */
export function nothingFound({kit = kitBuild(), sandbox}: GraderFacts): SubmissionFound {
  return {
    kit, sandbox, typeErrors: [], slips: [], digest: '', files: [], passedOver: [], labFiles: {},
    labs: [],
  };
}

/**
 * Counts each lab's cached verdicts. ../../gradebook/grading/timed.ts moves the counts into the
 * grade's times.
 */
function cacheCounts({known, states}: GradingFacts): Pick<Times, 'known'> {
  if (known === undefined) return {};
  const graded = states.graded.map(lab => String(lab.number));
  const counts = Object.entries(known.counts).filter(([number]) => graded.includes(number));
  return {known: Object.fromEntries(counts)};
}

function remarksOnFiles(
  {renamed = [], unclear = [], origins, release}: Partial<Taken>,
): Pick<SubmissionFound, 'renamedFiles' | 'unclearFiles' | 'fileOrigins' | 'release'> {
  return {
    ...definedFields({release, fileOrigins: origins}),
    ...renamed.length === 0 ? {} : {renamedFiles: renamed},
    ...unclear.length === 0 ? {} : {unclearFiles: unclear},
  };
}

function labsFound({taken, states, fixFirst, pastedCode}: GradingFacts): readonly LabFound[] {
  return states.gradedFindings().map(findings => ({
    ...labFound({
      ...findings,
      fixFirst: fixFirst.get(findings.lab),
      brokenEarlier: states.brokenBefore(findings.lab),
    }),
    checksum: checksumOf(taken.digest),
    ...pastedCode.length === 0 ? {} : {pastedCode},
    ...noteUntouched(findings, taken),
  }));
}

function noteUntouched({lab, own}: LabFindings, {texts}: Taken): Pick<LabFound, 'untouchedFiles'> {
  const untouchedFiles = isFull(own) ? [] : listUntouchedFiles(lab, texts);
  return untouchedFiles.length === 0 ? {} : {untouchedFiles};
}
