/**
 * Requests of clients on their way to the driver: a part of them at a time, in their order.
 *
 * A client may send ten thousand writes in one go. If the driver had them all, whatever came next
 * would wait for the last of them: a heartbeat that is due, and other clients.
 * Promises: one request is always let in, however long. What still waits has not been begun.
 * Read next: front-end.ts.
 */
const UNDER_WAY_MOST = 500;
const CHARACTERS_MOST = 1_000_000;

export interface QueuedRequest {
  /** How long it is, roughly. */
  readonly characters: number;
  begin(): void;
  /** It has not begun, and will not. */
  refuse(): void;
}

export class RequestQueue {
  private readonly waiting: QueuedRequest[] = [];
  private readonly underWay = new Set<QueuedRequest>();
  private characters = 0;

  add(request: QueuedRequest): void {
    this.waiting.push(request);
    this.letIn();
  }

  /** It was answered, or nobody waits for it any longer. */
  ended(request: QueuedRequest): void {
    if (!this.underWay.delete(request)) return;
    this.characters -= request.characters;
    this.letIn();
  }

  /** Nothing that is under way will be answered: it is in nobody's way any longer. */
  forgetUnderWay(): void {
    this.underWay.clear();
    this.characters = 0;
    this.letIn();
  }

  /** Takes out those that have not begun, oldest first. */
  takeWaiting(): readonly QueuedRequest[] {
    return this.waiting.splice(0);
  }

  private letIn(): void {
    for (let next = this.waiting[0]; next !== undefined; next = this.waiting[0]) {
      const isFull = this.underWay.size >= UNDER_WAY_MOST ||
        this.characters + next.characters > CHARACTERS_MOST;
      if (isFull && this.underWay.size > 0) return;
      this.waiting.shift();
      this.underWay.add(next);
      this.characters += next.characters;
      next.begin();
    }
  }
}
