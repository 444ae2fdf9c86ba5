/**
 * The facts of one step of a figure's run, for the claims that a figure declares.
 *
 * Read next: figure.ts.
 */
import {entriesByIndex, messagesAt, stateAt} from '../../feedback/picture/frame';
import {cursorAtTime} from '../../feedback/picture/timeline';
import type {BoxState, Cursor, DrawnEntry, Timeline} from '../../feedback/picture/timeline';
import type {Safety} from '../../tutor/play/safety';

export class Moment {
  private readonly cursor: Cursor;

  constructor(readonly timeline: Timeline, atMs: number, readonly safety: Safety) {
    this.cursor = cursorAtTime(timeline, atMs);
  }

  /** This has role, term, commitIndex, snapshotIndex, and a remark such as 'voted for S1'. */
  state(server: string): BoxState {
    return stateAt(this.timeline.boxes.find(box => box.name === server)!, this.cursor.event);
  }

  /** Gives the log's commands, such as 'tea=3 pie=5'. */
  log(server: string): string {
    return this.entries(server).map(entry => entry.text).join(' ');
  }

  /** Gives the log's terms, such as '1 1 2'. */
  terms(server: string): string {
    return this.entries(server).map(entry => entry.term).join(' ');
  }

  /** Gives the servers of which this is true, such as 'S1 S3'. */
  servers(isMeant: (state: BoxState, server: string) => boolean): string {
    const names = this.timeline.boxes.filter(box => !box.isClient).map(box => box.name);
    return names.filter(name => isMeant(this.state(name), name)).join(' ');
  }

  get leaders(): string {
    return this.servers(state => state.look === 'leading');
  }

  holders(command: string): string {
    return this.servers((_state, server) =>
      this.entries(server).some(({text}) => text === command));
  }

  nextIndex(leader: string, follower: string): number | undefined {
    return this.state(leader).progress?.[follower]?.[0];
  }

  matchIndex(leader: string, follower: string): number | undefined {
    return this.state(leader).progress?.[follower]?.[1];
  }

  /** Each message under way reads like 'S1 → S2 AppendEntries term=1 …'. */
  get messages(): readonly string[] {
    const underWay = messagesAt(this.timeline, this.cursor).filter(({isLost}) => !isLost);
    return underWay.map(({flight}) => `${flight.from} → ${flight.to} ${flight.text}`);
  }

  /** Each operation that has begun reads like 'C1 get x → "3"', or ends in '→ ?' without answer. */
  get operations(): readonly string[] {
    const {event} = this.cursor;
    return this.timeline.operations.filter(({startEvent}) => startEvent <= event)
      .map(({box, text, end}) => {
        const outcome = end !== undefined && end.event <= event ? end.outcome : '?';
        return `${box} ${text} → ${outcome}`;
      });
  }

  /** A failed claim shows this. */
  describe(): string {
    const servers = this.timeline.boxes.filter(box => !box.isClient).map(({name}) => {
      const {event: _event, lastEntry: _lastEntry, look: _look, ...state} = this.state(name);
      return `${name} [${this.terms(name)}] [${this.log(name)}] ${JSON.stringify(state)}`;
    });
    const safety = JSON.stringify(this.safety);
    return [...servers, ...this.messages, ...this.operations, safety].join('\n');
  }

  private entries(server: string): readonly DrawnEntry[] {
    const state = this.state(server);
    const entries = [...entriesByIndex(this.timeline, state).values()].reverse();
    return entries.filter(entry => entry.index > state.snapshotIndex);
  }
}
