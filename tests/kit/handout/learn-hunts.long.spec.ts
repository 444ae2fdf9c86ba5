/** A learner's copy has the hunts' compiled solutions only if she asks, and then keeps them. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {carriedChoice} from '../../../harness/handout/carried-choice';
import {huntedIn} from '../../../harness/handout/choice';
import {runGit} from '../../../harness/handout/copy-git';
import {readLastRelease} from '../../../harness/handout/releases';
import {splitCommand} from '../../../harness/scenario/programs/command-line';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {flotilla} from '../cli/run-flotilla';

const PACKED = 'harness/tutor/hunt/packed';

function hunt(copy: string) {
  return spawnSync(process.execPath, ['harness/cli/flotilla.js', 'hunt', 'commit', '--plain'],
    {cwd: copy, encoding: 'utf8', input: ''});
}

/** Lists the labs that have hunts after an update without options. */
function listHuntsAfterUpdate(copy: string): readonly number[] {
  const asked = {
    labs: undefined, unlock: [], comments: undefined, assistant: undefined, hunts: false,
    courseFor: undefined,
  };
  return huntedIn(carriedChoice(asked, readLastRelease(copy))).map(({number}) => number);
}

describe('the hunts of a learner\'s copy', () => {
  let parent: string;
  let copy: string;
  beforeEach(() => {
    parent = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-learn-'));
    copy = path.join(parent, 'my raft');
  });
  afterEach(() => removeFolder(parent));

  it('are left out, until she runs the command that `hunt` names', () => {
    expect(flotilla(['learn', copy, '--no-install']).code).to.equal(0);
    expect(fs.existsSync(path.join(copy, PACKED))).to.equal(false);
    expect(listHuntsAfterUpdate(copy)).to.deep.equal([]);
    const work = path.join(copy, 'skeleton/log.ts');
    fs.appendFileSync(work, '// This is mine.\n');
    runGit(copy, ['commit', '--quiet', '--all', '--message', 'Begin the log']);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(copy, 'node_modules'), 'junction');

    const {status, stderr} = hunt(copy);
    expect(status).to.equal(2);
    expect(stderr).to.match(/^flotilla: this copy has no hunts.*\n$/);
    const advised = splitCommand(stderr.split('npx flotilla ')[1]!.trim(), 'the advice');
    expect(flotilla([...advised, '--no-proof'])).to.include({code: 0, err: ''});

    expect(hunt(copy)).to.include({status: 0, stderr: ''});
    expect(listHuntsAfterUpdate(copy)).to.deep.equal([3, 4, 5]);
    expect(fs.readFileSync(work, 'utf8')).to.include('This is mine');
    expect(fs.readFileSync(path.join(copy, 'HANDOUT.md'), 'utf8')).to.include('flotilla hunt');
  });
});
