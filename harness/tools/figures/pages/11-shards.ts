/** The figures of lab 11's chapter. */
import type {DiagramWording} from '../diagram-rows';
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {arrow, box, frame, label, line} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/11-shards/chapter.md';

const ONE_SHARD = 'lab 11, every-schedule';
const SHARD = {y: 196, width: 62, height: 34};

function orders(client: string, value: string): string {
  const operation = {op: 'append', key: 'orders', value};
  return `${client}: perform ${JSON.stringify({shard: 0, operation})}`;
}

function reads(client: string): string {
  return `${client}: perform {"shard":0,"operation":{"op":"get","key":"orders"}}`;
}

/** @param groups has the group of each shard, with spaces between them. */
function changesTo(mover: string, number: number, groups: string): string {
  return `${mover}: changeTo ${JSON.stringify({number, shards: groups.split(' ')})}`;
}

/** The client has been refused, and finds the shard's new group in the register. */
function asksAgain(client: string, group: string): string {
  return `${client}'s timer fires\n${exchanges(client, `R ${group}`)}`;
}

function cell(run: Moment, server: string, title: string): string | undefined {
  return run.state(server).cells?.[title];
}

function hasRead(run: Moment, client: string, value: string): boolean {
  return run.operations.includes(`${client} get orders, in shard 0 → "${value}"`);
}

type Rewording = readonly [text: RegExp, words: string];

const ROLES: Readonly<Record<string, string>> = {C: 'till', G: 'group', M: 'mover', R: 'register'};
const REWORDINGS: readonly Rewording[] = [
  [/.*append "(\w+)".*/, 'order $1'],
  [/.*get "orders".*/, 'read'],
  [/^done: \d+/, 'done'],
  [/^done: teatea/, 'tea, tea'],
  [/^done: (.*)/, '$1'],
  [/^(freeze|install|drop) .*/, '$1'],
  [/^\{.*"orders":"(\w+)".*/, 'copy: $1'],
];

/** The first rewording that matches a message counts. A message without words is left out. */
function moves(boxes: string, ownRewordings: readonly Rewording[]): DiagramWording {
  const serves = (shards = ''): boolean => shards.includes('0');
  return {
    rolesByBox: Object.fromEntries(boxes.split(' ').map(name => [name, ROLES[name[0]!]!])),
    message({from, to, text}) {
      const rewording = [...ownRewordings, ...REWORDINGS].find(([pattern]) => pattern.test(text));
      const words = rewording === undefined ? '' : text.replace(...rewording);
      const isOfClient = from.startsWith('C') || to.startsWith('C');
      return words === '' ? undefined : {text: words, colour: isOfClient ? 1 : 2};
    },
    change(now, before) {
      if (!serves(now['serves']) || serves(before['serves'])) return undefined;
      return {kind: 'state', text: 'serves shard 0', colour: 4};
    },
  };
}

export const figures: readonly Figure[] = [{
  name: 'keys-and-groups',
  width: 470,
  height: 280,
  shapes: [
    box('client\nget pie', {x: 20, y: 20, width: 90, height: 50}),
    box('register, configuration 1\nG1 G1 G1 G2 G2 G2', {x: 250, y: 20, width: 200, height: 50}),
    arrow([110, 45], [248, 45]),
    label('who has shard 4?', {x: 180, y: 32}, 'soft middle'),
    arrow([65, 70], [65, 120], [352, 120], [352, 194]),
    label('pie is in shard 4, so ask G2', {x: 80, y: 106}, 'note'),
    frame('Group G1', {x: 10, y: 160, width: 216, height: 108}),
    frame('Group G2', {x: 244, y: 160, width: 216, height: 108}),
    ...[0, 1, 2].map(n => box(`shard ${n}`, {x: 19 + 68 * n, ...SHARD}, 1)),
    ...[0, 1, 2].map(n => box(`shard ${n + 3}`, {x: 253 + 68 * n, ...SHARD}, 2)),
    label('three servers, one log', {x: 118, y: 250}, 'soft middle'),
    label('three servers, another log', {x: 352, y: 250}, 'soft middle'),
  ],
}, {
  name: 'copy-and-switch',
  story: `${ONE_SHARD}
    # In this design G1 goes on serving shard 0 while it is copied.
    ${orders('C1', 'tea')}
    ${exchanges('C1', 'R G1')}
    # Ana orders tea at G1.
    ${changesTo('M1', 2, 'G2')}
    ${exchanges('M1', 'R G1')}
    # M1 takes a copy of the shard.
    ${orders('C1', 'pie')}
    ${exchanges('C1', 'G1')}
    # Ana orders pie, and G1 confirms it.
    ${exchanges('M1', 'G2 G1 R')}
    # M1 gives its copy to G2, has G1 delete the shard, and changes the configuration.
    ${reads('C2')}
    ${exchanges('C2', 'R G2')}
    # Ben reads the orders at G2. The pie is missing.`,
  flaw: 'a group serves a shard while it is copied',
  mistake: 'G-serves-what-is-frozen',
  view: {
    ...moves('C1 G1 M1 G2 C2', [[/^freeze.*/, 'copy it']]),
    marks: [{box: 'C2', at: 'Ben reads', kind: 'fault', text: 'no pie'}],
  },
  notes: {G2: 'its copy was taken before the order for pie'},
  shows: run => hasRead(run, 'C2', 'tea') && run.operations[1]?.endsWith('→ 6') === true,
}, {
  name: 'two-movers',
  story: `lab 11, different-wishes
    # G1 serves both shards. M1 wants shard 0 at G2, and M2 wants it at G3.
    ${changesTo('M1', 2, 'G2 G1')}
    ${changesTo('M2', 2, 'G3 G1')}
    M2 → R Read
    R → M2 Stands
    # M2 reads that no move is under way. Its write is slow.
    ${exchanges('M1', 'R G1')}
    crash M1
    lose M1 → G2 Install
    # M1 records its own plan, freezes shard 0, and crashes.
    M2 → R Write
    R → M2 Written
    # The register refuses M2's write, because its version has changed.
    ${exchanges('M2', 'R G1 G2 G1 R')}
    # M2 reads again, finds M1's plan, and carries it out.`,
  at: 'and crashes',
  view: moves('M1 G1 R G2 M2', [
    [/^write.*next 2: (G\d).*version (\d)/, 'plan $1, if version $2'],
    [/^write.*/, 'move is done'],
    [/^current.*next 2: (G\d).*version (\d).*/, 'plan $1, version $2'],
    [/^current.*version (\d).*/, 'no plan, version $1'],
    [/^not written.*/, 'refused'],
    [/^\{.*/, 'copy'],
  ]),
  notes: {G1: 'it has frozen shard 0, and still has its data', M1: 'it crashed during the move'},
  shows: run => cell(run, 'R', 'next') === '2: G2 G1' && cell(run, 'G1', 'has frozen') === '0' &&
    cell(run, 'G2', 'serves') === '-' && run.state('M1').look === 'down',
  prediction: {
    choices: {
      A: run => cell(run, 'G3', 'serves') === '0',
      B: run => cell(run, 'G1', 'has frozen') === '0',
      C: run => cell(run, 'G2', 'serves') === '0' && cell(run, 'R', 'current') === '2: G2 G1',
    },
    notes: {M2: 'it has finished a move that it did not want'},
  },
}, {
  name: 'late-install',
  story: `${ONE_SHARD}
    # In this design a group ignores an install only if it has the shard.
    ${orders('C1', 'tea')}
    ${exchanges('C1', 'R G1')}
    # Ana orders tea at G1.
    ${changesTo('M1', 2, 'G2')}
    ${exchanges('M1', 'R G1')}
    # M1 freezes the shard. Its install for G2 is delayed.
    ${changesTo('M2', 2, 'G2')}
    ${exchanges('M2', 'R G1 G2 G1 R')}
    ${reads('C2')}
    ${exchanges('C2', 'R G2')}
    # M2 finishes the move. Ben's till finds the shard at G2.
    ${changesTo('M2', 3, 'G1')}
    ${exchanges('M2', 'R G2 G1 G2 R')}
    ${orders('C1', 'pie')}
    ${exchanges('C1', 'G1')}
    # Configuration 3 moves the shard back to G1, where Ana orders pie.
    M1 → G2 Install
    # M1's install arrives at last. G2 does not have the shard, so it takes it.
    ${reads('C2')}
    ${exchanges('C2', 'G2')}
    # Ben's till asks G2 again, and gets the orders without the pie.`,
  flaw: 'a group installs any shard that it lacks',
  mistake: 'G-installs-if-it-has-nothing',
  at: 'moves the shard back',
  view: {
    ...moves('C1 G1 M1 M2 G2 C2', [[/^\{.*/, '']]),
    marks: [{box: 'G2', at: 'arrives at last', kind: 'fault', text: 'serves the old copy'}],
  },
  notes: {M1: 'its install for configuration 2 is still on its way to G2'},
  shows: run => cell(run, 'R', 'current') === '3: G1' && cell(run, 'G2', 'serves') === '-' &&
    run.messages.some(text => text.startsWith('M1 → G2 install')),
  prediction: {
    choices: {
      A: run => hasRead(run, 'C2', 'teapie'),
      B: run => run.operations[3] === 'C2 get orders, in shard 0 → "tea"',
      C: run => run.operations.at(-1)?.endsWith('?') === true,
    },
    notes: {G2: 'it does not own the shard, yet it has answered from the old copy'},
  },
}, {
  name: 'session-stays',
  story: `${ONE_SHARD}
    # In this design a group hands over a shard's keys and values, and nothing else.
    ${orders('C1', 'tea')}
    ${exchanges('C1', 'R')}
    C1 → G1 Do
    lose all messages
    # Ana orders tea. G1 carries out the order, but its answer is lost.
    ${changesTo('M1', 2, 'G2')}
    ${exchanges('M1', 'R G1 G2 G1 R')}
    # The shard moves to G2.
    C1's timer fires
    ${asksAgain('C1', 'G2')}
    # Ana's till asks again. G2 has never heard of her, and takes it for a new order.
    ${reads('C2')}
    ${exchanges('C2', 'R G2')}
    # Ben reads the orders, and finds two teas.`,
  flaw: 'a shard moves without its sessions',
  mistake: 'G-sessions-stay',
  view: {
    ...moves('C1 G1 M1 G2 C2', [[/.*append "(\w+)".*command (\d).*/, 'order $2: $1']]),
    marks: [{box: 'C2', at: 'Ben reads', kind: 'fault', text: 'two teas'}],
  },
  notes: {G2: 'it got the first tea from G1, and added the second'},
  shows: run => hasRead(run, 'C2', 'teatea') && run.operations.length === 2,
}, {
  name: 'lease',
  width: 470,
  height: 250,
  shapes: [
    label('Ana', {x: 14, y: 70}, 'strong'),
    label('register', {x: 14, y: 130}, 'strong'),
    label('Ben', {x: 14, y: 190}, 'strong'),
    ...[70, 130, 190].map(y => line([82, y], [456, y])),
    arrow([88, 70], [100, 128]),
    arrow([102, 130], [166, 72]),
    label('slow answer', {x: 150, y: 102}, 'soft'),
    box('the second that Ana counts', {x: 168, y: 36, width: 240, height: 28}, 1),
    box("Ana's real lease: one second", {x: 100, y: 136, width: 240, height: 28}, 1),
    arrow([344, 190], [352, 132]),
    arrow([354, 130], [362, 188]),
    box("Ben's turn", {x: 362, y: 196, width: 94, height: 28}, 2),
    line([362, 64], [362, 84], [408, 84], [408, 64]),
    label('two holders', {x: 385, y: 100}, 'was middle'),
    label('time →', {x: 82, y: 230}, 'soft'),
  ],
}];
