/**
 * Questions with messages under way for choices, of which exactly one makes a difference.
 *
 * Read next: ask-loss.ts, ask-line.ts.
 */
import type {SeenMessage} from '../play/moment';
import type {AnyAct} from '../../scenario/stories/story';
import type {UnderWay} from './draw-moment';
import type {OwnLine} from './own-lines';
import type {Asking, MadeQuestion, ShownServers} from './question';
import {isAboutIdea} from './watched-reaction';
import {CHOICES, byDifference, whichOne} from './which-one';
import type {ChoiceEffect, Effects} from './which-one';

/** Messages whose effects are looked at. */
const MESSAGES_MOST = 6;

export interface MessageEffect extends ChoiceEffect {
  /** Acts that show it. */
  readonly then: readonly AnyAct[];
}

export interface AskedMessage extends Pick<ShownServers, 'needsMail'> {
  readonly asks: string;
  readonly about?: OwnLine;
  /** Whether a person could take the message for the right one, if its type is the same. */
  readonly isLikely?: (message: UnderWay) => boolean;
}

/** No two of them look alike. Those about the idea come first. */
export function drawMessages(asking: Asking): readonly UnderWay[] {
  const byText = new Map(asking.underWay.map(message => [lineOf(message), message]));
  const rank = (message: UnderWay): number => isAboutIdea(message, asking) ? 0 : 1;
  return asking.chance.shuffle([...byText.values()]).toSorted((a, b) => rank(a) - rank(b))
    .slice(0, MESSAGES_MOST);
}

/** Whether a question can be made of these, so that no more messages have to be tried. */
export function areEnough(effects: Effects<UnderWay>): boolean {
  const [different, same] = byDifference(effects);
  return same.length >= CHOICES - 1 &&
    different.some(one => same.some(other => typeOf(one) === typeOf(other)));
}

export function whichOf(
  effects: ReadonlyMap<UnderWay, MessageEffect>,
  {isLikely = () => true, needsMail = false, ...asked}: AskedMessage, asking: Asking,
): MadeQuestion | undefined {
  const {story, moment} = asking;
  return whichOne<UnderWay>(effects, {
    ...asked, textOf: lineOf,
    isRival: (right, other) => typeOf(right) === typeOf(other) && isLikely(other),
    shown: right => ({story, moment, needsMail, then: effects.get(right)!.then}),
  }, asking);
}

function lineOf({from, to, text}: SeenMessage): string {
  return `${from} → ${to}  ${text}`;
}

function typeOf({name}: SeenMessage): string {
  return name.split(' ')[0]!;
}
