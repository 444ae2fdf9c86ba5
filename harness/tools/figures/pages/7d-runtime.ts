/** The figures of lab 7d's chapter. */
import type {Markup} from '../../../feedback/report/markup';
import type {Figure} from '../figure';
import {arrow, box, frame, label, line} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/7-kv/d-chapter.md';

const WRITTEN = {y: 130, height: 34};
const READ = {y: 204, height: 34};

/** The drawing of syncs has its time from left to right. */
function xOfTime(ms: number): number {
  return 30 + 13.5 * ms;
}

/** Draws a sync of 10 ms, and below its end the answers that leave then. */
function sync(records: string, answers: string, start: {ms: number; y: number}): Markup[] {
  const {ms, y} = start;
  const end = xOfTime(ms + 10);
  return [
    box(records, {x: xOfTime(ms) + 1, y, width: end - xOfTime(ms) - 2, height: 34}, 1),
    arrow([end, y + 36], [end, y + 54]),
    label(answers, {x: end - 20, y: y + 66}),
  ];
}

export const figures: readonly Figure[] = [{
  name: 'd-connections',
  width: 470,
  height: 280,
  shapes: [
    box('S1', {x: 16, y: 20, width: 70, height: 62}),
    box('S2', {x: 384, y: 20, width: 70, height: 62}),
    arrow([86, 38], [382, 38]),
    label('the connection that S1 opened', {x: 235, y: 24}),
    arrow([384, 64], [88, 64]),
    label('the connection that S2 opened', {x: 235, y: 78}),
    label('S1 writes frames, each with its length first', {x: 16, y: 116}, 'soft'),
    box('13', {x: 16, width: 30, ...WRITTEN}, 4),
    box('from: S1', {x: 46, width: 76, ...WRITTEN}, 4),
    box('96', {x: 126, width: 30, ...WRITTEN}, 1),
    box('AppendEntries', {x: 156, width: 132, ...WRITTEN}, 1),
    box('96', {x: 292, width: 30, ...WRITTEN}, 1),
    box('AppendEntries', {x: 322, width: 132, ...WRITTEN}, 1),
    label('S2 reads chunks', {x: 16, y: 190}, 'soft'),
    line([210, 166], [210, 204]),
    line([370, 166], [370, 204]),
    box('first', {x: 16, width: 192, ...READ}),
    box('second', {x: 212, width: 156, ...READ}),
    box('third', {x: 372, width: 82, ...READ}),
    label('A chunk can end in the middle of a frame.', {x: 16, y: 260}, 'note'),
  ],
}, {
  name: 'd-dropped',
  story: `lab 5, 3 servers
    the servers are the model
    # Three servers start with empty logs.
    S1 stands for election
    ${exchanges('S1', 'S2 S3')}
    submit tea=3 to S1
    ${exchanges('S1', 'S2 S3')}
    # S1 leads term 1. Every server has tea=3.
    submit pie=5 to S1
    S1 and S2 exchange messages
    lose all messages
    submit jam=2 to S1
    S1 sends AppendEntries
    S1 and S2 exchange messages
    lose all messages
    # The connection to S3 is broken. The messages with pie=5 and jam=2 for S3 are dropped.
    submit tea=4 to S1
    S1 sends AppendEntries
    # There is a new connection, and Ben sets tea=4.
    ${exchanges('S1', 'S2 S3')}
    # S1 knows that S3 has not answered, and sends the missing entries from its own log.`,
  at: 'are dropped',
  view: 'logs',
  notes: {S1: 'its transport kept nothing', S3: 'two messages never came'},
  shows: run => run.log('S3') === 'tea=3' && run.holders('pie=5') === 'S1 S2' &&
    run.holders('jam=2') === 'S1 S2' && run.state('S1').commitIndex === 3 &&
    run.messages.length === 0,
  prediction: {
    choices: {
      A: run => run.log('S3') === 'tea=3 pie=5 jam=2 tea=4',
      B: run => run.log('S3') === 'tea=3 tea=4',
      C: run => run.log('S3') === 'tea=3',
    },
    notes: {S1: 'its log had the entries', S3: 'it has caught up'},
  },
}, {
  name: 'd-driver',
  width: 470,
  height: 330,
  shapes: [
    box('messages', {x: 24, y: 14, width: 100, height: 32}),
    box('calls', {x: 134, y: 14, width: 70, height: 32}),
    box('the alarm', {x: 214, y: 14, width: 100, height: 32}),
    arrow([110, 46], [130, 92]),
    arrow([169, 46], [169, 92]),
    arrow([240, 46], [210, 92]),
    frame('Driver', {x: 10, y: 62, width: 290, height: 190}),
    box('one queue of inputs', {x: 84, y: 94, width: 170, height: 34}, 1),
    arrow([254, 111], [338, 111]),
    box('machine\n\nyour labs\n1 to 7c', {x: 340, y: 84, width: 116, height: 120}, 4),
    arrow([340, 177], [256, 177]),
    label('one input at a time', {x: 94, y: 143}, 'note'),
    box('effects, in order', {x: 84, y: 160, width: 170, height: 34}, 1),
    arrow([110, 194], [110, 274]),
    label('append,\nsync', {x: 40, y: 222}, 'soft'),
    arrow([230, 194], [230, 274]),
    label('send,\nanswer', {x: 168, y: 222}, 'soft'),
    box('the disk', {x: 50, y: 276, width: 110, height: 38}),
    box('the transport, and the clients', {x: 180, y: 276, width: 240, height: 38}),
  ],
}, {
  name: 'd-slow-sync',
  flaw: 'a message waits only for the sync of its own input',
  // The simulated disk syncs at once. So the run stands in for a sync that a power cut interrupts:
  // S2 leaves it out, and the answer that would have waited for it is lost.
  mistake: {
    file: 'persistence.ts',
    edits: [{
      find: 'if (vote || log !== undefined) this.disk.sync();',
      replace: `const isSlow = this.server.state.role === 'follower' &&
        JSON.stringify(log ?? null).includes('pie=5');
        if (!isSlow && (vote || log !== undefined)) this.disk.sync();`,
    }],
  },
  story: `lab 7, 3 servers
    # Three servers start with empty logs and empty disks.
    S1's timer fires
    ${exchanges('S1', 'S2 S3')}
    # S1 leads term 1, and has committed its no-op.
    submit pie=5 to S1
    S1 → S2 AppendEntries
    lose all messages
    # Ana sets pie=5, and only S2 gets a copy. Its sync is slow, and its answer waits for that.
    cut S1 and S3
    run for 250 ms
    lose all messages
    # S1 asks again. S2 has nothing new to save, and answers at once. S1 confirms pie=5.
    crash S1
    crash S2
    start S2
    # The power fails for S1 and S2, before the sync has finished. S2 restarts without pie=5.
    S2's timer fires
    S2 and S3 exchange messages
    # S2 wins term 2 with the vote of S3.
    heal S1 and S3
    start S1
    S2 and S1 exchange messages
    # S1 comes back, and S2 repairs its log. The confirmed pie=5 is gone.`,
  at: 'Its sync is slow',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'pie=5 is on its disk', S2: 'pie=5 is not synced yet', S3: 'it has heard nothing'},
  shows: run => run.holders('pie=5') === 'S1 S2' && run.state('S1').commitIndex === 1 &&
    run.safety.confirmedWrites === 0,
  prediction: {
    choices: {
      A: run => run.safety.confirmedWrites === 0,
      B: run => run.safety.confirmedWrites === 1 && run.holders('pie=5') !== '',
      C: run => run.safety.confirmedWrites === 1 && run.holders('pie=5') === '' &&
        run.leaders === 'S2',
    },
    notes: {S1: 'its copy was replaced', S2: 'it restarted without pie=5'},
  },
}, {
  name: 'd-group-commit',
  width: 470,
  height: 290,
  shapes: [
    label('Calls arrive at 0, 2 and 3 ms. A sync takes 10 ms.', {x: 16, y: 22}, 'soft'),
    label('One sync for each input', {x: 16, y: 52}, 'strong'),
    ...sync('tea=3', '10 ms', {ms: 0, y: 66}),
    ...sync('pie=5', '20 ms', {ms: 10, y: 66}),
    ...sync('jam=2', '30 ms', {ms: 20, y: 66}),
    label('One sync for each batch', {x: 16, y: 166}, 'strong'),
    ...sync('tea=3', '10 ms', {ms: 0, y: 180}),
    ...sync('pie=5, jam=2', '20 ms', {ms: 10, y: 180}),
    label('Two records\nshare a sync.', {x: 320, y: 197}, 'note'),
    label('Each box is a sync. At its arrow, the answers leave.', {x: 16, y: 272}, 'soft'),
  ],
}, {
  name: 'd-next-morning',
  story: `lab 7, speed
    # The café opens with three servers.
    S1's timer fires
    ${exchanges('S1', 'S2 S3')}
    C1: set {"key":"tea","value":"3"}
    C1 and S1 exchange messages
    ${exchanges('S1', 'S2 S3 C1')}
    # Ana sets tea=3, and the leader S1 confirms it.
    crash S1
    C1: get {"key":"tea"}
    lose all messages
    # S1's disk dies. Ana asks for the price of tea, and gets no answer.
    S2's timer fires
    S2 and S3 exchange messages
    lose all messages
    # S2 misses the heartbeats, and wins term 2.
    C1's timer fires
    ${exchanges('S2', 'C1 S3 C1')}
    lose all messages
    # Ana's till tries S2. Tea costs 3.`,
  view: 'clients',
  notes: {S1: 'its disk has died', S2: 'the new leader answers Ana'},
  shows: run => run.state('S1').look === 'down' && run.leaders === 'S2' &&
    run.operations.at(-1) === 'C1 get tea → "3"',
}];
