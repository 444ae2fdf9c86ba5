/**
 * Snapshots that begin while others are being taken.
 *
 * Source: skeleton/global-snapshots/snapshots.ts.
 */
import {scenario} from '../../harness/protocols/global-snapshots';
import {SCALES, lab, passTime, section} from '../../harness/scenario';
import {ring, SQUARES, TRIANGLE} from './topologies';
import {AFTER_A_SNAPSHOT} from './pasts';

lab(8, 'global-snapshots', () => {
  section('many snapshots', 'at the same time', () => {
    scenario('a message that is under way for two snapshots belongs to both', {
      topology: TRIANGLE, points: 0.5, name: 'in-both', pasts: [AFTER_A_SNAPSHOT],
    }, async ({system}) => {
      system.holdAll();
      await system.send('S1', 'S2', 4);
      await system.startSnapshot('S2');
      await system.startSnapshot('S2');
      await system.arrive('S1', 'S2');
      await system.complete();
    });

    scenario('a message between two markers belongs to the later snapshot alone', {
      topology: TRIANGLE, points: 0.5, name: 'between-markers', pasts: [AFTER_A_SNAPSHOT],
    }, async ({system}) => {
      system.holdAll();
      await system.startSnapshot('S1');
      await system.send('S1', 'S2', 4);
      await system.startSnapshot('S2');
      await system.arrive('S1', 'S2', 2);
      await system.complete();
    });

    scenario('a snapshot that begins later leaves the links of the first one open', {
      topology: TRIANGLE, points: 0.5, name: 'later-marker', pasts: [AFTER_A_SNAPSHOT],
    }, async ({system}) => {
      system.holdAll();
      await system.send('S3', 'S2', 1);
      await system.send('S3', 'S2', 2);
      await system.startSnapshot('S2');
      await system.arrive('S3', 'S2');
      await system.startSnapshot('S1');
      await system.arrive('S1', 'S2');
      await system.arrive('S3', 'S2');
      await system.complete();
    });

    scenario('two snapshots begin before either has reached the other server', {
      topology: TRIANGLE, points: 0.25, name: 'crossing', pasts: [AFTER_A_SNAPSHOT],
    }, async ({system}) => {
      system.holdAll();
      await system.startSnapshot('S1');
      await system.startSnapshot('S2');
      await system.send('S1', 'S2', 3);
      await system.send('S2', 'S1', 1);
      await system.arrive('S1', 'S2', 2);
      await system.arrive('S2', 'S1', 2);
      await system.complete();
    });

    scenario('five snapshots of two squares are taken at once', {
      topology: SQUARES, points: 0.25, name: 'two-squares',
      conditions: {delayMsMin: 1, delayMsMax: 5},
    }, async ({system}) => {
      await system.send('S1', 'S2', 3);
      await system.send('S4', 'S5', 5);
      for (const first of ['S3', 'S1', 'S8']) {
        await system.startSnapshot(first);
        await system.send('S4', 'S5', 1);
        await system.send('S3', 'S2', 2);
        await system.runFor(1);
      }
      await system.startSnapshot('S6');
      await system.startSnapshot('S2');
      await system.complete();
    });

    scenario('ten servers begin a snapshot each, and never stop sending', {
      topology: ring(10), points: 0.25, name: 'ten-at-once',
      conditions: {delayMsMin: 1, delayMsMax: 9},
    }, async ({system}) => {
      for (const first of system.servers) {
        for (const server of system.servers) {
          for (const to of system.linksOf(server)) await system.send(server, to, 1);
        }
        await system.startSnapshot(first);
        await system.runFor(1);
      }
      await system.complete();
    });

    scenario('snapshots hold any number of tokens and messages, however long a marker takes', {
      topology: {...TRIANGLE, tokens: {S1: 2 ** 33, S2: 3, S3: 5}},
      points: 0.25, name: 'any-scale', cases: 2,
    }, async ({system, world, seed}) => {
      const {count, firstNumber, outageMs} = SCALES[seed - 1]!;
      system.holdAll();
      await system.send('S1', 'S2', firstNumber + 2);
      for (let n = 0; n < count; n++) await system.send('S1', 'S2', 1 + n % 2);

      // Few messages go with many snapshots, whose names go on behind Z.
      for (let n = 0; n < (seed === 1 ? 1 : 30); n++) await system.startSnapshot('S2');
      await passTime(world, outageMs);

      await system.complete();
    });
  });
});
