/** Reads what saves on a marking page have left, and lets markers save apart. */
import {expect} from 'chai';
import fs from 'node:fs';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import type {Conflict, EditAnswer} from '../../../../../harness/gradebook/marking/edits/protocol';
import {fullStatus} from '../../trials/status-text';
import type {TrialCourse} from '../../trials/trial-course';
import type {TrialPage} from '../../trials/trial-page';
import {gradeOfStudent} from '../../trials/trial-sheet';

export const VAGUE = {value: 'Vague name', points: '-1'};

export function expectConflict(answer: EditAnswer, cause: string, theirs: string): Conflict {
  expect(answer, JSON.stringify(answer)).to.include({outcome: 'conflict', cause});
  expect((answer as Conflict).theirs.value).to.equal(theirs);
  return answer as Conflict;
}

/** The arguments give the course and the page of the running test. */
export function savedMarks(trial: () => TrialCourse, page: () => TrialPage) {
  const journal = (): string => trial().read('results/journal.jsonl');
  const status = (): string => fullStatus(trial().open());
  const comments = (id: string): readonly string[] => (gradeOfStudent(trial(), id).comments ?? [])
    .map(({text, place, writtenOn}) => [place?.line, text, writtenOn].filter(Boolean).join('|'));
  const unmarked = (): readonly string[] => page().describe().students
    .filter(({isUnmarked}) => isUnmarked).map(({label}) => label.split(' ')[0]!);
  /** Each marker starts from the same journal, and their new lines are united as git does. */
  const markApart = (...markers: readonly (() => unknown)[]): void => {
    const [file, shared] = [journalFile(trial().open().resultsFolder), journal()];
    const added = markers.map(mark => {
      fs.writeFileSync(file, shared);
      mark();
      return journal().slice(shared.length);
    });
    fs.writeFileSync(file, shared + added.join(''));
  };
  return {journal, status, comments, unmarked, markApart};
}
