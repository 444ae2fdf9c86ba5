/**
 * A server's clock, which its boot does not move.
 */
import {expect} from 'chai';
import {
  AwakeTime, followersPace, ServerClock,
} from '../../../../harness/extras/real-cluster/server-clock';

describe('the clock of a real server', () => {
  it('stands still while it boots, and goes on from there', async () => {
    let realMs = 1_000;
    const clock = new ServerClock(() => realMs);
    realMs += 10;
    expect(clock.now()).to.equal(1_010);
    const shown = await clock.standStillDuring(async () => {
      realMs += 2_000;
      await Promise.resolve();
      return clock.now();
    });
    expect(shown).to.equal(1_010);
    expect(clock.now()).to.equal(1_010);
    realMs += 7;
    expect(clock.now()).to.equal(1_017);
  });

  it('never goes back', () => {
    const clock = new ServerClock();
    const first = clock.now();
    expect(clock.now()).to.be.at.least(first);
  });
});

describe('the time that a process was awake', () => {
  it('goes as time does, and leaves out what the process missed', () => {
    let elapsedMs = 1_000;
    const clock = new AwakeTime(() => elapsedMs);
    elapsedMs = 1_020;
    expect(clock.now()).to.equal(1_020);
    clock.tick();
    elapsedMs = 6_000;
    const afterwards = clock.now();
    expect(afterwards).to.be.within(1_021, 1_100);
    clock.tick();
    expect(clock.now()).to.equal(afterwards);
    elapsedMs = 6_010;
    expect(clock.now()).to.equal(afterwards + 10);
  });

  it('goes at the pace that it is told, and never back', () => {
    let [elapsedMs, pace] = [1_000, 0.25];
    const clock = new AwakeTime(() => elapsedMs, () => pace);
    clock.tick();
    elapsedMs = 1_040;
    expect(clock.now()).to.equal(1_010);
    pace = 1;
    clock.tick();
    elapsedMs = 1_050;
    expect(clock.now()).to.equal(1_020);
  });

  it('makes a follower wait for a leader that takes a snapshot as large as its own', () => {
    const pace = (snapshotMs: number): number =>
      followersPace({snapshotMs, electionTimeoutMs: 500});
    expect(pace(20)).to.equal(1);
    expect(500 / pace(1_000)).to.be.at.least(2_500);
    expect(500 / pace(60_000)).to.be.at.most(10_000);
  });
});
