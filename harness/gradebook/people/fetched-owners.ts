/**
 * Says whose a group's submission in Moodle is: its members' when the kit first saw that version.
 *
 * Moodle keeps no history of groups, so a later fetch would give old work to new members. Nothing
 * is stored here, because two clones could store different owners.
 * Promises: a roster overrules these owners. An assignment has them only once a fetch has recorded
 * its groups, so the fetches of kits up to 0.12.0 move no points by themselves.
 * Read next: sightings.ts, which asks; commands/items/group-changes.ts, which reports a difference.
 */
import {isDeepStrictEqual} from 'node:util';
import type {HandIn, HandIns} from '../journal/hand-ins';
import {worksheetIn} from '../journal/worksheets';
import type {FetchedAssignment, WorksheetEntry} from '../journal/worksheets';
import type {Student} from '../../grade/model/grade';
import type {Mention, OwnedPart} from './sightings';

/** The rows of an assignment with groups, as one fetch found them. */
export interface GroupFetch extends FetchedAssignment {
  readonly at: string;
  /** Assignments are told apart by it, because a course may grade a lab again with later ones. */
  readonly highestLab: number;
  readonly rowsByGroup: ReadonlyMap<number | undefined, readonly WorksheetEntry[]>;
}

/** The work that a group had in Moodle at one time. Several hand-ins may repeat it. */
export interface GroupVersion {
  readonly group: number;
  /** Moodle's time of it. It is undefined if only a download without times had it. */
  savedMs: number | undefined;
  readonly handIns: HandIn[];
  /** All fetches of its assignment, the oldest first. */
  readonly fetches: readonly GroupFetch[];
}

/** The default group's folder has no number. */
const GROUP_FOLDER = /(?:_(\d+))?_assignsubmission_/;
const MINUTE_MS = 60_000;

export class FetchedOwners {
  private readonly versionByPosition = new Map<number, GroupVersion>();
  private readonly versionsByGroup = new Map<string, GroupVersion[]>();
  private readonly fetches: readonly GroupFetch[];

  /** @param claimsByName has each name's claims in the order of time. */
  constructor(
    {acts, all}: Pick<HandIns, 'acts' | 'all'>,
    private readonly claimsByName: ReadonlyMap<string, readonly Mention[]>,
  ) {
    this.fetches = listGroupFetches(acts);
    const assignmentByLab = new Map(this.fetches.map(one => [one.highestLab, one.assignment]));
    const fetchesByAssignment = Map.groupBy(this.fetches, ({assignment}) => assignment);
    for (const handIn of this.fetches.length === 0 ? [] : all) {
      const assignment = assignmentByLab.get(Math.max(...handIn.wholeAssignment));
      const [folder, number = 0] = GROUP_FOLDER.exec(handIn.submission) ?? [];
      if (assignment === undefined || folder === undefined) continue;
      const [group, savedMs] = [Number(number), findSavedMs(handIn)];
      const known = this.versionsByGroup.get(`${assignment} ${group}`) ?? [];
      const version = known.findLast(one => isSameVersion(one, handIn)) ??
        {group, savedMs, handIns: [], fetches: fetchesByAssignment.get(assignment)!};
      // The later of two times for one version is the one with the seconds.
      if (savedMs !== undefined) version.savedMs = Math.max(savedMs, version.savedMs ?? 0);
      if (version.handIns.push(handIn) === 1) known.push(version);
      this.versionsByGroup.set(`${assignment} ${group}`, known);
      this.versionByPosition.set(handIn.position, version);
    }
  }

  versionOf({position}: HandIn): GroupVersion | undefined {
    return this.versionByPosition.get(position);
  }

  /** Finds the graded version that a group had saved at this time. */
  findVersion(assignment: number, group: number, savedMs: number): GroupVersion | undefined {
    return this.versionsByGroup.get(`${assignment} ${group}`)
      ?.find(version => version.savedMs === savedMs);
  }

  /** Returns undefined for any other hand-in, and if neither a fetch nor a worksheet had it. */
  ownersOf(handIn: HandIn, lab: number): {readonly students: readonly Student[]} | undefined {
    const version = this.versionOf(handIn);
    if (version === undefined) return undefined;
    const students = this.findCorrection(version, lab) ?? this.findFirstMembers(version, lab);
    return students && {students};
  }

  /**
   * The journal has one grading of a group's files. If new members save the same files again, the
   * owners of both versions need it.
   */
  shareGradings(parts: readonly OwnedPart[]): readonly OwnedPart[] {
    const keyOf = ({handIn}: OwnedPart): string =>
      `${handIn.wholeAssignment.join()} ${handIn.digest} ${handIn.submission}`;
    const gradedByFiles = Map.groupBy(
      parts.filter(({handIn}) => handIn.labs.length > 0 && this.versionOf(handIn)), keyOf);
    return parts.map(part => {
      const {handIn, sighting: {students}} = part;
      const graded = this.versionOf(handIn) && gradedByFiles.get(keyOf(part));
      if (!graded || graded.some(({sighting}) => isDeepStrictEqual(sighting.students, students))) {
        return part;
      }
      const {grading, labs} = graded.at(-1)!.handIn;
      const asked = labs.filter(({lab}) => handIn.asked.includes(lab));
      return {...part, handIn: {...handIn, grading: grading!, labs: asked}};
    });
  }

  /** Finds the students whom the newest roster gives to this version. */
  findCorrection({handIns}: GroupVersion, lab: number): readonly Student[] | undefined {
    const names = new Set(handIns.map(({submission}) => submission));
    const ofGradings = handIns.filter(({assignment}) => assignment.includes(lab))
      .map(({at = '', stated: {students = []}}) => ({at, students}));
    const ofLists = [...names].flatMap(name => this.listClaims(name, lab))
      .filter(({isCorrection, at}) => isCorrection === true && at >= (handIns[0]!.at ?? ''));
    return [...ofGradings, ...ofLists].filter(({students}) => students.length > 0)
      .sort((a, b) => a.at.localeCompare(b.at)).at(-1)?.students;
  }

  /** A worksheet or an earlier kit's fetch has left the members only in its list of people. */
  private findFirstMembers(version: GroupVersion, lab: number): readonly Student[] | undefined {
    const fetch = findFirstFetch(version);
    const {submission, at = ''} = version.handIns[0]!;
    const listed = fetch !== undefined && fetch.at <= at ? undefined
      : this.listClaims(submission, lab).findLast(claim => claim.at <= at && !claim.stated);
    return listed?.students ??
      fetch?.rowsByGroup.get(version.group)!.flatMap(({who}) => who.student ?? []);
  }

  private listClaims(submission: string, lab: number): readonly Mention[] {
    return (this.claimsByName.get(submission) ?? []).filter(({labs}) => labs?.includes(lab));
  }
}

/** A fetch with --only also sees the versions that it does not grade. */
export function findFirstFetch({fetches, group, savedMs}: GroupVersion): GroupFetch | undefined {
  return fetches.find(({rowsByGroup}) => rowsByGroup.get(group)?.some(({fetched}) =>
    fetched!.attempts.some(({at}) => Date.parse(at) === savedMs)));
}

function listGroupFetches(acts: HandIns['acts']): readonly GroupFetch[] {
  return acts.flatMap(act => {
    const {fetched, entries = [], labs = []} = worksheetIn(act) ?? {};
    if (fetched === undefined || entries.every(row => row.fetched?.group === undefined)) return [];
    const rowsByGroup = Map.groupBy(entries, row => row.fetched?.group);
    return {...fetched, at: act.at, highestLab: Math.max(...labs), rowsByGroup};
  }).sort((a, b) => a.at.localeCompare(b.at));
}

function findSavedMs({stated: {submittedAt, isTimeByRoster}}: HandIn): number | undefined {
  return submittedAt === undefined || isTimeByRoster ? undefined : Date.parse(submittedAt);
}

/** A download may have no time, and a worksheet leaves out the seconds. */
function isSameVersion({savedMs, handIns}: GroupVersion, handIn: HandIn): boolean {
  const ownMs = findSavedMs(handIn);
  if (ownMs !== undefined && ownMs === savedMs) return true;
  if (handIns.every(({digest}) => digest !== handIn.digest)) return false;
  if (ownMs === undefined || savedMs === undefined) return true;
  const laterMs = Math.max(ownMs, savedMs);
  return Math.min(ownMs, savedMs) === laterMs - laterMs % MINUTE_MS;
}
