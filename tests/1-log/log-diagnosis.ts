/**
 * Recognises what happened to a log that does not hold what it must.
 *
 * Promises: the claim says which rule was broken; a hint is a question, and only where the symptom
 * is known. What is not recognised is told as it is, both logs drawn.
 * Read next: log-verdicts.ts, the failures of single calls.
 */
import type {LogEntry} from '#raft';
import {patternOf} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';
import type {Fact, FailureParts} from '../../harness/world/lab-failure';
import {printCode, printTermsCode} from './log-code';
import {draw, entriesNamed, firstDifference, isSame, withoutAddedFields} from './log-notation';
import type {Change} from './log-reading';

export interface Wrong {
  readonly held: readonly unknown[];
  readonly wanted: readonly LogEntry[];
  readonly change: Change;
}

type Verdict = Pick<FailureParts, 'rule' | 'form' | 'found' | 'claim' | 'why' | 'hint'>;

/** In this order: a later one may look like an earlier one. */
const SYMPTOMS: readonly ((wrong: Wrong) => Verdict | undefined)[] = [
  addedField, changedFromOutside, changedByRefusal, leftHole, addedTwice, cutWithoutConflict,
  keptConflict, keptTail, addedNothing, addedPart, changedEntry,
];

export function diagnose(wrong: Wrong): LabFailure {
  let verdict: Verdict | undefined;
  for (const symptom of SYMPTOMS) verdict ??= symptom(wrong);
  verdict ??= {
    rule: 'log-holds-what-it-must',
    found: patternOf(`holds ${draw(wrong.held)} after ${wrong.change.call}`),
    form: patternOf(draw(wrong.wanted)),
    claim: `RaftLog has the terms ${draw(wrong.held)} after ${wrong.change.call} — it must have ` +
      `${draw(wrong.wanted)}.`,
    why: LOG_MATCHING,
  };
  return new LabFailure({
    kind: 'contract', ...verdict, facts: factsOf(wrong), code: codeThatShows(wrong),
    compared: {actual: wrong.held, expected: wrong.wanted},
  });
}

const LOG_MATCHING = {
  source: '§5.3; Figure 3, Log Matching',
  text: 'If two logs have an entry with the same index and term, they are equal up to that ' +
    'entry. Every later rule of Raft relies on this.',
};
const ONLY_CONFLICTS_CUT = {
  source: '§5.3; Figure 2, "AppendEntries RPC", step 3',
  text: 'Requests may arrive late or twice. An old, short request says nothing about later ' +
    'entries, which may be committed by now.',
};

function addedField({change, held, wanted}: Wrong): Verdict | undefined {
  if (change.fromOutside === true || !isSame(withoutAddedFields(held), wanted)) return undefined;
  return {
    rule: 'entries-have-two-fields',
    claim: `RaftLog added a field to entry ${firstDifference(held, wanted) + 1} in ` +
      `${change.call} — an entry has a term and a command, and nothing else.`,
    why: {
      source: 'Figure 2, "State"',
      text: 'Entries are sent to other servers as the log returns them. An entry needs no index, ' +
        'because that is its place in the log.',
    },
  };
}

function changedFromOutside({change, held, wanted}: Wrong): Verdict | undefined {
  if (change.fromOutside !== true) return undefined;
  const at = firstDifference(held, wanted);
  return {
    rule: 'log-changes-by-its-methods', form: patternOf(change.call),
    claim: `RaftLog changed at index ${at + 1} after ${change.call} — only its own methods may ` +
      'change a log.',
    why: {
      source: '§5.3',
      text: 'A caller may later change an object that it has passed in or got back. If the log ' +
        'keeps the same object, the log changes with it. Across a real network that cannot happen.',
    },
    hint: 'Does the log copy an entry completely, with the objects inside its command, both when ' +
      'it stores the entry and when it returns it?',
  };
}

function changedByRefusal({change}: Wrong): Verdict | undefined {
  if (change.success !== false) return undefined;
  return {
    rule: 'refusal-changes-nothing', form: patternOf(change.call),
    claim: `RaftLog changed during ${change.call} — a refused call must not change the log.`,
    why: {
      source: 'Figure 2, "AppendEntries RPC", step 2',
      text: 'The caller goes on as if a refused call had never been made, so the log must not ' +
        'have changed.',
    },
    hint: 'Does your code check everything before it makes the first change?',
  };
}

function leftHole({held}: Wrong): Verdict | undefined {
  const at = held.findIndex(entry => entry === undefined || entry === null);
  if (at === -1) return undefined;
  return {
    rule: 'log-has-no-hole',
    claim: `RaftLog has a hole at index ${at + 1} — indexes follow each other without a gap.`,
    why: {
      source: '§5.3', text: 'A server applies its entries in log order, one index after the other.',
    },
  };
}

function addedTwice({held, wanted, change}: Wrong): Verdict | undefined {
  if (held.length <= wanted.length || !isPrefix(wanted, held)) return undefined;
  const extra = held.slice(wanted.length);
  if (!extra.every(entry => change.entries.some(sent => isSame(entry, sent)))) return undefined;
  return {
    rule: 'entries-are-added-once', form: patternOf(change.call),
    claim: `RaftLog added entries twice in ${change.call} — entries that are already there must ` +
      'not be added again.',
    why: {
      source: 'Figure 2, "AppendEntries RPC", step 4',
      text: 'A leader that gets no answer sends the request again (§5.5). The log must end up ' +
        'the same, however often the request arrives.',
    },
    hint: 'At which index does the first new entry belong, whatever the log already holds?',
  };
}

function cutWithoutConflict({held, wanted, change}: Wrong): Verdict | undefined {
  const {before} = change;
  const lost = held.length + 1;
  if (!isPrefix(held, wanted) || held.length >= before.length) return undefined;
  if (!isPrefix(before.slice(0, lost), wanted)) return undefined;
  const differs = firstDifference(before, wanted);
  const last = differs === -1 ? before.length : differs;
  return {
    rule: 'only-a-conflict-cuts',
    form: patternOf(`${last === lost ? 'one' : 'some'} ${change.call}`),
    claim: `RaftLog lost ${entriesNamed(lost, last)} in ${change.call} — it may remove entries ` +
      'only if there is a conflict.',
    why: ONLY_CONFLICTS_CUT,
    hint: 'Does your code compare the terms at each index before it removes entries?',
  };
}

function keptConflict({held, wanted, change}: Wrong): Verdict | undefined {
  const at = firstDifference(held, wanted);
  const kept = change.before[at];
  if (kept === undefined || wanted[at] === undefined || !isSame(held[at], kept)) return undefined;
  return {
    rule: 'leader-wins-a-conflict',
    claim: `RaftLog kept entry ${at + 1}/${kept.term} instead of the leader's ` +
      `${at + 1}/${wanted[at].term} — in a conflict the leader's entry wins.`,
    why: {
      source: '§5.3; Figure 2, "AppendEntries RPC", step 3',
      text: 'In Raft a leader makes its followers\' logs the same as its own, even where its ' +
        'entry has an earlier term (Figure 8).',
    },
  };
}

function keptTail({held, wanted, change}: Wrong): Verdict | undefined {
  if (held.length <= wanted.length || !isPrefix(wanted, held)) return undefined;
  const at = wanted.length;
  if (!isSame(held[at], change.before[at])) return undefined;
  return {
    rule: 'conflict-cuts-the-rest', form: held.length === at + 1 ? 'one' : 'some',
    claim: `RaftLog kept ${entriesNamed(at + 1, held.length)} after a conflict — it must remove ` +
      'a conflicting entry and all entries after it.',
    why: {
      source: '§5.3; Figure 2, "AppendEntries RPC", step 3',
      text: 'The entries after a conflict are not the leader\'s. If they stay, later entries ' +
        'follow the wrong ones, which breaks Log Matching (Figure 3).',
    },
  };
}

function addedNothing({held, wanted, change}: Wrong): Verdict | undefined {
  if (!isSame(held, change.before) || wanted.length <= held.length) return undefined;
  return {
    rule: 'new-entries-are-added', form: patternOf(change.call),
    claim: `RaftLog added no entry from ${change.call} — it must add the entries that it does ` +
      'not have yet.',
    why: {
      source: 'Figure 2, "AppendEntries RPC", step 4',
      text: 'When a server answers true, the leader assumes that it stores the entries (§5.3).',
    },
  };
}

function addedPart({held, wanted, change}: Wrong): Verdict | undefined {
  const after = change.after ?? 0;
  if (!isPrefix(held, wanted)) return undefined;
  if (held.length < after || held.length >= wanted.length) return undefined;
  return {
    rule: 'all-entries-are-added', form: patternOf(change.call),
    claim: `RaftLog added only ${held.length - after} of ${change.entries.length} entries of ` +
      `${change.call} — it must add all of them, in order.`,
    why: {
      source: 'Figure 2, "AppendEntries RPC", step 4',
      text: 'When a server answers true, the leader assumes that it stores all entries of the ' +
        'request.',
    },
  };
}

function changedEntry({held, wanted, change}: Wrong): Verdict | undefined {
  const at = firstDifference(held, wanted);
  if (draw(held) !== draw(wanted) || wanted[at] === undefined) return undefined;
  return {
    rule: 'entries-are-stored-as-they-came', form: patternOf(change.call),
    claim: `RaftLog changed entry ${at + 1} in ${change.call} — an entry must be stored exactly ` +
      'as it arrived.',
    why: {
      source: '§5.3',
      text: 'Raft never looks inside a command: null, 0, an empty string and a list are valid ' +
        'commands. Every server must apply exactly what the client sent.',
    },
  };
}

function isPrefix(short: readonly unknown[], long: readonly unknown[]): boolean {
  return short.length <= long.length && short.every((entry, n) => isSame(entry, long[n]));
}

function factsOf({held, wanted, change}: Wrong): readonly Fact[] {
  const before = change.fromOutside === true ? [] : [{who: 'before', what: draw(change.before)}];
  const what = showsInTerms(held, wanted) ? draw
    : (entries: readonly unknown[]) => {
      const at = firstDifference(held, wanted);
      return `${told(entries[at])} at index ${at + 1}`;
    };
  return [
    {who: change.fromOutside === true ? 'the change' : 'the call', what: change.call},
    ...before,
    {who: 'after', what: what(held)},
    {who: 'expected', what: what(wanted)},
  ];
}

/** Code that prints where the log differs: its terms, or else one entry with its command. */
function codeThatShows({held, wanted}: Wrong): readonly string[] {
  if (showsInTerms(held, wanted) && !/[_?]/.test(draw(held))) return printTermsCode(wanted);
  const at = firstDifference(held, wanted);
  const right = wanted[at] === undefined ? undefined : {...wanted[at]};
  return printCode(`log.entriesFrom(1)[${at}]`, right);
}

function showsInTerms(held: readonly unknown[], wanted: readonly LogEntry[]): boolean {
  return draw(held) !== draw(wanted);
}

function told(entry: unknown): string {
  return entry === undefined ? 'nothing' : JSON.stringify(entry);
}
