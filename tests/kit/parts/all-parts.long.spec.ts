/** A kit with files that an instructor, an editor or an earlier release has left in the harness. */
import {expect} from 'chai';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../harness/system/temporary-folder';

const OF_KIT = ['harness', 'labs', 'package.json', 'tsconfig.json'];

describe('the search for parts', () => {
  let kit: string;

  before(() => {
    kit = makeTemporaryFolder('flotilla-parts-');
    for (const name of OF_KIT) {
      fs.cpSync(path.join(root, name), path.join(kit, name), {recursive: true});
    }
    const packages = fs.realpathSync(path.join(root, 'node_modules'));
    fs.symlinkSync(packages, path.join(kit, 'node_modules'), 'junction');
  });
  afterEach(() => removeFolder(path.join(kit, 'harness/added')));
  after(() => removeFolder(kit));

  function add(name: string, text: string): void {
    const file = path.join(kit, 'harness/added', name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
  }

  function askForHelp() {
    const program = path.join(kit, 'harness/cli/flotilla.js');
    return spawnSync(process.execPath, [program, '--help'], {encoding: 'utf8', cwd: kit});
  }

  it('ignores a part.ts that declares no part, and a link that leads nowhere', () => {
    add('vector/part.ts', 'export function partOf(): void {}\n');
    fs.symlinkSync(path.join(kit, 'nowhere'), path.join(kit, 'harness/added/link'), 'junction');
    const {status, stdout, stderr} = askForHelp();
    expect(status, stderr).to.equal(0);
    expect(stdout).to.include('cluster');
  });

  it('names both files if a declaration is also left in its old place', () => {
    add('part.ts', fs.readFileSync(path.join(kit, 'harness/tutor/part.ts'), 'utf8'));
    const {status, stderr} = askForHelp();
    expect(status, stderr).to.equal(2);
    expect(stderr.trim().split('\n')).to.have.length(1);
    expect(stderr).to.include('harness/added/part.ts and harness/tutor/part.ts');
  });
});
