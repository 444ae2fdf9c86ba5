/** Harmless variants of lab 7d. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const KINDS = {'a message': 'effect.kind === "send"', 'an answer': 'effect.kind === "result"'};
const BESIDE_ANOTHER = 'beside another connection';

export const cases: Cases = {
  handlers: {
    letOut: {
      units: ['7d'], file: 'driver.ts', before: '    if (effect.kind === \'send\') this.parts',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        ...KINDS,
        'while inputs wait': 'this.inputs.length > 0',
        'a message to S2': 'effect.kind === "send" && effect.to === "S2"',
      },
    },
    save: {
      units: ['7d'], file: 'driver.ts', before: '    for (const effect of leaving)',
      omissions: {'drops the held effects': 'return;'},
      conditions: {...ALWAYS, 'if there are several': 'leaving.length > 1'},
    },
    carryOut: {
      units: ['7d'], file: 'driver.ts', before: '          if (this.mustSync) this.held',
      omissions: {
        delays: 'if (!this.mustSync) { setTimeout(() => this.letOut(effect), 5); break; }',
      },
      conditions: KINDS,
    },
    take: {
      units: ['7d'], file: 'driver.ts', before: '    this.inputs.push(input);\n',
      omissions: {drops: 'return;'},
      conditions: {
        'a message': 'input.kind === "receive"',
        'a call': 'input.kind === "call"',
        'a timer': 'input.kind === "timer"',
        'while busy': '!this.isIdle',
      },
    },
    send: {
      units: ['7d'], file: 'transport.ts', before: '    let link = this.links.get(to);\n',
      omissions: {drops: 'return;'},
      conditions: {...ALWAYS, 'a long message': 'JSON.stringify(message).length > 200'},
    },
    'the receiving transport': {
      units: ['7d'], file: 'transport.ts', before: '        this.parts.deliver(',
      omissions: {drops: 'return;'},
      conditions: {
        ...ALWAYS,
        [BESIDE_ANOTHER]: 'this.accepted.size > 1',
        'on an older connection': '[...this.accepted].at(-1) !== connection',
        'a plain value': 'typeof frame.message !== "object"',
      },
    },
    accept: {
      units: ['7d'], file: 'transport.ts', before: '    this.accepted.add(connection);\n',
      omissions: {refuses: 'return connection.close();'},
      conditions: {[BESIDE_ANOTHER]: 'this.accepted.size > 0'},
    },
  },
  slips: {
    'a new connection drops the messages that waited': {
      units: ['7d'], file: 'transport.ts',
      edits: [['const frame of frames)', 'const frame of frames.slice(0, 1))']],
    },
    'a stranger is ignored but not closed': {
      units: ['7d'], file: 'transport.ts',
      edits: [['        if (isRefused) connection.close();\n', '']],
    },
  },
  samples: [
    {
      variant: 'letOut drops an answer', unit: '7d', test: 'driver-order',
      wasMarkedBy: 'driver-sends-in-order', says: /expected next: the answer to call 1/,
    },
    {
      variant: 'save drops the held effects always', unit: '7d', test: 'whole-servers',
      wasMarkedBy: 'no-write-is-lost',
    },
    {
      variant: 'the receiving transport drops always', unit: '7d', test: 'introduction-1',
      wasMarkedBy: 'transport-knows-who-speaks', says: /^S1 never received "true" from S2/,
    },
    {
      variant: 'a stranger is ignored but not closed', unit: '7d', test: 'introduction-1',
      wasMarkedBy: 'transport-knows-who-speaks', says: /^S1 kept a connection open/,
    },
    {
      variant: `accept refuses ${BESIDE_ANOTHER}`, unit: '7d', test: 'connections-apart',
      wasMarkedBy: 'transport-keeps-connections-apart', says: /when "from S3" was expected/,
    },
  ],
};
