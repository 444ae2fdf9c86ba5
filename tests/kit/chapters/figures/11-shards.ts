/** The figure of lab 11's page. */
import type {Figure} from '../figure';

export const page = 'labs/11-shards/README.md';

export const figures: readonly Figure[] = [{
  name: 'moving-shard',
  story: 'moving-shard',
  at: 'M1 crashes before',
  view: 'both',
  notes: {G1: 'it has frozen shard 0, and still has its data', M1: 'it crashed during the move'},
  shows: run => run.state('R').cells?.['current'] === '1: G1' &&
    run.state('R').cells?.['next'] === '2: G2' && run.state('G1').cells?.['has frozen'] === '0' &&
    run.servers(state => state.cells?.['serves'] === '-') === 'G1 G2' &&
    run.state('M1').look === 'down',
}];
