/** Commands in two containers may have the same process id and share the build folder. */
import {expect} from 'chai';
import {WarningFile} from '../../../../harness/extras/go-labs/warnings';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

describe('the file of labgob\'s warnings', () => {
  let folder: string;

  beforeEach(() => { folder = makeScratchFolder('flotilla-warnings-'); });

  afterEach(() => { removeFolder(folder); });

  it('outlasts another command with the same process id', () => {
    const program = {command: 'raft', words: ['raft'], folder, shownFolder: 'raft'} as const;
    const warnings = new WarningFile(program);
    new WarningFile(program).remove();
    expect(warnings.read()).to.deep.equal([]);
  });
});
