/** Mistakes in dispatch of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'cut-asked-at-arrival-only': {
    mistake: 'looks at the link when a message is due only',
    harms: 'progress',
    edits: [
      [`
    if (this.isCut(packet)) {
      this.tell('cut', packet);
    } else if (this.happens(this.lossProbability)) {`,
       '    if (this.happens(this.lossProbability)) {'],
    ],
    caughtBy: ['cut-when-2', 'cut-when-3'],
    says: /S2 received "a" from S1/,
  },
  'log-skips-cuts-at-sending': {
    mistake: 'does not tell the log of messages sent into a cut link',
    harms: 'nothing',
    edits: [
      [`
    if (this.isCut(packet)) {
      this.tell('cut', packet);
    } else if (this.happens(this.lossProbability)) {`, `
    if (this.isCut(packet)) {
      return;
    } else if (this.happens(this.lossProbability)) {`],
    ],
    caughtBy: ['log-4'],
    says: /RaftNetwork logged: sent S1 → S2 "a"/,
  },
  'draws-loss-late': {
    mistake: 'draws the loss when a message is due',
    harms: 'progress',
    edits: [
      [`
    } else if (this.happens(this.lossProbability)) {
      this.tell('lost', packet);
    } else {`, '    } else {'],
      ['    } else if (endpoint === undefined) {', `
    } else if (this.happens(this.lossProbability)) {
      this.tell('lost', packet);
    } else if (endpoint === undefined) {`],
    ],
    caughtBy: ['from-then-on'],
    says: /S2 received nothing/,
  },
  'loses-every-fourth': {
    mistake: 'loses every n-th message, without a draw',
    harms: 'progress',
    edits: [
      ['    } else if (this.happens(this.lossProbability)) {',
       '    } else if (this.lossProbability > 0 && ++this.count % Math.round(1 / ' +
        'this.lossProbability) === 0) {'],
      ['  private lossProbability = 0;', `
  private lossProbability = 0;
  private count = 0;`],
    ],
    caughtBy: ['loss-rate'],
    says: /each message needs its own random draw/,
  },
  'log-skips-losses': {
    mistake: 'does not tell the log of losses',
    harms: 'nothing',
    edits: [
      [`
      this.tell('lost', packet);
    } else {`, `
      return;
    } else {`],
    ],
    caughtBy: ['log-3'],
    says: /RaftNetwork logged: sent S1 → S2 "a"/,
  },
  'lost-and-delivered': {
    mistake: 'a message that is lost is delivered all the same',
    harms: 'progress',
    edits: [
      [`
      this.tell('lost', packet);
    } else {`, `
      this.tell('lost', packet);
    }
    if (!this.isCut(packet)) {`],
    ],
    caughtBy: ['exact-2', 'random-network'],
    says: /S2 received \d+ messages? after 0ms|once nothing is on its way, sent \+ duplicated/,
  },
  'delivers-in-a-microtask': {
    mistake: 'delivers a message without delay in a microtask, not by schedule',
    harms: 'progress',
    edits: [
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));', `
      const delayMs = this.drawDelayMs();
      if (delayMs === 0) queueMicrotask(() => this.deliver(packet));
      else this.options.schedule(delayMs, () => this.deliver(packet));`],
    ],
    caughtBy: ['asynchronous'],
    says: /S2 received "hello" from S1/,
  },
  'delivers-while-sending': {
    mistake: 'delivers a message without delay inside send()',
    harms: 'progress',
    edits: [
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));', `
      const delayMs = this.drawDelayMs();
      if (delayMs === 0) this.deliver(packet);
      else this.options.schedule(delayMs, () => this.deliver(packet));`],
    ],
    caughtBy: ['asynchronous'],
    says: /S2 received "hello" from S1/,
  },
  'finds-the-receiver-too-early': {
    mistake: 'looks for the receiver when a message is sent',
    harms: 'progress',
    edits: [
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));', `
      const endpoint = this.endpoints.get(packet.to);
      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet, endpoint));`],
      [`
  private deliver(packet: Packet): void {
    const endpoint = this.endpoints.get(packet.to);`,
       '  private deliver(packet: Packet, endpoint: RaftEndpoint | undefined): void {'],
    ],
    caughtBy: ['comes-up', 'restart'],
    says: /S2 received nothing/,
  },
  'sets-timers': {
    mistake: 'waits by setTimeout, not by schedule',
    harms: 'progress',
    edits: [
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));',
       '      setTimeout(() => this.deliver(packet), this.drawDelayMs());'],
    ],
    caughtBy: ['no-timer'],
    says: /RaftNetwork set a timer of its own/,
  },
});
