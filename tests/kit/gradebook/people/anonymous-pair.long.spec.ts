/** A declared pair's anonymous upload, from Moodle's download over the marking to the reveal. */
import {expect} from 'chai';
import {parse} from 'csv-parse/sync';
import fs from 'node:fs';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {textOf} from '../reports/html/made-pages';
import {entry, refresh, sees, useTabs} from '../marking/marking-tabs';
import {writeWorksheet} from '../trials/moodle-worksheet';
import {fullStatus} from '../trials/status-text';
import {emailOf, handedInOn, NAMES, printedBy, TrialCourse} from '../trials/trial-course';
import {expectSaved, makeEdit, TrialPage} from '../trials/trial-page';
import {refusalOf, REVIEW, TrialSheet} from '../trials/trial-sheet';

const MIDTERM = 'Midterm (of 20)';
const MIDTERM_MARK = {kind: 'column', name: 'midterm'} as const;
const COLUMNS = {
  midterm: {points: 20, title: 'Midterm'}, review: {points: 5, title: 'Code review', lab: 1},
};
const PERSONAL = 'belongs to no lab';
const folderOf = (who: string, student: number): string =>
  `${who}_${601 + student}_assignsubmission_file`;
const PAIR = folderOf('Participant', 0);
const SINGLE = folderOf('Participant', 2);

describe('an anonymous pair', () => {
  let trial: TrialCourse;

  /** Ada hands in for Ben and herself, and Cleo works alone. */
  function gradeDownload({hasNames = false} = {}): Promise<string> {
    const download = hasNames ? 'named' : 'hidden';
    for (const [student, points] of [[0, 9], [2, 6]] as const) {
      const who = hasNames ? NAMES[student] : 'Participant';
      trial.handIn(`${download}/${folderOf(who, student)}`, points);
    }
    const submitted = {status: 'Submitted for grading', submittedAt: new Date(handedInOn(0))};
    const rows = [0, 1, 2].map(student => ({
      participant: 601 + student,
      student: hasNames ? {name: NAMES[student]!, email: emailOf(student)} : undefined,
      ...student === 1 ? {status: 'No submission'} : submitted,
    }));
    const moodle = trial.write(`${download}.csv`, writeWorksheet(rows, 'Europe/Berlin'));
    return trial.grade(1, download, {moodle});
  }

  const setMidterm = (student: string, points: string): Promise<string> =>
    printedBy(() => adjustPoints(trial.open(), {student, part: 'midterm', points}));

  const open = useTabs(async () => {
    trial = new TrialCourse({
      platform: 'moodle', gradebook: undefined, teams: {'1-3': 'pairs.csv'},
      columns: COLUMNS,
    });
    trial.reports = ['html', 'csv'];
    trial.write('course/pairs.csv', 'id,team\ns100,otters\ns101,otters\n');
    await setMidterm('s100', '17.5');
    await gradeDownload();
    return trial;
  });

  it('gets no personal mark on the page', async () => {
    const tab = await open(`submissions/${PAIR}.html`);
    expect(await tab.locator('.marks').innerText()).not.to.include('Midterm');
    const page = new TrialPage(trial);
    const edit = makeEdit(page.open(PAIR), MIDTERM_MARK, '3');
    expect(page.send(edit)).to.have.property('text').that.includes(PERSONAL);
  });

  it('gets none from a sheet, also in a column that was added by hand', async () => {
    const sheet = await TrialSheet.write(trial);
    expect(sheet.text()).not.to.include('Midterm');
    for (const row of sheet.rows) row[MIDTERM] = '';
    expect(await refusalOf(sheet.set(PAIR, {[MIDTERM]: '3'}).give())).to.include(PERSONAL);
    fs.rmSync(sheet.file);
  });

  it('gets none from a command or a list', async () => {
    expect(await refusalOf(setMidterm(PAIR, '3'))).to.include(PERSONAL);
    const student = trial.write('list.csv', `submission,points\n${PAIR},3\n`);
    expect(await refusalOf(printedBy(() => adjustPoints(trial.open(), {student, part: 'midterm'}))))
      .to.include(PERSONAL);
  });

  it('shows one that is stored already, until staff remove it', async () => {
    const page = new TrialPage(trial);
    trial.edit({columns: {...COLUMNS, midterm: {...COLUMNS.midterm, lab: 1}}});
    expectSaved(page.set(SINGLE, MIDTERM_MARK, '3'));
    trial.edit({columns: COLUMNS});
    expect(page.read(SINGLE, MIDTERM_MARK)).to.equal('3');
    await (await TrialSheet.write(trial)).set(SINGLE, {[MIDTERM]: ''}).give();
    expect(JSON.stringify(page.open(SINGLE).entries)).not.to.include('midterm');
  });

  it('shares the lab\'s marks after the reveal, and each keeps their own midterm', async () => {
    const path = `submissions/${PAIR}.html`;
    const [mine, theirs] = [await open(path), await open(path)];
    expect(await mine.content()).not.to.match(new RegExp(NAMES.join('|')));
    await theirs.keyboard.type('cVague names');
    await theirs.keyboard.press('Tab');
    await theirs.keyboard.type('-1\n');
    await sees(entry(theirs, 'Rubric'), 'Vague names');
    await refresh(mine);
    await sees(entry(mine, 'Rubric'), 'Vague names');
    await mine.keyboard.type('m4\n');
    await sees(mine.locator('.toolbar'), '1 of 2 left');
    await (await TrialSheet.write(trial)).set(SINGLE, {[REVIEW]: '2'}).give();
    await printedBy(() => reportCourse(trial.open(), {labs: '1', moodle: trial.at('hidden.csv')}));
    expect(trial.read('results/moodle-worksheet.csv')).to.match(/601",8,.*603",6,/s);

    await gradeDownload({hasNames: true});
    const rows = parse<Record<string, string>>(trial.read('results/totals.csv'),
      {columns: true, bom: true});
    const titles = ['student id', 'midterm (of 20)', 'review (of 5)', 'total'];
    const cells = rows.map(row => titles.map(title => row[title]));
    expect(cells.map(String)).to.include.members(['s100,17.5,4,29.5', 's101,,4,12', 's102,,2,8']);
    expect(trial.read('results/moodle-worksheet.csv')).to.match(/601.*,8,.*\n.*602.*,8,.*\n.*,6,/);
    expect(fullStatus(trial.open())).not.to.match(/anonymous|disputed|their group has/);
    const {file} = new TrialPage(trial).open('Ben').student!;
    expect(textOf(trial.read(`results/feedback/${file}.html`))).to.include('Vague names');
    const named = await open(`submissions/${file}.html`);
    expect(await entry(named, 'Midterm').locator('input').inputValue()).to.equal('');
  });
});
