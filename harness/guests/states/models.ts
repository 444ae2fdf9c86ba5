/**
 * Small systems to explore: what they are is told in the handout of lab 0.
 *
 * Promises: a state is plain JSON, nextState is a function of it and the event alone, and the
 * states come to an end.
 * Read next: explorer.ts.
 */
import {VALUES_TO_COPY} from '../awkward-values';

export interface NamedModel {
  readonly initialState: unknown;
  readonly events: readonly string[];
  nextState(state: unknown, event: string): unknown;
}

/** States of one model have one type, which those who get them by name cannot know. */
function model<State>(
  initialState: State, events: readonly string[],
  nextState: (state: State, event: string) => State,
): NamedModel {
  return {initialState, events, nextState: nextState as NamedModel['nextState']};
}

type Name = 'S1' | 'S2' | 'S3';

/** 'S2 votes for S3' is ['S2', 'votes for S3']. */
function said(event: string): readonly [Name, string] {
  return [event.slice(0, 2) as Name, event.slice(3)];
}

interface Lock {
  readonly S1: Holder;
  readonly S2: Holder;
  readonly isTaken: boolean;
}
type Holder = 'away' | 'saw it free' | 'inside';

/** Each looks whether the lock is free, and takes it in a second step. */
const lock = model<Lock>(
  {S1: 'away', S2: 'away', isTaken: false}, ['S1 goes on', 'S2 goes on'],
  (state, event) => {
    const who = said(event)[0] as 'S1' | 'S2';
    switch (state[who]) {
      case 'away': return state.isTaken ? state : {...state, [who]: 'saw it free'};
      case 'saw it free': return {...state, [who]: 'inside', isTaken: true};
      case 'inside': return {...state, [who]: 'away', isTaken: false};
    }
  },
);

interface Banks {
  readonly farmer: boolean;
  readonly wolf: boolean;
  readonly goat: boolean;
  readonly cabbage: boolean;
}

/** True is the other bank. A crossing that would cost the goat or the cabbage does not happen. */
const ferry = model<Banks>(
  {farmer: false, wolf: false, goat: false, cabbage: false}, ['alone', 'wolf', 'goat', 'cabbage'],
  (state, event) => {
    const {farmer} = state;
    const load = event as keyof Banks;
    if (event !== 'alone' && state[load] !== farmer) return state;
    const next = {...state, farmer: !farmer, ...event === 'alone' ? {} : {[load]: !farmer}};
    const isLeft = next.goat !== next.farmer;
    return isLeft && (next.goat === next.wolf || next.goat === next.cabbage) ? state : next;
  },
);

interface Commit {
  readonly coordinator: 'asks' | 'commits' | 'aborts' | 'is gone';
  readonly S1: Participant;
  readonly S2: Participant;
}
type Participant = 'works' | 'is ready' | 'committed' | 'aborted';

/** Two-phase commit: who has said that it is ready may not decide alone any more. */
const commit = model<Commit>(
  {coordinator: 'asks', S1: 'works', S2: 'works'},
  ['S1 is ready', 'S1 refuses', 'S1 hears', 'S2 is ready', 'S2 refuses', 'S2 hears',
    'the coordinator decides', 'the coordinator crashes'],
  (state, event) => {
    const {coordinator, S1, S2} = state;
    if (event === 'the coordinator crashes') return {...state, coordinator: 'is gone'};
    if (event === 'the coordinator decides') {
      if (coordinator !== 'asks' || S1 === 'works' || S2 === 'works') return state;
      return {...state, coordinator: S1 === 'aborted' || S2 === 'aborted' ? 'aborts' : 'commits'};
    }
    const [name, does] = said(event);
    const who = name as 'S1' | 'S2';
    if (does === 'is ready') return state[who] === 'works' ? {...state, [who]: 'is ready'} : state;
    if (does === 'refuses') return state[who] === 'works' ? {...state, [who]: 'aborted'} : state;
    if (state[who] !== 'is ready') return state;
    if (coordinator === 'commits') return {...state, [who]: 'committed'};
    return coordinator === 'aborts' ? {...state, [who]: 'aborted'} : state;
  },
);

type Votes = Readonly<Record<Name, Name | null>>;

const names: readonly Name[] = ['S1', 'S2', 'S3'];

/** One election: who has voted cannot vote again. */
const vote = model<Votes>(
  {S1: null, S2: null, S3: null},
  names.flatMap(voter => names.map(candidate => `${voter} votes for ${candidate}`)),
  (state, event) => {
    const [voter, vote] = said(event);
    return state[voter] === null ? {...state, [voter]: vote.slice(-2)} : state;
  },
);

/** Three switches. The one that was used last stands last in the object. */
const switches = model<Readonly<Record<string, boolean>>>(
  {a: false, b: false, c: false}, ['a', 'b', 'c'],
  (state, event) => {
    const {[event]: was, ...others} = state;
    return {...others, [event]: was !== true};
  },
);

type Lamps = Readonly<Record<'kitchen' | 'hall', Readonly<Record<string, boolean>>>>;

/** Two lamps in each of two rooms. The one that was used last stands last in its room. */
const lamps = model<Lamps>(
  {kitchen: {door: false, window: false}, hall: {door: false, window: false}},
  ['kitchen door', 'kitchen window', 'hall door', 'hall window'],
  (state, event) => {
    const [room, lamp] = event.split(' ') as ['kitchen' | 'hall', string];
    const {[lamp]: was, ...other} = state[room];
    return {...state, [room]: {...other, [lamp]: was !== true}};
  },
);

/** A printer that may lose its paper on the way, and then asks for it again and again. */
const printer = model<string>('idle', ['start', 'go on', 'jam'], (state, event) => {
  const steps: Readonly<Record<string, string>> = {
    'idle start': 'printing', 'printing go on': 'printed', 'printed go on': 'idle',
    'printing jam': 'blinking', 'blinking go on': 'beeping', 'beeping go on': 'blinking',
  };
  return steps[`${state} ${event}`] ?? state;
});

/** A player who drops it cannot go back. */
const vase = model<string>('whole', ['look', 'drop'], (state, event) =>
  (event === 'drop' ? 'broken' : state));

const SIDE = 100;

/** A field of 100 times 100 places. */
const field = model<readonly [number, number]>([0, 0], ['right', 'up'], ([x, y], event) => (
  event === 'right' ? [Math.min(x + 1, SIDE - 1), y] : [x, Math.min(y + 1, SIDE - 1)]));

/** States that look alike in one way of writing them down or another, and some that are false. */
const LOOKALIKES: readonly unknown[] = [
  null, 'null', 0, '0', false, 'false', '', [], {}, 1, '1', [1], ['1'], [[1]], [1, 2], ['1,2'],
  [[1], 2], {a: 1}, {a: '1'}, {a: 1, b: 2}, {'a:1,b': 2}, {'a': {b: 2}}, [['a', 1]], '{"a":1}',
];

/** Its states follow each other, and the last one is followed by the first. */
function ring(states: readonly unknown[], event: string): NamedModel {
  const places = new Map(states.map((state, place) => [JSON.stringify(state), place]));
  return model<unknown>(states[0], [event], state =>
    states[((places.get(JSON.stringify(state)) ?? -1) + 1) % states.length]);
}

export const STEPS = 1_100;

/** A long way without a branch. Its length leaves time for an explorer that searches a list. */
const stairs = model<number>(0, ['up'], step => Math.min(step + 1, STEPS));

export const MODELS: Readonly<Record<string, NamedModel>> = {
  lock, ferry, commit, vote, switches, lamps, printer, vase, field, stairs,
  lookalikes: ring(LOOKALIKES, 'next'), oddities: ring(VALUES_TO_COPY, ''),
  stone: model('a stone', [], state => state),
};

/** What a search may look for, in the words of the tests. */
export const WANTED: Readonly<Record<string, (state: unknown) => boolean>> = {
  'nothing': () => false,
  'the beginning': state => state === MODELS['stone']!.initialState,
  'both inside': state => {
    const {S1, S2} = state as Lock;
    return S1 === 'inside' && S2 === 'inside';
  },
  'all across': state => Object.values(state as Banks).every(isAcross => isAcross === true),
  'the goat alone with the wolf': state => {
    const {farmer, goat, wolf} = state as Banks;
    return goat === wolf && goat !== farmer;
  },
  'both decided': state => {
    const {S1, S2} = state as Commit;
    return [S1, S2].every(one => one === 'committed' || one === 'aborted');
  },
  'one committed, one aborted': state => {
    const {S1, S2} = state as Commit;
    return [S1, S2].includes('committed') && [S1, S2].includes('aborted');
  },
  'a leader': state => {
    const votes = Object.values(state as Votes);
    return names.some(name => votes.filter(one => one === name).length > 1);
  },
  'all on': state => Object.values(state as object).every(isOn => isOn === true),
  'an empty text': state => state === '',
  'whole': state => state === 'whole',
  'printed': state => state === 'printed',
  'the far corner': state => (state as readonly number[]).every(place => place === SIDE - 1),
};
