/** The figure of lab 12's page. */
import type {Figure} from '../figure';

export const page = 'labs/12-own-raft/README.md';

export const figures: readonly Figure[] = [{
  name: 'failover',
  story: 'failover',
  at: 'S2 votes for S3',
  view: 'ring',
  notes: {S1: 'the first leader, now down', S3: 'it leads term 2, with the vote of S2'},
  shows: run => run.state('S1').look === 'down' && run.leaders === 'S3' &&
    run.state('S3').term === 2 && run.state('S2').remark === 'voted for S3' &&
    run.holders('x') === 'S1 S2 S3' && run.messages.every(text => text.startsWith('S3 → S1')),
}];
