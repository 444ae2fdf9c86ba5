/**
 * Runs the tasks of lab 12 on a submission's program in another language.
 *
 * Promises: a program that cannot be built or started fails every task for that one reason, and is
 * not started again for each. Any other is run and confirmed as TypeScript is.
 * Read next: run-tasks.ts; ../sandbox/program-stage.ts.
 */
import {ProgramDied} from '../../host/box';
import {findLanguage} from '../../scenario/programs/languages';
import type {NamedLanguage} from '../../scenario/programs/languages';
import type {Lab} from '../../scenario/labs';
import {ruleOf} from '../../world/broken-rule';
import {cut, escapeControls} from '../../world/text-layout';
import {programFailure} from '../../world/world-failures';
import type {Policy} from '../model/policy';
import type {NotBuilt, ProgramStage} from '../sandbox/program-stage';
import type {Finding} from './finding';
import {LimitWatch} from './limit-watch';
import {runTasks} from './run-tasks';
import type {Grounds} from './run-tasks';
import type {Task} from './tasks';

const LINES_SHOWN = 25;
const LINE_WIDTH = 200;

/** Undefined if the lab's TypeScript is graded. @param names of files, within the skeleton. */
export function languageOfLab(
  {isFromScratch, elective}: Lab, names: Iterable<string>, {languages}: Policy,
): NamedLanguage | undefined {
  if (isFromScratch !== true) return undefined;
  const folder = `${elective}/`;
  const files = [...names].filter(name => name.startsWith(folder));
  return findLanguage(files.map(name => name.slice(folder.length)), languages);
}

export async function findOnProgram(
  program: ProgramStage, tasks: readonly Task[],
  {deadlineMs, ...grounds}: Pick<Grounds, 'budget' | 'servedTests'> & {deadlineMs?: number},
): Promise<readonly Finding[]> {
  const patience = deadlineMs === undefined ? {} : {deadlineMs};
  const unready = await program.build() ?? await program.whyNoGreeting(patience);
  if (unready !== undefined) return tasks.map(task => unreadyFinding(task, unready));
  const limits = {boxes: new LimitWatch(), tests: new LimitWatch()};
  return runTasks(tasks, {
    ...grounds, limits, subject: program.subject, mayTell: true,
    newHost: () => limits.boxes.over(program.newHost(patience)),
  });
}

/** The verdict is not kept, because the program may run once the machine has newer tools. */
export function unreadyFinding(task: Task, {reason, output}: NotBuilt): Finding {
  const {parts} = programFailure(new ProgramDied(`cannot run: ${reason}`, undefined, []));
  const [claim = '', ...lines] = [parts.claim, ...output.split(/\r?\n/)]
    .filter(line => line.trim() !== '').slice(0, LINES_SHOWN)
    .map(line => cut(escapeControls(line), LINE_WIDTH));
  return {
    task, verdict: 'failed', seedsRun: 1, seedsPassed: 0, isByLimit: true,
    told: {
      cause: 'fault', rule: ruleOf(parts), reason: claim, isOfLoading: true,
      text: [claim, ...lines.map(line => `  ${line}`)].join('\n'),
    },
  };
}
