/** A group's entries follow the record of how they were made, and equal items are one item. */
import {expect} from 'chai';
import crypto from 'node:crypto';
import fs from 'node:fs';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {
  CourseJournal, currentGrades,
} from '../../../../../harness/gradebook/course-folder/course-journal';
import {newAct} from '../../../../../harness/gradebook/journal/acts';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {Changes} from '../../../../../harness/gradebook/marking/changes';
import type {
  EntryAddress, EntryValue,
} from '../../../../../harness/gradebook/marking/edits/protocol';
import {findStudent} from '../../../../../harness/gradebook/people/find-student';
import {RUBRIC} from '../../../../../harness/gradebook/points/marks/entries';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {storeWithFormerRules} from '../../trials/former-rules';
import {fullStatusLines} from '../../trials/status-text';
import {printedBy, tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {
  ADJUSTMENT, COMMENT, expectSaved, makeEdit, onLine, REVIEW_MARK, TrialPage,
} from '../../trials/trial-page';
import {
  gradeOfStudent, makeGradedTrial, REASON, REVIEW, TrialSheet,
} from '../../trials/trial-sheet';

const VAGUE = {value: 'Vague name', points: '-1'};
const LATE = {value: '-1', reason: 'Late demo'};
const LACKING = 'lack entries that their group has';

describe('entries', () => {
  let trial: TrialCourse;
  let page: TrialPage;
  const journal = (): string => journalFile(trial.open().resultsFolder);
  const totals = (ids = ['s103', 's104']): readonly number[] =>
    ids.map(id => gradeOfStudent(trial, id).total);
  const findStatus = (words: string): string | undefined =>
    fullStatusLines(trial.open()).find(line => line.includes(words));
  const adjust = (student: string, part: string, points: string, reason = ''): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part, points, reason}));
  const confirm = (line: string | undefined): Promise<string> =>
    printedBy(() => confirmItems(trial.open(), [/course confirm (\w{6})/.exec(line!)![1]!]));
  const sendForGroup = (edit: object): string =>
    expectSaved(page.send({...edit, isForGroup: true})).notes.join();
  const setForGroup = (address: EntryAddress, typed: string | EntryValue): string =>
    sendForGroup(makeEdit(page.open('Dan'), address, typed));
  const addForGroup = (place: EntryAddress, typed: string | EntryValue): string =>
    setForGroup({...place, id: crypto.randomUUID()}, typed);

  function gradeByRoster(...ids: readonly string[]): Promise<string> {
    const lines = ['file,id', ...ids.map(id => `otters,${id}`)];
    return trial.grade(1, 'pair', {roster: trial.write(`${ids.length}.csv`, lines.join('\n'))});
  }

  /** Leaves the acts as 0.7.0 wrote them. */
  function dropRecords(): void {
    const drop = (key: string, value: unknown): unknown =>
      (['together', 'isPersonal', 'isUnticked'].includes(key) ? undefined : value);
    fs.writeFileSync(journal(), fs.readFileSync(journal(), 'utf8')
      .replace(/^{"kind":"act".+/gm, line => JSON.stringify(JSON.parse(line), drop)));
  }

  beforeEach(async () => {
    tickOnEachLook();
    trial = await makeGradedTrial();
    trial.handIn('pair/otters', 7, {version: '\nconst a = 1;'});
    page = new TrialPage(trial);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  describe('of a pair', () => {
    beforeEach(() => gradeByRoster('s103', 's104'));

    it('stay personal when a typo is corrected, or a removal is taken back', async () => {
      await adjust('dan', '1', '-3', 'You did not atend');
      const corrected = {value: '-3', reason: 'You did not attend'};
      expect(setForGroup(ADJUSTMENT, corrected)).to.include('Nothing was changed for Eve');
      setForGroup(ADJUSTMENT, '');
      sendForGroup({...makeEdit(page.open('Dan'), ADJUSTMENT, corrected), isPutBack: true});
      page.add('Dan', COMMENT, 'Privat');
      setForGroup(COMMENT, 'Private');
      expect(totals()).to.deep.equal([4, 7]);
      expect(page.read('Eve', COMMENT)).to.equal('');
      expect(findStatus(LACKING)).to.equal(undefined);
    });

    for (const [what, typed, isResubmitted] of [
      ['a comment', {value: 'Why?'}, false],
      ['an item', VAGUE, false],
      ['a comment on an earlier submission', {value: 'Why?'}, true],
    ] as const) {
      it(`keep the line of ${what} that is put back`, async () => {
        const findEntry = (name: string) =>
          page.open(name).entries.find(({value}) => value === typed.value)!;
        addForGroup(onLine(2), typed);
        if (isResubmitted) {
          trial.handIn('pair/otters', 8, {version: '\nconst other = 2;'});
          await gradeByRoster('s103', 's104');
        }
        const [own, partners] = [findEntry('Dan').address, findEntry('Eve').address];
        expect(partners).to.include({kind: isResubmitted ? 'former line' : 'line', line: 2});
        setForGroup(own, '');
        expect(findEntry('Eve')).to.equal(undefined);
        sendForGroup({...makeEdit(page.open('Dan'), own, typed), isPutBack: true});
        expect([findEntry('Dan').address, findEntry('Eve').address]).to.deep.equal([own, partners]);
      });
    }

    it('are no counterparts just because a sheet gave them equal values', async () => {
      const cells = {adjustment: '-1', [REASON]: 'Late', comment: 'Good.'};
      await (await TrialSheet.write(trial)).set('s103', cells).set('s104', cells).give();
      setForGroup(ADJUSTMENT, {value: '-2', reason: 'Late'});
      setForGroup(COMMENT, '');
      expect(totals()).to.deep.equal([5, 6]);
      expect(page.read('Eve', COMMENT)).to.equal('Good.');
    });

    it('change together, below the points that one member got on top', async () => {
      setForGroup(ADJUSTMENT, LATE);
      await adjust('eve', '1', '+2', 'Oral');
      setForGroup(ADJUSTMENT, {...LATE, value: '-3'});
      expect(totals()).to.deep.equal([4, 6]);
      setForGroup(ADJUSTMENT, '');
      expect(totals()).to.deep.equal([7, 9]);
      expect(findStatus(LACKING)).to.equal(undefined);
    });

    it('stay counterparts if each was confirmed alone, and only those are removed', async () => {
      setForGroup(ADJUSTMENT, LATE);
      for (const name of ['Dan', 'Eve']) page.add(name, COMMENT, 'Equal, but personal.');
      trial.handIn('pair/otters', 8);
      await gradeByRoster('s103', 's104');
      for (const name of ['Dan', 'Eve']) page.settle(name, 'Keep', 'Late demo');
      const {settling} = page.open('Dan').doubts[0]!.rows[0]!.choices[1]!;
      sendForGroup({...settling, id: 'for-both'});
      setForGroup(ADJUSTMENT, {...LATE, value: '-2'});
      expect(totals()).to.deep.equal([6, 6]);
      expect(['Dan', 'Eve'].map(name => page.read(name, COMMENT)))
        .to.deep.equal(['', 'Equal, but personal.']);
    });

    it('are counterparts if one save of 0.7.0 made them', async () => {
      setForGroup(ADJUSTMENT, LATE);
      for (const name of ['Dan', 'Eve']) page.set(name, REVIEW_MARK, '1');
      await adjust('dan', '1', '0', 'Personal.');
      dropRecords();
      setForGroup(ADJUSTMENT, {...LATE, value: '-2'});
      setForGroup(REVIEW_MARK, '4');
      expect(totals()).to.deep.equal([9, 6]);
      expect(findStatus(LACKING)).to.equal(undefined);
    });

    it('are no counterparts if one sheet of 0.7.0 made them', async () => {
      const cells = {adjustment: '-1', [REASON]: 'Late'};
      await (await TrialSheet.write(trial)).set('s103', cells).set('s104', cells).give();
      dropRecords();
      setForGroup(ADJUSTMENT, {value: '-2', reason: 'Late'});
      expect(totals()).to.deep.equal([5, 6]);
    });

    it('are counterparts if one save of 0.6.0 made them', () => {
      const entries = ['s103', 's104'].map(id =>
        ({who: {student: {id}, submission: 'otters'}, cell: 'comment', value: 'Typo'} as const));
      const save = {source: 'the page', sheet: 'page', location: 'page', copy: 'a', summary: 'Set'};
      new CourseJournal(trial.open()).record(newAct({type: 'mark', lab: 1, ...save, entries}));
      setForGroup(COMMENT, 'Fixed');
      expect(page.read('Eve', COMMENT)).to.equal('Fixed');
    });

    const startsByName: Readonly<Record<string, () => unknown>> = {
      'both have it on two lines': () => [1, 2].map(line => addForGroup(onLine(line), VAGUE)),
      'only he has it': () => page.add('Dan', onLine(2), VAGUE),
      'only she has it': () => page.add('Eve', onLine(2), VAGUE),
      'each has it apart': () =>
        ['Dan', 'Eve'].map((who, n) => page.add(who, onLine(n + 1), VAGUE)),
      'she has one more line': () =>
        [addForGroup(onLine(1), VAGUE), page.add('Eve', onLine(2), VAGUE)],
    };
    for (const [name, start] of Object.entries(startsByName)) {
      it(`are as before after an item's key is pressed twice, if ${name}`, () => {
        const read = (): unknown => ['s103', 's104'].map(id => gradeOfStudent(trial, id))
          .map(({total, comments}) => ({total, comments}));
        start();
        const before = read();
        sendForGroup(page.makeTick('Dan', VAGUE.value));
        expect(read()).not.to.deep.equal(before);
        sendForGroup(page.makeTick('Dan', VAGUE.value));
        expect(read()).to.deep.equal(before);
      });
    }

    it('are not lacking for a member who lost an item on purpose', () => {
      addForGroup(COMMENT, VAGUE);
      page.tick('Eve', VAGUE.value);
      expect(totals()).to.deep.equal([6, 7]);
      expect(findStatus(LACKING)).to.equal(undefined);
    });

    it('reach both if the partner\'s item has changed between two presses of its key', () => {
      page.add('Dan', onLine(2), VAGUE);
      sendForGroup(page.makeTick('Dan', VAGUE.value));
      page.tick('Eve', VAGUE.value);
      page.tick('Eve', VAGUE.value);
      sendForGroup(page.makeTick('Dan', VAGUE.value));
      expect(totals()).to.deep.equal([6, 6]);
    });

    it('reach both if the marker takes an item away, ticks the box, and gives it again', () => {
      page.add('Dan', onLine(2), VAGUE);
      page.tick('Dan', VAGUE.value);
      sendForGroup(page.makeTick('Dan', VAGUE.value));
      expect(totals()).to.deep.equal([6, 6]);
    });
  });

  describe('from before a corrected roster', () => {
    beforeEach(() => gradeByRoster('s103'));

    for (const kit of ['this kit', '0.7.0']) {
      it(`are listed until the new member has them, if ${kit} made them`, async () => {
        addForGroup(COMMENT, VAGUE);
        await adjust('dan', '1', '-2', 'Late');
        if (kit === '0.7.0') dropRecords();
        await gradeByRoster('s103', 's104');
        setForGroup(ADJUSTMENT, {value: '-2', reason: 'Late demo'});
        expect(findStatus(LACKING)).to.match(/Eve Stone.*rubric item -1.*adjustment -2/);
        sendForGroup(page.makeTick('Eve', VAGUE.value));
        expect(findStatus(LACKING)).not.to.include('rubric item');
        await adjust('eve', '1', '-2', 'As for Dan');
        expect(findStatus(LACKING)).to.equal(undefined);
        expect(totals()).to.deep.equal([4, 4]);
      });
    }

    it('stay listed if the item\'s key is pressed twice for the new member', async () => {
      addForGroup(COMMENT, VAGUE);
      await gradeByRoster('s103', 's104');
      const listed = findStatus(LACKING);
      sendForGroup(page.makeTick('Eve', VAGUE.value));
      sendForGroup(page.makeTick('Eve', VAGUE.value));
      expect(findStatus(LACKING)).to.include('Eve Stone').and.equal(listed);
    });

    it('can be confirmed', async () => {
      page.add('Dan', COMMENT, 'Good.');
      await gradeByRoster('s103', 's104');
      await confirm(findStatus(LACKING));
      expect(findStatus(LACKING)).to.equal(undefined);
    });
  });

  it('of a rubric make status list the unmarked, until staff confirm that', async () => {
    page.add('Ben', COMMENT, 'Good.');
    expect(findStatus('nobody has marked')).to.equal(undefined);
    page.add('Ben', COMMENT, VAGUE);
    expect(findStatus('nobody has marked')).to.match(/withholds lab 1.*Ada.*Cleo/);
    await confirm(findStatus('nobody has marked'));
    page.tick('Cleo', VAGUE.value);
    expect(findStatus('nobody has marked')).to.equal(undefined);
    await gradeByRoster('s103');
    expect(findStatus('nobody has marked')).to.include('Ada').and.include('Dan');
  });

  it('in a column keep their reason on the page, in a sheet and with course adjust', async () => {
    const read = (): unknown => page.open('Ada').entries[0];
    await adjust('ada', 'review', '4', 'Repeats itself');
    page.set('Ada', REVIEW_MARK, '3');
    expect(read()).to.include({value: '3', reason: 'Repeats itself'});
    await (await TrialSheet.write(trial)).set('s100', {[REVIEW]: '2'}).give();
    expect(read()).to.include({value: '2', reason: 'Repeats itself'});
    await adjust('ada', 'review', '1');
    expect(read()).to.include({value: '1', reason: 'Repeats itself'});
    page.set('Ada', REVIEW_MARK, {value: '1', reason: 'Long'});
    expect(await (await TrialSheet.write(trial)).set('s100', {[REVIEW]: ''}).give())
      .to.include('reason "Long" was removed');
  });

  describe('of equal items', () => {
    const CLASS = ['s100', 's101', 's102'];

    /** Gives a new item to these students, as a clone does that does not know its twin. */
    function addTwin(...names: readonly string[]): void {
      const changes = new Changes(currentGrades(trial.open()));
      const content = {text: VAGUE.value, points: -1};
      const item = changes.set({subject: RUBRIC, lab: 1, kind: 'item'}, content).id;
      for (const name of names) {
        changes.use({subject: findStudent(changes.grades.people, name).person, lab: 1, item});
      }
      new CourseJournal(trial.open()).record(changes.toAct({lab: 1, save: {id: '', summary: ''}}));
    }

    it('count once, and are changed, removed and put back together', () => {
      addTwin('ada', 'ben');
      addTwin('ben', 'cleo');
      expect(page.describe().rubric.map(({studentCount}) => studentCount)).to.deep.equal([3]);
      expect(totals(CLASS)).to.deep.equal([7, 5, 9]);
      const {address} = page.findItem(VAGUE.value);
      page.editItem(VAGUE.value, {...VAGUE, points: '-2'});
      expect(totals(CLASS)).to.deep.equal([6, 4, 8]);
      page.editItem(VAGUE.value, {value: ''});
      expect(totals(CLASS)).to.deep.equal([8, 6, 10]);
      page.set('rubric', address, VAGUE);
      page.tick('Ben', VAGUE.value);
      expect(totals(CLASS)).to.deep.equal([7, 6, 9]);
    });

    it('stay apart if they belong to different labs', () => {
      const changes = new Changes(currentGrades(trial.open()));
      const content = {text: VAGUE.value, points: -1};
      const ids = [1, 2].map(lab => changes.set({subject: RUBRIC, lab, kind: 'item'}, content).id);
      new CourseJournal(trial.open()).record(changes.toAct({lab: 1, save: {id: '', summary: ''}}));
      const {entries} = currentGrades(trial.open());
      const twinIds = entries.all(RUBRIC).map(item => entries.twinsOf(item).map(({id}) => id));
      expect(twinIds).to.have.deep.members(ids.map(id => [id]));

      page.editItem(VAGUE.value, {...VAGUE, points: '-2'});
      const items = currentGrades(trial.open()).entries.all(RUBRIC);
      expect(items.map(({lab, points}) => [lab, points])).to.have.deep.members([[1, -2], [2, -1]]);
    });

    it('are shown once on a line that had both', () => {
      page.add('Ada', onLine(2), {value: 'Unclear', points: '-3'});
      page.add('Ada', onLine(2), VAGUE);
      page.editItem('Unclear', VAGUE);
      const {comments = []} = gradeOfStudent(trial, 's100');
      expect(comments.map(({text}) => text)).to.deep.equal([VAGUE.value]);
    });

    it('part when the joining edit is undone, and each student keeps what they got', async () => {
      page.add('Ada', COMMENT, {value: 'Unclear', points: '-3'});
      page.add('Ben', COMMENT, VAGUE);
      expect(expectSaved(page.editItem('Unclear', VAGUE)).notes.join()).to.include('now one');
      const {number} = historyIn(journal()).at(-1)!;
      for (const name of ['Cleo', 'Ada', 'Ada', 'Ben', 'Ben']) page.tick(name, VAGUE.value);
      expect(totals(CLASS)).to.deep.equal([7, 5, 9]);
      await printedBy(() => undoInCourse(trial.open(), number));
      expect(totals(CLASS)).to.deep.equal([5, 5, 9]);
    });

    /** Two clones change the points of a joined item. */
    function disputeTwins(): void {
      addTwin('ada');
      addTwin('ben');
      const grades = currentGrades(trial.open());
      for (const points of [-2, -3]) {
        const changes = new Changes(grades);
        for (const twin of grades.entries.all(RUBRIC)) changes.set(twin, {text: 'Vague', points});
        const act = changes.toAct({lab: 1, save: {id: '', summary: ''}});
        new CourseJournal(trial.open()).record(act);
      }
    }

    it('are one row after a resubmission, which one choice removes', async () => {
      addTwin('ada');
      addTwin('ada');
      trial.handIn('again/s100', 9, {version: '\nconst b = 2;'});
      await trial.grade(1, 'again');
      expect(page.open('Ada').doubts.flatMap(({rows}) => rows)).to.have.length(1);
      expectSaved(page.settle('Ada', 'Remove'));
      expect(totals(['s100'])).to.deep.equal([9]);
    });

    it('have one dispute if two clones change them, which one choice settles', () => {
      disputeTwins();
      expect(page.describe().doubts).to.have.length(1);
      expect(findStatus('Two people')).to.include('changed the same cell,');
      expectSaved(page.settle('rubric', 'Keep this', '-2'));
      expect(page.describe().doubts).to.deep.equal([]);
      expect(totals(CLASS)).to.deep.equal([6, 4, 10]);
    });

    it('have no dispute left once a marker has typed a new value', () => {
      disputeTwins();
      expectSaved(page.editItem('Vague', {value: 'Vague', points: '-4'}));
      expect(page.describe().doubts).to.deep.equal([]);
      expect(totals(CLASS)).to.deep.equal([4, 2, 10]);
    });

    it('count once in an older course too, whose item names that rule', () => {
      addTwin('ada', 'ben');
      addTwin('ada');
      storeWithFormerRules(trial, 1);
      expect(totals(['s100'])).to.deep.equal([7]);
      expect(findStatus('corrected rules')).to.include('equal items of a rubric count once');
    });
  });
});
