/**
 * Runs a scenario: one world, one seed, one outcome.
 *
 * Promises: whatever happens becomes an outcome. A failure of the student's code, a function not
 * written yet, and a bug of the kit are told apart, and only the first two are the student's.
 * Read next: rig.ts, where the world and all that is in it come from; language.ts.
 */
import {HostDied, WHOLE_PROGRAM} from '../host/box';
import type {Host, Print} from '../host/box';
import {eventLoop} from '../host/surroundings';
import {LabFailure, dropGuess} from '../world/lab-failure';
import type {FailureParts} from '../world/lab-failure';
import type {Trace} from '../world/trace';
import type {World} from '../world/world';
import {hostFailure} from '../world/world-failures';
import type {FailedCode} from './errors/broken-file';
import {protocolOf} from './definition';
import type {ScenarioDefinition, Scene} from './definition';
import {explainSafely} from './diagnosis';
import type {ScheduleSearch} from './reruns/every-schedule';
import {NotWrittenFault} from './errors/fault-watch';
import type {Outcome} from './outcome';
import {PAST_SKIPPED, SkippedPast, playPast, toldWithPast, withPastOptions} from './past';
import type {PrintLog, RunPrints} from './print-log';
import {registry} from './registry';
import type {RerunBudget} from './reruns/rerun-budget';
import {Rig} from './rig';
import type {Sparing} from './reruns/sparing';
import type {ServedStudentTests} from './student-tests';
import {subjectForLab} from './subject';
import type {Subject} from './subject';
import {kitVersion, writeToken} from './token';

export interface RunOptions {
  readonly subject: Subject;
  readonly host: Host;
  readonly seed: number;
  /** Kinds of fault that are switched off. */
  readonly off?: readonly string[];
  /** Acts and single faults that do not happen; for this run alone. */
  readonly sparing?: Sparing;
  /** Only the token of an earlier version sets these two, so that it brings back its run. */
  readonly crashesAfterPrints?: boolean;
  readonly dealsProtoKey?: boolean;
  /** The Go labs' scenarios as long as they are there. */
  readonly fullLength?: boolean;
  /** Keep every step, not only the last ones. */
  readonly wholeTrace?: boolean;
  /** Breaks no rule: a mistake may go on, and do its harm; see harm.ts. */
  readonly isUnjudged?: boolean;
  /** Runs students' own tests, if they are not trusted. */
  readonly servedTests?: ServedStudentTests;
  /** Sees the world before anything happens in it: digests, counters, recorders. */
  readonly prepare?: (world: World) => void;
  /** The searches of an earlier run of the same seed, which are then not made again. */
  readonly searches?: Outcome['searches'];
  /** Ends the run where a long life would begin. Its verdict then says nothing. */
  readonly skipsLongLife?: boolean;
  /** Pays for the run, if a report repeats it. */
  readonly budget?: RerunBudget | undefined;
  /** Gets every print of the run, from all its worlds and searches. */
  readonly onPrint?: ((print: Print) => void) | undefined;
}

/** An outcome, and which goals the run reached. */
export interface SeedRun {
  readonly outcome: Outcome;
  readonly goals: ReadonlySet<string>;
  /** After how many effects a server could have crashed, if it was watched for that. */
  readonly crashPoints: number;
  readonly trace: Trace;
  /** Only `runKeepingPrints` sets this, and only if there were prints. */
  readonly prints?: RunPrints;
}

/** Runs one seed of a scenario. Never throws: what nobody meant is a failure of the kit's. */
export async function runSeed(definition: ScenarioDefinition, run: RunOptions): Promise<SeedRun> {
  const ran = await runWithoutControl(definition, run);
  const {failure, seed} = ran.outcome;
  if (failure === undefined) return ran;
  const {assignBlame} = require('./errors/test-control') as typeof import('./errors/test-control');
  const blamed = assignBlame(failure.parts, {
    definition,
    seed,
    subject: subjectForLab(run.subject, definition.lab),
    runOn: (test, reference) => runControl(test, reference, seed),
  });
  // A test's file may have been changed or deleted since it was loaded.
  const parts = await blamed.catch(() => failure.parts);
  if (parts === failure.parts) return ran;
  return {...ran, outcome: {...ran.outcome, failure: {...failure, parts}}};
}

async function runWithoutControl(
  definition: ScenarioDefinition, run: RunOptions,
): Promise<SeedRun> {
  run.budget?.signal?.throwIfAborted();
  try {
    const ran = await runToEnd(withPastOptions(definition, run.seed), codeForLab(run, definition));
    run.budget?.charge(ran.outcome.events);
    return ran;
  } catch (error) {
    const {kitErrorOf} = require('./errors/kit-error') as typeof import('./errors/kit-error');
    const outcome = kitErrorOf(definition, run.seed, error);
    return {outcome, goals: new Set(), crashPoints: 0, trace: outcome.failure!.trace};
  }
}

async function runControl(
  definition: ScenarioDefinition, subject: Subject, seed: number,
): Promise<FailureParts | undefined> {
  const {InProcessHost} =
    require('../host/in-process-host') as typeof import('../host/in-process-host');
  // The run's own host may patch the reference, or record all that runs.
  const host = new InProcessHost();
  const {outcome: {failure}} = await runWithoutControl(definition, {subject, host, seed});
  await host.close();
  return failure && withoutPlaces(failure.parts);
}

/** Takes lab 12's program out of the options for any other lab. */
export function codeForLab<Code extends Pick<RunOptions, 'subject' | 'host'>>(
  code: Code, {lab}: Pick<ScenarioDefinition, 'lab'>,
): Code {
  const subject = subjectForLab(code.subject, lab);
  if (subject === code.subject) return code;
  return {...code, subject, host: code.host.hostForTypeScript ?? code.host};
}

/** Runs one seed, and adds what the code has printed. Grading never calls this. */
export async function runKeepingPrints(
  definition: ScenarioDefinition, run: RunOptions,
): Promise<SeedRun> {
  let log: PrintLog | undefined;
  const onPrint = (print: Print): void => {
    log ??= openPrintLog(run);
    log.add(print);
  };
  const ran = await runSeed(definition, {...run, onPrint});
  return log === undefined ? ran : {...ran, prints: log.finish()};
}

/** Most runs print nothing, and need not load this class. */
function openPrintLog(run: RunOptions): PrintLog {
  const loaded = require('./print-log') as typeof import('./print-log');
  return new loaded.PrintLog(run);
}

async function runToEnd(definition: ScenarioDefinition, asked: RunOptions): Promise<SeedRun> {
  const checked = asked.host.checkedRun?.();
  const run = checked === undefined ? asked : {...asked, host: checked.host};
  for (const text of checked?.startLines ?? []) {
    run.onPrint?.({who: WHOLE_PROGRAM, atMs: 0, text});
  }
  /** These rigs are still running. `again` nests them, so a failure belongs to the last one. */
  const rigs: Rig[] = [];
  const play = async (body: ScenarioDefinition['body'], isRepeat = false): Promise<Rig> => {
    const ofRig = isRepeat ? {...run, onPrint: undefined} : run;
    const rig = new Rig(definition, ofRig, {again, tryOut});
    rigs.push(rig);
    await rig.boot();
    await playPast(definition, rig.scene);
    await rig.playBody(body, run.subject);
    await rig.checkEnd();
    return rig;
  };
  const again: Scene['again'] = async (body, {isRepeat} = {}) => {
    const {world} = await play(body, isRepeat);
    world.end();
    rigs.pop();
  };
  const tryOut: ScheduleSearch['tryOut'] = async body =>
    (await runSeed({...definition, body}, {...run, onPrint: undefined})).outcome;
  try {
    // Any other failure of a program that does not repeat could not be replayed.
    const rig = await failIfStuck(definition, play(definition.body)).finally(checked?.check);
    return seen(rig, outcomeOf(run, rig, {verdict: 'passed'}));
  } catch (error) {
    const rig = rigs.at(-1);
    if (rig === undefined) throw error;
    if (!(error instanceof SkippedPast)) return seen(rig, failed(definition, run, rig, error));
    rig.reached.add(PAST_SKIPPED);
    return seen(rig, outcomeOf(run, rig, {verdict: 'passed'}));
  } finally {
    for (const {world} of rigs) world.end();
  }
}

/** Rejects if a student's scenario can never go on. Node.js would otherwise exit in silence. */
function failIfStuck<Result>(
  definition: ScenarioDefinition, running: Promise<Result>,
): Promise<Result> {
  if (registry.findOwnFile(definition) === undefined) return running;
  return new Promise((resolve, reject) => {
    const stopWatching = eventLoop.watchIdle?.(() => {
      reject(new Error('it awaits a promise that never settles'));
    });
    running.finally(stopWatching).then(resolve, reject);
  });
}

function seen({reached, scene, world: {trace}}: Rig, outcome: Outcome): SeedRun {
  return {outcome, goals: reached, crashPoints: scene.crashPoints.seen, trace};
}

function outcomeOf(
  run: RunOptions, {world, requests, remark, searches, hasLongLife}: Rig,
  parts: Pick<Outcome, 'verdict' | 'failure' | 'notWritten'>,
): Outcome {
  const {messages, bytes, inputs, effects} = world.counts;
  return {
    ...parts, seed: run.seed, virtualMs: world.nowMs, messages, requests, bytes,
    events: inputs + effects, ...remark === undefined ? {} : {remark},
    ...searches.length === 0 ? {} : {searches}, ...hasLongLife ? {hasLongLife} : {},
  };
}

function failed(
  definition: ScenarioDefinition, run: RunOptions, rig: Rig, error: unknown,
): Outcome {
  if (error instanceof NotWrittenFault) {
    return outcomeOf(run, rig, {verdict: 'not written', notWritten: error.missing});
  }
  const {describeConditions} =
    require('../world/describe-conditions') as typeof import('../world/describe-conditions');
  const {world: {trace, nowMs}, servers, conditions} = rig;
  const {lab, name, options} = definition;
  const {seed, subject, off = []} = run;
  const failedRun = {definition, rig, subject};
  const explained = withWrongCall(explainParts(partsOf(error, failedRun), failedRun), failedRun);
  let told = withTestPlace(explained);
  // A file that cannot be loaded fails in every world, whatever its values and its past.
  if (told.brokenFile === undefined) {
    told = toldWithPast(rig.scene.variation.toldIn(told), options, seed);
  }
  return outcomeOf(run, rig, {
    verdict: 'failed',
    failure: {
      parts: subject.isUnreadable === true ? withoutPlaces(told) : withTextsOfCause(told),
      atMs: nowMs, servers, trace, needs: [],
      token: writeToken({
        lab, name, seed, off, version: kitVersion(),
        ...run.sparing === undefined ? {} : {spared: run.sparing.code},
      }),
      ...subject.named === undefined ? {} : {subject: subject.named},
      ...subject.namedProgram === undefined ? {} : {program: subject.namedProgram},
      conditions: describeConditions(conditions, new Set(off)),
    },
  });
}

interface FailedRig {
  readonly definition: ScenarioDefinition;
  readonly rig: Rig;
  readonly subject: Subject;
}

/** Adds the cause, the hint and the responsible code, unless the mistake is known without them. */
function explainParts(thrown: FailureParts, {definition, rig, subject}: FailedRig): FailureParts {
  const {world: {trace: {steps}, nowMs}, servers, scene} = rig;
  const {lab, options} = definition;
  const parts = explainBrokenFileSafely(thrown, {steps, subject, lab});
  if (parts.namesItsMistake === true) return parts;
  const failedRun = {parts, lab, atMs: nowMs, steps, servers, program: subject.program};
  const found = rig.withOrigin(protocolOf(options).advise?.(failedRun, options) ?? parts);
  return {...explainSafely({...failedRun, parts: found, definition, subject, scene}), ...found};
}

/** A file that cannot be read must not turn a student's failure into one of the kit. */
function explainBrokenFileSafely(parts: FailureParts, code: FailedCode): FailureParts {
  const {explainBrokenFile} = require('./errors/broken-file') as
    typeof import('./errors/broken-file');
  try {
    return explainBrokenFile(parts, code) ?? parts;
  } catch {
    return parts;
  }
}

/** The diagnosis takes a stack for the place of the mistake, so the test's line is added later. */
function withTestPlace(parts: FailureParts): FailureParts {
  const {stack = [], testPlace} = parts;
  return testPlace === undefined ? parts : {...parts, stack: [...stack, testPlace]};
}

/** A wrong argument often breaks a rule only later, so the failure shows that call too. */
function withWrongCall(parts: FailureParts, {rig, subject}: FailedRig): FailureParts {
  const {wrongCall} = rig.world.inhabitants;
  if (wrongCall === undefined || parts.kind === 'kit' || parts.namesItsMistake) return parts;
  const {box, call, problem, frame} = wrongCall;
  const caller = /^[A-Z]\d+$/.test(box) ? box : 'Your code';
  const place = frame === '' || subject.isUnreadable === true ? '' : ` in ${frame}`;
  return {...parts, wrongCall: `${caller} called ${call}${place}. ${problem}`};
}

/** A cause was seen in the run, so its texts replace those that were written in advance. */
function withTextsOfCause(parts: FailureParts): FailureParts {
  if (parts.origin === undefined) return parts;
  const {hint, why, fitsAnyGuess} = parts.origin;
  if (fitsAnyGuess && parts.withoutGuess !== undefined) return parts;
  return {...dropGuess(parts), ...hint && {hint}, ...why && {why}};
}

/** Removes the stack, and the file and line that the claim of a thrown error names. */
export function withoutPlaces(parts: FailureParts): FailureParts {
  return {...parts, stack: [], claim: parts.claim.replace(/ \([^()]+\.ts(?::\d+)?\)/g, '')};
}

/** A failure of progress without facts tells what each server was doing. */
function partsOf(error: unknown, {definition, rig, subject}: FailedRig): FailureParts {
  // A search asks boxes outside of any world, which would have said this.
  if (error instanceof HostDied) return hostFailure(error).parts;
  if (!(error instanceof LabFailure)) {
    const {partsOfAssertion} = require('./errors/failed-assertion') as
      typeof import('./errors/failed-assertion');
    const {partsOfUnexpected} = require('./errors/kit-error') as
      typeof import('./errors/kit-error');
    return partsOfAssertion(definition, error, subject) ??
      partsOfUnexpected(definition, error, subject);
  }
  const {parts} = error;
  const isTold = parts.kind !== 'progress' || (parts.facts ?? []).length > 0;
  return isTold ? parts : {...parts, facts: rig.whatAllDid()};
}
