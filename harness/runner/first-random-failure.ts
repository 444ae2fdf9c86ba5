/**
 * The first random world that failed, told in a few steps when all tests are over.
 *
 * Promises: only the first, so that nobody waits long; no verdict depends on it.
 * Read next: told-in-short.ts.
 */
import type {Look} from '../report/look';
import {isRandom} from '../scenario/definition';
import type {ScenarioDefinition} from '../scenario/definition';
import {isCostly} from '../scenario/loops';
import type {ScenarioResult} from '../scenario/outcome';
import type {FailingSeed} from './told-in-short';

/** Shrinking keeps whole traces, so its events cost more than those of a test. */
const SHRINKING_EVENTS_MAX = 60_000;
/** The first two runs only repeat the failure, so fewer than these shorten next to nothing. */
const RUNS_MIN = 4;
/** Tests that stall take long already. Shrinking gives up this share of their events. */
const STALLED_SHARE = 1 / 8;

export class FirstRandomFailure {
  private first: {definition: ScenarioDefinition; result: ScenarioResult} | undefined;
  private failedEvents = 0;

  constructor(private readonly from: Pick<FailingSeed, 'subject' | 'host' | 'budget'>) {}

  note(definition: ScenarioDefinition, result: ScenarioResult): void {
    if (result.verdict !== 'failed') return;
    this.failedEvents += result.shown.events;
    if (isRandom(definition) && !isCostly(result.shown)) this.first ??= {definition, result};
  }

  /**
   * Which result it is about, and its text; undefined if there is nothing to tell.
   *
   * @param suspect the function that is most likely wrong, if that is known.
   */
  async inShort(
    look: Look, suspect?: string,
  ): Promise<{result: ScenarioResult; lines: string[]} | undefined> {
    if (this.first === undefined) return undefined;
    const {definition, result} = this.first;
    const eventsMax = SHRINKING_EVENTS_MAX - STALLED_SHARE * this.failedEvents;
    const budget = this.from.budget?.share(eventsMax);
    if (budget?.allows(RUNS_MIN * result.shown.events) === false) return undefined;
    const lines = await shortLines(definition, {
      ...this.from, seed: result.shown.seed, look, suspect, budget,
    });
    return lines && {result, lines};
  }
}

/** A failing seed in a few steps; undefined if it cannot be told so, or not soon. */
export async function shortLines(
  definition: ScenarioDefinition, failing: FailingSeed,
): Promise<string[] | undefined> {
  try {
    // Most runs have no use for it.
    const {toldInShort} = require('./told-in-short') as typeof import('./told-in-short');
    return await toldInShort(definition, failing);
  } catch {
    // The failure is told already, and what is still to be said must not be lost.
    return undefined;
  }
}
