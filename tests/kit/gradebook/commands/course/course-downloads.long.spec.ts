/** A course reads downloads as they come: by a pattern, zipped, of one student, or of groups. */
import {expect} from 'chai';
import {strToU8, unzipSync, zipSync} from 'fflate';
import fs from 'node:fs';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {handedInOn, printedBy, TrialCourse} from '../../trials/trial-course';
import {ALL_REPORTS} from '../../trials/trial-shortcuts';

describe('a download in a course', () => {
  let trial: TrialCourse;
  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => trial.remove());

  function writeZip(name: string, files: Record<string, string>, mtime = '2020-11-01T12:00'): void {
    trial.write(name, zipSync(Object.fromEntries(
      Object.entries(files).map(([file, text]) => [file, strToU8(text)])), {mtime}));
  }
  const namesIn = (zip: string): readonly string[] =>
    Object.keys(unzipSync(fs.readFileSync(trial.at(zip))));

  it('is read by the course\'s pattern, also in a zipped folder and by forget', async () => {
    trial.edit({fileNames: '{email}_{version}_{file}'});
    writeZip('course/lab1.zip', {
      'export/ada@school.example_1_log.ts': '// 3', 'export/ada@school.example_2_log.ts': '// 8',
      'export/ben@school.example_1_log.ts': '// 6',
    });
    await trial.grade(1, 'course/lab1.zip');
    trial.write('lab2/s102--log.ts', '// 7');
    await trial.grade(2, 'lab2', {fileNames: '{id}--{file}'});
    trial.handIn('late/s103', 5);
    await trial.grade(1, 'late');
    expect(trial.gradebook())
      .to.include({s100: '8,,,8', s101: '6,,,6', s102: ',7,,7', s103: '5,,,5'});
    await printedBy(() => forgetInCourse(trial.open(), 'ada'));
    expect(namesIn('course/lab1.zip')).to.deep.equal(['export/ben@school.example_1_log.ts']);
  });

  it('has its times read by the course\'s clock', async () => {
    writeZip('lab1.zip', {'s100/log.ts': '// 8', 's101/log.ts': '// 6'}, '2020-11-10T11:30');
    await trial.grade(1, 'lab1.zip');
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
  });

  it('may be one student\'s zip, if a name says whose it is', async () => {
    const names = ['mail/hand-in (1).zip', 's101/hand-in.zip', 'ashcleo_4102_9001_hand-in.zip'];
    for (const name of names) writeZip(name, {'skeleton/log.ts': '// 8'});
    expect(await trial.grade(1, names[0]!).catch(({message}: Error) => message))
      .to.include('does not say whose').and.include('s17.zip');
    await trial.grade(1, 's101');
    await trial.grade(1, names[2]!);
    expect(trial.gradebook()).to.include({s100: ',,,', s101: '8,,,8', s102: '8,,,8'});
  });

  const listSenders = (): readonly string[] => currentGrades(trial.open()).grades
    .filter(({labs}) => labs.length > 0)
    .map(({student, submission, total}) => `${student?.id ?? submission} ${total}`);
  const WORK = {'my work/skeleton/log.ts': '// 8'};

  const LONE_ZIPS: Record<string, readonly [download: string, zip: string, files?: object]> = {
    'a zip of her whole folder': ['s102.zip', 's102.zip'],
    'a zip under her e-mail': ['cleo@school.example.zip', 'cleo@school.example.zip'],
    'a zip from a Mac': ['s102.zip', 's102.zip', {'__MACOSX/my work/._skeleton': '', 'a.txt': ''}],
    'a zip with a second folder': ['s102.zip', 's102.zip', {'drawings/raft.txt': ''}],
    'a folder with a zip of any name': ['s102', 's102/final version.zip'],
    'a folder in a folder of latecomers': ['late', 'late/s102/work.zip'],
    'a zip from Canvas': ['ashcleo_4102_9001_work.zip', 'ashcleo_4102_9001_work.zip'],
    'a folder from Moodle':
      ['Cleo Ash_503_assignsubmission_file', 'Cleo Ash_503_assignsubmission_file/work.zip'],
  };
  for (const [title, [download, zip, files]] of Object.entries(LONE_ZIPS)) {
    it(`counts for the student whom its name gives, if it is ${title}`, async () => {
      writeZip(zip, {...WORK, ...files});
      await trial.grade(1, download);
      expect(listSenders()).to.deep.equal(['s102 8']);
    });
  }

  it('may be a lone file of another kind, if a name says whose it is', async () => {
    for (const name of ['ashcleo_4102_9001_log.ts', 's101.pdf', 'notes.pdf']) {
      fs.utimesSync(trial.write(name, '// 8'), 0, new Date(handedInOn(0)));
    }
    await trial.grade(1, 'ashcleo_4102_9001_log.ts');
    expect(await trial.grade(1, 's101.pdf')).to.include('1 graded, 1 refused');
    expect(await trial.grade(1, 'notes.pdf').catch(String)).to.include('named after no student');
    expect(listSenders()).to.deep.equal(['s102 8']);
  });

  it('is a class if it holds several students, whatever it is called', async () => {
    writeZip('s100.zip', {'all/s101/log.ts': '// 8', 'all/s102/log.ts': '// 6'});
    await trial.grade(1, 's100.zip');
    expect(listSenders()).to.deep.equal(['s101 8', 's102 6']);
  });

  it('is refused if it has one student\'s name, and her folder another\'s', async () => {
    writeZip('s100.zip', {'s101/skeleton/log.ts': '// 8'});
    expect(await trial.grade(1, 's100.zip').catch(String)).to.include('"s101" in it after another');
  });

  it('has no sender in the folders that systems and tools leave', async () => {
    for (const folder of ['__MACOSX/s100', '$RECYCLE.BIN', '@eaDir', 'node_modules', 's100']) {
      trial.handIn(`lab1/${folder}`, 8);
    }
    trial.handIn('lab1/s101', 6);
    await trial.grade(1, 'lab1');
    expect(listSenders()).to.deep.equal(['s100 8', 's101 6']);
  });

  it('gives no lab to a group\'s members of another lab', async () => {
    for (const folder of ['lab1/team', 'lab2/team', 'lab1/07', 'lab2/07']) trial.handIn(folder, 8);
    const roster = trial.write('roster.csv', 'file,id\nteam,s100\nteam,s101\n07,s102\n');
    await trial.grade(1, 'lab1', {roster});
    expect(await trial.grade(2, 'lab2')).to.include('not in students.csv: team. Add')
      .and.match(/as under these names in another lab .*: 07\n/);
    expect(trial.gradebook()).to.include({s100: '8,,,8', s101: '8,,,8', s102: '8,8,,16'});
    await trial.grade(2, 'lab2', {roster});
    expect(trial.gradebook()).to.include({s100: '8,8,,16', s101: '8,8,,16'});
  });

  for (const list of ['moodle', 'roster'] as const) {
    it(`keeps lab 1 with a Moodle group's members of then, by a ${list} list`, async () => {
      const group = 'Otters_32_assignsubmission_file';
      const listing = (...names: readonly string[]): object => ({
        [list]: trial.write('list.csv', [
          'Identifier,Group,Grade,file,Email address',
          ...names.map((name, n) => `Participant ${n},Otters,,${group},${name}@school.example`),
        ].join('\n').replaceAll(',Group,', list === 'roster' ? ',Team,' : ',Group,')),
      });
      trial.handIn(`lab1/${group}`, 8);
      trial.handIn(`lab2/${group}`, 6);
      await trial.grade(1, 'lab1', listing('ada', 'ben'));
      for (const partner of ['cleo', 'dan', 'cleo']) {
        await trial.grade(2, 'lab2', listing('ada', partner));
      }
      await trial.confirmMissing();
      expect(trial.gradebook())
        .to.include({s100: '8,6,,14', s101: '8,0,,8', s102: '0,6,,6', s103: '0,0,,0'});
      const printed = await printedBy(() => reportCourse(trial.open()));
      expect(printed.includes('course report 2 --moodle fresh.csv')).to.equal(list === 'moodle');
    });
  }

  it('keeps a group\'s and a namesake\'s files when a student is forgotten', async () => {
    trial.reports = ALL_REPORTS;
    const others = ['s100+s101/log.ts', 'Ada Byron_502_assignsubmission_file/log.ts'];
    writeZip('course/lab1.zip', Object.fromEntries(
      ['ada/log.ts', ...others].map(name => [name, '// 8'])));
    await trial.grade(1, 'course/lab1.zip');
    expect(await printedBy(() => forgetInCourse(trial.open(), 's100')))
      .to.match(/by hand:\n {2}lab1\.zip\n/);
    expect(namesIn('course/lab1.zip')).to.deep.equal(others);
  });
});
