/** The grader recognises today's builds of the reference, however a student disguises them. */
import {expect} from 'chai';
import {filesOf} from '../../../../harness/handout/choice';
import {sealedBuild} from '../../../../harness/handout/sealed/sealed-build';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {allLabs} from '../../../../harness/scenario/labs';
import {IS_REFRESHING, describeStale, refreshFile} from '../../house/refresh/fresh-files';
import {shippedLabs} from '../../shipped-labs';
import {DISGUISES, isListed} from './pasted-disguises';

const RECORD = 'harness/handout/pasted/shipped-builds.json';

describe('the builds of the reference', () => {
  it('are found in every disguise', () => {
    const unknown = filesOf(IS_REFRESHING ? allLabs() : shippedLabs()).map(({file}) => file)
      .filter(file => !file.includes('/'))
      .filter(file => Object.values(DISGUISES).some(hide => !isListed(hide(sealedBuild(file)))));
    const buildsByFile = JSON.parse(readKitFile(RECORD)) as Record<string, string[]>;
    const missed = filesOf(shippedLabs()).map(({file}) => file)
      .filter(file => unknown.includes(file) && buildsByFile[file]?.includes(sealedBuild(file)));
    expect(missed, 'recorded, but not recognised').to.deep.equal([]);
    if (!IS_REFRESHING) expect(unknown, describeStale('builds', RECORD)).to.deep.equal([]);
    // Older builds stay, because a student may have an older copy.
    for (const file of unknown) {
      buildsByFile[file] = [...new Set([...buildsByFile[file] ?? [], sealedBuild(file)])];
    }
    refreshFile('builds', RECORD, `${JSON.stringify(buildsByFile, null, 2)}\n`);
  });
});
