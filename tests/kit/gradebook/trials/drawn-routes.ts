/**
 * Draws the facts of a class's semester, and a roundabout route by which staff enter them.
 *
 * The first value of each list is the plainest, because shrinking moves towards it.
 * Read next: trial-routes.ts, which follows a route.
 */
import * as fc from 'fast-check';
import {lateRules} from './drawn-semester';
import {DAY, HOUR} from '../laws/late-model';
import {ROUTE_LABS, STUDENTS} from '../laws/route-model';
import type {Attempt, Download, Facts, ListLine, Settings} from '../laws/route-model';

export interface Step {
  readonly download: Download;
  /** These replace some of the final settings during this step. */
  readonly draft: Partial<Settings>;
  /** A later step corrects the flaw. An early download lacks the last attempts. */
  readonly flaw: 'none' | 'wrong members' | 'wrong times' | 'early download';
  /** Only results without a course can merge a roster, and only after the files were graded. */
  readonly way: 'whole' | 'shards' | 'assistant' | 'merged roster';
  /** Shards are graded in reverse, and an assistant's copy is merged before the older ones. */
  readonly isReversed: boolean;
  /** Staff then merge the waiting copies, and make the decisions that have become possible. */
  readonly catchesUp: boolean;
}

export interface Route {
  readonly facts: Facts;
  readonly steps: readonly Step[];
}

/** The lists name these. No student is in two of them. */
const TEAMS = [
  {name: 's100+s101', members: ['s100', 's101']},
  {name: 'otters', members: ['s102', 's103']},
  {name: 's104', members: ['s104']},
];

const attempt = fc.record<Attempt>({
  at: fc.constantFrom(0, -1, 1, 2, 3, 5).map(day => day * DAY - HOUR),
  passed: fc.constantFrom(9, 7, 4, 8),
  state: fc.constantFrom('safe', 'safe', 'safe', 'loses data', 'unreadable'),
});

const attempts = fc.uniqueArray(attempt, {minLength: 1, maxLength: 4, selector: ({at}) => at})
  .map(drawn => drawn.toSorted((a, b) => a.at - b.at));

const teamEntries = TEAMS.map(team => {
  const alone = team.members.map(name => ({name, members: [name]}));
  return fc.tuple(fc.constantFrom(team, team, team, ...alone), attempts)
    .map(([owner, own]) => ({...owner, attempts: own}));
});

const download = fc.record({
  platform: fc.constantFrom('pushes', 'pushes', 'blackboard', 'folders'),
  hasTimedRoster: fc.constantFrom(false, false, true),
  labs: fc.constantFrom([1], [1], [2], [1, 2]),
  entries: fc.tuple(fc.tuple(...teamEntries), fc.subarray([0, 1, 2], {minLength: 1}))
    .map(([entries, present]) => present.map(n => entries[n]!)),
});

/** Each download has its own minute, because the manual lets the order of events break a tie. */
function completeDownload(drawn: Omit<Download, 'name'>, position: number): Download {
  const entries = drawn.entries.map(entry => {
    const kept = drawn.platform === 'folders' ? entry.attempts.slice(-1) : entry.attempts;
    const hasReadable = kept.some(({state}) => state !== 'unreadable');
    const mayBeUnreadable = drawn.platform === 'pushes' && hasReadable;
    const own = kept.map(({at, passed, state}): Attempt => ({
      at: at + position,
      passed,
      state: state === 'unreadable' && !mayBeUnreadable ? 'safe' : state,
    }));
    return {...entry, attempts: own};
  });
  return {...drawn, name: `download-${position}`, entries};
}

const extension = fc.option(fc.record({
  student: fc.constantFrom(...STUDENTS),
  lab: fc.constantFrom(...ROUTE_LABS),
  days: fc.constantFrom(1, 3),
}), {nil: undefined, freq: 3});

function settingFields(dueDays: readonly (number | undefined)[]) {
  const lab = fc.record({worth: fc.constantFrom(10, 30), dueDay: fc.constantFrom(...dueDays)});
  return {
    labs: fc.tuple(...ROUTE_LABS.map(() => lab)),
    rules: lateRules.map(rules => ({...rules, excusedDays: 0})),
    cap: fc.constantFrom(1, 0.5),
    extension,
  };
}

const step = fc.record({
  position: fc.nat(99),
  draft: fc.record(settingFields([30, undefined, -30, 0, 3]), {requiredKeys: []}),
  flaw: fc.constantFrom('none', 'wrong members', 'wrong members', 'wrong times', 'early download'),
  way: fc.constantFrom('whole', 'shards', 'assistant', 'merged roster'),
  isReversed: fc.boolean(),
  catchesUp: fc.boolean(),
});

const teamPoints = fc.tuple(...TEAMS.map(() => fc.constantFrom(0, 3, 6, 10)));

function listLines(points: readonly number[], downloads: readonly Download[]): readonly ListLine[] {
  const names = downloads.flatMap(({entries}) => entries).map(({name}) => name);
  return TEAMS.map((team, n) => ({...team, points: points[n]!}))
    .filter(line => line.points > 0 && names.includes(line.name));
}

export const routes: fc.Arbitrary<Route> = fc.record({
  gradings: fc.array(fc.record({download, steps: fc.array(step, {minLength: 1, maxLength: 3})}),
    {minLength: 1, maxLength: 3}),
  settings: fc.record(settingFields([0, 0, 1, 2, undefined])),
  exam: teamPoints,
  talks: teamPoints,
  extension,
}).map(({gradings, settings, ...drawn}) => {
  const downloads = gradings.map((one, n) => completeDownload(one.download, n));
  const ordered = gradings
    .flatMap(({steps}, n) => steps.map(one => ({...one, download: downloads[n]!})))
    .sort((a, b) => a.position - b.position);
  const steps = ordered.map((one): Step => {
    const last = ordered.findLast(other => other.download === one.download);
    return one === last ? {...one, flaw: 'none'} : one;
  });
  const canExtend = drawn.extension !== undefined && hasDueDate(settings, drawn.extension.lab) &&
    drawn.extension.student !== settings.extension?.student;
  const facts = {
    downloads,
    settings,
    exam: listLines(drawn.exam, downloads),
    talks: listLines(drawn.talks, downloads),
    extension: canExtend ? drawn.extension : undefined,
  };
  return {facts, steps};
});

export function hasDueDate({labs}: Settings, lab: number): boolean {
  return labs[ROUTE_LABS.indexOf(lab)]!.dueDay !== undefined;
}

/** Grades each download once, with the final settings and the right roster. */
export function directSteps({downloads}: Facts): readonly Step[] {
  return downloads.map(one =>
    ({download: one, draft: {}, flaw: 'none', way: 'whole', isReversed: false, catchesUp: false}));
}

export function describeFacts({downloads, ...rest}: Facts): string {
  const describeAttempt = ({at, passed, state}: Attempt): string =>
    `${passed} passed on day ${Math.round(at / DAY)} (${state})`;
  const lines = downloads.flatMap(({name, platform, labs, hasTimedRoster, entries}) => [
    `${name}, ${platform} for labs ${labs.join()}${hasTimedRoster ? ', timed by roster' : ''}`,
    ...entries.map(entry => `  ${entry.name}: ${entry.attempts.map(describeAttempt).join(', ')}`),
  ]);
  return [...lines, JSON.stringify(rest)].join('\n');
}
