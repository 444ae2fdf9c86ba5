/**
 * Makes a course of today look like one that an older kit has recorded, in a clone without reports.
 */
import fs from 'node:fs';
import {writeJournal} from '../../../../harness/gradebook/journal/compact';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import {readLines} from '../../../../harness/gradebook/journal/journal-lines';
import type {TrialCourse} from './trial-course';

export function storeWithFormerRules(trial: TrialCourse, formerRules: number): void {
  const journal = trial.at('course/results/journal.jsonl');
  const lines: JournalLine[] = [];
  readLines(journal, line => lines.push(line.kind === 'run' ? {...line, formerRules} : line));
  writeJournal(journal, lines);
  fs.rmSync(trial.at('course/results/grades.csv'), {force: true});
}
