/** Mistakes in accept of network.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(2, 'network.ts', {
  'takes-strangers': {
    mistake: 'takes messages to servers that do not exist',
    harms: 'nothing',
    edits: [
      [`
    this.requireServer(to);
    const text`, '    const text'],
    ],
    caughtBy: ['refused-2'],
    says: /The call send\("S9", "a"\) was accepted/,
  },
  'copies-one-level': {
    mistake: 'copies the outer object of a message only',
    harms: 'data',
    edits: [
      [`
    const text = JSON.stringify(message) as string | undefined;
    if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`, `
    const text = typeof message === 'object' && message !== null && !Array.isArray(message)
      ? {...message} : message as never;`],
      [`
message: JSON.parse(packet.text) as Json};
  }`, `
message: packet.text as Json};
  }`],
      ['    this.write?.({what, from, to, message: JSON.parse(text) as Json});',
       '    this.write?.({what, from, to, message: structuredClone(text)});'],
    ],
    caughtBy: ['receiver-changes', 'two-receivers'],
    says: /never share a message object/,
  },
  'copies-when-received': {
    mistake: 'copies a message when it is received, not when it is sent',
    harms: 'data',
    edits: [
      [`
    const text = JSON.stringify(message) as string | undefined;
    if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`,
       '    const text = message as never;'],
      [`
message: JSON.parse(packet.text) as Json};
  }`, `
message: structuredClone(packet.text) as Json};
  }`],
      ['    this.write?.({what, from, to, message: JSON.parse(text) as Json});',
       '    this.write?.({what, from, to, message: structuredClone(text)});'],
    ],
    caughtBy: ['sender-changes'],
    says: /a message must arrive as it was when it was/,
  },
  'log-gets-the-message-itself': {
    mistake: 'shows the debug log the very object that is received',
    harms: 'data',
    edits: [
      [`
    const text = JSON.stringify(message) as string | undefined;
    if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`,
       '    const text = JSON.parse(JSON.stringify(message)) as never;'],
      [`
message: JSON.parse(packet.text) as Json};
  }`, `
message: structuredClone(packet.text) as Json};
  }`],
      ['    this.write?.({what, from, to, message: JSON.parse(text) as Json});',
       '    this.write?.({what, from, to, message: text});'],
    ],
    caughtBy: ['log-shares-nothing'],
    says: /never share a message object/,
  },
  'one-copy-for-both': {
    mistake: 'hands the same copy to both receipts of a duplicated message',
    harms: 'data',
    edits: [
      [`
    const text = JSON.stringify(message) as string | undefined;
    if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`,
       '    const text = JSON.parse(JSON.stringify(message)) as never;'],
      [`
message: JSON.parse(packet.text) as Json};
  }`, `
message: packet.text as Json};
  }`],
      ['    this.write?.({what, from, to, message: JSON.parse(text) as Json});',
       '    this.write?.({what, from, to, message: structuredClone(text)});'],
    ],
    caughtBy: ['duplicates-apart'],
    says: /never share a message object/,
  },
  'shares-the-object': {
    mistake: 'hands over the very object that was sent',
    harms: 'data',
    edits: [
      [`
    const text = JSON.stringify(message) as string | undefined;
    if (text === undefined) throw new TypeError(\`message is no JSON: \${typeof message}\`);`,
       '    const text = message as never;'],
      [`
message: JSON.parse(packet.text) as Json};
  }`, `
message: packet.text as Json};
  }`],
      ['    this.write?.({what, from, to, message: JSON.parse(text) as Json});',
       '    this.write?.({what, from, to, message: text});'],
    ],
    caughtBy: ['sender-changes', 'receiver-changes', 'two-receivers'],
    says: /a message must arrive as it was when it was|never share a message object/,
    golden: true,
  },
  'drops-falsy-messages': {
    mistake: 'takes null, false, 0 and the empty text for no message',
    harms: 'progress',
    edits: [
      ['    if (!this.isCurrent(sender)) return;',
       '    if (!this.isCurrent(sender) || !message) return;'],
    ],
    caughtBy: ['any-json'],
    says: /S2 received \[\] from S1, \{\} from S1,/,
  },
  'not-to-itself': {
    mistake: 'does not let a server send to itself',
    harms: 'progress',
    edits: [
      ['    if (!this.isCurrent(sender)) return;',
       '    if (!this.isCurrent(sender) || to === sender.server) return;'],
    ],
    caughtBy: ['fully-connected'],
    says: /S1 reached S2, S3, S4, S5/,
  },
  'the-dead-send': {
    mistake: 'an endpoint that was replaced still sends',
    harms: 'data',
    edits: [['    if (!this.isCurrent(sender)) return;\n', '']],
    caughtBy: ['replaced-endpoint'],
    says: /S2 received "from the dead" from S1/,
    hint: /^Does send\(\) check/,
  },
  'copies-travel-together': {
    mistake: 'both copies of a message have the same delay',
    harms: 'nothing',
    edits: [
      [`
    this.dispatch(packet);
    if (this.happens(this.duplicationProbability)) {
      this.tell('duplicated', packet);
      this.dispatch(packet);
    }`, `
    const twice = this.happens(this.duplicationProbability);
    if (twice) this.tell('duplicated', packet);
    this.dispatch(packet, twice ? 2 : 1);`],
      ['  private dispatch(packet: Packet): void {',
       '  private dispatch(packet: Packet, copies: number): void {'],
      ['      this.options.schedule(this.drawDelayMs(), () => this.deliver(packet));', `
      const delayMs = this.drawDelayMs();
      for (let copy = 0; copy < copies; copy++) {
        this.options.schedule(delayMs, () => this.deliver(packet));
      }`],
    ],
    caughtBy: ['copies-part', 'random-network'],
    says: /each copy of a duplicated|once nothing is on its way,/,
  },
  'draws-duplication-late': {
    mistake: 'decides when a message is due whether it arrives twice',
    harms: 'progress',
    edits: [
      [`
    if (this.happens(this.duplicationProbability)) {
      this.tell('duplicated', packet);
      this.dispatch(packet);
    }
`, ''],
      ['      endpoint.arrived.push(packet);', `
      endpoint.arrived.push(packet);
      if (this.happens(this.duplicationProbability)) {
        this.tell('duplicated', packet);
        endpoint.arrived.push(packet);
        this.tell('delivered', packet);
      }`],
    ],
    caughtBy: ['copies-part', 'from-then-on'],
    says: /each copy of a duplicated|a new setting applies/,
  },
  'copies-of-copies': {
    mistake: 'a copy may be copied again',
    harms: 'progress',
    edits: [
      [`
      this.tell('duplicated', packet);
      this.dispatch(packet);`, `
      this.tell('duplicated', packet);
      this.dispatch(packet);
      if (this.happens(this.duplicationProbability / 2)) this.dispatch(packet);`],
    ],
    caughtBy: ['exact-4', 'random-network'],
    says: /a probability of 0 or 1, or|once nothing is on its way,/,
  },
  'log-skips-copies': {
    mistake: 'does not tell the log of second copies',
    harms: 'nothing',
    edits: [['      this.tell(\'duplicated\', packet);\n', '']],
    caughtBy: ['log-6'],
    says: /RaftNetwork logged: delivered S1 → S2/,
  },
});
