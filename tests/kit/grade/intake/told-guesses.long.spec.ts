/** Plain `grade` tells staff what intake had to assume, in the terminal and on the class page. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {report} from '../../../../harness/gradebook/commands/grade/grade-report';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import type {Setup} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {keepDownloadFindings} from '../../../../harness/gradebook/commands/items/download-findings';
import {withDownloadWarnings} from '../../../../harness/gradebook/commands/items/download-warnings';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {REPORT_PAGE} from '../../../../harness/gradebook/reports/reports';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {fakePool, printedBy} from '../../gradebook/trials/trial-course';
import {gzip, tarOfFiles} from './archives';

type Files = Readonly<Record<string, string | Uint8Array>>;

const POLICY = {timeZone: 'UTC', labs: {1: {due: '2026-10-16T23:59:00Z'}}};
const GRADER = {
  sandbox: {tier: 1, name: 'fake', isSecure: true},
  pool: fakePool({}, ({unclear}) => ({unclearFiles: unclear})),
} as const;

async function withSetup<Result>(
  files: Files, use: (setup: Setup) => Promise<Result>,
): Promise<Result> {
  const folder = makeTemporaryFolder('flotilla-told-');
  const at = (name: string): string => path.join(folder, name);
  try {
    writeFilesInto(at('class'),
      new Map(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
    fs.writeFileSync(at('policy.json'), JSON.stringify(POLICY));
    const options = {out: at('results'), policy: at('policy.json'), lab: ['1']};
    return await use(setUp(at('class'), options));
  } finally {
    removeFolder(folder);
  }
}

/** Returns the printed text and the class page. */
function grade(files: Files): Promise<readonly string[]> {
  return withSetup(files, async given => {
    const setup = await withDownloadWarnings(given);
    const graded = await gradeClass(setup.submissions, {...setup.run, grader: GRADER});
    const grades =
      keepDownloadFindings(setup, graded, {doubts: [], warnings: setup.warnings, leftBehind: []});
    const printed = await printedBy(() => report(grades, setup));
    const page = fs.readFileSync(path.join(setup.outFolder, REPORT_PAGE), 'utf8');
    return [setup.notes.join() + printed, page];
  });
}

describe('the guesses of intake', () => {
  afterEach(() => sinon.restore());

  it('include a file that has no owner', async () => {
    for (const told of await grade({'ada/log.ts': '', 'ben/log.ts': '', 'mine.ts': ''})) {
      expect(told).to.include('nothing says whose they are: mine.ts');
    }
  });

  it('need a further reading only of a shard\'s own resubmissions', () =>
    withSetup({'ada/log.ts': '// 1', 'ben/log.ts': '// 2'}, async setup => {
      const run = {...setup.run, grader: GRADER, shard: {index: 1, count: 2}};
      const open = sinon.spy(fs, 'openSync');
      const countRead = async (): Promise<number> => {
        open.resetHistory();
        await withDownloadWarnings({...setup, run});
        const files = open.args.map(([file]) => String(file));
        return new Set(files.filter(file => /(?:ada|ben).log\.ts$/.test(file))).size;
      };
      expect(await countRead()).to.equal(0);
      await gradeClass(setup.submissions, run);
      expect(await countRead()).to.equal(1);
      await gradeClass(setup.submissions, {...setup.run, grader: GRADER});
      expect(await countRead()).to.equal(1);
    }));

  it('include misplaced work', async () => {
    const files = {'ada/log.ts': '', 'ada/mine.ts': readKitFile('reference/log.ts')};
    for (const told of await grade(files)) expect(told).to.include('may be in mine.ts');
  });

  it('include a lookalike that is all that a late push adds', async () => {
    const first = {'skeleton/log.ts': '// 1'};
    const second = {...first, 'skeleton/my log.ts': String(readKitFile('reference/log.ts'))};
    const [, page] = await grade({
      'ada_pushed_2026-10-15T10-00-00Z.tgz': gzip(await tarOfFiles(first)),
      'ada_pushed_2026-10-18T10-00-00Z.tgz': gzip(await tarOfFiles(second)),
    });
    expect(page).to.match(/A part of the download may be misread.*my log\.ts/);
  });

  it('include a computed import, unless no lab loads its file', async () => {
    const files = {
      'ada/log.ts': 'import "#solution/tools"; // We require (a).',
      'ada/tools.ts': 'require(name);',
      'ada/scratch.ts': 'require(name);',
    };
    for (const told of await grade(files)) {
      expect(told).to.include('tools.ts may import any file').and.not.match(/(log|scratch).ts may/);
    }
  });

  it('include an ignored attempt with a lab\'s file, unless it was corrected', async () => {
    const attempt = (who: string, day: number): string =>
      `Lab 1_${who}_attempt_2026-10-${day}-12-00-00`;
    const files = {
      [`${attempt('ada', 11)}_log.ts`]: '// 1',
      [`${attempt('ada', 12)}_Log (1).txt`]: '// 9',
      [`${attempt('ada', 13)}_report.pdf`]: 'A report.',
      [`${attempt('ada', 13)}.txt`]: 'A receipt.',
      [`${attempt('ben', 11)}_log.txt`]: '// 9',
      [`${attempt('ben', 12)}_log.ts`]: '// 9',
    };
    for (const told of await grade(files)) {
      expect(told).to.include('ada: the attempt with Log (1).txt was ignored')
        .and.not.include('report.pdf').and.not.include('ben: the attempt');
    }
  });

  it('include the estimated time of a push, if that time is late', async () => {
    const archive = gzip(await tarOfFiles({'skeleton/log.ts': '// 9'}));
    const files: Record<string, Uint8Array | string> = {};
    for (const push of ['ada_pushed_2026-10-18', 'ben_pushed_2026-10-15']) {
      files[`${push}T10-00-00Z.tgz`] = archive;
      files[`.${push}T10-00-00Z.tgz.estimated`] = '';
    }
    for (const told of await grade(files)) {
      expect(told).to.include('ada: the push of 2026-10-18T10:00:00Z may have been earlier')
        .and.not.include('ben: the push');
    }
  });
});
