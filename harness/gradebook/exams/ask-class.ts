/**
 * Questions for all submissions of a class, several at a time, each in a sandbox of its own.
 *
 * Read next: ask-submission.ts; ../../grade/sandbox/kept-sandbox.ts.
 */
import {inlineLittle} from '../../host/inline-little';
import type {SandboxOptions} from '../../grade/engine/grade-submission';
import {KeptSandbox} from '../../grade/sandbox/kept-sandbox';
import {openSandbox} from '../grading/sandbox-tier';
import type {Submission} from '../../grade/intake/submission';
import type {AskedAbout} from '../model/asked-about';
import {questionsAbout} from './ask-submission';
import type {WantedQuestions} from './ask-submission';
import {MarkedClass} from './marked-class';

export interface ClassToAsk extends Omit<WantedQuestions, 'marked'> {
  /** Submissions at a time. */
  readonly jobs: number;
  readonly sandbox?: SandboxOptions;
  /** Told after each submission. */
  onAsked?(asked: AskedAbout): void;
}

/** Returns the questions in the order of the submissions. @throws NotSecure */
export async function askClass(
  submissions: readonly Submission[],
  {jobs, onAsked, sandbox: sandboxOptions = {require: true}, ...wanted}: ClassToAsk,
): Promise<readonly AskedAbout[]> {
  inlineLittle();
  const all: AskedAbout[] = [];
  const code = new MarkedClass(submissions);
  const waiting = [...submissions.entries()];
  await Promise.all(Array.from({length: Math.min(jobs, submissions.length)}, async (_, slot) => {
    const kept = new KeptSandbox(() => openSandbox(sandboxOptions, slot));
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      const [place, submission] = next;
      const asked = await kept.use(sandbox =>
        questionsAbout(submission, sandbox, {...wanted, marked: () => code.codeOf(place)}));
      all[place] = asked;
      onAsked?.(asked);
    }
    await kept.close();
  }));
  await code.close();
  return all;
}
