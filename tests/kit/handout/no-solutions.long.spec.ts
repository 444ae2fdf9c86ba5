/**
 * No text of a copy solves a lab that the copy offers. A site bundles only files of a copy.
 *
 * The proof finds text of the reference. These tests look for solutions in any other words.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {choose, filesOf} from '../../../harness/handout/choice';
import {copyFiles} from '../../../harness/handout/copy-files';
import {describeRecoverable} from '../../../harness/handout/recoverable-labs';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {root} from '../../../harness/host/register.js';
import {readKitFile} from '../../../harness/parts/kit-files';
import {PLACEHOLDERS} from '../../../harness/protocols/given-files';
import {findNamed, warmUp} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {casesToTest} from '../full-size';
import {shippedLabs} from '../shipped-labs';

const LAB_BY_PLACEHOLDER: Readonly<Record<string, string>> = {
  'commit.ts': '4',
  'election.ts': '5',
  'reads.ts': '6',
  'timing.ts': '6',
  'persistence.ts': '7a',
  'compaction.ts': '7b',
  'kv-server.ts': '7c',
};
/** Empty functions pass the tests that only forbid something: 22% of lab 7b, less elsewhere. */
const IDLE_SHARE_MAX = 0.22;

describe('a copy with all labs', () => {
  it('defines the functions of a lab\'s file only in the skeleton and the placeholders', () => {
    const labs = shippedLabs();
    const copy = copyFiles(choose(labs.map(({number}) => number).join()));
    const candidates: string[] = [];
    for (const [name, bytes] of copy) {
      if (name.startsWith('skeleton/')) continue;
      const text = String(bytes);
      const defined = new Set([
        ...text.matchAll(/\bexport\s+(?:async function|function|class|const)\s+(\w+)/g),
        ...text.matchAll(/\bclass (\w+) ?(?:\{|extends|implements)/g),
      ].map(match => match[1]));
      for (const [, list] of text.matchAll(/\bexport ?\{(.*?)\}/gs)) {
        list!.split(/\W+/).forEach(word => defined.add(word));
      }
      const fits = [warmUp, ...labs].flatMap(lab => lab.files).some(({functions}) =>
        functions.length > 0 && functions.every(asked => defined.has(asked)));
      if (fits || text.includes('sourcesContent":')) candidates.push(name);
    }
    expect(candidates)
      .to.have.members(Object.keys(LAB_BY_PLACEHOLDER).map(file => `${PLACEHOLDERS}/${file}`));
  });

  const full = [...new Set(Object.values(LAB_BY_PLACEHOLDER))];
  for (const name of casesToTest({usual: ['7a'], full})) {
    it(`has no placeholder that solves lab ${name}`, async () => {
      // Lab 7b also gives points for functions in the files of earlier labs.
      const gain = await shareEarned(name, PLACEHOLDERS) - await shareEarned(name, 'skeleton');
      expect(gain).to.be.below(IDLE_SHARE_MAX);
    });
  }
});

describe('the line about compiled solutions', () => {
  it('is absent if a copy has none', () => {
    expect(describeRecoverable(choose('1-3'))).to.equal(undefined);
    expect(describeRecoverable(choose('2,3', ['1']))).to.equal(undefined);
  });

  it('names omitted labs, and the labs in hunts', () => {
    expect(describeRecoverable({...choose('1,2,5'), withHunts: choose('5').labs}))
      .to.include(': labs 3, 4 (omitted, but needed); labs 1, 3, 4, 5 (hunts).');
  });
});

/** Pastes a lab's files from a folder over the reference. Returns a share of the public points. */
async function shareEarned(name: string, from: string): Promise<number> {
  const named = findNamed(name);
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-placeholders-'));
  const host = new InProcessHost();
  const overlay: Record<string, string> = {};
  for (const file of named.part?.files ?? filesOf([named.lab]).map(owned => owned.file)) {
    overlay[file] = path.join(folder, file);
    const source = file in LAB_BY_PLACEHOLDER ? from : 'skeleton';
    fs.writeFileSync(overlay[file], readKitFile(`${source}/${file}`));
  }
  const subject = {name: 'pasted', folder: path.join(root, 'reference'), overlay};
  let earned = 0;
  let total = 0;
  try {
    for (const test of registry.homeScenariosOf(named)) {
      const {verdict} = await resultOf(test, {subject, host, seeds: [1], explain: false});
      total += test.options.points;
      if (verdict === 'passed') earned += test.options.points;
    }
  } finally {
    await host.close();
    removeFolder(folder);
  }
  return earned / total;
}
