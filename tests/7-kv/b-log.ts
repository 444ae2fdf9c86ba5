/**
 * A log that begins behind a snapshot: what was done to it, and every answer it must give then.
 *
 *   expectLog(object, {log: '1 1 3 3', does: [discard(2)], then: '[2/1] 3 3', because: '…'})
 *
 * A log is drawn as Figure 7 draws it; '[2/1]' before it is the last entry of the snapshot, index
 * and term, and what is drawn behind begins at the index after it. '' and '[0/0]' are an empty log.
 * Promises: the whole row is one call of the box and is judged outside; a failure shows the code.
 * Read next: b-01-log.spec.ts.
 */
import type {Answer, Operation} from '../../harness/guests/scripted/script';
import type {Json, LogEntry} from '../../harness/raft/messages';
import {LabFailure} from '../../harness/scenario';
import type {Row} from '../../harness/scenario';
import type {ScriptedObject} from '../../harness/scenario/scripted-object';
import {patternOf} from '../../harness/world/broken-rule';
import type {Comparison, Fact, FailureParts, Origin, RuleId} from '../../harness/world/lab-failure';
import {appendAllCode, OPENING, printCode, requestCode} from '../1-log/log-code';
import {codeOf, entriesOf, isSame, jsonOf, positionOf} from '../1-log/log-notation';
import {compareAnswer, shownAnswer} from '../1-log/log-verdicts';

const TERM_AT_ZERO = 'termAt(0)';

/** One call, as a person would write it, and what it must answer; undefined: that is not asked. */
interface Step {
  readonly operation: Operation;
  readonly code: readonly string[];
  /** The call as a claim names it, if its code is hard to read. */
  readonly description?: string;
  readonly answer?: boolean | number | 'refused';
}

export interface LogCase extends Row {
  readonly log: string;
  readonly does: readonly Step[];
  /** '[2/1] 3 3'. */
  readonly then: string;
}

export function discard(index: number): Step {
  return step('discardThrough', [index]);
}

/** A discardThrough that must be refused with an error. */
export function mayNotDiscard(index: number): Step {
  return {...discard(index), answer: 'refused'};
}

export function reset(place: string): Step {
  const {index, term} = positionOf(place);
  return step('resetTo', [index, term]);
}

/** @param place where the new entry will be: '5/3'. */
export function append(place: string): Step {
  const {index, term} = positionOf(place);
  return {...step('append', [{term, command: place}]), answer: index};
}

/** An AppendEntries whose entries, drawn, follow the one at `prev`. */
export function request(prev: string, drawn: string, answer: boolean): Step {
  const {index, term} = positionOf(prev);
  const entries = entriesOf(drawn, index);
  return {
    ...step('appendEntries', [index, term, jsonOf(entries)]),
    code: requestCode(index, term, entries), answer,
    description: `appendEntries with prevLogIndex ${index}, prevLogTerm ${term} and ` +
      (drawn === '' ? 'no entries' : `the entries ${drawn}`),
  };
}

/** Does what the row says, asks everything that can be asked, and judges. @throws LabFailure */
export async function expectLog(object: ScriptedObject, row: LogCase): Promise<void> {
  const made = entriesOf(row.log);
  const opening: readonly Operation[] = [
    {construct: 'RaftLog', as: 'log'},
    ...jsonOf(made).map(entry => call('append', [entry])),
  ];
  const questions = questionsAbout(row.then);
  const answers = await object.run([
    ...opening, ...row.does.map(({operation}) => operation),
    ...questions.map(({operation}) => operation),
  ]);
  const code = [...OPENING, ...appendAllCode(made)];
  const asked = answers.slice(opening.length + row.does.length);
  const about = {row, code, object, boundary: wrongBoundary(questions, asked)};
  try {
    row.does.forEach((done, n) => {
      judgeStep(done, answers[opening.length + n]!, about);
      code.push(...done.answer === 'refused' ? [`try { ${done.code.join(' ')} } catch {}`]
        : done.code);
    });
    questions.forEach((question, n) => judgeQuestion(question, asked[n]!, about));
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    const origin = await findKeptEntries(object, opening, row);
    throw origin === undefined ? error : new LabFailure({...error.parts, origin});
  }
}

/** The first wrong answer about the snapshot's last entry, which appendEntries never changes. */
function wrongBoundary(questions: readonly Question[], asked: readonly Answer[]): Fact | undefined {
  const n = questions.findIndex((question, at) => question.said.startsWith('lastIncluded') &&
    'value' in asked[at]! && !isRight(question, asked[at]));
  return n === -1 ? undefined : {who: questions[n]!.said, what: shownAnswer(asked[n]!)};
}

/**
 * Repeats a row's first discardThrough on a new log, because later calls hide what it did.
 *
 * @returns undefined unless lastIndex has grown by as much as lastIncludedIndex.
 */
async function findKeptEntries(
  object: ScriptedObject, opening: readonly Operation[], {log, does: [first]}: LogCase,
): Promise<Origin | undefined> {
  if (first === undefined || first.answer === 'refused') return undefined;
  const {operation} = first;
  if (!('call' in operation) || operation.call !== 'discardThrough') return undefined;
  const answers = await object.run([
    ...opening, operation, {get: 'lastIncludedIndex', on: 'log'}, {get: 'lastIndex', on: 'log'},
  ]);
  const [index, lastIndex] = answers.slice(-2).map(one => 'value' in one ? one.value : undefined);
  const {length} = entriesOf(log);
  if (typeof index !== 'number' || index <= 0 || lastIndex !== length + index) return undefined;
  return {
    text: `When lastIncludedIndex moved to ${index}, lastIndex went from ${length} to ` +
      `${length + index}, as if discardThrough had removed no entry.`,
    hint: 'How many entries does discardThrough remove? If it computes that from ' +
      'lastIncludedIndex, does it do so before it changes lastIncludedIndex? Does it store the ' +
      'shorter array?',
    functions: ['log.discardThrough'],
  };
}

interface About {
  readonly row: LogCase;
  /** What led here, to be pasted. */
  readonly code: readonly string[];
  readonly object: ScriptedObject;
  readonly boundary: Fact | undefined;
}

function judgeStep(done: Step, answer: Answer, about: About): void {
  const {operation, code, description, answer: wanted} = done;
  const said = code.map(line => line.trim()).join(' ').replace(/^log\.|;$/g, '');
  if (wanted === 'refused') {
    if ('threw' in answer) return;
    throw failure(about, {
      rule: 'log-refuses-what-it-cannot-discard',
      claim: `RaftLog accepted ${said} — it must throw an error`,
      got: answer, shows: [...code, '// must throw an error'], said,
    });
  }
  if ('threw' in answer) {
    throw failure(about, {
      rule: 'snapshots-throw-nothing',
      claim: `RaftLog threw ${answer.threw.name} in ${said} — this call is valid, so it must not ` +
        'throw',
      got: answer, shows: code, said,
    });
  }
  if (typeof wanted === 'number') {
    return judgeQuestion({operation, said, right: wanted}, answer, about);
  }
  if (wanted === undefined || ('value' in answer && answer.value === wanted)) return;
  throw failure(about, {
    rule: 'consistency-check-behind-a-snapshot',
    compared: compareAnswer(answer, wanted),
    claim: `RaftLog ${wanted ? 'refused' : 'accepted'} ${description ?? said} — it must ` +
      `${wanted ? 'accept' : 'refuse'} it`,
    got: answer, said,
    shows: [`const accepted = ${code[0]}`, ...code.slice(1), ...printCode('accepted', wanted)],
  });
}

/** A question to the log, and its one right answer. */
interface Question {
  readonly operation: Operation;
  readonly said: string;
  readonly right: Json | undefined;
}

function isRight({right}: Question, answer: Answer): boolean {
  return right === undefined ? 'undefined' in answer
    : 'value' in answer && isSame(answer.value, right);
}

function judgeQuestion(question: Question, answer: Answer, about: About): void {
  if (isRight(question, answer)) return;
  const {said, right} = question;
  const wanted = right === undefined ? 'undefined' : codeOf(right);
  throw failure(about, {
    rule: 'log-goes-on-behind-a-snapshot',
    compared: compareAnswer(answer, right),
    claim: `RaftLog returned ${shownAnswer(answer)} for ${said} — it must be ${wanted}`,
    got: answer, shows: printCode(`log.${said}`, right), said,
  });
}

/** The functions that moved the boundary are to blame if it is wrong. */
function blameOf(
  {row, boundary}: About, rule: RuleId, said: string,
): Pick<FailureParts, 'functions' | 'hint'> {
  if (said === TERM_AT_ZERO) return {functions: ['log.termAt']};
  const called = [...new Set(row.does.flatMap(({operation}) =>
    'call' in operation ? [operation.call] : []))];
  const movers = called.filter(name => name === 'discardThrough' || name === 'resetTo');
  const inLog = (names: readonly string[]): readonly string[] => names.map(name => `log.${name}`);
  if (movers.length === 0 || rule === 'log-refuses-what-it-cannot-discard') return {};
  if (boundary === undefined) {
    if (rule !== 'log-goes-on-behind-a-snapshot') return {};
    const [member = ''] = said.split('(');
    const hint = memberHint(member, row);
    return hint === undefined ? {functions: inLog([...called.toReversed(), member])}
      : {functions: inLog([member, ...called.toReversed()]), hint};
  }
  return movers.length === called.length ? {functions: inLog(movers)} : {
    functions: inLog(movers),
    hint: `Which value does ${movers.join(' or ')} give to ${boundary.who}? The calls after it ` +
      'rely on that value.',
  };
}

/** The questions come in a fixed order, so the right answers before this one narrow it down. */
function memberHint(member: string, {then}: LogCase): string | undefined {
  if (member === 'append') {
    return 'Does append return the index of the new entry? After a snapshot, that is not the ' +
      'length of your array.';
  }
  if (member === 'entriesFrom') {
    return 'entryAt found every entry. Does entriesFrom compute its position in the same way?';
  }
  return member !== 'lastTerm' || parsed(then).entries.length > 0 ? undefined
    : 'lastIncludedTerm is right. Does lastTerm return it if no entry follows the snapshot?';
}

function failure(about: About, {rule, claim, compared, got, shows, said}: {
  readonly rule: RuleId; readonly claim: string; readonly got: Answer; readonly said: string;
  readonly shows: readonly string[]; readonly compared?: Comparison | undefined;
}): LabFailure {
  const {row, code, object, boundary} = about;
  const thrown = 'threw' in got ? {stack: object.framesOf(got.threw)} : {};
  return new LabFailure({
    kind: 'contract', rule, isOfRow: true, compared,
    form: formOf(row, said, got),
    claim: `${claim}.`, ...thrown,
    ...'threw' in got ? {} : blameOf(about, rule, said),
    code: [...code, ...shows],
    facts: [
      {who: 'before', what: row.log === '' ? '(empty)' : row.log},
      {who: said.replace(/^appendEntries\(.*/, 'appendEntries'), what: shownAnswer(got)},
      ...boundary === undefined || boundary.who === said ? [] : [boundary],
      {who: 'expected final log', what: row.then},
    ],
    why: {
      source: '§7, Figure 12; harness/raft/log-interface.ts',
      text: 'A snapshot replaces the beginning of the log, and indexes do not change. The log ' +
        'keeps the index and the term of the last entry that was replaced, because the ' +
        'consistency check of the next entry needs them.',
    },
  });
}

function formOf({then}: LogCase, said: string, answer: Answer): string {
  if (said === TERM_AT_ZERO) return said;
  const isBoundary = said === `termAt(${parsed(then).boundary.index})`;
  if (isBoundary && 'undefined' in answer) return 'termAt(lastIncludedIndex) undefined';
  return patternOf(`${said} ${shownAnswer(answer)}`);
}

/** Everything that follows from the drawing. */
function questionsAbout(drawn: string): readonly Question[] {
  const {boundary, entries} = parsed(drawn);
  const {index, term} = boundary;
  const last = index + entries.length;
  const termAt = (at: number, right: number | undefined): Question => asked('termAt', at, right);
  const gone = [...new Set([1, index - 1, index])].filter(at => at > 0 && at <= index);
  return [
    got('lastIncludedIndex', index), got('lastIncludedTerm', term),
    got('lastIndex', last), got('lastTerm', entries.at(-1)?.term ?? term),
    ...gone.filter(at => at < index).map(at => termAt(at, undefined)),
    ...entries.map((entry, n) => termAt(index + n + 1, entry.term)), termAt(last + 1, undefined),
    ...gone.map(at => asked('entryAt', at, undefined)),
    ...jsonOf(entries).map((entry, n) => asked('entryAt', index + n + 1, entry)),
    asked('entryAt', last + 1, undefined),
    ...Array.from({length: entries.length + 1}, (_, n) =>
      asked('entriesFrom', index + n + 1, jsonOf(entries.slice(n)))),
    // These questions come last, so that a harmless answer hides no harmful one.
    ...index === 0 ? [] : [termAt(index, term)],
    termAt(0, 0),
  ];
}

function parsed(drawn: string): {
  readonly boundary: ReturnType<typeof positionOf>; readonly entries: readonly LogEntry[];
} {
  const [, place = '0/0', behind = ''] = /^(?:\[(.*?)\])? ?(.*)$/.exec(drawn) ?? [];
  const boundary = positionOf(place);
  return {boundary, entries: entriesOf(behind, boundary.index)};
}

function asked(method: string, index: number, right: Json | undefined): Question {
  return {operation: call(method, [index]), said: `${method}(${index})`, right};
}

function got(property: string, right: Json): Question {
  return {operation: {get: property, on: 'log'}, said: property, right};
}

function step(method: string, given: readonly Json[]): Step {
  return {
    operation: call(method, given), code: [`log.${method}(${given.map(codeOf).join(', ')});`],
  };
}

function call(method: string, given: readonly Json[]): Operation {
  return {call: method, on: 'log', arguments: given.map($json => ({$json}))};
}
