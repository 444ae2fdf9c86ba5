/** A marking sheet records its changed cells once, however it is saved and whoever shares it. */
import {expect} from 'chai';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {markFromSheet} from '../../../../harness/gradebook/commands/course/course-mark';
import {writeSheet} from '../../../../harness/gradebook/commands/course/course-sheet';
import {courseHistory} from '../../../../harness/gradebook/commands/course/course-status';
import {undoInCourse} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {findMarkingItems} from '../../../../harness/gradebook/marking/marking-items';
import {expectClonesToMerge} from '../trials/course-clones';
import {fullStatus} from '../trials/status-text';
import {printedBy} from '../trials/trial-course';
import type {TrialCourse} from '../trials/trial-course';
import {
  gradeOfStudent, KEY, makeGradedTrial, readReviews, REASON, refusalOf, REVIEW, TrialSheet,
} from '../trials/trial-sheet';

describe('a marking sheet', () => {
  let trial: TrialCourse;
  let sheet: TrialSheet;
  const status = (): string => fullStatus(trial.open());
  const commentsOf = (id: string): readonly string[] | undefined =>
    gradeOfStudent(trial, id).comments?.map(({text}) => text);

  beforeEach(async () => {
    trial = await makeGradedTrial();
    await trial.confirmMissing();
    sheet = await TrialSheet.write(trial);
  });
  afterEach(() => trial.remove());

  describe('as it is written', () => {
    it('has the mistakes, and then every student with their points and first problem', () => {
      const {name: title} = sheet.row('mistake');
      expect(sheet.rows.map(row => [row['made by'], row['tests (of 10)'], row['first problem']]))
        .to.deep.equal([
          ['2', '', ''], ['', '8', title], ['', '6', title], ['', '10', ''],
          ['', '0', 'handed in nothing'], ['', '0', 'handed in nothing'],
        ]);
      expect(Object.keys(sheet.rows[0]!).slice(-5))
        .to.deep.equal([REVIEW, 'adjustment', REASON, 'comment', KEY]);
      expect(trial.read('marking/lab-1.csv').charAt(0)).to.equal('\ufeff');
    });

    it('has decimal commas beside semicolons', async () => {
      await sheet.set('s100', {[REVIEW]: '4.5', adjustment: '-0.5'}).give();
      await printedBy(() => writeSheet(trial.open(), '1', {separator: 'semicolon'}));
      expect(trial.read('marking/lab-1.csv')).to.include(';"4,5";"-0,5";');
    });

    it('may cover one tutor group', async () => {
      trial.write('course/students.csv', trial.read('students.csv')
        .replace('ben@school.example,Raft', 'ben@school.example,Tuesday'));
      const own = await TrialSheet.write(trial, {section: 'tuesday'});
      expect(own.file).to.match(/lab-1-tuesday\.csv$/);
      expect(own.rows.slice(1).map(row => row['id'])).to.deep.equal(['s101']);
      expect(await refusalOf(TrialSheet.write(trial, {section: 'Friday'})))
        .to.include('there are Raft, Tuesday');
    });

    it('replaces no sheet whose work is not in the journal, and no other file', async () => {
      sheet.set('s100', {[REVIEW]: '4'}).save();
      expect(await refusalOf(TrialSheet.write(trial))).to.include('1 changed cell');
      await sheet.give();
      const second = await TrialSheet.write(trial);
      expect(second.row('s100')[REVIEW]).to.equal('4');

      second.set('mistake', {notes: 'ask Kim'}).save();
      expect(await refusalOf(TrialSheet.write(trial))).to.include('"notes"');
      expect(await refusalOf(TrialSheet.write(trial, {out: trial.open().studentsFile})))
        .to.include('may hold somebody\'s work');
      const out = trial.at('course/results/report/sheet.csv');
      expect(await refusalOf(TrialSheet.write(trial, {out}))).to.include('kept for the reports');
    });
  });

  describe('given back', () => {
    it('is one act, which counts once and can be undone', async () => {
      sheet.set('s100', {[REVIEW]: '4', adjustment: '-2', [REASON]: 'long functions'});
      expect(await sheet.give()).to.include('lab 1: 8 -> 6').and.include('Nobody else\'s points');
      expect(await sheet.give()).to.include('Nothing is new in lab-1.csv. Nobody\'s points moved');
      expect(trial.gradebook()['s100']).to.equal('6,,,10');
      expect(courseHistory(trial.open())).to.have.length(3);
      expect(courseHistory(trial.open())[2]).to.include('Marked lab 1 from lab-1.csv: 3 cells');

      await printedBy(() => undoInCourse(trial.open()));
      expect(trial.gradebook()['s100']).to.equal('8,,,8');
      await sheet.give();
      expect(trial.gradebook()['s100']).to.equal('6,,,10');
    });

    it('follows further edits, also back to the first value and to an empty cell', async () => {
      await sheet.set('s100', {[REVIEW]: '3'}).give();
      const second = await TrialSheet.write(trial);
      for (const value of ['4', '3', '', '0', '3']) {
        expect(await second.set('s100', {[REVIEW]: value}).correct()).not.to.include('Two people');
        expect(readReviews(trial), value).to.deep.equal(value === '' ? {} : {s100: Number(value)});
      }
    });

    it('states the sum of earlier adjustments, and replaces it', async () => {
      for (const [points, reason] of [['+2', 'oral check'], ['-0.5', 'style']]) {
        await printedBy(() =>
          adjustPoints(trial.open(), {student: 'ben', part: '1', points, reason}));
      }
      const second = await TrialSheet.write(trial);
      expect(second.row('s101')).to.include({adjustment: '1.5', [REASON]: 'oral check\nstyle'});
      await second.set('s101', {adjustment: '1'}).give();
      expect(gradeOfStudent(trial, 's101').adjustments)
        .to.deep.equal([{lab: 1, points: 1, reason: 'oral check\nstyle'}]);
    });

    it('lists the students who lack a mark in a column that has been begun', async () => {
      expect(status()).not.to.include('Code review');
      await sheet.set('s100', {[REVIEW]: '0'}).set('s103', {[REVIEW]: '2'}).give();
      expect(findMarkingItems(currentGrades(trial.open()))[0]).to.deep.include({
        topic: '"Code review"', labs: [],
        about: ['s101', 's102', 's104'].map(submission => ({submission, labs: []})),
      });
      expect(status()).to.match(/no mark for "Code review" \(withholds only the files.*Ben Moog/);
      for (const id of ['s101', 's102', 's104']) sheet.set(id, {[REVIEW]: '1'});
      await sheet.give();
      expect(status()).not.to.include('no mark');
    });

    it('counts anonymous work once, even if its student has an adjustment there', async () => {
      trial.edit({columns: {style: {points: 2, lab: 2}}});
      await printedBy(() =>
        adjustPoints(trial.open(), {student: 's100', part: '2', points: '+1', reason: 'A talk.'}));
      trial.write('hidden/anon_aa_1_framing.ts', '// 7');
      trial.write('hidden/anon_bb_2_framing.ts', '// 6');
      await trial.grade(2, 'hidden');
      await (await TrialSheet.write(trial, {}, 2)).set('anon_aa', {'style (of 2)': '1'}).give();
      expect(findMarkingItems(currentGrades(trial.open())).flatMap(({about}) => about))
        .to.deep.equal([{submission: 'anon_bb', labs: [2]}]);
    });

    it('names the unmarked students of each tutor group, and advises no upload yet', async () => {
      trial.write('course/students.csv', trial.read('students.csv')
        .replace('ben@school.example,Raft', 'ben@school.example,Tuesday'));
      expect(await sheet.set('s100', {[REVIEW]: '4'}).give())
        .to.include('1 in Tuesday: Ben Moog (s101)').and.not.include('. Upload');
    });

    it('says whose comments it has recorded, and how to take an undo back', async () => {
      expect(await sheet.set('s101', {comment: 'Good.'}).give())
        .to.include('Comments recorded for: Ben Moog (s101)');
      const undone = await printedBy(() => undoInCourse(trial.open()));
      const number = Number(/^Undid change .*\nIf that .* as "undo (\d+)"/m.exec(undone)![1]);
      await printedBy(() => undoInCourse(trial.open(), number));
      expect(commentsOf('s101')).to.deep.equal(['Good.']);
    });

    it('warns of a sign that plain CSV may have lost, and of no real question', async () => {
      expect(await sheet.set('s101', {comment: 'You need ? 2 copies.'}).give())
        .to.include('Row 4 (Ben Moog (s101)): a "?" may stand for a sign');
      expect(await sheet.set('s101', {comment: 'Why two?'}).correct()).to.not.include('"?"');
      sheet.set('s101', {comment: 'Use a ? b : c.'});
      fs.writeFileSync(sheet.file, `\ufeff${sheet.text()}`);
      expect(await sheet.giveAs({correction: true})).to.not.include('"?"');
    });

    it('explains several wrong cells at once', async () => {
      sheet.set('s100', {[REVIEW]: '6'}).set('s101', {[REVIEW]: 'good'});
      expect(await refusalOf(sheet.give())).to.match(/6 is more than .*; row 4 .*"good" is not/);
    });

    it('names the sheets that are there, if the given one is not', async () => {
      const missing = sheet.file.replace('lab-1', 'lab-9');
      expect(await refusalOf(printedBy(() => markFromSheet(trial.open(), missing))))
        .to.match(/no file .*lab-9\.csv, but there is .*lab-1\.csv$/);
    });

    for (const [word, cells, message] of [
      ['s101', {[REVIEW]: '4/5'}, 'row 4 (Ben Moog (s101)), column "Code review": "4/5" is not'],
      ['s101', {[REVIEW]: '6'}, 'more than the 5 points'],
      ['s101', {[REVIEW]: '-1'}, 'below 0'],
      ['s101', {adjustment: '-11'}, 'more than the 10 points'],
      ['s101', {comment: '#NAME?'}, 'took the text for a formula'],
      ['s101', {comment: 'x'.repeat(10_001)}, 'the limit is 10000'],
      ['s101', {[KEY]: 'v1/1'}, 'its key has been changed'],
      ['s101', {[KEY]: 'v3/1'}, 'newer version of the kit'],
      ['s101', {id: 's102', name: 'Cleo Ash'}, 'has the key of Ben Moog (s101)'],
      ['s101', {name: 'Cleo Ash', [KEY]: ''}, 'has the id of Ben Moog (s101)'],
      ['mistake', {adjustment: '-1'}, 'a mistake takes only a comment'],
    ] as const) {
      it(`is refused whole, with "${message}"`, async () => {
        sheet.set('s100', {[REVIEW]: '4', comment: 'two\nlines'}).set(word, cells);
        expect(await refusalOf(sheet.give())).to.include(message).and.not.include('\n');
        expect(readReviews(trial)).to.deep.equal({});
      });
    }

    it('fills moodle.csv, and says that the worksheet has no place for a column', async () => {
      trial.write('course/students.csv', 'id,name,email\ns100,Ada Lovelace,ada@school.example\n');
      trial.edit({platform: 'moodle', gradebook: {}});
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      expect(trial.read('results/moodle.csv')).to.match(/,Code review\n.*Lovelace,8,12,4\n/);
      const moodle = trial.write('worksheet.csv', 'Identifier,Full name,Email address,Grade\n' +
        'Participant 1,Ada Lovelace,ada@school.example,\n');
      expect(await trial.grade(1, 'lab1/s100', {moodle}))
        .to.include('import them from moodle.csv: "Code review"');
    });

    it('names only the first of many unknown rows', async () => {
      for (let row = 0; row < 500; row++) sheet.rows.push({id: `x${row}`, [REVIEW]: '1'});
      const printed = await sheet.set('s100', {[REVIEW]: '4'}).give();
      expect(printed.match(/^Not recorded/gm)).to.have.length(11);
      expect(printed).to.include('490 more').and.include(': 1 cell');
    });

    it('takes a short name for a student only if they have no other row', async () => {
      trial.write('course/students.csv', trial.read('students.csv').replace('Ben ', 'Max '));
      sheet.rows.push({name: 'Max', [REVIEW]: '5'});
      expect(await sheet.give()).to.include('("Max") needs an id if it is Max Moog');
      expect(readReviews(trial)).to.deep.equal({});
      sheet.rows = sheet.rows.filter(row => row['id'] !== 's101');
      await sheet.give();
      expect(readReviews(trial)).to.deep.equal({s101: 5});
    });

    it('asks about a number only if both of its readings are possible', async () => {
      await sheet.set('s100', {[REVIEW]: '1,500'}).give();
      expect(readReviews(trial)).to.deep.equal({s100: 1.5});
      trial.edit({columns: {review: {points: 2000, title: 'Code review'}}});
      expect(await refusalOf(sheet.give())).to.include('may mean 1500 or 1.5');
    });

    it('warns of a line number after a space, unless a colon makes it clear', async () => {
      expect(await sheet.set('s100', {comment: 'log.ts: 2 Why?'}).give()).not.to.include('Row ');
      expect(await sheet.set('s100', {comment: 'log.ts 2 Why?'}).correct())
        .to.include('if "log.ts 2" names a line of code');
    });

    it('names what it has not recorded', async () => {
      sheet.set('mistake', {Style: 'x'}).set('s100', {'tests (of 10)': '9'});
      sheet.rows.push({name: 'Total', [REVIEW]: '12'});
      trial.write('course/marking/lab-1.xlsx', 'PK\x03\x04');
      const printed = await sheet.give();
      for (const words of ['"Style"', 'row 3 has other points', '"Total"', 'lab-1.xlsx']) {
        expect(printed).to.include(words);
      }
      expect(await refusalOf(sheet.give('PK\x03\x04'))).to.include('save it as "CSV UTF-8"');
      expect(await refusalOf(sheet.give('id,points\ns100,1\n'))).to.include('course adjust');
    });
  });

  describe('as a spreadsheet saves it', () => {
    const COMMENT = '- Très bien; "déjà"\nvoilà';
    const without = (title: string): void => sheet.rows.forEach(row => delete row[title]);
    const forms: Record<string, () => string | Buffer | void> = {
      'with semicolons and decimal commas': () => sheet.set('s100', {[REVIEW]: '4,50'}).text(';'),
      'in Windows-1252': () => Buffer.from(sheet.text().replaceAll('\n', '\r\n'), 'latin1'),
      'in UTF-16 with tabs': () => Buffer.from(`\ufeff${sheet.text('\t')}`, 'utf16le'),
      'with an apostrophe before a text': () => void sheet.set('s100', {comment: `'${COMMENT}`}),
      'sorted': () => void sheet.rows.reverse(),
      'without some rows': () => void (sheet.rows = [sheet.row('s100')]),
      'without some columns': () => ['id', 'name', 'adjustment'].forEach(without),
      'with rounded ids': () => sheet.rows.forEach(row => (row['id'] = '2.026E+06')),
      'with its columns reversed': () => {
        sheet.rows = sheet.rows.map(row => Object.fromEntries(Object.entries(row).reverse()));
      },
      'with full-width brackets': () => sheet.text().replace('(of 5)', '（of 5）'),
      'with a row that was typed in': () => void sheet.set('s100', {[KEY]: ''}),
    };
    for (const [form, save] of Object.entries(forms)) {
      it(`is read ${form}`, async () => {
        await sheet.set('s101', {[REVIEW]: '2'}).give();
        sheet = await TrialSheet.write(trial);
        sheet.set('s100', {[REVIEW]: '4.5', comment: COMMENT});
        expect(await sheet.give(save() ?? sheet.text())).to.include(': 2 cells');
        expect(readReviews(trial)).to.deep.equal({s100: 4.5, s101: 2});
        expect(commentsOf('s100')).to.deep.equal([COMMENT]);
      });
    }

    for (const text of ['=1+1', '@Ada look', '\'=x', '3/4', 'May 3', 'voilà']) {
      it(`keeps the comment ${text} as text`, async () => {
        const written = text === 'voilà' ? text : `'${text}`;
        await sheet.set('s100', {comment: written}).give();
        expect(commentsOf('s100')).to.deep.equal([text]);
        const second = await TrialSheet.write(trial);
        expect(second.row('s100')['comment']).to.equal(written);
        expect(await second.give()).to.include('Nothing is new');
      });
    }

    it('keeps letters that its encoding has replaced with question marks', async () => {
      await sheet.set('s100', {comment: 'term → 2 🙂'}).give();
      const second = await TrialSheet.write(trial);
      second.set('s100', {comment: 'term ? 2 ??'});
      expect(await second.give()).to.include('Nothing is new');
    });

    it('finds a student whose id was corrected since', async () => {
      trial.write('course/students.csv', trial.read('students.csv').replace('s100', 's900'));
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      expect(readReviews(trial)).to.deep.equal({s900: 4});
    });
  });

  describe('with a column for each lab', () => {
    beforeEach(() => trial.edit({
      columns: {review: {points: 5, title: 'Code review', lab: 1}, style: {points: 3, lab: 2}},
      students: {s104: {excused: [2]}},
    }));

    it('has only its own lab\'s column, and misses no mark of an excused student', async () => {
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      const second = await TrialSheet.write(trial, {}, 2);
      expect(second.row('s100')).to.include({'style (of 3)': ''}).and.not.have.property(REVIEW);
      expect(await second.set('s100', {'style (of 3)': '2', [REVIEW]: '1'}).give())
        .to.include('belongs to lab 1').and.include('3 students have no mark for lab 2\'s style');
      expect(trial.gradebook()['s100']).to.equal('8,,,14');
    });

    it('refuses a lab that does not exist', () => {
      trial.edit({columns: {review: {points: 5, lab: 99}}});
      expect(status).to.throw('columns.review.lab: there is no lab 99');
    });
  });

  describe('shared by two assistants', () => {
    it('keeps the cells of both copies, however often each is given', async () => {
      const other = sheet.copyTo('kim.csv');
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      expect(await other.set('s101', {[REVIEW]: '2'}).give()).to.include('Another copy');
      for (const copy of [sheet, other]) expect(await copy.give()).to.include('Nothing is new');
      expect(readReviews(trial)).to.deep.equal({s100: 4, s101: 2});
    });

    it('says who has emptied a cell that an old copy still has', async () => {
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      const other = await TrialSheet.write(trial, {out: trial.at('kim.csv')});
      await other.set('s100', {[REVIEW]: ''}).give();
      expect(await sheet.copyTo('again.csv').give()).to.include('has emptied the cell since');
    });

    it('lists a cell that both have changed, and counts the newer value', async () => {
      const other = await TrialSheet.write(trial, {out: trial.at('kim.csv')});
      await sheet.set('s100', {[REVIEW]: '4'}).give();
      expect(await other.set('s100', {[REVIEW]: '2'}).give()).to.include(
        'Two people changed Code review for Ada Lovelace (s100): 2 from this sheet replaces 4 by');
      await sheet.give();
      expect(await sheet.copyTo('again.csv').give()).to.include('the newer 2 by');
      expect(readReviews(trial)).to.deep.equal({s100: 2});
      expect(status()).to.include('Two people');
    });

    it('records a mark that a colleague once gave by mistake, and took back', async () => {
      const other = sheet.copyTo('kim.csv');
      await sheet.set('s101', {[REVIEW]: '5'}).give();
      await sheet.set('s101', {[REVIEW]: ''}).correct();
      await other.set('s101', {[REVIEW]: '5'}).set('s102', {[REVIEW]: '3'}).give();
      expect(readReviews(trial)).to.deep.equal({s101: 5, s102: 3});
    });

    it('erases nothing when a colleague\'s copy is saved over the file', async () => {
      const other = sheet.copyTo('kim.csv').set('s103', {[REVIEW]: '1'});
      for (const id of ['s100', 's101', 's102']) sheet.set(id, {[REVIEW]: '5'});
      await sheet.give();
      expect(await refusalOf(sheet.give(other.text()))).to.include('lacks 3 values');
      await sheet.giveAs({copy: true});
      await sheet.give(other.set('s104', {[REVIEW]: '2'}).text());
      expect(readReviews(trial)).to.deep.equal({s100: 5, s101: 5, s102: 5, s103: 1, s104: 2});
    });

    const markOwnSheet = async (id: string, adasMark: string): Promise<void> => {
      const own = await TrialSheet.write(trial);
      await own.set(id, {[REVIEW]: '5'}).set('s100', {[REVIEW]: adasMark}).give();
    };

    it('merges through git, and lists a disputed cell until a new sheet settles it', async () => {
      await expectClonesToMerge(trial, () => markOwnSheet('s101', '1'),
        () => markOwnSheet('s102', '2'));
      expect(await printedBy(() => reportCourse(trial.open())))
        .to.match(/Two people changed the same cell.*is 2 by .* and not 1 by/)
        .and.not.include('Upload');
      expect(readReviews(trial)).to.deep.equal({s100: 2, s101: 5, s102: 5});
      await new TrialSheet(trial, trial.at('assistant/marking/lab-1.csv')).give();
      expect(status()).to.include('Two people');

      const settling = await TrialSheet.write(trial);
      expect(settling.row('s100')['to settle']).to.include('Code review was also set to 1');
      expect(await settling.give()).to.include('Nothing is new');
      await settling.keep().give();
      expect(status()).not.to.include('Two people');
    });

    it('merges through course merge', async () => {
      const [home, copy] = [trial.folder, trial.at('copy')];
      fs.cpSync(home, copy, {recursive: true});
      await markOwnSheet('s101', '1');
      trial.folder = copy;
      await markOwnSheet('s102', '2');
      expect(await printedBy(() => mergeIntoCourse(trial.open(), [home]))).to.include('Two people');
      expect(readReviews(trial)).to.deep.equal({s100: 2, s101: 5, s102: 5});
    });
  });
});
