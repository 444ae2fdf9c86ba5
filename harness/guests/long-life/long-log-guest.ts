/**
 * A program that gives a student's log tens of thousands of entries, reads them, and cuts them.
 *
 * Read next: work-meter.ts; tests/1-log/extremes.ts, which asks.
 */
import type {AppendEntriesArguments} from '#raft';
import {RaftLog} from '#solution/log';
import type {Guest, GuestContext} from '../../host/guest';
import {answerLongCalls} from './long-work';
import {WorkMeter, copiesForEachEntry, storeInPieces} from './work-meter';
import type {NewEntries} from './work-meter';

export function boot(context: GuestContext): Guest {
  const meter = new WorkMeter(RaftLog, context.progress);
  const log = new RaftLog();
  return answerLongCalls(context, {
    copiesForEachEntry: () => copiesForEachEntry(RaftLog),
    storeEntries: (entries: NewEntries) => meter.run(() => {
      storeInPieces(log, entries);
      return {lastIndex: log.lastIndex};
    }),
    entriesFrom: () => meter.run(() => {
      const entries = log.entriesFrom(1);
      const command = entries.at(-1)?.command ?? null;
      return {'entriesFrom(1).length': entries.length, 'the last command': command};
    }),
    appendEntries: (request: AppendEntriesArguments) => meter.run(() => {
      log.appendEntries(request.prevLogIndex, request.prevLogTerm, request.entries);
      return {lastIndex: log.lastIndex, lastTerm: log.lastTerm};
    }),
  });
}
