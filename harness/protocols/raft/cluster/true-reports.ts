/**
 * Compares what servers reported, change by change, with their whole state at the end of a run.
 *
 * Reports find changes of the log by its terms, so an entry whose command was changed in place, or
 * one in the middle that was swapped, shows only here.
 * Paper: §5.3, Log Matching.
 * Read next: server-view.ts.
 */
import type {LogEntry} from '../../../raft/messages';
import {LabFailure} from '../../../world/lab-failure';
import {isSameJson} from '../../../world/same-json';
import type {World} from '../../../world/world';
import {callServer} from './server-calls';
import type {ServerView} from './server-view';

/** What the call 'inspect' answers, as far as it is compared. */
export interface WholeState {
  readonly log: {readonly from: number; readonly entries: readonly LogEntry[]};
  readonly currentTerm: number;
  readonly commitIndex: number;
}

/** Asks every server that can answer for its whole state. @throws LabFailure */
export async function expectTrueReports(world: World, views: readonly ServerView[]): Promise<void> {
  for (const view of views) {
    if (!view.isUp || world.isPaused(view.id)) continue;
    const whole = await callServer(world, view.id, 'inspect') as WholeState;
    expectTrueReport(view, whole, world.nowMs);
  }
}

/** @throws LabFailure if the state is not what the reports add up to. */
export function expectTrueReport(view: ServerView, whole: WholeState, atMs: number): void {
  const {from, entries} = whole.log;
  for (let n = 0; n < Math.max(entries.length, view.log.length - from + 1); n++) {
    const index = from + n;
    if (isSameJson(view.log[index - 1], entries[n])) continue;
    const reported = JSON.stringify(view.log[index - 1]);
    const held = JSON.stringify(entries[n]);
    throw new LabFailure({
      kind: 'safety', rule: 'entries-stay-as-they-are', property: 'Log Matching',
      compared: {actual: entries[n], expected: view.log[index - 1]},
      claim: `Log Matching is broken: the entry at index ${index} of ${view.id} changed after it ` +
        'was appended.',
      facts: [
        {who: view.id, what: `appended ${reported ?? 'nothing'} at index ${index}`},
        {who: view.id, what: `now holds ${held ?? 'nothing'} there`, atMs},
      ],
      why: {
        source: '§5.3, Figure 3',
        text: 'An entry never changes: a follower only removes entries and stores those of the ' +
          'leader. Do two places in your code share one entry object, and does one of them ' +
          'change it?',
      },
    });
  }
}
