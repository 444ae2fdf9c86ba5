/** The figure of lab 8's page. */
import type {Figure} from '../figure';

export const page = 'labs/8-global-snapshots/README.md';

export const figures: readonly Figure[] = [{
  name: 'snapshot-cut',
  story: 'snapshot-cut',
  at: 'The two tokens arrive',
  view: 'both',
  notes: {S2: 'it recorded 5 tokens, and has 6 by now'},
  shows: run => ['S1', 'S2', 'S3'].map(name => run.state(name).cells?.['tokens']).join() ===
    '3,6,5' && run.state('S2').cells?.['snapshot A'] === 'waits for S1, S3' &&
    run.messages.join() ===
    'S2 → S1 the marker of snapshot A,S2 → S3 the marker of snapshot A,S2 → S3 1 token',
}];
