/** Memory that is used counts, on every tier, whoever of a program uses it. */
import {expect} from 'chai';
import {spawn} from 'node:child_process';
import {once} from 'node:events';
import {CONFINEMENTS} from '../../../../harness/grade/sandbox/confinement';
import {
  canSeeMemory, memoryUsedMb,
} from '../../../../harness/grade/sandbox/memory-used';
import {isRoot} from '../../../../harness/grade/sandbox/place';
import {processesBelow} from '../../../../harness/system/processes/process-tree';
import {Stage} from '../../../../harness/grade/sandbox/stage';
import type {Tier} from '../../../../harness/grade/model/sandbox-identity';
import {casesToTest} from '../../full-size';
import {skipBecause} from '../../skip';
import {ShutIn, deathOf, saidBy} from './shut-in';

/** Of the tiers that this user has. */
const TIERS: readonly Tier[] = isRoot() ? [1, 2, 3, 4] : [2, 4];
const TOO_MUCH = {cause: 'memory', message: 'its process took more than 512 MB of memory'};

/** Filling memory is slow, so the usual run does it on some tiers only. */
function tiersAmong(...usual: readonly Tier[]): readonly Tier[] {
  return casesToTest({usual: TIERS.filter(tier => usual.includes(tier)), full: TIERS});
}

describe('the memory of what is shut in', () => {
  before(function look() { if (!canSeeMemory()) skipBecause(this, 'needs /proc'); });

  /** Tier 2 is for those who are not root, and does the same when root asks for it. */
  async function onTier(tier: Tier, use: (stage: Stage) => Promise<void>): Promise<void> {
    const context = {skip: () => undefined} as Mocha.Context;
    const shutIn = await ShutIn.start(context, 4);
    const opened = await shutIn.stageOf({'log.ts': ''});
    const stage = new Stage(
      {...opened.equipment, confinement: CONFINEMENTS[tier]}, opened.folder);
    try {
      await use(stage);
    } finally {
      await stage.close();
      await shutIn.close();
    }
  }

  for (const tier of tiersAmong(4)) {
    it(`is limited outside the heap on tier ${tier}`, () => onTier(tier, async stage => {
      const death = await deathOf(stage, `
        const kept = [];
        while (kept.length < 200) kept.push(Buffer.alloc(1 << 24, 1));
        say(kept.length);`);
      expect(death).to.include(TOO_MUCH);
    }));
  }

  for (const tier of tiersAmong(TIERS[0]!, 3)) {
    it(`is counted with that of what it starts on tier ${tier}`, () => onTier(tier, async stage => {
      const death = await deathOf(stage, `
        const hold = 'const held = Buffer.alloc(300 << 20, 1); setInterval(() => held, 1e6)';
        for (let n = 0; n < 3; n++) require('child_process')
          .spawn(process.execPath, ['-e', hold]);`);
      expect(death).to.include(TOO_MUCH);
    }));
  }

  for (const tier of TIERS) {
    it(`may be reserved and not used on tier ${tier}`, () => onTier(tier, async stage => {
      expect(await saidBy(stage, `
        const reserved = new ArrayBuffer(1_500_000_000);
        setTimeout(() => say(reserved.byteLength), 500);`)).to.equal(1_500_000_000);
    }));
  }
});

describe('what a process has started', () => {
  it('is found whether the system lists children or not', async function find() {
    if (!canSeeMemory()) skipBecause(this, 'needs /proc');
    const inner = 'require("child_process").spawn("sleep", ["3600"]); console.log("ready")';
    const child = spawn(process.execPath, ['-e', `
      const start = () => require("child_process")
        .spawn(process.execPath, ["-e", ${JSON.stringify(inner)}], {stdio: "inherit"});
      new (require("worker_threads").Worker)("(" + start + ")()", {eval: true});
    `], {stdio: ['ignore', 'pipe', 'inherit']});
    await once(child.stdout, 'data');
    const listed = processesBelow(child.pid!, true);
    const searched = processesBelow(child.pid!, false);
    for (const pid of listed) process.kill(pid, 'SIGKILL');
    expect(listed).to.have.lengthOf(3);
    expect(searched).to.deep.equal(listed);
    await once(child, 'exit');
    expect(memoryUsedMb(child.pid!)).to.equal(0);
  });
});
