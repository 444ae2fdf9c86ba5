/** Reports say which files an upload lacks, and advise no command that changes her files. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {flotilla} from '../../cli/run-flotilla';
import {filesBelow, unpack} from '../../compatibility/archive';
import {fixture} from '../../compatibility/fixtures';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {shortGrading} from '../grading/short-grading';

const FORMATS = ['--format', 'junit,gradescope,feedback'];
const SHORT = shortGrading('append', 'own-tests');
const CHANGES_FILES =
  /\bgit\s+(?!diff\b)[a-z]+|\bflotilla\s+(?:unpack|update)|\b(?:rm|mv|cp|Rename)\s+skeleton/;
/** The grader's own records hold the texts as the tests wrote them. */
const NO_REPORT = /^(?:verdicts|failures|hand-ins)\/|^journal|\.(?:zip|bin)$/;

function makeUploads(): readonly (readonly [string, string])[] {
  const [log, tests] = [readKitFile('reference/log.ts'), readKitFile('skeleton/tests/log.test.ts')];
  return [
    ['no-log/terms.ts', ''], ['no-log/tests/log.test.ts', tests],
    ['no-tests/log.ts', log],
    ['empty/log.ts', ''], ['empty/tests/log.test.ts', tests],
    ['no-helper/log.ts', `import '#solution/extras';\n${log}`],
    ['no-helper/tests/log.test.ts', tests],
    ['renamed/diary.ts', log], ['renamed/terms.ts', ''], ['renamed/tests/log.test.ts', tests],
  ];
}

function run(words: readonly string[], variables = SHORT): string {
  const {code, out, err} = flotilla(words, variables);
  expect(code, out + err).to.equal(0);
  return out;
}

function checkReports(read: (name: string) => string, listNames: () => readonly string[]): void {
  it('advises no command that changes a file, in any report', () => {
    const names = listNames().filter(name => !NO_REPORT.test(name));
    expect(names.filter(name => name.includes('no-log'))).to.have.length.above(3);
    for (const name of names) expect(CHANGES_FILES.exec(read(name))?.[0], name).to.equal(undefined);
  });

  it('tells the student and the staff which file is missing', () => {
    for (const [name, file] of [['no-log', 'log.ts'], ['no-tests', 'tests/log.test.ts']] as const) {
      expect(read(`feedback/${name}.html`)).to.include(`<b>Your submission lacks ${file}.</b>`);
      expect(read(`gradescope/${name}.json`))
        .to.include(`Your submission lacks ${file}.\\nLab 1 was`);
      expect((JSON.parse(read(`${name}.json`)) as Grade).labs[0]!.missingFiles).to.eql([file]);
      for (const report of ['report/index.html', 'totals.csv', 'grades.csv']) {
        expect(read(report), report).to.include(`the submission lacks ${file}`);
      }
    }
    expect(read('feedback/no-tests.html')).not.to.match(/not written/);
    expect(read('empty.json')).not.to.include('missingFiles');
  });

  it('counts the tests that could not run in one way', () => {
    const page = read('feedback/no-log.html');
    const [, count] = /○ (\d+) could not run/.exec(page)!;
    expect(/class="lead">([^<]*)/.exec(page)![1])
      .to.match(RegExp(`^${count} of \\d+ tests could not`));
  });

  it('has advice that suits an upload, and keeps the quoted line', () => {
    expect(read('feedback/empty.html')).to.include('The file in your submission has no code.');
    expect(read('gradescope/no-helper.json'))
      .to.match(/Your submission lacks extras\.ts - .*?> 1 \| import .*?Hint +Hand it in too/);
  });
}

for (const source of ['a new grading', 'a stored grading']) {
  describe(`uploads that lack a file, in ${source}`, () => {
    let top = '';
    const at = (name: string): string => path.join(top, name);

    before(async () => {
      top = makeScratchFolder('flotilla-missing-');
      fs.chmodSync(top, 0o755);
      if (source === 'a new grading') {
        writeFilesInto(at('class'), makeUploads());
        run(['grade', at('class'), '--lab', '1', '--out', at('out'), '--jobs', '1', ...FORMATS]);
      } else {
        await unpack(fixture('missing-files-1', 'results.tar.br'), at('out'));
        run(['grade', 'merge', at('out'), '--out', at('out'), ...FORMATS]);
      }
    });
    after(() => removeFolder(top));

    checkReports(
      name => fs.readFileSync(at(`out/${name}`), 'utf8'), () => filesBelow(at('out')));

    if (source !== 'a new grading') return;
    it('says the same in grade-one', () => {
      const log = run([
        'grade-one', at('class/no-log'), '--lab', '1', '--format', 'gradescope', '--out', at('one'),
      ]);
      expect(log).to.include('In lab 1, the submission lacks log.ts.');
      expect(fs.readFileSync(at('one'), 'utf8')).to.include('Your submission lacks log.ts.')
        .and.not.match(CHANGES_FILES);
    });
  });
}

describe('an upload that lacks a file of its lab and those of the earlier labs', () => {
  let top = '';
  before(() => {
    top = makeScratchFolder('flotilla-missing-');
    fs.chmodSync(top, 0o755);
  });
  after(() => removeFolder(top));

  it('is told of that file in each test, and not to fix the earlier labs', () => {
    const [uploads, out] = [path.join(top, 'class'), path.join(top, 'out')];
    writeFilesInto(uploads, [['ann/replication.ts', readKitFile('reference/replication.ts')]]);
    run(['grade', uploads, '--lab', '3', '--out', out, '--jobs', '1'],
      shortGrading('append', 'asynchronous', 'receiver-1', 'own-network'));
    const {labs} = JSON.parse(fs.readFileSync(path.join(out, 'ann.json'), 'utf8')) as Grade;
    expect(labs[0]!.scenarios).to.have.length(2);
    for (const {reason} of labs[0]!.scenarios) {
      expect(reason).to.match(/^Your submission lacks terms/);
    }
    expect(fs.readFileSync(path.join(out, 'feedback/ann.html'), 'utf8'))
      .not.to.match(/Fix the earlier labs|even with (?:that )?correct/);
  });
});
