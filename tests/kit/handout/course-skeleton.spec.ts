/** Tests which texts count as a course's skeleton. */
import {expect} from 'chai';
import {courseSkeleton} from '../../../harness/handout/course-skeleton';
import {readKitFile} from '../../../harness/parts/kit-files';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../harness/system/write-files';

describe('the skeleton of a course', () => {
  let folder: string;
  beforeEach(() => { folder = makeTemporaryFolder('flotilla-skeleton-'); });
  afterEach(() => removeFolder(folder));

  const write = (files: Record<string, string>) => writeFilesInto(folder,
    Object.entries(files).map(([name, text]) => [`skeleton/${name}`, Buffer.from(text)]));

  it('has no text that was never released', () => {
    write({'log.ts': 'a solution', 'checks.ts': 'a helper'});
    expect(courseSkeleton(folder).get('log.ts')).to.deep.include(
      {text: readKitFile('skeleton/log.ts'), courseTexts: [], isAdded: false});
    expect(courseSkeleton(folder).has('checks.ts')).to.equal(false);
  });

  it('has every released text, and the newest counts', () => {
    write({'.released/2/log.ts': 'second\r\n'});
    expect(courseSkeleton(folder).get('log.ts')!.text).to.equal('second\n');
    write({'.released/10/log.ts': 'tenth\n'});
    expect(courseSkeleton(folder).get('log.ts'))
      .to.deep.include({text: 'tenth\n', courseTexts: ['second\n', 'tenth\n']});
  });

  it('gives an added file to the labs that import it', () => {
    write({
      '.released/1/commit.ts': 'import {a} from \'#solution/checks\';',
      '.released/1/checks.ts': 'import {b} from \'#solution/deeper\';',
      '.released/1/deeper.ts': '',
    });
    const {labs, isAdded} = courseSkeleton(folder).get('deeper.ts')!;
    expect([labs.map(({name}) => name), isAdded]).to.deep.equal([['commit'], true]);
  });
});
