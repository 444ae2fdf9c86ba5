/** Lab 12 finds the two known bugs of Debian's libraft 0.15, and raises no other alarm. */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {oneOfEachKind} from '../../full-size';
import {allScenarios, claimsOf, needs, resultsOn, scenariosNamed} from './programs';

const RULES_BY_STORY = {
  // replicationQuorum() counts the copies of an entry, whatever its term.
  'figure-8': 'all-apply-the-same',
  // recvAppendEntries() answers with the follower's last index, which the leader takes as matched.
  'late-answers': 'applies-what-reached-a-majority',
};
/** Random worlds meet the same two bugs. */
const RULES_OF_BUGS = [...Object.values(RULES_BY_STORY), 'leader-has-what-was-applied'];
/** A leader commits only its whole log, and a follower votes only after its own timeout. */
const MISSED_TARGETS = ['target-commit-under-load', 'target-recover'];

describe('libraft in lab 12', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-libraft-'));
  const program = path.join(folder, 'raft');
  after(() => removeFolder(folder));

  /** Returns the command that runs the adapter. */
  function build(test: Mocha.Context): string {
    needs(test, 'gcc', '--version');
    const {stdout} = spawnSync('dpkg-query', ['--show', 'libraft-dev']);
    if (!/\t0\.15\./.test(String(stdout)) || !fs.existsSync('/usr/include/jansson.h')) {
      test.test!.title += ' (it needs libraft-dev 0.15 and libjansson-dev)';
      test.skip();
    }
    if (!fs.existsSync(program)) {
      const adapter = path.join(__dirname, 'fixtures/libraft/raft.c');
      execFileSync('gcc', ['-o', program, adapter, '-l:libraft.a', '-ljansson']);
    }
    return `"${program}"`;
  }

  for (const [story, rule] of Object.entries(RULES_BY_STORY)) {
    it(`breaks the rule ${rule} in the story ${story}`, async function () {
      const [result] = await resultsOn(build(this), scenariosNamed(story));
      expect(result?.shown.failure?.parts.rule).to.equal(rule);
    });
  }

  it('passes all other stories, and breaks no other rule in random worlds', async function () {
    const known = [...Object.keys(RULES_BY_STORY), ...MISSED_TARGETS];
    const others = allScenarios().filter(({name}) => !known.includes(name));
    const scenarios = oneOfEachKind(others, ({section}) => section);
    const results = await resultsOn(build(this), scenarios);
    const unexplained = results.filter(({shown}, index) => {
      const isRandom = scenarios[index]!.options.seeds !== undefined;
      return !isRandom || !RULES_OF_BUGS.includes(shown.failure?.parts.rule ?? '');
    });
    expect(claimsOf(unexplained)).to.deep.equal([]);
  });

  it('replaces a leader in time only if followers hear candidates at once', async function () {
    const target = scenariosNamed('target-recover');
    expect(claimsOf(await resultsOn(build(this), target))[0]).to.include('Too many milliseconds');
    expect(claimsOf(await resultsOn(`${build(this)} disrupt`, target))).to.deep.equal([]);
  });
});
