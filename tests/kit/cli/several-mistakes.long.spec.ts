/** A draft with several mistakes gets one screen, and the commands on it work in a shell. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {root} from '../../../harness/host/register.js';
import {allMutants} from '../mutants/lay-over';
import {copyOf, edit, flotilla, program} from './run-flotilla';

function draftWith(...mutantIds: readonly string[]) {
  const draft = copyOf('reference');
  for (const id of mutantIds) {
    const {file, edits} = allMutants().find(mutant => mutant.id === id)!;
    for (const {find, replace} of edits) edit(draft.path, file, find, replace);
  }
  return draft;
}

describe('a draft with several mistakes', () => {
  it('fits one screen, and another problem\'s command tells that problem', () => {
    const draft = draftWith('counts-old-votes', 'E10-term-only');
    const folder = `${draft.path} and yours`;
    fs.renameSync(draft.path, folder);
    const {out} = flotilla(['test', '5', '--seeds', '2', '--subject', folder]);
    const [, claim, words] =
      /other problem.*\n. (.{30})[^]*? npx flotilla (test .*)/.exec(out) ?? [];
    const other = spawnSync(`"${process.execPath}" "${program}" ${words}`,
      {shell: true, cwd: root, encoding: 'utf8'});
    draft.clean();

    expect(out.trimEnd().split('\n'), out).to.have.length.at.most(45);
    expect(out).to.include('can lose data');
    expect(other.stdout).to.include(`\n  ${claim}`).and.match(/\n0 passed, 1 failed\n$/);
  });

  it('begins with the earlier lab, if a later one has failed on it', () => {
    const draft = draftWith('R9-counts-old-terms');
    // The slip is in termAt, which the failure of lab 4 runs.
    edit(draft.path, 'log.ts', 'positionOf(index)]?.term', 'positionOf(index)]!.term');
    const {out} = flotilla(['test', '1', '4', '--grep', 'Figure', '--subject', draft.path]);
    draft.clean();

    const unwrapped = out.replace(/\n {4}/g, ' ');
    expect(out).to.match(/^Problem 1 \(lab 1,/m);
    expect(unwrapped).to.match(/^! .* flotilla test 4 --id /m);
  });

  it('refuses an id that no test has', () => {
    expect(flotilla(['test', '4', '--id', 'none']))
      .to.include({code: 2, err: 'flotilla: no test of these labs has the id "none"\n'});
  });
});
