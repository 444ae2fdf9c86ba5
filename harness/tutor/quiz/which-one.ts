/**
 * Questions with messages or calls for choices, of which exactly one makes a difference.
 *
 * Read next: which-message.ts; ask-call-without-line.ts.
 */
import {isTooEasyToGuess, shapeOf} from './blind-guesses';
import {decidedIn} from './decided-in';
import type {OwnLine} from './own-lines';
import type {AskingCode, Choice, MadeQuestion, Shown} from './question';
import type {Evidence} from './second-run';

export const CHOICES = 3;

/** Facts about a choice: whether it makes a difference, and which. */
export interface ChoiceEffect {
  readonly isDifferent: boolean;
  /** A sentence for a person who has chosen it wrongly. */
  readonly because: string;
  readonly happens: readonly string[];
  readonly evidence: readonly Evidence[];
  /** Lines without which it would make no difference. */
  readonly deciding?: readonly OwnLine[];
}

/** @typeParam C what is chosen from. */
export interface AskedWhich<C> {
  readonly asks: string;
  readonly about?: OwnLine;
  textOf(choice: C): string;
  /** Whether a person could take the other one for the right one. */
  isRival(right: C, other: C): boolean;
  shown(right: C): Shown;
}

export type Effects<C> = ReadonlyMap<C, ChoiceEffect>;

/** The choices that make a difference, and then the others. */
export function byDifference<C>(effects: Effects<C>): readonly [readonly C[], readonly C[]] {
  const all = [...effects.keys()];
  const isDifferent = (one: C): boolean => effects.get(one)!.isDifferent;
  return [all.filter(isDifferent), all.filter(one => !isDifferent(one))];
}

/** Undefined if nothing makes a difference, too little makes none, or the right one stands out. */
export function whichOne<C>(
  effects: Effects<C>, {asks, about, textOf, isRival, shown}: AskedWhich<C>,
  {lab, own, chance}: AskingCode,
): MadeQuestion | undefined {
  const [different, same] = byDifference(effects).map(choices => chance.shuffle(choices));
  // Else the looks of the right one give the answer away.
  const right = different!.find(one => same!.some(other => isRival(one, other)));
  if (right === undefined || same!.length < CHOICES - 1) return undefined;
  const likeness = (other: C): number => 2 * Number(isRival(right, other)) +
    Number(shapeOf(textOf(other)) === shapeOf(textOf(right)));
  const wrong = same!.toSorted((one, other) => likeness(other) - likeness(one));
  const choices = chance.shuffle([right, ...wrong.slice(0, CHOICES - 1)]);
  if (isTooEasyToGuess(choices.map(textOf), choices.indexOf(right), chance)) return undefined;
  const deciding = about === undefined ? effects.get(right)!.deciding ?? [] : [about];
  return {
    topic: about?.place ?? textOf(right),
    evidence: choices.flatMap(choice => effects.get(choice)!.evidence),
    tell: ran => ({
      lab, asks, right: choices.indexOf(right), happens: effects.get(right)!.happens,
      ...shown(right),
      ...about === undefined ? {} : {about: {place: about.place, code: shownCode(about)}},
      choices: choices.map((choice): Choice => ({
        text: textOf(choice), because: choice === right ? '' : effects.get(choice)!.because,
      })),
      decidedIn: decidedIn({ran, deciding}, own, lab),
    }),
  };
}

export function shownCode({code, within, otherSide}: OwnLine): string {
  return within === undefined ? code : `as written:   ${within}\nchanged to:   ${otherSide}`;
}
