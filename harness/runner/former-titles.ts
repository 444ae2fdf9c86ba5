/**
 * Keeps the `--grep` commands of earlier releases' pages working after a title was reworded.
 *
 * Read next: test-list.ts.
 */
import {fullTitleOf} from '../report/scenario-list';
import type {NamedLab} from '../scenario/labs';
import {registry} from '../scenario/registry';

/** Each row has a lab, a text that its page passed to --grep, and today's words for it. */
const REWORDED: readonly (readonly [lab: number, former: string, current: string])[] = [
  [2, 'a message that finds nobody', 'a message to a server that is away'],
  [3, 'an answer', 'answers by the rules'],
  [3, 'a term is obeyed', 'the rules of terms'],
  [6, 'afresh', 'timer restarts'],
  [7, 'knows', 'remembers'],
  [7, 'keeps its word', 'keeps its promises'],
  [7, 'their word', 'their promises'],
  [7, 'takes the place of the log', 'replaces no more of the log'],
  [7, 'a word from the leader', 'a message from the leader'],
  [7, 'it votes', 'votes as if'],
  [7, 'come through', 'survive'],
  [7, 'agreed on', 'the right outcome'],
  [7, 'whatever', 'any machine'],
];

/** Returns today's words for a text that no title has any longer, or else the text itself. */
export function currentWording(grep: string, named: readonly NamedLab[]): string {
  const numbers = named.map(({lab}) => lab.number);
  const current = REWORDED.find(([lab, former]) => former === grep && numbers.includes(lab))?.[2];
  if (current === undefined) return grep;
  const titles = named.flatMap(lab => registry.homeScenariosOf(lab)).map(fullTitleOf);
  const isInTitle = (text: string): boolean => titles.some(title => title.includes(text));
  return !isInTitle(grep) && isInTitle(current) ? current : grep;
}
