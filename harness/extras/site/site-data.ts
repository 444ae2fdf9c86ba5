/**
 * The data that the `site` command writes and the page reads.
 *
 * Each piece is a classic script, because a page that was opened from the disk may not fetch.
 * Read next: site-files.ts; page/pieces.ts.
 */
import type {Demonstration} from '../../tutor/play/model/demonstrations';
import type {Recording} from '../../tutor/play/recordings';
import type {Unit} from '../../feedback/progress/units';
import type {LabWeights} from '../../scenario/points';
import type {GradedNames} from '../../scenario/course/names-and-sizes';
import type {Additions} from './engine/messages';
import type {Passage} from './search/passage';

export type Texts = Readonly<Record<string, string>>;

/** A visitor of index.html gets one of these pages. */
export const OPENING_PAGES = ['play', 'labs'] as const;
export type OpeningPage = (typeof OPENING_PAGES)[number];

/** The code that one paragraph of a step names. Its files are paths within the skeleton. */
export interface Mention {
  readonly files: readonly string[];
  readonly names: readonly string[];
}

export interface StartOptions {
  /** The way from the page to the site's top folder, such as '../'. */
  readonly toTop?: string;
  /** Names in `scripts/`, without `.js`. They run in this order, once the body is there. */
  readonly scripts?: readonly string[];
  /** Only index.html has this. */
  readonly openOn?: OpeningPage | undefined;
}

export interface SiteUnit extends Unit {
  /** The title of its page: 'Lab 5: Election'. */
  readonly name: string;
  readonly mentionsByStep: Readonly<Record<string, readonly Mention[]>>;
  /** The width of each step's widest diagram, in characters. */
  readonly diagramColumnsByStep: Readonly<Record<string, number>>;
  /** The part of the page's address after the #: 'lab-7a'. */
  readonly address: string;
  /** The files that a student writes in it, within the skeleton. */
  readonly files: readonly string[];
  /** Their types are checked: those of its lab, and of the labs that it needs. */
  readonly checkedFiles: readonly string[];
  readonly weights: LabWeights;
  /** The ids of the predictions in its chapter. */
  readonly predictions: readonly string[];
}

/** The page needs only this piece for its first screen. */
export interface StartData {
  readonly title: string;
  readonly kit: string;
  readonly isCourse: boolean;
  readonly units: readonly SiteUnit[];
  /** The headings of released labs that need the command line. */
  readonly otherLabs: readonly string[];
  readonly lectures: readonly Omit<Recording, 'runs'>[];
  /** Keys are paths within the skeleton, here and in `releaseNotes`. */
  readonly given: Texts;
  readonly releaseNotes: Texts;
  readonly gradedNames: GradedNames;
  readonly firstPage: string;
}

/** Keys are paths within the students' copy. */
export interface Library {
  readonly pages: Texts;
  readonly sources: Texts;
}

export interface Pieces extends Required<Additions> {
  readonly start: StartData;
  readonly library: Library;
  readonly recordings: readonly Recording[];
  readonly passages: readonly Passage[];
  readonly demonstrations: readonly Demonstration[];
  readonly compiler: string;
  readonly engine: string;
  /** The worker of the live cluster's model. */
  readonly live: string;
  readonly types: {readonly script: string; readonly files: Texts};
}

export const PIECES_GLOBAL = 'flotillaPieces';

/**
 * The script of the frame around a worker. The page's policy names its hash.
 * Answers pass through JSON, so the page gets only plain data.
 */
export const RELAY_SCRIPT = `onmessage = ({data, ports: [port]}) => {
  onmessage = null;
  const worker = new Worker(URL.createObjectURL(new Blob(data, {type: 'text/javascript'})));
  worker.onmessage = event => port.postMessage(JSON.stringify(event.data));
  worker.onerror = event => port.postMessage({error: event.message ?? 'it did not start'});
  port.onmessage = event => worker.postMessage(event.data);
};`;
