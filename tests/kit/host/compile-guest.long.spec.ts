/** The program that compiles a submission answers with one whole line for each file. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../runner/submission/scratch-folder';

describe('the compiler of a submission', () => {
  it('cuts no answer that is larger than its pipe, also with ts-node', () => {
    const folder = makeScratchFolder('flotilla-compile-guest-');
    const texts = [`export const long = '${'x'.repeat(1_000_000)}';`, 'export const short = 1;'];
    const files = [path.join(folder, 'long.ts'), path.join(folder, 'short.ts')];
    for (const [n, text] of texts.entries()) fs.writeFileSync(files[n]!, text);

    const {stdout} = spawnSync(process.execPath, [path.join(root, 'harness/host/compile-guest.js')],
      {input: JSON.stringify(files), encoding: 'utf8', maxBuffer: Infinity});
    removeFolder(folder);

    const names = stdout.trimEnd().split('\n')
      .map(line => /exports\.(\w+)/.exec((JSON.parse(line) as {code: string}).code)?.[1]);
    expect(names).to.deep.equal(['long', 'short']);
  });
});
