/** The short way on the self-study site. step-screens.long.spec.ts runs these tests. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {zipBackup} from '../../../../../../harness/extras/site/page/versions/backup-zip';
import {removeFolder} from '../../../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../../../harness/system/temporary-folder';
import {itAtFullSize} from '../../../../full-size';
import {writeShortWaySolution} from '../../../../feedback/progress/short-way-solution';
import {builtSite} from '../../built-site';
import type {Student} from '../../site-visit';

type Visit = (place: string) => Promise<Student>;

const FILES = ['log.ts', 'terms.ts', 'replication.ts', 'commit.ts', 'election.ts', 'timing.ts'];

/** Returns the backup of a learner who has taken the short way up to this step. */
function zipSolution(lastStep: string): Buffer {
  const folder = makeTemporaryFolder('flotilla-short-way-');
  try {
    writeShortWaySolution(folder, lastStep);
    const texts = FILES.map(name => [name, fs.readFileSync(path.join(folder, name), 'utf8')]);
    return Buffer.from(zipBackup({files: Object.fromEntries(texts), versions: [], way: 'short'}));
  } finally {
    removeFolder(folder);
  }
}

export function testChoiceOfWay(visit: Visit): void {
  it('that a new visitor is offered, and that one click leaves', async () => {
    const student = await visit('light/labs.html#warm-up/end');
    const {page} = student;
    await student.sees('#way-note', /short way: (\d+) of \1 steps left, about \d+ lines/);
    await student.openLab('lab-1/4');
    expect(await page.getAttribute('#next-step', 'href')).to.equal('#lab-3/start');
    for (const skipped of ['lab-1/end', 'lab-2/2']) {
      await student.openLab(skipped);
      await student.sees('#way-note', 'leaves this for later');
      expect(await page.getAttribute('#next-step', 'href'))
        .to.equal(await page.getAttribute('#way-note a', 'href'));
    }
    await student.openLab('lab-3/start');
    expect(await page.getAttribute('#previous-step', 'href')).to.equal('#lab-1/4');
    await student.press(/steps left/);
    await student.sees('#map > h3 + section', /Lab 2.*steps postponed/);

    await student.press('Change to the full order', 'dialog');
    await student.sees('#way-summary', 'You follow the full order');
    await page.reload();
    await student.sees('#progress', '0 of 100 points');
    expect(await page.getAttribute('#previous-step', 'href')).to.equal('#lab-2/end');
    expect(student.errors).to.deep.equal([]);
  });

  it('that the last line of a page follows', async () => {
    const student = await visit('light/labs.html#lab-1/end');
    const readNextLines = async (): Promise<readonly string[] | null> =>
      (await student.page.innerText('#page')).match(/^Next .*/gm);
    await student.sees('#page', 'Now see yours');
    await student.sees('#ways [aria-pressed=true]', 'Short way');
    expect(await readNextLines()).to.deep.equal(['Next on the short way: Lab 3: Replication.']);
    await student.press('Full order');
    await student.sees('#ways [aria-pressed=true]', 'Full order');
    expect(await readNextLines()).to.deep.equal(['Next in the full order: Lab 2: The network.']);
  });

  it('that a backup from before does not take', async () => {
    const student = await visit('zips/labs.html#lab-1/2');
    const backup = zipBackup({files: {'log.ts': '// mine'}, versions: []});
    expect(await student.openZip(Buffer.from(backup))).to.include('now follows the full order');
    await student.sees('#ways [aria-pressed=true]', 'Full order');
  });

  it('that the download starts on too', async () => {
    const zip = unzipSync(fs.readFileSync(path.join(await builtSite(), 'flotilla-kit.zip')));
    expect(String(Buffer.from(zip['flotilla-kit/package.json']!))).to.include('"way": "short"');
  });
}

export function testWorkOnWay(visit: Visit): void {
  it('on which a postponed test keeps no step open, and whose last step leads on', async () => {
    const student = await visit('untyped/labs.html#lab-3/6');
    await student.openZip(zipSolution('6.3'));
    await student.sees('#verdict.passed', '1 postponed');
    await student.sees('#card', 'needs lab 2');
    await student.sees('#card', /You have [\d.]*[1-9][\d.]* of \d+ points in lab 3/);
    await student.sees('#progress', /steps left\s[\d.]*[1-9][\d.]* points/);
    expect(await student.page.textContent('#card')).not.to.match(/All \d+ tests/);
    await student.sees('#step-bar [href="#lab-3/6"].done', '');
    await student.press('Full order');
    await student.sees('#card', 'Lab 2 comes first');
    await student.press('Short way');

    await student.openLab('lab-6/3');
    await student.sees('#card [href="play.html#run-my-code"]', 'Run my code');
    await student.sees('#next-step.primary', 'Run my code');
    await student.page.click('#card [href$="what-is-left.md"]');
    await student.sees('#page', 'Back to Lab 6');
    await student.sees('#page [href="watch/stale-read.html"]', 'stale-read');
    expect(student.errors).to.deep.equal([]);
  });

  itAtFullSize('that its steps alone finish', async () => {
    const student = await visit('whole/labs.html#lab-6/3');
    await student.openZip(zipSolution('6.3'));
    await student.sees('#step-notice', 'You have finished the short way');
    await student.openLab('lab-6/end');
    await student.sees('#card .primary[href="#lab-6/4"]', 'Next: Lab 6, step 4');
    await student.sees('#card', /Run my code.*What is left/s);
    await student.sees('#next-step', 'Lab 6, step 4');
    await student.sees('#test-list', /(\d+) of \1, 1 postponed/);
    await student.openLab('lab-6/3');
    await student.page.click('#next-step');
    await student.sees('#own-code[aria-pressed=true]', 'Run my code');
  });

  it('whose skipped steps are not tested in the background', async () => {
    const student = await visit('whole/labs.html#warm-up/1');
    await student.openZip(zipSolution('1.4'));
    await student.press(/steps left/);
    await student.sees('#map section:has([href="#lab-1/4"] .passed)', /2 steps postponed(?! ·)/);
    const stored = await student.page.evaluate('localStorage["flotilla:/whole/:record-1/1"]');
    expect(stored).to.include('"passed"').and.not.match(/"verdict":"(failed|not written)"/);
  });
}
