/** No command without a course deletes or replaces a file that the kit did not write. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {examWithSheets, writeExam} from '../../../../harness/gradebook/exams/exam';
import {samplesFolder} from '../../../../harness/gradebook/grading/make-samples';
import {traceFilesIn} from '../../../../harness/feedback/report/output';
import {SnapshotFiles} from '../../../../harness/extras/real-cluster/storage/snapshot-files';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {flotilla} from '../../cli/run-flotilla';
import {filesBelow} from '../../compatibility/archive';
import {commitAll, git} from '../trials/course-clones';
import {printedBy} from '../trials/trial-course';
import {madeQuestion} from '../../tutor/quiz/made-question';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';
import {shortGrading} from './short-grading';

const LOG = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
const POLICY = '{"seeds": 1, "hiddenSeeds": {"count": 0, "secret": "only for this test"}}';
const GRADING = ['--lab', '1', '--jobs', '1', '--policy', 'policy.json'];

describe('somebody\'s own files', () => {
  let top = '';
  const at = (name: string) => path.join(top, name);
  const read = (name: string) => fs.readFileSync(at(name), 'utf8');
  const plant = (...names: string[]) =>
    writeFilesInto(top, names.map(name => [name, `mine: ${name}`]));
  const run = (...words: string[]) => flotilla(words, shortGrading('append'), top);

  function expectKept(...names: string[]): void {
    for (const name of names) expect(read(name)).to.equal(`mine: ${name}`);
  }

  function expectRefusal(words: readonly string[], reason: string): void {
    const readAll = () => filesBelow(top).map(name => [name, read(name)]);
    const before = readAll();
    const {code, err} = run(...words);
    expect(err).to.include(reason).and.match(/^flotilla: .*\n$/);
    expect(code).to.equal(2);
    expect(readAll()).to.deep.equal(before);
  }

  beforeEach(() => {
    top = makeScratchFolder('flotilla-others-');
    writeFilesInto(top, Object.entries(
      {'class/kim/log.ts': LOG, 'class/lee/log.ts': LOG, 'policy.json': POLICY}));
  });
  afterEach(() => removeFolder(top));

  it('keep grade out of a folder that has reports\' names and no journal', () => {
    plant('results/feedback/essay.txt');
    expectRefusal(['grade', 'class', ...GRADING], 'has no journal');
    fs.renameSync(at('class'), at('gradescope'));
    expectRefusal(['grade', 'gradescope', '--out', '.', ...GRADING], 'holds the submissions');
    fs.renameSync(at('gradescope'), at('hand-ins'));
    expectRefusal(['grade', 'hand-ins', '--out', '.', ...GRADING], 'holds the submissions');
  });

  it('stay in a folder of results through grade, merge, replay, undo, compact and forget', () => {
    plant('results/notes.txt');
    expect(run('grade', 'class', ...GRADING, '--format', 'junit').code).to.equal(0);
    const names = [
      'canvas.csv', 'similarity.csv', 'moved-points.csv', 'feedback/essay.txt', 'report/dean.tex',
      'junit/ours.xml', 'gradescope/kim/log.ts', 'former/old.json', 'replays/notes.txt',
      'verdicts/notes.txt', 'hand-ins/notes.txt', 'failures/notes.txt', 'merged.jsonl',
      'hand-ins/202400010001/log.ts', 'grades.csv.part', 'feedback.zip.part',
    ].map(name => `results/${name}`);
    plant(...names);
    fs.copyFileSync(at('results/kim.json'), at('results/appeal.json'));
    writeFilesInto(top, [['class/lee/log.ts', 'export {};\n']]);
    const commands = [
      ['class', ...GRADING], ['merge', 'results'], ['replay', 'lee'], ['undo'],
      ['compact', 'results'], ['forget', 'lee', '--yes'],
    ];
    for (const words of commands) {
      const {out, err} = run('grade', ...words);
      expect(err, words[0]).to.equal('');
      expect(out, words[0]).to.not.include('canvas.csv');
      expectKept('results/notes.txt', ...names);
    }
    expect(read('results/appeal.json')).to.include('"submission": "kim"');
    expect(fs.readdirSync(at('results/junit'))).to.deep.equal(['ours.xml']);
    expect(fs.readdirSync(at('results/replays'))).to.deep.equal(['notes.txt']);
  });

  it('are not confused with the reports that git has brought from a colleague', () => {
    run('grade', 'class', ...GRADING, '--out', 'ours');
    fs.copyFileSync(at('ours/kim.json'), at('ours/appeal.json'));
    writeFilesInto(top, [['ours/canvas.csv', 'Student,ID\n']]);
    git(at('ours'), 'init');
    git(at('ours'), 'config', 'core.autocrlf', 'true');
    commitAll(at('ours'));
    git(top, 'clone', 'ours', 'theirs');
    writeFilesInto(top, [['class/newton/log.ts', 'export {};\n']]);
    run('grade', 'class', ...GRADING, '--out', 'theirs');
    // A clone has no record, so it cannot tell whose CSV files these are.
    expect(filesBelow(at('theirs/former')))
      .to.deep.equal(['canvas', 'grades', 'totals'].map(name => `edited-1/${name}.csv`));
    fs.rmSync(at('theirs/former'), {recursive: true});
    git(at('theirs'), 'checkout', 'HEAD', '--', 'canvas.csv');
    commitAll(at('theirs'));
    git(at('ours'), 'pull', '--ff-only', '../theirs');
    fs.appendFileSync(at('ours/feedback/kim.html'), 'mine');
    const {out, code} = run('grade', 'forget', 'newton', '--yes', '--out', 'ours');
    expect(filesBelow(at('ours/former'))).to.deep.equal(['edited-1/feedback/kim.html']);
    expect(code, out).to.equal(0);
    expect(fs.readdirSync(at('ours'))).to.include.members(['appeal.json', 'canvas.csv']);
  });

  it('are never replaced by the output of a command that reads them', () => {
    const toRead = 'is one of the files to read';
    const gradeOne = ['grade-one', 'class/kim', '--format', 'json', '--policy', 'policy.json'];
    expectRefusal([...gradeOne, '--out', 'class/kim/log.ts'], toRead);
    expectRefusal([...gradeOne, '--out', 'class/../policy.json'], toRead);
    expectRefusal(['gradescope', '--policy', 'policy.json', '--out', 'policy.json'], toRead);
    expectRefusal(['similarity', 'class', '--csv', 'class/lee/log.ts'], toRead);
    expectRefusal(['grade', 'class', '--out', 'class', ...GRADING], 'holds the submissions');
    writeFilesInto(top, [
      ['results/journal.jsonl', ''],
      ['results/canvas.csv', 'Student,ID,SIS User ID,SIS Login ID,Section,Raft (9)\nK,1,kim,,,\n'],
    ]);
    const canvas = ['--canvas', 'results/canvas.csv', '--canvas-column', 'Raft (9)'];
    expectRefusal(['grade', 'class', ...GRADING, ...canvas], 'is an input');
  });

  it('stay in an exam\'s folder', async () => {
    const submissions = [{name: 'kim', path: 'kim'}];
    const exam = examWithSheets(undefined, {
      secret: 'ours', count: 1, submissions, digestsBySubmission: new Map([['kim', 'code']]),
      asked: [{submission: 'kim', questions: [madeQuestion('kim')]}],
    });
    for (const name of ['sheets.html', 'pages/kim.html', 'answers.csv']) {
      plant(`exam/${name}`);
      expect(() => writeExam(at('exam'), exam)).to.throw('the kit did not write this file');
      expect(filesBelow(at('exam'))).to.deep.equal([name]);
      removeFolder(at('exam'));
    }
    writeExam(at('exam'), exam);
    plant('exam/pages/cover.html', 'exam/sheets.html');
    await printedBy(() => writeExam(at('exam'), exam, 1));
    expectKept('exam/pages/cover.html');
    expect(read('exam/former/edited-1/sheets.html')).to.equal('mine: exam/sheets.html');
  });

  it('move aside for the zip of hand-in', () => {
    plant('hand-in.zip');
    const handIn = (out: string) => run('hand-in', '1', '--subject', 'class/kim', '--out', out);
    expect(handIn('.').out).to.include('moved to hand-in-edited-1.zip');
    expect(read('hand-in-edited-1.zip')).to.equal('mine: hand-in.zip');
    expect(handIn('.').out).to.include('Wrote hand-in.zip').and.not.include('moved to');
  });

  it('move aside for the samples', async () => {
    samplesFolder(top);
    plant('samples/my-student/log.ts');
    await printedBy(() => samplesFolder(top));
    expect(filesBelow(at('samples-edited-1'))).to.include('my-student/log.ts');
  });

  it('include an edited story in traces/', () => {
    const traces = traceFilesIn(at('traces'), 'traces');
    traces.keepTrace('4-lost.story', 'first');
    traces.keepTrace('4-lost.story', 'second');
    plant('traces/4-lost.story');
    traces.keepTrace('4-lost.story', 'third');
    expect(read('traces/4-lost-edited-1.story')).to.equal('mine: traces/4-lost.story');
    expect(read('traces/4-lost.story')).to.equal('third');
  });

  it('stay in the data folder of a server', () => {
    const names = ['S1/snapshots.txt', 'S1/snapshot-7-1-00000000.bak'];
    plant(...names, 'S1/snapshot-7-1-00000000');
    new SnapshotFiles(at('S1')).open([]);
    expectKept(...names);
    expect(fs.readdirSync(at('S1'))).to.have.length(2);
  });
});
