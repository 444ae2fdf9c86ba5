/** The figures of lab 8's chapter. */
import type {DiagramWording} from '../diagram-rows';
import type {Figure} from '../figure';
import type {Moment} from '../moment';
import {arrow, box, label, line} from '../sketch';
import {exchanges, lectureOpening} from '../story-lines';

export const page = 'labs/8-global-snapshots/chapter.md';

const SERVERS = ['S1', 'S2', 'S3'];
const FILE = 'global-snapshots/snapshots.ts';
const RECORD_TOKENS = 'if (open.includes(from)) underWay[from]?.push(count);';

const OPENING = `lab 8, every-schedule
  # Three servers have 5 tokens each.`;

const ALL_ARRIVE = `${exchanges('S2', 'S1 S3')}
  ${exchanges('S3', 'S1 S2')}`;

/** Gives the tokens that the servers have now, such as '3 7 5'. */
function held(run: Moment): string {
  return SERVERS.map(server => run.state(server).cells?.['tokens']).join(' ');
}

/** Gives the part that a server hands over in this run, such as '5, under way from S1 [2]'. */
function partOf({timeline}: Moment, server: string): string {
  const results = timeline.events.filter(event => event.box === server).map(event => event.result);
  const [, tokens, underWay] = /finished snapshot A: (\d+) tokens((?:, under way[^\]]*\])*)/
    .exec(results.join('\n')) ?? [];
  return `${tokens ?? 'nothing'}${underWay ?? ''}`;
}

function parts(run: Moment): string {
  return SERVERS.map(server => partOf(run, server)).join('; ');
}

const TRANSFERS: DiagramWording = {
  rolesByBox: {S1: 'starts with 5', S2: 'starts with 5', S3: 'starts with 5'},
  message: ({text}) => text.includes('marker') ? {text: 'marker', colour: 1} : {text, colour: 2},
  change(now, before) {
    const hasRecorded = (progress = '-'): boolean => progress !== '-';
    if (!hasRecorded(now['snapshot A']) || hasRecorded(before['snapshot A'])) return undefined;
    return {kind: 'result', text: `records ${now['tokens']}`, colour: 1};
  },
};

export const figures: readonly Figure[] = [{
  name: 'one-by-one',
  story: `${OPENING}
    wait 1 ms
    # We ask S1, and write down 5.
    ${lectureOpening('snapshot-cut', 'S1 sends two tokens')}
    # S1 sends 2 tokens to S2.
    S1 → S2 Tokens
    # The tokens arrive. We ask S2 and S3, and write down 7 and 5. That makes 17.`,
  flaw: 'the servers are asked one by one',
  view: {
    ...TRANSFERS,
    marks: [
      {box: 'S1', at: 'We ask S1', kind: 'result', text: 'says 5'},
      {box: 'S2', at: 'We ask S2', kind: 'result', text: 'says 7'},
      {box: 'S3', at: 'We ask S2', kind: 'result', text: 'says 5'},
    ],
  },
  notes: {S1: 'it said 5, before it sent 2 tokens', S2: 'it says 7, with the same 2 tokens'},
  shows: run => held(run) === '3 7 5',
}, {
  name: 'two-cuts',
  width: 470,
  height: 330,
  shapes: [
    label('Inconsistent: sent after a cut, received before one', {x: 14, y: 22}, 'strong'),
    label('S1', {x: 26, y: 62}),
    label('S2', {x: 26, y: 132}),
    line([44, 62], [110, 62]),
    box('cut: 5', {x: 110, y: 48, width: 60, height: 28}, 2),
    arrow([170, 62], [452, 62]),
    line([44, 132], [330, 132]),
    box('cut: 7', {x: 330, y: 118, width: 60, height: 28}, 2),
    arrow([390, 132], [452, 132]),
    arrow([200, 62], [296, 130]),
    label('counted twice', {x: 270, y: 92}, 'was'),
    label('Consistent: sent before a cut, received after one', {x: 14, y: 186}, 'strong'),
    label('S1', {x: 26, y: 226}),
    label('S2', {x: 26, y: 296}),
    line([44, 226], [330, 226]),
    box('cut: 3', {x: 330, y: 212, width: 60, height: 28}, 1),
    arrow([390, 226], [452, 226]),
    line([44, 296], [110, 296]),
    box('cut: 5', {x: 110, y: 282, width: 60, height: 28}, 1),
    arrow([170, 296], [452, 296]),
    arrow([200, 226], [296, 294]),
    label('under way', {x: 276, y: 262}, 'note'),
    label('time', {x: 420, y: 314}, 'soft'),
  ],
}, {
  name: 'servers-only',
  story: `${OPENING}
    ${lectureOpening('snapshot-cut', 'S2 keeps working')}
    # S2 sends 1 token to S3, behind the marker.
    S1 → S2 Tokens
    # The 2 tokens reach S2, which has already recorded its number.
    ${ALL_ARRIVE}
    # S1 records 3, and S3 records 5. The snapshot has 13 tokens.`,
  flaw: 'only the servers are recorded',
  mistake: {file: FILE, edits: [{find: RECORD_TOKENS, replace: ''}]},
  at: 'behind the marker',
  view: TRANSFERS,
  notes: {S2: 'it recorded 5, and has sent 1 token since'},
  shows: run => held(run) === '3 4 5' && run.messages.length === 4,
  prediction: {
    choices: {
      A: run => parts(run) === '5; 5; 5',
      B: run => parts(run) === '3; 5; 6',
      C: run => parts(run) === '3; 5; 5',
    },
    notes: {S2: 'the 2 tokens from S1 came after it had recorded'},
  },
}, {
  name: 'snapshot-cut',
  story: `${OPENING}
    S3: sendTokens {"to":"S2","count":2}
    # S3 sends 2 tokens to S2. They are slow.
    S1: startSnapshot {"snapshot":"A"}
    S1: sendTokens {"to":"S2","count":1}
    # S1 starts a snapshot, and records 5. Then it sends 1 token to S2.
    S1 → S2 Marker
    # S1's marker reaches S2, which records 5. Both transfers are still on their links.
    S1 → S2 Tokens
    # The token from S1 comes behind S1's marker. S2 does not record it.
    S3 → S2 Tokens
    # The 2 tokens from S3 come ahead of S3's marker. S2 records them.
    ${ALL_ARRIVE}
    # S3 records 3. The snapshot has 5, 5 and 3 at the servers, and 2 under way.`,
  at: 'Both transfers',
  view: TRANSFERS,
  notes: {S2: 'it recorded 5, at the marker from S1'},
  shows: run => held(run) === '4 5 3' && run.state('S2').cells?.['snapshot A'] === 'waits for S3',
  prediction: {
    choices: {
      A: run => partOf(run, 'S2') === '5, under way from S1 [1], under way from S3 [2]',
      B: run => parts(run) === '5; 5, under way from S3 [2]; 3',
      C: run => partOf(run, 'S2') === '5',
    },
    notes: {S2: 'it recorded 5, and 2 under way'},
  },
}, {
  name: 'never-was',
  story: `${OPENING}
    S1: startSnapshot {"snapshot":"A"}
    S1: sendTokens {"to":"S2","count":1}
    # S1 starts a snapshot, and records 5. Then it sends 1 token to S2.
    S3: sendTokens {"to":"S2","count":2}
    # Later, S3 sends 2 tokens to S2.
    S3 → S2 Tokens
    # The tokens arrive. Both of S1's markers are still on their links.
    S1 → S2 Marker
    S1 → S3 Marker
    # The markers arrive. S2 records 7, and S3 records 3.
    ${ALL_ARRIVE}
    # The snapshot has 5, 7 and 3, with nothing under way.`,
  at: 'The tokens arrive',
  view: {
    ...TRANSFERS,
    isStraight: ({from}) => from !== 'S1',
  },
  notes: {S1: 'it recorded 5, and sent 1 token before S3 sent its 2'},
  shows: run => held(run) === '4 7 3' && run.messages.length === 3,
  prediction: {
    choices: {
      A: run => parts(run) === '5; 7; 3',
      B: run => parts(run) === '5; 5; 5',
      C: run => parts(run) === '4; 7, under way from S1 [1]; 3',
    },
    notes: {S2: 'its 7 include the 2 tokens from S3, but not the 1 from S1'},
  },
}];
