/** The figure of lab 0's page. */
import type {Figure} from '../figure';

export const page = 'labs/0-states/README.md';

export const figures: readonly Figure[] = [{
  name: 'two-orders',
  story: 'two-orders',
  at: 'one state',
  view: 'ring',
  notes: {S3: 'it votes for whoever reaches it first'},
  shows: run => run.servers(state => state.remark === '1 vote') === 'S1 S2' &&
    run.state('S3').remark === '' && run.messages.length === 4,
}];
