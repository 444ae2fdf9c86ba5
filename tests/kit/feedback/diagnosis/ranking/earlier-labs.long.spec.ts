/** An earlier lab is named only if it fails in something that the later failure has used. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {openSearch} from '../../../../../harness/feedback/diagnosis/fix-first';
import {InProcessHost} from '../../../../../harness/host/in-process-host';
import {inMacrotask} from '../../../../../harness/host/macrotask';
import {Reach} from '../../../../../harness/host/reach';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {isTableOrStory} from '../../../../../harness/scenario/reruns/bounded-runs';
import {judgedAs} from '../../../../../harness/scenario/diagnosis';
import type {EarlierLab, FunctionToFix} from '../../../../../harness/scenario/diagnosis';
import {findNamed} from '../../../../../harness/scenario/labs';
import {registry} from '../../../../../harness/scenario/registry';
import {resultOf} from '../../../../../harness/scenario/results';
import {findSubject} from '../../../../../harness/scenario/subject';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {casesToTest} from '../../../full-size';

type Edit = readonly [file: string, find: RegExp, replacement: string];

const MISTAKES_BY_LAB: Readonly<Record<string, Edit>> = {
  '4': ['commit.ts', /function learnCommitIndex[^]*?\): void \{/, '$& if (server) return;'],
  '7a': ['persistence.ts', /votedFor = .*;/, 'votedFor = null;'],
};

const UNUSED_MISTAKES: readonly (readonly [what: string, lab: string, edit: Edit])[] = [
  ['accepts bad indexes', '4', ['log.ts', /function checkIndex.*/, '$& if (argument) return;']],
  ['copies nothing', '4', ['log.ts', /function frozenCopy.*/, '$& if (entry) return entry;']],
  ['has no tests of its own', '4', ['tests/log.test.ts', /[^]*/, '']],
  ['never answers a read', '7a', ['reads.ts', / {2}read\([^]*?\{\n/, '$& throw new Error();']],
];

describe('an earlier lab that fails', () => {
  let folder: string;
  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-earlier-'));
  });
  after(() => removeFolder(folder));

  async function diagnose(
    lab: string, earlier: Edit,
  ): Promise<EarlierLab | FunctionToFix | undefined> {
    const overlay: Record<string, string> = {};
    for (const [file, find, replacement] of [earlier, MISTAKES_BY_LAB[lab]!]) {
      const text = readKitFile(`reference/${file}`);
      expect(text).to.match(find);
      overlay[file] = path.join(fs.mkdtempSync(path.join(folder, 'own-')), path.basename(file));
      fs.writeFileSync(overlay[file], text.replace(find, replacement));
    }
    const subject = {...findSubject('reference'), overlay};
    const host = new InProcessHost({reach: new Reach()});
    try {
      for (const test of registry.scenariosNamed(findNamed(lab)).filter(isTableOrStory)) {
        await new Promise<void>(inMacrotask);
        const {verdict, shown} = await resultOf(test, {subject, host, explain: false});
        if (verdict !== 'failed') continue;
        const search = await openSearch([judgedAs(test, shown)], subject, {host});
        return search?.earlierLab ?? await search?.findFunction();
      }
      return expect.fail('No test found the later mistake.');
    } finally {
      await host.close();
    }
  }

  const cases = casesToTest({usual: UNUSED_MISTAKES.slice(0, 2), full: UNUSED_MISTAKES});
  for (const [what, lab, edit] of cases) {
    it(`leaves lab ${lab} its function to fix if it only ${what}`, async () => {
      const found = await diagnose(lab, edit);
      expect(found).to.have.property('place').that.includes(MISTAKES_BY_LAB[lab]![0]);
    });
  }

  it('is named if it fails in what the later lab uses', async () => {
    const found = await diagnose('4', ['log.ts', /\.at\(-1\)\?\.term/, '.at(0)?.term']);
    expect(found).to.deep.include({lab: findNamed('log').lab});
  });
});
