/** A term against each recorded Moodle. Each test goes on where the one before it has ended. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {gradebookPoints} from '../../../../harness/grade/model/grade';
import {filesBelow} from '../../compatibility/archive';
import {ALL_REPORTS} from '../trials/trial-shortcuts';
import {printedBy, tickOnEachLook} from '../trials/trial-course';
import {ConnectedCourse, failureOf} from './connected-course';
import {RecordedMoodle, RELEASES, TOKEN} from './recorded-moodle';

/** Ada has this number on both sites. */
const ADA = '4';
const PUNCTUAL = {at: '2020-10-16 12:00'};

function pointsIn(trial: ConnectedCourse, lab: number) {
  return Object.fromEntries(currentGrades(trial.open()).grades
    .map(grade => [grade.student!.email!.split('@')[0], gradebookPoints(grade, lab)]));
}

for (const release of RELEASES) describe(`a term with Moodle ${release}`, () => {
  const moodle = new RecordedMoodle('term', release);
  const locksReleasedGrades = release === '5.3.2';
  let trial: ConnectedCourse;
  let printed: string;
  before(async () => {
    await moodle.start();
    trial = new ConnectedCourse(moodle.address);
    trial.reports = ALL_REPORTS;
  });
  after(() => {
    moodle.stop();
    trial.remove();
  });

  it('gives no 0 by a fetch that began before the deadline, but by the next one', async () => {
    const early = new ConnectedCourse(moodle.address);
    const clock = tickOnEachLook('2020-10-14');
    try {
      moodle.play('fetch');
      moodle.intercept = () => {
        clock.setSystemTime(Math.max(clock.now, Date.parse('2020-11-20')));
        return false;
      };
      await early.fetch(1);
      await printedBy(() => compactCourse(early.open()));
      expect(pointsIn(early, 1)).to.include({ada: 6, eva: undefined});
      moodle.play('fetch');
      await early.fetch(1);
      await printedBy(() => compactCourse(early.open()));
      expect(pointsIn(early, 1)).to.include({ada: 6, eva: 0});
    } finally {
      sinon.restore();
      early.remove();
    }
  });

  it('names a saved filter, and gives no 0 to those whom it hides', async () => {
    moodle.play('filtered');
    expect(await trial.fetch(1)).to.match(/saved filter.*Eva Novak/);
    expect(pointsIn(trial, 1)).to.include({ada: 6, eva: undefined});
  });

  it('fetches times, an extension, an override and the work before a reopening', async () => {
    moodle.play('fetch');
    expect(await trial.fetch(1))
      .to.match(/no 0 yet.*Sam Hidden.*suspended/).and.not.include('--moodle');
    expect(pointsIn(trial, 1)).to.deep.equal(
      {ada: 6, max: 6, kim1: 6, zoe: 6, kim2: 5, eva: 0, ola: 0, sam: undefined});
  });

  it('sends nothing while a sender is unknown, in a dry run, or without a yes', async () => {
    moodle.play('look');
    trial.handIn('mail/homework', 8);
    await trial.grade(1, 'mail/homework', PUNCTUAL);
    expect(await failureOf(trial.upload(1))).to.include('1 item can still change a grade');
    await printedBy(() => undoInCourse(trial.open()));
    trial.edit({students: {'sam@uni.example': {excused: [1, 2]}}});
    expect(await trial.upload(1, {dryRun: true})).to.include('7 students, and Moodle notifies 7');
    expect(await failureOf(trial.upload(1, {}))).to.include('add --yes');
    expect(await trial.upload(1, {ask: () => Promise.resolve(false)})).to.include('Nothing was');
    expect(moodle.listSaves()).to.deep.equal([]);
  });

  it('sends the rest of the class while an item can change only one student', async () => {
    const other = new ConnectedCourse(moodle.address);
    try {
      moodle.play('fetch');
      await other.fetch(1);
      other.write('mail/ada@uni.example/report.pdf', '%PDF-1.4');
      await other.grade(1, 'mail/ada@uni.example', {...PUNCTUAL, anyway: true});
      moodle.play('broken');
      // The recording ends before the grades are read back.
      await failureOf(other.upload(1));
      expect(moodle.listSaves().map(({form}) => form.get('userid')))
        .to.have.length(6).and.not.include(ADA);
      moodle.play('look');
      expect(await other.upload(1, {dryRun: true})).to.include('of 6 students')
        .and.match(/Left alone:\n.*Ada.*, 6 here, but .*course status not-judged/);
    } finally {
      other.remove();
    }
  });

  it('finishes a run that broke off, and then sends nothing more', async () => {
    moodle.play('broken');
    moodle.intercept = ({key}, response) =>
      moodle.listSaves().length === 7 && !key.includes('save_grade') &&
      !!response.writeHead(500).end();
    expect(await failureOf(trial.upload(1))).to.match(/^WrongUse: .* status 500/);
    moodle.play('repeat');
    expect(await trial.upload(1)).to.match(/Nothing was sent. Moodle has lab 1 as.*\nexit 0/);
  });

  it('has sent a page that says why a missed lab is 0', async () => {
    const form = new FormData();
    const url = moodle.requests.map(request => request.url).filter(own => own.endsWith('.html'));
    const pages = await Promise.all(url.map(own => moodle.answer({url: own, form, key: ''})));
    expect(pages.filter(page => page.includes('Eva Novak')).join())
      .to.match(/"count">0<.*Not handed in.*Due 16 October/s);
  });

  it('sends no new page for a midterm', async () => {
    moodle.play('repeat');
    trial.edit({columns: {midterm: {points: 20}}});
    await printedBy(() =>
      adjustPoints(trial.open(), {student: 'ada@uni.example', part: 'midterm', points: '13.37'}));
    expect(await trial.upload(1)).to.include('Nothing was sent.');
  });

  it('corrects and clears its own grades, and leaves all that staff have done', async () => {
    moodle.play('correction');
    const excused = {excused: [1, 2]};
    trial.edit({
      students: {'sam@uni.example': excused, 'eva@uni.example': {excused: [1]}},
      late: {penaltyPerDay: 0.5},
    });
    printed = await trial.upload(1);
    expect(printed).to.include('(eva@uni.example): 0 -> no grade')
      .and.include('(kim2@uni.example): 5 -> 1')
      .and.match(/kim1.*somebody else has set this mark/).and.match(/zoe.*is overridden/)
      .and.match(/max.*somebody else's file: notes.txt/).and.match(/ola.*a newer submission/)
      .and.match(/exit 1$/);
    expect(moodle.listSaves().map(({key}) => key).join()).to.include('<p>Late &amp; good</p>');
  });

  it('saves each member of a group, and keeps an unreleased grade so', async () => {
    moodle.play('groups');
    await trial.fetch(2);
    expect(pointsIn(trial, 2)).to.include({ada: 6, kim1: 6, max: 1, zoe: 1, eva: 0});
    // Only Zoë's grade is unreleased and sent, so the requests for all grades come in one order.
    printed = await trial.upload(2);
    if (locksReleasedGrades) {
      expect(printed).to.match(/ada.*is "Released"/).and.include('back: 1 of 1');
      expect(moodle.listSaves().map(({form}) => form.get('workflowstate')))
        .to.deep.equal(['inreview']);
      return;
    }
    expect(printed).to.include('4 students, and Moodle notifies 3').and.include('back: 4 of 4');
    expect(moodle.listSaves().map(({form}) => form.get('workflowstate')))
      .to.have.members(['released', 'released', 'released', 'inreview']);
  });

  it('leaves a tutor\'s unreleased comments, also in a group without work', () => {
    expect(printed).to.match(/eva.*Moodle hides what staff/).and.match(/kim2.*Moodle hides what/);
  });

  it('keeps what a tutor has saved during an upload, and names a held grade', async () => {
    // He commented on Zoë's grade before it was read back. He marks Max after the comparison.
    moodle.play('meanwhile');
    trial.edit({
      students: {'sam@uni.example': {excused: [1, 2]}, 'ada@uni.example': {held: 'a talk'}},
      late: {penaltyPerDay: 0.1},
    });
    const ofMax = locksReleasedGrades
      ? /max.*is "Released"/
      : /Not sent:\n.*max.*: 9 in Moodle, 5 here, but somebody has just saved/;
    expect(await trial.upload(2)).to.match(/zoe.*Moodle hides what staff/).and.match(ofMax)
      .and.match(/ada.*held back/).and.match(/exit 1$/);
    expect(moodle.listSaves()).to.deep.equal([]);
  });

  it('writes the token into no file and no address', () => {
    const files = filesBelow(trial.folder).map(file => path.resolve(trial.folder, file));
    expect(files.filter(file => fs.readFileSync(file).includes(TOKEN))).to.deep.equal([]);
    expect(moodle.requests.filter(({url}) => url.includes(TOKEN))).to.deep.equal([]);
  });

  it('forgets what it has sent to a forgotten student', async () => {
    const listSent = () => JSON.stringify(currentGrades(trial.open()).journal!.given
      .flatMap(({students = []}) => students).filter(({sent}) => sent));
    expect(listSent()).to.include('ola@');
    await printedBy(() => forgetInCourse(trial.open(), 'ola@uni.example'));
    expect(listSent()).to.include('ada@').and.not.include('ola@');
  });
});
