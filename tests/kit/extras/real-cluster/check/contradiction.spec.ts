/** `cluster --check` tells a loss from a stale read, in whatever order the answers arrived. */
import {expect} from 'chai';
import type {KvInput, KvOutput} from '../../../../../harness/linearizability/kv-model';
import {Answers} from '../../../../../harness/extras/real-cluster/check/answers';
import {contradictionInRaft} from '../../../../../harness/extras/real-cluster/check/contradiction';
import type {Contradiction} from '../../../../../harness/extras/real-cluster/check/contradiction';
import type {Happening} from '../../../../../harness/extras/real-cluster/check/faults';

const LAST_FAULT = 'Look at persistence.ts.';

/** A made-up history, whose clock advances each time it is read. */
class History extends Answers {
  private readonly happenings: Happening[] = [];
  private ticks = 0;

  override nowMs(): number {
    return ++this.ticks;
  }

  kill(): void {
    this.happenings.push({atMs: this.nowMs(), what: 'S1 was killed'});
  }

  async set(key: string, value: string, beforeAnswer?: () => void): Promise<void> {
    await this.ask({op: 'set', key, value}, null, beforeAnswer);
  }

  async get(key: string, output: string | null): Promise<void> {
    await this.ask({op: 'get', key}, output);
  }

  async ask(input: KvInput, output: KvOutput, beforeAnswer?: () => void): Promise<void> {
    await this.record('C1', input, () => {
      beforeAnswer?.();
      return Promise.resolve({kind: 'done', output});
    });
  }

  explain(): Contradiction {
    const verdict = this.judge();
    if (verdict.verdict !== 'violation') throw new Error('the history has no contradiction');
    return contradictionInRaft(
      verdict, {answers: this, happenings: this.happenings, lastFault: LAST_FAULT});
  }
}

describe('a contradiction in a real cluster', () => {
  /** The key "shared" looks as if one read was stale. The key "once" reads as given. */
  async function afterKill(once: string | null): Promise<History> {
    const history = new History();
    await history.set('shared', 'v1');
    await history.set('once', 'v2');
    history.kill();
    await history.get('shared', null);
    await history.set('shared', 'v3');
    await history.get('shared', 'v3');
    await history.get('once', once);
    return history;
  }

  it('is a loss if any key shows one, although another key was written again', async () => {
    const {lookAt, lines} = (await afterKill(null)).explain();
    expect(lookAt).to.equal(LAST_FAULT);
    expect(lines.join('\n')).to.match(/once[^]*S1 was killed[^]*once/);
  });

  it('is a stale read if every key has its value in the end', async () => {
    expect((await afterKill('v2')).explain().lookAt).to.match(/^Nothing was lost/);
  });

  it('is no loss if the empty key was deleted, or set after its last read', async () => {
    const history = await afterKill('v2');
    await history.ask({op: 'delete', key: 'once'}, true);
    await history.get('once', null);
    await history.get('late', null);
    await history.set('late', 'v4');
    expect(history.explain().lookAt).to.match(/^Nothing was lost/);
  });

  it('shows a kill that came before the client had read its answer', async () => {
    const history = new History();
    await history.set('once', 'v1', () => history.kill());
    await history.get('once', null);
    expect(history.explain().lines.join('\n')).to.include('S1 was killed');
  });
});
