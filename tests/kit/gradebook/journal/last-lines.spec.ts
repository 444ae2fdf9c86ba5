/** The last lines of `grade` name the file with the grades. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {sayWhatIsNext} from '../../../../harness/gradebook/commands/grade/grade-report';
import {setUpReporting} from '../../../../harness/gradebook/commands/grade/grade-reporting';
import {ownReports} from '../../../../harness/gradebook/reports/writing/report-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {printedBy} from '../trials/trial-course';
import {madeGrade, madeRun} from '../grading/made-grades';

describe('the last lines of grade', () => {
  let out = '';
  beforeEach(() => {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-last-lines-'));
  });
  afterEach(() => removeFolder(out));

  function lastLines(): Promise<string> {
    const graded = {run: madeRun(['kim']), grades: [madeGrade('kim')]};
    return printedBy(() => sayWhatIsNext(graded, setUpReporting({out}), {doubts: []}));
  }

  it('name totals.csv, unless there is a gradebook to upload', async () => {
    expect(await lastLines()).to.match(/^The grades are in .*totals\.csv\nOpen /m);
    ownReports(out).write('canvas.csv', '');
    expect(await lastLines())
      .to.match(/^The gradebook to upload is .*canvas\.csv\nOpen /m);
  });

  it('count the doubts instead of advising an upload', async () => {
    ownReports(out).write('canvas.csv', '');
    const graded = {run: madeRun(['kim']), grades: [madeGrade('kim')]};
    const doubts = [{kind: 'exam-list', labs: 'all', about: [], text: 'A line is wrong'} as const];
    expect(await printedBy(() => sayWhatIsNext(graded, setUpReporting({out}), {doubts})))
      .to.match(/^1 item can still change a grade\. Check the class page .*canvas\.csv\nOpen /m)
      .and.not.include('The gradebook to upload');
  });
});
