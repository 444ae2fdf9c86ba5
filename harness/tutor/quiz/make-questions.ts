/**
 * Makes questions about a lab's ideas, from the moments of drawn stories.
 *
 * Promises: the same seed and the same code give the same questions. A number of stories is tried,
 * never a time. Only stories are used in which no rule breaks, so a student whose lab fails is
 * asked about what works.
 * Read next: question.ts; turns.ts; draw-moment.ts.
 */
import {notWrittenYet} from '../../feedback/report/not-written';
import type {Template} from '../../scenario/quiz-idea';
import {Chance} from '../../world/chance';
import {onlyLinesOf} from './lines-of-lab';
import type {OwnCode} from './own-code';
import type {Question} from './question';
import type {DrawnRun} from './question-source';
import {sourcesOf} from './question-sources';
import {RememberingHost} from './remembering-host';
import {runAgain} from './second-run';
import {Turns} from './turns';
import type {WatchedCode} from './what-happens';

export interface Wanted {
  readonly lab: number;
  readonly count: number;
  readonly seed: number;
  /** Topics of questions that are made already; those of new ones are added. */
  readonly topics?: Set<string>;
  /** Templates that the same sheet has used; those of new questions are added. */
  readonly templates?: Set<Template>;
  /** Whether some answers may name a function in place of a line, which takes fewer runs. */
  readonly isBrief?: boolean | undefined;
  /** The callback gets the claim of each failure that the code has in a drawn story. */
  onFailure?(claim: string): void;
  /** Whether somebody else has this question. */
  readonly isTaken?: ((question: Question) => boolean) | undefined;
}

export interface Runs {
  readonly code: WatchedCode;
  /** A second run of the code, elsewhere. A question counts if it has the same answer there. */
  readonly again: WatchedCode;
  readonly own: OwnCode;
}

/** Moments in a row that nothing can be asked about, before no more are drawn. */
const VAIN_MOST = 60;
/** Code that throws, hangs or cannot be loaded is slow to try, so it costs extra tries. */
const STOPPED = 5;
/** A short solution has few lines. After so many moments, another template may use one again. */
const SAME_TOPIC_AFTER = 10;
const NO_STORY = 'none of the runs led to a question';

/**
 * Questions about the lab's ideas in turn, each about something else. Fewer than wanted, if no more
 * can be made.
 */
export async function makeQuestions(wanted: Wanted, runs: Runs): Promise<readonly Question[]> {
  const {lab, count, seed, topics = new Set(), templates = new Set(), onFailure} = wanted;
  const {code, own} = runs;
  const chance = new Chance(seed, 'quiz');
  const made: Question[] = [];
  const turns = new Turns(sourcesOf(lab), chance, templates);
  const worlds = {subject: code.subject, host: new RememberingHost(code.host)};
  for (let vain = 0; made.length < count && vain < VAIN_MOST; vain++) {
    const source = turns.next();
    if (source === undefined) break;
    const run = await source.draw(chance, worlds);
    const {drawn, outcome} = run;
    if (outcome.verdict === 'not written') turns.drop(source);
    if (hasStopped(run)) vain += STOPPED;
    const failure = failureIn(run);
    if (failure !== undefined) onFailure?.(failure);
    if (drawn === undefined || outcome.verdict !== 'passed') continue;
    const {name, rule, files} = source.idea;
    const isBrief = wanted.isBrief ?? false;
    const avoided = vain < SAME_TOPIC_AFTER ? topics : new Set<string>();
    const asking = {
      lab, chance, code, worlds, own: onlyLinesOf(own, files), isBrief, topics: avoided,
    };
    for (const template of turns.templatesFor(source)) {
      const one = await drawn.ask(template, asking);
      if (!one || avoided.has(one.topic) || topics.has(`${template}: ${one.topic}`)) continue;
      const tell = (ran: ReadonlySet<number>): Question =>
        withPreface({...one.tell(ran), idea: {name, rule}, template}, drawn.preface);
      if (wanted.isTaken?.(tell(new Set()))) continue;
      const ran = await runAgain([...drawn.past, ...one.evidence], runs.again.host);
      if (ran === undefined) continue;
      made.push(tell(ran));
      topics.add(one.topic).add(`${template}: ${one.topic}`);
      turns.asked(source, template);
      vain = 0;
      break;
    }
  }
  await worlds.host.close();
  return made;
}

function withPreface(question: Question, preface = ''): Question {
  return {...question, asks: `${preface} ${question.asks}`.trimStart()};
}

/** Why nothing can be asked, in words for the person whose code it is. */
export async function whyNoQuestions(lab: number, {code}: Pick<Runs, 'code'>): Promise<string> {
  const chance = new Chance(1, 'quiz');
  const sources = [...sourcesOf(lab)];
  let claim: string | undefined;
  let notWritten: string | undefined;
  for (let n = 0; n < VAIN_MOST; n++) {
    const source = sources.shift();
    if (source === undefined) return notWritten ?? NO_STORY;
    const run = await source.draw(chance, code);
    if (run.outcome.notWritten === undefined) sources.push(source);
    else notWritten ??= notWrittenYet(run.outcome.notWritten);
    claim ??= failureIn(run);
    if (hasStopped(run)) break;
  }
  return claim ?? notWritten ?? NO_STORY;
}

function failureIn({outcome, fault}: DrawnRun<unknown>): string | undefined {
  return outcome.failure?.parts.claim ?? fault;
}

function hasStopped({outcome, fault}: DrawnRun<unknown>): boolean {
  return fault !== undefined || outcome.failure?.parts.cause !== undefined;
}
