/**
 * The pages of the book in their order, and the ones that a students' copy gets.
 *
 * A page's title is its first heading. The syllabus says which lectures go with a lab's chapter.
 * Read next: book-links.ts; book-in-copy.ts; extras/site/chapters/chapter-list.ts.
 */
import type {KitPath} from '../../parts/declaration';
import {coreLabs} from '../../scenario/labs';
import type {Choice} from '../choice';

export const BOOK_FOLDER = 'labs/book';
export const CONTENTS_PAGE = `${BOOK_FOLDER}/README.md`;
export const QUESTIONS_PAGE = `${BOOK_FOLDER}/questions.md`;
export const RULES_PAGE = `${BOOK_FOLDER}/rules.md`;
/** This page has the runs that break without a rule, unless a chapter has them. */
export const RUNS_PAGE = `${BOOK_FOLDER}/broken-rules.md`;
export const GLOSSARY_PAGE = 'docs/glossary.md';

export const HEADINGS_BY_PART = {
  core: 'Raft, step by step',
  closing: 'Real systems',
  elective: 'Beyond Raft',
  reference: 'Look it up',
} as const;
export type BookPart = keyof typeof HEADINGS_BY_PART;

export interface BookPage {
  readonly source: KitPath;
  readonly part: BookPart;
  /** The page's address on the site is made from this name. */
  readonly name: string;
  /** The contents show these words beside the title. */
  readonly topics: string;
  /** The chapter belongs to this lab or part of a lab, such as '7a'. */
  readonly unit?: string;
  /** These lectures go with the page, besides those of its lab. */
  readonly lectures?: readonly string[];
  /** Maps the model's rules that the page explains to the anchors of their sections. */
  readonly sectionsByRule?: Readonly<Record<string, string>>;
}

export type BookChoice = Pick<Choice, 'labs' | 'isSelfStudy'>;

/** @param unit is the lab's number, with the letter of a part. */
function labChapter(unit: string, folder: string, topics: string): BookPage {
  const letter = unit.replace(/\d+/, '');
  const source = `labs/${folder}/${letter === '' ? '' : `${letter}-`}chapter.md`;
  return {source, part: 'core', name: `lab-${unit}`, topics, unit};
}

function electiveChapter(unit: string, folder: string, topics: string): BookPage {
  return {...labChapter(unit, folder, topics), part: 'elective'};
}

export const BOOK_PAGES: readonly BookPage[] = [
  {
    source: 'labs/warm-up/chapter.md', part: 'core', name: 'introduction', unit: 'warm-up',
    topics: 'consensus, replicated state machines', lectures: ['raft-in-five-minutes'],
  },
  {
    ...labChapter('1', '1-log', 'logs, terms, the consistency check'),
    sectionsByRule: {'previous-entry': 'naming-the-entry-before'},
  },
  labChapter('2', '2-network', 'lost messages, retries, partitions'),
  labChapter('3', '3-replication', 'replication, nextIndex and matchIndex'),
  {
    ...labChapter('4', '4-commit', 'commit and apply, quorums, Figure 8'),
    sectionsByRule: {
      'majority': 'any-two-majorities-overlap',
      'current-term': 'count-only-in-your-own-term',
    },
  },
  {
    ...labChapter('5', '5-election', 'elections, votes, up-to-date logs'),
    sectionsByRule: {'vote-once': 'one-vote-in-each-term', 'up-to-date': 'comparing-two-logs'},
  },
  labChapter('6', '6-timing', 'timeouts, heartbeats, the no-op, reads'),
  {
    ...labChapter('7a', '7-kv', 'persistence, fsync, restarts'),
    sectionsByRule: {'remember-vote': 'saving-the-log-and-the-term'},
  },
  labChapter('7b', '7-kv', 'snapshots, log compaction'),
  labChapter('7c', '7-kv', 'clients, duplicates, linearizability'),
  labChapter('7d', '7-kv', 'sockets, disks, group commit'),
  {
    source: `${BOOK_FOLDER}/production-chapter.md`, part: 'closing', name: 'production',
    topics: 'split brain, cluster size, PreVote, CheckQuorum, leases',
    lectures: ['half-failed-switch'],
  },
  {
    source: `${BOOK_FOLDER}/membership-chapter.md`, part: 'closing', name: 'membership',
    topics: 'membership changes, joint consensus',
  },
  electiveChapter('0', '0-states', 'states, invariants, model checking'),
  electiveChapter('8', '8-global-snapshots', 'global snapshots, consistent cuts, Chandy–Lamport'),
  electiveChapter('9', '9-paxos', 'Paxos, and how it compares with Raft'),
  electiveChapter('10', '10-mapreduce', 'MapReduce, lost and slow workers'),
  electiveChapter('11', '11-shards', 'sharding, moving data between groups'),
  {source: QUESTIONS_PAGE, part: 'reference', name: 'questions', topics: 'short answers'},
  {source: RULES_PAGE, part: 'reference', name: 'rules', topics: 'a summary to print'},
  {source: RUNS_PAGE, part: 'reference', name: 'broken-rules', topics: 'bugs, and their symptoms'},
  {source: GLOSSARY_PAGE, part: 'reference', name: 'glossary', topics: 'the words, from A to Z'},
];

export function findBookPage(file: KitPath): BookPage | undefined {
  return BOOK_PAGES.find(({source}) => source === file);
}

/** Returns 'Lab 4' or 'Introduction', and undefined for a page without a lab. */
export function labelUnit({unit}: BookPage): string | undefined {
  if (unit === undefined) return undefined;
  return unit === 'warm-up' ? 'Introduction' : `Lab ${unit}`;
}

/** A learner who has all core labs also gets the chapters of absent electives. */
export function hasWholeBook({labs, isSelfStudy}: BookChoice): boolean {
  if (isSelfStudy !== true) return false;
  return coreLabs().every(core => labs.some(({number}) => number === core.number));
}

/** A chapter comes with its lab. The closing ones come with the last core lab, or one on top. */
export function isPageReleased(page: BookPage, choice: BookChoice): boolean {
  if (hasWholeBook(choice)) return true;
  if (page.part === 'closing' && choice.labs.some(lab => lab.needs?.isOnRaft)) return true;
  const lab = findOpeningLab(page);
  return lab === undefined || choice.labs.some(({number}) => number === lab);
}

/** True if the page follows all core labs of the copy, so that a later release may bring it. */
export function isPageAhead(page: BookPage, {labs}: BookChoice): boolean {
  const lab = findOpeningLab(page);
  if (lab === undefined || page.part === 'elective') return false;
  return labs.every(({number, elective}) => elective !== undefined || number < lab);
}

/** Returns undefined for the pages that need no lab. */
function findOpeningLab({part, unit}: BookPage): number | undefined {
  if (part === 'closing') return coreLabs().at(-1)?.number;
  return unit === undefined || unit === 'warm-up' ? undefined : Number.parseInt(unit, 10);
}
