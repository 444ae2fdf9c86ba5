/** A bench runs another checkout as if its command had been typed there. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {secondsOf} from '../../../../harness/tools/bench/bench-labs';
import {useVariables} from '../../variables';

describe('a bench beside another checkout', () => {
  let other = '';
  useVariables({INIT_CWD: root});
  before(() => { other = makeTemporaryFolder('flotilla-beside-'); });
  after(() => removeFolder(other));

  it('does not pass on the folder in which npm was started', () => {
    writeFilesInto(other, new Map([
      ['package.json', JSON.stringify({scripts: {test: 'node'}})],
      ['harness/cli/flotilla.js', 'require("node:fs").writeFileSync("seen", process.env.INIT_CWD)'],
    ]));

    secondsOf(['test'], other);

    expect(fs.readFileSync(path.join(other, 'seen'), 'utf8')).to.equal(other);
  });
});
