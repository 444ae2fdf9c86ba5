/**
 * `cluster --check --groups`, on groups that are right and on two that are not: the exit code and
 * the words.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {copyOf, edit, flotilla} from '../../../../cli/run-flotilla';
import {kindsToTest} from '../../../../full-size';
import {FEW_SERVERS} from '../../cluster-sizes';
import {checkReference} from '../../short-check';

describe('cluster --check --groups', () => {
  const check = (subject: string): ReturnType<typeof flotilla> =>
    flotilla(['cluster', '--check', '--groups', '2', '--seed', '1', '--subject', subject,
      '--servers', String(FEW_SERVERS)]);

  it('never blames the reference', () => {
    const {code, out} = checkReference(2);
    expect(out, out).to.match(
      /answers during \d+ moves, .*, all explained by one order\n$|\nCould not tell: too little/);
    expect(code).to.be.oneOf([0, 3]);
  });

  const mistakes = [
    ['a client that asks again with a new serial', 'shards/shard-client.ts',
      'const reply = await side.ask(this.known.shards[shard]!, shard, command);',
      `const reply = await side.ask(this.known.shards[shard]!, shard,
        {...command, session: {clientId: side.id, serial: ++this.serial}});`,
      / K\d asked for .* perform\(\) in shards\/shard-client\.ts/],
    ['a group that takes over what it has', 'shards/shard-server.ts',
      'if (number <= group.memory.shards[shard]!.number) return;', '',
      /asked G\d to take over shard \d+ .* install\(\) in shards\/shard-server\.ts/],
  ] as const;

  for (const [what, file, find, replace, says] of kindsToTest(mistakes, () => 'done twice')) {
    it(`leads to ${what}`, () => {
      const copy = copyOf('reference');
      edit(copy.path, file, find, replace);
      const {code, out} = check(copy.path);
      copy.clean();
      const [, kept] = /What each server has on its disk is in (.*)\/data/.exec(out) ?? [];
      if (kept !== undefined) fs.rmSync(kept, {recursive: true});
      expect(out).to.match(/\nTwo answers contradict each other: /);
      // Real times differ in their length, so a line may break between any two words.
      expect(out.replace(/\s+/g, ' '), out).to.match(says);
      expect(code).to.equal(1);
    });
  }
});
