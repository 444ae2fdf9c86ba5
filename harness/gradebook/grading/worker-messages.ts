/**
 * What a run and its workers say to each other.
 *
 * Read next: worker.ts; worker-pool.ts.
 */
import type {Submission} from '../../grade/intake/submission';
import type {LabFiles, SubmissionFound} from '../../grade/model/found';
import type {Grade} from '../../grade/model/grade';
import type {Policy} from '../../grade/model/policy';
import type {SlipCode} from '../../grade/model/slip-codes';
import type {Control} from '../../grade/control-result';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import type {VerdictCounts, VerdictsOptions} from '../../grade/verdicts/known-verdicts';
import type {DigestsByName} from '../../grade/verdicts/shared-digests';

/** The same for every submission. */
export interface WorkerOrders {
  /** By number. */
  readonly labs: readonly number[];
  readonly policy: Policy;
  /** The kit's version and build, which each worker would otherwise work out again. */
  readonly kit: string;
  readonly kitDigest: string;
  readonly digests?: DigestsByName;
  readonly sandbox: SandboxOptions;
  /** Names of the scenarios to run, if not all of them. */
  readonly only?: readonly string[];
  readonly hasOneSeed?: boolean;
  /** Where verdicts are known from, and kept. */
  readonly verdicts?: Omit<VerdictsOptions, 'mayPutOff' | 'foundBefore' | 'sharedLabs'>;
}

export interface WorkerStart {
  readonly kind: 'start';
  readonly orders: WorkerOrders;
  readonly slot: number;
  /** The sandbox that was found to shut code in when the run began, a moment ago. */
  readonly tierTried?: Grade['sandbox']['tier'];
}

export interface WorkerTask {
  readonly kind: 'grade';
  readonly submission: Submission;
  /** The numbers of its labs. The default is all labs of the run. */
  readonly labs?: readonly number[];
  /** Keys under which it need not be graded again. */
  readonly keysDone: readonly string[];
  /** Of the sandbox that will be used: part of the key. */
  readonly tier: Grade['sandbox']['tier'];
  /** The numbers of the labs in which others of the class have the same code. */
  readonly sharedLabs?: readonly number[];
  /** Whether it may be put off while others find what it needs, too. */
  readonly mayPutOff?: boolean;
  /** What was found for it before it was put off. */
  readonly foundBefore?: VerdictCounts;
}

export interface ControlTask {
  readonly kind: 'control';
  readonly control: Control;
}

export type ControlAnswer =
  | {readonly kind: 'controlled'; readonly problem?: string | undefined}
  | Trouble;

export type WorkerAnswer =
  | LastAnswer
  /** Others are finding what it needs, and it is to be given out again. */
  | {readonly kind: 'put off'; readonly found: VerdictCounts};

export type LastAnswer =
  | {readonly kind: 'graded'; readonly found: SubmissionFound; readonly key: string}
  /** It was graded before. */
  | {readonly kind: 'known'; readonly digest: string; readonly refused?: string;
      readonly labFiles: Readonly<Record<string, LabFiles>>}
  | Trouble;

/** The reason why a submission was not graded. */
export interface Failure {
  readonly why: string;
  readonly code?: SlipCode;
}

export type Trouble =
  /** The grader itself failed. */
  | ({readonly kind: 'failed'} & Failure)
  /** The machine has too few processes even for the kit's own solution. */
  | {readonly kind: 'no processes'; readonly why: string}
  /** There is no room to work in: no submission's fault, and no other would fare better. */
  | {readonly kind: 'no room'; readonly why: string};
