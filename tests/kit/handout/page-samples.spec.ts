/**
 * Failures that students' pages explain are what the kit prints.
 *
 * UPDATE_GOLDENS=1 writes the samples into the pages anew: read the text around them, too.
 * Read next: page-samples.ts, the table of them; page-samples.long.spec.ts for other output.
 */
import {expect} from 'chai';
import {InProcessHost} from '../../../harness/host/in-process-host';
import {Watchdog} from '../../../harness/host/watchdog';
import {PLAIN} from '../../../harness/report/look';
import {renderFailure} from '../../../harness/report/render-failure';
import {allLabs, folderOf} from '../../../harness/scenario/labs';
import {registry} from '../../../harness/scenario/registry';
import {resultOf} from '../../../harness/scenario/results';
import {layOver} from '../mutants/lay-over';
import {failureSamples} from './page-samples';
import {excerpt, expectShown, mutantNamed, readKit} from './sample-block';

const FAILURE = /^## When it fails\n[^]*?^```\n/m;

describe('a failure that a page explains', () => {
  const host = new InProcessHost({watchdog: Watchdog.start()});
  after(() => host.close());

  for (const {page, mutant: id, scenario, shown} of failureSamples) {
    it(`is what the kit says: ${page}`, async () => {
      const mutant = mutantNamed(id, page);
      const lab = allLabs().find(({number}) => number === mutant.lab)!;
      const result = await resultOf(registry.find(lab, scenario), {
        subject: layOver(mutant), host, explain: true,
      });
      const lines = renderFailure(result, {...PLAIN, plain: false, linesAtMost: 38});
      expectShown(page, FAILURE, excerpt(lines, shown));
    });
  }

  it('is there on each page that has such a part', () => {
    const pages = allLabs().flatMap(lab => [
      'README.md', ...(lab.parts ?? []).map(({handout}) => handout),
    ].map(page => `labs/${folderOf(lab)}/${page}`));
    expect(failureSamples.map(({page}) => page))
      .to.have.members([...new Set(pages)].filter(page => FAILURE.test(readKit(page))));
  });
});
