/**
 * The planted mistakes that a submission's stories catch.
 *
 * Promises: no code of the submission runs. Its stories are read as text, and played on the kit's
 * own servers.
 * Read next: ../../tutor/hunt/hunted-servers.ts, which judges; ../commands/exams/hunt-in-kit.ts.
 */
import type {Host} from '../../host/box';
import {caughtFileOf, readCaught} from '../../tutor/hunt/caught-file';
import type {HuntedLab} from '../../tutor/hunt/hunted';
import {judgeStory, serversWith} from '../../tutor/hunt/hunted-servers';
import {readStory} from '../../protocols';
import type {Lab} from '../../scenario/labs';
import {UnreadableStory} from '../../scenario/stories/story';
import {UPLOAD_MARK} from '../../runner/submission/intake/near-names';
import {Refused, take} from '../../grade/intake/submission';
import type {Submission} from '../../grade/intake/submission';

export interface GradedHunt {
  readonly lab: Lab;
  readonly hunted: HuntedLab;
}

export interface Caught {
  readonly submission: string;
  readonly right: number;
  readonly questions: number;
  /** Whether any story was handed in. */
  readonly isThere: boolean;
  /** Stories that do not count, and why: 'hunt-4-2.ts breaks no rule'. */
  readonly notes: readonly string[];
}

export async function caughtIn(
  submission: Submission, hunts: readonly GradedHunt[], host: Host,
): Promise<Caught> {
  const all = hunts.flatMap(({lab, hunted}) => hunted.mistakes.map((_, n) =>
    ({lab, hunted, number: n + 1, file: caughtFileOf(lab, n + 1)})));
  const found = {submission: submission.name, questions: all.length};
  let texts: ReadonlyMap<string, Buffer>;
  try {
    ({texts} = await take(submission));
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return {...found, right: 0, isThere: false, notes: [error.message]};
  }
  const notes: string[] = [];
  let stories = 0;
  for (const {lab, hunted, number, file} of all) {
    const name = file.replace('tests/', '');
    // A platform that takes single files has no folders.
    const text = texts.get(file) ?? texts.get(name) ?? newestCopy(texts, name);
    if (text === undefined) continue;
    stories++;
    const why = await whyNot(text.toString('utf8'), lab, story =>
      judgeStory(story, serversWith(hunted, number), host));
    if (why !== undefined) notes.push(`${name} ${why}`);
  }
  return {...found, right: stories - notes.length, isThere: stories > 0, notes};
}

/** Browsers and platforms number a file that they get again: 'hunt-4-3 (1).ts'. */
function newestCopy(texts: ReadonlyMap<string, Buffer>, name: string): Buffer | undefined {
  const newest = [...texts.keys()]
    .filter(other => other.replace(/^tests\//, '').replace(UPLOAD_MARK, '') === name)
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1)).at(-1);
  return newest === undefined ? undefined : texts.get(newest);
}

/** Undefined if the story catches its mistake. */
async function whyNot(
  text: string, {number}: Lab,
  judged: (story: ReturnType<typeof readStory>) => ReturnType<typeof judgeStory>,
): Promise<string | undefined> {
  const written = readCaught(text);
  if (written === undefined) return 'holds no story';
  try {
    const story = readStory(written);
    if (story.lab !== number) return `is about lab ${story.lab}`;
    const {verdict} = await judged(story);
    if (verdict === 'caught') return undefined;
    return verdict === 'kept' ? 'breaks no rule' : 'breaks a rule on right servers, too';
  } catch (error) {
    if (!(error instanceof UnreadableStory)) throw error;
    return `cannot be played: ${error.message}`;
  }
}
