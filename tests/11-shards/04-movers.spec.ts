/**
 * Movers: they lead from one configuration to the next, and may crash on the way.
 *
 * Source: skeleton/shards/mover.ts.
 */
import {scenario} from '../../harness/protocols/shards';
import {lab, passTime, section} from '../../harness/scenario';

const append = (value: string) => ({op: 'append', key: 'x', value}) as const;
const get = {op: 'get', key: 'x'} as const;

const ANSWERS = ['Written', 'Frozen', 'Installed', 'Dropped'] as const;
const OUTAGE_MS = 65_000;

lab(11, 'shards', () => {
  section('movers', 'one mover', () => {
    scenario('a shard moves with all that is in it', {
      points: 0.3, name: 'moves', shards: 'G1 G2',
      about: ['nobody-keeps-what-left', 'right-group-is-asked'],
    }, async ({shards}) => {
      await shards.command(0, append('a'));
      await shards.move('M1', {0: 'G2'});
      await shards.command(0, append('b'));
      await shards.move('M1', {0: 'G1', 1: 'G1'});
      await shards.command(0, get);
    });

    scenario('shards that stay go on being served while another one moves', {
      points: 0.3, name: 'others-are-served', shards: 'G1 G1 G2',
    }, async ({shards}) => {
      await shards.command(1, append('a'));
      shards.hold({to: 'G2', type: 'Install'});
      const move = shards.beginMove('M1', {0: 'G2'});
      await shards.runFor(50);
      await shards.command(1, append('b'));
      await shards.command(2, append('c'));
      shards.hold();
      await shards.release();
      await shards.ends(move);
    });

    scenario('a mover never gives up, however long an answer takes', {
      points: 0.2, name: 'mover-outage', shards: 'G1 G2', cases: ANSWERS.length,
    }, async ({shards, seed}) => {
      await shards.command(0, append('a'));
      shards.hold({type: ANSWERS[seed - 1]!});
      const move = shards.beginMove('M1', {0: 'G2'});
      await shards.moverIsKeptWaiting('M1');
      await shards.runFor(OUTAGE_MS);
      shards.dropHeld();
      shards.hold();
      await shards.ends(move);
      await shards.command(0, get);
    });

    scenario('a group leaves, and two others join', {
      points: 0.2, name: 'leaves-and-joins', shards: 'G1 G2 G1 G2 G1 G2', groups: 4,
    }, async ({shards}) => {
      for (let shard = 0; shard < 6; shard++) await shards.command(shard, append('a'));
      await shards.spread('M1', ['G2', 'G3', 'G4']);
      for (let shard = 0; shard < 6; shard++) await shards.command(shard, get);
      await shards.spread('M1', ['G1']);
      for (let shard = 0; shard < 6; shard++) await shards.command(shard, get);
    });
  });

  section('movers', 'crashes', () => {
    scenario('a mover may crash after anything that it does, and another one finishes', {
      points: 0.7, name: 'any-crash', shards: 'G1 G1', movers: 2, cases: 12,
    }, async ({shards, seed}) => {
      await shards.command(0, append('a'));
      let left = seed;
      shards.crashAfter('M1', effect => effect.kind === 'send' && --left === 0);
      shards.beginMove('M1', {0: 'G2', 1: 'G2'});
      await shards.runFor(500);
      await shards.move('M2', {});
      await shards.command(0, append('b'));
      await shards.command(1, append('c'));
    });
  });

  section('movers', 'two at once', () => {
    scenario('two movers lead to the same configuration', {
      points: 0.3, name: 'same-wish', shards: 'G1 G1', movers: 2,
    }, async ({shards}) => {
      await shards.command(0, append('a'));
      const moves = ['M1', 'M2'].map(mover => shards.beginMove(mover, {0: 'G2'}));
      for (const move of moves) await shards.ends(move);
      await shards.command(0, get);
    });

    scenario('two movers want different configurations, and one of them comes true', {
      points: 0.4, name: 'different-wishes', shards: 'G1 G1', groups: 3, movers: 2,
    }, async ({shards}) => {
      await shards.command(0, append('a'));
      const moves = [
        shards.beginMove('M1', {0: 'G2', 1: 'G2'}), shards.beginMove('M2', {0: 'G3'}),
      ];
      for (const move of moves) await shards.ends(move);
      await shards.command(0, get);
    });

    scenario('a mover stands still, and goes on when its shard has moved twice', {
      points: 0.3, name: 'stands-still', shards: 'G1', movers: 2, cases: 6,
      about: ['next-before-moves'],
    }, async ({shards, seed}) => {
      await shards.command(0, append('a'));
      const late = shards.beginMove('M1', {0: 'G2'});
      await shards.runFor(2 * seed);
      shards.pause('M1');
      await shards.move('M2', {0: 'G2'});
      await shards.command(0, append('b'));
      await shards.move('M2', {0: 'G1'});
      await shards.command(0, append('c'));
      await shards.resume('M1');
      await shards.ends(late);
      await shards.command(0, get);
    });

    scenario('a mover that was overtaken ends, though the old group is switched off', {
      points: 0.1, name: 'overtaken', shards: 'G1', movers: 2, cases: 6,
    }, async ({shards, world, seed}) => {
      await shards.command(0, append('a'));
      const late = shards.beginMove('M1', {0: 'G2'});
      await shards.runFor(2 * seed);
      shards.pause('M1');
      await shards.move('M2', {0: 'G2'});
      shards.switchOff('G1');

      await shards.resume('M1');
      await passTime(world, 2 * OUTAGE_MS);

      await shards.ends(late);
      await shards.command(0, get);
    });
  });
});
