/**
 * Follows docs/first-term.md block by block, with three students and real grading of lab 1.
 *
 * The zips come from `hand-in`, which must agree with the grader on the points and the checksum.
 * Releases skip their proof, because ../install/installed-kit.long.spec.ts tests that.
 */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import {zipSync} from 'fflate';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {openCourse} from '../../../harness/instructor/course-folder/course';
import {currentGrades} from '../../../harness/instructor/course-folder/course-journal';
import {studentPage} from '../../../harness/instructor/reports/html/html-report';
import {readKitFile} from '../../../harness/parts/kit-files';
import {packHandIn} from '../../../harness/submission/hand-in-zip';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {flotilla} from '../cli/run-flotilla';
import type {Ran} from '../cli/run-flotilla';
import {writeFiles} from '../submission/drawn-skeleton';
import {Instructor, uploadName} from './instructor';

const PAGE = readKitFile('docs/first-term.md');

/** A solution of lab 1, as editors really save one. */
const SOLUTION: readonly (readonly [string, Buffer | string])[] = [
  ['log.ts', `import '#solution/log.utils';\n${readKitFile('reference/log.ts')}`],
  ['log.utils.ts', Buffer.from('\uFEFFimport \'#solution/prüfen\';\r\n', 'utf16le')],
  ['prüfen.ts'.normalize('NFC'), Buffer.from('export const größe = 1;', 'latin1')],
  ['log (1).ts', 'const unused: number = \'wrong\';'], ['notes.md', ''],
  ['tests/log.test.ts', readKitFile('reference/tests/log.test.ts')],
];

/** Writes the solution as it was saved at noon of that day, in the course's time zone. */
function saveSolution(folder: string, day: string): string {
  writeFiles(folder, SOLUTION);
  const noon = new Date(`${day}T12:00+02:00`);
  for (const [file] of SOLUTION) fs.utimesSync(path.join(folder, file), noon, noon);
  return folder;
}

describe('a term that follows docs/first-term.md', () => {
  let home = '';
  let handedIn: Ran;
  let instructor: Instructor;
  const at = (name: string): string => path.join(home, name);
  const read = (name: string): string => fs.readFileSync(at(`raft26/${name}`), 'utf8');
  const zipOn = (day: string): Buffer =>
    packHandIn({name: 'skeleton', folder: saveSolution(at('skeleton'), day)}).zip;

  before(() => {
    home = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-first-term-'));
    const skeleton = saveSolution(at('skeleton'), '2026-10-15');
    handedIn = flotilla(['hand-in', 'log', '--subject', skeleton, '--out', home]);
    expect(handedIn.code, handedIn.err).to.equal(0);
    fs.writeFileSync(at('lab1.zip'), zipSync({
      [uploadName('s1', '2026-10-15')]: fs.readFileSync(at('hand-in.zip')),
      [uploadName('s2', '2026-10-18')]: zipOn('2026-10-18'),
    }));
    fs.writeFileSync(at('s3.zip'), zipOn('2026-10-19'));
    instructor = new Instructor(home);
    for (const [, language = '', block = ''] of PAGE.matchAll(/^```(\w*)\n([^]*?)^```/gm)) {
      instructor.follow(language, block);
    }
  });
  after(() => removeFolder(home));

  it('leads from a new course to the last grade', () => {
    expect(instructor.totals).to.deep.equal([
      's1=8 s2=6.4 s3=0', 's1=8 s2=8 s3=0', 's1=8 s2=10 s3=0', 's1=8 s2=8 s3=0', 's1=8 s2=8 s3=5.6',
    ]);
    expect(read('student-kit/HANDOUT.md'))
      .to.match(/^\| \[2 · the network\].* 30 October 2026, 23:59/m);
    expect(fs.readdirSync(at('raft26/results/feedback'))).to.have.length(3);
    const totals = parse<Record<string, string>>(read('results/totals.csv'), {columns: true});
    expect(totals.find(row => row['student id'] === 's3')).to.include({
      'student name': 'Max Born', 'student email': 'max@uni.example', 'lab 1 log (of 8)': '5.6',
      total: '5.6', note: 'Lab 1 was 3 days late, which cost 2.4 points.',
    });
  });

  it('gives the zip of hand-in the points of home, under the same checksum', () => {
    expect(handedIn.out).to.match(/Lab 1 log +8 of 8\n$/).and.include('count: skeleton/notes.md');
    const {grades} = currentGrades(openCourse({course: at('raft26')}));
    const grade = grades.find(({student}) => student?.id === 's1')!;
    expect([grade.total, grade.typeErrors]).to.deep.equal([8, []]);
    expect(studentPage(grade, '')).to.include(/^Checksum \w{12}$/m.exec(handedIn.out)![0]);
  });
});
