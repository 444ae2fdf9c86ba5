/**
 * Turns a fault inside a box into the failure a student reads.
 *
 * Promises: every kind of fault has a text of its own that names the server, the function or the
 * import, the file and the line, and says which rule it runs into.
 * Read next: host/faults.ts, where faults are found.
 */
import type {BoxId, Effect, Fault, FaultKind, Input} from '../../host/box';
import {halvesOf, patternOf} from '../../world/broken-rule';
import {LabFailure} from '../../world/lab-failure';
import type {Fact, FailureParts, RuleId} from '../../world/lab-failure';
import type {Observer} from '../../world/observer';
import {counted, cut} from '../../world/text-layout';
import {isLoop} from './loops';
import type {NotWrittenYet} from '../outcome';
import {OBJECT} from '../scripted-object';

/** The student has not written a function that this scenario needs. Not a failure of a rule. */
export class NotWrittenFault extends Error {
  override readonly name = 'NotWrittenFault';

  constructor(readonly missing: NotWrittenYet) {
    super(`${missing.functionName}() is not written yet`);
  }
}

type Told = Exclude<FaultKind, 'not written' | 'kit'>;

/** The rule of a file in which no code can run. */
export const UNREADABLE: RuleId = 'files-can-be-read';

/** The box in which a direct test runs. */
export const DIRECT_BOX = 'your code';

/** The box in which two clients share one loaded module, in tests/7-kv/c-two-clients.ts. */
const TWO_CLIENTS_BOX = 'the process';

/** The box in which a student's unit tests run. */
export const TEST_FILE = 'Your test file';

/** The rule of an import that leads nowhere. */
export const BAD_IMPORT: RuleId = 'imports-what-it-may';

interface Rule {
  readonly id: RuleId;
  readonly rule: string;
  readonly why: string;
  readonly hint?: string;
}

const UNFINISHED_INPUT: Rule = {
  id: 'finishes-each-input',
  rule: 'every call must return',
  why: 'None of your other code can run until this call returns. The loop is in the function ' +
    'with that line, or in one that calls it.',
};

const WHY_TIMED = 'The kit counts loops and calls, but it cannot count work inside a built-in ' +
  'function, such as a regular expression or a copy of a large array. Only a clock stops that.';
const HINT_TIMED = 'Which built-in function has so much to do there, or is called so often?';

const RULES: Readonly<Record<Told, Rule>> = {
  throw: {
    id: 'survives-every-input',
    rule: 'a server must not throw, whatever it receives',
    why: 'An error that nobody catches crashes the server. The same bug will crash the other ' +
      'servers too, and a cluster stops working once a majority is down.',
  },
  rejection: {
    id: 'handles-its-rejections',
    rule: 'no code handles the rejection',
    why: 'An unhandled rejection stops a Node.js process, just as a thrown error does. Await the ' +
      'promise inside try and catch, or call its catch().',
  },
  import: {
    id: 'needs-only-messages-disk-and-clock',
    rule: 'a server has only its messages, its disk and its clock',
    why: 'Every run must be the same when it is replayed. So a server gets only the globals and ' +
      'modules that the kit simulates, or has checked.',
  },
  chance: {
    id: 'same-commands-same-state',
    rule: 'the same commands must lead to the same state on every server',
    why: 'Each server applies the log by itself, at a different time and with different random ' +
      'numbers. If the state depends on either, the servers end up in different states, and ' +
      'clients see it when another server leads.',
  },
  contract: {
    id: 'keeps-the-contract',
    rule: 'messages, records and results are plain JSON of the agreed shape',
    why: 'The contract says what your functions may return and store, and other code relies on ' +
      'it. Without this check, the mistake would cause a failure later, where it is harder to ' +
      'find.',
  },
  stuck: {
    ...UNFINISHED_INPUT,
    why: 'From here on this server answers nothing: no heartbeat, no vote, no client.',
    hint: 'Does every path unlock the mutex? Is it free whenever the code waits?',
  },
  loop: UNFINISHED_INPUT,
  work: UNFINISHED_INPUT,
  slow: {...UNFINISHED_INPUT, why: WHY_TIMED, hint: HINT_TIMED},
  storm: {
    id: 'timers-take-time',
    rule: 'timers without delay must not set each other forever',
    why: 'Virtual time stands still as long as there is more work at the same instant.',
  },
  timers: {
    id: 'timers-do-not-multiply',
    rule: 'a timer that is no longer needed must be cleared',
    why: 'Setting a new timer does not stop the old one, even in the same variable. Both fire, ' +
      'both set another, and soon the server does nothing but run timers.',
    hint: 'The line below set one of them. Which clearTimeout or clearInterval stops it when the ' +
      'next one is set, or when it is no longer needed?',
  },
  flood: {
    id: 'few-effects-of-an-input',
    rule: 'every call must return',
    why: 'Your code did this far too often in a single call. That points to a loop that does not ' +
      'end, or that sends everything to all servers again and again.',
  },
  syntax: {
    id: UNREADABLE,
    rule: 'no code in this file can run',
    why: 'TypeScript could not read the file.',
  },
  missing: {
    id: 'files-are-there',
    rule: 'no server can start without it',
    why: 'A server runs the files of its lab and of the labs before it. The files of later labs ' +
      'are not loaded, so that each lab stands on its own.',
  },
};

/** The rule that a thrown error breaks. */
export const THROWN = RULES.throw.id;
export const ENDLESS = UNFINISHED_INPUT.id;
export const MISSING_FILE = RULES.missing.id;
/** A test's own code can break these rules too, if it runs in a box. */
export const ERROR_RULES: readonly RuleId[] =
  [THROWN, RULES.rejection.id, RULES.import.id, BAD_IMPORT, MISSING_FILE];
export const REJECTED: RuleId = RULES.rejection.id;

/** Why a contract asks for plain JSON, where that is what was broken. */
const WHY_JSON = 'Messages, records and commands travel as JSON text. A value that JSON cannot ' +
  'express would arrive changed, or not at all.';

const UNFINISHED_CALL: Omit<Rule, 'id'> = {
  rule: 'every call must return',
  why: 'Does each turn bring the loop closer to its end, or does it repeat earlier work? The ' +
    'loop is in the function with that line, or in one that calls it.',
};

const THROW_WHILE_LOADING: Omit<Rule, 'id'> = {
  rule: 'no test that needs this file can run',
  why: 'This happened while the file was being loaded, before any of its functions was called.',
  hint: 'Code outside of functions runs when its file is loaded. Does it use something that ' +
    'does not exist yet, or belong inside a function?',
};

const LOOP_WHILE_LOADING: Omit<Rule, 'id'> = {
  rule: THROW_WHILE_LOADING.rule,
  why: 'This happened while a file was being loaded, before a test could call its functions.',
  hint: 'Code outside of functions runs when its file is loaded, and so does all that it calls. ' +
    'What should make this code end? Should it run only when a test calls it?',
};

/** What is said otherwise of an object that is no server. */
const OF_OBJECTS: Readonly<Partial<Record<Told, Omit<Rule, 'id'>>>> = {
  throw: THROW_WHILE_LOADING,
  loop: UNFINISHED_CALL,
  work: UNFINISHED_CALL,
  slow: {...UNFINISHED_CALL, why: WHY_TIMED, hint: HINT_TIMED},
};

/** The shortest form of a failure has room for this many records, at one line each. */
const RECORDS_SHOWN = 3;
const RECORD_LENGTH_MAX = 72;

export function isClient(box: BoxId): boolean {
  return /^C\d+$/.test(box);
}

const THROW_OF_CLIENT: Omit<Rule, 'id'> = {
  rule: 'a client must survive every input',
  why: 'A thrown error ends this client. Its caller never learns whether the open operation was ' +
    'done, and cannot start another.',
};

const SHARED_STATE_HINT = 'One client alone had no such error. Do two clients share a static ' +
  'field, or a variable outside the class?';

const FLOOD_OF_CLIENT: Omit<Rule, 'id'> = {
  rule: 'a client must wait between its requests',
  why: 'Each request is an effect. No results can arrive and no timer can fire while your code ' +
    'keeps sending.',
  hint: 'Does the loop that sends await its wait? Is that a new promise each time? One that has ' +
    'resolved already does not wait.',
};

/** The reason that servers are given which no paper describes. */
const WHY_NOT_THROW = 'A thrown error ends this server, and what it was doing is lost. If it ' +
  'restarts, the same input ends it again.';

function threwWhileLoading({fault, isOfLoading}: Fault): boolean {
  return isOfLoading === true && (fault === 'throw' || fault === 'rejection');
}

function ruleOf(box: BoxId, effect: Fault, fault: Told): Omit<Rule, 'id'> {
  if (threwWhileLoading(effect)) return THROW_WHILE_LOADING;
  if (effect.isOfLoading === true && isLoop(effect)) return LOOP_WHILE_LOADING;
  if (box === TWO_CLIENTS_BOX && (fault === 'throw' || fault === 'rejection')) {
    return {...fault === 'throw' ? THROW_OF_CLIENT : RULES[fault], hint: SHARED_STATE_HINT};
  }
  if (fault === 'throw' && isClient(box)) return THROW_OF_CLIENT;
  if (fault === 'flood' && isClient(box)) return FLOOD_OF_CLIENT;
  const isObject = box === OBJECT || isLoop(effect) && box === DIRECT_BOX;
  return isObject ? OF_OBJECTS[fault] ?? RULES[fault] : RULES[fault];
}

export class FaultWatch implements Observer {
  readonly effectKinds = ['fault'] as const;

  /**
   * @param now virtual time in ms.
   * @param section of the paper that says what a server is; null if the student's file does.
   */
  constructor(
    private readonly now: () => number, private readonly section: string | null = '§2',
  ) {}

  effect(box: BoxId, effect: Effect, input: Input): void {
    if (effect.kind !== 'fault') return;
    if (effect.fault === 'not written') throw new NotWrittenFault(missingOf(effect));
    if (effect.fault === 'kit') {
      const {partsOfKitError} = require('./kit-error') as typeof import('./kit-error');
      throw new LabFailure(partsOfKitError(effect.text));
    }
    const {hint} = ruleOf(box, effect, effect.fault);
    throw new LabFailure({
      kind: 'contract', cause: 'fault', rule: idOf(effect, effect.fault),
      // A loop is the same loop, whichever limit has stopped it.
      form: isLoop(effect) ? '' : patternOf(halvesOf(effect.text)[0]) +
        (input.kind === 'boot' && input.incarnation > 0 ? ' at a restart' : ''),
      claim: claimOf(box, effect, effect.fault),
      facts: [
        {who: shownName(box), what: describeWork(input, effect), atMs: this.now()},
        ...diskFacts(input),
      ],
      ...isAfterWait(input, effect) ? {isOfLastInput: false} : {},
      why: {
        source: (box === OBJECT ? null : this.section) ?? effect.file ?? 'HANDOUT.md',
        text: this.whyOf(box, effect, effect.fault),
      },
      ...hint === undefined ? {} : {hint}, stack: effect.stack,
      ...spoiledState(effect, input),
      ...markBrokenFile(effect),
    });
  }

  private whyOf(box: BoxId, effect: Fault, kind: Told): string {
    if (effect.isOfJson === true) return WHY_JSON;
    const rule = ruleOf(box, effect, kind);
    return rule === RULES.throw && this.section === null ? WHY_NOT_THROW : rule.why;
  }
}

function markBrokenFile(fault: Fault): Pick<FailureParts, 'namesItsMistake' | 'brokenFile'> {
  const {file, line, column, isOfLoading} = fault;
  if (isOfLoading !== true) return {};
  if (file === null) return {namesItsMistake: true};
  return {namesItsMistake: true, brokenFile: {file, line: line ?? undefined, column}};
}

function spoiledState({field, writer}: Fault, input: Input): Partial<FailureParts> {
  if (field === undefined || writer === undefined) return {};
  const isRestart = input.kind === 'boot' && input.incarnation > 0;
  return {
    rule: 'state-is-well-formed', form: isRestart ? `${field} at a restart` : field,
    field, functions: [writer],
    hint: field === 'votesGranted'
      ? 'What goes into the Set? new Set takes a list, and splits a string into its characters.'
      : `Which line writes ${field}, and where do its keys and values come from? In ` +
        'JavaScript, for…in gives positions, / does not round, and undefined + 1 is NaN.',
  };
}

function idOf({module}: Fault, kind: Told): RuleId {
  return kind === 'import' && module !== undefined ? BAD_IMPORT : RULES[kind].id;
}

function shownName(box: BoxId): string {
  return box === OBJECT ? 'your code' : box;
}

function claimOf(who: BoxId, fault: Fault, kind: Told): string {
  const {file, line} = fault;
  // Every box loads the same files, so none of them is named.
  const shown = shownName(fault.isOfLoading === true && who !== TEST_FILE ? OBJECT : who);
  const box = `${shown.charAt(0).toUpperCase()}${shown.slice(1)}`;
  const said = fault.text.replace(/\.$/, '');
  const place = file === null || said.includes(file) ? ''
    : ` (${file}${line === null ? '' : `:${line}`})`;
  const {rule} = ruleOf(who, fault, kind);
  const code = shown === shownName(OBJECT) ? box : `${box} runs code that`;
  switch (kind) {
    case 'import':
    case 'chance':
    case 'missing': {
      // It says the rule itself, or what to do instead.
      const [fact = '', own = rule] = said.split(' — ');
      // A name such as 'a server with 20 entries' has nothing to do with a bad import.
      const subject = kind !== 'chance' && who.startsWith('a ') ? 'Your code' : box;
      return `${subject} ${fact}${place} — ${own}.`;
    }
    case 'syntax':
      return syntaxClaim(said);
    case 'loop':
      return `${code} does not end${place}: ${said} — ${rule}.`;
    case 'work':
      return `${code} does not end, or is far too slow${place}: ${said} — ${rule}.`;
    case 'slow':
      return `${box} took too long${place}: ${said} — ${rule}.`;
    case 'contract': {
      // It begins with the function's name, and ends with the rule.
      const [, name = '', rest = ''] = /^(\S+)(.*)$/s.exec(said) ?? [];
      return `${box} broke the contract: ${name}${place}${rest}.`;
    }
    default:
      return `${box} ${said}${place} — ${rule}.`;
  }
}

/** @param fact 'cannot load skeleton/log.ts:12: Expression expected'. */
export function syntaxClaim(fact: string): string {
  return `The tests ${fact} — ${RULES.syntax.rule}.`;
}

function missingOf(fault: Fault): NotWrittenYet {
  return {
    lab: fault.todo?.lab ?? 0, functionName: fault.todo?.functionName ?? '?',
    file: fault.file, line: fault.line,
  };
}

/** A simulated disk or socket settles its promises from a timer that the student never set. */
function isAfterWait(input: Input, {fault}: Fault): boolean {
  return input.kind === 'timer' && fault === 'rejection';
}

function describeWork(input: Input, fault: Fault): string {
  if (isAfterWait(input, fault)) return 'had been waiting for a promise or a timeout';
  if (input.kind === 'call') return describeCall(input.method);
  if (input.kind !== 'boot') return `was handling ${nameOf(input)}`;
  return input.incarnation === 0 ? 'was starting'
    : `was restarting, with ${counted(input.disk.length, 'record')} on its disk`;
}

/** Students do not know the kit's own methods `run` and `appoint`. */
function describeCall(method: string): string {
  if (method === 'run') return 'was being run by the test';
  if (method === 'appoint') return 'was being made the leader by the test';
  return `was running ${method}()`;
}

/** The last records that a restarting server found on its disk. */
function diskFacts(input: Input): readonly Fact[] {
  if (input.kind !== 'boot' || input.incarnation === 0) return [];
  return [...input.disk.entries()].slice(-RECORDS_SHOWN).map(([n, record]) =>
    ({who: 'disk', what: `record ${n + 1}: ${cut(record, RECORD_LENGTH_MAX)}`}));
}

/** 'AppendEntries from S1', 'a timer'. */
function nameOf(input: Exclude<Input, {kind: 'boot' | 'call'}>): string {
  switch (input.kind) {
    case 'timer': return 'a timer';
    case 'receive': {
      const message = JSON.parse(input.message) as {readonly type?: unknown} | null;
      const type = message?.type;
      return `${typeof type === 'string' ? type : 'a message'} from ${input.from}`;
    }
  }
}
