/** The figures of the chapter before the labs. */
import type {Figure} from '../figure';
import {arrow, box, frame, label} from '../sketch';

export const page = 'labs/warm-up/chapter.md';

const ENTRY = {y: 122, width: 66, height: 34};

export const figures: readonly Figure[] = [{
  name: 'two-orders',
  width: 470,
  height: 230,
  shapes: [
    box('Ana\ntea=3', {x: 20, y: 20, width: 80, height: 50}, 1),
    box('Ben\ntea=4', {x: 20, y: 160, width: 80, height: 50}, 2),
    box('S1 gets tea=3, then tea=4', {x: 220, y: 20, width: 230, height: 50}),
    box('S2 gets tea=4, then tea=3', {x: 220, y: 160, width: 230, height: 50}),
    arrow([100, 40], [218, 40]),
    arrow([100, 58], [218, 174]),
    arrow([100, 172], [218, 56]),
    arrow([100, 190], [218, 190]),
    label('tea costs 4', {x: 335, y: 86}, 'was middle'),
    label('tea costs 3', {x: 335, y: 144}, 'was middle'),
  ],
}, {
  name: 'log-and-state-machine',
  width: 470,
  height: 290,
  shapes: [
    box('client', {x: 20, y: 14, width: 80, height: 34}),
    arrow([100, 31], [200, 31], [200, 120]),
    label('a new command', {x: 210, y: 46}, 'soft'),
    frame('One server', {x: 10, y: 66, width: 450, height: 212}),
    label('the log', {x: 24, y: 108}, 'soft'),
    box('tea=3', {x: 24, ...ENTRY}, 1),
    box('pie=5', {x: 96, ...ENTRY}, 1),
    box('tea=4', {x: 168, ...ENTRY}, 1),
    label('Raft makes the log the\nsame on every server.', {x: 254, y: 139}, 'note'),
    arrow([57, 158], [57, 228], [128, 228]),
    label('applied in order', {x: 66, y: 178}, 'soft'),
    box('state machine\ntea costs 4\npie costs 5', {x: 130, y: 196, width: 130, height: 66}, 4),
    label('The same log gives\nthe same prices.', {x: 280, y: 229}, 'note'),
  ],
}, {
  name: 'one-crash',
  story: `lab 5, 3 servers
    the servers are the model
    # Three servers start with empty logs.
    S1 stands for election
    S1 and S2 exchange messages
    S1 and S3 exchange messages
    # They elect S1 as their leader.
    submit tea=3 to S1
    S1 and S2 exchange messages
    S1 and S3 exchange messages
    # Ana sets tea=3. S1 copies the command to the others, and confirms it to Ana.
    crash S1
    # S1 crashes.
    S2 stands for election
    S2 and S3 exchange messages
    lose all messages
    # S2 and S3 elect S2.
    submit pie=5 to S2
    S2 and S3 exchange messages
    S2 sends AppendEntries
    lose S2 → S1 AppendEntries
    lose S2 → S1 AppendEntries
    S2 and S3 exchange messages
    # Ben sets pie=5. The store works without S1, and still has Ana's price.`,
  view: 'both',
  hasConfirmed: true,
  notes: {S1: 'the first leader, now down', S2: 'the new leader has both prices'},
  shows: run => run.leaders === 'S2' && run.log('S2') === 'tea=3 pie=5' &&
    run.safety.confirmedWrites === 2,
}];
