/**
 * What a student's own tests are worth: they pass on every correct log, and not on a broken one.
 *
 * Promises: a failure says which log it was about, and which test, with its line.
 * Read next: 07-own-tests.spec.ts; variants/, the logs.
 */
import type {Contract} from '../../harness/guests/student-tests/served/messages';
import type {ModuleSource} from '../../harness/host/box';
import {fileSystem, path, root} from '../../harness/host/surroundings';
import type {Scene} from '../../harness/scenario/definition';
import type {
  FailedTest, Implementation, StudentTestsRun,
} from '../../harness/scenario/student-tests';
import {halvesOf} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';
import type {Fact, RuleId} from '../../harness/world/lab-failure';

type Kind = 'correct' | 'broken';

const FILE = 'tests/log.test.ts';
const REFUSED = 'a correct log is refused';
/** The digest of these tests finds the folder by its name in quotes. */
const FOLDER = path.join(root, 'tests/1-log', 'variants');
const CORRECT = namesIn('correct');
const ALL: readonly Implementation[] = [
  ...CORRECT.map(name => ({source: sourceOf('correct', name), isCorrect: true})),
  ...namesIn('broken').map(name => ({source: sourceOf('broken', name), isCorrect: false})),
];
/** What lab 1 asks of a log: tests see nothing else of one. */
const CONTRACT: Contract = {
  name: 'RaftLog',
  getters: ['lastIndex', 'lastTerm'],
  fields: ['lastIncludedIndex', 'lastIncludedTerm'],
  methods: ['termAt', 'entryAt', 'entriesFrom', 'append', 'appendEntries'],
};
/** Chai says this when `equal` gets two objects or arrays. */
const COMPARES_OBJECTS = /[\]}] to equal [[{]/;
const DEEP_EQUAL_HINT =
  'Did you mean to.deep.equal? to.equal passes only if both sides are the very same object.';
/** Rules that an import breaks. */
const IMPORTS: readonly RuleId[] = ['imports-what-it-may', 'files-are-there'];
const MAY_IMPORT = 'it may import mocha, chai, sinon, #raft, #testing, #solution/log, ' +
  'node:events, node:assert, node:util, node:buffer and node:timers/promises';

/**
 * Runs the tests on every correct log, and returns a note if one is inside another.
 * @throws LabFailure if a log is refused
 */
export async function expectAccepted({studentTests}: Scene): Promise<string | undefined> {
  let nested: string | undefined;
  for (const name of CORRECT) {
    const run = await runOn(studentTests, 'correct', name);
    if (run.stopped !== undefined) throw stoppedOn(name, run.stopped);
    const [failed] = run.failed;
    if (failed !== undefined) throw refusedCorrect(name, failed, run);
    nested ??= run.nested?.[0];
  }
  return nested === undefined ? undefined : describeNested(nested);
}

function describeNested(title: string): string {
  return `"${title}" is a test inside a test. It counts here, but mocha does not run it. ` +
    'Write describe instead of the outer it.';
}

/**
 * This check fails as `expectAccepted` does, so both are one problem. A too strict test costs
 * nothing here if another test finds the broken log, and passes on every correct one.
 * @throws LabFailure
 */
export async function expectCounting(scene: Scene, brokenLog?: string): Promise<void> {
  try {
    await expectAccepted(scene);
  } catch (error) {
    if (!(error instanceof LabFailure)) throw error;
    if (brokenLog !== undefined && await isFoundBySoundTest(scene, brokenLog)) return;
    // The end of a process is reported once, because the grader repeats each such run.
    if ((error.parts.cause ?? 'fault') === 'fault') throw error;
    throw new LabFailure({
      kind: 'contract', rule: 'tests-accept-correct-logs-again', found: REFUSED, code: [],
      claim: 'Your tests do not finish on a correct log — they count only if they pass on it.',
    });
  }
}

async function isFoundBySoundTest({studentTests}: Scene, brokenLog: string): Promise<boolean> {
  const runs: StudentTestsRun[] = [];
  for (const name of CORRECT) {
    runs.push(await runOn(studentTests, 'correct', name));
    if (runs.at(-1)!.stopped !== undefined) return false;
  }
  // Two tests may have the same title.
  const isSound = ({title}: FailedTest): boolean => runs.every(({passed, failed}) =>
    passed.includes(title) && failed.every(test => test.title !== title));
  return (await runOn(studentTests, 'broken', brokenLog)).failed.some(isSound);
}

/** @throws LabFailure unless a test fails on the log. */
export async function expectFound(
  {studentTests}: Scene, {name, mistake, hint}: {
    readonly name: string; readonly mistake: string; readonly hint: string;
  },
): Promise<void> {
  const {stopped, failed, passed} = await runOn(studentTests, 'broken', name);
  if (stopped !== undefined || failed.length > 0) return;
  throw new LabFailure({
    kind: 'contract', rule: 'tests-find-broken-logs', hint,
    claim: 'Your tests pass on a broken log — at least one of your tests must fail on it.',
    facts: [
      {who: 'its mistake', what: mistake},
      {who: 'the log', what: placeOf('broken', name)},
      {who: 'your tests', what: `${passed.length} ran, and all of them pass on this log`},
    ],
    why: {
      source: 'labs/1-log/README.md, step 6',
      text: 'A test that never fails proves nothing. The next person who changes this log relies ' +
        'on your tests to notice this mistake.',
    },
    code: [],
  });
}

/** Whether the tests notice any of the broken logs. */
export async function findsAny({studentTests}: Scene, names: readonly string[]): Promise<boolean> {
  for (const name of names) {
    const {stopped, failed} = await runOn(studentTests, 'broken', name);
    if (stopped !== undefined || failed.length > 0) return true;
  }
  return false;
}

export function foundNone(count: number): LabFailure {
  return new LabFailure({
    kind: 'contract', rule: 'tests-find-any-broken-log',
    claim: `Your tests pass on all ${count} broken logs too — at least one test must fail on a ` +
      'broken log.',
    facts: [{who: 'the broken logs', what: 'tests/1-log/variants/broken/'}],
    why: {
      source: 'labs/1-log/README.md, step 6',
      text: 'A test is useful only if some mistake makes it fail.',
    },
    hint: 'These logs get a plain append right, and most of their mistakes are in appendEntries. ' +
      'Do your tests call it, and check what the log holds afterwards? The tests "your tests ' +
      'find the mistake" name each mistake.',
    code: [],
  });
}

function runOn(
  studentTests: Scene['studentTests'], kind: Kind, name: string,
): Promise<StudentTestsRun> {
  return studentTests.run({
    lab: 1, file: FILE, module: 'log', contract: CONTRACT, among: ALL,
    implementation: sourceOf(kind, name),
  });
}

function namesIn(kind: Kind): readonly string[] {
  return fileSystem.list(path.join(FOLDER, kind)).toSorted().map(file => file.replace(/\.ts$/, ''));
}

function sourceOf(kind: Kind, name: string): ModuleSource {
  return {file: path.join(FOLDER, kind, `${name}.ts`), shownAs: placeOf(kind, name)};
}

function placeOf(kind: Kind, name: string): string {
  return `tests/1-log/variants/${kind}/${name}.ts`;
}

function refusedCorrect(name: string, failed: FailedTest, run: StudentTestsRun): LabFailure {
  const count = run.failed.length;
  const others: Fact[] = count === 1 ? [] : [{who: '', what: `and ${count - 1} more tests`}];
  const isFrozen = /read.only|not extensible|Cannot delete property|non-(writable|configurable)/
    .test(failed.said);
  return new LabFailure({
    kind: 'contract', rule: 'tests-accept-correct-logs', found: REFUSED, form: name,
    claim: `Your tests fail on a correct log — ${placeOf('correct', name)} does everything that ` +
      'lab 1 asks for.',
    facts: [
      {who: 'the test', what: failed.title}, {who: 'the error', what: failed.said}, ...others,
    ],
    why: {
      source: 'labs/1-log/README.md, step 6',
      text: 'There are many ways to write a log. Your tests may require only what the comments ' +
        'in log.ts promise, and nothing that is special to your own log. A test counts only if ' +
        'it passes on every correct log.',
    },
    ...(isFrozen ? {hint: 'May a log return frozen objects? Reflect.set(entry, \'term\', 9) ' +
      'tries to change one without throwing.'} : {}),
    ...COMPARES_OBJECTS.test(failed.said) ? {hint: DEEP_EQUAL_HINT} : {},
    ...run.nested?.includes(failed.title) === true ? {hint: describeNested(failed.title)} : {},
    stack: failed.frames, code: [],
  });
}

function stoppedOn(name: string, {parts}: LabFailure): LabFailure {
  const [said, rule] = halvesOf(parts.claim);
  // A refused global breaks the same rule as an import, but it has advice of its own.
  const isImport = parts.rule !== undefined && IMPORTS.includes(parts.rule) &&
    !/ uses `/.test(said);
  return new LabFailure({
    ...parts, code: [],
    claim: `${said} — ${isImport ? MAY_IMPORT : rule}`
      .replace(/([^.])$/, '$1.'),
    facts: [{who: 'the log', what: placeOf('correct', name)}, ...(parts.facts ?? [])],
  });
}
