/**
 * `cluster --check`, on servers that are right and on some that forget: the exit code and the
 * words.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {freePorts} from '../../../../../harness/extras/real-cluster/free-ports';
import {OneProcess} from '../../../cli/one-process';
import {copyOf, edit, flotilla} from '../../../cli/run-flotilla';
import {FEW_SERVERS} from '../cluster-sizes';
import {checkReference} from '../short-check';

describe('cluster --check', () => {
  let one: OneProcess;
  before(() => { one = new OneProcess(); });
  after(() => one.close());
  const check = async (subject: string): Promise<ReturnType<typeof flotilla>> => {
    const port = await freePorts(10);
    return flotilla(['cluster', '--check', '--seed', '1', '--subject', subject,
      '--port', String(port), '--server-port', String(port + 5), '--servers', String(FEW_SERVERS)]);
  };

  it('never blames the reference', () => {
    const {code, out} = checkReference(1);
    expect(out, out)
      .to.match(/answers, all explained by one order\n$|\nCould not tell: too little/);
    expect(code).to.be.oneOf([0, 3]);
  });

  it('shows what servers lose that do not sync', async () => {
    const copy = copyOf('reference');
    edit(copy.path, 'persistence.ts', 'if (vote || log !== undefined) this.disk.sync();',
      'if (vote) this.disk.sync();');
    const {code, out} = await check(copy.path);
    copy.clean();
    const [, kept] = /What each server has on its disk is in (.*)\/data/.exec(out) ?? [];
    if (kept !== undefined) fs.rmSync(kept, {recursive: true});
    // Real time decides which of the kills is the first to lose a write.
    expect(out, out).to.match(/Two answers contradict each other: [^]*killed[^]*persistence\.ts/);
    expect(code).to.equal(1);
  });

  it('says which options it does without', async () => {
    const cases = [
      [['--check', '--data', 'x'], /--check does without --data/],
      [['--check', '--kill-every', '2s'], /--check does without --kill-every/],
      [['--check', '--seed', 'x'], /--seed takes a whole number/],
      [['--seed', '1'], /--seed is for --check/],
    ] as const;
    for (const [more, line] of cases) {
      const {code, err} = await one.flotilla(['cluster', ...more]);
      expect(err).to.match(line);
      expect(code).to.equal(2);
    }
  });
});
