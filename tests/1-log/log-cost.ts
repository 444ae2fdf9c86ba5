/**
 * Finds logs whose questions take longer the longer the log is.
 *
 * All questions share the limit on the work of one step, which is counted
 * (host/limits/work-limit.ts). A log that copies its entries for each question needs several times
 * as much.
 * Read next: 05-long-logs.spec.ts.
 */
import type {LogEntry} from '#raft';
import type {Operation} from '../../harness/guests/scripted/script';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {LabFailure} from '../../harness/world/lab-failure';
import {jsonOf} from './log-notation';

/** Fills a log with entries and asks the questions. @throws LabFailure */
export async function expectQuick(
  object: ScriptedObject, entries: readonly LogEntry[], questions: readonly Operation[],
): Promise<void> {
  const filled: Operation[] = [
    {construct: 'RaftLog', as: 'log'},
    {call: 'appendEntries', on: 'log', arguments: [0, 0, {$json: jsonOf(entries)}]},
  ];
  try {
    await object.run([...filled, {shareLimit: true}, ...questions]);
  } catch (error) {
    if (!(error instanceof LabFailure) || error.parts.rule !== 'finishes-each-input') throw error;
    throw new LabFailure({
      kind: 'contract', rule: 'quick-answers-in-a-long-log',
      claim: `RaftLog is too slow for ${questions.length} calls on a log of ${entries.length} ` +
        'entries — lastIndex, lastTerm and termAt must be as quick in a long log as in a short ' +
        'one.',
      facts: [{who: 'they took', what: 'as long as copying the whole log thousands of times'}],
      why: {
        source: 'skeleton/log.ts, promise 4',
        text: 'A server reads its log several times per message, and the tests send hundreds of ' +
          'thousands of messages.',
      },
      hint: 'Which of them loops over all entries, or copies them?',
      stack: error.parts.stack ?? [],
    });
  }
}
