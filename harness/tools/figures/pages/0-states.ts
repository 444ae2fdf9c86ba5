/** The figures of lab 0's chapter. */
import type {Markup} from '../../../feedback/report/markup';
import type {Figure} from '../figure';
import {arrow, box, frame, label} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/0-states/chapter.md';

/** The servers keep their votes only in memory. S3 has voted for S1, and S2's request is next. */
const FIRST_VOTE = `lab 5, 3 servers
  the servers are the model without remember-vote
  # Three servers choose a leader. A crash makes a server forget its vote.
  S1 stands for election
  S2 stands for election
  lose S1 → S2 RequestVote t1
  lose S2 → S1 RequestVote t1
  # S1 and S2 vote for themselves. Their requests to each other are lost.
  S1 → S3 RequestVote t1
  # S3 votes for S1. Its answer is on the way, and so is S2's request.`;

function lockState(text: string, [x, y]: readonly [number, number], colour?: number): Markup {
  return box(text, {x: x - 56, y, width: 112, height: 42}, colour);
}

const PRINTER = {width: 90, height: 36};

export const figures: readonly Figure[] = [{
  name: 'lucky-order',
  story: `${FIRST_VOTE}
    S2 → S3 RequestVote t1
    # S2's request reaches S3.
    crash and restart S3
    # S3 crashes, and restarts without its vote.
    ${exchanges('S3', 'S1 S2')}
    # The answers arrive. S1 has two votes, and S2 has only its own.`,
  at: 'S3 votes for S1',
  view: 'ring',
  notes: {S3: 'it keeps its vote only in memory'},
  shows: run => run.leaders === '' && run.state('S3').remark === 'voted for S1' &&
    run.messages.length === 2,
  prediction: {
    choices: {
      A: run => run.leaders === 'S1',
      B: run => run.leaders === 'S1 S2',
      C: run => run.leaders === '',
    },
    notes: {S2: 'S3 refused it before the crash'},
  },
}, {
  name: 'unlucky-order',
  story: `${FIRST_VOTE}
    crash and restart S3
    # This time the crash comes first. S3 restarts without its vote.
    S2 → S3 RequestVote t1
    # S2's request reaches S3, which votes again.
    S3 → S1 RequestVoteResults t1 granted
    S3 → S2 RequestVoteResults t1 granted
    # The answers arrive. S1 and S2 have both won.`,
  view: 'ring',
  notes: {S3: 'it voted for S1, forgot that, and voted for S2'},
  shows: run => run.leaders === 'S1 S2' && run.state('S1').term === run.state('S2').term,
}, {
  name: 'two-orders',
  story: 'two-orders',
  at: 'one state',
  view: 'ring',
  notes: {S3: 'it votes for whoever reaches it first'},
  shows: run => run.servers(state => state.remark === '1 vote') === 'S1 S2' &&
    run.state('S3').remark === '' && run.messages.length === 4,
}, {
  name: 'lock-states',
  width: 470,
  height: 380,
  shapes: [
    ...['start', '1 event', '2 events', '3 events', '4 events']
      .map((text, depth) => label(text, {x: 12, y: 35 + 77 * depth}, 'soft')),
    lockState('S1 away\nS2 away', [270, 14]),
    lockState('S1 saw it free\nS2 away', [205, 91]),
    lockState('S1 away\nS2 saw it free', [335, 91]),
    lockState('S1 inside\nS2 away', [140, 168]),
    lockState('S1 saw it free\nS2 saw it free', [270, 168]),
    lockState('S1 away\nS2 inside', [400, 168]),
    lockState('S1 inside\nS2 saw it free', [205, 245]),
    lockState('S1 saw it free\nS2 inside', [335, 245]),
    lockState('S1 inside\nS2 inside', [270, 322], 2),
    arrow([250, 56], [215, 89]),
    arrow([290, 56], [325, 89]),
    arrow([185, 133], [150, 166]),
    arrow([225, 133], [260, 166]),
    arrow([315, 133], [280, 166]),
    arrow([355, 133], [390, 166]),
    arrow([250, 210], [215, 243]),
    arrow([290, 210], [325, 243]),
    arrow([225, 287], [260, 320]),
    arrow([315, 287], [280, 320]),
    label('the bug', {x: 336, y: 343}, 'was'),
  ],
}, {
  name: 'three-candidates',
  story: `lab 5, 3 servers
    the servers are the model
    # Three servers choose a leader. They remember their votes.
    S1 stands for election
    S2 stands for election
    S3 stands for election
    # S1 asks for votes first, then S2, and then S3. No request has arrived yet.
    ${exchanges('S1', 'S2 S3')}
    S2 and S3 exchange messages
    # Every request is refused. No message is left, and nobody leads.`,
  at: 'No request has arrived',
  view: 'ring',
  notes: {S1: 'it asked first', S3: 'it asked last'},
  shows: run => run.messages.length === 6 && run.leaders === '',
  prediction: {
    choices: {
      A: run => run.leaders === 'S1',
      B: run => run.leaders === '' && run.messages.length === 0,
      C: run => run.leaders === 'S3',
    },
    notes: {S1: 'like the others, it has one vote and needs two'},
  },
}, {
  name: 'printer-trap',
  width: 470,
  height: 236,
  shapes: [
    box('idle', {x: 30, y: 44, ...PRINTER}),
    box('printing', {x: 190, y: 44, ...PRINTER}),
    box('printed', {x: 350, y: 44, ...PRINTER}, 1),
    arrow([120, 62], [188, 62]),
    arrow([280, 62], [348, 62]),
    arrow([395, 44], [395, 20], [75, 20], [75, 42]),
    label('the goal', {x: 395, y: 96}, 'note middle'),
    arrow([235, 80], [235, 164]),
    label('the paper jams', {x: 120, y: 104}, 'soft'),
    frame('A trap', {x: 120, y: 128, width: 336, height: 94}),
    box('blinking', {x: 190, y: 166, ...PRINTER}, 2),
    box('beeping', {x: 350, y: 166, ...PRINTER}, 2),
    arrow([280, 176], [348, 176]),
    arrow([350, 192], [282, 192]),
  ],
}];
