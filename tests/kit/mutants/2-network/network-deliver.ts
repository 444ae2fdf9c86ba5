/** Mistakes in deliver of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'one-message-for-all': {
    mistake: 'remembers the last message sent and delivers that',
    harms: 'data',
    edits: [
      ['  private deliver(packet: Packet): void {', `
  private last: Packet | undefined;

  private deliver(given: Packet): void {
    const packet = {...given, text: this.last?.text ?? given.text};`],
      ['    this.tell(\'sent\', packet);', `
    this.last = packet;
    this.tell('sent', packet);`],
    ],
    caughtBy: ['in-order', 'random-network'],
    says: /messages with the same link|a message arrives unchanged/,
  },
  'cut-asked-at-sending-only': {
    mistake: 'looks at the link when a message is sent only',
    harms: 'progress',
    edits: [
      [`
    const endpoint = this.endpoints.get(packet.to);
    if (this.isCut(packet)) {
      this.tell('cut', packet);
    } else if`, `
    const endpoint = this.endpoints.get(packet.to);
    if`],
    ],
    caughtBy: ['cut-when-4'],
    says: /S2 received "a" from S1/,
  },
  'log-skips-cuts-on-the-way': {
    mistake: 'does not tell the log of messages cut on their way',
    harms: 'nothing',
    edits: [
      [`
    const endpoint = this.endpoints.get(packet.to);
    if (this.isCut(packet)) {
      this.tell('cut', packet);`, `
    const endpoint = this.endpoints.get(packet.to);
    if (this.isCut(packet)) {
      return;`],
    ],
    caughtBy: ['log-5'],
    says: /RaftNetwork logged: sent S1 → S2 "a"/,
  },
  'waits-for-the-link': {
    mistake: 'tries again later when the link is cut',
    harms: 'progress',
    edits: [
      [`
    const endpoint = this.endpoints.get(packet.to);
    if (this.isCut(packet)) {
      this.tell('cut', packet);`, `
    const endpoint = this.endpoints.get(packet.to);
    if (this.isCut(packet)) {
      this.options.schedule(10, () => this.deliver(packet));`],
    ],
    caughtBy: ['cut-when-4', 'log-5'],
    says: /S2 received "a" from S1|RaftNetwork logged: sent S1 → S2 "a"/,
  },
  'draws-loss-twice': {
    mistake: 'draws the loss when a message is sent and when it is due',
    harms: 'progress',
    edits: [
      ['    } else if (endpoint === undefined) {', `
    } else if (this.happens(this.lossProbability)) {
      this.tell('lost', packet);
    } else if (endpoint === undefined) {`],
    ],
    caughtBy: ['loss-rate'],
    says: /each message needs its own random draw/,
  },
  'queues-for-the-absent': {
    mistake: 'keeps messages for a server that has no endpoint yet',
    harms: 'progress',
    edits: [
      [`
    } else if (endpoint === undefined) {
      this.tell('away', packet);`, `
    } else if (endpoint === undefined) {
      this.waiting.push(packet);`],
      ['  private lossProbability = 0;', `
  private readonly waiting: Packet[] = [];
  private lossProbability = 0;`],
      ['    this.endpoints.set(server, endpoint);', `
    this.endpoints.set(server, endpoint);
    endpoint.arrived.push(...this.waiting.filter(packet => packet.to === server));`],
    ],
    caughtBy: ['away'],
    says: /S2 received "too early" from S1/,
    golden: true,
  },
  'log-skips-the-absent': {
    mistake: 'does not tell the log of messages that found nobody',
    harms: 'nothing',
    edits: [['      this.tell(\'away\', packet);', '      return;']],
    caughtBy: ['log-2'],
    says: /RaftNetwork logged: sent S1 → S3 "a"/,
  },
  'tells-delivery-too-early': {
    mistake: 'tells the log of a delivery when the message leaves',
    harms: 'nothing',
    edits: [
      [`
      endpoint.arrived.push(packet);
      this.tell('delivered', packet);`, '      endpoint.arrived.push(packet);'],
      ['      this.options.schedule(this', `
      this.tell('delivered', packet);
      this.options.schedule(this`],
    ],
    caughtBy: ['log-2', 'log-5'],
    says: /the debug log gets one event for each thing/,
  },
  'waits-for-few': {
    mistake: 'keeps the newest twelve hundred messages that wait for a server, and no more',
    harms: 'progress',
    edits: [
      ['      endpoint.arrived.push(packet);', `
      endpoint.arrived.push(packet);
      if (endpoint.arrived.length > 1_200) endpoint.arrived.shift();`],
    ],
    caughtBy: ['long-queue', 'any-scale'],
    says: /S7 received|S2 did not receive message 1 of/,
  },
  'log-skips-deliveries': {
    mistake: 'does not tell the log of deliveries',
    harms: 'nothing',
    edits: [['      this.tell(\'delivered\', packet);\n', '']],
    caughtBy: ['log-1', 'random-network'],
    says: /the debug log gets one event|once nothing is on its way,/,
  },
});
