/**
 * docs/own-lab.md makes a lab: its blocks, laid into a copy of the kit, run, are graded and keep to
 * what the kit's own tests ask of every lab.
 */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {copyKit} from '../../../harness/tools/versions/kit-copy';
import type {Grade} from '../../../harness/grade/grade';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import type {Ran} from '../cli/run-flotilla';

const FILE = /`((?:labs|skeleton|reference|harness|tests)\/[\w/.-]+\.(?:ts|md))`/g;

/** Each block is the file that the text before it names last. */
function filesOfPage(): ReadonlyMap<string, string> {
  const page = fs.readFileSync(path.join(root, 'docs/own-lab.md'), 'utf8');
  const [head = '', ...parts] = page.split(/^```(?:ts|md)\n/m);
  const files = new Map<string, string>();
  let before = head;
  for (const part of parts) {
    const [, text = '', after = ''] = /^([^]*?)^```\n([^]*)$/m.exec(part) ?? [];
    const name = [...before.matchAll(FILE)].at(-1)?.[1];
    if (name !== undefined) files.set(name, text);
    before = after;
  }
  return files;
}

describe('a lab of one\'s own', () => {
  let kit = '';
  const run = (...words: readonly string[]): Pick<Ran, 'code' | 'out'> => {
    const {status, stdout, stderr} = spawnSync(process.execPath, words, {
      cwd: kit, encoding: 'utf8',
    });
    return {code: status, out: stdout + stderr};
  };
  const flotilla = (...words: readonly string[]): ReturnType<typeof run> =>
    run('harness/cli/flotilla.js', ...words);

  before(() => {
    kit = path.join(fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-own-lab-')), 'kit');
    copyKit(kit);
    fs.symlinkSync(path.join(root, 'node_modules'), path.join(kit, 'node_modules'), 'junction');
    const files = filesOfPage();
    expect(files.size).to.equal(8);
    for (const [name, text] of files) {
      fs.mkdirSync(path.dirname(path.join(kit, name)), {recursive: true});
      fs.writeFileSync(path.join(kit, name), text);
    }
  });
  after(() => removeFolder(path.dirname(kit)));

  it('passes on its reference, and says what is not written in its skeleton', () => {
    const right = flotilla('test', 'lamport');
    expect(right.out).to.include('4 of 4 points');
    expect(right.code).to.equal(0);
    expect(flotilla('test', 'lamport', '--subject', 'skeleton').out)
      .to.match(/not written yet: timeOfSend\(\) +skeleton\/lamport\/clock\.ts/);
  });

  it('keeps to what the kit asks of all labs', () => {
    const {out, code} = run('node_modules/mocha/bin/mocha.js', ...['points', 'shape', 'handouts']
      .map(name => `tests/kit/house/${name}.spec.ts`), '--grep', 'lamport|skeleton and reference');
    expect(out).to.match(/\d+ passing/).and.not.match(/failing/);
    expect(code).to.equal(0);
    const files = [...filesOfPage().keys()].filter(name => name.endsWith('.ts'));
    fs.writeFileSync(path.join(kit, 'tsconfig.lab.json'),
      JSON.stringify({extends: './tsconfig.json', files, include: []}));
    expect(run('node_modules/typescript-native/bin/tsc', '-p', 'tsconfig.lab.json').out)
      .to.equal('');
  });

  it('is graded with its hidden tests, where a policy gives it points', () => {
    fs.cpSync(path.join(kit, 'skeleton'), path.join(kit, 'class/ann/skeleton'), {recursive: true});
    const clock = fs.readFileSync(path.join(kit, 'reference/lamport/clock.ts'), 'utf8');
    // Wrong only for messages that are late.
    fs.writeFileSync(path.join(kit, 'class/ann/skeleton/lamport/clock.ts'),
      clock.replace('Math.max(clock, sent) + 1', 'sent + 1'));
    fs.writeFileSync(path.join(kit, 'policy.json'), '{"labs": {"20": {"points": 10}}}');
    const {out, code} = flotilla(
      'grade', 'class', '--lab', '20', '--policy', 'policy.json', '--out', 'results');
    expect(code, out).to.equal(0);
    const {total, pointsMost} =
      JSON.parse(fs.readFileSync(path.join(kit, 'results/ann.json'), 'utf8')) as Grade;
    // The total is 6 of 8 public points, and the hidden points of the second and third row.
    expect([total, pointsMost]).to.deep.equal([7, 10]);
  });
});
