/**
 * The failures of single calls: thrown, not refused, or answered wrongly.
 *
 * Read next: log-reading.ts, the failures of a whole log.
 */
import type {Json, LogEntry} from '#raft';
import type {Answer, ScriptValue, Thrown} from '../../harness/guests/scripted/script';
import {patternOf} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';
import type {Comparison, RuleId} from '../../harness/world/lab-failure';
import {codeOf, draw, positionOf} from './log-notation';

/** An argument as a person writes it in TypeScript. */
export function shown(value: ScriptValue): string {
  if (typeof value !== 'object' || value === null) return codeOf(value);
  if (isList(value)) return `[${value.map(shown).join(', ')}]`;
  if ('$special' in value) return String(value.$special);
  if ('$json' in value) return codeOf(value.$json as Json);
  return `{${Object.entries(value).map(([key, part]) => `${key}: ${shown(part)}`).join(', ')}}`;
}

/** Array.isArray does not know lists that cannot be changed. */
function isList(value: ScriptValue): value is readonly ScriptValue[] {
  return Array.isArray(value);
}

export function shownAnswer(answer: Answer): string {
  if ('value' in answer) return cut(codeOf(answer.value));
  if ('undefined' in answer) return 'undefined';
  if ('threw' in answer) return `${answer.threw.name}: ${answer.threw.message}`;
  if ('refused' in answer) return `a value that is not JSON: ${answer.refused}`;
  return Object.keys(answer).join();
}

export function unexpectedThrow(
  {name, message}: Thrown, call: string, stack: readonly string[],
): LabFailure {
  const claim = name === 'not an Error'
    ? `RaftLog threw ${cut(message)} in ${cut(call)} — it must throw an Error with a message.`
    : `RaftLog threw ${name} in ${cut(call)} — this call is valid, so it must not throw.`;
  return new LabFailure({
    kind: 'contract', rule: 'log-throws-nothing', form: patternOf(`${name} ${call}`), claim,
    stack,
    facts: name === 'not an Error' ? [] : [{who: 'the error', what: message}],
    why: {
      source: '§5.3',
      text: 'A server reads its log for every message. If the log throws instead of answering, ' +
        'the server stops.',
    },
  });
}

export function wrongValue({rule, form, claim, got, wanted, who, code}: {
  readonly rule?: RuleId; readonly form?: string; readonly claim: string;
  readonly got: Answer; readonly wanted: Json | undefined;
  readonly who: string; readonly code?: readonly string[];
}): LabFailure {
  return new LabFailure({
    kind: 'contract', rule, form, claim, ...(code === undefined ? {} : {code}),
    compared: compareAnswer(got, wanted),
    facts: [
      {who: cut(who, 40), what: shownAnswer(got)},
      {who: 'expected', what: wanted === undefined ? 'undefined' : cut(codeOf(wanted))},
    ],
    why: {
      source: 'Figure 2, "State"',
      text: 'Every rule of Raft reads the log through these methods, so one wrong value misleads ' +
        'them all.',
    },
  });
}

/** An AppendEntries that was answered with something else than it should. */
export function wrongAnswer({answer, before, prev, success}: {
  readonly answer: Answer; readonly before: readonly LogEntry[];
  readonly prev: string; readonly success: boolean;
}): LabFailure {
  const isBoolean = 'value' in answer && typeof answer.value === 'boolean';
  const {index, term} = positionOf(prev);
  const here = index > before.length ? 'no entry' : `an entry of term ${before[index - 1]?.term}`;
  const atPrev = index === 0 ? 'this means the start of the log, and always matches'
    : `the log has ${here} there`;
  const facts = [
    {who: 'the log', what: draw(before)},
    {who: 'prevLogIndex', what: `${index}: ${atPrev}`},
    {who: 'prevLogTerm', what: String(term)},
    {who: 'it returned', what: shownAnswer(answer)},
  ];
  const rule = success
    ? 'it must accept, because its entry at prevLogIndex matches'
    : here === 'no entry' ? 'it must refuse, because its log ends before prevLogIndex'
      : 'it must refuse, because its entry at prevLogIndex has a different term';
  const claim = isBoolean
    ? `RaftLog ${success ? 'refused' : 'accepted'} an AppendEntries with prev=${prev} — ${rule}.`
    : `RaftLog returned ${shownAnswer(answer)} for an AppendEntries — it must return true or ` +
      'false.';
  return new LabFailure({
    kind: 'contract', rule: 'consistency-check',
    compared: compareAnswer(answer, success),
    found: isBoolean ? success ? 'refused' : 'accepted' : patternOf(shownAnswer(answer)),
    form: here === 'no entry' ? here : 'an entry',
    claim, facts,
    why: {
      source: '§5.3; Figure 2, "AppendEntries RPC", step 2',
      text: 'If the entry at prevLogIndex matches the leader\'s, all earlier entries match too ' +
        '(Log Matching). That is true only if every log makes this check before it adds entries.',
    },
  });
}

/** A bad argument must cause an Error, whose class and message are the student's choice. */
export function badlyRefused(
  answer: Answer, call: string, argument: string,
): LabFailure | undefined {
  const source = 'skeleton/log.ts, "Bad arguments"';
  if (!('threw' in answer)) {
    const text = argument === 'term'
      ? 'An entry with a bad term stays in the log and is sent to other servers. Every later ' +
        'comparison of terms then goes wrong.'
      : 'Accepting a bad index hides a mistake elsewhere. An error reveals it at once.';
    return new LabFailure({
      kind: 'contract', rule: 'log-refuses-bad-arguments', why: {source, text},
      found: 'took a bad argument', form: argument,
      claim: `RaftLog accepted a bad argument — it must throw an error for this ${argument}.`,
      facts: [{who: 'the call', what: call}, {who: 'it returned', what: shownAnswer(answer)}],
    });
  }
  const {name, message} = answer.threw;
  if (name !== 'not an Error') return undefined;
  // Stored results have this rule's id, from the time when it also judged the message.
  return new LabFailure({
    kind: 'contract', rule: 'log-names-bad-arguments',
    why: {source, text: 'Only an Error records the line that threw it.'},
    found: 'no Error for a bad argument', form: argument,
    claim: 'RaftLog threw a value that is not an Error — write throw new Error(…), with any ' +
      'message.',
    facts: [{who: 'the call', what: call}, {who: 'it threw', what: message}],
  });
}

function cut(text: string, width = 60): string {
  return text.length <= width ? text : `${text.slice(0, width - 1)}…`;
}

/** An error or a refusal is no value, so it is compared with nothing. */
export function compareAnswer(answer: Answer, expected: unknown): Comparison | undefined {
  if ('value' in answer) return {actual: answer.value, expected};
  return 'undefined' in answer ? {actual: undefined, expected} : undefined;
}
