/**
 * Lists messages in the terminal, and finds the one that a typed line means.
 *
 * Messages under way have the numbers 1, 2, 3. Those that have arrived or were lost have the
 * numbers `again 1`, `again 2`, `again 3`, newest first.
 * Promises: every listed line can be typed as it stands, with or without its number.
 * Read next: terminal.ts.
 */
import {isSameScreenText} from '../../scenario/stories/message-names';
import type {AnyAct} from '../../scenario/stories/story';
import type {Moment, SeenMessage} from './moment';

/** A line means an act, or is answered with a text and changes nothing. */
export type MailLine = {readonly act: AnyAct} | {readonly reply: string};

const PAST_SHOWN_MOST = 60;
const MAIL_LINE =
  /^(?:(deliver|lose|again) +)?(?:(\d+)(?: +|$))?(?:([A-Z]\d*) *(?:→|->) *([A-Z]\d*) +(\S.*))?$/;

/** The screen shows these lines after every act. */
export function mailLines(moment: Moment): readonly string[] {
  const pastCount = pastMail(moment).length;
  return [
    ...mailUnderWay(moment).map((one, n) => `${String(n + 1).padStart(3)}  ${describe(one)}`),
    ...pastCount === 0 ? [] : [`Delivered or lost: ${pastCount}. Type "again" to list them.`],
  ];
}

/** Returns undefined if the line must be read as a line of a story. */
export function readMailLine(line: string, moment: Moment): MailLine | undefined {
  const said = line.replace(/\s+/g, ' ');
  if (/^(again|(duplicate|twice)( \d+)?)$/.test(said)) return {reply: listPastMail(moment)};
  const [, verb, number, from, to, text] = MAIL_LINE.exec(said) ?? [];
  if (number === undefined && text === undefined) return undefined;
  const isAgain = verb === 'again';
  if (isAgain && pastMail(moment).length === 0) return {reply: listPastMail(moment)};
  const listed = isAgain ? pastMail(moment) : mailUnderWay(moment);
  const numbered = listed[Number(number) - 1];
  // The text decides if both are given, because numbers change with every act.
  const message = text === undefined ? numbered : [numbered, ...listed].find(one =>
    one !== undefined && one.from === from && one.to === to && isSameScreenText(one.text, text));
  if (message !== undefined) {
    const kind = verb === 'lose' ? 'lose' : 'deliver';
    return {act: {kind, from: message.from, server: message.to, message: message.name}};
  }
  if (text !== undefined) return undefined;
  return {
    reply: isAgain ? `No earlier message has the number ${number}. "again" lists them.`
      : `No message in flight has the number ${number}.`,
  };
}

function listPastMail(moment: Moment): string {
  if (moment.hasSteadyLinks) return 'These links deliver each message once.';
  const past = pastMail(moment);
  if (past.length === 0) return 'No message has been delivered or lost yet.';
  const shown = past.slice(0, PAST_SHOWN_MOST);
  const group = (fate: SeenMessage['fate'], heading: string): readonly string[] => {
    const lines = shown.flatMap((one, n) =>
      one.fate === fate ? [`  again ${n + 1}  ${describe(one)}`] : []);
    return lines.length === 0 ? [] : [heading, ...lines];
  };
  return [
    ...group('arrived', 'Delivered, and can be duplicated:'),
    ...group('lost', 'Lost, but can still be delivered:'),
    ...past.length === shown.length ? [] : [`Older ones have the numbers up to ${past.length}.`],
  ].join('\n');
}

function mailUnderWay({mail}: Moment): readonly SeenMessage[] {
  return mail.filter(({fate}) => fate === 'under way');
}

function pastMail({mail, hasSteadyLinks}: Moment): readonly SeenMessage[] {
  if (hasSteadyLinks) return [];
  return mail.filter(({fate}) => fate === 'arrived' || fate === 'lost').toReversed();
}

function describe({from, to, text}: SeenMessage): string {
  return `${from} → ${to}  ${text}`;
}
