/**
 * Stops a run whose lists disagree about who handed in a submission.
 *
 * Promises: it only reads. A roster whose columns were sorted apart is the usual cause.
 * Read next: resolver.ts; who-is-who.ts.
 */
import {WrongUse} from '../../system/wrong-use';
import {counted} from '../../world/text-layout';
import {withLogins} from './class-lookup';
import type {Member} from '../journal/journal';
import {studentsOf} from '../../grade/model/grade';
import type {Student} from '../../grade/model/grade';
import {plainKey} from '../model/name-keys';
import {sharedAddressKeys} from './register';
import {cellsOfStudent, quoteCell, Resolver} from './resolver';
import type {Cell} from './resolver';
import type {Listed} from './rosters/roster';
import {studentLabel} from './student-label';

/** @param what names the list in the message. @throws WrongUse */
export function refuseContradictions(
  stated: Pick<Listed, 'submissions' | 'absent' | 'elsewhere'>, listed: readonly Member[],
  what: string,
): void {
  const submissions = [...stated.submissions, ...stated.absent, ...stated.elsewhere];
  const resolver = resolverOfLabels(listed);
  const shared = sharedAddressKeys(submissions.flatMap(studentsOf));
  const isOwn = ({word}: Cell): boolean => !shared.includes(`email ${plainKey(word)}`);
  const wrong = submissions.flatMap(submission => {
    const {name} = submission;
    const isGroup = submission.students !== undefined;
    const folder: readonly Cell[] = isGroup ? [] : [{word: name, column: 'submission'}];
    return studentsOf(submission)
      .flatMap(student => describeMixUp(resolver, cellsOfStudent(student).filter(isOwn), folder))
      .slice(0, 1)
      .map(mixUp => `${isGroup ? 'a member of ' : ''}${name} is ${mixUp}`);
  });
  if (wrong.length === 0) return;
  throw new WrongUse(`${what} contradicts the roster or the download about ` +
    `${counted(wrong.length, 'submission')}: ${wrong[0]}. Correct one of the lists`);
}

/** Two gradebooks may have a line for one student, so a student is known by her label. */
function resolverOfLabels(listed: readonly Member[]): Resolver<string> {
  const single = listed.filter(({student, students}) => student && students === undefined);
  const labelOf = ({student = {}}: Member): string => studentLabel({student}, []);
  const teams = single.filter(({handedInNothing}) => handedInNothing !== true)
    .map(member => ({name: member.name, members: [labelOf(member)]}));
  return new Resolver(single.map(member => [labelOf(member), withLogins(member)]), teams);
}

/** A name alone settles nothing, because the list may lack the student and have a namesake. */
function describeMixUp(
  resolver: Resolver<string>, own: readonly Cell[], folder: readonly Cell[],
): readonly string[] {
  const cells = [...own, ...folder.filter(cell => resolver.resolve(cell).kind === 'team')];
  const sure = cells
    .filter(({column}) => column !== 'name')
    .flatMap(cell => resolver.findStranger([cell], []) ?? [])
    .find(({people}) => people.length === 1);
  const stranger = sure && resolver.findStranger(cells, sure.people);
  if (sure === undefined || stranger === undefined) return [];
  return [`both ${stranger.people.join(' or ')} and ${sure.people[0]}, by ` +
    `${quoteCell(stranger.cell)} and ${quoteCell(sure.cell)}`];
}

export function notesOnSharedAddresses(students: readonly Student[]): readonly string[] {
  return [...new Set(sharedAddressKeys(students))].map(key => 'Students with different ids have ' +
    `the e-mail ${key.slice('email '.length)}. They stay different students`);
}
