/**
 * `flotilla replay <token>`: the failing world again, with every step. `last` stands for a token.
 *
 * Promises: says whether the subject's code is still what it was when the token was printed: the
 * same code gives the same run, changed code the same faults in a new run.
 * Read next: runner/replay/replayed-run.ts; replay-last.ts; scenario/token.ts.
 */
import {Watchdog} from '../host/limits/watchdog';
import {warnOfStaleBuild} from '../scenario/programs/stale-build';
import {output} from '../feedback/report/output';
import {isInCourse} from '../scenario/course/course-tests';
import {loadDiagnosis} from '../scenario/diagnosis';
import {findLab} from '../scenario/labs';
import {findSubject} from '../scenario/subject';
import type {Subject} from '../scenario/subject';
import {shellWord} from '../system/shell-option';
import {WrongUse} from '../system/wrong-use';
import {escapeControls} from '../world/text-layout';
import {refuseAbsentLabs} from './absent-labs';
import {leave, print} from './leave';
import {hostFor, noticeSlowTests} from '../runner/subject-host';
import {DirectReplay} from '../runner/replay/direct-replay';
import {printReplay, readReplay, replayedScenario} from '../runner/replay/replayed-run';
import type {Replay, ReplayOptions, RunLook, ScenarioReplay} from '../runner/replay/replayed-run';
import {sparedBy} from '../runner/replay/token-run';
import {withProgramFor} from './options';
import type {ChosenReplay} from './replay-last';

const LAST = 'last';

interface ReplayedCode extends Pick<ChosenReplay, 'failedCase'> {
  readonly subject: Subject;
  readonly watchdog: Watchdog | undefined;
}

type PlannedRun = Pick<ScenarioReplay, 'definition'> & Pick<RunLook, 'listSteps'>;

export async function replayCommand(word: string, options: ReplayOptions): Promise<void> {
  if (word !== LAST) return replayScenario({text: word}, options);
  const {answerLast} = require('./replay-last') as typeof import('./replay-last');
  const answer = await answerLast(options);
  return 'exitCode' in answer ? leave(answer.exitCode) : replayScenario(answer, options);
}

async function replayScenario(
  {text, program, failedCase, closingLines = []}: ChosenReplay, options: ReplayOptions,
): Promise<void> {
  const replay = readReplay(text);
  const {token, story} = replay;
  const namesModel = story?.rulesOff !== undefined;
  if (namesModel && options.subject === undefined) {
    throw new WrongUse('this story is for the model. To replay it on your code, add ' +
      `--subject skeleton. To see it on the model: npx flotilla play ${shellWord(text)}`);
  }
  refuseAbsentLabs([String(token.lab)]);
  const lab = findLab(String(token.lab));
  // A run of several labs gives its program only to lab 12.
  const programOfLab = lab.isFromScratch === true ? program : undefined;
  const subject =
    withProgramFor([lab], findSubject(options.subject), options.program ?? programOfLab);
  const watchdog = Watchdog.start();
  noticeSlowTests(watchdog);
  const {definition, listSteps} = planRun(replay, {subject, watchdog, failedCase}, options);
  const host = await hostFor(subject, watchdog);
  const {result} =
    await printReplay({...replay, definition}, {subject, host}, {...options, listSteps})
      .finally(() => host.close());
  for (const line of warnOfStaleBuild(subject.program)) print(escapeControls(line));
  if (subject.name === 'reference' && options.subject === undefined && isInCourse()) {
    print('', 'This ran the reference solution, and no student\'s code. For a student\'s, run:',
      `npx flotilla course replay STUDENT ${shellWord(text)}`);
  }
  print(...closingLines);
  await leave(result.verdict === 'passed' ? 0 : 1);
}

/** The calls of --values, or the cases of a direct test, take the place of the steps. */
function planRun(
  replay: Replay, {subject, watchdog, failedCase}: ReplayedCode, options: ReplayOptions,
): PlannedRun {
  const {token} = replay;
  const definition = replayedScenario(replay, subject);
  const look = output.look(options);
  if (options.values !== undefined) {
    const listCalls = loadDiagnosis().watchFunction(options.values, definition, subject);
    const run = {subject, seed: token.seed, watchdog, look, ...sparedBy(token, definition)};
    return {definition, listSteps: () => listCalls(run)};
  }
  const direct = DirectReplay.open(definition, failedCase);
  if (direct === undefined) return {definition};
  return {
    definition: direct.definition,
    listSteps: ({verdict}) => direct.listCases(verdict === 'failed', look),
  };
}
