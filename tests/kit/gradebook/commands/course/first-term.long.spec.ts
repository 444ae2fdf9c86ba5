/**
 * Types docs/first-term.md, and checks its output and the numbers of docs/how-grades-work.md.
 *
 * The release skips its proof, because ../../../install/installed-kit.long.spec.ts tests that.
 * Read next: typed-tutorial.ts.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesCommand} from '../../../../../harness/gradebook/commands/grade/samples';
import {listSampleDigests} from '../../../../../harness/gradebook/grading/sample-code';
import {roundPoints, sumOf} from '../../../../../harness/grade/model/grade';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {DEFAULT_CAP} from '../../../../../harness/scenario/points';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {WrongUse} from '../../../../../harness/system/wrong-use';
import {flotilla} from '../../../cli/run-flotilla';
import {shortGrading} from '../../grading/short-grading';
import {writeFiles} from '../../../runner/submission/drawn-skeleton';
import {expectTotalsOfPage, readTable, typeTutorial} from './typed-tutorial';

const TUTORIAL = readKitFile('docs/first-term.md');
const EXPLANATION = readKitFile('docs/how-grades-work.md');

/** A solution of lab 1, as editors really save one. */
const SOLUTION: readonly (readonly [string, Buffer | string])[] = [
  ['log.ts', `import '#solution/log.utils';\n${readKitFile('reference/log.ts')}`],
  ['log.utils.ts', Buffer.from('\uFEFFimport \'#solution/prüfen\';\r\n', 'utf16le')],
  ['prüfen.ts'.normalize('NFC'), Buffer.from('export const größe = 1;', 'latin1')],
  ['log (1).ts', 'const unused: number = \'wrong\';'], ['notes.md', ''],
  ['tests/log.test.ts', readKitFile('reference/tests/log.test.ts')],
];

function listNumbers(text: string): number[] {
  return [...text.matchAll(/\d+(?:\.\d+)?/g)].map(([number]) => Number(number));
}

describe('the tutorial', () => {
  let home = '';
  const at = (name: string): string => path.join(home, name);
  const read = (name: string): string => fs.readFileSync(at(`tutorial/course/${name}`), 'utf8');
  const readGrade = (id: string): Grade => JSON.parse(read(`results/${id}.json`)) as Grade;

  before(async () => {
    home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-first-term-'));
    await typeTutorial(TUTORIAL, home);
  });
  after(() => removeFolder(home));

  it('ends with the totals and the feedback page that it shows', () => {
    expectTotalsOfPage(TUTORIAL, home);
    expect(read('results/feedback/s3.html').replace(/<[^>]*>/g, ''))
      .to.include('Kim Lee: 5.8 of 8').and.include('You explained the mistake well.');
    expect(read('results/report/index.html')).to.include('The log loses entries');
  });

  it('gives Kim the numbers of the page about grades', () => {
    const {labs, late, adjustments, total} = readGrade('s3');
    const {scenarios, capped, points, pointsMost} = labs[0]!;
    const testNumbers = (isHidden: boolean): number[] => {
      const tests = scenarios.filter(test => test.isHidden === isHidden);
      const passed = tests.filter(({verdict}) => verdict === 'passed');
      const sums = [sumOf(passed, 'pointsMost'), sumOf(tests, 'pointsMost')];
      return [passed.length, tests.length, ...sums.map(sum => roundPoints(sum))];
    };
    const {submittedAt, dueAt, daysLate, points: penalty} = late[0]!;
    const minutes = (Date.parse(submittedAt) - Date.parse(dueAt)) / 60_000;
    const rows = readTable(EXPLANATION, 'step').map(([, ...cells]) => listNumbers(cells.join(' ')));
    expect(rows).to.deep.equal([
      [...testNumbers(false), testNumbers(false)[2]],
      [...testNumbers(true), capped!.points],
      [100 * DEFAULT_CAP, pointsMost, points],
      [minutes, daysLate, 100 * penalty / pointsMost, pointsMost, roundPoints(points - penalty)],
      [adjustments![0]!.points, total],
    ]);
    expect(EXPLANATION).to.include(`her ${total} points`).and.include(`only ${minutes} minutes`)
      .and.include(`They earn ${capped!.points}, but`).and.include(`at most ${points}.`);
  });

  it('keeps its class and its picture of a solution out of the students\' copy', () => {
    const files = fs.readdirSync(at('tutorial/course/student-kit'), {recursive: true}).join('\n');
    expect(files).to.include('HANDOUT.md').and.not.match(/tutorial|samples|feedback-page\.png/);
  });

  it('has only code that counts as a sample, and so needs no sandbox', async () => {
    const digests = ['s1', 's2', 's3'].map(id => readGrade(id).digest);
    expect(await listSampleDigests()).to.include.members(digests);
  });

  it('refuses to write its class over a folder in use, or over a file', () => {
    for (const name of ['tutorial', 'tutorial/class.csv']) {
      expect(() => samplesCommand({tutorial: at(name)})).to.throw(WrongUse, 'exists already');
    }
  });

  it('gives a zip of hand-in the points that hand-in shows, under the same checksum', () => {
    writeFiles(at('skeleton'), SOLUTION);
    const handedIn = flotilla(['hand-in', 'log', '--subject', at('skeleton'), '--out', home]);
    expect(handedIn.out).to.match(/Lab 1 log +8 of 8\n$/).and.include('count: skeleton/notes.md');
    fs.renameSync(at('hand-in.zip'), at('s4.zip'));

    // The tutorial's grading has run the control, so this one has all tests and steps except that.
    const allTests = readGrade('s1').labs[0]!.scenarios.map(({name}) => name);
    const graded = flotilla(['course', 'grade', '1', at('s4.zip'), '--at', '2026-01-16 12:00',
      '--course', at('tutorial/course')], {...shortGrading(...allTests), ALL_STEPS: '1'});
    expect(graded.code, graded.err).to.equal(0);
    const {total, typeErrors} = readGrade('s4');
    expect([total, typeErrors]).to.deep.equal([8, []]);
    expect(read('results/feedback/s4.html'))
      .to.include(/^Checksum (\w{12})$/m.exec(handedIn.out)![1]);
  });
});
