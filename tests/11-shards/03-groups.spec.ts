/**
 * Groups: what they serve, what they hand on, and what comes late. The test asks them by itself.
 *
 * Source: skeleton/shards/shard-server.ts.
 */
import {scenario, table} from '../../harness/protocols/shards';
import {AWKWARD_TEXTS, SCALES, lab, passTime, section} from '../../harness/scenario';
import {expectAtExtremes} from '../../harness/scenario/extremes';
import {VERY_MANY_CLIENTS, VERY_MANY_OPERATIONS} from './extremes';
import {get, OPERATIONS, writeOf} from './operations';
import {SHARD_WAS_AWAY} from './pasts';

const append = (value: string, key = 'x') => ({op: 'append', key, value}) as const;

const options = {shards: 'G1 G2', clients: 2};

/** A group is checked after each command, so a larger crowd is left to extremes.ts. */
const CROWD_MAX = 12;

lab(11, 'shards', () => {
  section('groups', 'commands', () => {
    scenario('a group serves its own shards, and refuses all others', {
      ...options, points: 0.2, name: 'own-shards',
    }, async ({byHand}) => {
      await byHand.command({serial: 1, shard: 0, at: 'G1'}, append('a'));
      await byHand.command({serial: 2, shard: 1, at: 'G1'}, append('b'));
      await byHand.command({serial: 2, shard: 1, at: 'G2'}, append('b'));
      await byHand.command({serial: 3, shard: 0, at: 'G1'}, get);
    });

    scenario('a command that comes twice is done once', {
      ...options, points: 0.2, name: 'once', pasts: [SHARD_WAS_AWAY],
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({client: 'C2', serial: 1, at: 'G1'}, append('b'));
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({client: 'C2', serial: 2, at: 'G1'}, get);
    });

    table('a repeat after another write changes nothing', {
      ...options, points: 0.2, name: 'again', pastsBefore: () => [SHARD_WAS_AWAY],
    }, OPERATIONS, async ({byHand}, {before, operation, between}) => {
      await byHand.command({client: 'C2', serial: 1, at: 'G1'}, writeOf(before));
      await byHand.command({serial: 1, at: 'G1'}, operation);
      await byHand.command({client: 'C2', serial: 2, at: 'G1'}, writeOf(between));
      await byHand.command({serial: 1, at: 'G1'}, operation);
      await byHand.command({serial: 2, at: 'G1'}, get);

      await byHand.command({serial: 3, at: 'G1'}, writeOf(between));
      await byHand.command({serial: 1, at: 'G1'}, operation);
      await byHand.command({serial: 4, at: 'G1'}, get);
    });

    scenario('a command without a session is done each time', {
      ...options, points: 0.1, name: 'no-session',
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({serial: null, at: 'G1'}, append('b'));
      await byHand.command({serial: null, at: 'G1'}, append('b'));
      await byHand.command({serial: 2, at: 'G1'}, get);
    });

    scenario('an earlier command comes late, and changes nothing', {
      ...options, points: 0.1, name: 'earlier', pasts: [SHARD_WAS_AWAY],
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({serial: 4, at: 'G1'}, append('b'));
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.command({serial: 5, at: 'G1'}, get);
    });
  });

  section('groups', 'hand on', () => {
    scenario('a shard moves with its values, and its first group refuses it from then on', {
      ...options, points: 0.2, name: 'hands-on',
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      const data = await byHand.freeze({shard: 0, at: 'G1', number: 2});
      await byHand.command({serial: 2, at: 'G1'}, get);
      await byHand.command({serial: 2, at: 'G2'}, get);
      await byHand.install({shard: 0, at: 'G2', number: 2}, data);
      await byHand.command({serial: 2, at: 'G1'}, append('b'));
      await byHand.command({serial: 2, at: 'G2'}, append('b'));
      await byHand.command({serial: 3, at: 'G2'}, get);
    });

    scenario('what was done by the first group is not done again by the next', {
      ...options, points: 0.2, name: 'sessions-move',
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.command({serial: 1, at: 'G2'}, append('a'));
      await byHand.command({serial: 2, at: 'G2'}, get);
    });

    table('a repeat at the next group changes nothing', {
      ...options, points: 0.2, name: 'again-moved',
    }, OPERATIONS, async ({byHand}, {before, operation, between}) => {
      await byHand.command({client: 'C2', serial: 1, at: 'G1'}, writeOf(before));
      await byHand.command({serial: 1, at: 'G1'}, operation);
      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.command({client: 'C2', serial: 2, at: 'G2'}, writeOf(between));
      await byHand.command({serial: 1, at: 'G2'}, operation);
      await byHand.command({client: 'C2', serial: 3, at: 'G2'}, get);

      await byHand.move({shard: 0, number: 3}, 'G2', 'G1');
      await byHand.command({serial: 1, at: 'G1'}, operation);
      await byHand.command({serial: 2, at: 'G1'}, get);
    });

    scenario('a mover that asks again is told the same', {
      ...options, points: 0.4, name: 'freeze-again', about: ['same-answer-to-each-mover'],
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.freeze({shard: 0, at: 'G1', number: 2});
      const data = await byHand.freeze({shard: 0, at: 'G1', number: 2});
      await byHand.install({shard: 0, at: 'G2', number: 2}, data);
      await byHand.freeze({shard: 0, at: 'G1', number: 2});
      await byHand.command({serial: 2, at: 'G2'}, get);
    });

    scenario('a shard that was dropped costs no memory, and there is nothing to hand on', {
      ...options, points: 0.2, name: 'dropped', about: ['late-movers-get-nothing'],
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a long value'));
      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.expectForgotten('G1', 'a long value');
      await byHand.freeze({shard: 0, at: 'G1', number: 2});
    });

    scenario('the sessions of a shard that was dropped cost no memory either', {
      ...options, points: 0.1, name: 'dropped-sessions',
    }, async ({byHand}) => {
      await byHand.command({clientId: 'a client of shard 0', serial: 1, at: 'G1'}, append('a'));
      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');

      await byHand.expectForgotten('G1', 'a client of shard 0', {isClientId: true});
    });

    scenario('awkward keys, a crowd of clients and late serials move with their shard', {
      ...options, points: 0.07, name: 'crowd', cases: 2,
    }, async ({byHand, world, seed}) => {
      const {count, firstNumber, outageMs} = SCALES[seed - 1]!;
      const everybody = async (n: number, at: string): Promise<void> => {
        for (const key of AWKWARD_TEXTS) {
          const asked = {clientId: `C:${key}`, serial: firstNumber + n, at};
          await byHand.command(asked, append(key, key));
        }
      };
      for (const n of [1, 2]) await everybody(n, 'G1');
      await passTime(world, outageMs);
      for (let n = 0; n < Math.min(count, CROWD_MAX); n++) {
        await byHand.command({clientId: `guest ${n}`, serial: 1, at: 'G1'}, append('a', `${n}.`));
      }

      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');

      for (const n of [2, 1, 3]) await everybody(n, 'G2');
    });

    scenario('thousands of clients keep their sessions, and one client never repeats a serial', {
      ...options, points: 0.03, name: 'extremes', cases: 2,
    }, scene =>
      expectAtExtremes(scene, scene.seed === 1 ? VERY_MANY_CLIENTS : VERY_MANY_OPERATIONS));
  });

  section('groups', 'late and twice', () => {
    scenario('a shard is installed twice, and a client has written in between', {
      ...options, points: 0.3, name: 'install-twice',
    }, async ({byHand}) => {
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      const data = await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.command({serial: 2, at: 'G2'}, append('b'));
      await byHand.install({shard: 0, at: 'G2', number: 2}, data);
      await byHand.command({serial: 3, at: 'G2'}, get);
    });

    scenario('a shard has come back, and requests of the first move arrive', {
      ...options, points: 0.4, name: 'late-move',
    }, async ({byHand}) => {
      const data = await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.command({serial: 1, at: 'G2'}, append('a'));
      await byHand.move({shard: 0, number: 3}, 'G2', 'G1');
      await byHand.command({serial: 2, at: 'G1'}, append('b'));

      await byHand.freeze({shard: 0, at: 'G1', number: 2});
      await byHand.drop({shard: 0, at: 'G1', number: 2});
      await byHand.install({shard: 0, at: 'G2', number: 2}, data);
      await byHand.command({serial: 3, at: 'G2'}, get);
      await byHand.command({serial: 3, at: 'G1'}, get);
    });

    scenario('late requests do not touch what is being handed on now', {
      ...options, points: 0.3, name: 'late-drop',
    }, async ({byHand}) => {
      await byHand.move({shard: 0, number: 2}, 'G1', 'G2');
      await byHand.move({shard: 0, number: 3}, 'G2', 'G1');
      await byHand.command({serial: 1, at: 'G1'}, append('a'));
      await byHand.freeze({shard: 0, at: 'G1', number: 4});
      await byHand.freeze({shard: 0, at: 'G1', number: 2});
      await byHand.drop({shard: 0, at: 'G1', number: 2});
      const data = await byHand.freeze({shard: 0, at: 'G1', number: 4});
      await byHand.install({shard: 0, at: 'G2', number: 4}, data);
      await byHand.command({serial: 2, at: 'G2'}, get);
    });
  });
});
