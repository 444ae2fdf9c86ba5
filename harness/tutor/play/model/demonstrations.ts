/**
 * Records "Show me what breaks": a short run of the model without a rule, and its moves with it.
 *
 * Read next: demonstration-steps.ts; ../safety.ts.
 */
import {InProcessHost} from '../../../host/in-process-host';
import type {Stop, Timeline} from '../../../picture/timeline';
import {readActs} from '../../../protocols';
import {timelineOfRun} from '../game-runs';
import {LiveRun} from '../live-run';
import {safetyOf} from '../safety';
import type {Safety} from '../safety';
import {STEPS_BY_RULE} from './demonstration-steps';
import {MODEL_LAB, modelSubject} from './model-subject';
import {MODEL_RULES} from './rules';

const SERVERS = 3;

export interface DemonstrationRun {
  readonly timeline: Timeline;
  readonly stops: readonly Stop[];
  readonly safetyByStop: readonly Safety[];
}

export interface Demonstration {
  readonly rule: string;
  readonly off: DemonstrationRun;
  readonly on: DemonstrationRun;
}

export async function recordDemonstrations(): Promise<Demonstration[]> {
  const demonstrations: Demonstration[] = [];
  for (const {name} of MODEL_RULES) demonstrations.push(await recordDemonstration(name));
  return demonstrations;
}

/** @throws WrongUse if the model has no such rule. */
export async function recordDemonstration(rule: string): Promise<Demonstration> {
  return {rule, off: await recordRun(rule, 'off'), on: await recordRun(rule, 'on')};
}

async function recordRun(rule: string, position: 'off' | 'on'): Promise<DemonstrationRun> {
  const subject = modelSubject(position === 'off' ? [rule] : []);
  const host = new InProcessHost();
  const run = await LiveRun.begin({lab: MODEL_LAB, servers: SERVERS, acts: []}, {subject, host});
  const stops: Stop[] = [];
  for (const {moves, caption, withRule = caption} of STEPS_BY_RULE[rule]!) {
    for (const act of readActs(moves.join('\n'), SERVERS)) await run.play(act);
    stops.push({atMs: run.now.moment.atMs, remark: position === 'off' ? caption : withRule});
  }
  const timeline = timelineOfRun(run.now);
  const safetyByStop = stops.map(stop => safetyOf(run.now, stop.atMs));
  run.end();
  await host.close();
  // The details of events would only make the site's download larger.
  for (const event of timeline.events) event.details.length = 0;
  return {timeline, stops, safetyByStop};
}
