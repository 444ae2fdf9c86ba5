/** Stored results of every form lose their reports when they are cleared, and nothing else. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {clearReports} from '../../../../harness/gradebook/reports/reports';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {printedBy} from '../../gradebook/trials/trial-course';
import {filesBelow} from '../archive';
import {unpacked} from '../fixtures';

/** Each row has a release, an archive and the results in it. Only the last two have a record. */
const STORED = [
  ['25e3bf6', 'results', 'class'],
  ['25e3bf6', 'results', 'merged'],
  ['94adf01a', 'course', 'course/results'],
  ['f79e97c2', 'zeros', 'course/results'],
  ['e1ceed97', 'reports', 'results'],
  ['kit-files-1', 'reports', 'results'],
  ['kit-files-2', 'reports', 'results'],
] as const;
const NO_REPORT = /^(?:\.|journal|merged|verdicts|hand-ins|failures|findings|former)/;

for (const [release, archive, inner] of STORED) {
  describe(`the reports in ${release}/${archive}/${inner}`, () => {
    const stored = unpacked(release, archive);

    it('are known as the kit\'s, and are told from an instructor\'s files', async () => {
      const results = path.join(stored.folder, inner);
      const listReports = () => filesBelow(results).filter(name => !NO_REPORT.test(name));
      const reports = listReports();
      const gradeFile = reports.find(name => /^[^/]+\.json$/.test(name))!;
      const mine = new Map<string, string | Buffer>([
        ['before-the-appeal.json', fs.readFileSync(path.join(results, gradeFile))],
        ['feedback/annotated.html', '<footer>Written by Flotilla</footer>'],
        ['moodle-worksheet.csv', 'mine'],
        ['report/dean.html', 'mine'],
      ]);
      writeFilesInto(results, mine);
      const unmarked = reports.filter(name => /\.(csv|zip)$/.test(name) && !mine.has(name));
      const adopted = release === 'kit-files-1' ? [] : unmarked;

      const printed = await printedBy(() => clearReports(results));
      expect(printed.split('\n').filter(line => line !== '')).to.have.length(adopted.length);
      expect(filesBelow(results).filter(name => name.startsWith('former/edited-')))
        .to.have.members(adopted.map(name => `former/edited-1/${name}`));
      expect(reports).to.include('grades.csv');
      expect(listReports()).to.deep.equal([...mine.keys()]);
    });
  });
}
