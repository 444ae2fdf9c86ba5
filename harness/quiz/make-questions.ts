/**
 * Makes questions of the moments of drawn stories.
 *
 * Promises: the same seed and the same code give the same questions. A number of stories is tried,
 * never a time. Only stories are used in which no rule breaks, so a student whose lab fails is
 * asked about what works.
 * Read next: question.ts; draw-moment.ts.
 */
import {notWrittenYet} from '../report/not-written';
import {Chance} from '../world/chance';
import type {OwnCode} from './own-code';
import type {Question} from './question';
import {anyOf} from './question-source';
import type {DrawnRun} from './question-source';
import {sourcesOf} from './question-sources';
import {RememberingHost} from './remembering-host';
import {runAgain} from './second-run';
import type {WatchedCode} from './what-happens';

export interface Wanted {
  readonly lab: number;
  readonly count: number;
  readonly seed: number;
  /** Topics of questions that are made already; those of new ones are added. */
  readonly topics?: Set<string>;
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
/** Stories that one which needs a missing function counts for. */
const NOT_WRITTEN = 15;
/** Code that throws, hangs or cannot be loaded is slow to try, so it costs extra tries. */
const STOPPED = 5;
/** Earlier labs are asked about after this many tries, because a short solution has few lines. */
const OWN_LAB_TRIED = 15;
/** Moments after which a kind that is always possible takes the place of one that is not. */
const PATIENCE = 3;

/**
 * Questions about different things, of each kind as many as of the others where that is possible.
 * Fewer than wanted, if no more can be made.
 */
export async function makeQuestions(
  {lab, count, seed, topics = new Set(), isBrief = false, isTaken, onFailure}: Wanted,
  {code, again, own}: Runs,
): Promise<readonly Question[]> {
  const chance = new Chance(seed, 'quiz');
  const made: Question[] = [];
  const source = anyOf(sourcesOf(lab));
  const asked = new Map(chance.shuffle(source.kinds).map(kind => [kind, 0]));
  const worlds = {subject: code.subject, host: new RememberingHost(code.host)};
  for (let vain = 0; made.length < count && vain < VAIN_MOST; vain++) {
    const run = await source.draw(chance, worlds);
    const {drawn, outcome} = run;
    if (outcome.verdict === 'not written') vain += NOT_WRITTEN;
    if (hasStopped(run)) vain += STOPPED;
    const failure = failureIn(run);
    if (failure !== undefined) onFailure?.(failure);
    if (drawn === undefined || outcome.verdict !== 'passed') continue;
    const kinds = [...asked].filter(([kind]) => source.kinds.includes(kind))
      .sort(([, a], [, b]) => a - b);
    const least = kinds[0]?.[1] ?? 0;
    for (const [kind, times] of kinds) {
      if (times > least + vain / PATIENCE) break;
      const one = await drawn.ask(kind, {
        lab, chance, code, worlds, own, isBrief, allowsEarlierLabs: vain >= OWN_LAB_TRIED,
      });
      if (one === undefined || topics.has(one.topic) || isTaken?.(one.tell(new Set()))) continue;
      const ran = await runAgain([...drawn.past, ...one.evidence], again.host);
      if (ran === undefined) continue;
      made.push(one.tell(ran));
      topics.add(one.topic);
      asked.set(kind, times + 1);
      vain = 0;
      break;
    }
  }
  await worlds.host.close();
  return made;
}

/** Why nothing can be asked, in words for the person whose code it is. */
export async function whyNoQuestions(lab: number, {code}: Pick<Runs, 'code'>): Promise<string> {
  const chance = new Chance(1, 'quiz');
  const source = anyOf(sourcesOf(lab));
  let claim: string | undefined;
  for (let n = 0; n < VAIN_MOST; n++) {
    const run = await source.draw(chance, code);
    if (run.outcome.notWritten !== undefined) return notWrittenYet(run.outcome.notWritten);
    claim ??= failureIn(run);
    if (hasStopped(run)) break;
  }
  return claim ?? 'no story was found that leaves something to ask';
}

function failureIn({outcome, fault}: DrawnRun<unknown>): string | undefined {
  return outcome.failure?.parts.claim ?? fault;
}

function hasStopped({outcome, fault}: DrawnRun<unknown>): boolean {
  return fault !== undefined || outcome.failure?.parts.cause !== undefined;
}
