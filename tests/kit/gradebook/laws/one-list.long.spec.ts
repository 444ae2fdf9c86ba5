/** The laws of the list that `course status` prints: it is complete, and it can be settled. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {fullStatus} from '../trials/status-text';
import {handedInOn, idOf, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

describe('the list of a course', () => {
  let trial: TrialCourse;
  const status = (): string => fullStatus(trial.open());
  const confirm = (code: string): Promise<string> =>
    printedBy(() => confirmItems(trial.open(), [code]));
  const adjust = (student: string, part: string, points: string, reason = 'oral') =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason}));

  beforeEach(() => {
    tickOnEachLook();
    trial = new TrialCourse({formats: []});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  /** A code is listed as often as it is offered. */
  function listCodes(): readonly string[] {
    return status().match(/(?<=course confirm )[0-9a-f]{6}\b/g) ?? [];
  }

  function editFile(name: string, edit: (text: string) => string): void {
    fs.writeFileSync(path.join(trial.folder, name), edit(trial.read(name)));
  }

  function takeOffList(id: string): void {
    editFile('students.csv', text => text.replace(new RegExp(`.*,${id},.*\r\n`), ''));
  }

  /** A pair is late by an unknown time, and two other students hand in no code. */
  async function gradeDoubtfulLab(): Promise<void> {
    trial.write('course/first.csv', 'id,team\ns100,otters\ns101,otters\n');
    trial.write('course/later.csv', 'id,team\ns100,foxes\ns101,foxes\n');
    trial.edit({teams: {'1': 'first.csv', '2-3': 'later.csv'}});
    trial.write('canvas/lovelaceada_LATE_4100_77_log.ts', '// 8\n');
    await trial.grade(1, 'canvas');
    trial.write('others/s102.pdf', 'an essay');
    trial.write('others/s103.pdf', 'the code, printed');
    trial.handIn('others/s104', 6);
    await trial.grade(1, 'others', {at: handedInOn(0)});
  }

  async function confirmAll(): Promise<string> {
    let printed = '';
    for (const code of listCodes()) printed = await confirm(code);
    return printed;
  }

  it('loses exactly one item with each confirmation', async () => {
    await gradeDoubtfulLab();
    takeOffList('s104');
    const codes = listCodes();
    expect(status()).to.match(/\(s102\): .* \[\w{6}] - Dan Roe \(s103\): .* \[\w{6}]/)
      .and.include('Canvas marks these');
    for (const [position, code] of codes.entries()) {
      await confirm(code);
      expect(listCodes(), code).to.deep.equal(codes.slice(position + 1));
    }
  });

  it('counts the codes of version 0.9.0, each for its own student', async () => {
    const override = {points: 5, why: 'oral'};
    trial.edit({students: {s102: {override}, s103: {override}}});
    for (const id of ['s102', 's103']) trial.handIn(`lab1/${id}`, 8);
    await trial.grade(1, 'lab1');
    await adjust('s103', '1', '+1');
    await adjust('s102', '1', '+1', 'checked 217b55');
    trial.write('course/results/journal.jsonl',
      trial.read('results/journal.jsonl').replace(/"schema":13(?=.*217b55)/, '"schema":9'));
    expect(status()).to.match(/\[override].*s103/).and.not.match(/\[override].*s102/);
  });

  it('gets no confirmed item back by a step in another lab', async () => {
    await gradeDoubtfulLab();
    await confirmAll();
    for (const name of ['foxes', 's102', 's103']) trial.handIn(`second/${name}`, 9);
    const steps = [
      () => trial.grade(2, 'second', {at: handedInOn(0)}),
      () => adjust('s101', '2', '+1'),
      () => trial.grade(3, 'second', {at: handedInOn(0)}),
    ];
    for (const step of steps) {
      await step();
      // The first line gives the sizes of each lab's teams.
      expect(status().replace(/.*/, '')).not.to.match(/\blab 1\b|Lab 1: not ready|\[not-judged]/);
    }
  });

  it('is empty at the end of a settled term, which ends with "Upload"', async () => {
    await gradeDoubtfulLab();
    takeOffList('s104');
    const printed = await confirmAll();
    expect(printed.trimEnd().split('\n').at(-1)).to.include('Upload ');
    expect(status()).to.match(/Nothing needs a look\.$/);
  });

  it('keeps a student settled when the holder of his confirmation leaves too', async () => {
    for (const student of [0, 1, 2]) trial.handIn(`lab/${idOf(student)}`, 8);
    await trial.grade(1, 'lab');
    takeOffList('s102');
    await confirmAll();
    takeOffList('s100');
    expect(status()).to.match(/Taken off students.csv.*s100/).and.not.include('s102');
  });

  it('asks again if the same file is late in another lab', async () => {
    trial.write('canvas/lovelaceada_LATE_4100_77_log.ts', '// 8\n');
    await trial.grade(1, 'canvas');
    await confirmAll();
    await trial.grade(2, 'canvas');
    expect(status()).to.match(/\[guessed-time].*lab 2/).and.not.match(/\[guessed-time].*lab 1/);
  });

  it('asks again if a student who was said to have left hands in another lab', async () => {
    for (const student of [0, 1]) trial.handIn(`lab/${idOf(student)}`, 8);
    await trial.grade(1, 'lab');
    takeOffList('s101');
    await confirmAll();
    trial.handIn('second/s101', 9);
    await trial.grade(2, 'second');
    expect(status()).to.match(/Taken off students.csv.*s101/);
  });

  it('keeps a doubt about a whole lab settled when another student leaves', async () => {
    trial.handIn('first/s102', 8);
    await trial.grade(1, 'first', {at: handedInOn(0)});
    trial.write('canvas/zed_LATE_4100_77_log.ts', '// 8\n');
    await trial.grade(1, 'canvas');
    expect(status()).to.include('Canvas marks these');
    await confirmAll();
    takeOffList('s102');
    expect(status()).not.to.include('Canvas marks these');
  });

  for (const pointsMost of [3, 5, 8]) {
    it(`has every mark above a maximum that was lowered to ${pointsMost}`, async () => {
      const marks = [8, 4, 5, 0, 3];
      trial.edit({columns: {design: {points: 10}}});
      for (const [n, mark] of marks.entries()) await adjust(idOf(n), 'design', `${mark}`);
      trial.edit({columns: {design: {points: pointsMost}}});
      const [listed = ''] = /above its maximum.*/.exec(status()) ?? [];
      expect(marks.map((_, student) => listed.includes(idOf(student))))
        .to.deep.equal(marks.map(mark => mark > pointsMost));
    });
  }

  it('has a damaged line of the journal until staff confirm it', async () => {
    trial.handIn('lab/s100', 8);
    await trial.grade(1, 'lab');
    await adjust('s100', '1', '+1', 'lost');
    await adjust('s101', '1', '+1');
    editFile('results/journal.jsonl', text => text.replace(/"lost".*/, ''));
    expect(await adjust('s102', '1', '+1')).to.include('cannot be read').and.not.include('Upload ');
    expect(await confirmAll()).to.include('Upload ');
    editFile('results/journal.jsonl', text => text.replace(/"oral".*/, ''));
    expect(status()).to.include('cannot be read');
  });
});
