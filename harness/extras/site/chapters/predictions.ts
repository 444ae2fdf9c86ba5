/**
 * Finds the predictions in a chapter's Markdown. Each follows its figure, and reads like this:
 *
 *     **Predict.** The question.
 *
 *     - **A.** A choice.
 *
 *     <details><summary>Check your prediction</summary>
 *
 *     **B.** The reason for the right choice.
 *
 *     - **Not A.** The reason against that choice.
 *
 *     ![The outcome](figures/NAME-outcome.svg)
 *
 *     </details>
 *
 * Read next: chapter-markup.ts, which makes a form of each.
 */
import path from 'node:path';
import type {CopyFiles} from '../../../handout/copy-files';
import type {SiteChapter} from './chapter-list';
import {findRecording} from './figure-markup';

const PREDICTION = new RegExp([
  /^\*\*Predict\.\*\* ([^]*?)/,
  /(- \*\*A\.\*\* [^]*?)/,
  /<details><summary>Check your prediction<\/summary>/,
  /\*\*([A-Z])\.\*\* ([^]*?)/,
  /(- \*\*Not [^]*?)/,
  /(!\[[^\]]*\]\(figures\/([\w-]+)-outcome\.svg\))/,
  /<\/details>$/,
].map(block => block.source).join('\n\n'), 'gm');
const ITEM = /^- \*\*(?:Not )?([A-Z])\.\*\* ([^]*?)(?=\n- \*\*|(?![^]))/gm;

export interface PredictionChoice {
  readonly letter: string;
  readonly text: string;
  /** This says why the choice is wrong. The right one has none. */
  readonly objection: string | undefined;
}

/** The texts are Markdown. */
export interface WrittenPrediction {
  /** This is the whole prediction, as the chapter has it. */
  readonly source: string;
  readonly figure: string;
  readonly question: string;
  readonly choices: readonly PredictionChoice[];
  readonly answer: string;
  readonly reason: string;
  readonly outcomeImage: string;
}

export function findPredictions(chapter: string): readonly WrittenPrediction[] {
  return [...chapter.matchAll(PREDICTION)].map(found => {
    const [source, question = '', listed = '', answer = '', reason = '', ...rest] = found;
    const [against = '', outcomeImage = '', figure = ''] = rest;
    const objectionsByLetter = readItems(against);
    const choices = [...readItems(listed)].map(([letter, text]) =>
      ({letter, text, objection: objectionsByLetter.get(letter)}));
    return {source, figure, question, choices, answer, reason, outcomeImage};
  });
}

/** Browsers store a choice under this id: '4-commit/old-entry'. @param page the chapter's path. */
export function predictionId(page: string, {figure}: WrittenPrediction): string {
  return `${page.split('/').at(-2)}/${figure}`;
}

/** A prediction takes a choice only if its figure plays. */
export function listChoosableIds(
  {source, text}: Pick<SiteChapter, 'source' | 'text'>, copy: CopyFiles,
): readonly string[] {
  const isPlayed = ({figure}: WrittenPrediction): boolean =>
    findRecording(`${path.posix.dirname(source)}/figures/${figure}.svg`, copy) !== undefined;
  return findPredictions(text).filter(isPlayed).map(found => predictionId(source, found));
}

function readItems(list: string): ReadonlyMap<string, string> {
  return new Map([...list.matchAll(ITEM)].map(([, letter, text]) =>
    [letter!, text!.replace(/\n +/g, '\n')]));
}
