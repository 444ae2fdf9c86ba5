/**
 * The direct test of step 4.
 *
 * Read next: crashes.ts.
 */
import {directTest} from '../../../harness/guests/direct/direct-test';
import {OneServer} from './one-server';

export const tests = [
  directTest({
    step: 4, name: 'direct-learns', calls: 'paxos/paxos.handleLearn',
    title: 'handleLearn stores the chosen value in state.learned',
    why: {
      'state.learned': 'The Learn names the chosen value, whatever this server has accepted.',
    },
  }, ['tea', ''], (run, value) => {
    const learner = new OneServer(run);
    learner.accept(2, 'milk');
    run.call(learner.paxos, 'handleLearn', learner.server, {type: 'Learn', value});
    run.expect('state.learned', learner.server.state.learned, value);
  }),
];
