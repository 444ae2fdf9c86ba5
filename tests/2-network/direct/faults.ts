/**
 * Direct tests of step 6. Each control is tried alone. Then the rules of steps 3 to 5 must hold for
 * a duplicate and a held-back message.
 *
 * Paper: §2.
 * Read next: tested-network.ts.
 */
import type {Endpoint, Network, NetworkEvent} from '#raft';
import type {CaseRun} from '../../../harness/guests/direct/case-run';
import {directCase, directTest, oneOf} from '../../../harness/guests/direct/direct-test';
import {TestedNetwork} from './tested-network';

const DUE_MS = 5;

interface Fault {
  /** Makes every message meet the fault, and be due after DUE_MS. */
  readonly turnOn: (run: CaseRun, network: Network) => void;
  readonly copies: number;
}

const HOLDING_BACK: Fault = {
  copies: 1,
  turnOn: (run, network) => run.call(network, 'setReordering', {
    reorderProbability: 1, delayMsMin: DUE_MS, delayMsMax: DUE_MS,
  }),
};

const FAULTS: readonly Fault[] = [
  {
    copies: 2,
    turnOn: (run, network) => {
      run.call(network, 'setDelay', {delayMsMin: DUE_MS, delayMsMax: DUE_MS});
      run.call(network, 'setDuplication', 1);
    },
  },
  HOLDING_BACK,
];

interface FaultyLink {
  readonly tested: TestedNetwork;
  readonly sender: Endpoint;
  readonly receiver: Endpoint;
}

function faultyLink(run: CaseRun, {turnOn, copies}: Fault): FaultyLink {
  const tested = new TestedNetwork(run);
  return run.setUp('a network that duplicates or holds back every message', () => {
    const sender = tested.createEndpoint('S1');
    const receiver = tested.createEndpoint('S2');
    turnOn(run, tested.network);
    tested.send(sender, 'S2', 'first');
    const timesMs = tested.collect(receiver, DUE_MS).map(({atMs}) => atMs);
    run.expect('the list of arrival times', timesMs, new Array(copies).fill(DUE_MS));
    return {tested, sender, receiver};
  });
}

/** Sends one message after a control is set, and checks when its copies arrive. */
function expectArrivals(
  run: CaseRun, setControl: (network: Network) => void, timesMs: readonly number[],
): void {
  const tested = new TestedNetwork(run);
  const sender = tested.createEndpoint('S1');
  const receiver = tested.createEndpoint('S2');
  setControl(tested.network);
  tested.send(sender, 'S2', 'a');
  const arrivals = tested.collect(receiver, DUE_MS);
  run.expect('the list of arrivals', arrivals, timesMs.map(atMs => ({message: 'a', atMs})));
}

export const tests = [
  directCase({
    step: 6, name: 'direct-loss', calls: 'network.setLoss', alsoCalls: ['network.send'],
    title: 'setLoss(1) makes the network lose a message',
  }, run => run.because('With a probability of 1, send loses every message.', () =>
    expectArrivals(run, network => run.call(network, 'setLoss', 1), []))),

  directCase({
    step: 6, name: 'direct-duplication', calls: 'network.setDuplication',
    alsoCalls: ['network.send'], title: 'setDuplication(1) makes a message arrive twice',
  }, run => run.because('With a probability of 1, send adds one copy of every message.', () =>
    expectArrivals(run, network => run.call(network, 'setDuplication', 1), [0, 0]))),

  directCase({
    step: 6, name: 'direct-reordering', calls: 'network.setReordering', alsoCalls: ['network.send'],
    title: 'setReordering holds a message back for an extra delay',
  }, run => run.because(`In this test, send must hold every message back for ${DUE_MS} ms.`, () =>
    expectArrivals(run, network => HOLDING_BACK.turnOn(run, network), [DUE_MS]))),

  directCase({
    step: 6, name: 'direct-debug-log', calls: 'network.setDebugLog', alsoCalls: ['network.send'],
    title: 'setDebugLog makes the network report what happens to a message',
  }, run => {
    const events: string[] = [];
    const write = run.named('write', ({what}: NetworkEvent) => void events.push(what));
    run.setUp('a message that arrives', () =>
      expectArrivals(run, network => run.call(network, 'setDebugLog', write), [0]));
    run.expect('the list of events', events, ['sent', 'delivered'],
      'The network calls this function when a message is sent, and again when it arrives.');
  }),

  directTest({
    step: 6, name: 'direct-faults-restart', calls: 'network.send', alsoCalls: ['network.receive'],
    title: 'send looks up the receiver when a duplicate or a held-back message is due',
  }, FAULTS, (run, fault) => {
    const {tested, sender} = faultyLink(run, fault);
    tested.send(sender, 'S2', 'a');
    const restarted = tested.createEndpoint('S2');
    const count = tested.collect(restarted, DUE_MS).length;
    run.expect('the number of arrivals', count, fault.copies === 1 ? 1 : oneOf(1, 2),
      'A restart does not lose messages that are still on their way. The new endpoint gets them.');
  }),

  directTest({
    step: 6, name: 'direct-faults-copies', calls: 'network.send', alsoCalls: ['network.receive'],
    title: 'send copies a duplicate or a held-back message like any other',
  }, FAULTS, (run, fault) => {
    const {tested, sender, receiver} = faultyLink(run, fault);
    const message = {entries: ['a']};
    tested.send(sender, 'S2', message);
    run.note('S1 changes the object that it has sent');
    Reflect.set(message.entries, 0, 'changed');
    const messages = tested.collect(receiver, DUE_MS).map(arrival => arrival.message);
    run.expect('the list of messages', messages, new Array(fault.copies).fill({entries: ['a']}),
      'Each copy holds the message as it was when it was sent.');
  }),

  directTest({
    step: 6, name: 'direct-faults-cuts', calls: 'network.send', alsoCalls: ['network.cutOneWay'],
    title: 'send checks the link twice for a duplicate or a held-back message too',
  }, FAULTS.flatMap(fault => [true, false].map(isCutFirst => ({fault, isCutFirst}))),
  (run, {fault, isCutFirst}) => {
    const {tested, sender, receiver} = faultyLink(run, fault);
    if (isCutFirst) run.call(tested.network, 'cutOneWay', 'S1', 'S2');
    tested.send(sender, 'S2', 'a');
    if (isCutFirst) run.call(tested.network, 'heal');
    else run.call(tested.network, 'cutOneWay', 'S1', 'S2');
    run.expect('the list of arrivals', tested.collect(receiver, DUE_MS), [], isCutFirst
      ? 'The link was cut when the message was sent, so every copy of it is lost.'
      : 'The link was cut when the message was due, so every copy of it is lost.');
  }),
];
