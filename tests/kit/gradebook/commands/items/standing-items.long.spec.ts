/** A command's findings stay in `course status` and on the class page until their cause changes. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportedCourse} from '../../../../../harness/gradebook/commands/course/course-reports';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {runGit} from '../../../../../harness/handout/copy-git';
import type {Item} from '../../../../../harness/gradebook/reports/items/item';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {copyFolder} from '../../../../../harness/system/copy-folder';
import {textOf} from '../../reports/html/made-pages';
import {fullStatus, fullStatusLines} from '../../trials/status-text';
import {printedBy, TrialCourse} from '../../trials/trial-course';

describe('an item of a course', () => {
  let trial: TrialCourse;
  beforeEach(() => { trial = new TrialCourse(); });
  afterEach(() => trial.remove());

  /** Any command that writes the reports once more would do. */
  const anotherCommand = (): Promise<string> => printedBy(() =>
    adjustPoints(trial.open(), {student: 'eve', part: '1', points: '+0.5', reason: 'why'}));
  const exists = (file: string): boolean => fs.existsSync(path.join(trial.folder, file));

  function find(kind: string): Item | undefined {
    const items = reportedCourse(trial.open()).findItems(currentGrades(trial.open()));
    return items.find(item => item.kind === kind);
  }

  function listPairs() {
    return find('similar')!.about.map(({submission, other}) => [submission!, other!]);
  }

  async function expectStanding(kind: string, words: string): Promise<Item> {
    trial.reports = ['html'];
    await anotherCommand();
    expect(fullStatusLines(trial.open()).filter(line => line.startsWith(`[${kind}]`)).join())
      .to.include(words);
    // The page shows a student by her name alone.
    expect(textOf(trial.read('results/report/index.html')))
      .to.include(words.replace(/ \([st]\d+\)/g, ''));
    const item = find(kind);
    expect(item, kind).to.not.equal(undefined);
    return item!;
  }

  function handInAll(folder: string): void {
    for (const id of ['s100', 's101', 's102']) trial.handIn(`${folder}/${id}`, 8, {version: id});
  }

  describe('of similar code', () => {
    const PAIR = 'similar';
    const BOTH = 'Ada Lovelace (s100) and Ben Moog (s101)';
    const code = readKitFile('harness/world/text-layout.ts');
    const submit = (folder: string, remark: string): string => trial.write(`${folder}/log.ts`,
      `// 8 ${remark}\n${code.replace('export function', `/* <b>${remark}</b> */ $&`)}`);

    beforeEach(async () => {
      trial.edit({late: {}});
      submit('lab1/s100', 'Ada Lovelace');
      submit('lab1/s101', 'Ben Moog');
      trial.handIn('lab1/s102', 5);
      await trial.grade(1, 'lab1', {similarity: true});
    });

    it('stays with its list and its page, on which code is text', async () => {
      expect(await expectStanding(PAIR, BOTH)).to.deep.include(
        {labs: [1], page: 'similarity.html'});
      expect(trial.read('results/similarity.csv')).to.include('1,submission,s100,s101');
      expect(trial.read('results/report/similarity.html'))
        .to.include('&lt;b&gt;Ben Moog').and.not.include('<b>Ben Moog');
      await trial.grade(1, 'lab1', {similarity: true});
      const files = fs.readdirSync(trial.at('course/results/findings'));
      expect(files.filter(file => file.startsWith('pair-'))).to.have.length(1);
    });

    it('goes with a withdrawal or a new submission, and comes back with an undo', async () => {
      // Without other pages, the whole folder would be removed.
      trial.reports = ['html'];
      await printedBy(() => withdrawHandIn(trial.open(), {student: 'ben', lab: '1'}));
      expect(find(PAIR)).to.equal(undefined);
      expect(exists('results/report/similarity.html')).to.equal(false);
      await printedBy(() => undoInCourse(trial.open()));
      expect(find(PAIR)).to.not.equal(undefined);
      trial.write('again/s101/log.ts', '// 9');
      await trial.grade(1, 'again/s101');
      expect(find(PAIR)).to.equal(undefined);
    });

    it('stays confirmed in the next comparison, until its files or students change', async () => {
      const {text} = await expectStanding(PAIR, BOTH);
      const [, pairCode = ''] = /\[(\w{6})]/.exec(text)!;
      expect(trial.read('results/report/similarity.html')).to.include(`course confirm ${pairCode}`);
      await printedBy(() => confirmItems(trial.open(), [pairCode]));
      await trial.grade(1, 'lab1', {similarity: true});
      expect(find(PAIR)).to.equal(undefined);
      submit('lab1/s102', 'Ada Lovelace');
      await trial.grade(1, 'lab1', {similarity: true});
      expect(listPairs().length === 2 && listPairs().every(pair => pair.includes('s102')))
        .to.equal(true);
      submit('lab1/s101', 'Ben Moog again');
      await trial.grade(1, 'lab1', {similarity: true});
      expect(listPairs()).to.have.lengthOf(3);
    });

    it('lists identical submissions as every pair of them', async () => {
      submit('lab1/s102', 'Ada Lovelace');
      await trial.grade(1, 'lab1', {similarity: true});
      expect(listPairs().map(pair => pair.toSorted().join()))
        .to.have.members(['s100,s101', 's100,s102', 's101,s102']);
    });

    it('reaches a clone through git, and a copy through a merge', async () => {
      const original = trial.folder;
      runGit(original, ['init', '--quiet']);
      runGit(original, ['add', '--all']);
      runGit(original, ['commit', '--quiet', '--message=Lab 1']);
      trial.folder = trial.at('clone');
      runGit(trial.root, ['clone', '--quiet', original, trial.folder]);
      await expectStanding(PAIR, BOTH);
      trial.folder = trial.at('copy');
      copyFolder(original, trial.folder, file => !/^(?:results|\.git)$/.test(path.basename(file)));
      await printedBy(() => mergeIntoCourse(trial.open(), [original]));
      await expectStanding(PAIR, BOTH);
    });

    it('is removed with a forgotten student, and no merge brings it back', async () => {
      copyFolder(trial.folder, trial.at('copy'));
      expect(await printedBy(() => forgetInCourse(trial.open(), 'ben'))).to.not.include('findings');
      await printedBy(() => mergeIntoCourse(trial.open(), [trial.at('copy')]));
      expect(fs.readdirSync(trial.at('course/results/findings')).join()).to.not.include('pair');
      expect(exists('results/similarity.csv')).to.equal(false);
    });

    it('names a damaged file of findings, and shows nothing of it', () => {
      const [file] = fs.readdirSync(trial.at('course/results/findings')).sort().reverse();
      const name = `results/findings/${file}`;
      trial.write(`course/${name}`, trial.read(name).replace('"regions"', '"other"'));
      expect(find('housekeeping')?.text).to.include(file);
      expect(find(PAIR)).to.equal(undefined);
    });
  });

  it('does not ask again about a doubt that --anyway has overruled', async () => {
    handInAll('lab1');
    await trial.grade(1, 'lab1');
    expect(await trial.grade(2, 'lab1')).to.include('Warning: This download was already graded');
    expect(find('download')).to.equal(undefined);
  });

  it('keeps a warning until a download of the class replaces its own', async () => {
    handInAll('lab1');
    trial.write('lab1/stray.ts', '');
    await trial.grade(1, 'lab1');
    trial.handIn('s103', 4);
    await trial.grade(1, 's103');
    expect(find('download')).to.deep.include({labs: [1]});
    handInAll('newer');
    trial.handIn('newer/s100', 9);
    await trial.grade(1, 'newer');
    expect(find('download')).to.equal(undefined);
    await printedBy(() => undoInCourse(trial.open()));
    expect(find('download')).to.not.equal(undefined);
  });

  it('keeps a file that belongs to nobody, but not a forgotten name', async () => {
    const WARNING = 'download';
    handInAll('lab1');
    trial.write('lab1/notes.pdf', '');
    trial.write('lab1/s103 log.ts', '// 8');
    await trial.grade(1, 'lab1');
    await expectStanding(WARNING, 'nothing says whose they are: s103 log.ts');
    await printedBy(() => forgetInCourse(trial.open(), 's103'));
    expect(find(WARNING)).to.equal(undefined);
    await trial.grade(1, 'lab1');
    expect(find(WARNING)).to.equal(undefined);
  });

  it('keeps a student whom the newest download lacks', async () => {
    const LACKING = 'left-behind';
    handInAll('lab1');
    await trial.grade(1, 'lab1');
    for (const id of ['s100', 's101']) trial.handIn(`newer/${id}`, 9, {version: id});
    await trial.grade(1, 'newer');
    const {about} = await expectStanding(LACKING, 'Not in newer');
    expect(about.map(({submission}) => submission)).to.deep.equal(['s102']);
  });

  it('keeps a match by name alone, until a roster confirms it', async () => {
    const MATCH = 'guessed-owner';
    trial.handIn('lab1/Ada Lovelace', 8);
    trial.handIn('lab1/s101', 7);
    expect(await trial.grade(1, 'lab1')).to.include('Matched by name alone');
    await expectStanding(MATCH, 'handed in as "Ada Lovelace"');
    const roster = trial.write('roster.csv', 'file,id\nAda Lovelace,s100\n');
    await trial.grade(1, 'lab1', {roster});
    expect(find(MATCH)).to.equal(undefined);
  });

  it('keeps a newer submission that does not count', async () => {
    trial.handIn('first/s100', 8);
    trial.handIn('late/s100', 9, {day: 3, version: 'late'});
    await trial.grade(1, 'first/s100');
    expect(await trial.grade(1, 'late/s100')).to.include('Another submission counts');
    const {codedItems} = await expectStanding('other-attempt', 'the newest would earn 9 in lab 1');
    expect(codedItems).to.have.lengthOf(1);
  });

  it('keeps a lookalike that was added to files which are graded already', async () => {
    trial.handIn('lab1/s100', 8);
    await trial.grade(1, 'lab1');
    trial.write('lab1/s100/log.txt', readKitFile('reference/log.ts'));
    expect(await trial.grade(1, 'lab1')).to.include('may be in log.txt');
    await expectStanding('download', 'may be in log.txt');
    fs.rmSync(trial.at('lab1/s100/log.txt'));
    await trial.grade(1, 'lab1');
    expect(find('download')).to.equal(undefined);
  });

  it('keeps the warnings of the gradebook, until the export changes', async () => {
    const exported = trial.read('students.csv');
    const odd = exported.replace(/ada@school.example,Raft,/, '$&3')
      .replace(',10,10,10', ',9,10,10');
    trial.write('course/export.csv', odd);
    trial.write('course/students.csv', `${exported}Tia Nine,4109,t9,tia@school.example,Raft,,,,`);
    trial.edit({gradebook: {file: 'export.csv', columns: {1: 'Lab 1 (91)'}}});
    handInAll('lab1');
    trial.handIn('lab1/t9', 4);
    await trial.grade(1, 'lab1');
    expect(await expectStanding('foreign-mark', '3 -> 8 in lab 1'))
      .to.deep.include({labs: [1]}).and.nested.include({'about[0].submission': 's100'});
    await expectStanding('no-row', 'Tia Nine (t9)');
    await expectStanding('other-scale', 'is out of 9 in Canvas');
    trial.write('course/export.csv', exported);
    expect([find('foreign-mark'), find('other-scale')]).to.deep.equal([undefined, undefined]);
  });

  it('names a mark for which Moodle would refuse the whole file', async () => {
    trial.write('course/students.csv', 'id,name\ns100,Ada Lovelace\ns104,Eve Stone\n');
    trial.edit({platform: 'moodle', gradebook: undefined});
    trial.handIn('lab1/s100', 10);
    expect(await trial.gradeWithZeros(1, 'lab1')).to.match(/Upload \S+moodle\.csv/);
    const bonus = {student: 'ada', part: '1', points: '+1', reason: 'a bonus'};
    expect(await printedBy(() => adjustPoints(trial.open(), bonus)))
      .to.include('refuses the whole file').and.not.include('Upload');
    await expectStanding('above-maximum', '11 of 10 in lab 1');
    expect(find('above-maximum')).to.deep.include({labs: [1]})
      .and.nested.include({'about.length': 1});

    const {code} = find('above-maximum')!;
    expect(fullStatus(trial.open())).to.include(`course confirm ${code}`);
    await printedBy(() => confirmItems(trial.open(), [code!]));
    expect(find('above-maximum')).to.equal(undefined);
    await printedBy(() => adjustPoints(trial.open(), {...bonus, reason: 'another bonus'}));
    await expectStanding('above-maximum', '12 of 10');
  });

  it('keeps the students whom feedback.zip does not reach', async () => {
    trial.write('lab1/lovelaceada_4100_1_log.ts', '// 8');
    trial.write('lab1/moogben_4101_2_log.ts', '// 7');
    await trial.grade(1, 'lab1');
    await trial.grade(1, path.relative(trial.root, trial.handIn('s102', 5)));
    expect(await expectStanding('no-page', 'feedback/s102.html')).to.deep.include({labs: [1]});
  });
});
