/**
 * Mutants that an instructor wrote for an earlier release, a file each, run as before.
 *
 * They are put where that release's README told to put them: in the folder of their lab, in a copy
 * of the folder of mutants that holds no others.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {runLab} from '../../../harness/tools/mutants';
import type {MutantFolder} from '../../../harness/tools/mutants';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {root} from '../../../harness/host/register.js';
import {Watchdog} from '../../../harness/host/watchdog';
import {findLab} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import type {Mutant} from '../mutants/mutant';
import {fixture} from './fixtures';
import {kitCopy} from './kit-with-tests';

interface Folder extends MutantFolder {
  allMutants(): readonly Mutant[];
}

/** Later releases have tables of mutants, which mutants.long.spec.ts tries. */
const WITH_SINGLE_FILES = ['25e3bf6'];

for (const release of WITH_SINGLE_FILES) {
  describe(`mutants written for ${release}`, () => {
    const host = new InProcessHost({watchdog: Watchdog.start()});
    let kit = '';
    let folder: Folder;

    before(() => {
      kit = kitCopy(release);
      const mutants = path.join(kit, 'tests/kit/mutants');
      fs.cpSync(path.join(root, 'tests/kit/mutants'), mutants, {
        recursive: true, filter: file => !/[\\/](?:\d+-[^\\/]+|golden)$/.test(file),
      });
      fs.cpSync(fixture(release, 'mutants'), mutants, {recursive: true});
      folder = require(path.join(mutants, 'lay-over.ts')) as Folder;
    });
    after(async () => {
      fs.rmSync(kit, {recursive: true, force: true});
      await host.close();
    });

    it('are found, and caught by the scenarios they name', async () => {
      expect(folder.allMutants().map(({id}) => id)).to.have.members([
        'my-deaf-voter', 'my-outdated-one',
      ]);
      const mutant = folder.allMutants().find(({id}) => id === 'my-deaf-voter')!;
      const definition = registry.find(findLab(String(mutant.lab)), mutant.caughtBy[0]!);
      const {verdict, shown} = await resultOf(definition, {subject: folder.layOver(mutant), host});
      expect(verdict).to.equal('failed');
      expect(shown.failure?.parts.claim).to.match(mutant.says);
    });

    it('are named in one line where the reference has their text no more', async () => {
      const lines: string[] = [];
      const outdated = folder.allMutants().filter(({id}) => id === 'my-outdated-one');
      const through = await runLab(findLab('5'), {
        allMutants: () => outdated, layOver: mutant => folder.layOver(mutant),
      }, {host, print: line => { lines.push(line); }});
      expect(through).to.equal(1);
      expect(lines.filter(line => line.includes('my-outdated-one'))).to.deep.equal([
        '  UNFIT    my-outdated-one does not fit reference/election.ts, which has this text ' +
          '0 times, not once: "  rememberedOnce(server);\\n  forgotten(server);\\n"',
      ]);
    });
  });
}
