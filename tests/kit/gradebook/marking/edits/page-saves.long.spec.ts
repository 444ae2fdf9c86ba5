/** A save on a page changes entries, and knows what its marker saw. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {compactJournal} from '../../../../../harness/gradebook/commands/compact-journal';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {journalFile} from '../../../../../harness/gradebook/journal/journal';
import type {EditAnswer} from '../../../../../harness/gradebook/marking/edits/protocol';
import {historyIn} from '../../../../../harness/gradebook/upkeep/undo';
import {expectClonesToMerge} from '../../trials/course-clones';
import {idOf, printedBy, tickOnEachLook} from '../../trials/trial-course';
import type {TrialCourse} from '../../trials/trial-course';
import {
  ADJUSTMENT, COMMENT, expectSaved, makeEdit, onLine, REVIEW_MARK, TrialPage,
} from '../../trials/trial-page';
import {makeGradedTrial, REASON, REVIEW, TrialSheet} from '../../trials/trial-sheet';
import {expectConflict, savedMarks, VAGUE} from './saved-marks';

const AWKWARD_TEXTS = [
  '  indented\n\n\nlog.ts:3 is another line\n  see line 2 of log.ts\n\\\n\\ log.ts:\\2',
  '=1+1 <script>"a", b; &amp;</script> é 😀', 'log.ts:1 looks like a place', '\'=1', '#NAME?',
];

describe('a save on a page', () => {
  let trial: TrialCourse;
  let page: TrialPage;
  let minute: number;
  const {journal, status, comments, unmarked, markApart} = savedMarks(() => trial, () => page);
  const undo = (): Promise<string> => printedBy(() => undoInCourse(trial.open()));
  const offered = (student: string): readonly string[] =>
    page.open(student).doubts[0]!.rows.map(({text}) => text.replace(/^.*?: /, ''));
  const resubmit = (name: string): Promise<string> => {
    trial.handIn(`lab1/${name}`, 10, {version: `${minute}\n\nconst c = 3;`});
    return trial.grade(1, `lab1/${name}`, {at: `2020-11-10 11:${minute++}`});
  };

  beforeEach(async () => {
    minute = 10;
    tickOnEachLook();
    trial = await makeGradedTrial();
    page = new TrialPage(trial);
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('merges with saves on other lines, and fills the cells of a sheet', async () => {
    const marks = page.open('Ada');
    expectSaved(page.send(makeEdit(marks, onLine(2), 'Name this.\nIt is a term.')));
    expectSaved(page.send(makeEdit(marks, onLine(3), 'Unused.')));
    expectSaved(page.send(makeEdit(marks, COMMENT, 'Clear.')));
    expectSaved(page.send(makeEdit(marks, REVIEW_MARK, ' 3,5')));
    const saved = expectSaved(page.send(makeEdit(marks, ADJUSTMENT, {value: '3', reason: 'Oral'})));
    expect(saved.notes).to.deep.equal(['With this adjustment, lab 1 has 11 of 10 points.']);
    expect(expectSaved(page.set('mistake', COMMENT, 'See §5.3.')).notes.join())
      .to.include('reaches 2 students');
    expect((await TrialSheet.write(trial)).row('s100')).to.include({
      [REVIEW]: '3.5', adjustment: '3', [REASON]: 'Oral',
      comment: 'log.ts:2 Name this.\n  It is a term.\nlog.ts:3 Unused.\nClear.',
    });

    expectSaved(page.set('Ada', onLine(2), ''));
    expect(comments('s100')).to.deep.equal(['3|log.ts:3 Unused.', 'Clear.', 'See §5.3.']);
    expect(await undo()).to.include('(Removed the comment on log.ts:2 for Ada Lovelace (s100) in');
    expect(page.read('Ada', onLine(2))).to.equal('Name this.\nIt is a term.');
  });

  it('keeps any text as typed, also through a sheet', async () => {
    for (const [student, text] of AWKWARD_TEXTS.entries()) {
      if (student < 3) expectSaved(page.set(idOf(student), onLine(1), text));
      expectSaved(page.set(idOf(student), COMMENT, text));
      expect(comments(idOf(student)).at(-1)).to.equal(text);
    }
    const sheet = await TrialSheet.write(trial);
    expect(await sheet.give()).to.include('Nothing is new');
    await sheet.set('s100', {comment: `${sheet.row('s100')['comment']}\nlog.ts: 3 New`}).give();
    const [text] = AWKWARD_TEXTS;
    const values = (): readonly string[] => page.open('Ada').entries.map(({value}) => value);
    expect(values()).to.deep.equal(['', '', text, text, 'log.ts: 3 New']);
    expectSaved(page.set('Ada', onLine(1), ''));
    expect(values()).to.deep.equal(['', '', text, 'log.ts: 3 New']);
  });

  it('refuses in one sentence what a sheet cannot hold, and records nothing', () => {
    const before = journal();
    const ada = page.open('Ada');
    const faults = [
      [makeEdit(ada, REVIEW_MARK, '6'), '6 is more than the 5 points that it is worth.'],
      [makeEdit(ada, REVIEW_MARK, '-1'), 'below 0'],
      [makeEdit(ada, ADJUSTMENT, 'two'), 'not a number'],
      [makeEdit(ada, ADJUSTMENT, {value: '1', reason: ' x'}), 'cannot begin with a space'],
      [makeEdit(ada, {kind: 'column', name: 'oral'}, '1'), 'no such column'],
      [makeEdit(ada, onLine(4), 'x'), 'the file has 3 lines'],
      [makeEdit(ada, onLine(1, '../course.json'), 'x'), 'no such file'],
      [makeEdit(ada, COMMENT, 'a\u001b[0mb'), 'control character'],
      [makeEdit(ada, onLine(1), 'x'.repeat(9_999)), 'the limit is 10000'],
      [makeEdit(page.open('Dan'), onLine(1), 'x'), 'nothing was graded'],
      [makeEdit(page.open('mistake'), ADJUSTMENT, '1'), 'takes only a comment'],
      [{...makeEdit(ada, COMMENT, 'x'), subject: '1/no-such-rule'}, 'no longer has'],
      [{...makeEdit(ada, COMMENT, 'x'), seen: {...ada.seenOnEmptyLine, checksum: '..'}}, 'no edit'],
      [makeEdit(ada, COMMENT, {value: '', points: '-1'}), 'both a text and points'],
      [makeEdit(ada, COMMENT, {value: 'x', points: '-11'}), 'more than the 10 points'],
      [makeEdit(ada, onLine(4), VAGUE), 'the file has 3 lines'],
      [makeEdit(page.open('mistake'), COMMENT, VAGUE), 'takes no points'],
      [makeEdit(page.open('rubric'), COMMENT, 'x'), 'both a text and points'],
      [null, 'no edit'],
    ] as const;
    for (const [edit, words] of faults) {
      expect(page.send(edit), words).to.include({outcome: 'refused'})
        .and.to.have.property('text').that.includes(words);
    }
    expect(journal()).to.equal(before);
  });

  it('names the cause of a conflict, and saves once the marker insists', async () => {
    page.set('Ada', onLine(2), 'First.');
    const stale = makeEdit(page.open('Ada'), onLine(2), 'Mine.');
    page.set('Ada', onLine(2), 'Theirs.');
    const sheet = await TrialSheet.write(trial);
    await sheet.set('s100', {comment: 'log.ts:2 Theirs.\nlog.ts:3 More.', [REVIEW]: '2'}).give();
    const {theirs, mine} = expectConflict(page.send(stale), 'colleague', 'Theirs.');
    expect(mine.value).to.equal('Mine.');
    expectSaved(page.send({...stale, id: 'second-try', seen: theirs.seen}));

    const marks = page.open('Ada');
    await undo();
    expectConflict(page.send(makeEdit(marks, onLine(2), 'Again.')), 'undo', 'Theirs.');
    await sheet.set('s100', {[REVIEW]: '4'}).give();
    expect(expectConflict(page.send(makeEdit(marks, REVIEW_MARK, '1')), 'sheet', '4').text)
      .to.include('lab-1.csv');
    const adjustment = {student: 's100', part: '1', points: '+1', reason: 'Oral'};
    await printedBy(() => adjustPoints(trial.open(), adjustment));
    expectConflict(page.send(makeEdit(marks, ADJUSTMENT, '2')), 'colleague', '1');
    await resubmit('s100');
    expectConflict(page.send(makeEdit(marks, onLine(1), 'Late.')), 'resubmission', '');
  });

  it('counts once if it is sent again, even after a later change or an undo', async () => {
    const edit = makeEdit(page.open('Ada'), REVIEW_MARK, '3');
    expectSaved(page.send(edit));
    page.set('Ada', REVIEW_MARK, '');
    const before = journal();
    expectSaved(page.send(edit));
    expect(journal()).to.equal(before);
    await undo();
    await undo();
    expectConflict(page.send(edit), 'undo', '');
    expectSaved(page.send({...edit, value: '4'}));
    expect(page.read('Ada', REVIEW_MARK)).to.equal('4');
  });

  it('confirms no comment on an earlier submission until the marker says so', async () => {
    page.set('Ada', COMMENT, 'Slow.');
    page.set('Ada', onLine(2), 'Old.');
    page.set('Ada', ADJUSTMENT, {value: '2', reason: 'A bracket.'});
    await resubmit('s100');
    expectSaved(page.set('Ada', onLine(2), 'New.'));
    expect(comments('s100')).to.deep.equal(
      ['Slow.|an earlier submission', 'log.ts:2 Old.|an earlier submission', '2|log.ts:2 New.']);
    expect(page.open('Ada').entries.map(({address}) => address.kind)).to.include('former line');
    expect(page.describe().doubts).to.have.length(1);
    expect(offered('Ada')).to.deep.equal(['2 · A bracket.', 'Slow.', 'Old.', '']);
    expect(page.compareCode('Ada')[0]).to.include({title: 'log.ts:1'})
      .and.to.have.property('lines').that.includes('+const c = 3;');
    expectSaved(page.settle('Ada', 'Keep', 'Adjustment'));
    expectSaved(page.settle('Ada', 'Remove all'));
    expect(comments('s100')).to.deep.equal(['2|log.ts:2 New.']);
    expect(status()).not.to.include('another submission');
    await undo();
    expectSaved(page.settle('Ada', 'Keep all'));
    expect(comments('s100')[0]).to.equal('Slow.');
    expect(status()).not.to.include('another submission');
  });

  it('keeps equal comments on two submissions apart, also after a sheet', async () => {
    page.set('Ada', onLine(2), 'Still wrong.');
    await resubmit('s100');
    page.set('Ada', onLine(2), 'Still wrong.');
    expect(await (await TrialSheet.write(trial)).keep('s100').give()).to.include('Kept: ');
    expect(comments('s100')).to.have.length(2);
    expect(page.read('Ada', onLine(2))).to.equal('Still wrong.');
  });

  it('is undone without a later comment', async () => {
    page.set('Ada', onLine(1), 'First.');
    const {number} = historyIn(journalFile(trial.open().resultsFolder)).at(-1)!;
    page.set('Ada', onLine(2), 'Second.');
    await printedBy(() => undoInCourse(trial.open(), number));
    expect(comments('s100')).to.deep.equal(['2|log.ts:2 Second.']);
  });

  it('says what a later save keeps of an undone sheet', async () => {
    const sheet = await TrialSheet.write(trial);
    await sheet.set('s100', {adjustment: '2', [REASON]: 'Orl', comment: 'Wrong row.'}).give();
    const {number} = historyIn(journalFile(trial.open().resultsFolder)).at(-1)!;
    page.set('Ada', ADJUSTMENT, {value: '2', reason: 'Oral'});
    page.set('Ada', onLine(2), 'Second.');
    expect(await printedBy(() => undoInCourse(trial.open(), number)))
      .to.include(`Because of change ${number + 1}, lab 1's adjustment`);
    expect(page.read('Ada', ADJUSTMENT)).to.equal('2');
    expect(comments('s100')).to.deep.equal(['2|log.ts:2 Second.']);
  });

  it('settles a bonus that was entered twice', async () => {
    const bonus = {student: 's102', part: '1', points: '+1', reason: 'Oral'};
    await printedBy(() => adjustPoints(trial.open(), bonus));
    await printedBy(() => adjustPoints(trial.open(), bonus));
    expect(status()).to.include('entered twice');
    expect(expectSaved(page.settle('Cleo', 'Keep')).marks)
      .to.deep.include({points: 12, doubts: []});
    expect(status()).not.to.include('entered twice');
  });

  it('leaves a dispute between clones, which one click settles', async () => {
    const markAs = (line: number, value: string) => (): Promise<unknown> => {
      page.set('Ada', onLine(line), `On ${line}.`);
      return Promise.resolve(page.set('Ada', ADJUSTMENT, {value, reason: `For ${line}`}));
    };
    await expectClonesToMerge(trial, markAs(1, '1'), markAs(2, '2'));
    expect(status()).to.include('Two people');
    expect(offered('Ada')).to.deep.equal(['2 · For 2', '1 · For 1']);
    const unaware = makeEdit(page.open('Ada'), ADJUSTMENT, '3');
    const seen = {...unaware.seen, acts: unaware.seen.acts.slice(0, 1)};
    expectConflict(page.send({...unaware, seen}), 'colleague', '1');
    expect(expectSaved(page.settle('Ada', 'Keep this', 'For 1')).marks.points).to.equal(9);
    expect(comments('s100')).to.deep.equal(['1|log.ts:1 On 1.', '2|log.ts:2 On 2.']);
    expect(status()).not.to.include('Two people');
  });

  it('gives no marker the reason of another in a dispute', () => {
    const adjust = (student: string, value: string, reason = ''): EditAnswer =>
      page.set(student, ADJUSTMENT, {value, reason});
    markApart(() => [adjust('Ada', '-2', 'Copied'), adjust('Ben', '1', 'First')],
      () => [adjust('Ada', '0'), adjust('Ben', '2', 'Second')]);
    expect(offered('Ada')).to.deep.equal(['0', '-2 · Copied']);
    expect(offered('Ben')).to.deep.equal(['2 · Second', '1 · First']);
    expect(expectSaved(page.settle('Ada', 'Keep this')).marks.doubts).to.deep.equal([]);
    expect(comments('s100')).to.deep.equal([]);
  });

  it('shows three versions of a comment as they were typed, and can keep them all', () => {
    const texts = ['Wrong.\n\nSee Figure 8, and log.ts:3.', 'Second.', 'Third.'];
    page.set('Ada', onLine(2), 'Here.');
    markApart(...texts.map(text => () => page.set('Ada', onLine(2), text)));
    expect(offered('Ada')).to.have.members([...texts, '']);
    expect(expectSaved(page.settle('Ada', 'Keep all')).marks.doubts).to.deep.equal([]);
    expect(comments('s100')).to.have.length(3);
  });

  it('settles a removal against a change, and confirms nothing by that', async () => {
    page.set('Ada', onLine(2), 'Here.');
    markApart(() => page.set('Ada', onLine(2), 'Changed.'), () => page.set('Ada', onLine(2), ''));
    await resubmit('s100');
    expect(offered('Ada')).to.deep.equal(['(removed)', 'Changed.']);
    const {doubts} = expectSaved(page.settle('Ada', 'Keep this', 'Changed.')).marks;
    expect(doubts.map(({kind}) => kind)).to.deep.equal(['other submission']);
  });

  it('keeps no mark for a submission that came after the box was drawn', async () => {
    page.set('Ada', ADJUSTMENT, '1');
    await resubmit('s100');
    const {settling} = page.open('Ada').doubts[0]!.rows[0]!.choices[0]!;
    await resubmit('s100');
    expect(page.send({...settling, id: 'too-late'}).outcome).to.equal('refused');
    fs.rmSync(trial.at('course/hand-ins'), {recursive: true});
    expect(page.compareCode('Ada')[0]!.title).to.include('cannot be compared');
  });

  it('compares no code while names are hidden', async () => {
    trial.handIn('hidden/anon_x9Yab', 7);
    await trial.grade(1, 'hidden/anon_x9Yab');
    page.set('anon_x9Yab', COMMENT, 'Slow.');
    await resubmit('anon_x9Yab');
    expect(page.compareCode('anon_x9Yab'))
      .to.deep.equal([{title: 'The code is not shown while names are hidden.', lines: []}]);
  });

  it('comments, ticks and settles for a whole group', async () => {
    const sendForBoth = (edit: object): unknown =>
      expect(expectSaved(page.send({...edit, isForGroup: true})).notes).to.deep.equal([]);
    trial.handIn('lab1/s103+s104', 7);
    await trial.grade(1, 'lab1/s103+s104');
    for (const text of ['Typo', 'Fixed']) sendForBoth(makeEdit(page.open('Dan'), COMMENT, text));
    sendForBoth(makeEdit(page.open('Dan'), onLine(1), VAGUE));
    expect(page.findItem(VAGUE.value).studentCount).to.equal(2);
    sendForBoth(page.makeTick('Dan', VAGUE.value));
    await resubmit('s103+s104');
    sendForBoth({...page.open('Dan').doubts[0]!.rows[0]!.choices[0]!.settling, id: 'for-both'});
    expect(comments('s104')).to.deep.equal(['Fixed']);
    expect(expectSaved(page.set('Dan', REVIEW_MARK, '2')).notes).to.deep.equal([]);
  });

  it('lists a mark on a refused anonymous submission that has lost its owner', async () => {
    trial.write('hidden/anon_x9Yab.zip', 'no archive');
    trial.handIn('hidden/anon_k2Pqr', 5);
    await trial.grade(2, 'hidden');
    expectSaved(new TrialPage(trial, 2).set('anon_x9Yab', ADJUSTMENT, '7'));
    expect(status()).not.to.include('reach nobody');
    trial.write('shown/s100.zip', 'no archive');
    trial.handIn('shown/s101', 5);
    await trial.grade(2, 'shown');
    expect(status()).to.match(/reach nobody.*anon_x9Yab/);
  });

  it('keeps a general comment on the new submission apart from an older one', async () => {
    page.set('Ada', COMMENT, 'Old.');
    await resubmit('s100');
    const comment = {student: 's100', part: '1', points: '0', reason: 'New.'};
    await printedBy(() => adjustPoints(trial.open(), comment));
    page.set('Ada', onLine(2), 'Line.');
    expectSaved(page.settle('Ada', 'Remove'));
    expect(comments('s100')).to.deep.equal(['New.', '2|log.ts:2 Line.']);
  });

  it('survives an older sheet, compact, and the forgetting of another student', async () => {
    const sheet = await TrialSheet.write(trial);
    page.set('Ada', onLine(2), 'Kept.');
    page.set('Ben', COMMENT, 'Gone.');
    await sheet.set('s100', {[REVIEW]: '4'}).give();
    compactJournal(journalFile(trial.open().resultsFolder));
    await printedBy(() => forgetInCourse(trial.open(), 's101'));
    expect(journal()).not.to.match(/Gone|Moog/);
    expect(page.open('Ada').entries.map(({value}) => value)).to.deep.equal(['4', '', 'Kept.']);
    expect(page.describe().doubts).to.deep.equal([]);
  });

  it('reaches a whole group in one act, but replaces no partner\'s own value', async () => {
    trial.edit({columns: {review: {points: 5, lab: 1}}});
    trial.handIn('pair/s103+s104', 7);
    await trial.grade(1, 'pair');
    const setForBoth = (mark: string): EditAnswer =>
      page.send({...makeEdit(page.open('Dan'), REVIEW_MARK, mark), isForGroup: true});
    expectSaved(setForBoth('3'));
    expectSaved(setForBoth('4'));
    expect(page.read('Eve', REVIEW_MARK)).to.equal('4');
    expect(await undo()).to.include('for Dan Roe (s103), Eve Stone (s104)');
    page.set('Eve', REVIEW_MARK, '1');
    expect(expectSaved(setForBoth('5')).notes.join()).to.include('Eve Stone (s104), who has anot');
    expect(page.read('Eve', REVIEW_MARK)).to.equal('1');
  });

  it('tells no name while the lab is anonymous', async () => {
    trial.handIn('hidden/anon_x9Yab', 7);
    trial.handIn('hidden/anon_k2Pqr', 5);
    await trial.grade(2, 'hidden');
    page = new TrialPage(trial, 2);
    const saved = expectSaved(page.set('anon_x9Yab', ADJUSTMENT, '0'));
    expect(unmarked()).to.deep.equal(['anon_k2Pqr']);
    expect(JSON.stringify([saved, page.describe()])).not.to.match(/Ada|Ben|Dan|"s10\d"|school/);
  });

  it('says who is unmarked, with a column of the lab, of no lab, or none', () => {
    expect(unmarked()).to.deep.equal(['Ada', 'Ben', 'Cleo']);
    page.set('Ada', onLine(1), 'Good.');
    page.set('Ben', ADJUSTMENT, '0');
    expect(unmarked()).to.deep.equal(['Cleo']);
    expect(comments('s101')).to.deep.equal([]);
    page.set('Cleo', REVIEW_MARK, '0');
    expect(unmarked()).to.deep.equal(['Cleo']);
    const style = {points: 2, lab: 1};
    trial.edit({columns: {review: {points: 5}, style}});
    page.set('Ada', {kind: 'column', name: 'style'}, '2');
    expect(unmarked()).to.have.members(['Ben', 'Cleo', 'Dan', 'Eve']);
    trial.edit({columns: {review: {points: 5, lab: 2}, style}});
    expect(page.set('Ada', REVIEW_MARK, '1').outcome).to.equal('refused');
  });

  it('offers earlier comments again, the most frequent first', () => {
    for (const name of ['Ada', 'Ben']) page.set(name, onLine(1), 'Name this.');
    page.set('Cleo', ADJUSTMENT, {value: '-1', reason: 'Late demo'});
    expect(page.describe().earlierTexts).to.deep.equal([
      {kind: 'comment', text: 'Name this.', count: 2},
      {kind: 'reason', text: 'Late demo', count: 1},
    ]);
  });
});
