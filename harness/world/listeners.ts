/**
 * Who listens to what: an event is told only to those that have a method for it.
 *
 * A world has a million events and some thirty checks, and a check waits for three kinds of event
 * out of fifteen. Asking each of them each time costs more than what they do.
 * Promises: listeners are told in the order in which they were added. One that is added or removed
 * while an event is told hears the next one, or has heard the last.
 * Read next: world.ts; protocols/raft/cluster/raft-watch.ts.
 */

type Listening<Listener, Event extends keyof Listener> =
  Listener & Required<Pick<Listener, Event>>;

/** By the name of the event, those that have a method for it. */
export type ByEvent<Listener> = {
  readonly [Event in keyof Listener]-?: readonly Listening<Listener, Event>[];
};

export class Listeners<Listener extends object> {
  readonly by = {} as {-readonly [Event in keyof Listener]-?: ByEvent<Listener>[Event]};
  private readonly events: readonly (keyof Listener)[];

  /** @param events the names of all optional methods of a listener. */
  constructor(events: Readonly<Record<keyof Listener, true>>) {
    this.events = Object.keys(events) as (keyof Listener)[];
    for (const event of this.events) this.by[event] = [];
  }

  /** They listen until the returned function is called. */
  add(...listeners: readonly Listener[]): () => void {
    for (const event of this.events) this.addFor(event, listeners);
    return () => {
      for (const event of this.events) {
        this.by[event] = this.by[event].filter(listener => !listeners.includes(listener));
      }
    };
  }

  private addFor<Event extends keyof Listener>(event: Event, listeners: readonly Listener[]): void {
    const added = listeners.filter((listener): listener is Listening<Listener, Event> =>
      listener[event] !== undefined);
    if (added.length > 0) this.by[event] = [...this.by[event], ...added];
  }
}
