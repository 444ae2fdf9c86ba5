/**
 * The warm-up's protocol: three servers hold one election, without terms or logs.
 *
 * Read next: election.ts; tests/warm-up/.
 */
import {wordsOf} from '../../scenario';
import type {Protocol} from '../../scenario/protocol';
import type {Lane, Notation} from '../../world/notation';
import {plainNotation} from '../../world/plain-notation';
import {Election, FIRST_STATE} from './election';

const SERVERS = ['S1', 'S2', 'S3'];

const LANES: Readonly<Record<string, Lane>> = {
  leader: {mark: 'L', band: 'leader', look: 'leading'},
  candidate: {mark: 'C', band: 'candidate', look: 'rising'},
};

const notation: Notation = {
  ...plainNotation,
  legend: ['L leader', 'C candidate', '| follower'],
  tableTitle: 'The votes',
  dots: new Map([
    ['VoteForMe', {sign: '?', isAnswer: false}],
    ['Yes', {sign: '✓', isAnswer: true}],
  ]),
  blankState: () => ({...FIRST_STATE}),
  lane: view => LANES[String(view.state['role'])] ?? plainNotation.lane(view),
};

const protocol: Protocol<object, {readonly election: Election}> = {
  notation,
  calls: [{method: 'campaign', example: '{}'}],
  // These servers have no disk, so a restart would let even a correct one vote twice.
  lasting: SERVERS,
  setStage: ({world, specOf}) => {
    for (const id of SERVERS) world.add(specOf(id, 'warm-up/server.ts'), SERVERS);
    const election = new Election(world, SERVERS);
    world.observe(election);
    return {
      verbs: {election},
      boot: () => election.boot(),
      rows: () => election.rows(),
      whatAllDid: () => election.whatAllDid(),
    };
  },
};

export const {scenario} = wordsOf(protocol);
