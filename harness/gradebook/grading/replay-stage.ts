/**
 * A student's graded files in a sandbox, ready to run one test again as the grader ran it.
 *
 * Promises: their code runs only in the sandbox, under the grader's limits. Nothing is recorded.
 * Read next: grade/engine/grade-submission.ts, which this follows; commands/student-replay.ts.
 */
import path from 'node:path';
import type {Host} from '../../host/box';
import {ProcessHost} from '../../host/process/process-host';
import {ServedTests} from '../../scenario/served-tests';
import {checksumOf, submissionDigest} from '../../runner/submission/checksum';
import type {GradedTexts} from '../../runner/submission/checksum';
import {writeFilesInto} from '../../system/write-files';
import {keepFiles} from '../journal/kept-files';
import type {Policy} from '../../grade/model/policy';
import {exposesGraderFiles} from '../../grade/model/sandbox-identity';
import {CompiledLabs} from '../../grade/engine/compiled-labs';
import {findIn} from '../../grade/engine/grade-submission';
import {ProcessBudget} from '../../grade/engine/process-budget';
import {languageOfLab} from '../../grade/engine/program-findings';
import {RenewableHost} from '../../grade/engine/renewable-host';
import {RoutingHost} from '../../grade/engine/routing-host';
import type {Grounds} from '../../grade/engine/run-tasks';
import {testsSeed} from '../../grade/engine/tasks';
import {withSuppliedFiles} from '../../grade/engine/supplied-files';
import {addStandIns} from '../../grade/engine/stand-in-subject';
import type {Task} from '../../grade/engine/tasks';
import {verdictRoomsDigest} from './kit-digest';
import {ProgramStage} from '../../grade/sandbox/program-stage';
import type {NotBuilt} from '../../grade/sandbox/program-stage';
import type {Sandbox} from '../../grade/sandbox/sandbox';

export interface ReplayedFiles {
  readonly sandbox: Sandbox;
  readonly texts: GradedTexts;
  readonly policy: Policy;
  /** An empty folder, which the caller removes. */
  readonly workFolder: string;
  /** The grader's cache. */
  readonly verdictsFolder: string;
}

/**
 * Grades a lab, because only the tests of earlier labs show which of their files fail.
 *
 * @param task is undefined for a story, which gets the stand-ins of the lab's last part.
 */
export async function findStandIns(
  files: ReplayedFiles, lab: Task['lab'], task: Task | undefined,
): Promise<readonly string[]> {
  const {sandbox, texts, policy, workFolder, verdictsFolder} = files;
  // Without a sandbox, a submission could have written to the cache.
  const cache = exposesGraderFiles(sandbox.report) ? {}
    : {verdicts: {folder: verdictsFolder, rooms: verdictRoomsDigest()}};
  keepFiles(workFolder, texts);
  const checksum = checksumOf(submissionDigest(texts));
  let standIns: readonly string[] = [];
  await findIn(sandbox, {name: checksum, path: path.join(workFolder, checksum)}, {
    labs: [lab], policy, workFolder, sandbox: {require: false}, ...cache,
    onStandIns(replaced, tasks) {
      const isMeant = (other: Task): boolean =>
        (task === undefined ? other.lab === lab : other.definition === task.definition);
      if (tasks.some(isMeant)) standIns = replaced;
    },
  });
  await sandbox.clear();
  return standIns;
}

/**
 * Compiles the files, or builds their program. Closing the sandbox ends all that this starts.
 *
 * @param standIns the files that the reference's builds replace.
 * @returns why no test can run, if the program cannot be built or started.
 */
export async function openReplayStage(
  {sandbox, texts, policy, workFolder}: ReplayedFiles, lab: Task['lab'],
  standIns: readonly string[],
): Promise<Grounds | NotBuilt> {
  const folder = path.join(workFolder, 'replayed');
  writeFilesInto(folder, withSuppliedFiles(texts));
  const stage = await sandbox.open(folder);
  const common = {
    budget: {running: new ProcessBudget(), confirming: new ProcessBudget()},
    mayTell: true,
    servedTests: new ServedTests({
      newTestsHost: asked => stage.newHost(asked),
      newServingHost: asked => new ProcessHost(asked),
      orderSeed: testsSeed(policy),
    }),
  };
  const language = languageOfLab(lab, texts.keys(), policy);
  if (language !== undefined) {
    const program = new ProgramStage(stage, lab.elective!, language, sandbox.report);
    const unready = await program.build() ?? await program.whyNoGreeting();
    return unready ?? {...common, subject: program.subject, newHost: () => program.newHost()};
  }
  const own = new CompiledLabs(policy, texts).addTo(stage);
  const subject = standIns.length === 0 ? own : addStandIns(stage, own, standIns);
  await stage.compile();
  return {...common, subject, newHost: asked => stage.newHost(asked)};
}

/** The student's boxes run in the sandbox. A test's servers of the reference run outside it. */
export function openReplayHost(grounds: Grounds): Host {
  const given = new RenewableHost(() => grounds.newHost(), grounds.budget.running);
  return new RoutingHost({given});
}
