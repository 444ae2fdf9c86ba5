/** A stored grading remembers untouched files, code that did not load, and late penalties. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {sees} from '../../gradebook/marking/marking-tabs';
import {OpenedCourse} from '../../gradebook/trials/opened-course';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {REASON, TrialSheet} from '../../gradebook/trials/trial-sheet';
import {isThere, launch, skipWithoutBrowser} from '../../gradebook/reports/html/browser';
import {unpack} from '../archive';
import {fixture, unpacked} from '../fixtures';

describe('a course whose uploads were probably not meant', () => {
  const stored = unpacked('unmeant-work-1', 'course');
  const open = () => openCourse({course: path.resolve(stored.folder)});
  const listItems = () => findAllItems(open(), currentGrades(open()))
    .filter(({kind}) => ['not-judged', 'other-attempt'].includes(kind))
    .flatMap(({kind, topic = kind, about}) =>
      about.map(({submission, labs}) => `${submission} ${String(labs)}: ${topic}`))
    .sort();

  it('lists each of them, also after a later lab, until staff have looked', async () => {
    expect(listItems()).to.deep.equal([
      'ann 1: other-attempt', 'bob 1: does not load', 'cem 1: unclear which file counts',
      'dee 3: does not load',
    ]);
    await printedBy(() => {
      withdrawHandIn(open(), {student: 'ann', lab: '1'});
      adjustPoints(open(), {student: 'bob', part: '1', points: '+4', reason: 'One word.'});
    });
    expect(listItems()).to.have.length(2);
  });
});

describe('a refund of a late penalty that an extension has since removed', () => {
  let trial: TrialCourse;
  const listRefunded = () => findAllItems(trial.open(), currentGrades(trial.open()))
    .filter(({kind}) => kind === 'refunded-twice')
    .flatMap(({about}) => about.map(({submission}) => submission));

  beforeEach(async () => {
    trial = new TrialCourse();
    await unpack(fixture('unmeant-work-1', 'course.tar.br'), trial.folder);
    await printedBy(() => extendDueDate(trial.open(), {student: 'dee', lab: '1', time: '3d'}));
  });
  afterEach(() => trial.remove());

  it('is listed if it comes in a stored sheet', async () => {
    const refund = {adjustment: '1', [REASON]: 'Not late.'};
    const sheet = new TrialSheet(trial, path.join(trial.folder, 'sheet.csv'));
    await sheet.set('cem', refund).set('dee', refund).give();
    expect(listRefunded()).to.deep.equal(['dee']);
  });

  it('is listed if it comes in a browser\'s stored draft', async function saveDraft() {
    if (!isThere) skipWithoutBrowser(this);
    const stored = fs.readFileSync(fixture('marking-drafts-1', 'storage.json'), 'utf8');
    const opened = await OpenedCourse.start(trial.folder);
    const browser = await launch({servedBy: '127.0.0.1'});
    try {
      const page = await browser.newPage();
      await page.goto(`${opened.address}/report/submissions/dee.html`);
      const course = await page.locator('script[data-course]').getAttribute('data-course');
      // The keys name the course by its folder, which is another one in each run.
      const moved = stored.replaceAll(/(?<=flotilla marking \[\\")[^\\]+/g, course!);
      await page.evaluate(`Object.assign(localStorage, ${moved}), location.reload()`);
      const adjustment = page.getByRole('group', {name: 'Adjustment', exact: true});
      await sees(adjustment, 'You typed this earlier.');
      await adjustment.locator('input').first().press('Control+Enter');
      await sees(adjustment, 'Saved.');
    } finally {
      await browser.close();
      await opened.stop();
    }
    expect(listRefunded()).to.deep.equal(['dee']);
  });
});
