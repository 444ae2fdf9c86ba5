/**
 * Stories of messages on a network without faults, and of servers that are away.
 *
 * Paper: §2.
 */
import {AWKWARD_VALUES, SCALES, lab, scenario, section} from '../../harness/scenario';
import {expectAtExtremes} from '../../harness/scenario/extremes';
import {runWithValues} from '../1-log/lost-key';
import {VERY_MANY_MESSAGES} from './extremes';
import {NetworkScript} from './network-script';
import {
  ANY_JSON, ARRIVES, ASYNCHRONOUS, CUTS_OUTLIVE, DEAD_RECEIVER, DEAD_SENDER, FRESH_ENDPOINT,
  IN_ORDER, STILL_COMES, THROWN_AWAY,
} from './rules';

lab(2, 'network', () => {
  section('§2', 'sending and receiving', () => {
    scenario('a message arrives once, and only after send has returned', {
      points: 0.2, module: 'network', name: 'asynchronous',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2});
      network.send('S1', 'S2', 'hello');
      await network.expectNothing('S2', ASYNCHRONOUS);
      await network.expectNothing('S2', ASYNCHRONOUS);

      network.advance(0);
      await network.expectReceived('S2', {from: 'S1', messages: ['hello']}, ARRIVES);
      await network.expectNothing('S2', ARRIVES);
    });

    scenario('every server reaches every server, itself included', {
      points: 0.15, module: 'network', name: 'fully-connected',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 5});

      const all = 'S1 S2 S3 S4 S5';
      await network.expectReach({S1: all, S2: all, S3: all, S4: all, S5: all}, ARRIVES);
    });

    scenario('any JSON value is a message, even null, false, 0 and the empty string', {
      points: 0.1, module: 'network', name: 'any-json', cases: 2,
    }, async scene => {
      const values = scene.seed === 2 ? AWKWARD_VALUES
        : [null, false, 0, '', [], {}, {term: 1, entries: [{command: 'ä'}]}];
      const functions = ['network.send', 'network.receive'];

      await runWithValues(scene, {values, functions}, async (current, messages) => {
        const network = new NetworkScript(current, {servers: 2});
        for (const message of messages) network.send('S1', 'S2', message);
        network.advance(0);

        await network.expectReceived('S2', {from: 'S1', messages}, ANY_JSON);
      });
    });

    scenario('messages with the same delay arrive in the order sent', {
      points: 0.1, module: 'network', name: 'in-order',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2});
      network.setDelay(10);
      for (const message of ['a', 'b', 'c']) network.send('S1', 'S2', message);
      network.advance(5);
      for (const message of ['d', 'e', 'f']) network.send('S1', 'S2', message);

      network.advance(10);

      const messages = ['a', 'b', 'c', 'd', 'e', 'f'];
      await network.expectReceived('S2', {from: 'S1', messages}, IN_ORDER);
    });

    scenario('any number of messages arrive, however long they take', {
      points: 0.05, module: 'network', name: 'any-scale', cases: SCALES.length + 1,
    }, async scene => {
      if (scene.seed > SCALES.length) return expectAtExtremes(scene, VERY_MANY_MESSAGES);
      const {count, outageMs} = SCALES[scene.seed - 1]!;
      const network = new NetworkScript(scene, {servers: 12});
      network.setDelay(outageMs);
      // The name S11 begins with the name S1.
      network.cutOff('S1');

      network.sendMany('S11', 'S2', count);
      network.advance(outageMs - 1);
      await network.expectNothing('S2', ARRIVES);
      network.advance(1);

      const messages = Array.from({length: count}, (_, n) => n + 1);
      await network.expectReceived('S2', {from: 'S11', messages}, ARRIVES);
    });
  });

  section('§2', 'servers that are away', () => {
    scenario('a message to a server that is away is thrown away, not queued', {
      points: 0.2, module: 'network', name: 'away',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2, away: ['S2']});
      network.send('S1', 'S2', 'too early');
      network.advance(0);

      network.comeUp('S2');
      await network.expectNothing('S2', THROWN_AWAY);

      network.send('S1', 'S2', 'in time');
      network.advance(0);
      await network.expectReceived('S2', {from: 'S1', messages: ['in time']}, THROWN_AWAY);
    });

    scenario('a message on its way reaches a server that starts before it is due', {
      points: 0.15, module: 'network', name: 'comes-up',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2, away: ['S2']});
      network.setDelay(20);
      network.send('S1', 'S2', 'on its way');
      network.advance(10);

      network.comeUp('S2');
      network.advance(10);

      await network.expectReceived('S2', {from: 'S1', messages: ['on its way']}, STILL_COMES);
    });

    scenario('a restart loses the messages that have arrived, but not those still on their way', {
      points: 0.15, module: 'network', name: 'restart',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2});
      network.send('S1', 'S2', 'waiting');
      network.advance(0);
      network.setDelay(20);
      network.send('S1', 'S2', 'on its way');

      network.comeUp('S2');
      await network.expectNothing('S2', FRESH_ENDPOINT);

      network.advance(20);
      await network.expectReceived('S2', {from: 'S1', messages: ['on its way']}, STILL_COMES);
    });

    scenario('an endpoint that was replaced neither sends nor receives', {
      points: 0.15, module: 'network', name: 'replaced-endpoint',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 2});
      network.keepEndpoint('S1', 'Former S1');
      network.send('S2', 'S1', 'waiting');
      network.advance(0);
      network.comeUp('S1');

      network.send('Former S1', 'S2', 'from the dead');
      network.send('S2', 'S1', 'to the living');
      network.advance(0);

      await network.expectNothing('S2', DEAD_SENDER);
      await network.expectNothing('Former S1', DEAD_RECEIVER);
      await network.expectReceived('S1', {from: 'S2', messages: ['to the living']}, FRESH_ENDPOINT);
    });

    scenario('a restart does not heal a cut link', {
      points: 0.05, module: 'network', name: 'restart-keeps-cuts',
    }, async scene => {
      const network = new NetworkScript(scene, {servers: 3});
      network.cutOff('S2');

      network.comeUp('S2');

      await network.expectReach({S1: 'S1 S3', S2: 'S2', S3: 'S1 S3'}, CUTS_OUTLIVE);
    });
  });
});
