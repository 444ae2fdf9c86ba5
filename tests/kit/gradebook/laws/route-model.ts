/**
 * The facts of a class's semester, and the totals that docs/policy.md gives for them.
 *
 * It knows nothing of the order in which staff worked, and imports nothing of the kit.
 * Students go by their ids. Times are minutes, as in late-model.ts.
 * Read next: trials/drawn-routes.ts.
 */
import {DAY, LateModel} from './late-model';
import type {LabResults, LateRules} from './late-model';

export const STUDENTS = ['s100', 's101', 's102', 's103', 's104'];
export const ROUTE_LABS = [1, 2];
/** The exam has this many questions, and each is worth a point. */
export const EXAM_POINTS = 10;
const TEST_COUNT = 10;

export interface Attempt {
  readonly at: number;
  readonly passed: number;
  readonly state: 'safe' | 'loses data' | 'unreadable';
}

export interface Entry {
  readonly name: string;
  readonly members: readonly string[];
  /** The oldest comes first. */
  readonly attempts: readonly Attempt[];
}

export interface Download {
  readonly name: string;
  /** Plain folders have one attempt each. */
  readonly platform: 'pushes' | 'blackboard' | 'folders';
  /** The roster then gives the time of each last attempt. That of plain folders always does. */
  readonly hasTimedRoster?: boolean;
  readonly labs: readonly number[];
  readonly entries: readonly Entry[];
}

export interface Extension {
  readonly student: string;
  readonly lab: number;
  readonly days: number;
}

export interface Settings {
  /** These are in the order of ROUTE_LABS. */
  readonly labs: readonly {readonly worth: number; readonly dueDay: number | undefined}[];
  readonly rules: LateRules;
  readonly cap: number;
  readonly extension: Extension | undefined;
}

export interface ListLine extends Pick<Entry, 'name' | 'members'> {
  readonly points: number;
}

export interface Facts {
  readonly downloads: readonly Download[];
  readonly settings: Settings;
  readonly exam: readonly ListLine[];
  /** `course adjust` enters this list into a column of the course. */
  readonly talks: readonly ListLine[];
  /** `course extend` grants this. */
  readonly extension: Extension | undefined;
}

export function modelTotal(facts: Facts, student: string): number {
  const labs = ROUTE_LABS.map(lab => listResults(facts, student, lab));
  const lines = [...facts.exam, ...facts.talks].filter(({members}) => members.includes(student));
  const listed = lines.reduce((sum, {points}) => sum + points, 0);
  return new LateModel(facts.settings.rules).total(labs) + listed;
}

function listResults(facts: Facts, student: string, lab: number): LabResults {
  const {settings} = facts;
  const {worth, dueDay = Infinity} = settings.labs[ROUTE_LABS.indexOf(lab)]!;
  const own = listOwnEntries(facts, student, lab);
  const partners = own.flatMap(({members}) => members);
  const extraDays = [settings.extension, facts.extension]
    .map(one => (one?.lab === lab && partners.includes(one.student) ? one.days : 0));
  const results = own.flatMap(({attempts}) => attempts)
    .filter(({state}) => state !== 'unreadable')
    .map(({at, passed, state}) => {
      const share = Math.min(passed / TEST_COUNT, state === 'loses data' ? settings.cap : 1);
      return {at, points: worth * share, typePenalty: 0};
    });
  return {worth, due: (dueDay + Math.max(...extraDays)) * DAY, results};
}

/** True if no other download is for one of its labs. */
export function isOnlyDownload(download: Download, {downloads}: Facts): boolean {
  const otherLabs = downloads.filter(other => other !== download).flatMap(({labs}) => labs);
  return !download.labs.some(lab => otherLabs.includes(lab));
}

/** Lists the unreadable pushes that no punctual push has replaced. Staff must hear of them. */
export function listMissedPushes(facts: Facts, student: string): readonly Attempt[] {
  return ROUTE_LABS.flatMap(lab => {
    const {due, results} = listResults(facts, student, lab);
    const lastPunctual = Math.max(...results.map(({at}) => at).filter(at => at <= due));
    return listOwnEntries(facts, student, lab)
      .flatMap(({attempts}) => attempts)
      .filter(({at, state}) => state === 'unreadable' && at > lastPunctual);
  });
}

function listOwnEntries({downloads}: Facts, student: string, lab: number): readonly Entry[] {
  return downloads
    .filter(({labs}) => labs.includes(lab))
    .flatMap(({entries}) => entries)
    .filter(({members}) => members.includes(student));
}
