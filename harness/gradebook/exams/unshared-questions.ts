/**
 * Questions for an exam, in which no two students are asked the same.
 *
 * Small labs have few situations, so sheets that are drawn independently repeat each other. Such a
 * sheet is drawn again without the questions of all others.
 * Promises: the result does not depend on which submission is done first.
 * Read next: ask-class.ts; exam.ts.
 */
import {pictureOf} from '../../tutor/quiz/picture';
import type {Question} from '../../tutor/quiz/question';
import type {Submission} from '../../grade/intake/submission';
import type {AskedAbout} from '../model/asked-about';
import {askClass} from './ask-class';
import type {ClassToAsk} from './ask-class';

export interface UnsharedQuestions {
  /** In the order of the submissions. */
  readonly asked: readonly AskedAbout[];
  /** Pairs of submissions with a common question, because their code leaves no other to ask. */
  readonly sharing: readonly (readonly [string, string])[];
}

export interface ExamToAsk extends ClassToAsk {
  /** Sheets that already exist. They keep their questions. */
  readonly kept?: readonly AskedAbout[];
}

export async function askEachAnother(
  submissions: readonly Submission[], {kept = [], ...options}: ExamToAsk, ask = askClass,
): Promise<UnsharedQuestions> {
  const asked = [...await ask(submissions, options)];
  const owners = new Map<string, readonly string[]>();
  const ownersIn = ({questions}: AskedAbout): readonly string[] =>
    [...new Set(questions.flatMap(question => owners.get(situationIn(question)) ?? []))];
  const claim = ({submission, questions}: AskedAbout): void => {
    for (const situation of questions.map(situationIn)) {
      owners.set(situation, [...owners.get(situation) ?? [], submission]);
    }
  };
  for (const sheet of kept) claim(sheet);
  const repeating: number[] = [];
  for (const [place, sheet] of asked.entries()) {
    if (ownersIn(sheet).length > 0) repeating.push(place);
    else claim(sheet);
  }
  const sharing: (readonly [string, string])[] = [];
  await ask(repeating.map(place => submissions[place]!), {
    // Each sheet has to know the questions of the one before.
    ...options, jobs: 1, isTaken: question => owners.has(situationIn(question)),
    onAsked: again => {
      const place = repeating.shift()!;
      if (again.questions.length >= asked[place]!.questions.length) asked[place] = again;
      sharing.push(...ownersIn(asked[place]!).map(other => [other, again.submission] as const));
      claim(asked[place]!);
    },
  });
  return {asked, sharing};
}

/** Neither the order of the choices nor the number of a line makes another question. */
export function situationIn(question: Question): string {
  const {asks, about} = question;
  return [asks.replace(about?.place ?? '', ''), about?.code, pictureOf(question)].join('\n');
}
