/**
 * "The log is sent this request. What does it hold then?"
 *
 * Wrong choices are what the same code would do with a line less, or with something else that could
 * happen now.
 * Read next: draw-object.ts; balanced-answers.ts.
 */
import {areAnswers} from '../../scenario/scripted-object';
import {balancedAnswers} from './balanced-answers';
import {questionWith} from './choices';
import {linesThatDecide} from './deciding-lines';
import type {DrawnObject, ReadyCall} from './draw-object';
import type {Reaction} from './lone-server';
import type {AskingCode, MadeQuestion} from './question';
import {whichOne} from './which-one';

/** Calls that are tried, one after the other. */
const CALLS_TRIED = 3;
/** Other things that could happen, until one makes good wrong answers. */
const NEAR_TRIED = 3;

export async function askCall(asking: AskingCode & DrawnObject): Promise<MadeQuestion | undefined> {
  const calls = asking.calls.filter(({isAboutIdea}) => isAboutIdea);
  for (const call of asking.chance.shuffle(calls).slice(0, CALLS_TRIED)) {
    const made = await askAbout(call, asking);
    if (made !== undefined) return made;
  }
  return undefined;
}

async function askAbout(
  call: ReadyCall, asking: AskingCode & DrawnObject,
): Promise<MadeQuestion | undefined> {
  const {box: server, picture, chance} = asking;
  const {arrival, asks, near} = call;
  const balanced = await balancedAnswers({
    event: {server, arrival},
    near: chance.shuffle(near).slice(0, NEAR_TRIED).map(other => ({server, ...other})),
    told: reactions => Promise.resolve(reactions.map(one => one && answerTo(call, one))),
  }, asking);
  if (balanced === undefined) return undefined;
  const {right, wrong, deciding, reasons, reaction: {evidence}} = balanced;
  return questionWith({
    asks, right, wrong, deciding, reasons, happens: [right], evidence: [evidence],
    shown: {picture},
  }, asking);
}

/** "After one of these requests the log holds this. Which request is it?" */
export async function askWhichCall(
  asking: AskingCode & DrawnObject,
): Promise<MadeQuestion | undefined> {
  const {box, code, chance, calls, picture, asksWhichGives} = asking;
  const results = new Map<ReadyCall, Reaction>();
  for (const call of chance.shuffle(calls)) {
    const reaction = await box.reactTo(call.arrival, code);
    if (reaction !== undefined && answerTo(call, reaction)) results.set(call, reaction);
  }
  const [right, reaction] = [...results].find(([{isAboutIdea}]) => isAboutIdea) ?? [];
  const wanted = right && reaction && answerTo(right, reaction);
  if (right === undefined || wanted === undefined) return undefined;
  const deciding = await linesThatDecide(
    {server: box, arrival: right.arrival}, one => answerTo(right, one) === wanted, asking);
  const effects = new Map([...results].flatMap(([call, one]) => {
    const answer = answerTo(call, one)!;
    return answer === wanted && call !== right ? [] : [[call, {
      isDifferent: call === right, happens: [answer], evidence: [one.evidence], deciding,
      because: `Your choice gives: ${answer}.`,
    }] as const];
  }));
  return whichOne(effects, {
    asks: asksWhichGives(wanted), textOf: ({text}) => text, isRival: () => true,
    shown: () => ({picture}),
  }, asking);
}

/** The call's answer in words; undefined if the object gave none that a person could choose. */
export function answerTo(
  {told}: Pick<ReadyCall, 'told'>, {evidence: {effects}}: Reaction,
): string | undefined {
  const result = effects.at(-1)?.find(({kind}) => kind === 'result');
  if (result?.kind !== 'result') return undefined;
  const answers = JSON.parse(result.value) as unknown;
  if (!Array.isArray(answers) || !areAnswers(answers, answers.length)) return undefined;
  // A call that throws leaves open whether the rest still happens.
  return answers.some(answer => 'threw' in answer) ? undefined : told(answers);
}
