/** Comments reach the right students, stand at the right lines, and never read as marks. */
import {expect} from 'chai';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {newAct} from '../../../../../harness/gradebook/journal/acts';
import {CourseJournal} from '../../../../../harness/gradebook/course-folder/course-journal';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import {readActLines} from '../../../../../harness/gradebook/journal/journal-lines';
import type {StaffComment} from '../../../../../harness/grade/model/grade';
import {feedbackOf, revealed} from '../../../../../harness/gradebook/reports/feedback';
import {summaryOf} from '../../../../../harness/gradebook/reports/formats/summary';
import {fullStatus} from '../../trials/status-text';
import {printedBy} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {
  BREAKS, gradeOfStudent, makeGradedTrial, readReviews, REVIEW, TrialSheet,
} from '../../trials/trial-sheet';

describe('a comment', () => {
  let trial: TrialCourse;
  let sheet: TrialSheet;
  const journal = (): string => journalFile(trial.open().resultsFolder);
  const commentsOf = (id: string): readonly StaffComment[] =>
    gradeOfStudent(trial, id).comments ?? [];
  const textsOf = (id: string): readonly string[] => commentsOf(id).map(({text}) => text);
  const placesOf = (id: string): readonly (string | undefined)[] =>
    commentsOf(id).map(({place}) => place && `${place.file}:${place.line}`);
  const adjust = (student: string, points?: string, reason?: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: '1', points, reason}));

  beforeEach(async () => {
    trial = await makeGradedTrial({formats: ['gradescope']});
    sheet = await TrialSheet.write(trial);
  });
  afterEach(() => trial.remove());

  describe('on a mistake', () => {
    const TEXT = 'Indexes start at 1.';

    it('reaches everybody who makes it, also later, and leaves with the mistake', async () => {
      expect(await sheet.set('mistake', {comment: TEXT}).give()).to.include('reaches 2 students');
      expect(commentsOf('s100'))
        .to.deep.equal([{lab: 1, text: TEXT, mistake: sheet.row('mistake')['id']}]);
      expect(textsOf('s102')).to.deep.equal([]);

      trial.handIn('late/s103', 3, {version: BREAKS});
      trial.handIn('late/s104', 3, {version: 'breaks new-entries-are-added'});
      trial.handIn('late/s100', 10, {day: 1, version: BREAKS});
      await trial.grade(1, 'late');
      expect(['s100', 's103', 's104'].map(textsOf)).to.deep.equal([[], [TEXT], []]);
      trial.corrections[1] = 1;
      await trial.regrade();
      expect(textsOf('s100')).to.deep.equal([TEXT]);
    });

    it('keeps its row after everybody has fixed the mistake', async () => {
      await sheet.set('mistake', {comment: TEXT}).give();
      for (const id of ['s100', 's101']) trial.handIn(`fixed/${id}`, 10, {day: 1});
      await trial.grade(1, 'fixed');
      expect((await TrialSheet.write(trial)).row('mistake'))
        .to.include({'made by': '0', 'comment': TEXT});
    });

    for (const [policy, isOnPage] of [
      [{reveal: {public: 'nothing'}}, false],
      [{visibility: {public: 'hidden'}}, false],
      [{visibility: {public: 'after_published'}}, true],
    ] as const) {
      it(`reveals no failure under ${JSON.stringify(policy)}`, async () => {
        trial.edit(policy);
        const printed = await sheet.set('mistake', {comment: TEXT})
          .set('s100', {comment: 'Clear names.'}).give();
        const grade = gradeOfStudent(trial, 's100');
        expect(printed.includes('hides that failure from 2')).to.equal(!isOnPage);
        expect(feedbackOf(grade).comments).to.have.length(isOnPage ? 2 : 1);
        expect(revealed(grade).comments).to.deep.equal([{lab: 1, text: 'Clear names.'}]);
        expect(trial.read('results/gradescope/s100.json'))
          .to.include('Clear').and.not.include(TEXT);
      });
    }
  });

  describe('that names a line', () => {
    const CELL =
      'Well done.\nlog.ts:2 Name this.\n  It is unclear.\nSee skeleton/framing.ts line 3.';

    it('stands at that line, beside others in the same cell', async () => {
      await sheet.set('s100', {comment: CELL}).give();
      expect(textsOf('s100')[1]).to.equal('log.ts:2 Name this.\n  It is unclear.');
      expect(placesOf('s100')).to.deep.equal([undefined, 'log.ts:2', 'framing.ts:3']);
    });

    it('may spell the place in any usual way', async () => {
      const spellings = [
        'log.ts: 2', 'log.ts : 2', 'Log.ts Line 2', 'log.ts, lines 2-3', 'log.ts: line 2',
        'log.ts (line 2)', 'log.ts(2,5)', 'log.ts#L2', 'log.ts l. 2', 'In `log.ts` at line 2:',
        'Line 2 of log.ts', 'lines 2 to 3 in skeleton/log.ts',
      ];
      const lines = spellings.map(spelling => `${spelling} Name this.`);
      const comment = ['Good.', ...lines, 'log.ts:3 Why?', 'framing.ts: 1 Short.'].join('\n');
      expect(await sheet.set('s100', {comment}).give()).not.to.include('not at that line');
      expect(textsOf('s100')).to.deep.equal(comment.split('\n'));
      expect(placesOf('s100'))
        .to.deep.equal([undefined, ...lines.map(() => 'log.ts:2'), 'log.ts:3', 'framing.ts:1']);
      expect(await sheet.give()).to.include('Nothing is new');
    });

    it('gets a warning and no place if the spelling is unclear', async () => {
      for (const unclear of ['log.ts 2', 'Line 2', 'log:2']) {
        expect(await sheet.set('s100', {comment: `${unclear} Why?`}).correct())
          .to.include(`if "${unclear}" names a line of code`);
        expect(placesOf('s100')).to.deep.equal([undefined]);
      }
      const comment = 'Call log.slice(2), with state.term: 3 and Node.js 22.';
      expect(await sheet.set('s100', {comment}).correct()).not.to.include('not at that line');
    });

    it('keeps the anchors that were stored when only one spelling counted', async () => {
      const checksum = gradeOfStudent(trial, 's100').labs[0]!.checksum!;
      const reason = 'Good.\nlog.ts: 2 Old.\nlog.ts:3 Why?\n  See log.ts: 1.';
      const anchors = [{index: 1, file: 'log.ts', line: 3, checksum, fileDigest: ''}];
      const who = {student: {id: 's100'}, submission: ''};
      const entry = {who, lab: 1, points: 0, reason, anchors};
      new CourseJournal(trial.open()).record(newAct({type: 'adjust', entries: [entry]}));
      expect(textsOf('s100'))
        .to.deep.equal(['Good.\nlog.ts: 2 Old.', 'log.ts:3 Why?\n  See log.ts: 1.']);
      expect(placesOf('s100')).to.deep.equal([undefined, 'log.ts:3']);

      const second = await TrialSheet.write(trial);
      await second.set('s100', {comment: `log.ts: 1 New.\n${reason}`}).give();
      expect(placesOf('s100')).to.deep.equal([undefined, 'log.ts:3', 'log.ts:1']);
    });

    it('loses its place, and keeps its text, once that file has changed', async () => {
      await sheet.set('s100', {comment: CELL}).give();
      trial.write('lab1/s100/log.ts', '// 9\nconst c = 3;\nconst d = 4;\n');
      await trial.grade(1, 'lab1/s100', {at: '2020-11-10 11:30'});
      expect(placesOf('s100')).to.deep.equal([undefined, undefined, 'framing.ts:3']);

      await (await TrialSheet.write(trial)).set('s100', {comment: `log.ts:3 New.\n${CELL}`}).give();
      expect(placesOf('s100')).to.deep.equal([undefined, undefined, 'framing.ts:3', 'log.ts:3']);
    });

    it('is about the code of its sheet, and not about a newer submission', async () => {
      trial.write('lab1/s100/log.ts', '// 9\nconst c = 3;\n');
      await trial.grade(1, 'lab1/s100', {at: '2020-11-10 11:30'});
      expect(await sheet.set('s100', {comment: 'log.ts:2 Old.'}).give()).to.include('has changed');
      expect(placesOf('s100')).to.deep.equal([undefined]);
    });

    it('gets a warning if the file or the line does not exist', async () => {
      const comment = 'log.ts:4 a\nlgo.ts:1 b\nhttp://uni.example:80/a.html:3';
      const printed = await sheet.set('s100', {comment}).set('s104', {comment: 'log.ts:1'}).give();
      expect(printed.match(/(?<=does not exist, because ).*?(?=\.)/g)).to.deep.equal(
        ['the file has 3 lines', 'the submission has no such file', 'nothing was graded']);
      expect(placesOf('s100')).to.deep.equal([undefined, undefined, undefined]);
    });
  });

  it('is whole in every report, as text and never as a mark', async () => {
    trial.reports = ['csv', 'json'];
    const comment = `=SUM(A1) ${'word '.repeat(200)}end\nsecond line`;
    await sheet.set('s104', {comment}).give();
    expect(JSON.parse(trial.read('results/s104.json')))
      .to.deep.include({comments: [{lab: 1, text: comment}]}).and.not.have.property('adjustments');
    expect(JSON.parse(trial.read('results/s100.json'))).not.to.have.property('comments');
    expect(trial.read('results/grades.csv')).to.match(/,Lab 1: =SUM.*end second line\n/);
    expect(trial.read('results/gradescope/s104.json')).to.include('end\\n    second line');
  });

  it('reaches only the partners to whom it is given', async () => {
    trial.handIn('pair/s103+s104', 10);
    await trial.grade(1, 'pair');
    const second = await TrialSheet.write(trial);
    expect(await second.set('s103', {comment: 'Good.'}).give())
      .to.include('these partners got nothing: Eve Stone (s104)');
    expect(textsOf('s104')).to.deep.equal([]);
    await second.set('s104', {comment: 'Good.'}).give();
    expect(gradeOfStudent(trial, 's104'))
      .to.deep.include({submission: 's103+s104 (Eve Stone)', comments: [{lab: 1, text: 'Good.'}]});
  });

  it('follows an anonymous submission to its student, with the marks', async () => {
    trial.edit({columns: {review: {points: 5, title: 'Code review', lab: 1}}});
    for (const [name, points] of [['aa', 3], ['bb', 4], ['cc', 5]] as const) {
      trial.handIn(`hidden/anon_${name}`, points);
    }
    await trial.grade(1, 'hidden');
    const second = await TrialSheet.write(trial);
    await second.set('anon_aa', {comment: 'log.ts:1 Good.', [REVIEW]: '3'})
      .set('anon_cc', {[REVIEW]: '1'}).give();
    for (const [id, points] of [['s103', 3], ['s104', 4], ['s101', 5], ['s102', 5]] as const) {
      trial.handIn(`named/${id}`, points);
    }
    await trial.grade(1, 'named');
    await second.set('anon_bb', {[REVIEW]: '2'}).give();
    expect(readReviews(trial)).to.deep.equal({s103: 3, s104: 2});
    expect(placesOf('s103')).to.deep.equal(['log.ts:1']);
    expect(fullStatus(trial.open())).to.match(/reach nobody[^-]*- anon_cc$/m);
    const last = await TrialSheet.write(trial, {out: trial.at('last.csv')});
    for (const id of ['s100', 's101', 's102']) last.set(id, {[REVIEW]: '4'});
    expect(await last.give()).to.include('Check course status before you upload');
  });

  it('survives compact and a new id, and can still be undone', async () => {
    await sheet.set('s100', {comment: 'log.ts:2 Good.'}).give();
    compactJournal(journal());
    await printedBy(() => undoInCourse(trial.open()));
    expect(placesOf('s100')).to.deep.equal([]);
    await sheet.give();
    trial.write('course/students.csv', trial.read('students.csv').replace('s100', 's900'));
    expect(placesOf('s900')).to.deep.equal(['log.ts:2']);
  });

  it('is forgotten with its student, and no old sheet brings it back', async () => {
    sheet.set('s100', {comment: 'A private matter.'}).set('mistake', {comment: 'Count from 1.'});
    await sheet.set('s101', {comment: 'Like Ada Lovelace.'}).give();
    const outside = sheet.copyTo('outside.csv');
    await printedBy(() => forgetInCourse(trial.open(), 'ada'));
    expect(trial.read('marking/lab-1.csv')).not.to.include('private');
    expect(await outside.give()).to.include('fits no student').and.include('Nothing is new');
    expect(JSON.stringify(readActLines(journal()))).not.to.match(/private|Lovelace/);
    expect(textsOf('s101')).to.deep.equal(['Like (forgotten).', 'Count from 1.']);
  });

  describe('from course adjust', () => {
    it('is repeated in the last line, which adds a full stop only if it has none', async () => {
      expect(await adjust('ada', '+1', 'Well explained.')).to.include(': Well explained. Nobody');
      expect(await adjust('ada', '0', 'Very tidy!')).to.include(': Very tidy! Nobody');
      expect(await adjust('ada', '-1', 'no tests')).to.include(': no tests. Nobody');
    });

    it('is what 0 points are, and follows the sheet\'s comments', async () => {
      await sheet.set('s100', {comment: 'log.ts:3 Why?\nTidy.'}).give();
      expect(await adjust('ada', '0', 'Nice.\nlog.ts:2 Short.')).to.include('Commented on lab 1');
      await adjust('ada', '+0', 'Nice.');
      expect(placesOf('s100')).to.deep.equal(['log.ts:3', undefined, undefined, 'log.ts:2']);
      expect(textsOf('s100').slice(1, 3)).to.deep.equal(['Tidy.', 'Nice.']);
      expect(gradeOfStudent(trial, 's100')).not.to.have.property('adjustments');
    });

    it('is what an earlier kit stored as 0 points', () => {
      const entry = {who: {student: {id: 's100'}, submission: ''}, lab: 2, points: 0, reason: 'Hi'};
      new CourseJournal(trial.open()).record(newAct({type: 'adjust', entries: [entry]}));
      const grade = gradeOfStudent(trial, 's100');
      expect(grade.comments).to.deep.equal([{lab: 2, text: 'Hi'}]);
      expect(summaryOf(grade, {showsTotal: true})).not.to.include('from the instructor');
    });

    it('may be a reason of several paragraphs', async () => {
      const reason = `${'Name this condition. '.repeat(40).trim()}\n\nOtherwise fine.`;
      await adjust('ada', '-1', reason.replaceAll('\n', '\r\n'));
      const grade = gradeOfStudent(trial, 's100');
      expect(grade.adjustments).to.deep.equal([{lab: 1, points: -1, reason}]);
      expect(summaryOf(grade, {showsTotal: true})).to.include('\n\n    Otherwise fine.');
    });

    it('skips a list\'s repeated line, and warns of a typed one', async () => {
      const list = 'id,points,reason\ns100,-2,long functions\n';
      expect(await adjust(trial.write('style.csv', list))).not.to.include('already');
      expect(await adjust(trial.write('style.csv', `${list}s101,-2,long functions\n`)))
        .to.match(/^Skipped.*: Ada Lovelace \(s100\) -2\. .* another reason\.$/m);
      expect(gradeOfStudent(trial, 's100').adjustments).to.have.length(1);
      expect(await adjust('ben', '-2', 'long functions')).to.include('counts again');
      expect(await adjust('ben', '-2', 'another reason')).not.to.include('already');
    });
  });
});
