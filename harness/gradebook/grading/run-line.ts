/**
 * The line that a run writes into the journal when it begins: its orders, and the class.
 *
 * Read next: grade-class.ts; journal/journal.ts.
 */
import path from 'node:path';
import {definedFields} from '../../host/json';
import {kitBuild} from '../../parts/build';
import {isArchive, isForeignArchive} from '../../grade/intake/open-file-tree';
import type {Submission} from '../../grade/intake/submission';
import type {HandIns} from '../journal/hand-ins';
import type {Member, PeopleLine, RunLine} from '../journal/journal';
import {policyLine} from '../journal/last-policy';
import {digestsIn} from '../journal/same-tests';
import type {KitDigests} from '../journal/same-tests';
import {hasSamePolicy} from '../journal/telling-runs';
import {hasNewWorksheet} from '../journal/worksheets';
import {runDigestOf, worthOf} from '../../grade/model/policy';
import type {Policy} from '../../grade/model/policy';
import {FileTimes, listAcceptedLabs} from '../points/time/file-times';
import {isPlatformUpload} from '../reports/formats/feedback-zip';
import {mayHaveIdWord} from '../people/id-words';
import type {RunMember} from '../people/sightings';
import {ALIAS} from '../people/tombstone';
import type {ClassOptions} from './grade-class';
import {kitDigest, withLabDigests} from './kit-digest';

/** Numbers of the labs that are worth points. The others are not graded. */
export function labsWorthPoints({labs, policy}: ClassOptions): readonly number[] {
  return labs.filter(lab => worthOf(policy, lab) > 0).map(({number}) => number);
}

/** Numbers of the labs on which one submission is graded. */
export function labsOfSubmission(name: string, options: ClassOptions): readonly number[] {
  return labsWorthPoints(options).filter(lab => options.isGradedOn?.(name, lab) !== false);
}

/** The policy that decides which seeds are run. */
export function policyForWorkers({policy, hasOneSeed}: ClassOptions): Policy {
  return hasOneSeed !== true ? policy
    : {...policy, seeds: 1, hiddenSeeds: {...policy.hiddenSeeds, count: 0}};
}

export function digestsOfRun(options: ClassOptions): KitDigests {
  return withLabDigests(options.kitDigest ?? kitDigest(), labsWorthPoints(options));
}

export function runLineOf(submissions: readonly Submission[], options: ClassOptions): RunLine {
  const {policy, shard, missing} = options;
  return {
    kind: 'run', schema: 4, at: new Date().toISOString(), kit: kitBuild(),
    ...digestsIn(digestsOfRun(options)),
    ...policyLine(options), runDigest: runDigestOf(policy),
    labs: labsWorthPoints(options), hasOwnExcuses: true,
    ...definedFields({shard}), ...options.isSample === true ? {isSample: true} : {},
    members: [
      ...submissions.map(memberFrom),
      ...missing?.map(one => ({...one, handedInNothing: true})) ?? [],
    ].map(member => withRepeats(member, options)),
  };
}

function withRepeats(member: Member, {repeated}: ClassOptions): Member {
  return {
    ...member,
    ...repeated?.owners.has(member.name) === true && {repeatsOwners: true},
    ...repeated?.excuses.has(member.name) === true && {repeatsExcuse: true},
  };
}

function memberFrom(
  {name, path: place, uploads: files, platformName, student, students, excused}: Submission,
): RunMember {
  const uploads = (files ?? [{path: place}]).map(file => path.basename(file.path))
    .filter(isPlatformUpload);
  return {
    name, ...definedFields({platformName, student, students, excused}),
    ...uploads.length === 0 || ALIAS.test(name) ? {} : {uploads},
    ...isArchive(name) || isForeignArchive(place) ? {isMatchedByStem: true} : {},
    ...(platformName ?? student) === undefined && mayHaveIdWord(name) && {isSearchedForId: true},
  };
}

/**
 * The line for a gradebook's students. Returns undefined if the journal says the same already.
 *
 * @param labs those of the run. A worksheet names the students of a download for these only.
 */
export function listOf(
  listed: readonly Member[] = [], labs: readonly number[], {lists}: Pick<HandIns, 'lists'>,
): PeopleLine | undefined {
  const members = listed.map(member => (member.name === '' ? member : {...member, labs}));
  const labsIn = (some: readonly Member[]): string => String(some.find(one => one.labs)?.labs);
  const newest = lists.findLast(list =>
    list.isCorrection !== true && labsIn(list.members) === labsIn(members));
  return members.length === 0 || JSON.stringify(newest?.members) === JSON.stringify(members)
    ? undefined : {kind: 'people', schema: 4, at: new Date().toISOString(), members};
}

/** A roster, a new worksheet, a witness or --file-times may change the points of known work. */
export function bringsLists({missing, act, bringsWitness}: ClassOptions, known: HandIns): boolean {
  const {acts} = known;
  const accepted = act === undefined ? [] : listAcceptedLabs([act]);
  if (accepted.some(lab => !new FileTimes(known).coversAll(lab, known.all))) return true;
  return missing !== undefined || bringsWitness === true || hasNewWorksheet(act, acts);
}

export function isSameRun(former: RunLine | undefined, run: RunLine): boolean {
  const text = (line: RunLine): string =>
    JSON.stringify({...line, at: '', act: undefined, merge: undefined});
  return former !== undefined && text(former) === text(run);
}

/** Without a roster, such a run leaves nothing to undo unless a submission needs a line. */
export function isRepeatedRun(run: RunLine, former: readonly RunLine[]): boolean {
  const last = former.findLast(({isClassList}) => isClassList !== true);
  return isSameRun(last, run) && hasSamePolicy(run, former.at(-1));
}
