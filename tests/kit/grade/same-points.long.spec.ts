/**
 * Every command that scores gives the same work the same points, with no policy.
 *
 * A copy has no hidden tests, so its public ones are worth the whole lab.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {unzipSync} from 'fflate';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {root} from '../../../harness/host/register.js';
import type {Grade} from '../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../harness/grade/model/policy';
import {standingOf} from '../../../harness/feedback/progress/standing';
import {findSiteCopy} from '../../../harness/extras/site/site-copy';
import {describeCopy} from '../../../harness/extras/site/start-data';
import {readCacheFile} from '../../../harness/system/cache-file.js';
import {listFilesDeep} from '../../../harness/system/folder-entries';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../harness/system/write-files';
import {flotilla} from '../cli/run-flotilla';

interface Work {
  readonly name: string;
  readonly lab: string;
  readonly files: readonly string[];
  readonly edit: (text: string) => string;
}

const WORKS: readonly Work[] = [
  {
    name: 'unsafe', lab: '1', files: ['log.ts', 'tests/log.test.ts'],
    edit: text => text.replace('(added.length === 0) return', '(entries.length === 0) return'),
  },
  {
    name: 'unfinished', lab: '4',
    files: ['log.ts', 'network.ts', 'framing.ts', 'terms.ts', 'replication.ts', 'commit.ts'],
    edit: text => text.replace(/^([^]*function learnCommitIndex\([^{]*\{\n)[^]*?^\}/m,
      'import {todo} from \'#raft\';\n$1  return todo(4, \'learnCommitIndex\');\n}'),
  },
];

/** Without the cap and the step points, these would be 6.25 and 1.83. */
const GRADED = [5.6, 4.29];
/** The cap is the same, and half of lab 4's steps are done. */
const AT_HOME = [5.6, 5];
const SCORING_ONLY =
  JSON.stringify(path.join(__dirname, '../gradebook/grading/fixtures/scoring-only.js'));

describe('the same work, with no policy,', () => {
  let folder = '';
  const at = (...parts: readonly string[]): string => path.join(folder, ...parts);
  const submission = ({name}: Work): string => at(name, 'ada');

  function run(...words: readonly string[]): void {
    const {code, out, err} = flotilla(words, {}, folder);
    expect(code, out + err).to.equal(0);
  }

  function score(...words: readonly string[]): void {
    const {code, out, err} = flotilla(words, {
      NODE_OPTIONS: `${process.env['NODE_OPTIONS'] ?? ''} --require ${SCORING_ONLY}`,
      SHARED_VERDICTS: at('verdicts'),
    }, folder);
    expect(code, out + err).to.equal(0);
  }

  function writeWork({files, edit}: Work, to: string): void {
    const read = (file: string) => fs.readFileSync(path.join(root, 'reference', file), 'utf8');
    writeFilesInto(to, new Map(files.map(file => [file, Buffer.from(edit(read(file)))])));
  }

  function readTotal(results: string, {lab}: Work): number {
    const rows = parse(fs.readFileSync(at(results, 'totals.csv')), {columns: true, bom: true});
    const cells = Object.entries((rows as Record<string, string>[])[0]!);
    return Number(cells.find(([title]) => title.startsWith(`lab ${lab} `))![1]);
  }

  function gradeOne(work: Work, ...more: readonly string[]): Grade {
    score('grade-one', submission(work), '--lab', work.lab, '--format', 'json',
      '--out', 'one.json', ...more);
    return JSON.parse(fs.readFileSync(at('one.json'), 'utf8')) as Grade;
  }

  function runInCopy(copy: string, ...words: readonly string[]): string {
    return spawnSync(process.execPath, [at(copy, 'harness/cli/flotilla.js'), ...words],
      {cwd: at(copy), encoding: 'utf8'}).stdout;
  }

  function testInCopy(copy: string): readonly number[] {
    fs.symlinkSync(path.join(root, 'node_modules'), at(copy, 'node_modules'), 'junction');
    // The short way postpones some tests.
    runInCopy(copy, 'status', '--way', 'full');
    // Lab 1 comes last, because a run of lab 4 tests it again, with the correct log.
    return WORKS.toReversed().map(work => {
      writeWork(work, at(copy, 'skeleton'));
      return Number(/^([\d.]+) of \d+ points/m.exec(runInCopy(copy, 'test', work.lab))?.[1]);
    }).toReversed();
  }

  before(() => {
    folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-same-points-'));
    fs.chmodSync(folder, 0o755);
    for (const work of WORKS) writeWork(work, submission(work));
  });
  after(() => removeFolder(folder));

  it('is capped, or earns step points, from grade', () => {
    const totals = WORKS.map(work => {
      score('grade', work.name, '--lab', work.lab, '--jobs', '1', '--out', `results-${work.lab}`);
      return readTotal(`results-${work.lab}`, work);
    });
    expect(totals).to.deep.equal(GRADED);
  });

  it('earns as much from grade-one, whose public points are those of a copy', () => {
    const labs = WORKS.map(work => gradeOne(work).labs[0]!);
    expect(labs.map(({points}) => points)).to.deep.equal(GRADED);
    const {points, scenarios} = labs[1]!;
    const ofPublic = scenarios.filter(({isHidden}) => isHidden)
      .reduce((rest, test) => rest - test.points, points);
    expect(ofPublic / (1 - DEFAULT_POLICY.hiddenShare)).to.be.closeTo(AT_HOME[1]!, 0.01);
  });

  it('earns as much by the settings of a zip for Gradescope', () => {
    run('gradescope', '--out', 'autograder.zip');
    const settings = unzipSync(fs.readFileSync(at('autograder.zip')))['autograder.json']!;
    fs.writeFileSync(at('autograder.json'), settings);
    const labs = WORKS.map(work => gradeOne(work, '--settings', 'autograder.json').labs[0]!);
    expect(labs.map(({points}) => points)).to.deep.equal(GRADED);
  });

  it('earns as much in a new course', () => {
    fs.writeFileSync(at('class.csv'), 'id,name\nada,Ada King\n');
    run('course', 'new', 'course', '--students', 'class.csv');
    for (const {lab, name} of WORKS) {
      score('course', 'grade', lab, name, '--course', 'course', '--jobs', '1');
    }
    expect(WORKS.map(work => readTotal('course/results', work))).to.deep.equal(GRADED);
  });

  it('has the same rules in a copy from handout', () => {
    run('handout', '--out', 'class-copy', '--labs', '1-4', '--no-proof');
    expect(testInCopy('class-copy')).to.deep.equal(AT_HOME);
    expect(runInCopy('class-copy', 'status')).to.match(/ of 40 points on the public tests in /);
    expect(runInCopy('class-copy', 'test', '1')).to.include('5.6 of 8 points on the public tests');
  });

  it('has them in a copy from learn', () => {
    run('learn', 'own-copy', '--no-install');
    expect(testInCopy('own-copy')).to.deep.equal(AT_HOME);
    expect(runInCopy('own-copy', 'status')).to.include(' of 100 points in your last runs');
    expect(runInCopy('own-copy', 'test', '4', '--step', '2'))
      .to.match(/\n\d+ passed, \d+ failed\n$/).and.not.match(/of [\d.]+ points/);
  });

  it('has them in the site\'s copy, and on its pages', async () => {
    const copy = findSiteCopy({labs: '1-4'});
    writeFilesInto(at('site-copy'), copy.files);
    expect(testInCopy('site-copy')).to.deep.equal(AT_HOME);

    const {units} = await describeCopy(copy);
    const progress = at('site-copy/build/progress');
    const onPages = WORKS.map(({lab}) => {
      const file = listFilesDeep(progress).find(name => path.basename(name) === `${lab}.v1`)!;
      const record = JSON.parse(String(readCacheFile(path.join(progress, file))));
      return standingOf(units.find(({id}) => id === lab)!, record, {}).points;
    });
    expect(onPages).to.deep.equal(AT_HOME);
  });
});
