/**
 * `flotilla replay <token>`: the failing world again, with every step. `last` stands for a token.
 *
 * Promises: says whether the subject's code is still what it was when the token was printed: the
 * same code gives the same run, changed code the same faults in a new run.
 * Read next: runner/replayed-run.ts; replay-last.ts; scenario/token.ts.
 */
import {Watchdog} from '../host/watchdog';
import {warnOfStaleBuild} from '../programs/stale-build';
import {isInCourse} from '../scenario/course-tests';
import {findLab} from '../scenario/labs';
import {findSubject} from '../scenario/subject';
import {shellWord} from '../system/shell-option';
import {WrongUse} from '../system/wrong-use';
import {escapeControls} from '../world/text-layout';
import {refuseAbsentLabs} from './absent-labs';
import {leave, print} from './leave';
import {hostFor, noticeSlowTests} from '../runner/subject-host';
import {DirectReplay} from '../runner/direct-replay';
import {printReplay, readReplay, replayedScenario} from '../runner/replayed-run';
import type {ReplayOptions} from '../runner/replayed-run';
import {withProgramFor} from './options';
import type {ChosenReplay} from './replay-last';

const LAST = 'last';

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
  const direct = DirectReplay.open(replayedScenario(replay, subject), failedCase);
  const watchdog = Watchdog.start();
  noticeSlowTests(watchdog);
  const host = await hostFor(subject, watchdog);
  const {result} = await printReplay(replay, {subject, host, watchdog, direct}, options)
    .finally(() => host.close());
  for (const line of warnOfStaleBuild(subject.program)) print(escapeControls(line));
  if (subject.name === 'reference' && options.subject === undefined && isInCourse()) {
    print('', 'This ran the reference solution, and no student\'s code. For a student\'s, run:',
      `npx flotilla course replay STUDENT ${shellWord(text)}`);
  }
  print(...closingLines);
  await leave(result.verdict === 'passed' ? 0 : 1);
}
