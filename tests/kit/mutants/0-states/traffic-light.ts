/** Mistakes in states/traffic-light.ts. */
import {mutantsOf} from '../mutants-of';

export const mutants = mutantsOf(0, 'states/traffic-light.ts', {
  'T-counts-rounds': {
    mistake: 'counts the rounds in its state',
    harms: 'progress',
    edits: [
      ['  readonly ticks: number;', '  readonly ticks: number;\n  readonly rounds?: number;'],
      ['const changed = {ticks: 0, isPressed: false};',
       'const changed = {ticks: 0, isPressed: false, rounds: (memory.rounds ?? 0) + 1};'],
    ],
    caughtBy: ['states-return'],
    says: /still reaches new states/,
    golden: true,
  },
  'T-counts-walkers': {
    mistake: 'counts the people who have pressed a button',
    harms: 'progress',
    edits: [
      ['  readonly ticks: number;', '  readonly ticks: number;\n  readonly walkers?: number;'],
      ['{...memory, isPressed: true}',
       '{...memory, isPressed: true, walkers: (memory.walkers ?? 0) + 1}'],
      ['const changed = {ticks: 0, isPressed: false};',
       'const changed = {ticks: 0, isPressed: false, walkers: memory.walkers ?? 0};'],
    ],
    caughtBy: ['states-return'],
    says: /After \d+ events the crossing still reaches new states/,
    golden: true,
  },
  'T-no-yellow': {
    mistake: 'goes from green to red',
    harms: 'progress',
    edits: [['if (next === \'yellow\') return', 'if (next === undefined) return']],
    caughtBy: ['first-road', 'turns', 'press-1'],
    says: /went from green to red/,
  },
  'T-both-go': {
    mistake: 'gives the other road green while cars still have yellow',
    harms: 'data',
    edits: [['return {ew: after(ew), ns: after(ns), memory: changed};',
             'return {ew: ew === \'red\' ? \'green\' : \'yellow\', ' +
             'ns: ns === \'red\' ? \'green\' : \'yellow\', memory: changed};']],
    caughtBy: ['first-road', 'turns'],
    says: /Cars may drive on both roads/,
  },
  'T-nobody-goes': {
    mistake: 'stops both roads after yellow',
    harms: 'progress',
    edits: [
      ['return {ew: ew === \'red\' ? \'green\' : \'red\',', 'return {ew: \'red\','],
      ['ns: ns === \'red\' ? \'green\' : \'red\',', 'ns: \'red\','],
    ],
    caughtBy: ['first-road'],
    says: /the other road did not turn green/,
  },
  'T-one-tick-more': {
    mistake: 'green lasts a tick longer',
    harms: 'progress',
    edits: [['return ticks >= (', 'return ticks > (']],
    caughtBy: ['first-road', 'press-2'],
    says: /is still green after \d+ ticks/,
    golden: true,
  },
  'T-yellow-for-four': {
    mistake: 'yellow lasts 4 ticks',
    harms: 'progress',
    edits: [['ticks === YELLOW_TICKS', 'ticks === YELLOW_TICKS - 1']],
    caughtBy: ['first-road', 'turns'],
    says: /had yellow for only 4 ticks/,
  },
  'T-forgets-the-press': {
    mistake: 'remembers a press until the next tick only',
    harms: 'progress',
    edits: [
      ['{ew, ns, memory: {...memory, ticks}}', '{ew, ns, memory: {ticks, isPressed: false}}'],
    ],
    caughtBy: ['press-1', 'press-2'],
    says: /is still green after 10 ticks/,
  },
  'T-stops-at-once': {
    mistake: 'does not wait for the 10th tick',
    harms: 'progress',
    edits: [['isPressed ? GREEN_TICKS_LEAST', 'isPressed ? 1']],
    caughtBy: ['press-1', 'press-2', 'ten-presses'],
    says: /had green for only \d+ ticks?/,
  },
  'T-colours-without-a-tick': {
    mistake: 'a press turns the light to yellow itself',
    harms: 'progress',
    edits: [['    return colour === \'green\' ?', `
    if (colour === 'green' && memory.ticks >= GREEN_TICKS_LEAST) {
      return {ew: after(ew), ns: after(ns), memory: {ticks: 0, isPressed: false}};
    }
    return colour === 'green' ?`]],
    caughtBy: ['press-4', 'press-5'],
    says: /made ew yellow at once/,
  },
  'T-never-forgets-a-press': {
    mistake: 'takes a press along to the next green',
    harms: 'progress',
    edits: [['const changed = {ticks: 0, isPressed: false};',
             'const changed = {ticks: 0, isPressed: memory.isPressed};']],
    caughtBy: ['press-1', 'ten-presses'],
    says: /had green for only \d+ ticks — without a press/,
  },
  'T-remembers-any-press': {
    mistake: 'takes a press for the road that has red as one for the other',
    harms: 'progress',
    edits: [['return colour === \'green\' ? {', 'return colour !== \'yellow\' ? {']],
    caughtBy: ['press-for-nothing'],
    says: /had green for only \d+ ticks — without a press/,
  },
  'T-press-starts-anew': {
    mistake: 'waits for 10 ticks after the press',
    harms: 'progress',
    edits: [['{...memory, isPressed: true}', '{ticks: 0, isPressed: true}']],
    caughtBy: ['press-2', 'press-5'],
    says: /is still green after/,
  },
  'T-variable': {
    mistake: 'keeps the press in a variable of the file',
    harms: 'progress',
    edits: [
      ['{...memory, isPressed: true}', '(isWaited = true, memory)'],
      ['colourAfter(ew === \'red\' ? ns : ew, {...memory, ticks})',
       'colourAfter(ew === \'red\' ? ns : ew, {isPressed: isWaited, ticks})'],
      ['  const changed = {', '  isWaited = false;\n  const changed = {'],
      ['/** Of the road that', 'let isWaited = false;\n\n/** Of the road that'],
    ],
    caughtBy: ['equal-futures'],
    says: /two different results for '.*' in the same state/,
  },
  'T-writes-to-the-state': {
    mistake: 'changes the state that it was given',
    harms: 'progress',
    edits: [['  const ticks = memory.ticks + 1;',
             '  const ticks = ++(memory as {ticks: number}).ticks;']],
    caughtBy: ['first-road', 'turns', 'any-order'],
    says: /nextState threw TypeError/,
    golden: true,
  },
});
