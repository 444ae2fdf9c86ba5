/**
 * The driver: one input at a time, nothing before its sync, many inputs to one sync.
 *
 * An input is written with the effects that the machine will answer it with. The disk takes 10 ms.
 */
import {
  AWKWARD_VALUES, SCALES, lab, passTime, scenario, section, table,
} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import type {MachineEffect} from '../../harness/raft';
import {runWithValues} from '../1-log/lost-key';
import {DriverStory} from './d-driver';
import {append, arm, result, rewrite, send, sync} from './d-words';

interface OrderCase extends Row {
  /** One input after the other, all at one instant, during the sync of another. */
  readonly inputs: readonly (readonly MachineEffect[])[];
}

const orders: readonly OrderCase[] = [
  {inputs: [[append('vote'), sync, send('vote')]], because: 'one message follows the sync'},
  {inputs: [[append('entry'), sync, send('entry'), result(1)]],
    because: 'a message and an answer follow the sync'},
  {inputs: [[send('early'), append('entry'), sync, send('late')]],
    because: 'another message comes before the append'},
  {inputs: [[append('entry'), send('early'), sync, send('late')]],
    because: 'another message comes between the append and the sync'},
  {inputs: [[append('entry')], [sync, send('entry')]],
    because: 'the record came from an earlier input'},
  {inputs: [[append('entry'), sync], [send('entry')]],
    because: 'an earlier input asked for the sync'},
  {inputs: [[append('entry'), sync, send('entry')], [result(1)]],
    because: 'the next input returns only an answer'},
  {inputs: [[rewrite('snapshot'), send('done')]], because: 'a rewrite counts as a sync'},
  {inputs: [[append('a'), rewrite('snapshot'), send('done')], [append('b'), sync, result(1)]],
    because: 'a sync follows a rewrite'},
  {inputs: [[append('a'), sync, send('a')], [rewrite('snapshot'), append('b'), sync, send('b')]],
    because: 'a rewrite follows a sync'},
];

const write = (callId: number): readonly MachineEffect[] =>
  [append(`entry ${callId}`), sync, result(callId)];
const read = (callId: number): readonly MachineEffect[] => [result(callId)];

lab('7d', 'runtime', () => {
  section('the driver', 'one input at a time', () => {
    scenario('the machine\'s effects are carried out in their order', {
      points: 0.1, name: 'driver-order',
    }, async scene => {
      const driver = new DriverStory(scene).start(append('boot'), sync, send('hello'));
      driver.receive('a', send('1'), append('record'), sync, send('2'));
      driver.call(callId => [send('3'), result(callId)]);
      await driver.pass(100);
      driver.receive('b', append('another'), send('4'), sync, send('5'));
      await driver.pass(100);

      await driver.expectAllDone();
    });

    scenario('the machine takes one input at a time', {
      points: 0.1, name: 'one-at-a-time',
    }, async scene => {
      const driver = new DriverStory(scene, {stepMs: 3, timers: [[send('tick')]]}).start(arm(7));
      for (const name of ['a', 'b', 'c']) {
        driver.receive(name, append(name), sync, send(name));
        await driver.pass(1);
        driver.call(read);
      }
      await driver.pass(100);

      await driver.expectAllDone();
    });

    scenario('inputs that arrive before start() wait for it', {
      points: 0.05, name: 'before-start',
    }, async scene => {
      const driver = new DriverStory(scene);
      driver.receive('early', append('early'), sync, send('answer'));
      await driver.pass(20);
      driver.start(rewrite('snapshot'), append('boot'), sync, send('hello'));
      driver.receive('next', append('next'), sync, send('another'));
      await driver.pass(100);

      await driver.expectAllDone();
    });

    scenario('the messages given to start() are sent even if no input ever arrives', {
      points: 0.05, name: 'boots-alone',
    }, async scene => {
      const driver = new DriverStory(scene).start(append('boot'), sync, send('hello'));
      await driver.pass(50);

      await driver.expectAllDone();
    });

    scenario('a call that is made while an answer is delivered waits its turn', {
      points: 0.1, name: 'call-in-answer',
    }, async scene => {
      const next = {callId: 9, name: 'call 9', effects: [result(9)]};
      const driver = new DriverStory(scene, {nextCalls: {1: next}}).start();
      driver.call(callId => [append('entry'), sync, result(callId), send('after it')]);
      driver.expectCall(next.name);
      await driver.pass(50);

      await driver.expectAllDone();
    });

    scenario('a message that depends on no new record leaves at once', {
      points: 0.05, name: 'driver-at-once',
    }, async scene => {
      const driver = new DriverStory(scene).start();
      driver.call(write);
      await driver.pass(50);
      driver.call(read);
      await driver.pass(50);

      await driver.expectAtOnce();
    });
  });

  section('Figure 2', 'stable storage before answering', () => {
    table('messages and answers wait for the sync before them', {
      points: 0.3, name: 'synced-first',
    }, orders, async (scene, {inputs}) => {
      const driver = new DriverStory(scene).start();
      driver.receive('first', append('first'), sync);
      await driver.pass(5);
      for (const [n, effects] of inputs.entries()) driver.receive(`input ${n + 1}`, ...effects);
      await driver.pass(100);

      await driver.expectAllDone();
    });

    scenario('inputs that arrive during a sync wait for the next sync', {
      points: 0.05, name: 'during-a-sync', cases: 2,
    }, async scene => {
      // In case 2 the machine is slow, so an input is already waiting when the first sync begins.
      const isSlow = scene.seed === 2;
      const driver = new DriverStory(scene, {stepMs: isSlow ? 2 : 0}).start();
      driver.call(write);
      if (isSlow) {
        await driver.pass(1);
        driver.call(write);
      }
      await driver.pass(5);
      driver.call(write);
      driver.call(read);
      await driver.pass(isSlow ? 100 : 50);

      await driver.expectAllDone();
    });
  });

  section('the driver', 'many inputs, one sync', () => {
    scenario('twenty calls that arrive during a sync share the next sync', {
      points: 0.15, name: 'group-commit',
    }, async scene => {
      const driver = new DriverStory(scene).start();
      driver.call(write);
      await driver.pass(2);
      for (let n = 0; n < 20; n++) driver.call(write);
      await driver.pass(400);

      await driver.expectSyncsAtMost(3, '21 calls');
    });

    scenario('inputs that keep coming do not put off the sync', {
      points: 0.05, name: 'endless-load',
    }, async scene => {
      const driver = new DriverStory(scene, {stepMs: 1}).start();
      for (let n = 0; n < 100; n++) {
        driver.call(write);
        await driver.pass(1);
      }

      await driver.expectLeftBy(10);
    });

    scenario('no message is sent too early or lost, however slow the disk is', {
      points: 0.05, name: 'slow-disk', cases: 2,
    }, scene => runWithValues(scene, {values: AWKWARD_VALUES}, async (current, values) => {
      const {count, outageMs: syncMs} = SCALES[current.seed - 1]!;
      const driver = new DriverStory(current, {syncMs}).start({kind: 'arm', atMs: 100 * syncMs});
      driver.call(write);
      await driver.pass(5);
      for (let n = 0; n < count; n++) {
        const value = values[n % values.length]!;
        driver.call(callId => [
          {kind: 'append', record: value}, sync, {kind: 'send', to: 'S2', message: value},
          {kind: 'result', callId, value},
        ]);
      }
      driver.receive('last', {kind: 'rewrite', records: values}, send('done'));

      for (let writes = 0; writes < 5; writes++) await passTime(current.world, syncMs + 10);

      await driver.expectAllDone();
    }));
  });
});
