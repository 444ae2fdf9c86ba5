/**
 * A story that caught a mistake, as a file that a student hands in: `tests/hunt-4-2.ts`.
 *
 * It is TypeScript, since nothing else is taken of a submission. Nobody runs it: its text is read.
 * Read next: hunt.ts, which writes it; ../../gradebook/exams/caught-in.ts.
 */
import type {Lab} from '../../scenario/labs';
import {writeStory} from '../../scenario/stories/story';
import type {AnyAct, Story} from '../../scenario/stories/story';

/** Within the folder of a student's code. */
export function caughtFileOf({number: lab}: Pick<Lab, 'number'>, mistake: number): string {
  return `tests/hunt-${lab}-${mistake}.ts`;
}

export function writeCaught(story: Story<AnyAct>, mistake: number): string {
  const text = writeStory(story).replace(/[\\`$]/g, '\\$&');
  const command = `npx flotilla hunt ${story.lab} ${mistake}`;
  return `/** Catches mistake ${mistake} of lab ${story.lab}: \`${command}\`. */
export const story = \`
${text}\`;
`;
}

/** A longer one is no story of a hunt. */
const TEXT_MOST = 50_000;

/** The story in such a file, up to the end of its text. Undefined if there is none. */
export function readCaught(file: string): string | undefined {
  const start = /\blab \d+, /.exec(file)?.index;
  if (start === undefined) return undefined;
  const [written = ''] = /^(?:[^`\\]|\\.)*/.exec(file.slice(start, start + TEXT_MOST)) ?? [];
  return written.replace(/\\(.)/g, '$1');
}
