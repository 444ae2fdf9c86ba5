/**
 * Watches the sessions of a client's requests for a serial that a store would take for a retry.
 *
 * Read next: many-clients-guest.ts.
 */
import type {KvSession} from '#raft';

export class RisingSerials {
  private readonly lastByClient = new Map<string, number>();

  /** Notes the session of a new operation. Returns the serial before it, if that was not lower. */
  note({clientId, serial}: KvSession): number | undefined {
    const last = this.lastByClient.get(clientId);
    this.lastByClient.set(clientId, serial);
    return last !== undefined && serial <= last ? last : undefined;
  }
}
