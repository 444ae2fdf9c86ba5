/**
 * What a person does to a cluster beside what a search does: timers ring, links are cut, time
 * passes.
 *
 * Read next: story.ts, which writes and reads them; hand-clocks.ts.
 */
import type {BoxId} from '../../host/box';

export type HandAct =
  /** Electives: what a server is told. The arguments are JSON. */
  | {
    readonly kind: 'call'; readonly server: BoxId;
    readonly method: string; readonly arguments: string;
  }
  | {
    readonly kind: 'lose'; readonly from: BoxId; readonly server: BoxId; readonly message: string;
  }
  /** At once, or in the middle of its next work, after so many steps of it. */
  | {readonly kind: 'crash'; readonly server: BoxId; readonly after?: number}
  | {readonly kind: 'start'; readonly server: BoxId}
  /** The next timer of a server rings, whatever the other clocks say. */
  | {readonly kind: 'ring'; readonly server: BoxId}
  /** Clocks run for so long, and messages arrive in 1 ms. */
  | {readonly kind: 'pass'; readonly ms: number}
  /** Clocks run for so long, messages take 20 ms, and servers without timers borrow the kit's. */
  | {readonly kind: 'run'; readonly ms: number}
  /** The election timeouts that the kit lends are from now on between this time and its double. */
  | {readonly kind: 'timeouts'; readonly shortestMs: number; readonly seed: number}
  | {readonly kind: 'lose all'}
  /**
   * Messages between two servers arrive, and so do their answers, until none is left. Each round
   * takes a millisecond.
   */
  | {
    readonly kind: 'exchange'; readonly from: BoxId; readonly server: BoxId;
    readonly roundsMax?: number;
  }
  /** The messages that have waited for a person go the rest of their way while the cluster runs. */
  | {readonly kind: 'travel on'}
  /** A rule of the model for lectures changes from now on, on crashed servers too. */
  | {readonly kind: 'switch'; readonly rule: string; readonly isOn: boolean}
  | {
    readonly kind: 'cut' | 'heal'; readonly from: BoxId; readonly server: BoxId;
    /** The link back, from `server` to `from`, stays as it is. */
    readonly isOneWay?: true;
  };

interface Form {
  readonly pattern: RegExp;
  read(words: readonly string[]): HandAct;
}

/** Told to a person who wrote something else. */
export const HAND_ACTS = [
  'lose S1 → S2 RequestVote t1', 'crash S1', 'crash S1 after 2 more steps', 'start S1',
  "S1's timer fires", 'wait 100 ms', 'cut S1 and S2', 'heal S1 and S2', 'run for 100 ms',
  'S1 and S2 exchange messages', 'lose all messages',
] as const;

export const HAND_FORMS: readonly Form[] = [
  {
    pattern: /^lose +(?:\d+ +)?([A-Z]\d*) *(?:→|->) *([A-Z]\d*) +(\S.*)$/,
    read: ([from = '', server = '', message = '']) => ({kind: 'lose', from, server, message}),
  },
  {pattern: /^crash ([A-Z]\d*)$/, read: ([server = '']) => ({kind: 'crash', server})},
  {
    pattern: /^crash ([A-Z]\d*) after (\d+) (?:more steps?|steps? of its next work)$/,
    read: ([server = '', after]) => ({kind: 'crash', server, after: Number(after)}),
  },
  {pattern: /^start ([A-Z]\d*)$/, read: ([server = '']) => ({kind: 'start', server})},
  {pattern: /^([A-Z]\d*)['’]s timer fires$/, read: ([server = '']) => ({kind: 'ring', server})},
  {pattern: /^wait (\d+) ?ms$/, read: ([ms]) => ({kind: 'pass', ms: Number(ms)})},
  // Stored stories may have the next two forms.
  {pattern: /^a timer of ([A-Z]\d*) rings$/, read: ([server = '']) => ({kind: 'ring', server})},
  {pattern: /^(\d+) ?ms pass(?:es)?$/, read: ([ms]) => ({kind: 'pass', ms: Number(ms)})},
  {pattern: /^run for (\d+) ?ms$/, read: ([ms]) => ({kind: 'run', ms: Number(ms)})},
  {
    pattern: /^draw timeouts from ([1-9]\d{0,5}) ?ms up with seed (\d{1,10})$/,
    read: ([ms, seed]) => ({kind: 'timeouts', shortestMs: Number(ms), seed: Number(seed)}),
  },
  {pattern: /^lose all messages$/, read: () => ({kind: 'lose all'})},
  {
    pattern: /^([A-Z]\d*) and ([A-Z]\d*) exchange messages$/,
    read: ([from = '', server = '']) => ({kind: 'exchange', from, server}),
  },
  {
    pattern: /^([A-Z]\d*) and ([A-Z]\d*) exchange messages for ([1-9]\d?) ?ms$/,
    read: ([from = '', server = '', ms]) =>
      ({kind: 'exchange', from, server, roundsMax: Number(ms)}),
  },
  {pattern: /^the messages travel on$/, read: () => ({kind: 'travel on'})},
  {
    pattern: /^switch (on|off) ([a-z][a-z-]*)$/,
    read: ([position, rule = '']) => ({kind: 'switch', rule, isOn: position === 'on'}),
  },
  {
    pattern: /^(cut|heal) ([A-Z]\d*) and ([A-Z]\d*)$/,
    read: ([kind, from = '', server = '']) =>
      ({kind: kind === 'cut' ? 'cut' : 'heal', from, server}),
  },
  {
    pattern: /^(cut|heal) ([A-Z]\d*) *(?:→|->) *([A-Z]\d*)$/,
    read: ([kind, from = '', server = '']) =>
      ({kind: kind === 'cut' ? 'cut' : 'heal', from, server, isOneWay: true}),
  },
  {
    pattern: /^([A-Z]\d*): ([a-z]\w*)(?: +(\{.*\}))?$/i,
    read: ([server = '', method = '', given = '{}']) =>
      ({kind: 'call', server, method, arguments: JSON.stringify(JSON.parse(given))}),
  },
];

export function writeHandAct(act: HandAct): string {
  switch (act.kind) {
    case 'call': {
      const {server, method, arguments: given} = act;
      return `${server}: ${method}${given === '{}' ? '' : ` ${given}`}`;
    }
    case 'lose': return `lose ${act.from} → ${act.server}  ${act.message}`;
    case 'crash': {
      const {server, after} = act;
      if (after === undefined) return `crash ${server}`;
      return `crash ${server} after ${after} more ${after === 1 ? 'step' : 'steps'}`;
    }
    case 'start': return `start ${act.server}`;
    case 'ring': return `${act.server}'s timer fires`;
    case 'pass': return `wait ${act.ms} ms`;
    case 'run': return `run for ${act.ms} ms`;
    case 'timeouts': return `draw timeouts from ${act.shortestMs} ms up with seed ${act.seed}`;
    case 'lose all': return 'lose all messages';
    case 'exchange': {
      const limit = act.roundsMax === undefined ? '' : ` for ${act.roundsMax} ms`;
      return `${act.from} and ${act.server} exchange messages${limit}`;
    }
    case 'travel on': return 'the messages travel on';
    case 'switch': return `switch ${act.isOn ? 'on' : 'off'} ${act.rule}`;
    case 'cut':
    case 'heal': return `${act.kind} ${act.from} ${act.isOneWay ? '→' : 'and'} ${act.server}`;
  }
}

/** The servers that it names. */
export function namesInHandAct(act: HandAct): readonly BoxId[] {
  if (!('server' in act)) return [];
  return 'from' in act ? [act.from, act.server] : [act.server];
}

const KINDS: Readonly<Record<HandAct['kind'], true>> = {
  call: true, lose: true, crash: true, start: true, ring: true, pass: true, cut: true, heal: true,
  run: true, 'lose all': true, exchange: true, timeouts: true, 'travel on': true, switch: true,
};

export function isHandAct<A extends {readonly kind: string}>(act: A | HandAct): act is HandAct {
  return Object.hasOwn(KINDS, act.kind);
}
