/**
 * The lock: one client has it at a time, whatever gets lost.
 *
 * Source: skeleton/shards/lock.ts.
 */
import {scenario} from '../../harness/protocols/shards';
import {shareLock} from '../../harness/protocols/shards/shared-lock';
import {lab, section, seedsUpTo} from '../../harness/scenario';
import {LOCK_WAS_HELD} from './pasts';

const LEASE_MS = 1_000;

lab(11, 'shards', () => {
  section('the lock', 'one holder', () => {
    scenario('a client gives the lock back, and the next one gets it', {
      points: 0.2, name: 'next', clients: 2, pasts: LOCK_WAS_HELD,
    }, async ({locks}) => {
      await locks.acquire('C1', {withinMs: 100});
      const next = locks.beginAcquire('C2');
      await locks.runFor(100);
      await locks.giveBack('C1');
      await locks.has(next, {withinMs: LEASE_MS + 100});
      await locks.giveBack('C2');
      // Nobody has the lock now, so nobody has to wait.
      await locks.acquire('C1', {withinMs: 200});
    });

    scenario('a client crashes, and the next one waits for the end of its lease', {
      points: 0.3, name: 'holder-crashes', clients: 2, pasts: LOCK_WAS_HELD,
    }, async ({locks}) => {
      await locks.acquire('C1', {withinMs: 100});
      locks.crash('C1');
      const next = locks.beginAcquire('C2');
      await locks.expectFewQuestions('C2', {forMs: 500});
      await locks.has(next, {withinMs: 1.5 * LEASE_MS});
    });

    scenario('a client that keeps the lock for too long has it no more', {
      points: 0.2, name: 'gives-back-its-own', clients: 3, pasts: LOCK_WAS_HELD,
    }, async ({locks}) => {
      await locks.acquire('C1', {withinMs: 100});
      await locks.acquire('C2', {withinMs: 2 * LEASE_MS});
      // C2 has it now, and C1 gives back what is not its own.
      await locks.giveBack('C1');
      await locks.acquire('C3', {withinMs: 2 * LEASE_MS});
    });

    scenario('a client never gives up, however often another one is ahead of it', {
      points: 0.2, name: 'never-gives-up', clients: 2, cases: 2,
    }, async ({locks, seed}) => {
      const call = seed === 1 ? await locks.keepFrom('C1', {rival: 'C2'})
        : await locks.overtake('C1', {rival: 'C2', times: 110});
      await locks.has(call, {withinMs: 3 * LEASE_MS});
    });
  });

  section('the lock', 'lost answers', () => {
    scenario('the register has written an id, and its answer is lost', {
      points: 0.3, name: 'lost-answer', clients: 2, pasts: LOCK_WAS_HELD,
    }, async ({locks}) => {
      locks.hold({type: 'Written'});
      const first = locks.beginAcquire('C1');
      await locks.runFor(50);
      locks.dropHeld();
      locks.hold();
      await locks.has(first, {withinMs: 400});
    });

    scenario('the answer comes late: the lease began when the id was written', {
      points: 0.3, name: 'late-answer', clients: 2, cases: 3,
    }, async ({locks, seed}) => {
      locks.hold({type: 'Written', to: 'C1'});
      const first = locks.beginAcquire('C1');
      await locks.runFor([700, 1_300, 1_002][seed - 1]!);
      locks.hold();
      await locks.release();
      await locks.has(first, {withinMs: 2 * LEASE_MS});
      await locks.acquire('C2', {withinMs: 2 * LEASE_MS});
    });

    scenario('a client gives the lock back so slowly that the next one has it by then', {
      points: 0.2, name: 'late-release', clients: 3, pasts: LOCK_WAS_HELD,
    }, async ({locks}) => {
      await locks.acquire('C1', {withinMs: 100});
      locks.hold({type: 'Write', from: 'C1'});
      const late = locks.beginGiveBack('C1');
      await locks.acquire('C2', {withinMs: 3 * LEASE_MS});
      locks.hold();
      await locks.release();
      await locks.hasGivenBack(late);
      await locks.acquire('C3', {withinMs: 3 * LEASE_MS});
    });

    scenario('many clients share the lock, and messages are lost and doubled', {
      points: 0.4, name: 'shared', clients: 4, seeds: seedsUpTo(20),
      conditions: {
        delayMsMin: 0, delayMsMax: 60, lossProbability: 0.15, duplicationProbability: 0.15,
      },
    }, async scene => {
      await shareLock(scene, {forMs: 20_000});
    });
  });
});
