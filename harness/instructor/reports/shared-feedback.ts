/**
 * The feedback for a group whose members have a grade each, but get one file from their platform.
 *
 * Promises: a shared part is built from named fields only, so a new field of a grade stays out. It
 * never has a total, an exam, a hunt, lateness, a due date, an excuse or an override. These stay
 * out even if they are equal, because their absence would otherwise tell that they are not.
 * Read next: formats/feedback-zip.ts; lab-downloads.ts, which finds the groups.
 */
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../host/json';
import {withoutConfirmations} from '../points/confirmations';
import {studentsOf} from '../points/grade';
import type {Grade, LabAdjustment, StaffComment} from '../points/grade';
import type {GroupUpload} from './formats/report-maker';
import {isOfNewest} from './html/student/lab-tab';

/** A member who has one of these fields always has a personal part. */
const PERSONAL_FIELDS = [
  'quiz', 'hunt', 'override', 'ownDueDates', 'excused', 'missed', 'withdrawn',
] as const;
const SHAREABLE_LISTS = ['labs', 'adjustments', 'columns', 'refusals'] as const;

/** True if the members' pages differ only in their names. */
export function haveEqualPages({members, commonLabs, hasOutsider}: GroupUpload): boolean {
  if (hasOutsider) return false;
  const [first, ...others] = members.map(describePage);
  return members[0]!.labs.every(({lab}) => commonLabs.includes(lab)) &&
    others.every(other => isDeepStrictEqual(other, first));
}

/** Returns the grade of a group whose members have equal pages, under all their names. */
export function joinEqualGrades(group: GroupUpload): Grade {
  return {...withoutAccounts(group.members[0]!), ...nameGroup(group)};
}

/** A lab's account may have an attempt that only one member has made. */
export function withoutAccounts({accounts: _personal, ...grade}: Grade): Grade {
  return grade;
}

/** The result's sums are 0, and no report may show them. */
export function findSharedPart(group: GroupUpload): Grade {
  const {members, commonLabs, hasOutsider} = group;
  const {schema, kit, policy, sandbox} = members[0]!;
  const shared = <Item extends {readonly lab?: number}>(
    list: (member: Grade) => readonly Item[] | undefined,
  ): readonly Item[] => intersect(members.map(member => list(member) ?? []))
    .filter(({lab}) => lab !== undefined && commonLabs.includes(lab));
  const labs = shared(member => member.labs.map(({handIns: _history, ...lab}) => lab));
  // A member without a grade has no marks to compare, so any mark may be personal.
  const adjustments = hasOutsider ? [] : shared(member => member.adjustments);
  const columns = hasOutsider ? [] : shared(member => member.columns);
  const comments = shared(listShownComments)
    .filter(({mistake}) => !hasOutsider || mistake !== undefined);
  return {
    schema, kit, policy, sandbox, ...nameGroup(group), labs, adjustments, columns,
    comments: [...comments, ...describeUnplacedItems(adjustments, comments)],
    refusals: shared(member => member.refusals),
    ...describeSharedFiles(members, labs),
    points: 0, pointsMost: 0, total: 0, typePenalty: 0, late: [],
  };
}

/** Lists the members whose own page tells more than the shared part and its sum. */
export function listWithPersonalPart(group: GroupUpload): readonly Grade[] {
  const shared = findSharedPart(group);
  return group.members.filter(member =>
    PERSONAL_FIELDS.some(field => member[field] !== undefined) ||
    SHAREABLE_LISTS.some(list => (member[list] ?? []).length > shared[list]!.length) ||
    member.late.length > 0 || member.typePenalty > 0 ||
    intersect([listShownComments(member), shared.comments!]).length <
      listShownComments(member).length);
}

/** Staff must send a member's page again when this changes. A new version of the kit leaves it. */
export function describeResults(member: Grade): unknown {
  const {labs, adjustments, columns, late, total} = member;
  return [
    labs.map(({lab, checksum, points}) => [lab, checksum, points]),
    adjustments, columns, late, total, listShownComments(member),
    PERSONAL_FIELDS.map(field => member[field]),
  ];
}

function nameGroup(
  {name, members}: GroupUpload,
): Pick<Grade, 'submission' | 'student' | 'students'> {
  const students = members.flatMap(studentsOf);
  return {submission: name, students, ...definedFields({student: students[0]})};
}

/** The order in which staff gave their marks makes no difference. */
function describePage(grade: Grade): unknown {
  const {
    submission: _name, student: _first, students: _all, maybeAlso: _others, times: _times,
    accounts: _accounts, ...page
  } = grade;
  const sorted = (items: readonly object[] = []): readonly string[] =>
    items.map(item => JSON.stringify(item)).sort();
  const comments = sorted(listShownComments(grade));
  return {...page, comments, adjustments: sorted(grade.adjustments)};
}

function listShownComments({comments = []}: Grade): readonly StaffComment[] {
  return comments
    .map(comment => ({...comment, text: withoutConfirmations(comment.text)}))
    .filter(({text}) => text !== '');
}

/** Members may have the same item of the rubric on different lines. */
function describeUnplacedItems(
  adjustments: readonly LabAdjustment[], comments: readonly StaffComment[],
): readonly StaffComment[] {
  return adjustments
    .filter(({isRubric}) => isRubric)
    .map(({lab, reason, points}) => ({lab, text: reason, points}))
    .filter(item => !comments.some(({lab, text, points}) =>
      lab === item.lab && text === item.text && points === item.points));
}

/** A grade describes the files of its newest submission, which may be one member's own. */
function describeSharedFiles(
  members: readonly Grade[], labs: Grade['labs'],
): Pick<Grade, 'digest' | 'files' | 'passedOver' | 'typeErrors' | 'slips'> {
  const [first, ...others] = members.map(({digest, files, passedOver, typeErrors, slips}) =>
    ({digest, files, passedOver, typeErrors, slips}));
  const isShared = labs.some(lab => isOfNewest(members[0]!, lab)) &&
    others.every(other => isDeepStrictEqual(other, first));
  return isShared ? first! : {digest: '', files: [], passedOver: [], typeErrors: [], slips: []};
}

/** An item is in the result as often as it is in the list that has it least. */
function intersect<Item>([first = [], ...others]: readonly (readonly Item[])[]): readonly Item[] {
  let common = first;
  for (const other of others) {
    const unmatched = [...other];
    common = common.filter(item => {
      const position = unmatched.findIndex(candidate => isDeepStrictEqual(candidate, item));
      if (position >= 0) unmatched.splice(position, 1);
      return position >= 0;
    });
  }
  return common;
}
