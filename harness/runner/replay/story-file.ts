/**
 * Stories as files: `traces/5-explored-9f2c.story`, which people can read, change and replay.
 *
 * Read next: scenario/stories/story.ts; cli/replay.ts.
 */
import {fileSystem, path} from '../../host/surroundings';
import {readStory} from '../../protocols';
import {output} from '../../feedback/report/output';
import type {TraceFiles} from '../../feedback/report/output';
import {UnreadableStory, writeStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';
import {ZERO_BYTES_ADVICE, decodeSavedText, isUnmarkedUtf16} from '../../system/saved-text';
import {WrongUse} from '../../system/wrong-use';

const ENDING = '.story';

/** Where it was written, relative to the project; undefined if it could not be. */
export function keepStory(
  name: string, story: Story<AnyAct>, files: TraceFiles = output,
): string | undefined {
  return files.keepTrace(`${story.lab}-${name}${ENDING}`, writeStory(story)) ?? undefined;
}

/** Notepad adds `.txt` to the name that it is given. */
export function isStoryFile(word: string): boolean {
  return /\.(story|txt)$/i.test(word);
}

/**
 * @param exampleLab the lab that the error shows if the first line is wrong.
 * @throws WrongUse if it is not there, or says what no story says.
 */
export function storyIn(file: string, exampleLab?: number): Story<AnyAct> {
  try {
    return readStory(readSavedFile(file), exampleLab);
  } catch (error) {
    if (error instanceof WrongUse) throw error;
    if (error instanceof UnreadableStory) throw new WrongUse(`${file}: ${error.message}`);
    throw new WrongUse(`there is no story ${file} that could be read`);
  }
}

/** Windows hides the ending `.txt`, so `my.story` may stand for `my.story.txt`. */
export function readSavedFile(file: string): string {
  const places = [path.resolve(file), path.resolve(output.folder, file)]
    .flatMap(named => [named, `${named}.txt`]);
  const found = places.find(fileSystem.exists) ?? places.at(-1)!;
  const text = decodeSavedText(fileSystem.readNamed?.(found, file) ?? fileSystem.readBytes(found));
  if (isUnmarkedUtf16(text)) throw new WrongUse(`${file} ${ZERO_BYTES_ADVICE}`);
  return text;
}
