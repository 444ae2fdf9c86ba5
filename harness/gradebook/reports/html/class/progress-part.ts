/**
 * How far a run is, at the head of a class's page that was written while it was under way.
 *
 * Read next: ../../running-page.ts, which writes the page.
 */
import {momentInWords} from '../../../model/lateness';
import type {Content} from '../markup';
import {NOTHING, brief, countOf, html, joined} from '../markup';

export interface Progress {
  /** Submissions that the run looks at, and those it is done with. */
  readonly count: number;
  readonly done: number;
  readonly isStopped: boolean;
  /** In the class, but without any grade yet. */
  readonly absent: readonly string[];
  /** ISO 8601, both. */
  readonly startedAt: string;
  readonly writtenAt: string;
  /** Whether an earlier run has left a page for a submission. */
  hasPage(file: string): boolean;
}

export function progressPart(progress: Progress | undefined): Content {
  if (progress === undefined) return NOTHING;
  const {count, done, isStopped, absent, startedAt, writtenAt} = progress;
  const next = isStopped ? 'The same command goes on from there, and loses nothing.'
    : html`This page brings itself up to date, unless something on it is unfolded or scripts are
off. If it stays as it is for long, the run has ended before its time: the same command goes on from
there.`;
  return html`<section class="box progress" aria-labelledby="progress"><h2 id="progress">${
    isStopped ? 'Grading was stopped' : 'Grading is under way'}: ${done} of ${count} done</h2>
<p>Begun ${momentInWords(startedAt)}, written ${momentInWords(writtenAt)}. ${next} The pages of
single submissions are written at the end.</p>
${absent.length === 0 ? NOTHING : html`<details><summary>${countOf(absent.length, 'submission')}
without a grade yet</summary>${
  joined(absent.map(name => html`<bdi translate="no">${brief(name, 80)}</bdi>`), ', ')}
</details>`}</section>`;
}
