/**
 * A rule of the runtime and how a scenario of lab 7d says that it is broken.
 *
 * Promises: a finding becomes a failure with the student's own lines, if its event has any.
 * Read next: d-driver-record.ts and d-transport.ts, which find.
 */
import {refuseBox} from '../../harness/protocols/raft/cluster/read-effects';
import type {Scene} from '../../harness/scenario/definition';
import {observedText, patternOf} from '../../harness/world/broken-rule';
import type {Observation} from '../../harness/world/broken-rule';
import {LabFailure} from '../../harness/world/lab-failure';
import type {CodeName, Comparison, Fact, Origin, RuleId} from '../../harness/world/lab-failure';
import {areFrames} from './d-shapes';
import type {Shape} from './d-shapes';

export interface Rule {
  /** Rules that were copied from the first releases have no id. */
  readonly id?: RuleId;
  /** The second half of a claim, behind the dash. */
  readonly rule: string;
  readonly why: string;
  readonly source?: string;
  readonly hint?: string;
  /** The functions of the skeleton that the hint is about: 'transport.send'. */
  readonly functions?: readonly CodeName[];
  /** The case of the rule, where its cases do different harm. */
  readonly form?: string;
  /** This rule applies instead if messages are only lost or reordered, as in any network. */
  readonly ifOnlyLost?: Rule;
}

export interface Finding {
  readonly rule: Rule;
  /** 'The driver sent "a" to S2 before …': the first half of the claim. */
  readonly what: Observation;
  /** 'No answer to call 1 within 50ms of virtual time.': instead of `what` and the rule. */
  readonly missing?: string;
  /** 'Too many syncs: 20, at most 2 allowed for 20 calls.': likewise. */
  readonly cost?: string;
  /** This replaces the rule's own `form`. */
  readonly form?: string;
  readonly facts: readonly Fact[];
  readonly compared?: Comparison;
  /** The event that broke the rule: the lines that caused it are shown. */
  readonly event?: number;
  readonly origin?: Origin | undefined;
}

const SOURCE = 'labs/7-kv/d-runtime.md, "Before you start"';

/** What a box of this lab is asked; the answer comes at once. @throws LabFailure */
export async function ask<T>(
  {world}: Scene, box: string, does: string,
  {shape, ...args}: {readonly shape: Shape<T>; readonly n?: number},
): Promise<T> {
  const call = world.call(box, 'run', {does, ...args});
  await world.run(world.nowMs);
  const answer: unknown = JSON.parse(call.value ?? 'null');
  if (shape(answer)) return answer;
  return refuseBox({id: box, atMs: world.nowMs}, {
    did: `answered '${does}' with`, what: answer, rule: 'it cannot have observed this',
  });
}

/** @throws LabFailure if there is a finding */
export async function expectNothing(
  scene: Scene, box: string, finding: Finding | undefined,
): Promise<void> {
  if (finding === undefined) return;
  const {what, missing, cost, form = finding.rule.form, facts, compared, event, origin} = finding;
  const {id, rule, why, source, hint, functions} = finding.rule;
  const frames = event === undefined ? []
    : await ask(scene, box, 'where', {shape: areFrames, n: event});
  throw new LabFailure({
    kind: missing !== undefined ? 'progress' : cost !== undefined ? 'cost' : 'contract',
    rule: id, found: patternOf(missing ?? cost ?? what),
    claim: missing ?? cost ?? `${observedText(what)} — ${rule}.`,
    facts, compared, why: {source: source ?? SOURCE, text: why},
    ...form === undefined ? {} : {form}, ...hint === undefined ? {} : {hint},
    ...functions === undefined ? {} : {functions}, ...origin === undefined ? {} : {origin},
    ...frames.length === 0 ? {} : {stack: scene.object.framesOf({name: '', message: '', frames})},
  });
}
