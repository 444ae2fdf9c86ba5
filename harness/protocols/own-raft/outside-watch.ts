/**
 * Keeps the views that Raft's verbs need, from the little that a whole server shows.
 *
 * Promises: a view has a role, a term, and what was applied. Its log stays empty. A skipped index
 * counts as an applied null, and a server that does not lead counts as a follower.
 * Read next: ../raft/cluster/raft-watch.ts; outside-cluster.ts.
 */
import type {Effect, Input, WireText} from '../../host/box';
import {isShownLog} from '../../scenario/programs/shown-log';
import type {Command, LogEntry, ServerId} from '../../raft/messages';
import type {ServerRow} from '../../scenario/outcome';
import {fieldsOf, shortValue} from '../../world/notation';
import type {Fields} from '../../world/notation';
import {cut} from '../../world/text-layout';
import {RaftWatch} from '../raft/cluster/raft-watch';
import {drawLogEnd} from '../raft/cluster/server-view';

/** A failure's table has room for so many of a student's own fields, each so wide. */
const FIELDS_SHOWN = 5;
const FIELD_WIDTH = 16;
/** A drawn log shows these fields, so they need no column. */
const SHOWN_BY_LOG = ['lastIncludedIndex', 'lastIndex'];

export class OutsideWatch extends RaftWatch {
  private readonly statesByServer = new Map<ServerId, Fields>();
  /** A server may show its log. No check reads it. */
  private readonly logsByServer = new Map<ServerId, LogEntry[]>();
  /** Servers get strings. Tests get back the value that they offered. */
  private readonly offeredByWireText = new Map<WireText, WireText>();

  get chosenTiming(): unknown {
    return this.statesByServer.get('S1')?.['chosenTiming'];
  }

  /** The string that servers are given for a test's command. */
  asString(command: Command): string {
    if (typeof command === 'string') return command;
    const text = JSON.stringify(command);
    this.offeredByWireText.set(JSON.stringify(text), text);
    return text;
  }

  override input(box: string, input: Input): void {
    if (input.kind !== 'boot') return;
    this.statesByServer.delete(box);
    this.logsByServer.delete(box);
    super.input(box, input);
  }

  override effect(box: string, effect: Effect): void {
    if (effect.kind === 'changed' && effect.log !== null) this.noteLog(box, effect.log);
    if (effect.kind === 'changed') this.noteState(box, effect.fields);
    else if (effect.kind === 'restore') super.effect(box, effect);
    else if (effect.kind === 'apply') {
      for (let index = this.lastApplied(box) + 1; index < effect.index; index++) {
        super.effect(box, {...effect, index, command: 'null'});
      }
      const command = this.offeredByWireText.get(effect.command) ?? effect.command;
      super.effect(box, {...effect, command});
    }
  }

  lastApplied(server: ServerId): number {
    const {applied, restoredIndex} = this.view(server);
    return applied.at(-1)?.index ?? restoredIndex;
  }

  /** @param lastEffects the effects of an input that a check has interrupted. */
  rowOf(id: ServerId, lastEffects: readonly Effect[] = []): ServerRow {
    const {isUp, state} = this.view(id);
    if (!isUp) return {id, role: 'crashed', currentTerm: state.currentTerm};
    let fields = this.statesByServer.get(id) ?? {};
    let appliedIndex = this.lastApplied(id);
    for (const effect of lastEffects) {
      if (effect.kind === 'apply' || effect.kind === 'restore') appliedIndex = effect.index;
      if (effect.kind !== 'changed') continue;
      fields = {...fields, ...fieldsOf(effect.fields)};
      if (effect.log !== null) this.noteLog(id, effect.log);
    }
    const {term, isLeader, chosenTiming, role: ownRole, ...own} = fields;
    const currentTerm = typeof term === 'number' ? term : state.currentTerm;
    // Some names are those of the table's own columns.
    const {votedFor, commitIndex, lastApplied, currentTerm: _, id: _id, log: ownLog, ...rest} = own;
    const log = ownLog ?? this.drawnLog(id, own['lastIncludedIndex']);
    const shown = (value: unknown): string => cut(shortValue(value), FIELD_WIDTH);
    const cells = Object.entries(rest)
      .filter(([name]) => !SHOWN_BY_LOG.includes(name) || !this.logsByServer.has(id))
      .slice(0, FIELDS_SHOWN);
    return {
      id, currentTerm, lastApplied: appliedIndex,
      role: isLeader === true ? 'leader' : ownRole === undefined ? 'not leading' : shown(ownRole),
      ...votedFor === undefined ? {} : {votedFor: votedFor === null ? null : shown(votedFor)},
      ...typeof commitIndex === 'number' ? {commitIndex} : {},
      ...log === undefined ? {} : {log: typeof log === 'string' ? cut(log, 60) : shortValue(log)},
      ...cells.length === 0 ? {}
        : {cells: Object.fromEntries(cells.map(([name, value]) => [shown(name), shown(value)]))},
    };
  }

  private drawnLog(server: ServerId, snapshotIndex: unknown): string | undefined {
    const log = this.logsByServer.get(server);
    if (log === undefined) return undefined;
    if (typeof snapshotIndex !== 'number' || snapshotIndex === 0) return drawLogEnd(log);
    return `[to ${snapshotIndex}] ${drawLogEnd(log.slice(snapshotIndex))}`.trimEnd();
  }

  private noteLog(server: ServerId, change: WireText): void {
    const parsed: unknown = fieldsOf(change);
    if (!isShownLog(parsed)) return;
    const {from, entries} = parsed;
    const log = this.logsByServer.get(server) ?? [];
    log.length = from - 1;
    this.logsByServer.set(server, log.concat(entries));
  }

  private noteState(server: ServerId, fieldsText: WireText): void {
    const changed = JSON.parse(fieldsText) as Fields;
    const state = {...this.statesByServer.get(server), ...changed};
    this.statesByServer.set(server, state);
    if (!('term' in changed || 'isLeader' in changed)) return;
    const role = state['isLeader'] === true ? 'leader' : 'follower';
    const fields = JSON.stringify({role, currentTerm: state['term']});
    super.effect(server, {kind: 'changed', fields, log: null});
  }
}
