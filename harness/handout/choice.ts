/**
 * What an instructor hands out: which labs, which of them finished, and how much comments tell.
 *
 * `1-3`, `1,2,5` and `log,network` name labs; what is unlocked may be a part of one, too: `7a`.
 * Promises: an unknown or doubtful name is refused in one line that says what would be right.
 * Read next: copy-files.ts.
 */
import {scoreWithoutPolicy} from '../scenario/course/course';
import type {Course} from '../scenario/course/course';
import {withDefaultRules} from '../scenario/course/default-rules';
import type {ScoringRules} from '../scenario/course/default-rules';
import {
  allLabs, coreLabs, findLab, findGraded, isSearched, needsOf, UnknownLab, withNeeded,
} from '../scenario/labs';
import type {Lab, NamedLab} from '../scenario/labs';

export interface Choice {
  /** In order; never empty. */
  readonly labs: readonly Lab[];
  /** Finished labs, or parts of labs, for students who go on without theirs. */
  readonly unlocked: readonly NamedLab[];
  readonly comments: Comments;
  readonly guidance: Guidance;
  readonly assistant: Assistant;
  /** These labs come with their hunts, if they have any. A hunt runs builds of the reference. */
  readonly withHunts?: readonly Lab[];
  /** Whether the pages' Questions have their answers. Default: only for self-study. */
  readonly hasAnswers?: boolean | undefined;
  /** True for the copy of `learn`, whose pages speak of no course. */
  readonly isSelfStudy?: boolean;
  /** True if its learner begins on the short way. Copies of earlier kits have the full order. */
  readonly beginsOnShortWay?: boolean;
  /** Points and due dates, if the instructor named a policy. */
  readonly course?: Course;
  /** The cap and the step points, if a policy or an earlier release has decided them. */
  readonly rules?: ScoringRules | undefined;
  /** Files that students have already, and whose new text lies outside `skeleton/`. */
  readonly setApart?: readonly string[];
  /** A course's own pages and pictures, by their paths in the kit. They replace the kit's. */
  readonly ownPages?: ReadonlyMap<string, Buffer> | undefined;
  /** A course's own texts for this copy, by their names within the skeleton. */
  readonly ownSkeleton?: ReadonlyMap<string, string> | undefined;
}

/** Brief: the skeleton as it is. Full: its comments also say how each function is written. */
export type Comments = 'full' | 'brief';

/** With less, the pages have no folded rules, and test runs try no edits of a student's code. */
export type Guidance = 'full' | 'less';

export const ASSISTANTS = ['tutor', 'free', 'none'] as const;

/**
 * The part of coding assistants. A tutor explains and leaves the code to the student; free ones may
 * write it. With 'none' the copy says nothing about them.
 */
export type Assistant = (typeof ASSISTANTS)[number];

/** A file of the skeleton, and whose it is. */
export interface OwnedFile {
  readonly file: string;
  readonly lab: Lab;
}

export function decideRules({rules}: Choice): ScoringRules {
  return rules ?? withDefaultRules({});
}

/** Says how a copy counts points. A lab that no policy names has its own points and the rules. */
export function scoringOf(choice: Choice): Course {
  const rules = decideRules(choice);
  return Object.fromEntries(choice.labs.map(lab =>
    [lab.number, choice.course?.[lab.number] ?? scoreWithoutPolicy(lab, rules)]));
}

/** @throws UnknownLab */
export function choose(
  labs: string | undefined, unlocked: readonly string[] = [], comments: Comments = 'brief',
): Choice {
  const chosen = labs === undefined ? coreLabs() : labNamesIn(labs).map(named => {
    const {lab, part} = findGraded(named);
    if (part === undefined) return lab;
    throw new UnknownLab(`labs are handed out whole: say ${lab.number}, not ${named}`);
  });
  return {
    labs: allLabs().filter(lab => chosen.some(({number}) => number === lab.number)),
    unlocked: unlocked.flatMap(labNamesIn).map(findGraded),
    comments, guidance: 'full', assistant: 'tutor',
  };
}

/** '1-3,5' names labs 1, 2, 3 and 5. */
export function labNamesIn(text: string): readonly string[] {
  return text.split(',').map(word => word.trim()).flatMap(word => {
    const [, first, last] = /^(\d+)-(\d+)$/.exec(word) ?? [];
    if (first === undefined || last === undefined) return [word];
    const from = findLab(first).number;
    const to = findLab(last).number;
    if (from > to) throw new UnknownLab(`labs are named in order: ${to}-${from}, not ${word}`);
    return allLabs().map(({number}) => number).filter(number => number >= from && number <= to)
      .map(String);
  });
}

/** Labs whose mistakes students can hunt in this copy. */
export function huntedIn({labs, withHunts = []}: Choice): readonly Lab[] {
  return labs.filter(lab => isSearched(lab) && withHunts.includes(lab));
}

/** Labs that have hunts in the kit, but not in this copy. */
export function listUnhuntedLabs(choice: Choice): readonly Lab[] {
  return choice.labs.filter(lab => isSearched(lab) && !huntedIn(choice).includes(lab));
}

/** Names the unlocked labs and parts as `--unlock` takes them, each once. */
export function unlockedNames({unlocked}: Choice): readonly string[] {
  return [...new Set(unlocked.map(({lab, part}) => `${lab.number}${part?.letter ?? ''}`))].sort();
}

export function filesOf(labs: readonly Lab[]): readonly OwnedFile[] {
  return labs.flatMap(lab => lab.files.map(({file}) => ({file, lab})));
}

export function absentLabs({labs}: Choice): readonly Lab[] {
  return allLabs().filter(({number}) => !labs.some(lab => lab.number === number));
}

export function isUnlocked({unlocked}: Choice, file: string): boolean {
  return unlocked.some(({lab, part}) =>
    (part === undefined ? lab.files.some(one => one.file === file) : part.files.includes(file)));
}

/** Files of labs that are left out and not unlocked. Nothing imports a student's tests. */
export function absentFiles(choice: Choice): readonly OwnedFile[] {
  return filesOf(absentLabs(choice)).filter(({file}) =>
    !file.includes('/') && !isUnlocked(choice, file));
}

/** Absent files that a chosen lab needs or may use. */
export function neededFiles(choice: Choice): readonly OwnedFile[] {
  const numbers = new Set([
    ...withNeeded(choice.labs).map(({number}) => number),
    ...choice.labs.flatMap(({number}) => needsOf(number).mayUse ?? []),
  ]);
  return absentFiles(choice).filter(({lab}) => numbers.has(lab.number));
}
