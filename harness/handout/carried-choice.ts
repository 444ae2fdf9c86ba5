/**
 * The choice for a release: the instructor's options, on top of those of the last release.
 *
 * Promises: a lab, an unlocked lab or the hunts are never taken back once students have them.
 * In a class's copy, a lab gets its hunts only from --hunts on this command.
 * Read next: choice.ts; next-release.ts.
 */
import {isPackedFile} from '../tutor/hunt/hunted';
import {readKitFile} from '../parts/kit-files';
import type {Course} from '../scenario/course/course';
import type {ScoringRules} from '../scenario/course/default-rules';
import {folderOf, isSearched} from '../scenario/labs';
import type {Lab} from '../scenario/labs';
import {ASSISTANT_FILE} from './pages/assistant-page';
import {ASSISTANTS, choose, filesOf, isUnlocked, unlockedNames} from './choice';
import type {Assistant, Choice, Comments, Guidance} from './choice';
import {commentedParts} from './full-comments';
import {findReleasedRules, readCopyRecord} from './releases';
import type {CopyRecord, LastRelease} from './releases';

/** An option that is undefined stays as it was, or has its default in a first release. */
export interface AskedChoice {
  readonly labs: string | undefined;
  readonly unlock: readonly string[];
  readonly comments: Comments | undefined;
  readonly guidance?: Guidance | undefined;
  readonly assistant: Assistant | undefined;
  readonly answers?: boolean | undefined;
  readonly hunts: boolean;
  readonly courseFor: ((labs: readonly Lab[]) => Course) | undefined;
  readonly rules?: ScoringRules | undefined;
}

/** @throws UnknownLab */
export function carriedChoice(
  asked: AskedChoice, last?: Pick<LastRelease, 'files' | 'labs'>,
): Choice {
  const before = last === undefined ? undefined : choiceBehind(last);
  const labs = last === undefined ? asked.labs
    : [...last.labs, ...asked.labs === undefined ? [] : [asked.labs]].join(',');
  const unlock = [...before === undefined ? [] : unlockedNames(before), ...asked.unlock];
  const chosen = choose(labs, unlock, asked.comments ?? before?.comments);
  const course = asked.courseFor?.(chosen.labs) ?? before?.course;
  const isSelfStudy = before?.isSelfStudy === true && course === undefined;
  const hunted = before?.withHunts ?? [];
  const withHunts = isSelfStudy && (asked.hunts || hunted.length > 0)
    ? chosen.labs : [...hunted, ...listAskedHunts(asked, chosen)];
  return {
    ...chosen, assistant: asked.assistant ?? before?.assistant ?? chosen.assistant,
    guidance: asked.guidance ?? before?.guidance ?? chosen.guidance,
    hasAnswers: asked.answers ?? before?.hasAnswers,
    rules: asked.rules ?? before?.rules,
    isSelfStudy,
    beginsOnShortWay: before?.beginsOnShortWay === true && course === undefined,
    withHunts, ...course === undefined ? {} : {course},
  };
}

/** Lists the labs that this very command names. @throws UnknownLab */
export function listNamedLabs({labs}: AskedChoice): readonly Lab[] {
  return labs === undefined ? [] : choose(labs).labs;
}

/** A hunt contains the solutions of the labs before it, so their hunts give nothing more away. */
function listAskedHunts(asked: AskedChoice, {labs}: Choice): readonly Lab[] {
  if (!asked.hunts) return [];
  const lastNamed = listNamedLabs(asked).findLast(isSearched)?.number ?? Infinity;
  return labs.filter(({number}) => number <= lastNamed);
}

/** Copies of earlier kits did not record their options, so their files have to show them. */
export function choiceBehind({files, labs}: Pick<LastRelease, 'files' | 'labs'>): Choice {
  const textOf = (file: string): string => files.get(file)?.toString('utf8') ?? '';
  const record = readCopyRecord(textOf('package.json'));
  const {handout} = record;
  const course = findCourse(record);
  const finished = [...textOf('README.md').matchAll(/`skeleton\/(\S+)` \(lab \d+\) is finished/g)]
    .map(([, file = '']) => file);
  const chosen = choose(labs.join(','), handout?.unlock ?? finished);
  const isFull = handout === undefined
    ? filesOf(chosen.labs).some(({file}) =>
      !isUnlocked(chosen, file) && hasFullComments(file, textOf(`skeleton/${file}`)))
    : handout.comments === 'full';
  const page = textOf(ASSISTANT_FILE);
  const packed = [...files.keys()].filter(isPackedFile);
  return {
    ...chosen, comments: isFull ? 'full' : 'brief',
    guidance: handout?.guidance === 'less' ? 'less' : 'full',
    hasAnswers: handout?.answers,
    rules: findReleasedRules(record),
    isSelfStudy: handout?.selfStudy === true,
    beginsOnShortWay: handout?.way === 'short',
    assistant: ASSISTANTS.find(one => one === handout?.assistant) ??
      (page === '' ? 'none' : page.includes('be a tutor') ? 'tutor' : 'free'),
    withHunts: chosen.labs.filter(lab => packed.some(file => file.includes(`/${folderOf(lab)}.`))),
    ...course === undefined ? {} : {course},
  };
}

/** Scoring that comes from the kit, as a learner's does, makes no course. */
function findCourse({course = {}, handout}: CopyRecord): Course | undefined {
  const ofPolicy = Object.entries(course).filter(([, lab]) => lab.isWithoutPolicy !== true);
  if (handout?.selfStudy === true || ofPolicy.length === 0) return undefined;
  return Object.fromEntries(ofPolicy);
}

/** Whether a file has a comment that only the reference has today. */
function hasFullComments(file: string, text: string): boolean {
  const [reference, skeleton] = ['reference', 'skeleton'].map(at => readKitFile(`${at}/${file}`));
  return commentedParts(text).some(({comment}) => {
    const words = comment === undefined ? '' : text.slice(comment.start, comment.end);
    return reference!.includes(words) && !skeleton!.includes(words);
  });
}
