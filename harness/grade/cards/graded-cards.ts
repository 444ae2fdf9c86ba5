/**
 * Makes what a graded page shows of a failure: its card, a still picture, and a run to play.
 *
 * Promises: each of them has a bounded size, because the results keep them for every student.
 * Read next: gradebook/reports/html/student/problem-card.ts, which shows them.
 */
import {failedTimeline} from '../../feedback/picture/failed-timeline';
import {packRuns} from '../../feedback/picture/packed-run';
import {showsCluster} from '../../feedback/picture/timeline';
import {describeCard} from '../../feedback/failure/failure-card';
import type {FailureCard} from '../../feedback/failure/failure-card';
import {failurePicture} from '../../feedback/failure/failure-picture';
import {briefLines} from '../../feedback/report/markup';
import {definedFields} from '../../host/json';
import {failedToLoad} from '../../scenario/outcome';
import type {FailureReport, ScenarioResult} from '../../scenario/outcome';
import {cut, escapeControls} from '../../world/text-layout';
import type {ScenarioGrade} from '../model/grade';

const SENTENCE_LENGTH_MAX = 700;
const FACT_LENGTH_MAX = 240;
const FACTS_MAX = 10;
const SNIPPET_MAX = {lines: 30, columns: 160};
const RECORDING_LIMITS = {eventsMax: 400, bytesMax: 30_000};

export function gradedCard({shown}: ScenarioResult): FailureCard {
  const {why, cause, hint, facts, snippet, places, brokenFile} =
    describeCard(shown.failure!.parts);
  return {
    ...definedFields({
      why,
      brokenFile: brokenFile &&
        {...definedFields({...brokenFile}), file: oneLine(brokenFile.file, FACT_LENGTH_MAX)},
      cause: cause && oneLine(cause, SENTENCE_LENGTH_MAX),
      hint: hint && oneLine(hint, SENTENCE_LENGTH_MAX),
      snippet:
        snippet && briefLines(snippet, SNIPPET_MAX).split('\n').map(escapeControls).join('\n'),
    }),
    facts: facts.slice(0, FACTS_MAX).map(({who, what, atMs}) => ({
      who: oneLine(who, FACT_LENGTH_MAX),
      what: oneLine(what, FACT_LENGTH_MAX),
      ...definedFields({atMs}),
    })),
    places: places.map(({name, file, line}) =>
      ({name: oneLine(name, FACT_LENGTH_MAX), file: oneLine(file, FACT_LENGTH_MAX), line})),
  };
}

/** A student's code may have chosen the text, so nothing in it may speak to a terminal. */
function oneLine(text: string, lengthMax: number): string {
  return cut(escapeControls(text), lengthMax);
}

export function gradedPictures(result: ScenarioResult): Pictured | null {
  const picture = failedToLoad(result.shown) ? null : failurePicture(result);
  if (picture === null) return null;
  return {picture, ...definedFields({recording: recordRun(result.shown.failure!)})};
}

/** A test of a single object has no cluster to play. */
function recordRun(failure: FailureReport): string | undefined {
  const timeline = failedTimeline(failure, failure.trace);
  if (!showsCluster(timeline)) return undefined;
  const {packed} = packRuns([{timeline}], {...RECORDING_LIMITS, lastEvent: timeline.failedEvent!});
  return packed.length <= RECORDING_LIMITS.bytesMax ? packed : undefined;
}

export type Pictured = Pick<ScenarioGrade, 'picture' | 'recording'>;
