/** A copy with less guidance names the function to fix, but tries no edits of it. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {copyOf, edit, flotilla} from '../cli/run-flotilla';

describe('handout --guidance less', () => {
  it('makes a copy without folded rules, whose reports point to no line', () => {
    const mine = copyOf('reference');
    const copy = `${mine.path}-copy`;
    edit(mine.path, 'commit.ts', 'termAt(index) === state', 'termAt(index) !== state');
    const words = ['test', '4', '--step', '3', '--subject', mine.path];
    try {
      flotilla(['handout', '--labs', '1-4', '--guidance', 'less', '--no-proof', '--out', copy]);
      fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');
      const {stdout} = spawnSync(process.execPath, ['harness/cli/flotilla.js', ...words],
        {cwd: copy, encoding: 'utf8'});

      expect(flotilla(words).out).to.include('Look near line');
      expect(stdout).to.include('advanceCommitIndex').and.not.match(/Look near line|trial/);
      expect(fs.readFileSync(path.join(copy, 'labs/4-commit/README.md'), 'utf8'))
        .to.not.include('>The rule<');
    } finally {
      mine.clean();
    }
  });

  it('refuses any other word', () => {
    expect(flotilla(['handout', '--guidance', 'none', '--out', 'build/no-copy']))
      .to.include({code: 2, err: 'flotilla: --guidance takes full or less, not "none"\n'});
  });
});
