/**
 * A confirmation from any release keeps counting.
 *
 * Read next: make/matches.ts, which says who handed in what.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {fullStatus} from '../../gradebook/trials/status-text';
import {printedBy, TrialCourse} from '../../gradebook/trials/trial-course';
import {unpack} from '../archive';
import {fixture} from '../fixtures';

const JOURNAL = 'results/journal.jsonl';
/** The kit that wrote the fixture gave these. */
const POINTS = 7;
const MATCHED = 'Matched by name alone';

describe('a stored confirmation', () => {
  let trial: TrialCourse;
  afterEach(() => trial.remove());

  const status = (): string => fullStatus(trial.open());
  const report = (): Promise<string> => printedBy(() => reportCourse(trial.open()));
  const undo = (number?: number): Promise<string> =>
    printedBy(() => undoInCourse(trial.open(), number));
  const totalOf = (id: string): number | undefined =>
    pointsByStudent(currentGrades(trial.open())).find(({who}) => who.student?.id === id)?.total;
  const countConfirmations = (): number =>
    currentGrades(trial.open()).acts.filter(({type}) => type === 'confirm').length;
  const writeJournal = (text: string): string => trial.write(`course/${JOURNAL}`, text);

  async function unpackCourse(name: string, archive: string): Promise<void> {
    trial = new TrialCourse();
    fs.rmSync(trial.folder, {recursive: true});
    fs.mkdirSync(trial.folder);
    await unpack(fixture(name, archive), trial.folder);
  }

  function enrolNamesake(): void {
    trial.write('course/students.csv', `${trial.read('students.csv')}s3,Kim Lee\n`);
  }

  it('has its owner, its 0 and its ignored worksheet in a course of schema 12', async () => {
    await unpackCourse('schema-12', 'matches.tar.br');
    const listMissed = (): readonly unknown[] =>
      currentGrades(trial.open()).grades.flatMap(({missed = []}) => missed);
    expect(listMissed()).to.deep.equal([2]);
    expect(status()).not.to.include('course confirm');
    await undo(currentGrades(trial.open()).acts.length);
    expect(listMissed()).to.deep.equal([]);
    expect(status()).to.include('repeats an earlier one');
    enrolNamesake();
    expect(totalOf('s1')).to.equal(POINTS);
  });

  it('is not made of a comment of schema 12, which only settles its item', async () => {
    await unpackCourse('edits-12', 'matches.tar.br');
    await report();
    expect([totalOf('s1'), totalOf('s2')]).to.deep.equal([POINTS, POINTS + 1]);
    expect(status()).not.to.include(MATCHED);
    expect(countConfirmations()).to.equal(0);
  });

  it('keeps settling its item as a comment that staff have added to', async () => {
    await unpackCourse('edits-12', 'matches.tar.br');
    const request = {student: 's1', part: '1', points: '+1', reason: 'Neat'};
    await printedBy(() => adjustPoints(trial.open(), request));
    expect(status()).not.to.include(MATCHED);
  });

  describe('of a match in a course of 0.11.0', () => {
    beforeEach(() => unpackCourse('6626916c', 'matches.tar.br'));

    it('keeps its owner from a namesake, before and after the first write', async () => {
      const stored = trial.read(JOURNAL);
      enrolNamesake();
      expect(status()).not.to.include(MATCHED);
      expect(totalOf('s1')).to.equal(POINTS);
      expect(trial.read(JOURNAL)).to.equal(stored);
      expect(await report()).to.include('Nobody\'s points moved');
      await printedBy(() => compactCourse(trial.open()));
      expect(totalOf('s1')).to.equal(POINTS);
    });

    it('is stored once, however many commands and clones take it up', async () => {
      const stored = trial.read(JOURNAL);
      await report();
      const ofOtherClone = trial.read(JOURNAL).slice(stored.length);
      expect(ofOtherClone).to.include('"type":"confirm"');
      writeJournal(stored);
      await report();
      const upgraded = trial.read(JOURNAL);
      await report();
      expect(trial.read(JOURNAL)).to.equal(upgraded);
      writeJournal(upgraded + ofOtherClone);
      expect(countConfirmations()).to.equal(1);
    });

    it('is taken up when the old clone is merged after the upgrade', async () => {
      const lines = trial.read(JOURNAL).trimEnd().split('\n');
      writeJournal(`${lines.slice(0, -1).join('\n')}\n`);
      await report();
      expect(status()).to.include(MATCHED);
      writeJournal(`${trial.read(JOURNAL)}${lines.at(-1)}\n`);
      enrolNamesake();
      await report();
      expect(totalOf('s1')).to.equal(POINTS);
    });

    const TYPED = [['0', 'today\'s kit'], ['+1', 'today\'s kit'], ['+1', 'an older kit']] as const;
    for (const [points, kit] of TYPED) {
      it(`is not made of the reason for ${points} points, typed with ${kit}`, async () => {
        const lines = trial.read(JOURNAL).trimEnd().split('\n');
        const [reason] = /checked \w{6}/.exec(lines.pop()!)!;
        writeJournal(`${lines.join('\n')}\n`);
        const request = {student: 's1', part: '1', points, reason};
        await printedBy(() => adjustPoints(trial.open(), request));
        if (kit === 'an older kit') {
          writeJournal(trial.read(JOURNAL).replace(/(?<="kind":"act","schema":)13/, '9'));
        }
        await report();
        expect(countConfirmations()).to.equal(0);
        expect(status().includes(MATCHED)).to.equal(kit === 'today\'s kit');
      });
    }

    it('is undone together with its owner', async () => {
      await report();
      const refusal = await undo(3).catch((error: Error) => error.message);
      expect(refusal).to.equal('change 3 only completes change 2: undo that');
      await undo(2);
      expect(status()).to.include(MATCHED);
      expect(countConfirmations()).to.equal(0);
    });
  });
});
