/**
 * Spreads the questions of a sheet over sides of A4.
 *
 * Promises: a sheet has an even number of sides, and no side runs over. A class is printed as one
 * document on both sides, so one side too many would put two students on every later leaf.
 * Read next: sheet.ts, whose style has the measures that are assumed here.
 */
import type {Question} from '../../tutor/quiz/question';
import {printedState} from './printed-state';

export interface Side {
  /** The place of its first question on the sheet. */
  readonly first: number;
  readonly questions: readonly Question[];
  readonly fontPt: number;
}

const QUESTIONS_PER_SIDE = 2;
const FONT_PT = 10.5;
/** A4 without the margins, and without the head of a sheet. */
const HEIGHT_PT = 690;

/** Characters in a line at the full size of the widest fonts, and the height of a line in em. */
const WORDS = {columns: 68, lineEm: 1.35};
const CODE = {columns: 92, lineEm: 1.02};
/** Space around a question, and around each of its blocks. */
const QUESTION_GAP_EM = 1.1;
const BLOCK_GAP_EM = 0.8;

export function spreadOverSides(questions: readonly Question[]): readonly Side[] {
  const leaves = Math.ceil(questions.length / QUESTIONS_PER_SIDE / 2);
  return Array.from({length: 2 * leaves}, (_, side) => {
    const first = side * QUESTIONS_PER_SIDE;
    const own = questions.slice(first, first + QUESTIONS_PER_SIDE);
    const heightEm = own.reduce((sum, question) => sum + heightInEm(question), 0);
    const fontPt = Math.min(FONT_PT, Math.floor(10 * HEIGHT_PT / heightEm) / 10);
    return {first, questions: own, fontPt};
  });
}

function heightInEm(question: Question): number {
  const {asks, about, choices} = question;
  const state = printedState(question);
  const gridEm = state.grid === undefined ? 0 : state.heightEm + BLOCK_GAP_EM;
  const blocks = [about?.code ?? [], state.text, choices.map(({text}) => text)].flat();
  return blocks.reduce((sum, text) => sum + BLOCK_GAP_EM + wrappedHeight(text, CODE),
    QUESTION_GAP_EM + gridEm + wrappedHeight(asks, WORDS));
}

function wrappedHeight(text: string, {columns, lineEm}: typeof CODE): number {
  return lineEm * text.split('\n')
    .reduce((lines, {length}) => lines + Math.max(1, Math.ceil(length / columns)), 0);
}
