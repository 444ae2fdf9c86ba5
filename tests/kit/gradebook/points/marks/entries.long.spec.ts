/** Entries keep their texts, points and disputes through undo, compact, forget and older kits. */
import {expect} from 'chai';
import sinon from 'sinon';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {
  CourseJournal, currentGrades,
} from '../../../../../harness/gradebook/course-folder/course-journal';
import {newAct} from '../../../../../harness/gradebook/journal/acts';
import type {ActLine, MarkEntry} from '../../../../../harness/gradebook/journal/acts';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {Changes} from '../../../../../harness/gradebook/marking/changes';
import {findStudent} from '../../../../../harness/gradebook/people/find-student';
import {RUBRIC} from '../../../../../harness/gradebook/points/marks/entries';
import type {Entry, Subject} from '../../../../../harness/gradebook/points/marks/entries';
import {StaffEntries} from '../../../../../harness/gradebook/points/marks/staff-entries';
import {commentInWords} from '../../../../../harness/gradebook/reports/remarks';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {fullStatusLines} from '../../trials/status-text';
import {printedBy, tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {expectSaved, makeEdit, TrialPage} from '../../trials/trial-page';
import {gradeOfStudent, makeGradedTrial} from '../../trials/trial-sheet';

const REVIEW = {lab: 1, kind: 'column', column: 'review'} as const;
const ADJUSTMENT = {lab: 1, kind: 'adjustment'} as const;
const ADA = {student: {id: 's100'}, submission: 's100'};

describe('an entry', () => {
  let trial: TrialCourse;
  const journal = (): string => journalFile(trial.open().resultsFolder);
  const record = (act: ActLine): ActLine => {
    new CourseJournal(trial.open()).record(act);
    return act;
  };
  const edit = (change: (changes: Changes, subject: Subject) => void, name = 'ada'): ActLine => {
    const changes = new Changes(currentGrades(trial.open()));
    change(changes, findStudent(changes.grades.people, name).person);
    return record(changes.toAct({lab: 1, save: {id: '', summary: 'Saved'}}));
  };
  const listIds = (acts: readonly ActLine[]): readonly string[] =>
    acts.flatMap(act => (act.type === 'edit' ? act.changes.map(({id}) => id) : []));
  const mark = (points: number | undefined, ...seen: ActLine[]): ActLine =>
    edit((changes, subject) =>
      changes.set({subject, ...REVIEW, seen: listIds(seen)}, {text: '', points}));
  const reword = (text: string): ActLine => edit((changes, subject) =>
    changes.set(changes.grades.entries.all(subject)[0]!, {text}));
  const formatSides = (entry: Entry): string => [entry, ...entry.rivals]
    .map(({isRemoved, points, text}) => (isRemoved ? 'none' : points ?? text)).join(' or ');
  const values = (): readonly string[] => {
    const {entries, people} = currentGrades(trial.open());
    return entries.all(findStudent(people, 'ada').person).map(formatSides);
  };
  const undo = ({id}: ActLine): Promise<string> => printedBy(() =>
    undoInCourse(trial.open(), historyIn(journal()).find(({act}) => act.id === id)!.number));
  const adjust = (student: string, part: string, points?: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason: 'Oral.'}));

  beforeEach(async () => {
    tickOnEachLook();
    trial = await makeGradedTrial();
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('stays removed for a partner when it is reworded for the group', async () => {
    trial.handIn('pair/s103+s104', 7);
    await trial.grade(1, 'pair');
    const page = new TrialPage(trial);
    const comment = {kind: 'comment', id: 'drawn-by-the-page'} as const;
    const setForBoth = (text: string): string => expectSaved(
      page.send({...makeEdit(page.open('Dan'), comment, text), isForGroup: true})).notes.join();
    setForBoth('Typo');
    expectSaved(page.set('Eve', comment, ''));
    expect(setForBoth('Fixed')).to.include('Eve Stone (s104), for whom this was removed');
    expect(page.read('Eve', comment)).to.equal('');
  });

  it('stays on a line if a page that has not shown it takes its item away', () => {
    const page = new TrialPage(trial);
    const item = {value: 'Vague name', points: '-1'};
    expectSaved(page.add('Ada', {kind: 'comment'}, item));
    const untick = page.makeTick('Ada', item.value);
    expectSaved(page.add('Ada', {kind: 'line', file: 'log.ts', line: 2}, item));
    expect(page.send(untick).outcome).to.equal('refused');
    expect(gradeOfStudent(trial, 's100').adjustments).to.have.length(1);
    expectSaved(page.tick('Ada', item.value));
    expect(gradeOfStudent(trial, 's100').adjustments ?? []).to.deep.equal([]);
  });

  it('stays disputed while only one side is edited, removed or restored', async () => {
    const one = mark(1);
    const edited = mark(3, mark(2));
    const removal = mark(undefined, edited);
    expect(values()).to.deep.equal(['none or 1']);
    await undo(removal);
    compactJournal(journal());
    expect(fullStatusLines(trial.open()).join()).to.match(/is 3 by .* and not 1 by/);

    const decision = mark(1, one, edited);
    expect(values()).to.deep.equal(['1']);
    await undo(decision);
    expect(values()).to.deep.equal(['3 or 1']);
    expect(await undo(one)).to.include('takes back one side of a dispute');
  });

  it('is decided by setting one student\'s column, but not by a list or added points', async () => {
    for (const points of [1, 2, 2]) mark(points);
    await adjust('ada', 'review', '+1');
    expect(values()).to.deep.equal(['3 or 2']);
    await adjust(trial.write('points.csv', 'id,points\ns100,5\n'), 'review');
    expect(values()).to.deep.equal(['5 or 1']);
    expect(await adjust('ada', 'review', '4')).to.include('replaces all sides of a dispute');
    expect(values()).to.deep.equal(['4']);
  });

  it('keeps added points that the author of a whole adjustment did not see', async () => {
    await adjust('ada', '1', '+1');
    edit((changes, subject) => changes.set({subject, ...ADJUSTMENT}, {text: '', points: -3}));
    expect(values()).to.deep.equal(['-2']);
  });

  it('keeps its newest text if a version in the middle is undone', async () => {
    await adjust('ada', '1', '0');
    const middle = reword('Second.');
    const newest = reword('Third.');
    expect(await undo(middle)).to.include('stays "Third."');
    compactJournal(journal());
    expect(values()).to.deep.equal(['Third.']);
    await undo(newest);
    expect(values()).to.deep.equal(['Oral.']);
  });

  it('is disputed once two marked people are joined, and comes back if they are split', () => {
    const own = mark(1);
    const markBen = (points: number, seen: readonly string[]): ActLine => edit(
      (changes, subject) => changes.set({subject, ...REVIEW, seen}, {text: '', points}), 'ben');
    const valuesIfJoined = (): readonly string[] => {
      const {acts, people} = currentGrades(trial.open());
      const ada = people.find(ADA);
      const joined = {find: () => ada};
      return new StaffEntries(acts, joined).all(ada[0]!).map(formatSides);
    };
    const other = markBen(2, []);
    expect(valuesIfJoined()).to.deep.equal(['2 or 1']);
    markBen(3, listIds([own, other]));
    expect(valuesIfJoined()).to.deep.equal(['3']);
    expect(values()).to.deep.equal(['1']);
  });

  describe('of the rubric', () => {
    let firstUse: ActLine;
    let item: string;
    const totals = (): readonly number[] =>
      ['s100', 's101'].map(id => gradeOfStudent(trial, id).total);
    const giveToBen = (): ActLine =>
      edit((changes, subject) => changes.use({subject, lab: 1, item}), 'ben');

    beforeEach(() => {
      firstUse = edit((changes, subject) => {
        const content = {text: 'As slow as that of Ada Lovelace.', points: -1};
        item = changes.set({subject: RUBRIC, lab: 1, kind: 'item'}, content).id;
        changes.use({subject, lab: 1, item});
      });
    });

    it('counts once, changes for everybody, and outlives its first use', async () => {
      const change = edit(changes =>
        changes.set(changes.grades.entries.rubric(1)[0]!, {text: 'Slow.', points: -2}));
      giveToBen();
      giveToBen();
      expect(totals()).to.deep.equal([6, 4]);
      await undo(change);
      expect(await undo(firstUse)).not.to.include('To correct it');
      compactJournal(journal());
      expect(totals()).to.deep.equal([8, 5]);
    });

    it('loses an undone edit, even if its first use was undone before', async () => {
      const change = edit(changes =>
        changes.set(changes.grades.entries.rubric(1)[0]!, {text: 'Slow.', points: -2}));
      giveToBen();
      await undo(firstUse);
      giveToBen();
      await undo(change);
      expect(totals()).to.deep.equal([8, 5]);
    });

    it('is disputed if one clone removes it while another gives it to a student', async () => {
      const status = (): string => fullStatusLines(trial.open()).join();
      const decide = (side: number): ActLine => edit(changes => {
        const entry = changes.grades.entries.all(RUBRIC)[0]!;
        changes.keep(entry, undefined, [entry, ...entry.rivals][side]);
      });
      const clone = new Changes(currentGrades(trial.open()));
      clone.use({subject: findStudent(clone.grades.people, 'ben').person, lab: 1, item});
      edit(changes => changes.remove(changes.grades.entries.rubric(1)[0]!));
      expect(status()).not.to.include('[disputed]');
      record(clone.toAct({lab: 1, save: {id: '', summary: 'Saved'}}));
      expect(status()).to.match(/the rubric: lab 1's item is blank .* and not -1/);
      expect(totals()).to.deep.equal([8, 6]);

      const decision = decide(1);
      expect(totals()).to.deep.equal([7, 5]);
      await undo(decision);
      compactJournal(journal());
      expect(status()).to.include('[disputed]');
      decide(0);
      expect(status()).not.to.include('[disputed]');
      expect(totals()).to.deep.equal([8, 6]);
    });

    it('is printed with its own line, even if its text names another', () => {
      const place = {file: 'log.ts', line: 2};
      expect(commentInWords({lab: 1, text: 'See log.ts:9.', points: -1, place}))
        .to.equal('log.ts:2 See log.ts:9. (-1)');
    });

    it('stays when its only student is forgotten', async () => {
      await printedBy(() => forgetInCourse(trial.open(), 'ada'));
      giveToBen();
      expect(gradeOfStudent(trial, 's101').total).to.equal(5);
      expect(trial.read('results/journal.jsonl')).not.to.match(/Lovelace|"s100"/);
    });
  });

  describe('of an older kit', () => {
    const writeCell = (cell: MarkEntry['cell'], value: string, ...seen: ActLine[]): ActLine =>
      record(newAct({
        type: 'mark', lab: 1, source: 'lab-1.csv', sheet: '', location: '', copy: '',
        entries: [{who: ADA, cell, value, after: seen.map(({id}) => id)}],
      }));

    it('does not come back when that kit writes its whole cell again', async () => {
      const first = writeCell('comment', 'Untidy.');
      const second = writeCell('comment', 'Untidy.\nlog.ts:1 Why?', first);
      reword('Tidy.');
      writeCell('comment', 'Untidy.\nlog.ts:1 Why?\nlog.ts:2 Good.', first, second);
      await undo(first);
      expect(values()).to.deep.equal(['Tidy.', 'log.ts:1 Why?', 'log.ts:2 Good.']);
    });

    for (const edited of [0, 1, 2]) {
      it(`keeps the edit of comment ${edited + 1} of 3 when another one is undone`, async () => {
        const texts = ['log.ts:1 Why?', 'log.ts:2 Good.', 'log.ts:3 Slow.'];
        const acts = texts.map(reason =>
          record(newAct({type: 'adjust', entries: [{who: ADA, lab: 1, points: 0, reason}]})));
        edit((changes, subject) =>
          changes.set(changes.grades.entries.all(subject)[edited]!, {text: 'Tidy.'}));
        const undone = edited === 0 ? 1 : 0;
        await undo(acts[undone]!);
        const left = texts.with(edited, 'Tidy.').toSpliced(undone, 1);
        expect(values()).to.have.members(left);
        await undo(acts[edited]!);
        expect(values()).to.have.members(left);
      });
    }

    it('is not doubled when course adjust repeats one of its lines', async () => {
      writeCell('comment', 'Untidy.\n\nOral.');
      await adjust('ada', '1', '0');
      expect(values()).to.deep.equal(['Untidy.\n\nOral.']);
    });

    it('is disputed if both kits have changed it', () => {
      const first = writeCell('comment', 'Untidy.');
      reword('Tidy.');
      writeCell('comment', '', first);
      expect(values()).to.deep.equal(['none or Tidy.']);
    });

    it('is disputed if a sheet has seen only the later of two adjustments', () => {
      const [, later] = [-0.5, -1].map(points =>
        record(newAct({type: 'adjust', entries: [{who: ADA, lab: 1, points, reason: 'Late.'}]})));
      writeCell('adjustment', '2', later!);
      expect(values()).to.deep.equal(['2 or -0.5']);
    });

    it('keeps its dispute until somebody decides', () => {
      writeCell('adjustment', '1');
      writeCell('adjustment', '3', writeCell('adjustment', '2'));
      record(newAct({type: 'adjust', entries: [{who: ADA, lab: 1, points: -1, reason: 'Late.'}]}));
      expect(values()).to.deep.equal(['2 or 0']);
      edit((changes, subject) => changes.keep(changes.grades.entries.all(subject)[0]!));
      expect(values()).to.deep.equal(['2']);
    });
  });
});
