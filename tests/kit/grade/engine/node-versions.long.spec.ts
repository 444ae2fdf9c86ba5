/** The version of Node.js that grades a submission never costs it points. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {VERSION_GAPS} from '../../../../harness/host/version-gaps';
import type {Grade} from '../../../../harness/instructor/model/grade';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {flotilla} from '../../cli/run-flotilla';

const NEWER_BUILT_INS = `
Object.groupBy([1], n => n);
new Map<number, number>().getOrInsert(1, 2);
new Set([1]).union(new Set([2])).values().map(n => n).toArray();
`;

describe('a submission that was written on another Node.js', () => {
  // No version has both the newest functions and the removed ones.
  const gap = VERSION_GAPS.find(one => /^`(buffer|util)\./.test(one.feature) && one.isLacking())!;
  const call = gap.feature.replaceAll('`', '');
  const [moduleName] = call.split('.');
  const solution = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
  const advice = `Grade it with the newest Node.js ${gap.nodeVersion}`;
  let folder = '';

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'node-versions-'));
    const texts = {
      'class/ada/log.ts': solution + NEWER_BUILT_INS,
      'class/bob/log.ts':
        `${solution}import ${moduleName} from 'node:${moduleName}'; try { ${call}(); } catch {}`,
    };
    writeFilesInto(folder,
      new Map(Object.entries(texts).map(([name, text]) => [name, Buffer.from(text)])));
  });
  after(() => removeFolder(folder));

  it('is graded with polyfills, beside one that has to wait for another version', () => {
    const results = path.join(folder, 'results');
    const resultOf = (name: string): Grade =>
      JSON.parse(fs.readFileSync(path.join(results, `${name}.json`), 'utf8')) as Grade;

    const {code, out} =
      flotilla(['grade', path.join(folder, 'class'), '--lab', '1', '--out', results]);

    expect(out.replace(/\s+/g, ' ')).to.include(advice);
    expect(code).to.equal(2);
    expect(resultOf('bob').labs).to.deep.equal([]);
    expect(resultOf('bob')).to.not.have.property('slipCode');
    expect(fs.readFileSync(path.join(results, 'journal.jsonl'), 'utf8'))
      .to.include('"slipCode":{"kind":"needs other node"');
    const {typeErrors, labs: [lab]} = resultOf('ada');
    expect(typeErrors).to.deep.equal([]);
    expect(lab?.scenarios.filter(({verdict}) => verdict === 'failed')).to.deep.equal([]);
    expect(lab?.points).to.be.above(0);
  });

  it('makes grade-one ask for that version', () => {
    const {code, out} = flotilla([
      'grade-one', path.join(folder, 'class/bob'), '--lab', '1', '--format', 'gradescope',
      '--out', path.join(folder, 'results.json'),
    ]);

    expect(out).to.include(advice);
    expect(code).to.equal(2);
  });
});
