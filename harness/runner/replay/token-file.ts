/**
 * Keeps a replay token that is too long for a line in a file: `traces/6-random-s7.replay`.
 *
 * Promises: `replay` and `play` take the file wherever they take a token.
 * Read next: scenario/token.ts; story-file.ts, which does the same for stories.
 */
import {output} from '../../feedback/report/output';
import type {TraceFiles} from '../../feedback/report/output';
import {readToken} from '../../scenario/token';
import type {Token} from '../../scenario/token';
import {WrongUse} from '../../system/wrong-use';
import {readSavedFile} from './story-file';

const ENDING = '.replay';
/** With the command and its label, a line has 100 characters. */
const TOKEN_MOST = 67;

/** The token, or the file that holds it. Undefined if it is long and cannot be written. */
export function shortReplay(
  token: string, name: string, files: TraceFiles = output,
): string | undefined {
  if (token.length <= TOKEN_MOST) return token;
  return files.keepTrace(`${name}${ENDING}`, `${token}\n`) ?? undefined;
}

/** Undefined if the word is neither a token nor such a file. @throws WrongUse */
export function tokenIn(word: string): Token | undefined {
  if (!word.toLowerCase().endsWith(ENDING)) return readToken(word);
  let text: string;
  try {
    text = readSavedFile(word);
  } catch (error) {
    if (error instanceof WrongUse) throw error;
    throw new WrongUse(`there is no file ${word} that could be read: run the tests again`);
  }
  const token = readToken(text);
  if (token === undefined) throw new WrongUse(`${word} holds no replay token`);
  return token;
}
