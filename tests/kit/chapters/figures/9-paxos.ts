/** The figure of lab 9's page. */
import type {Figure} from '../figure';

export const page = 'labs/9-paxos/README.md';

export const figures: readonly Figure[] = [{
  name: 'duel',
  story: 'duel',
  at: 'S2 is too late',
  view: 'logs',
  notes: {S3: 'it has refused tea, and then milk'},
  shows: run => run.state('S1').cells?.['accepted'] === '4:tea' &&
    run.state('S2').cells?.['accepted'] === '2:milk' &&
    run.state('S3').cells?.['accepted'] === '-' && run.state('S3').cells?.['promised'] === '4' &&
    run.servers(state => state.cells?.['learned'] === '-') === 'S1 S2 S3',
}];
