/**
 * `flotilla handout`: the students' copy of the kit, as a folder and as a zip, proved.
 *
 * Promises: exit 0 when the copy is there and everything asked for was proved, 1 when the proof
 * failed, 2 when it cannot be made as asked. Nothing is left behind unless it is 0.
 * Read next: handout/copy-files.ts.
 */
import path from 'node:path';
import {ASSISTANTS, choose, isUnlocked} from '../handout/choice';
import type {Assistant, Choice, Comments} from '../handout/choice';
import {copyFiles} from '../handout/copy-files';
import {courseFrom} from '../grade/course-labs';
import {NotProved, prove} from '../handout/proof';
import {countUncommitted} from '../handout/uncommitted';
import {beginAt, PlaceRefused, writeCopy} from '../handout/write-copy';
import type {Building} from '../handout/write-copy';
import {counted} from '../world/text-layout';
import {kitBuild} from '../parts/build';
import {EXIT} from '../cli/exit-codes';
import {policyAsked} from './grade-options';
import {leave} from '../cli/leave';
import {swallowed} from '../cli/options';
import {WrongUse} from '../system/wrong-use';

export interface HandoutOptions {
  readonly out?: string;
  readonly labs?: string;
  readonly unlock?: readonly string[];
  readonly comments?: string;
  readonly assistant?: string;
  readonly hunts?: boolean;
  readonly policy?: string;
  /** False after --no-proof. */
  readonly proof: string | false;
}

export async function handoutCommand(options: HandoutOptions): Promise<void> {
  const out = options.out ?? swallowed('out');
  if (out === undefined) {
    throw new WrongUse('no folder for the copy was given: name one, such as --out ../student-kit');
  }
  const unlocked = options.unlock ?? [swallowed('unlock') ?? []].flat();
  const comments = commentsOf(options.comments ?? swallowed('comments') ?? 'brief');
  const assistant = assistantOf(options.assistant ?? swallowed('assistant') ?? 'tutor');
  const chosen = {
    ...choose(options.labs ?? swallowed('labs'), unlocked, comments), assistant,
    hasHunts: options.hunts === true || swallowed('hunts') === 'true',
  };
  const policy = options.policy ?? swallowed('policy');
  const choice = policy === undefined ? chosen
    : {...chosen, course: courseFrom(policyAsked(policy), chosen.labs)};
  const extent = extentOf(options.proof);
  const building = refusedInOneLine(() => beginAt(out));
  process.once('exit', () => building.clean());
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.once(signal, () => void leave(EXIT.interrupted));
  }
  try {
    await build(building, {choice, extent, out});
  } catch (error) {
    if (error instanceof PlaceRefused) throw new WrongUse(error.message);
    if (!(error instanceof NotProved)) throw error;
    process.stderr.write(`flotilla: the copy was not made, for ${error.message}\n`);
    await leave(1);
  }
  await leave(0);
}

async function build(building: Building, {choice, extent, out}: {
  readonly choice: Choice; readonly extent: 'all' | 'quick' | 'none'; readonly out: string;
}): Promise<void> {
  const labs = choice.labs.map(({number}) => number).join(', ');
  print(`The students' copy of kit ${kitBuild()}, with ${
    choice.labs.length === 1 ? 'lab' : 'labs'} ${labs}`);
  for (const {lab, part} of choice.unlocked) {
    print(`  unlocked: lab ${lab.number}${part?.letter ?? ''}, finished`);
  }
  if (choice.course !== undefined) print('  points and due dates: by the policy');
  print(`  comments: ${choice.comments}`);
  print(`  coding assistants: ${choice.assistant}`);
  if (choice.hasHunts === true) print('  hunts: with unreadable builds of the reference');
  const files = copyFiles(choice);
  const commit = writeCopy(files, building, path.basename(path.resolve(out)));
  print(`  made: ${counted(files.size, 'file')}, commit ${commit.slice(0, 12)}`);
  const uncommitted = countUncommitted(files, file => isUnlocked(choice, file));
  if (uncommitted > 0) {
    print(`  not committed: ${counted(uncommitted, 'file')} of the copy ${
      uncommitted === 1 ? 'differs' : 'differ'} from the kit's last commit (see git status)`);
  }
  if (extent === 'none') print('  nothing was proved (--no-proof)');
  else {
    await prove(files, {
      choice, extent, trial: building.trial, tell: line => print(`  proved: ${line}`),
    });
  }
  building.finish();
  print(`It is in ${out}, a git repository, and ${out}.zip has the same files.`);
}

function commentsOf(word: string): Comments {
  if (word === 'full' || word === 'brief') return word;
  throw new WrongUse(`--comments takes full or brief, not "${word}"`);
}

function assistantOf(word: string): Assistant {
  const assistant = ASSISTANTS.find(one => one === word);
  if (assistant !== undefined) return assistant;
  throw new WrongUse(`--assistant takes ${ASSISTANTS.join(', ').replace(/, (\w+)$/, ' or $1')}, ` +
    `not "${word}"`);
}

function extentOf(proof: string | false): 'all' | 'quick' | 'none' {
  if (proof === false) return 'none';
  if (proof === 'all' || proof === 'quick') return proof;
  throw new WrongUse(`--proof takes all or quick, not "${proof}"`);
}

function refusedInOneLine<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof PlaceRefused ? new WrongUse(error.message) : error;
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
