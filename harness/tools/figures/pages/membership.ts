/** The figures of the chapter "Replacing a server". */
import type {Markup} from '../../../feedback/report/markup';
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {arrow, box, frame, label} from '../sketch';
import {exchanges} from '../story-lines';

export const page = 'labs/book/membership-chapter.md';

const SERVER = {width: 56, height: 34};
const PHASE = {y: 44, width: 130, height: 50};

/** @param terms choose the colours, as in `box`. */
function serverRow(names: string, y: number, terms: readonly (number | undefined)[]): Markup[] {
  const servers = names.split(' ');
  const left = 235 - 36 * servers.length + 8;
  return servers.map((name, n) => box(name, {x: left + 72 * n, y, ...SERVER}, terms[n]));
}

/** Gives the matchIndex of S4 at the moment when S1 committed index 3, if it did. */
function newcomerIndexAtCommit({timeline}: Moment): number | undefined {
  const leader = timeline.boxes.find(({name}) => name === 'S1')!;
  const state = leader.states.find(({commitIndex}) => commitIndex === 3);
  return state?.progress?.['S4']?.[1];
}

export const figures: readonly Figure[] = [{
  name: 'empty-disk',
  story: `lab 7, 3 servers
    # Three servers start with empty disks.
    S1's timer fires
    ${exchanges('S1', 'S2 S3')}
    submit tea=3 to S1
    ${exchanges('S1', 'S2 S3')}
    # S1 leads term 1. Every server has tea=3.
    cut S1 and S3
    submit pie=5 to S1
    ${exchanges('S1', 'S2')}
    lose all messages
    # S1 and S2 store pie=5, and S1 confirms it. The copy for S3 is lost.
    crash S2
    cut S1 and S2
    start S2
    # S2 restarts with an empty disk. For the moment, S1 can reach nobody.
    S3's timer fires
    ${exchanges('S3', 'S2')}
    lose all messages
    # S2 has nothing to defend, and votes for S3.
    heal S1 and S2
    heal S1 and S3
    run for 400 ms
    # S1 is back in touch. S3 repairs its log, and the confirmed pie=5 is gone.`,
  flaw: 'a server rejoins with an empty disk',
  // A server that reads no records is one whose disk was replaced.
  mistake: {file: 'persistence.ts', edits: [{find: 'of this.disk.records', replace: 'of []'}]},
  at: 'restarts with an empty disk',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'confirmed pie=5, and is cut off', S2: 'has a new disk', S3: 'never got pie=5'},
  shows: run => run.log('S2') === '' && run.holders('pie=5') === 'S1' &&
    run.safety.confirmedWrites === 2,
  prediction: {
    choices: {
      A: run => run.leaders !== 'S3' && run.holders('pie=5') !== '',
      B: run => run.leaders === 'S3' && run.holders('pie=5') !== '',
      C: run => run.leaders === 'S3' && run.holders('pie=5') === '' && run.safety.hasLostWrite,
    },
    notes: {S1: 'its pie=5 was replaced', S3: 'leads term 2'},
  },
}, {
  name: 'two-configurations',
  width: 470,
  height: 190,
  shapes: [
    label('The cluster grows from three servers to five.', {x: 235, y: 22}, 'soft middle'),
    frame('List: S1 to S3', {x: 56, y: 42, width: 140, height: 76}),
    frame('List: S1 to S5', {x: 202, y: 42, width: 212, height: 76}),
    ...serverRow('S1 S2 S3 S4 S5', 74, [1, 1, 2, 2, 2]),
    label('two of three:\nS1 leads term 2', {x: 126, y: 148}, 'was middle'),
    label('three of five:\nS5 leads term 2', {x: 308, y: 148}, 'was middle'),
  ],
}, {
  name: 'one-more-server',
  width: 470,
  height: 240,
  shapes: [
    label('A majority of the old three needs two servers.', {x: 235, y: 24}),
    ...serverRow('S1 S2 S3 S4', 42, [1, 1]).slice(0, 3),
    label('A majority of the new four needs three.', {x: 235, y: 150}),
    ...serverRow('S1 S2 S3 S4', 100, [undefined, 2, 2, 2]),
    arrow([199, 78], [199, 98]),
    label('Five places, and only four servers:\nsome server is in both. Here it is S2.',
      {x: 235, y: 200}, 'note middle'),
  ],
}, {
  name: 'rival-changes',
  width: 470,
  height: 290,
  shapes: [
    box('S1 S2 S3 S4', {x: 165, y: 14, width: 140, height: 34}),
    arrow([200, 50], [130, 104]),
    arrow([270, 50], [340, 104]),
    label('term 1: S1 adds S5', {x: 14, y: 66}, 'soft'),
    label('term 2: S4 adds S6', {x: 322, y: 66}, 'soft'),
    box('S1 S2 S3 S4 S5', {x: 40, y: 106, width: 160, height: 34}, 1),
    box('S1 S2 S3 S4 S6', {x: 270, y: 106, width: 160, height: 34}, 2),
    arrow([120, 142], [120, 190]),
    arrow([350, 142], [350, 190]),
    label('three of five', {x: 235, y: 166}, 'soft middle'),
    box('S1 S2 S5\nelect S1 in term 3', {x: 40, y: 192, width: 160, height: 50}, 1),
    box('S3 S4 S6\ncommit in term 2', {x: 270, y: 192, width: 160, height: 50}, 2),
    label('No server is in both majorities.', {x: 235, y: 266}, 'was middle'),
  ],
}, {
  name: 'empty-voter',
  story: `lab 5, 4 servers
    the servers are the model
    # This cluster has four voters from the start. S4 plays the newcomer, and gets no entries yet.
    S3 stands for election
    ${exchanges('S3', 'S1 S2')}
    submit tea=3 to S3
    ${exchanges('S3', 'S1 S2')}
    submit jam=2 to S3
    ${exchanges('S3', 'S1 S2')}
    S3 sends AppendEntries
    ${exchanges('S3', 'S1 S2')}
    lose all messages
    # S3 leads term 1, and commits two prices together with S1 and S2.
    crash S3
    S1 stands for election
    S1 → S4 RequestVote
    S4 → S1 RequestVoteResults
    S1 → S2 RequestVote
    S2 → S1 RequestVoteResults
    lose all messages
    # S3 crashes. S1 wins term 2 with the votes of S2 and S4.
    submit pie=5 to S1
    lose S1 → S3 AppendEntries
    # Ana sends pie=5, and S1 sends it on.
    S1 → S2 AppendEntries
    S2 → S1 AppendEntriesResults
    S1 → S4 AppendEntries
    S4 → S1 AppendEntriesResults
    # S2 stores it. S4 refuses, because it lacks the entries before it. Ana has to wait.
    ${exchanges('S1', 'S4')}
    # S1 sends S4 the whole log. Only now are there three copies, and S1 confirms pie=5.`,
  at: 'sends it on',
  view: 'logs',
  hasConfirmed: true,
  notes: {S1: 'leads, and has sent pie=5', S4: 'the new voter'},
  shows: run => run.leaders === 'S1' && run.log('S4') === '' && run.holders('pie=5') === 'S1',
  prediction: {
    choices: {
      A: run => newcomerIndexAtCommit(run) === 0,
      B: run => newcomerIndexAtCommit(run) === 3 && run.log('S4') === 'tea=3 jam=2 pie=5',
      C: run => newcomerIndexAtCommit(run) === undefined,
    },
    notes: {S1: 'had to wait for S4', S4: 'needed the whole log first'},
  },
}, {
  name: 'joint-consensus',
  width: 470,
  height: 250,
  shapes: [
    label('The configurations in the log, and who decides under each', {x: 235, y: 22},
      'soft middle'),
    box('old\nS1 S2 S3', {x: 14, ...PHASE}, 1),
    box('joint\nold and new', {x: 170, ...PHASE}, 3),
    box('new\nS3 S4 S5', {x: 326, ...PHASE}, 2),
    arrow([146, 69], [168, 69]),
    arrow([302, 69], [324, 69]),
    label('two of S1 S2 S3', {x: 79, y: 116}),
    label('two of S1 S2 S3\nand\ntwo of S3 S4 S5', {x: 235, y: 133}),
    label('two of S3 S4 S5', {x: 391, y: 116}),
    label('The new entry is appended only when the joint one is\n' +
      'committed. By then the old list cannot decide alone.', {x: 235, y: 206}, 'note middle'),
  ],
}];
