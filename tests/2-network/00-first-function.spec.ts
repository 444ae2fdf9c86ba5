/**
 * These tests pass as soon as you have written one function. They earn no points.
 *
 * Paper: §2.
 */
import {lab, section} from '../../harness/scenario';
import {firstCall} from '../../harness/scenario/first-call';

lab(2, 'network', () => {
  section('§2', 'your first function', () => {
    firstCall('createEndpoint returns an endpoint', {
      calls: 'network.createEndpoint',
      situation: 'After createEndpoint("S1")',
      expected: {'typeof endpoint.send': 'function'},
    });
  });
});
