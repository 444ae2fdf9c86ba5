/**
 * Asks staff, for each student, whether a list's line adds points or corrects an earlier line.
 *
 * Promises: no answer is a default, so the Enter key alone decides nothing.
 * Read next: list-choices.ts.
 */
import {WrongUse} from '../../../system/wrong-use';
import type {Content} from '../../journal/edits';
import type {UnclearLine} from '../../marking/list-lines';
import {oneLine} from '../../model/plain-text';
import {signed} from '../../reports/remarks';
import type {LineChoice} from './list-choices';

/** It returns undefined once staff have closed the input. */
export type Ask = (question: string) => Promise<string | undefined>;

const REASON_LENGTH_MAX = 70;

/** Returns the answers by the student's label. @throws WrongUse */
export async function askAboutLines(
  lines: readonly UnclearLine[], ask: Ask,
): Promise<ReadonlyMap<string, LineChoice>> {
  const answers = new Map<string, LineChoice>();
  for (const unclear of lines) answers.set(unclear.line.label, await askAboutLine(unclear, ask));
  return answers;
}

async function askAboutLine(
  {line, entry, replaceable}: UnclearLine, ask: Ask,
): Promise<LineChoice> {
  const replacements = replaceable.map((earlier, position) => ({
    key: replaceable.length === 1 ? 'r' : String(position + 1),
    text: `replace ${quotePoints(earlier)}`,
    choice: {replaces: earlier.id},
  }));
  const offers: readonly {key: string; text: string; choice: LineChoice}[] = [
    {key: 'a', text: 'add it', choice: 'add'},
    ...replacements,
    {key: 's', text: 'skip it', choice: 'skip'},
  ];
  const said = quotePoints({...line.points, text: line.points.reason});
  const question = [
    `${oneLine(line.label, Infinity)} has ${signed(entry.points ?? 0)}, and the list says ${said}.`,
    ...offers.map(({key, text}) => `  ${key}  ${text}`),
    `Which one? (${offers.map(({key}) => key).join('/')})`,
  ].join('\n');
  for (;;) {
    const answer = (await ask(question))?.trim().toLowerCase();
    if (answer === undefined) throw new WrongUse('nothing was recorded');
    const [offer, other] =
      offers.filter(({key, text}) => answer === key || answer === text.split(' ')[0]);
    if (offer !== undefined && other === undefined) return offer.choice;
  }
}

function quotePoints({points = 0, text}: Content): string {
  return text === '' ? signed(points) : `${signed(points)} "${oneLine(text, REASON_LENGTH_MAX)}"`;
}
