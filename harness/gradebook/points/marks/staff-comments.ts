/**
 * The comments of a grade: the student's own, and those on the mistakes that the student has made.
 *
 * Promises: a comment has a place only while the file that counts is the one that its author saw.
 * The result is for staff. reports/feedback.ts removes what a student may not see.
 * Read next: staff-entries.ts, which has the texts; marking/comment-anchors.ts.
 */
import crypto from 'node:crypto';
import {definedFields} from '../../../host/json';
import type {GradedTexts} from '../../../runner/submission/checksum';
import type {Content, Place} from '../../journal/edits';
import {keptFolderBeside, readKeptFiles} from '../../journal/kept-files';
import type {Grade, LabGrade, StaffComment} from '../../../grade/model/grade';
import type {Person} from '../../people/register';
import type {Standing} from '../../people/standings';
import type {Entry} from './entries';
import {describeReplacedSubmission} from './marked-submission';
import type {StudentWork} from './marked-submission';
import {findAnswered, findMistakes} from '../own-mistakes';
import type {StaffEntries} from './staff-entries';
import {listComments} from './staff-text';
import {withoutEscapes} from './typed-text';

const MAY_NOT_APPLY = '(This comment may not apply to you. Your code breaks the same rule, but a ' +
  'bug in an earlier lab hides the details.)';

interface OwnText extends Content {
  readonly lab: number;
  readonly checksum: string | undefined;
}

export function digestOfFile(bytes: Buffer): string {
  return crypto.hash('sha256', bytes).slice(0, 12);
}

/** @param checksum that of the submission that counts. @param readDigest reads from that one. */
export function isInPlace(
  place: Place, checksum: string | undefined,
  readDigest: (checksum: string) => string | undefined,
): boolean {
  if (checksum === undefined || checksum === '') return false;
  return checksum === place.checksum || readDigest(checksum) === place.fileDigest;
}

export class StaffComments {
  private readonly onMistakes: readonly StaffComment[];
  private readonly digestsByChecksum = new Map<string, ReadonlyMap<string, string>>();

  /** @param resultsFolder leads to the kept files, which only a new submission makes necessary. */
  constructor(
    private readonly entries: StaffEntries, private readonly resultsFolder: string | undefined,
  ) {
    this.onMistakes = entries.subjects
      .filter(subject => typeof subject === 'string')
      .flatMap(mistake => entries.standing(mistake)
        .filter(({kind}) => kind === 'comment')
        .map(({lab, text}) => ({lab, text, mistake})));
  }

  forStudent(
    {person, handIns}: Standing, {labs, adjustments = []}: Pick<Grade, 'labs' | 'adjustments'>,
  ): readonly StaffComment[] {
    // Points do not count in an excused lab, so they are not shown there.
    const own = this.ownTexts(person).map(text =>
      (adjustments.some(({lab}) => lab === text.lab) ? text : {...text, points: undefined}));
    const comments = [
      ...own.map(text => this.placeComment(text, {handIns, labs})),
      ...labs.flatMap(lab => answerMistakes(lab, this.onMistakes)),
    ];
    // Two marks may read the same, and both count.
    const distinct = new Map(comments.map(comment =>
      [comment.points === undefined ? JSON.stringify(comment) : comment, comment]));
    return [...distinct.values()].sort((a, b) => a.lab - b.lab);
  }

  private ownTexts(person: Person): readonly OwnText[] {
    const standing = this.entries.standing(person);
    const counting = this.entries.countingUses(person);
    const comments = standing
      .filter(entry => !entry.item || standing.find(use => isSameUse(use, entry)) === entry)
      .filter(entry => entry.kind === 'comment' || entry.place || counting.includes(entry))
      .map(entry => ({
        lab: entry.lab,
        text: entry.kind === 'use' ? entry.text : withoutEscapes(entry.text),
        points: counting.includes(entry) && entry.points !== 0 ? entry.points : undefined,
        place: entry.place,
        checksum: entry.parts[0]!.basis?.checksum,
      }));
    // The reason of an adjustment without points is a comment.
    const reasons = standing.flatMap(({parts}) => parts)
      .filter(({kind, points = 0}) => kind === 'adjustment' && points === 0)
      .flatMap(({lab, text, basis}) => listComments(text)
        .map(comment => ({lab, text: withoutEscapes(comment.text), checksum: basis?.checksum})));
    return [...comments, ...reasons].sort((a, b) => a.lab - b.lab);
  }

  private placeComment(own: OwnText, work: StudentWork): StaffComment {
    const {lab, text, points, place: given} = own;
    const counting = work.labs.find(graded => graded.lab === lab)?.checksum;
    const isPlaced = given !== undefined &&
      isInPlace(given, counting, checksum => this.readDigests(checksum).get(given.file));
    const place = isPlaced ? {file: given.file, line: given.line} : undefined;
    // A line number stays that of the old file, even if the comment was confirmed since.
    const {checksum} = given === undefined || isPlaced ? own : given;
    const writtenOn = describeReplacedSubmission({lab, ...definedFields({checksum})}, work);
    return {lab, text, ...definedFields({points, place, writtenOn})};
  }

  private readDigests(checksum: string): ReadonlyMap<string, string> {
    let digests = this.digestsByChecksum.get(checksum);
    if (digests === undefined) {
      const files = [...this.readFiles(checksum) ?? []];
      digests = new Map(files.map(([name, bytes]) => [name, digestOfFile(bytes)]));
      this.digestsByChecksum.set(checksum, digests);
    }
    return digests;
  }

  private readFiles(checksum: string): GradedTexts | undefined {
    if (this.resultsFolder === undefined) return undefined;
    return readKeptFiles(keptFolderBeside(this.resultsFolder), checksum);
  }
}

/** Two clones may have put one item on the same line. */
function isSameUse(one: Entry, other: Entry): boolean {
  const format = ({item, place}: Entry): string =>
    JSON.stringify([item, place?.file, place?.line, place?.fileDigest]);
  return format(one) === format(other);
}

/** Returns those comments on mistakes that the student gets for this lab. */
export function answerMistakes(
  graded: LabGrade, onMistakes: readonly StaffComment[],
): readonly StaffComment[] {
  const comments = onMistakes.filter(({lab}) => lab === graded.lab);
  if (comments.length === 0) return [];
  const mistakes = findMistakes(graded);
  return mistakes.flatMap(made => {
    const exact = comments.filter(({mistake}) => mistake === made.id);
    if (exact.length > 0) return exact;
    return comments.filter(comment => findAnswered(comment, mistakes) === made)
      .map(comment => ({...comment, text: `${comment.text}\n${MAY_NOT_APPLY}`}));
  });
}
