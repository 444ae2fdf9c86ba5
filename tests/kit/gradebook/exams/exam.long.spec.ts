/** An exam about the bundled submissions, from the sheets to the points. */
import {expect} from 'chai';
import {execFileSync, spawnSync} from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {samplesFolder} from '../../../../harness/gradebook/grading/make-samples';
import {root} from '../../../../harness/host/register.js';
import {computedOnce} from '../../../../harness/system/computed-once';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {bySize} from '../../full-size';
import {shortGrading} from '../../gradebook/grading/short-grading';

const flotilla = path.join(root, 'harness/cli/flotilla.js');
const FURTHER = bySize({usual: [], full: ['hugo-commits-by-counting']});
const ASKED = ['ada-complete', 'gita-log-only', ...FURTHER];
const HANDED_IN = ['ada-complete', 'ben-untouched', 'gita-log-only.zip', ...FURTHER];

describe('an exam', () => {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-exam-spec-'));
  const class_ = path.join(folder, 'class');
  const runWith = (env: NodeJS.ProcessEnv, words: readonly string[]): string =>
    execFileSync(process.execPath, [flotilla, 'quiz', ...words],
      {encoding: 'utf8', cwd: folder, stdio: 'pipe', env: {...process.env, ...env}});
  /** The control is the same for every class, so only the first exam has it. */
  const run = (...words: readonly string[]): string => runWith(shortGrading(), words);
  const read = (file: string): string => fs.readFileSync(path.join(folder, file), 'utf8');
  const questionsOn = (page: string): readonly string[] =>
    [...read(page).matchAll(/<fieldset>[^]*?<\/fieldset>/g)].map(String);
  const makeExam = (from: string, out: string, secret: string): string =>
    run('--exam', from, '--out', out, '--secret', secret, '--questions', '3');
  const makeSameExam = computedOnce(() => makeExam('class', 'two', 'ours'));
  /** This exam has another secret. Its class has gita, and two students with odd code. */
  const makeOddExam = computedOnce(() => {
    const election = fs.readFileSync(path.join(root, 'reference/election.ts'), 'utf8');
    const texts = {
      loops: election.replace(/(handleRequestVote\([^{]*\{\n)/,
        '$1  for (let n = 0; request.term > 2; n++) if (n < 0) break;\n'),
      nested: `${election}export const deep = ${'('.repeat(60_000)}1${')'.repeat(60_000)};\n`,
    };
    expect(texts.loops).to.not.equal(election);
    for (const [name, text] of Object.entries(texts)) {
      fs.cpSync(path.join(root, 'reference'), path.join(folder, 'odd', name), {recursive: true});
      fs.writeFileSync(path.join(folder, 'odd', name, 'election.ts'), text);
    }
    fs.cpSync(path.join(class_, 'gita-log-only.zip'), path.join(folder, 'odd/gita-log-only.zip'));
    return makeExam('odd', 'three', 'theirs');
  });
  let said: string;

  before(() => {
    for (const name of HANDED_IN) {
      fs.cpSync(path.join(samplesFolder(), name), path.join(class_, name), {recursive: true});
    }
    said = runWith({}, ['--exam', 'class', '--out', 'one', '--secret', 'ours', '--questions', '3']);
  });
  after(() => removeFolder(folder));

  it('has a sheet for each student whose code runs, and a reason for the others', () => {
    expect(said).to.match(/ben-untouched: 0 questions, since append\(\) is not written yet/);
    expect(fs.readdirSync(path.join(folder, 'one/pages'))).to.deep.equal(ASKED.map(name =>
      `${name}.html`));
    const asked = ASKED.flatMap(name => questionsOn(`one/pages/${name}.html`));
    expect(asked).to.have.lengthOf(3 * ASKED.length);
    expect(new Set(asked).size, 'questions that no other sheet has').to.equal(asked.length);
  });

  it('is the same with the same secret, and another with another', () => {
    makeSameExam();
    expect(read('two/sheets.html')).to.equal(read('one/sheets.html'));
    makeOddExam();
    expect(questionsOn('three/pages/gita-log-only.html')).to.have.lengthOf(3)
      .and.to.not.deep.equal(questionsOn('one/pages/gita-log-only.html'));
  });

  it('keeps its key when somebody makes another exam there', () => {
    const key = read('one/key.csv');
    const {status, stderr} = spawnSync(process.execPath,
      [flotilla, 'quiz', '--exam', 'class', '--out', 'one'], {encoding: 'utf8', cwd: folder});
    expect(status).to.equal(2);
    expect(stderr).to.match(/^flotilla: one has an exam, whose key would be lost: .*--secret.*\n$/);
    expect(read('one/key.csv')).to.equal(key);
  });

  it('gives nobody 0 points whose row is as it was', () => {
    expect(run('--answers', 'one/answers.csv', '--out', 'one'))
      .to.match(/^ada-complete: no answers yet$/m);
    expect(read('one/points.csv')).to.equal('submission,right,questions,counted\n');
  });

  it('counts answers that a spreadsheet has saved in its own way', () => {
    const [ada = [], gita = []] = read('one/key.csv').trim().split('\n').slice(1)
      .map(line => line.split(',').slice(0, -1));
    const wrong = [...gita.slice(0, -1), gita.at(-1) === 'a' ? 'b' : 'a'];
    fs.writeFileSync(path.join(folder, 'answers.csv'),
      `\uFEFFsubmission;exam;1;2;3;\r\n${ada.join(';').toUpperCase()
        .replace('ADA-COMPLETE', 'ada-complete')};\r\n${wrong.join(' ; ')};\r\n`);
    expect(run('--answers', 'answers.csv', '--out', 'one')).to.match(/ada-complete: 3 of 3/);
    expect(read('one/points.csv')).to.equal(
      `submission,right,questions,counted\nada-complete,3,3,3 of 3\n${gita[0]},2,3,2 of 3\n`);
  });

  it('says in one line what is wrong with a list of answers', () => {
    const refusal = (text: string): readonly [number | null, string] => {
      fs.writeFileSync(path.join(folder, 'bad.csv'), text);
      const {status, stderr} = spawnSync(process.execPath,
        [flotilla, 'quiz', '--answers', 'bad.csv', '--out', 'one'],
        {encoding: 'utf8', cwd: folder});
      return [status, stderr];
    };
    expect(refusal('submission,1\nzoe,a\n')).to.deep.equal(
      [2, 'flotilla: bad.csv:2: no sheet was made for "zoe"\n']);
    expect(refusal('name,1\nada-complete,a\n')).to.deep.equal(
      [2, 'flotilla: bad.csv: no column is called "submission"\n']);
  });

  it('asks about code that gets stuck at times, and says why not about others', () => {
    expect(makeOddExam()).to.match(/^loops: 3 questions$/m)
      .and.match(/^nested: 0 questions, since the compiler gives up on its code$/m);
  });

  it('has a name that is on each sheet and in each list', () => {
    makeSameExam();
    makeOddExam();
    const [, first = ''] = read('one/answers.csv').split('\n');
    const [, exam = ''] = first.split(',');
    expect(exam).to.match(/^[B-Z]{6}$/);
    expect(read('one/sheets.html').match(new RegExp(`Exam ${exam}`, 'g')))
      .to.have.lengthOf(ASKED.length);
    expect(read('two/answers.csv')).to.equal(read('one/answers.csv'));
    expect(read('three/answers.csv')).to.not.include(exam);
  });

  it('takes a late student, and refuses to change a sheet', () => {
    const [key, page] = [read('one/key.csv'), read('one/pages/ada-complete.html')];
    fs.cpSync(path.join(root, 'reference'), path.join(class_, 'abe'), {recursive: true});
    expect(run('--exam', 'class', '--out', 'one', '--secret', 'ours'))
      .to.match(/^abe: 3 questions$/m).and.match(/: --secret ours --questions 3\n$/);
    expect(read('one/key.csv').split(/^abe,/m)[0]).to.equal(key);
    expect(read('one/pages/ada-complete.html')).to.equal(page);

    fs.appendFileSync(path.join(class_, 'abe/log.ts'), 'export const more = 1;\n');
    expect(() => run('--exam', 'class', '--out', 'one', '--secret', 'ours'))
      .to.throw(/would lose the sheet of abe, because that submission has other code/)
      .with.property('status', 2);
  });

  it('is not made if nobody gets a question', () => {
    fs.cpSync(path.join(class_, 'ben-untouched'), path.join(folder, 'idle/ben'), {recursive: true});
    expect(() => run('--exam', 'idle', '--out', 'none')).to.throw(/so no exam was made/)
      .with.property('status', 2);
    expect(fs.existsSync(path.join(folder, 'none'))).to.equal(false);
  });
});
