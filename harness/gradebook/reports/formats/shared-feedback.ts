/**
 * The feedback for a group whose members have a grade each, but get one file from their platform.
 *
 * Promises: a shared part has only the upload's labs, and nothing that is one member's own. It is
 * built from named fields, so a new field of a grade stays out.
 * Read next: assignment-part.ts; formats/feedback-zip.ts; lab-downloads.ts, which finds the groups.
 */
import {isDeepStrictEqual} from 'node:util';
import {definedFields} from '../../../host/json';
import {listExcusedExtras} from '../../../grade/model/cells';
import type {ColumnGrade} from '../../../grade/model/extras';
import {studentsOf} from '../../../grade/model/grade';
import type {Grade, LabAdjustment, StaffComment} from '../../../grade/model/grade';
import {describePassedOver} from '../../../grade/model/lab-account';
import {withoutConfirmations} from '../../points/confirmations';
import {NO_FILES, NO_SUMS, pickFileFacts} from '../assignment-part';
import type {AssignmentPart, FileFacts} from '../assignment-part';
import type {GroupUpload} from './report-maker';
import {isOfNewest} from '../html/student/lab-tab';

type OfLab = {readonly lab?: number};

const SHAREABLE_LISTS = ['late', 'adjustments', 'columns', 'refusals'] as const;

/** The facts about files are right only if each member's grade is her own part. */
export function findSharedPart(group: GroupUpload): AssignmentPart {
  const {name, members, commonLabs, hasOutsider} = group;
  const {schema, kit, policy, sandbox} = members[0]!;
  const shared = <Item extends OfLab>(
    list: (member: Grade) => readonly Item[] | undefined,
  ): readonly Item[] => intersect(members.map(member => list(member) ?? []))
    .filter(({lab}) => lab !== undefined && commonLabs.includes(lab));
  const labs = commonLabs.flatMap(lab => findSharedResult(group, lab));
  const late = hasOutsider ? [] : shared(member => member.late);
  const isBeforeLateness = members.some(member =>
    member.awaitingTime?.some(lab => commonLabs.includes(lab)) === true ||
    member.late.filter(({lab}) => commonLabs.includes(lab)).length > late.length);
  const students = members.flatMap(studentsOf);
  // A member without a grade has no marks to compare, so any mark may be personal.
  const adjustments = hasOutsider ? [] : shared(member => member.adjustments);
  const columns = hasOutsider ? [] : shared(listMarks).filter(({name: column}) =>
    members.some(member => member.columns?.some(own => own.name === column)));
  const comments = shared(listShownComments)
    .filter(({mistake}) => !hasOutsider || mistake !== undefined);
  return {
    schema, kit, policy, sandbox, labs, late, isBeforeLateness, adjustments, columns,
    assignedLabs: group.labs, isShared: true,
    submission: name, students, ...definedFields({student: students[0]}),
    comments: [...comments, ...describeUnplacedItems(adjustments, comments)],
    refusals: shared(member => member.refusals),
    fileOrigins: describePassedOver(shared(listPassedOver)),
    ...describeSharedFiles(members, labs),
    ...NO_SUMS,
  };
}

/** An excused member's mark does not count, but it still shows that the group shares the mark. */
function listMarks(member: Grade): readonly ColumnGrade[] {
  const ignored = listExcusedExtras(member).flatMap(({ignoredMark}) => ignoredMark ?? []);
  return [...member.columns ?? [], ...ignored];
}

/** An excused member has no result. The page must not give that away, so it has the others'. */
function findSharedResult({members}: GroupUpload, lab: number): Grade['labs'] {
  const results = members
    .filter(({excused = []}) => !excused.includes(lab))
    .map(({labs}) => labs.filter(own => own.lab === lab).map(({handIns: _all, ...own}) => own));
  return intersect(results);
}

/** Lists the members of whom the group's page lacks an override, or facts about its labs. */
export function listPersonalParts(
  group: GroupUpload,
): readonly {readonly member: Grade; readonly facts: readonly unknown[]}[] {
  const shared = findSharedPart(group);
  return group.members.flatMap(member => {
    const {labs, excused = [], override = []} = member;
    const unshared = [
      ...labs.filter(({lab}) => shared.labs.every(own => own.lab !== lab))
        .map(({lab, checksum, points}) => ({lab, checksum, points})),
      ...excused.map(lab => ({lab})),
      ...listExcusedExtras(member).flatMap(({key, lab}) =>
        (lab === undefined || excused.includes(lab) ? [] : {lab, key})),
      // A refusal's reason is the kit's sentence, and no fact.
      ...SHAREABLE_LISTS.flatMap(list => subtract<OfLab>(member[list], shared[list])
        .map(entry => (list === 'refusals' ? {...entry, reason: undefined} : entry))),
      ...subtract(listShownComments(member), shared.comments),
    ];
    const facts = [unshared.filter(({lab = 0}) => group.labs.includes(lab)), override].flat();
    return facts.length === 0 ? [] : {member, facts};
  });
}

function listPassedOver({accounts = []}: Grade): readonly {lab: number; hasPassedOver: true}[] {
  return accounts.flatMap(({lab, hasPassedOver}) => (hasPassedOver ? {lab, hasPassedOver} : []));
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

/** A member's part may describe files that are her own. */
function describeSharedFiles(members: readonly Grade[], labs: Grade['labs']): FileFacts {
  const [first, ...others] = members.map(pickFileFacts);
  const isShared = labs.some(lab => isOfNewest(members[0]!, lab)) &&
    others.every(other => isDeepStrictEqual(other, first));
  return isShared ? first! : NO_FILES;
}

/** An item is in the result as often as it is in the list that has it least. */
function intersect<Item>([first = [], ...others]: readonly (readonly Item[])[]): readonly Item[] {
  return others.reduce((common, other) => subtract(common, subtract(common, other)), first);
}

/** Each of the taken items removes one that is equal to it. */
function subtract<Item>(items: readonly Item[] = [], taken: readonly Item[] = []): readonly Item[] {
  return taken.reduce((rest, item) => {
    const position = rest.findLastIndex(candidate => isDeepStrictEqual(candidate, item));
    return position < 0 ? rest : rest.toSpliced(position, 1);
  }, items);
}
