/** The class's page while a run is under way: there from the start, seldom renewed, never half. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {RunningPage} from '../../../../harness/gradebook/reports/running-page';
import {allOf, linksOf, textOf} from '../reports/html/made-pages';
import {foundLab, foundLine, madeRun, writtenJournal} from '../grading/made-grades';

const sandbox = {tier: 1, name: 'whole', isSecure: true} as const;

describe('the page of a run that is under way', () => {
  let clock = {ms: 0};
  let journal = '';
  let running: RunningPage;
  const page = (): string =>
    fs.readFileSync(path.join(path.dirname(journal), 'report/index.html'), 'utf8');
  const grade = (name: string): void => {
    fs.appendFileSync(journal, `${JSON.stringify(foundLine(name, [foundLab(1, 7)]))}\n`);
    running.onGraded();
  };

  beforeEach(() => {
    clock = {ms: Date.parse('2026-11-21T02:14:00Z')};
    journal = writtenJournal([madeRun(['ada', 'ben', 'cleo'])]);
    running = new RunningPage(path.dirname(journal), () => clock.ms);
    running.onStart({jobs: 1, count: 3, sandbox, damaged: [], isPolicyGone: false});
  });

  it('is there before anybody is graded', () => {
    expect(textOf(page())).to.include('Grading is under way: 0 of 3 done Begun 21 November 2026, ' +
      '02:14 UTC').and.include('3 submissions without a grade yet ada, ben, cleo');
  });

  it('is renewed after a while, not with every grade, and links to no page that is missing', () => {
    grade('ada');
    expect(textOf(page())).to.include('0 of 3 done');
    clock.ms += 10_000;
    grade('ben');
    expect(textOf(page())).to.include('2 of 3 done')
      .and.include('1 submission without a grade yet');
    expect(allOf(page(), /<tr data-find="(\w+)/g)).to.deep.equal(['ada', 'ben']);
    expect(linksOf(page()).filter(link => !link.startsWith('#'))).to.deep.equal([]);
  });

  it('gives no all-clear for an upload, also after a stop', () => {
    clock.ms += 10_000;
    grade('ada');
    const underWay = page();
    running.onStopped();
    for (const text of [underWay, page()]) {
      expect(text).to.include('Do not upload yet').and.not.match(/Nothing needs|box settled/);
    }
  });

  it('leaves the class page alone for a single late submission', () => {
    const before = page();
    const late = new RunningPage(path.dirname(journal), () => clock.ms);
    late.onStart({jobs: 1, count: 1, sandbox, damaged: [], isPolicyGone: false});
    late.onGraded();
    expect(page()).to.equal(before);
  });

  it('says after a stop how far the run came, and how to go on', () => {
    grade('ada');
    running.onStopped();
    expect(textOf(page())).to.include('Grading was stopped: 1 of 3 done')
      .and.include('The same command goes on from there');
    const written = fs.readdirSync(path.join(path.dirname(journal), 'report'));
    expect(written).to.deep.equal(['index.html']);
  });
});
