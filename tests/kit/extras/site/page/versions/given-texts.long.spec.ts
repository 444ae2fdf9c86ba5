/** The site knows the skeleton of every release, so it never takes one for a student's work. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../../../harness/host/register.js';
import {isKitFile, readKitFile} from '../../../../../../harness/parts/kit-files';
import {
  digestGivenText, hasWork,
} from '../../../../../../harness/extras/site/page/versions/given-texts';
import {wrap} from '../../../../../../harness/world/text-layout';
import {filesBelow} from '../../../../compatibility/archive';
import {RELEASES, unpacked} from '../../../../compatibility/fixtures';
import {IS_REFRESHING, describeStale, refreshFile} from '../../../../house/refresh/fresh-files';

const SOURCE = 'harness/extras/site/page/versions/given-texts.ts';
const DIGEST_LIST = /(?<=FORMER_DIGESTS = `\n)[^`]*/;
const LIST_WIDTH = 98;

function addDigests(digests: readonly string[]): string {
  return fs.readFileSync(path.join(root, SOURCE), 'utf8').replace(DIGEST_LIST, list => {
    const all = [...new Set([...list.trim().split(/\s+/), ...digests])].sort();
    return wrap(all.join(' '), LIST_WIDTH).map(line => `  ${line}\n`).join('');
  });
}

describe('a file has no work', () => {
  for (const release of RELEASES) {
    const solution = unpacked(release, 'solution');
    it(`if it is from the skeleton of ${release}`, () => {
      const folder = path.join(solution.folder, 'skeleton');
      const missing = [];
      for (const name of filesBelow(folder)) {
        if (!isKitFile(`skeleton/${name}`)) continue;
        const text = fs.readFileSync(path.join(folder, name), 'utf8');
        if (hasWork(text, readKitFile(`skeleton/${name}`))) missing.push(digestGivenText(text));
      }
      if (IS_REFRESHING) refreshFile('skeleton', SOURCE, addDigests(missing));
      else expect(missing, describeStale('skeleton', SOURCE)).to.deep.equal([]);
    });
  }
});
