/**
 * Repeats a run with the probes of `replay --values`, and finds the lines that ran in some steps.
 *
 * Read next: statement-log.ts; ../page/problems/line-marks.ts, which shows the lines.
 */
import {ownSources} from '../../../feedback/diagnosis/values/replay-values';
import {valueText} from '../../../feedback/diagnosis/values/value-text';
import {InProcessHost} from '../../../host/in-process-host';
import {isRecord} from '../../../host/json';
import type {Guard} from '../../../host/limits/watchdog';
import {TimelineRecorder} from '../../../feedback/picture/timeline-recorder';
import {readReplay, replayedScenario} from '../../../runner/replay/replayed-run';
import {sparedBy} from '../../../runner/replay/token-run';
import type {Subject} from '../../../scenario/subject';
import type {Trace} from '../../../world/trace';
import type {World} from '../../../world/world';
import {readStory, runToShow} from './direct-calls';
import {findEvent} from './event-address';
import type {EventAddress} from './event-address';
import type {CodePlace} from '../../../feedback/failure/failure-card';
import {StatementLog} from './statement-log';
import type {LoggedStatement} from './statement-log';

export interface RanLine extends CodePlace {
  readonly lastLine: number;
  /** Each reads like 'votedFor S1 → S3'. */
  readonly changes: readonly string[];
}

type Fields = Readonly<Record<string, unknown>>;

interface RecordedStep {
  readonly statements: LoggedStatement[];
  before?: Fields;
  after?: Fields;
}

/** Returns a list for each address, in the order in which its lines first ran. */
export async function findStepLines(
  token: string, addresses: readonly EventAddress[],
  {subject, watchdog}: {readonly subject: Subject; readonly watchdog?: Guard},
): Promise<readonly (readonly RanLine[])[]> {
  const replay = readReplay(token);
  const definition = replayedScenario(replay, subject);
  const times = new Set(addresses.map(address => address.atMs));
  const worlds: World[] = [];
  const isDirect = definition.options.isUngraded === true;
  let runningBox = 0;
  const log = new StatementLog(() => host.countEffects(runningBox));
  const host: InProcessHost = new InProcessHost({
    watchdog,
    beforeInput: ({box, input}) => {
      runningBox = box;
      if (isDirect || worlds.some(world => times.has(world.nowMs))) log.record(input);
      else log.pause();
    },
  });
  try {
    const [first, ...others] = log.patchesFor(ownSources(subject, definition.lab));
    host.patch(first, ...others);
    const {trace} = await runToShow(definition, {
      ...sparedBy(replay.token, definition), subject, host,
      seed: replay.token.seed,
      wholeTrace: true,
      prepare: world => worlds.push(world),
    });
    return (isDirect ? collectCalls : collectSteps)(trace, addresses, log).map(listLines);
  } finally {
    await host.close();
  }
}

/** A statement belongs to the last call that the direct test had announced by then. */
function collectCalls(
  trace: Trace, addresses: readonly EventAddress[], log: StatementLog,
): readonly RecordedStep[] {
  const statementsByCall: LoggedStatement[][] = [];
  let ofInput: readonly LoggedStatement[] = [];
  let effectCount = 0;
  let call = 0;
  for (const step of trace.steps) {
    if (step.kind === 'input') {
      ofInput = log.ranIn(step.input);
      effectCount = 0;
    } else if (step.kind === 'effect') {
      effectCount++;
      call = readStory(step)?.steps.length ?? call;
    } else {
      continue;
    }
    statementsByCall[call] ??= [];
    statementsByCall[call]!.push(...ofInput.filter(ran => ran.effectsBefore === effectCount));
  }
  return addresses.map(({position}) => ({statements: statementsByCall[position] ?? []}));
}

function collectSteps(
  trace: Trace, addresses: readonly EventAddress[], log: StatementLog,
): readonly RecordedStep[] {
  const recorder = new TimelineRecorder(trace);
  const timeline = recorder.record();
  const events = addresses.map(address => findEvent(timeline, address));
  const recordedSteps = events.map((): RecordedStep => ({statements: []}));
  const fieldsByBox = new Map<string, Fields>();
  for (const step of trace.steps) {
    const event = recorder.eventOfStep(step.sequence);
    const recorded = recordedSteps[events.indexOf(event)];
    if (step.kind === 'crash') fieldsByBox.delete(step.box);
    if (step.kind === 'input') recorded?.statements.push(...log.ranIn(step.input));
    if (step.kind !== 'effect' || step.effect.kind !== 'changed') continue;
    const before = fieldsByBox.get(step.box) ?? {};
    const after = {...before, ...JSON.parse(step.effect.fields) as Fields};
    fieldsByBox.set(step.box, after);
    if (recorded === undefined) continue;
    recorded.before ??= before;
    recorded.after = after;
  }
  return recordedSteps;
}

function listLines(step: RecordedStep): readonly RanLine[] {
  const changesByWriter = findStateChanges(step);
  const linesByPlace = new Map<string, RanLine>();
  // A statement in a loop shows its last turn.
  const lastTurns = new Map(step.statements.map(logged => [logged.ran.statement, logged]));
  for (const [{line, lastLine, hasCallback, inside}, logged] of lastTurns) {
    const place = `${logged.file}:${line}`;
    const earlier = linesByPlace.get(place)?.changes ?? [];
    const changes = changesByWriter.get(logged) ?? describeWrite(logged);
    linesByPlace.set(place, {
      line,
      file: logged.file,
      name: inside.name,
      lastLine: hasCallback ? line : lastLine,
      changes: [...earlier, ...changes],
    });
  }
  return [...linesByPlace.values()];
}

/** A change of a server's reported state belongs to the last statement that wrote the field. */
function findStateChanges(
  {statements, before = {}, after = {}}: RecordedStep,
): ReadonlyMap<LoggedStatement, readonly string[]> {
  const changesByWriter = new Map<LoggedStatement, readonly string[]>();
  for (const field of Object.keys(before)) {
    const writers = statements.filter(({ran}) => ran.statement.changedFields[0] === field);
    const last = writers.at(-1);
    const changes = describeChange(field, before[field], after[field]);
    if (last === undefined || changes.length === 0) continue;
    // After another statement has written the field, its value from before the step would mislead.
    const isAlone = writers.every(({ran}) => ran.statement === last.ran.statement);
    changesByWriter.set(last, isAlone ? changes : [`${field} is now ${stateText(after[field])}`]);
  }
  return changesByWriter;
}

function describeChange(name: string, before: unknown, after: unknown): readonly string[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (isRecord(before) && isRecord(after)) {
    const keys = Object.keys({...before, ...after});
    return keys.flatMap(key => describeChange(`${name}[${key}]`, before[key], after[key]));
  }
  return [`${name} ${stateText(before)} → ${stateText(after)}`];
}

/** A student's own fields are not reported, so only their new values are known. */
function describeWrite({ran: {changed, result, statement}}: LoggedStatement): readonly string[] {
  if (changed !== undefined) return [`${changed.label} is now ${changed.text}`];
  if (statement.assigned === undefined || result === undefined) return [];
  return [`${statement.assigned} is now ${result}`];
}

/** Names lose their quotes: "S1" becomes S1. */
function stateText(value: unknown): string {
  return valueText(value).replace(/"([A-Za-z]\w*)"/g, '$1');
}
