/** A stored term remembers for which work staff have accepted the dates of files. */
import path from 'node:path';
import {expect} from 'chai';
import {compactJournal} from '../../../harness/instructor/commands/compact-journal';
import {reportCourse} from '../../../harness/instructor/commands/course-report';
import {printedBy, TrialCourse} from '../course-folder/trial-course';
import {unpack} from './archive';
import {fixture} from './fixtures';

describe('a stored journal with --file-times', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({late: {penaltyPerDay: 0.1}});
  });
  afterEach(() => trial.remove());

  async function reportCells(): Promise<string> {
    await printedBy(() => reportCourse(trial.open(), {}));
    return trial.gradebook()['s100']!;
  }

  it('takes a later late rule, if its grading had the option', async () => {
    await unpack(fixture('file-times-1', 'course.tar.br'), trial.folder);
    expect(await reportCells()).to.match(/^6,/);
  });

  it('keeps the penalty that 0.11.0 has charged, and lets new undated work wait', async () => {
    await unpack(fixture('6626916c', 'file-times.tar.br'), trial.folder);
    expect(await reportCells()).to.equal('6,,,6');
    trial.handIn('mail/s102', 9, {day: 1});
    expect(await trial.grade(1, 'mail', {fileTimes: false})).to.match(/Waiting: s102$/m);
    trial.edit({late: {penaltyPerDay: 0.2}});
    await reportCells();
    compactJournal(path.join(trial.open().resultsFolder, 'journal.jsonl'));
    expect(await reportCells()).to.equal('4,,,4');
  });

  it('keeps the lab that `course report` has accepted, and no other', async () => {
    await unpack(fixture('file-times-2', 'course.tar.br'), trial.folder);
    expect(await reportCells()).to.equal('6,,,');
  });
});
