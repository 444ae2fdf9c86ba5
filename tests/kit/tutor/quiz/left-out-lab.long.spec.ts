/** An exam runs on the compiled files of a lab that the course has left out. */
import {expect} from 'chai';
import {askClass} from '../../../../harness/gradebook/exams/ask-class';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';

describe('an exam in a course without lab 1', () => {
  let folder = '';
  before(() => {
    folder = makeTemporaryFolder('flotilla-left-out-');
    const files = ['terms.ts', 'replication.ts'];
    writeFilesInto(folder, files.map(file => [file, readKitFile(`reference/${file}`)]));
  });
  after(() => removeFolder(folder));

  const policy = {...DEFAULT_POLICY, labs: {1: {points: 0}}};
  const wanted = {count: 2, secret: 'a secret', jobs: 1, labs: [1, 3]};

  it('asks about lab 3 on the compiled log, and nothing about that log', async () => {
    const submissions = [{name: 'ada', path: folder}];
    const [asked] = await askClass(submissions, {...wanted, policy});
    expect(asked?.questions.map(({lab}) => lab)).to.deep.equal([3, 3]);
  });
});
