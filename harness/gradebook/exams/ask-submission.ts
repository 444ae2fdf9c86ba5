/**
 * Questions about the code of one submission, which runs in a sandbox as it does for a grade.
 *
 * They are about the last labs that run: somebody whose election fails is asked about what works.
 * Promises: the same secret, name and code give the same questions.
 * Read next: marked-code.ts; tutor/quiz/make-questions.ts; ../../grade/sandbox/stage.ts.
 */
import crypto from 'node:crypto';
import {HostDied} from '../../host/box';
import {usesNode} from '../../host/fresh-realm';
import type {ProcessHost} from '../../host/process/process-host';
import {labNumbered} from '../../scenario/labs';
import type {Subject} from '../../scenario/subject';
import {makeQuestions, whyNoQuestions} from '../../tutor/quiz/make-questions';
import type {Runs, Wanted} from '../../tutor/quiz/make-questions';
import type {Question} from '../../tutor/quiz/question';
import type {WatchedCode} from '../../tutor/quiz/what-happens';
import {CompiledLabs} from '../../grade/engine/compiled-labs';
import {compileAdded} from '../../grade/sandbox/compile';
import {FailedStart} from '../../grade/sandbox/failed-start';
import {ProcessShortage} from '../../grade/sandbox/process-shortage';
import type {Sandbox} from '../../grade/sandbox/sandbox';
import type {Stage} from '../../grade/sandbox/stage';
import {Refused} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';
import type {AskedAbout} from '../model/asked-about';
import {DEFAULT_POLICY} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import type {MarkedCode} from './marked-code';
import {ASKED_LABS} from './marked-class';

export interface WantedQuestions extends Pick<Wanted, 'isTaken' | 'isBrief'> {
  readonly count: number;
  /** The labs to ask about, if not all that have questions. */
  readonly labs?: readonly number[];
  /** Decides which questions are drawn, together with the submission's name. */
  readonly secret: string;
  /** It says which labs the course has left out. Their compiled files are supplied. */
  readonly policy?: Policy | undefined;
  /** The submission's code, with a switch at each line. @throws Refused */
  marked(): Promise<MarkedCode>;
}

interface StagedCode {
  readonly stage: Stage;
  readonly subject: Subject;
}

type WantedOfLabs = Omit<Wanted, 'lab'> & Pick<WantedQuestions, 'labs'>;

/** Wall-clock time for one answer of a process without a watchdog. */
const UNGUARDED_MS = 5_000;

export async function questionsAbout(
  submission: Submission, sandbox: Sandbox,
  {secret, marked, policy = DEFAULT_POLICY, ...asked}: WantedQuestions,
): Promise<AskedAbout> {
  const {name} = submission;
  const digest = crypto.createHash('sha256').update(JSON.stringify([secret, name])).digest();
  const wanted = {...asked, seed: digest.readUInt32BE()};
  try {
    const code = await marked();
    const stage = sandbox.openCompiled(code.files);
    const compiledLabs = new CompiledLabs(policy, code.files);
    const subject = compiledLabs.addTo(stage);
    compileAdded(stage);
    const labs = (wanted.labs ?? ASKED_LABS).filter(lab => !compiledLabs.covers(labNumbered(lab)!));
    if (labs.length === 0) return {submission: name, questions: [], why: 'these labs are left out'};
    return {submission: name, ...await askedFrom({stage, subject}, code, {...wanted, labs})};
  } catch (error) {
    const isExplained = error instanceof Refused || error instanceof ProcessShortage ||
      error instanceof FailedStart;
    if (!isExplained) throw error;
    return {submission: name, questions: [], why: error.message};
  }
}

/**
 * A watchdog takes as long to start as all the rest. So the first try has none. If code is stuck,
 * everything is asked again with one, which ends that input alone.
 */
async function askedFrom(
  staged: StagedCode, marked: MarkedCode, wanted: WantedOfLabs,
): Promise<Omit<AskedAbout, 'submission'>> {
  for (const isUnguarded of [true, false]) {
    const runs = new TwoRuns(staged, marked, isUnguarded);
    try {
      return await askedOn(runs, wanted);
    } catch (error) {
      if (!(error instanceof HostDied)) throw error;
      if (!isUnguarded) return {questions: [], why: `its servers cannot go on: ${error.message}`};
    } finally {
      await runs.close();
    }
  }
  throw new Error('unreachable');
}

/** @throws HostDied */
async function askedOn(
  runs: TwoRuns, {count, labs, ...wanted}: WantedOfLabs,
): Promise<Omit<AskedAbout, 'submission'>> {
  const questions: Question[] = [];
  const ofSheet: Pick<Wanted, 'topics' | 'templates'> = {topics: new Set(), templates: new Set()};
  const asked = ASKED_LABS.filter(lab => labs?.includes(lab) !== false);
  for (const lab of asked) {
    const left = count - questions.length;
    if (left === 0) break;
    // Half of them are about the last lab, and the first lab has all that are left.
    const share = lab === asked.at(-1) ? left : Math.ceil(left / 2);
    questions.push(...await makeQuestions({...wanted, ...ofSheet, lab, count: share}, runs));
    // A world in which servers die only says that it failed.
    await runs.code.host.whatRan();
  }
  if (questions.length === count) return {questions};
  const why = questions.length > 0 ? `only ${questions.length} could be made`
    : await whyNoQuestions(asked.at(-1)!, runs);
  return {questions, why};
}

/**
 * Two runs of the code. Servers of the second share nothing with those of the first, and have to
 * say the same. A realm of their own is enough, except for code that uses what Node.js has once for
 * a process.
 */
class TwoRuns implements Runs {
  readonly own: Runs['own'];
  readonly code: WatchedCode;
  private readonly first: ProcessHost;
  private readonly usesNode: boolean;
  private second: ProcessHost | undefined;

  constructor(
    private readonly staged: StagedCode, {lines, functions, files}: MarkedCode,
    private readonly isUnguarded: boolean,
  ) {
    const {subject} = staged;
    this.own = {lines, functions};
    this.usesNode = [...files].some(([name, code]) =>
      name.endsWith('.js') && usesNode(code));
    this.first = this.newHost();
    this.code = {subject, host: this.first};
  }

  /** It starts when it is needed: code that does not run has no questions. */
  get again(): WatchedCode {
    const {subject} = this.staged;
    return {subject, host: this.usesNode ? this.second ??= this.newHost() : this.first.afresh};
  }

  async close(): Promise<void> {
    await Promise.all([this.first.close(), this.second?.close()]);
  }

  private newHost(): ProcessHost {
    const {isUnguarded} = this;
    return this.staged.stage.newHost({
      isWatched: true, isUnguarded,
      ...isUnguarded ? {deadlineMs: UNGUARDED_MS} : {},
    });
  }
}
