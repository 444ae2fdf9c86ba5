/**
 * The driver: its timer, a disk that fails, its end, and whatever else chance comes up with.
 */
import {lab, scenario, section, seedsUpTo, table} from '../../harness/scenario';
import type {Row} from '../../harness/scenario/language';
import type {DriverBegin} from '../../harness/guests/runtime/driver-guest';
import type {MachineEffect} from '../../harness/raft';
import type {Chance} from '../../harness/world/chance';
import {DriverStory} from './d-driver';
import {append, arm, result, rewrite, send, sync} from './d-words';

interface AlarmCase extends Row {
  /** What the boot wants, and what an input at 20 ms wants. */
  readonly boot: readonly MachineEffect[];
  readonly then?: readonly MachineEffect[];
  readonly timers?: readonly (readonly MachineEffect[])[];
  readonly clock?: Partial<Pick<DriverBegin, 'clockRate' | 'clockStartMs' | 'clockAheadMs'>>;
  readonly rings: readonly number[];
}

const alarms: readonly AlarmCase[] = [
  {boot: [arm(30)], rings: [30], because: 'one alarm fires once'},
  {boot: [arm(30)], timers: [[arm(60)], [arm(90)]], rings: [30, 60, 90],
    because: 'each timer input sets a new alarm'},
  {boot: [arm(30)], then: [arm(80)], rings: [80], because: 'the alarm is moved to a later time'},
  {boot: [arm(80)], then: [arm(30)], rings: [30], because: 'the alarm is moved to an earlier time'},
  {boot: [arm(30)], then: [arm(null)], rings: [], because: 'the alarm is switched off'},
  {boot: [arm(30)], then: [arm(10)], rings: [20],
    because: 'the alarm is set to a time in the past'},
  {boot: [arm(30)], clock: {clockRate: 0.5}, rings: [60],
    because: 'setTimeout runs faster than the clock'},
  {boot: [arm(30)], then: [append('a'), sync, arm(90), append('b'), sync, send('b')], rings: [90],
    because: 'the alarm is set between other effects'},
  // A time since 1970 is too long a delay for setTimeout, which then fires after 1 ms.
  {boot: [arm(30)], clock: {clockStartMs: 5_000}, rings: [30],
    because: 'the clock does not count from 1970'},
  // A clock that is behind Date hides a delay taken from Date: that timeout only comes early.
  {boot: [arm(30)], clock: {clockAheadMs: 5_000}, rings: [30],
    because: 'the clock is ahead of Date.now()'},
];

interface FailureCase extends Row {
  readonly failsAt: number;
  readonly inputs: readonly (readonly MachineEffect[])[];
}

const write = (name: string): readonly MachineEffect[] => [append(name), sync, send(name)];

const failures: readonly FailureCase[] = [
  {failsAt: 1, inputs: [write('a')], because: 'the first sync fails'},
  {failsAt: 2, inputs: [write('a'), write('b')], because: 'the second sync fails'},
  {failsAt: 1, inputs: [[rewrite('snapshot'), send('done')]], because: 'a rewrite fails'},
  {failsAt: 1, inputs: [write('a'), [send('b')], write('c')],
    because: 'more inputs are waiting when the sync fails'},
];

interface StopCase extends Row {
  readonly begin: Partial<DriverBegin>;
  readonly boot?: readonly MachineEffect[];
  readonly inputs: readonly (readonly MachineEffect[])[];
  readonly stopAtMs: number;
}

const stops: readonly StopCase[] = [
  {begin: {stepMs: 3}, inputs: [[], [], []], stopAtMs: 4,
    because: 'in the middle of a batch'},
  {begin: {stepMs: 3}, inputs: [[send('a')]], stopAtMs: 1, because: 'during machine.step'},
  {begin: {}, inputs: [write('a'), write('b')], stopAtMs: 5, because: 'during a sync'},
  {begin: {failsAt: 1}, inputs: [write('a')], stopAtMs: 5,
    because: 'during a sync that then fails'},
  {begin: {}, boot: [rewrite('snapshot'), send('hello')], inputs: [[send('a')]], stopAtMs: 5,
    because: 'during a rewrite that start() was given'},
];

lab('7d', 'runtime', () => {
  section('the driver', 'the timer', () => {
    table('the timer fires when the alarm is due, and not before', {
      points: 0.15, name: 'alarm',
    }, alarms, async (scene, {boot, then, timers = [], clock, rings}) => {
      const driver = new DriverStory(scene, {timers, ...clock}).start(...boot);
      await driver.pass(20);
      if (then !== undefined) driver.receive('a', ...then);
      await driver.pass(130);

      await driver.expectRings(...rings);
    });

    scenario('the timer is skipped if an input ahead of it in the queue moves the alarm', {
      points: 0.05, name: 'former-alarm', cases: 2,
    }, async scene => {
      const driver = new DriverStory(scene, {syncMs: 30}).start(arm(20));
      await driver.pass(5);
      driver.call(callId => [append('entry'), sync, result(callId)]);
      await driver.pass(5);
      driver.receive('heartbeat', arm(90));
      // In case 2 a call waits after the timer input that the driver must skip.
      if (scene.seed === 2) {
        await driver.pass(20);
        driver.call(callId => [result(callId)]);
      }
      await driver.pass(100);

      await (scene.seed === 2 ? driver.expectAllDone() : driver.expectRings(90));
    });

    scenario('a long queue does not keep the timer waiting', {
      points: 0.05, name: 'long-queue',
    }, async scene => {
      const driver = new DriverStory(scene, {syncMs: 3, stepMs: 2}).start(arm(20));
      for (let n = 0; n < 60; n++) {
        driver.receive(`message ${n}`, ...write(`${n}`));
        await driver.pass(n < 15 ? 1 : 3);
      }

      await driver.expectRings(70);
    });
  });

  section('the driver', 'a disk that fails', () => {
    table('after a disk error nothing leaves the server', {
      points: 0.1, name: 'failing-disk',
    }, failures, async (scene, {failsAt, inputs}) => {
      const driver = new DriverStory(scene, {failsAt, timers: [write('tick')]}).start(arm(35));
      for (const [n, effects] of inputs.entries()) {
        driver.receive(`input ${n + 1}`, ...effects);
        await driver.pass(1);
      }
      await driver.pass(50);
      driver.receive('later', send('later'));
      await driver.pass(50);

      await driver.expectFailedOnce();
    });
  });

  section('the driver', 'stopping the driver', () => {
    scenario('after stop() nothing is sent and no timer fires', {
      points: 0.02, name: 'after-stop',
    }, async scene => {
      const driver = new DriverStory(scene, {timers: [[send('tick')]]}).start(arm(15));
      driver.receive('a', ...write('a'));
      await driver.pass(5);
      driver.receive('b', send('b'));
      driver.stop();
      await driver.pass(5);
      driver.receive('c', send('c'));
      await driver.pass(50);

      await driver.record();
    });

    table('stop() ends the work that is under way', {
      points: 0.03, name: 'stopped',
    }, stops, async (scene, {begin, boot = [], inputs, stopAtMs}) => {
      const driver = new DriverStory(scene, begin).start(...boot);
      for (const [n, effects] of inputs.entries()) driver.receive(`input ${n + 1}`, ...effects);
      await driver.pass(stopAtMs);
      driver.stop();
      await driver.pass(50);

      await driver.record();
    });
  });

  section('the driver', 'random machines', () => {
    scenario('the driver keeps the rules for any machine and any order of inputs', {
      points: 0.05, seeds: seedsUpTo(4), name: 'any-machine',
    }, async scene => {
      const {chance} = scene;
      const syncMs = chance.between(1, 12);
      const timers = [1, 2, 3, 4].map(n => wanted(chance, `tick ${n}`));
      const driver = new DriverStory(scene, {syncMs, stepMs: chance.between(0, 2), timers}).start();
      for (let n = 1; n <= 40; n++) {
        if (chance.happens(0.3)) driver.call(callId => [...wanted(chance, `${n}`), result(callId)]);
        else driver.receive(`message ${n}`, ...wanted(chance, `${n}`));
        await driver.pass(chance.happens(0.5) ? 0 : chance.between(1, 8));
      }
      await driver.pass(500);

      await driver.expectAllDone();
    });
  });
});

/** Effects as a server may want them: what they rest on first, or not at all. */
function wanted(chance: Chance, name: string): readonly MachineEffect[] {
  const alarm = chance.happens(0.2) ? [arm(chance.between(0, 300))] : [];
  return [...alarm, ...chance.pick([
    write(name), write(name), [send(name)], [append(name), send(name)], [],
    [send(`${name} early`), ...write(name)], [rewrite(name), send(name)],
    [append(name), ...write(`${name} again`), append(`${name} and again`)],
  ])];
}
