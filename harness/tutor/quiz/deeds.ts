/**
 * Deeds of servers since a moment, told by the fields that a person sees.
 *
 * Promises: if two reactions are told alike, no picture shows a difference.
 * Read next: what-happens.ts; lone-server.ts.
 */
import type {Effect} from '../../host/box';
import {isRecord} from '../../host/json';
import {usual} from '../../protocols';
import {raftQuestions} from '../../protocols/raft/questions';
import type {SeenReaction} from '../../scenario/quiz-idea';
import {takeEffect} from '../../world/box-view';
import {fieldsOf, shortValue} from '../../world/notation';
import type {BoxView, Fields} from '../../world/notation';

/** Everything that a server did since its last boot, input by input. */
export interface Life {
  readonly id: string;
  readonly effects: readonly (readonly Effect[])[];
}

/** @param since so many inputs were answered before the moment. */
export function deedsOf({id, effects}: Life, since: number): readonly string[] {
  const view = viewOf({id, effects: effects.slice(0, since)});
  const before = {...view.state};
  const {seen, drawLog} = raftQuestions;
  const logBefore = drawLog(view);
  const sent = new Map<string, string[]>();
  const results: string[] = [];
  for (const effect of effects.slice(since).flat()) {
    takeEffect(view, effect);
    if (effect.kind === 'result') results.push(...resultDeeds(id, effect.value));
    if (effect.kind !== 'send') continue;
    const text = messageText(effect.message, id);
    sent.set(text, [...sent.get(text) ?? [], effect.to]);
  }
  const changes = [
    ...seen.flatMap(name => changesOf(name, before[name], view.state[name])),
    ...changesOf('log', logBefore, drawLog(view)),
  ];
  return [
    ...changes.length === 0 ? [] : [`${id}  ${changes.join(', ')}`],
    ...[...sent].map(([text, to]) => `${id} → ${receiversInWords(to)}  ${text}`), ...results,
  ];
}

function resultDeeds(id: string, value: string): readonly string[] {
  const deed = raftQuestions.describeResult(fieldsOf(value) ?? {});
  return deed === undefined ? [] : [`${id}  ${deed}`];
}

/** A server before and after the inputs from number `since` on, and its effects in between. */
export function lifeSince(life: Life, since: number): Omit<SeenReaction, 'from'> {
  const before = viewOf({...life, effects: life.effects.slice(0, since)});
  const after = viewOf(life);
  const {drawLog} = raftQuestions;
  return {
    before: before.state, after: after.state, logBefore: drawLog(before), logAfter: drawLog(after),
    effects: life.effects.slice(since).flat(),
  };
}

/** 'S2 S3'; 'S2 (2 times) S3' if one of them gets the message more than once. */
function receiversInWords(receivers: readonly string[]): string {
  return [...new Set(receivers)].map(one => {
    const {length} = receivers.filter(other => other === one);
    return length === 1 ? one : `${one} (${length} times)`;
  }).join(' ');
}

/** All that a server knows which could survive a crash: 'currentTerm 3, votedFor S2, log 1 3'. */
export function knownBy(life: Life): string {
  const view = viewOf(life);
  const {lasting, drawLog} = raftQuestions;
  return [...lasting.map(name => `${name} ${said(view.state[name])}`), `log ${drawLog(view)}`]
    .join(', ');
}

export function stateAfter(life: Life): Fields {
  return viewOf(life).state;
}

function viewOf({id, effects}: Life): BoxView {
  const view = {state: {...usual.notation.blankState(id)}, log: new Map<number, unknown>()};
  for (const effect of effects.flat()) takeEffect(view, effect);
  return view;
}

function messageText(message: string, from: string): string {
  return usual.notation.message(fieldsOf(message) ?? {}, from) ?? message;
}

/** 'commitIndex 1 → 2'; of a table what is new: 'matchIndex of S3 0 → 2'. */
function changesOf(name: string, before: unknown, after: unknown): readonly string[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (!isRecord(after)) return [`${name} ${said(before)} → ${said(after)}`];
  const former = isRecord(before) ? before : {};
  const names = Object.keys(after);
  if (names.length === 0) return [`${name} emptied`];
  if (Object.keys(former).length === 0) {
    return [`${name} ${names.map(one => `${one} ${said(after[one])}`).join(', ')}`];
  }
  return names.flatMap(one => changesOf(`${name} of ${one}`, former[one], after[one]));
}

function said(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'empty' : value.join(' ');
  return value === null || value === undefined ? 'none' : typeof value === 'string' ? value
    : shortValue(value);
}
