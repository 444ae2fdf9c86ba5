/**
 * `flotilla status`, and `flotilla` alone: shows where a student is, and runs no test.
 * `--way` changes between the short way and the full order.
 *
 * Read next: feedback/progress/progress-lines.ts.
 */
import {overviewLines} from '../feedback/progress/progress-lines';
import {chosenWayLines} from '../feedback/progress/way-lines';
import {tidy} from '../feedback/report/look';
import {output} from '../feedback/report/output';
import {ProgressStore, isKitSolution} from '../runner/progress-store';
import {isCourseCopy} from '../scenario/course/course';
import {findSubject} from '../scenario/subject';
import {subjectOptions} from '../scenario/token';
import {WrongUse} from '../system/wrong-use';
import {leave, print} from './leave';
import {manualPage} from './manual-page';

const IN_KIT = [
  'This is the whole kit, with the solutions. Students work in a copy of it.', '',
  'To do the labs:   npx flotilla learn ../my-raft',
  `To teach them:    read ${manualPage('first-term.md')}`,
  'To see progress:  npx flotilla status --subject skeleton',
  'All commands:     npx flotilla help --all',
];

const ON_REFERENCE = [
  'These runs tested the kit\'s own solution, in reference/. To see your progress:',
  '  npx flotilla status --subject skeleton',
];

interface StatusOptions {
  readonly subject?: string;
  readonly plain?: boolean;
  readonly way?: string;
}

export async function statusCommand(options: StatusOptions): Promise<void> {
  const look = output.look(options);
  const subject = findSubject(options.subject);
  const store = new ProgressStore(subject).load();
  if (options.way !== undefined) chooseWay(store, options.way);
  if (options.subject === undefined && isKitSolution(subject)) {
    print(...IN_KIT);
    return leave(0);
  }
  const standings = store.standings();
  if (isKitSolution(subject)) {
    print(...overviewLines(standings, look), '', ...ON_REFERENCE);
    return leave(0);
  }
  const broken = store.brokenLines(standings, look);
  const setting = {way: store.way, subjectOptions: subjectOptions(subject.named, undefined)};
  print(
    ...broken.length > 0 ? [...broken, ''] : [],
    ...overviewLines(standings, look, {next: store.next(standings), way: store.way}), '',
    ...[...store.warnings].map(warning => tidy(warning, look)),
    ...store.canTakeShortWay() ? chosenWayLines(standings, setting) : [],
    'npx flotilla help --all lists all commands.', '',
    ...store.buildLines(store.next(standings)).map(line => tidy(line, look)),
    ...store.closingLines(standings, look),
  );
  return leave(0);
}

/** @throws WrongUse */
function chooseWay(store: ProgressStore, way: string): void {
  if (way !== 'short' && way !== 'full') {
    throw new WrongUse(`--way takes short or full, not "${way}"`);
  }
  if (store.canTakeShortWay()) {
    if (store.saveWay(way)) return;
    const advice = output.adviseOnAccess?.()?.join('\n');
    const refusal = new WrongUse('your choice could not be saved in build/progress/');
    throw advice === undefined ? refusal : Object.assign(refusal, {advice});
  }
  if (way === 'full') return;
  if (isCourseCopy()) throw new WrongUse('a course grades whole labs, so it keeps the full order');
  throw new WrongUse('the short way needs a learner\'s copy: npx flotilla learn ../my-raft');
}
