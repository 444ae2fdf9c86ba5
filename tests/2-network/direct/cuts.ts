/**
 * Direct tests of step 5. Each tries one way to cut or heal, because other tests rely on them.
 *
 * Paper: §2.
 * Read next: faults.ts.
 */
import type {Endpoint, ServerId} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest} from '../../../harness/guests/direct/direct-test';
import {SERVERS, TestedNetwork} from './tested-network';

const CHECKS_LINKS = ['network.send', 'network.receive'];
const EVERYBODY = {S1: SERVERS, S2: SERVERS, S3: SERVERS};

/** These cuts follow one from S1 to S2. They share its sender, its receiver, or neither. */
const SECOND_CUTS = [
  {from: 'S1', to: 'S3', reach: ['S1']},
  {from: 'S3', to: 'S2', reach: ['S1', 'S3']},
  {from: 'S2', to: 'S3', reach: ['S1', 'S3']},
];

/** Every server of this network has an endpoint. */
class LinkedNetwork extends TestedNetwork {
  private readonly endpoints: readonly Endpoint[] =
    SERVERS.map(server => this.network.createEndpoint(server));

  /** Sends a message over each link of these senders. A failure names the call before this. */
  expectReach(reachBySender: Readonly<Record<ServerId, readonly ServerId[]>>, why?: string): void {
    for (const [from, expected] of Object.entries(reachBySender)) {
      const sender = this.endpoints[SERVERS.indexOf(from)]!;
      for (const to of SERVERS) sender.send(to, 'a');
      this.runDueCallbacks();
      const reached = SERVERS.filter((_, position) => this.endpoints[position]!.receive());
      this.run.expect(`the list of servers that ${from} reaches`, reached, expected, why);
    }
  }
}

function withFirstCut(run: CaseRun): LinkedNetwork {
  const tested = new LinkedNetwork(run);
  run.setUp('a link that is cut', () => {
    run.call(tested.network, 'cutOneWay', 'S1', 'S2');
    tested.expectReach({S1: ['S1', 'S3']});
  });
  return tested;
}

export const tests = [
  directCase({
    step: 5, name: 'direct-one-way', calls: 'network.cutOneWay', alsoCalls: CHECKS_LINKS,
    title: 'cutOneWay cuts one link, in one direction',
  }, run => {
    const tested = new LinkedNetwork(run);
    run.call(tested.network, 'cutOneWay', 'S1', 'S2');
    tested.expectReach({...EVERYBODY, S1: ['S1', 'S3']},
      'Messages from S1 to S2 are dropped now. All other links still work, even from S2 to S1.');
  }),

  directTest({
    step: 5, name: 'direct-cuts-add-up', calls: 'network.cutOneWay',
    title: 'cutOneWay keeps the links that were cut before',
  }, SECOND_CUTS, (run, {from, to, reach}) => {
    const tested = withFirstCut(run);
    run.call(tested.network, 'cutOneWay', from, to);
    tested.expectReach({S1: reach},
      'The link from S1 to S2 was cut before this call, and must stay cut. Cuts add up, so a new ' +
        'cut must not replace the earlier ones.');
  }),

  directCase({
    step: 5, name: 'direct-cut-off', calls: 'network.cutOff', alsoCalls: CHECKS_LINKS,
    title: 'cutOff cuts all links between a server and the others',
  }, run => {
    const tested = new LinkedNetwork(run);
    run.call(tested.network, 'cutOff', 'S2');
    tested.expectReach({S1: ['S1', 'S3'], S2: ['S2'], S3: ['S1', 'S3']},
      'Each link between S2 and another server is cut, in both directions. S2 still reaches ' +
        'itself, and the others still reach each other.');
  }),

  directCase({
    step: 5, name: 'direct-heal', calls: 'network.heal', title: 'heal restores a link that was cut',
  }, run => {
    const tested = withFirstCut(run);
    run.call(tested.network, 'heal');
    tested.expectReach(EVERYBODY, 'The link from S1 to S2 was cut. After heal, every link works.');
  }),
];
