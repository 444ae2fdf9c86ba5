/**
 * `flotilla status`, and `flotilla` alone: shows where a student is, and runs no test.
 *
 * Read next: progress/progress-lines.ts.
 */
import {overviewLines} from '../progress/progress-lines';
import {tidy} from '../report/look';
import {output} from '../report/output';
import {ProgressStore} from '../runner/progress-store';
import {defaultSubjectName, findSubject} from '../scenario/subject';
import {leave, print} from './leave';
import {manualPage} from './manual-page';

const IN_KIT = [
  'This is the whole kit, with the solutions. Students work in a copy of it.', '',
  'To do the labs:   npx flotilla learn ../my-raft',
  `To teach them:    read ${manualPage('first-term.md')}`,
  'To see progress:  npx flotilla status --subject skeleton',
  'All commands:     npx flotilla --help',
];

export async function statusCommand(options: {subject?: string; plain?: boolean}): Promise<void> {
  let lines = IN_KIT;
  if (options.subject !== undefined || defaultSubjectName() !== 'reference') {
    const look = output.look(options);
    const store = new ProgressStore(findSubject(options.subject)).load();
    const standings = store.standings();
    const next = store.next(standings);
    const broken = store.brokenLines(standings, look);
    lines = [
      ...broken.length > 0 ? [...broken, ''] : [],
      ...overviewLines(standings, look, next), '',
      ...[...store.warnings].map(warning => tidy(warning, look)),
      'npx flotilla --help lists all commands.', '',
      ...store.closingLines(standings, look),
    ];
  }
  print(...lines);
  await leave(0);
}
