/** A sheet changes only the entries that it showed, and that its author edited. */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {
  CourseJournal, currentGrades,
} from '../../../../harness/gradebook/course-folder/course-journal';
import {newActAfter} from '../../../../harness/gradebook/journal/acts';
import type {CellName} from '../../../../harness/gradebook/journal/acts';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {compareSheet} from '../../../../harness/gradebook/marking/compare-sheet';
import {findOutdatedMarks} from '../../../../harness/gradebook/marking/outdated-marks';
import {hashCell} from '../../../../harness/gradebook/marking/row-key';
import {printedBy} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {ADJUSTMENT, COMMENT, onLine, REVIEW_MARK, TrialPage} from '../trials/trial-page';
import {
  gradeOfStudent, KEY, makeGradedTrial, readReviews, REASON, refusalOf, REVIEW, TrialSheet,
} from '../trials/trial-sheet';

describe('a sheet as a view of entries', () => {
  let trial: TrialCourse;
  let page: TrialPage;
  const NOTHING = 'Nothing is new';
  const grades = () => currentGrades(trial.open());
  const write = () => TrialSheet.write(trial);
  const comments = () => gradeOfStudent(trial, 's100').comments?.map(({text}) => text);
  const adjustments = () => gradeOfStudent(trial, 's100').adjustments!
    .map(({points, reason}) => `${points} ${reason}`);
  const disputed = () => grades().entries.disputes().map(({kind}) => kind);
  const outdated = () => findOutdatedMarks(grades()).map(({kind}) => kind);
  const undo = () => printedBy(() => undoInCourse(trial.open()));
  const resubmit = (): Promise<string> => {
    trial.handIn('lab1/s100', 9, {version: 'second'});
    return trial.grade(1, 'lab1/s100', {at: '2020-11-10 11:10'});
  };

  beforeEach(async () => {
    trial = await makeGradedTrial();
    page = new TrialPage(trial);
  });
  afterEach(() => trial.remove());

  it('does nothing with an untouched 0, and records a typed one', async () => {
    page.set('s100', ADJUSTMENT, '0');
    const sheet = await write();
    page.set('s100', ADJUSTMENT, {value: '-2', reason: 'Slow.'});
    expect(await sheet.set('s100', {adjustment: '0,00'}).give()).to.include(NOTHING);
    await sheet.set('s101', {adjustment: '0'}).set('mistake', {adjustment: '0'}).give();
    expect(page.read('s101', ADJUSTMENT)).to.equal('0');
    expect(adjustments()).to.deep.equal(['-2 Slow.']);
  });

  it('leaves a colleague\'s points if only the reason was edited', async () => {
    const sheet = await write();
    page.set('s100', ADJUSTMENT, {value: '-2', reason: 'Slow.'});
    await sheet.set('s100', {[REASON]: 'Untidy.'}).give();
    expect(adjustments()).to.deep.equal(['-2 Untidy.']);
    expect(disputed()).to.deep.equal(['adjustment']);
  });

  it('brings back no undone points if only the reason was edited', async () => {
    page.set('s100', ADJUSTMENT, {value: '-2', reason: 'Slow.'});
    const sheet = await write();
    await undo();
    await sheet.set('s100', {[REASON]: 'Untidy.'}).give();
    expect(trial.gradebook()['s100']).to.equal('8,,,8');
  });

  it('edits entries that the clone has not pulled yet', async () => {
    const journal = journalFile(trial.open().resultsFolder);
    const before = fs.readFileSync(journal, 'utf8');
    page.set('s100', ADJUSTMENT, {value: '-2', reason: 'Slow.'});
    for (const text of ['One.', 'Two.']) page.add('s100', COMMENT, text);
    const sheet = await write();
    const unpulled = fs.readFileSync(journal, 'utf8').slice(before.length);
    fs.writeFileSync(journal, before);
    expect(await sheet.set('s100', {[REASON]: 'Untidy.', comment: 'One.\nDue.'}).give())
      .to.include('this clone lacks');
    fs.appendFileSync(journal, unpulled);
    expect(adjustments()).to.deep.equal(['-2 Untidy.']);
    expect(comments()).to.deep.equal(['One.', 'Due.']);
    expect(disputed()).to.deep.equal([]);
  });

  it('counts points that course adjust has added since, once', async () => {
    const sheet = await write();
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 's100', part: '1', points: '+1', reason: 'Oral.'}));
    expect(await sheet.set('s100', {adjustment: '-2'}).give()).to.include('counts on top');
    await sheet.set('s100', {[REASON]: 'Slow.'}).give();
    expect(adjustments()).to.have.members(['1 Oral.', '-2 Slow.']);
  });

  it('adds, rewords and removes a comment beside one that it never showed', async () => {
    const sheet = await write();
    page.add('s100', onLine(2), 'Why?');
    for (const own of [['Tidy.'], ['Very tidy.'], []]) {
      await sheet.set('s100', {comment: own.join()}).correct();
      expect(comments()).to.deep.equal(['log.ts:2 Why?', ...own]);
    }
    expect(disputed()).to.deep.equal([]);
  });

  it('brings back no comment that was changed or undone since', async () => {
    for (const text of ['One.', 'Two.\n\nOne.']) page.add('s100', COMMENT, text);
    const sheet = await write();
    await undo();
    page.set('s100', COMMENT, 'First.');
    await sheet.set('s100', {comment: 'Two.\n\nOne.\nOne.\nThree.'}).give();
    expect(comments()).to.deep.equal(['First.', 'Three.']);
    expect(disputed()).to.deep.equal([]);
    await sheet.set('s100', {comment: 'Uno.\nTwo.\n\nOne.\nThree.'}).correct();
    expect(disputed()).to.deep.equal(['comment']);
  });

  it('does not double the comments of a renamed file, and can remove one', async () => {
    const sheet = await write();
    await sheet.set('s100', {comment: 'Tidy.\nlog.ts:2 Why?'}).give();
    const renamed = sheet.copyTo('final.csv').set('s100', {comment: 'Tidy.\nShort.'});
    expect(await renamed.give()).to.include('--remove-missing');
    expect(comments()).to.deep.equal(['Tidy.', 'log.ts:2 Why?', 'Short.']);
    await renamed.giveAs({removeMissing: true});
    expect(comments()).to.deep.equal(['Tidy.', 'Short.']);
  });

  describe('among several comments', () => {
    const [NAMES, TESTS, LINES] = ['Good names.', 'No tests.', 'Long lines.'];
    let sheet: TrialSheet;
    const type = (...texts: string[]) =>
      sheet.set('s100', {comment: texts.join('\n\n')}).correct();

    beforeEach(async () => {
      for (const text of [NAMES, TESTS, LINES]) page.add('s100', COMMENT, text);
      sheet = await write();
    });

    it('tells the reworded one from the deleted one', async () => {
      page.set('s100', COMMENT, '');
      await type(TESTS, 'Very long lines.');
      expect(comments()).to.deep.equal([TESTS, 'Very long lines.']);
      expect(disputed()).to.deep.equal([]);
    });

    it('tells the reworded one from a new one', async () => {
      await type('Hello.', NAMES, TESTS, 'Very long lines.');
      expect(comments()).to.deep.equal([NAMES, TESTS, 'Very long lines.', 'Hello.']);
    });

    it('keeps two reworded neighbours apart', async () => {
      await type('Fine names.', 'Few tests.', LINES);
      expect(comments()).to.deep.equal(['Fine names.', 'Few tests.', LINES]);
    });

    it('keeps a rewording that a renamed file repeats', async () => {
      await type('Fine names.', TESTS, LINES);
      await sheet.copyTo('final.csv').set('s101', {[REVIEW]: '3'}).give();
      expect(comments()).to.deep.equal(['Fine names.', TESTS, LINES]);
      expect(disputed()).to.deep.equal([]);
    });

    it('leaves a correction that a renamed file does not know', async () => {
      await type('Fine names.', TESTS, LINES);
      page.set('s100', COMMENT, 'Poor names.');
      sheet = sheet.copyTo('final.csv');
      const printed = await type('Fine names.', TESTS, LINES, 'Hello.');
      expect(comments()).to.deep.equal(['Poor names.', TESTS, LINES, 'Hello.']);
      expect(printed).to.include('"Fine names." was given before');
      expect(disputed()).to.deep.equal([]);
    });

    it('goes back to a wording that another copy gave', async () => {
      await type('Fine names.', TESTS, LINES);
      sheet = sheet.copyTo('final.csv');
      for (const text of ['Fine names.', 'Poor names.', 'Fine names.']) {
        await type(text, TESTS, LINES, 'Hello.');
        expect(comments()).to.deep.equal([text, TESTS, LINES, 'Hello.']);
      }
    });
  });

  it('tells comments apart that have become the same question marks', async () => {
    for (const text of ['很好', '太长']) page.add('s100', COMMENT, text);
    const sheet = await write();
    expect(await sheet.set('s100', {comment: '??\n\n??'}).give()).to.include(NOTHING);
    await sheet.set('s100', {comment: '??\n\n??\nTidy.'}).give();
    expect(comments()).to.deep.equal(['很好', '太长', 'Tidy.']);
  });

  it('shows the sum of the rubric, only for reading', async () => {
    page.add('s100', COMMENT, {value: 'No tests.', points: '-1'});
    page.add('s100', COMMENT, {value: 'Long lines.', points: '-0.5'});
    const sheet = await write();
    const title = 'rubric (do not edit)';
    expect(sheet.row('s100')).to.include({[title]: '-1.5', adjustment: '', comment: ''});
    expect(await sheet.set('s100', {[title]: '0'}).give())
      .to.include('other points under "rubric"').and.include(NOTHING);
  });

  it('confirms a row only with "keep", and only once', async () => {
    page.add('s100', COMMENT, {value: 'No tests.', points: '-1'});
    await (await write()).set('s100', {[REVIEW]: '3', adjustment: '-1', comment: 'Tidy.'}).give();
    await resubmit();
    const sheet = await write();
    expect(await sheet.set('s100', {'to settle': 'ok', comment: 'Tidy.\nBetter.'}).give())
      .to.include('only the single word "keep"');
    expect(outdated()).to.have.members(['use', 'column', 'adjustment', 'comment']);

    sheet.set('s100', {'to settle': ' Keep'}).save();
    expect(await refusalOf(write())).to.include('1 changed cell');
    await sheet.set('s100', {adjustment: ''}).give();
    await sheet.set('s100', {[REVIEW]: '4'}).give();
    page.set('s100', COMMENT, 'Neat.');
    for (const file of [sheet, sheet.copyTo('final.csv')]) {
      expect(await file.give()).to.include(NOTHING);
    }
    expect([...outdated(), ...disputed()]).to.deep.equal([]);
    expect(trial.gradebook()['s100']).to.equal('8,,,12');
  });

  it('decides only between the values that it showed', async () => {
    const blank = await write();
    const mark = (points: string) =>
      blank.copyTo(`${points}.csv`).set('s100', {[REVIEW]: points}).give();
    await mark('1');
    await mark('2');
    const sheet = await write();
    await mark('3');
    expect(await sheet.keep().give()).to.match(/is 2 by [^;]* and not 3 by/);
  });

  describe('with keys of format 1', () => {
    const CELLS = {'column:review': '3', adjustment: '-1', reason: 'Slow.', comment: 'Tidy.'};
    const markInOldKit = (cells: Record<string, string>, file = {}, isSeeing = true): void => {
      const {acts} = grades();
      const who = {student: {id: 's100'}, submission: 's100'};
      const after = isSeeing ? acts.map(({id}) => id) : [];
      const entries = Object.entries(cells)
        .map(([cell, value]) => ({who, cell: cell as CellName, value, after}));
      new CourseJournal(trial.open()).record(newActAfter(acts, {
        type: 'mark', lab: 1, source: 'a.csv', sheet: 'a', location: 'a', copy: 'a', entries,
        ...file,
      }));
    };
    const writeInOldKit = async (): Promise<TrialSheet> => {
      const sheet = await write();
      for (const row of sheet.rows) {
        row[KEY] = row[KEY]!.replace('v2', 'v1').replace(/\+[\w.-]+/g, '');
      }
      return sheet.save();
    };

    beforeEach(() => markInOldKit(CELLS));

    it('replaces what it showed, and nothing newer', async () => {
      const sheet = await writeInOldKit();
      page.add('s100', onLine(2), 'Why?');
      page.set('s100', REVIEW_MARK, '5');
      expect(await sheet.give()).to.include(NOTHING);
      await sheet.set('s100', {[REVIEW]: '4', adjustment: '-2', comment: 'Neat.'}).give();
      expect(comments()).to.deep.equal(['Neat.', 'log.ts:2 Why?']);
      expect(adjustments()).to.deep.equal(['-2 Slow.']);
      expect(disputed()).to.deep.equal(['column']);
    });

    it('continues from what the old kit has recorded of it', async () => {
      const sheet = await writeInOldKit();
      const {location, sheet: {sheet: id}} = compareSheet(sheet.file, trial.open(), grades());
      markInOldKit({adjustment: '', comment: 'Neat.'}, {location, sheet: id});
      expect(await sheet.set('s100', {adjustment: '0', comment: 'Neat.'}).give())
        .to.include(NOTHING);
      await sheet.set('s100', {adjustment: '1', comment: 'Clear.'}).correct();
      expect(comments()).to.deep.equal(['Clear.']);
      expect(disputed()).to.deep.equal([]);
    });

    it('settles an old dispute with "keep"', async () => {
      markInOldKit({'column:review': '2'}, {}, false);
      const sheet = await writeInOldKit();
      expect(sheet.row('s100')[KEY]).to.include(`${hashCell('2')}!`);
      expect(await sheet.give()).to.include(NOTHING);
      await sheet.keep().give();
      expect(await sheet.give()).to.include(NOTHING);
      expect(disputed()).to.deep.equal([]);
      expect(readReviews(trial)).to.deep.equal({s100: 2});
    });
  });
});
