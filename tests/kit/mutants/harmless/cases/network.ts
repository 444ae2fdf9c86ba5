/** Harmless variants of lab 2. */
import {ALWAYS} from '../conditions';
import type {Cases} from '../variants';

const PACKETS = {
  ...ALWAYS,
  'an object': 'packet.text.startsWith("{")',
  'a falsy message': '!JSON.parse(packet.text)',
  'a long message': 'packet.text.length > 100',
  'a message to itself': 'packet.from === packet.to',
};

export const cases: Cases = {
  handlers: {
    dispatch: {
      units: ['2'], file: 'network.ts', before: '      this.options.schedule(this.drawDelayMs(),',
      omissions: {
        drops: 'return;',
        delays: 'return this.options.schedule(1000, () => this.deliver(packet));',
      },
      conditions: PACKETS,
    },
    deliver: {
      units: ['2', '3'], file: 'network.ts', before: '      endpoint.arrived.push(packet);\n',
      omissions: {drops: 'return;'},
      conditions: {...ALWAYS, 'while another waits': 'endpoint.arrived.length > 0'},
    },
    'a decoder': {
      units: ['2'], file: 'framing.ts', before: '      if (this.isComplete()) frames.push(',
      omissions: {'drops a frame': 'this.takeFrame();'},
      conditions: {
        always: 'this.isComplete()',
        'after the first of a chunk': 'this.isComplete() && frames.length > 0',
        'at the end of a chunk': 'this.isComplete() && rest.length === 0',
        'if it is long': 'this.isComplete() && this.body.length > 255',
      },
    },
  },
  slips: {
    'a decoder refuses every body': {
      units: ['2'], file: 'framing.ts', edits: [['JSON.parse(text)', 'JSON.parse(`${text},`)']],
    },
    'a decoder has a limit that is too low': {
      units: ['2'], file: 'framing.ts',
      edits: [['bytes > this.limits', 'bytes > 255 || bytes > this.limits']],
    },
  },
  samples: [
    {
      variant: 'dispatch drops always',
      unit: '2', test: 'sender-changes', wasMarkedBy: 'network-sends-what-it-was',
      says: /^S2 received nothing — a message must arrive once/,
    },
    {
      variant: 'deliver drops while another waits',
      unit: '2', test: 'duplicates-apart', wasMarkedBy: 'network-gives-own-copies',
      says: /^S2 received nothing/,
    },
    {
      variant: 'dispatch delays always',
      unit: '2', test: 'replaced-endpoint', wasMarkedBy: 'network-former-endpoint-is-dead',
      says: /^S1 received nothing/,
    },
    {
      variant: 'a decoder drops a frame always',
      unit: '2', test: 'chunk-1', wasMarkedBy: 'frames-come-back-in-order',
      says: /returned no frame/,
    },
    {
      variant: 'a decoder drops a frame always',
      unit: '2', test: 'split-1', wasMarkedBy: 'frames-in-any-chunks',
      says: /returned no frame/,
    },
    {
      variant: 'a decoder drops a frame always',
      unit: '2', test: 'oversize-split-1', wasMarkedBy: 'frames-cost-no-others',
      says: /returned oversize/,
    },
    {
      variant: 'a decoder drops a frame always',
      unit: '2', test: 'memory-reused', wasMarkedBy: 'frames-own-their-memory',
      says: /returned no frame/,
    },
    {
      variant: 'a decoder drops a frame always',
      unit: '2', test: 'two-connections', wasMarkedBy: 'decoders-share-nothing',
      says: /returned no frame/,
    },
    {
      variant: 'a decoder refuses every body',
      unit: '2', test: 'memory-reused', wasMarkedBy: 'frames-own-their-memory',
      says: /returned not JSON/,
    },
    {
      variant: 'a decoder refuses every body',
      unit: '2', test: 'two-connections', wasMarkedBy: 'decoders-share-nothing',
      says: /returned not JSON/,
    },
  ],
};
