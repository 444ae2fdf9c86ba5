/**
 * Folds steps that say the same again and again into the last of them: heartbeats, a request that
 * is sent again, commands that the test submits in a row.
 *
 * Promises: the line that stays says how many it stands for, since when, and what became of them.
 * Read next: last-steps.ts.
 */
import {fieldsOf} from '../world/notation';
import type {Notation} from '../world/notation';
import type {StepLine} from './describe-step';

/** Two steps may be just the point, as with a message that is sent twice. */
const FOLDED_LEAST = 3;
/** Acts by which a test gives its servers work. */
const REQUESTS: readonly unknown[] = ['submit', 'read', 'ask'];

export interface FoldOptions {
  readonly notation: Notation;
  /** The fate of a message: 'cut off', or ''. Only messages with one fate are folded. */
  fateOf(line: StepLine): string;
}

/** Lines that are folded away map to undefined, and the last of each group to its new line. */
export function foldedLines(
  lines: readonly StepLine[], options: FoldOptions,
): ReadonlyMap<StepLine, StepLine | undefined> {
  const groups = new Map<string, StepLine[]>();
  let actsInRow = {kind: '', key: ''};
  for (const line of lines) {
    const {step} = line;
    if (step.kind === 'act') {
      const isRequest = REQUESTS.includes(step.act?.kind);
      const kind = isRequest ? `${step.act?.kind} ${step.act?.boxes?.join()}` : `${step.sequence}`;
      if (kind !== actsInRow.kind) actsInRow = {kind, key: `act ${step.sequence}`};
    }
    const key = step.kind === 'act' ? actsInRow.key : messageKey(line, options);
    if (key === undefined) continue;
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(line);
  }
  return new Map([...groups.values()].filter(({length}) => length >= FOLDED_LEAST)
    .flatMap(group => group.map(line => (
      [line, line === group.at(-1) ? lineFor(group, options) : undefined] as const))));
}

function messageKey(line: StepLine, {notation, fateOf}: FoldOptions): string | undefined {
  if (line.kind !== 'message') return undefined;
  const same = isHeartbeat(line, notation) ? line.boxes[0] : `${line.who} ${line.text}`;
  return `${same} ${fateOf(line)}`;
}

function isHeartbeat({step}: StepLine, notation: Notation): boolean {
  if (step.kind !== 'effect' || step.effect.kind !== 'send') return false;
  const message = fieldsOf(step.effect.message);
  return message !== null && notation.isHeartbeat?.(message) === true;
}

function lineFor(group: readonly StepLine[], {notation, fateOf}: FoldOptions): StepLine {
  const last = group.at(-1)!;
  const fate = fateOf(last);
  const since = `since t=${group[0]!.step.atMs}ms${fate === '' ? '' : `, ${fate}`}`;
  if (last.kind === 'act') {
    return {...last, brief: `${last.brief} (request ${group.length} ${since})`};
  }
  if (!isHeartbeat(last, notation)) {
    return {...last, brief: `${group.length} times ${since}: ${last.brief}`};
  }
  const receivers = [...new Set(group.map(({boxes}) => boxes[1] ?? ''))].sort();
  const round = /\bround=\d+/.exec(last.text)?.[0];
  const [sender = ''] = last.boxes;
  const isToOne = receivers.length === 1;
  return {
    ...last, who: isToOne ? last.who : sender, boxes: [sender, ...receivers],
    brief: `${group.length} heartbeats${isToOne ? '' : ` to ${receivers.join(' ')}`} ${since}` +
      (round === undefined ? '' : `, the last with ${round}`),
  };
}
