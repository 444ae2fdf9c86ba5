/** The figure of lab 10's page. */
import type {Figure} from '../figure';

export const page = 'labs/10-mapreduce/README.md';

export const figures: readonly Figure[] = [{
  name: 'lost-worker',
  story: 'lost-worker',
  at: 'No reduce task can start',
  view: 'both',
  notes: {W1: 'idle, although the job is not done', W2: 'C still waits for its map 1'},
  shows: run => run.state('W1').cells?.['has'] === 'nothing' && run.state('W2').look === 'down' &&
    run.state('W2').cells?.['has'] === 'map 1' && run.messages.length === 0,
}];
