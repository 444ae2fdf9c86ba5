/**
 * A complete submission of an earlier release is complete today: it has every point there is.
 *
 * Usually it runs the first scenario of each spec file. At full size it runs all, and is graded.
 * Read next: results.long.spec.ts, which then grades it in labs 1 and 5.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {coreLabs} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {flotilla} from '../cli/run-flotilla';
import {RELEASES, unpacked} from './fixtures';
import {itAtFullSize, oneOfEachKind} from '../full-size';

const LABS = ['2', '3', '4', '6', '7'];

for (const release of RELEASES) {
  describe(`a complete submission of ${release}`, () => {
    const handedIn = unpacked(release, 'class');
    const host = new InProcessHost({watchdog: Watchdog.start()});
    after(() => host.close());

    for (const lab of coreLabs()) {
      it(`passes the public and hidden tests of lab ${lab.number}`, async () => {
        const folder = path.join(handedIn.folder, 'submissions/ada-complete');
        const all = [...registry.scenariosOf(lab), ...registry.hiddenScenariosOf(lab)];
        const sample = oneOfEachKind(all, one => registry.fileOf(one) ?? '');
        expect(sample).to.have.length.above(5);
        for (const definition of sample) {
          const {verdict, shown} = await resultOf(definition, {
            subject: {name: 'skeleton', folder}, host, seeds: [1], explain: false,
          });
          expect(verdict, `${definition.name}: ${shown.failure?.parts.claim}`).to.equal('passed');
        }
      });
    }

    itAtFullSize('has full points in every other lab', () => {
      const submission = path.join(handedIn.folder, 'submissions/ada-complete');
      const report = path.join(handedIn.folder, 'ada.json');
      const {code, err} = flotilla([
        'grade-one', submission, '--format', 'json', '--out', report,
        ...LABS.flatMap(lab => ['--lab', lab]),
      ]);
      expect(code, err).to.equal(0);
      const {labs} = JSON.parse(fs.readFileSync(report, 'utf8')) as {labs: readonly LabPoints[]};
      expect(labs).to.have.length(LABS.length);
      expect(labs.filter(({points, pointsMost}) => points < pointsMost)).to.deep.equal([]);
    });
  });
}

interface LabPoints {
  readonly points: number;
  readonly pointsMost: number;
}
