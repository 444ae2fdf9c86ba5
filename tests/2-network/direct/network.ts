/**
 * Direct tests of the network.
 *
 * Paper: §2.
 */
import type {Network} from '#raft';
import {directCase} from '../../../harness/guests/direct/direct-test';

export const tests = [
  directCase({
    step: 2, name: 'first-createendpoint', calls: 'network.createEndpoint', isFirst: true,
    title: 'createEndpoint returns an endpoint',
  }, run => {
    const {RaftNetwork} = run.load<{RaftNetwork: new (options: object) => Network}>('network');
    run.given('a new network of S1 and S2');
    const options = {servers: ['S1', 'S2'], schedule: () => undefined, random: () => 0.5};
    const endpoint = run.call(new RaftNetwork(options), 'createEndpoint', 'S1');
    run.expect('typeof endpoint.send', typeof endpoint?.send, 'function');
  }),
];
