/**
 * Clients: they find the group of a shard, and each operation is done once.
 *
 * Source: skeleton/shards/shard-client.ts.
 */
import {scenario, table} from '../../harness/protocols/shards';
import {lab, section} from '../../harness/scenario';
import {get, OPERATIONS, writeOf} from './operations';

const append = (value: string) => ({op: 'append', key: 'x', value}) as const;

lab(11, 'shards', () => {
  section('clients', 'ask again', () => {
    scenario('an answer is lost, and the command is done once', {
      points: 0.2, name: 'answer-lost', shards: 'G1 G2',
    }, async ({shards}) => {
      await shards.perform('C1', 0, append('a'));
      shards.hold({type: 'Done'});
      const call = shards.begin('C1', 0, append('b'));
      await shards.runFor(150);
      shards.dropHeld();
      shards.hold();
      await shards.ends(call);
      await shards.perform('C1', 0, get);
    });

    scenario('an answer is lost, and the shard moves before the client asks again', {
      points: 0.2, name: 'answer-lost-and-moved', shards: 'G1 G2',
    }, async ({shards}) => {
      await shards.perform('C1', 0, append('a'));
      shards.hold({type: 'Done'});
      const call = shards.begin('C1', 0, append('b'));
      await shards.runFor(50);
      await shards.move('M1', {0: 'G2'});
      shards.dropHeld();
      shards.hold();
      await shards.ends(call);
      await shards.perform('C1', 0, get);
    });

    table('an answer is lost, and another client writes', {
      points: 0.3, name: 'outcome', shards: 'G1 G2', clients: 2,
    }, OPERATIONS, async ({shards, byHand}, {before, operation, between}) => {
      await byHand.command({client: 'C2', serial: 1, at: 'G1'}, writeOf(before));
      shards.hold({type: 'Done', to: 'C1'});
      const call = shards.begin('C1', 0, operation);
      await shards.answerIsHeld('C1');
      await byHand.command({client: 'C2', serial: 2, at: 'G1'}, writeOf(between));
      shards.dropHeld();
      shards.hold();
      await shards.ends(call);
      await shards.perform('C1', 0, get);
    });
  });

  section('clients', 'follow', () => {
    scenario('clients follow a shard wherever it goes', {
      points: 0.1, name: 'follows', shards: 'G1 G2', groups: 3, clients: 2,
    }, async ({shards}) => {
      for (const group of ['G2', 'G3', 'G1', 'G3']) {
        await shards.perform('C1', 0, append('a'));
        await shards.move('M1', {0: group});
        await shards.perform('C2', 0, append('b'));
      }
      await shards.perform('C1', 0, get);
    });

    scenario('a client finds its shard when the old group is switched off', {
      points: 0.1, name: 'old-group-is-off', shards: 'G1 G2',
    }, async ({shards}) => {
      await shards.perform('C1', 0, append('a'));
      await shards.spread('M1', ['G2']);

      shards.switchOff('G1');

      await shards.perform('C1', 0, get);
    });

    scenario('while a shard is on its way, a client asks now and then', {
      points: 0.2, name: 'waits', shards: 'G1 G2',
    }, async ({shards}) => {
      shards.hold({type: 'Install'});
      const move = shards.beginMove('M1', {0: 'G2'});
      await shards.runFor(50);
      const call = shards.begin('C1', 0, append('a'));
      await shards.expectFewQuestions('C1', {forMs: 1_000});
      shards.hold();
      await shards.release();
      await shards.ends(move);
      await shards.ends(call);
    });

    scenario('a client never gives up while its shard is frozen', {
      points: 0.1, name: 'long-frozen', shards: 'G1 G2',
    }, async ({shards}) => {
      shards.crashAfter('M1', effect => effect.kind === 'send' && effect.to === 'G1');
      shards.beginMove('M1', {0: 'G2'});
      await shards.moverHasCrashed('M1', 'request from M1 to G1 for the next configuration');
      await shards.runFor(3_000);
      const call = shards.begin('C1', 0, append('a'));
      const outageMs = await shards.letAskInVain('C1');
      await shards.restart('M1');
      await shards.move('M1', {});
      await shards.ends(call, 2 * outageMs);
    });

    scenario('a client never gives up while its group is silent', {
      points: 0.1, name: 'long-silent', shards: 'G1 G2',
    }, async ({shards}) => {
      shards.cutOneWay('C1', 'G1');
      const call = shards.begin('C1', 0, append('a'));
      const outageMs = await shards.letAskInVain('C1');
      shards.heal();
      await shards.ends(call, 2 * outageMs);
    });
  });
});
