/**
 * Finds logs that share their entries, as they do if the array is at the top of the file.
 *
 * Promises: logs are called shared only if using one has changed another's answer. An answer that
 * is wrong in every new log is left to the other checks.
 * Read next: log-script.ts, which checks a new log before each script.
 */
import type {Json} from '#raft';
import type {Answer, Operation} from '../../harness/guests/scripted/script';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {LabFailure} from '../../harness/world/lab-failure';
import type {FailureParts} from '../../harness/world/lab-failure';
import {OPENING, pasted, printCode} from './log-code';
import type {StepCode} from './log-code';
import {codeOf, isSame} from './log-notation';
import {shownAnswer} from './log-verdicts';

/** A log may share only its array or only its count, so both are asked for. */
const QUESTIONS = [
  {code: 'lastIndex', whenEmpty: 0, operation: {get: 'lastIndex'}},
  {code: 'entriesFrom(1)', whenEmpty: [], operation: {call: 'entriesFrom', arguments: [1]}},
] as const;

/** These operations use a spare log, so that the script's own log gets only the script's calls. */
export const NEW_LOG_CHECK: readonly Operation[] =
  [{construct: 'RaftLog', as: 'spare'}, ...ask('spare')];

interface EarlierScript {
  /** The answers of the new log before that script. */
  readonly answers: readonly Answer[];
  readonly steps: readonly StepCode[];
}

/** The last script of each box that passed the check. */
const earlierScripts = new WeakMap<ScriptedObject, EarlierScript>();

/**
 * Fails if a new log was empty before the last script in this box, and now is not.
 *
 * @param answers the answers to NEW_LOG_CHECK.
 * @param steps the script that follows the check.
 * @throws LabFailure
 */
export function judgeNewLog(
  object: ScriptedObject, [, ...answers]: readonly Answer[], steps: readonly StepCode[],
): void {
  const earlier = earlierScripts.get(object);
  for (const [n, {code, whenEmpty}] of QUESTIONS.entries()) {
    const answer = answers[n]!;
    if (earlier === undefined || !hasValue(earlier.answers[n]!, whenEmpty)) continue;
    if (!('value' in answer) || hasValue(answer, whenEmpty)) continue;
    throw sharedEntries({
      form: 'new log',
      claim: 'A new RaftLog is not empty after an earlier log got entries — two logs must not ' +
        'share their entries.',
      facts: [
        {who: 'the test', what: 'added entries to one log, and then made another'},
        {who: 'the new log', what: `${code} is ${shownAnswer(answer)}`},
        {who: 'expected', what: codeOf(whenEmpty)},
      ],
      compared: {actual: answer.value, expected: whenEmpty},
      code: pasted(earlier.steps,
        ['const other = new RaftLog();', ...printCode(`other.${code}`, whenEmpty)]),
    });
  }
  earlierScripts.set(object, {answers, steps});
}

/**
 * Makes a second log while the first is in use. A constructor that empties a shared array passes
 * every check of a new log. Call this after a script has shown that reading changes nothing.
 *
 * @throws LabFailure
 */
export async function expectSideBySide(object: ScriptedObject): Promise<void> {
  const entry = {term: 1, command: 'x'};
  const before = (await object.run([
    {construct: 'RaftLog', as: 'log'}, {call: 'append', on: 'log', arguments: [entry]},
    ...ask('log'),
  ])).slice(2);
  const [, ...after] = await object.run([{construct: 'RaftLog', as: 'other'}, ...ask('log')]);
  for (const [n, {code}] of QUESTIONS.entries()) {
    const [first, second] = [before[n]!, after[n]!];
    if (!('value' in first) || hasValue(second, first.value)) continue;
    throw sharedEntries({
      form: 'earlier log',
      claim: 'A RaftLog changed when a second log was made — two logs must not share their ' +
        'entries.',
      facts: [
        {who: 'before', what: `${code} was ${shownAnswer(first)}`},
        {who: 'after', what: `${code} is ${shownAnswer(second)}`},
      ],
      code: [
        ...OPENING, `log.append(${codeOf(entry)});`, 'const other = new RaftLog();',
        ...printCode(`log.${code}`, first.value),
      ],
    });
  }
}

function ask(log: string): readonly Operation[] {
  return QUESTIONS.map(({operation}) => ({...operation, on: log}));
}

function hasValue(answer: Answer, value: Json): boolean {
  return 'value' in answer && isSame(answer.value, value);
}

function sharedEntries(parts: Omit<FailureParts, 'kind' | 'rule'>): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'logs-share-nothing', ...parts, namesItsMistake: true,
    why: {
      source: 'Figure 2, "State"',
      text: 'Each server has a log of its own. Entries get from one log to another only in ' +
        'messages.',
    },
    hint: 'Do you keep entries or a count at the top of the file, or in a static field? Each log ' +
      'needs fields of its own.',
  });
}
