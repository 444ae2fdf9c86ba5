/**
 * Questions about one event and the code without one of its lines, for servers and objects alike:
 * "What is the result now?" and "Which line is missing?"
 *
 * Read next: question-sources.ts, which makes the events; own-lines.ts.
 */
import {leftOut} from './ask-line';
import type {Balancing, Occurrence} from './balanced-answers';
import {questionWith} from './choices';
import {drawLinesThatRan} from './lines-of-lab';
import type {Reaction} from './lone-server';
import type {OwnLine} from './own-lines';
import type {AskingCode, MadeQuestion, Shown} from './question';
import {CHOICES, shownCode} from './which-one';

export interface AskedEvent extends Occurrence, Pick<Balancing, 'told'> {
  /** A whole question about its result. */
  readonly asks: string;
  readonly shown: Shown;
  /** More answers that a person could believe. */
  guesses(reaction: Reaction): readonly string[];
}

const EVENTS_TRIED = 2;
const LINES_TRIED = 10;
const WRONG_MOST = 3;

interface Change {
  readonly line: OwnLine;
  readonly reaction: Reaction;
  readonly answer: string;
}

interface Changes {
  readonly event: AskedEvent;
  readonly whole: Omit<Change, 'line'>;
  /** The change that the question is about. Its answer differs from the whole code's. */
  readonly chosen: Change;
  readonly others: readonly Change[];
}

/** "Suppose that you remove this line. This happens. What is the result?" */
export async function askWithoutLine(
  events: readonly AskedEvent[], asking: AskingCode,
): Promise<MadeQuestion | undefined> {
  const changes = await findChange(events, asking);
  if (changes === undefined) return undefined;
  const {event, whole, chosen: {line, answer: right, reaction}, others} = changes;
  const answers = [whole.answer, ...others.map(one => one.answer), ...event.guesses(reaction)];
  const wrong = [...new Set(answers)].filter(answer => answer !== right).slice(0, WRONG_MOST);
  const made = questionWith({
    asks: `${leftOut(line)} ${event.asks}`, topic: line.place, right, deciding: [line],
    wrong: new Map(wrong.map(answer => [answer, undefined])),
    reasons: new Map([[whole.answer, 'Your choice is what your code does without the change.']]),
    happens: [`As written: ${whole.answer}`, `With the change: ${right}`],
    evidence: [whole.reaction.evidence, reaction.evidence], shown: event.shown,
  }, asking);
  const about = {place: line.place, code: shownCode(line)};
  return made && {...made, tell: ran => ({...made.tell(ran), about})};
}

/** "This happens. After one change to your code, the result is that. Which change is it?" */
export async function askMissingLine(
  events: readonly AskedEvent[], asking: AskingCode,
): Promise<MadeQuestion | undefined> {
  const changes = await findChange(events, asking);
  if (changes === undefined) return undefined;
  const {event, whole, chosen, others} = changes;
  const rivals = others.filter(({line, answer}, n) => answer !== chosen.answer &&
    [chosen, ...others.slice(0, n)].every(other => changeText(other.line) !== changeText(line)))
    // A change that also changes the result is the harder rival.
    .sort((a, b) => Number(a.answer === whole.answer) - Number(b.answer === whole.answer))
    .slice(0, CHOICES - 1);
  return questionWith({
    asks: `${event.asks} With your code the answer is: ${sentence(whole.answer)} After one of ` +
      `these changes it is: ${sentence(chosen.answer)} Which change is that?`,
    topic: chosen.line.place, right: changeText(chosen.line), deciding: [chosen.line],
    wrong: new Map(rivals.map(({line}) => [changeText(line), undefined])),
    reasons: new Map(rivals.map(({line, answer}) =>
      [changeText(line), `After that change the answer would be: ${sentence(answer)}`])),
    happens: [...whole.reaction.deeds, `After the change: ${chosen.answer}`],
    evidence: [whole, chosen, ...rivals].map(({reaction}) => reaction.evidence),
    shown: event.shown,
  }, asking);
}

async function findChange(
  events: readonly AskedEvent[], asking: AskingCode,
): Promise<Changes | undefined> {
  for (const event of events.slice(0, EVENTS_TRIED)) {
    const {server, arrival, told} = event;
    const reaction = await server.reactTo(arrival, asking.code);
    const lines = reaction ? drawLinesThatRan(reaction.ran, asking).slice(0, LINES_TRIED) : [];
    if (reaction === undefined || lines.length === 0) continue;
    const reactions = await server.reactWithout(lines, arrival, asking.code);
    const [answer, ...answers] = await told([reaction, ...reactions]);
    const changes = lines.flatMap((line, n): readonly Change[] => {
      const [without, then] = [reactions[n], answers[n]];
      return without && then !== undefined ? [{line, reaction: without, answer: then}] : [];
    });
    const chosen = changes.find(one => one.answer !== answer && !asking.topics.has(one.line.place));
    if (answer === undefined || chosen === undefined) continue;
    const others = changes.filter(one => one !== chosen);
    return {event, whole: {reaction, answer}, chosen, others};
  }
  return undefined;
}

/** Two lines: the place, and what becomes of the code there. */
function changeText({place, code, within, otherSide}: OwnLine): string {
  return within === undefined ? `${place}: remove the line\n${code}`
    : `${place}: shorten the condition to\n${otherSide}`;
}

function sentence(answer: string): string {
  return answer.endsWith('.') ? `"${answer}"` : `"${answer}".`;
}
