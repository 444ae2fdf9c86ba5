/**
 * Reads from a lab's page which code each step is about.
 *
 * Read next: page/steps/step-target.ts, which finds that code in the student's files.
 */
import {stepTextsIn} from '../../feedback/progress/units';
import type {Mention} from './site-data';

const FOLDS_AND_BLOCKS = /<details>.*?<\/details>|```.*?```/gs;
const FILE = /`skeleton\/([\w/.-]+\.ts)`/g;
/** A method may be named with its class. */
const NAME = /`(?:[A-Z]\w*\.)?(\w+)`/g;
/** An instruction names a file of the skeleton, or begins with 'Write' or 'Then write'. */
const INSTRUCTION = /`skeleton\/|^(Write|Then write) /;

/** Gives one mention for each paragraph that tells the student to write something. */
export function findMentionsByStep(page: string): Readonly<Record<number, readonly Mention[]>> {
  const mentionsByStep: Record<number, Mention[]> = {};
  let files: readonly string[] = [];
  for (const {number, text} of stepTextsIn(page)) {
    const paragraphs = text.replace(FOLDS_AND_BLOCKS, '').split(/\n\s*\n/);
    mentionsByStep[number] = [];
    for (const paragraph of paragraphs.filter(found => INSTRUCTION.test(found))) {
      const named = listMatches(paragraph, FILE);
      // A paragraph without a file goes on in the last one.
      if (named.length > 0) files = named;
      mentionsByStep[number].push({files, names: listMatches(paragraph, NAME)});
    }
  }
  return mentionsByStep;
}

function listMatches(text: string, pattern: RegExp): readonly string[] {
  return Array.from(text.matchAll(pattern), match => match[1]!);
}
