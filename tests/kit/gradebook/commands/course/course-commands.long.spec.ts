/** The commands of a course, one case at a time. any-course.long.spec.ts draws whole terms. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {openCourse} from '../../../../../harness/gradebook/course-folder/course';
import {writeExam} from '../../../../../harness/gradebook/exams/exam';
import {readKeptExam} from '../../../../../harness/gradebook/exams/kept-exam';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {
  askAboutCourse, makeCourse,
} from '../../../../../harness/gradebook/commands/course/course-new';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {dueDatesIn} from '../../../../../harness/grade/model/policy';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {fullStatus, fullStatusLines} from '../../trials/status-text';
import {NAMES, printedBy, SAYING_YES, TrialCourse} from '../../trials/trial-course';
import {ALL_REPORTS} from '../../trials/trial-shortcuts';

describe('a course', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({columns: {design: {points: 5, title: 'Design document'}}});
    trial.handIn('lab1/s100', 8);
    trial.handIn('lab1/ben@school.example', 6, {day: 2});
    trial.handIn('lab1/s102+s103', 7);
  });
  afterEach(() => trial.remove());

  const adjust = (student: string, part: string, points?: string, reason = ''): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason}));
  const undo = (number?: number): Promise<string> =>
    printedBy(() => undoInCourse(trial.open(), number));
  const refusal = (command: Promise<string>): Promise<string> =>
    command.then(() => 'not refused', (error: Error) => `${error.name}: ${error.message}`);
  const zipOf = (files: Readonly<Record<string, string>>): Uint8Array => zipSync(Object.fromEntries(
    Object.entries(files).map(([name, text]) => [name, strToU8(text)])), {mtime: '2020-11-01'});

  it('finds students by id, e-mail and group, and ends with one line', async () => {
    expect((await trial.grade(1, 'lab1', SAYING_YES)).trim().split('\n').at(-1))
      .to.match(/^Lab 1: 4 graded, 1 handed in nothing\. Nobody else's points moved\. Upload /)
      .and.match(/canvas\.csv$/);
    expect(trial.gradebook()).to.deep.equal(
      {s100: '8,,,8', s101: '4,,,4', s102: '7,,,7', s103: '7,,,7', s104: '0,,,0'});
  });

  it('grades a zip, lists matches by name, and unpacks nothing outside', async () => {
    trial.write('lab2.zip', zipOf({
      'export/Eve Stone_501_assignsubmission_file/log.ts': '// 9',
      'export/Nina New_502_assignsubmission_file/log.ts': '// 5', '../escaped.ts': '',
    }));
    expect(await trial.grade(2, 'lab2.zip')).to.include('unusable names: ../escaped.ts')
      .and.match(/name alone.*\n {2}Eve Stone_501_assignsubmission_file: Eve Stone \(s104\)/)
      .and.include('not in students.csv: Nina New');
    expect(trial.gradebook()['s104']).to.equal(',9,,9');
    trial.write('broken.zip', 'no zip');
    expect(await refusal(trial.grade(2, 'broken.zip'))).to.match(/^WrongUse: cannot unpack/);
  });

  it('stops before it writes if a roster contradicts the class list', async () => {
    trial.reports = ALL_REPORTS;
    const roster = trial.write('roster.csv', 'file,id,email\ns100,s100,ben@school.example\n');
    expect(await refusal(trial.grade(1, 'lab1', {roster})))
      .to.match(/contradicts .* s100 is both Ben Moog \(s101\) and Ada Lovelace \(s100\)/);
    expect(fs.readdirSync(path.join(trial.folder, 'results'))).to.deep.equal([]);
  });

  it('says when adjustments add up to more than a lab is worth', async () => {
    await trial.grade(1, 'lab1');
    expect(await adjust('cleo', '1', '+2', 'oral check')).to.not.include('With adjustments');
    const note = /With adjustments, .* has 11 of 10 points in lab 1/;
    expect(await adjust('cleo', '1', '+2', 'oral check')).to.match(note);
    expect(fullStatus(trial.open()))
      .to.match(/above-maximum.*\(s102\): 11 of 10 points in lab 1.*twice; see course history/);
  });

  it('shows the reason for points by hand to that student alone', async () => {
    trial.reports = ['html'];
    await trial.grade(1, 'lab1', SAYING_YES);
    await adjust('cleo', '1', '+2', 'oral <check>');
    await adjust('cleo', 'design', '3');
    const list = trial.write('design.csv', 'id;points;reason\ns102;4,5;clear\ns104;2;\n');
    await adjust(list, 'design');
    expect(await refusal(adjust(trial.write('twice.csv', 'id,points\ns102,1\ns102,2'), 'design')))
      .to.include('has two lines for Cleo Ash');
    expect(trial.gradebook()).to.include({s102: '9,,,13.5', s103: '7,,,7', s104: '0,,,2'});
    const pages = fs.readdirSync(path.join(trial.folder, 'results/feedback'))
      .map(name => trial.read(`results/feedback/${name}`)).filter(page => page.includes('oral'));
    expect(pages).to.have.length(1);
    expect(pages[0]).to.match(/\+2 from your instructor\.<\/b> <span\s*>oral &lt;check&gt;/)
      .and.include('Design document').and.include('Cleo Ash');
  });

  it('names, once, the lines and columns of a list whose text it does not record', async () => {
    await trial.grade(1, 'lab1');
    const list = trial.write('list.csv', [
      'id,name,points,reason,feedback,,spare', 's100,Ada Lovelace,,Suspected copy,,',
      's101,Ben Moog,1,Oral check,Fluent,', 's102,Cleo Ash,,,,', 's103,,1,Good,, but long',
      's104,,,Absent,,',
    ].join('\n'));
    const notes = (await adjust(list, '1')).split('\n').filter(line => line.includes('list.csv'));
    expect(notes).to.have.length(1);
    expect(notes[0]).to.include('lines 2, 6 (no points); the column "feedback" (')
      .and.include('line 5 (a cell without a title').and.not.include('spare');
    expect(trial.gradebook()).to.include({s100: '8,,,8', s101: '5,,,5'});
    expect(await adjust(trial.write('whole.csv', 'name,email,points,comment\n' +
      'Ben Moog,ben@school.example,3,Clear\nCleo Ash,,,'), 'design')).to.not.include('whole.csv');
    expect(await refusal(adjust(trial.write('texts.csv', 'id,points,reason\ns100,,Tidy'), '1')))
      .to.match(/^WrongUse: .*line 2 \(no points\).* give it 0 points/);
  });

  it('takes a list\'s reasons before its comments, and names the unread column', async () => {
    const list = trial.write('both.csv', 'id,points,comment,reason\ns100,1,Copied?,Oral check');
    expect(await adjust(list, '1')).to.include('the column "comment" (')
      .and.include('Oral check').and.not.include('Copied?');
    expect(await adjust(list, 'design')).to.include('"comment"');
  });

  for (const [words, said] of [
    [['zed', '1', '+1', 'why'], 'no student is called "zed"'],
    [['ada', '1', '2', 'why'], 'written as +2'], [['ada', '1', '+2'], 'give a reason'],
    [['ada', '1', '+20', 'why'], 'more than the 10'], [['ada', 'essay', '2'], 'nor a column'],
  ] as const) {
    it(`refuses adjust ${words.join(' ')}`, async () => {
      expect(await refusal(adjust(words[0], words[1], words[2], words[3])))
        .to.match(/^WrongUse/).and.include(said);
    });
  }

  it('extends by hours or to a date, and uses a hold from the edited file', async () => {
    await trial.grade(1, 'lab1', SAYING_YES);
    for (const [time, cells] of [['23h', '5,,,5'], ['2020-11-12', '6,,,6'], ['0d', '4,,,4']]) {
      await printedBy(() => extendDueDate(trial.open(), {student: 'ben', lab: '1', time: time!}));
      expect(trial.gradebook()['s101'], time).to.equal(cells);
    }
    trial.edit({students: {s101: {held: 'ask him'}}});
    expect(fullStatus(trial.open())).to.include('older than your edits')
      .and.match(/^1 log +10 +- +10 Nov 2020, 12:00 \+01:00 +4 +1 +1$/m);
    expect(await adjust('ada', '1', '+1', 'why')).to.include('Held back now: Ben Moog');
    expect(trial.gradebook()['s101']).to.equal(',,,');
  });

  it('drops a student whose line is deleted, and gives the points back with it', async () => {
    await trial.grade(1, 'lab1');
    const list = trial.read('students.csv');
    trial.write('course/students.csv', list.replace(/Ada.*\r\n/, ''));
    expect(await printedBy(() => reportCourse(trial.open())))
      .to.include('No longer in the class: Ada').and.include('lab 1: 8 -> none');
    trial.write('course/students.csv', list.replace('s100', 's999'));
    await printedBy(() => reportCourse(trial.open()));
    expect(trial.gradebook()['s999'], 'also under a corrected id').to.equal('8,,,8');
  });

  it('undoes an act by its number, but no grading that a later one builds on', async () => {
    await trial.grade(1, 'lab1');
    await trial.grade(1, 'lab1');
    await adjust('ada', '1', '+1', 'why');
    trial.handIn('lab1/s104', 9);
    await trial.grade(1, 'lab1');
    expect(historyIn(journalFile(trial.open().resultsFolder)).map(({act}) => act.type))
      .to.deep.equal(['grade', 'edit', 'grade']);
    expect(await refusal(undo(1))).to.include('undo change 3 first');
    await undo(2);
    expect(trial.gradebook()).to.include({s100: '8,,,8', s104: '9,,,9'});
    await undo(4);
    expect(trial.gradebook()['s100']).to.equal('9,,,9');
  });

  it('lets no copy bring back an undone act, and merges nothing of too few shards', async () => {
    await trial.grade(1, 'lab1');
    await adjust('ada', '1', '+1', 'why');
    fs.cpSync(trial.folder, trial.at('copy'), {recursive: true});
    await undo();
    await printedBy(() => mergeIntoCourse(trial.open(), [trial.at('copy')]));
    await trial.grade(2, 'lab1', {shard: '1/2'});
    expect(await printedBy(() => expect(mergeIntoCourse(trial.open(), [])).to.equal(1)))
      .to.include('Missing shards: 2 of 2');
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
  });

  it('forgets a student in lists, settings and downloads, and names what is left', async () => {
    trial.reports = ALL_REPORTS;
    trial.edit({students: {'cleo@school.example': {labs: {1: {extraDays: 1}}}}});
    trial.handIn('course/lab2/s102', 5);
    trial.handIn('course/lab2/s100', 5);
    trial.write('course/lab2.zip', zipOf({'s102/log.ts': '// 5', 's100/log.ts': '// 5'}));
    trial.write('course/notes.txt', 'Talk to Cleo Ash.');
    await trial.grade(1, 'lab1');
    await trial.grade(2, 'course/lab2');
    await adjust('dan', '1', '-1', 'copied from Cleo Ash');
    const {s102: _cleo, ...others} = trial.gradebook();
    const printed = await printedBy(async () =>
      expect(await forgetInCourse(trial.open(), 'cleo')).to.equal(1));
    expect(printed).to.match(/hand:\n {2}notes.txt\n$/);
    expect(trial.gradebook()).to.deep.equal(others);
    const files = fs.readdirSync(trial.folder, {recursive: true, encoding: 'utf8'})
      .filter(name => fs.statSync(path.join(trial.folder, name)).isFile());
    expect(files.filter(name => /s102|cleo/i.test(name + trial.read(name))))
      .to.deep.equal(['notes.txt']);
    expect(unzipSync(fs.readFileSync(trial.at('course/lab2.zip')))).to.have.keys('s100/log.ts');
    expect(await refusal(undo())).to.include('forget cannot be undone');
  });

  it('forgets a student\'s exam sheet, and keeps the others\' answers', async () => {
    trial.reports = ALL_REPORTS;
    await trial.grade(1, 'lab1');
    const questions = [{
      lab: 1, asks: 'Which?', choices: ['this', 'that'].map(text => ({text, because: ''})),
      right: 0, happens: [], decidedIn: ['append'], picture: [],
    }];
    const sheets = ['s100', 's101'].map((id, n) => ({
      submission: id, exam: 'KXW', file: id, who: NAMES[n]!, studentId: id, codeDigest: '',
      questions,
    }));
    writeExam(trial.at('course/exam'), {id: 'KXW', secret: 'any', count: 1, sheets});
    trial.write('course/exam/answers.csv', 'submission,exam,1\ns100,KXW,a\ns101,KXW,b\n');
    await printedBy(async () => expect(await forgetInCourse(trial.open(), 'ada')).to.equal(0));
    expect(trial.read('exam/answers.csv')).to.equal('submission,exam,1\ns101,KXW,b\n');
    expect(readKeptExam(trial.at('course/exam'))?.sheets).to.deep.equal(sheets.slice(1));
  });

  it('reads a due date by its own clock, and names an offset of the other season', () => {
    trial.edit({labs: {
      1: {due: '2026-10-16 18:00'}, 2: {due: '2026-11-30'}, 3: {due: '2026-12-07T23:59+02:00'},
    }});
    expect(dueDatesIn(trial.open().policy).slice(0, 2))
      .to.deep.equal(['2026-10-16T18:00:00+02:00', '2026-11-30T23:59:00+01:00']);
    expect(fullStatusLines(trial.open()).filter(line => line.includes('The due date')).join())
      .to.match(/\) The due date 2026-12-07T23:59\+02:00 is 22:59 in Europe\/Berlin[^:]*$/);
    trial.edit({labs: {1: {due: '2026-02-30 12:00'}}});
    expect(() => trial.open()).to.throw('labs.1.due: takes a moment');
  });

  it('says "nobody else" only after a command that named somebody', async () => {
    await trial.grade(1, 'lab1');
    expect(await printedBy(() => reportCourse(trial.open()))).to.include('Nobody\'s points moved.');
    trial.edit({late: {}});
    expect(await printedBy(() => reportCourse(trial.open())))
      .to.include('Changed:\n  Ben Moog').and.include('The points of 1 student moved');
  });

  it('keeps the way to the kit of another machine that shares the folder', () => {
    trial.write('course/.flotilla/kit-paths.txt', '/elsewhere/kit\n');
    trial.open();
    expect(trial.read('.flotilla/kit-paths.txt')).to.match(/^(?:.+\n){2}\/elsewhere\/kit\n$/);
  });

  it('forgets nobody if a partner\'s grade would change', async () => {
    trial.edit({students: {s102: {override: {points: 1, why: 'the group copied'}}}});
    await trial.grade(1, 'lab1');
    const journal = trial.read('results/journal.jsonl');
    expect(await refusal(printedBy(() => forgetInCourse(trial.open(), 's102'))))
      .to.include('would change the grade of Dan Roe');
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
  });

  it('can be moved, and its launcher still finds the kit', async () => {
    await trial.grade(1, 'lab1');
    expect(trial.read('results/journal.jsonl')).to.not.include(path.basename(trial.root));
    fs.mkdirSync(trial.at('deeper'));
    fs.renameSync(trial.folder, trial.folder = trial.at('deeper/moved'));
    const {bin} = JSON.parse(trial.read('package.json')) as {bin: {flotilla: string}};
    const {stdout, stderr} = spawnSync(process.execPath,
      [bin.flotilla, 'course', 'adjust', 'ada', '1', '-0.5', 'no', 'tests'],
      {cwd: trial.folder, encoding: 'utf8'});
    expect(stdout + stderr).to.include('by -0.5: no tests. Nobody else\'s points moved.');
    expect(trial.gradebook()['s100']).to.equal('7.5,,,7.5');
  });

  it('is not made with a class list that is larger than a roster may be', () => {
    const students = trial.write('huge.csv', 'id,name,email\n');
    fs.truncateSync(students, 32 * 1024 * 1024 + 1);
    expect(() => makeCourse(trial.at('new'), {students})).to.throw('at most 32 MB');
    expect(fs.existsSync(trial.at('new'))).to.equal(false);
  });

  it('caps unsafe labs at 70 % when it is new, unless its policy names another cap', async () => {
    const policy = trial.write('uncapped.json', '{"safety": {"labAtMost": 1}}');
    const capOf = (folder: string): unknown =>
      openCourse({course: trial.at(folder)}).policy.safety?.labAtMost;
    expect(await printedBy(() => makeCourse(trial.at('new'), {}))).to.include('at most 70 %');
    expect(await printedBy(() => makeCourse(trial.at('own'), {policy}))).to.not.include('%');
    expect([capOf('new'), capOf('own')]).to.deep.equal([0.7, 1]);
  });

  it('asks again after a wrong answer, and not for what a flag says', async () => {
    const students = trial.write('my class.csv', 'id\ns1\n');
    const dragged = process.platform === 'win32' ? `"${students}"` : students.replace(' ', '\\ ');
    const typed = ['Berlin', 'Europe/Berlin', 'Canvas', dragged];
    const asked: string[] = [];
    const answers = await askAboutCourse({name: 'Raft'}, async question => {
      asked.push(question);
      return typed.shift()!;
    });
    expect(answers)
      .to.deep.equal({name: 'Raft', zone: 'Europe/Berlin', platform: 'canvas', students});
    expect(asked[1]).to.match(/^"Berlin" is not a time zone/);
  });

  it('refuses a wrong flag before it asks anything', async () => {
    const asking = askAboutCourse({zone: 'BST'}, question => expect.fail(question));
    expect(await asking.catch(error => error.message)).to.match(/^"BST" .* Europe\/London$/);
  });
});
