/** A course understands times and names as people paste and write them. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {forgetInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {linesOfRoster} from '../../../../../harness/gradebook/grading/roster-correction';
import {merge} from '../../../../../harness/gradebook/upkeep/merge';
import {root} from '../../../../../harness/host/register.js';
import {NamesakeCourse} from '../../people/namesake-course';
import {fullStatus} from '../../trials/status-text';
import {printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';

const JOURNAL = 'results/journal.jsonl';

describe('a time from SpeedGrader', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse();
    trial.handIn('lab/s100', 8);
  });
  afterEach(() => trial.remove());

  const give = (time: string): Promise<string> => trial.grade(1, 'lab',
    {roster: trial.write('times.csv', `file,submitted_at_1,download\ns100,${time},a.zip\n`)});

  it('is printed and stored with its year, and leaves no remark', async () => {
    const printed = (await give('Nov 12 at 2:05pm')).replace(/\s+/g, ' ');
    expect(printed).to.include('is read as 12 November 2020, 14:05 UTC+01:00 (Europe/Berlin)')
      .and.not.include('not used');
    expect(trial.gradebook()['s100']).to.match(/^5,/);
    expect(trial.read(JOURNAL)).to.include('2020-11-12T14:05:00+01:00').and.not.include('Nov 12');
  });

  it('may follow --at, or correct stored results', async () => {
    expect(await trial.grade(1, 'lab/s100', {at: 'Feb 1 at 2pm'}).catch(String))
      .to.include('--at: "Feb 1 at 2pm" has no year').and.include('over 60 days');
    expect(await trial.grade(1, 'lab/s100', {at: '11 Nov at 9:00'})).to.include('November 2020');
    expect(trial.gradebook()['s100']).to.match(/^7,/);
    const merged = merge([path.join(trial.folder, JOURNAL)]);
    const correct = (time: string): string => JSON.stringify(
      linesOfRoster(trial.write('r.csv', `file,submitted_at\ns100,${time}\n`), merged));
    expect(correct('Nov 9 at 2pm')).to.include('2020-11-09T14:00:00+01:00');
    expect(() => correct('Feb 1 at 2pm')).to.throw('over 60 days');
  });

  it('may be given again after her deadline has moved far away', async () => {
    await give('Nov 12 at 2pm');
    trial.edit({students: {s100: {labs: {1: {extraDays: 90}}}}});
    trial.handIn('lab/s101', 7);
    await give('Nov 12 at 2pm');
    expect(trial.gradebook()['s101']).to.match(/^7,/);
    expect(await give('Nov 13 at 2pm').catch(String)).to.include('over 60 days');
  });

  it('names the lab that has no due date', async () => {
    trial.edit({labs: {1: {points: 10, due: '2020-11-10 12:00'}, 2: {points: 10}}});
    const roster = trial.write('times.csv', 'file,submitted_at_2\ns100,Nov 20 at 2pm\n');
    expect(await trial.grade(1, 'lab', {roster}).catch(String)).to.include('lab 2 has no due date');
  });

  it('must be within 60 days of her own deadline', async () => {
    expect(await give('Feb 1 at 2pm').catch(String))
      .to.include('1 February 2021, 14:00 UTC+01:00 is over 60 days from the deadline of s100');
    trial.edit({students: {'ada@school.example': {labs: {1: {extraDays: 90}}}}});
    expect(await give('Nov 12 at 2pm').catch(String)).to.include('over 60 days');
    await give('Feb 1 at 2pm');
    expect(trial.gradebook()['s100']).to.match(/^8,/);
  });
});

describe('files with an id among the words of their names', () => {
  const IDS = ['20260001', '20260002', '20260003'];
  let trial: NamesakeCourse;
  beforeEach(async () => {
    tickOnEachLook();
    trial = new NamesakeCourse();
    trial.listClass(...IDS.map(id => `${id},Kim Lee,${id}@school.example`));
    trial.handIn('lab/KimLee-20260001', 8);
    trial.handIn('lab/20260002 (1)', 7);
    trial.handIn('lab/20260003_lab1', 6);
    await trial.grade(1, 'lab', {anyway: false});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  it('are proposed, and one confirmation settles them', async () => {
    await printedBy(() => compactCourse(trial.open()));
    const status = trial.readStatus();
    expect(status).to.include('Kim Lee (20260001): handed in as "KimLee-20260001"')
      .and.include('Lab 1: not ready to upload');
    const [, code] = /by an id in the file name.*?course confirm (\w{6})/.exec(status)!;
    const printed = await printedBy(() => confirmItems(trial.open(), [code!]));
    expect(status + printed).not.to.include('name alone');
    expect(trial.read(JOURNAL)).to.include('"matched by name alone"');
    expect(trial.readStatus()).not.to.include('by an id');
    expect(trial.listTotals(...IDS)).to.deep.equal([8, 7, 6]);
  });

  it('leave the journal with a forgotten student', async () => {
    await printedBy(() => forgetInCourse(trial.open(), '20260001'));
    expect(trial.read(JOURNAL)).not.to.include('20260001');
    expect(trial.listTotals(...IDS)).to.deep.equal([0, 7, 6]);
  });

  it('stay nobody\'s in an older grading, until their download is graded again', async () => {
    trial.write(`course/${JOURNAL}`, trial.read(JOURNAL).replaceAll(',"isSearchedForId":true', ''));
    trial.corrections[1] = 1;
    await trial.regrade();
    expect(trial.listTotals(...IDS)).to.deep.equal([0, 0, 0]);
    await trial.grade(1, 'lab');
    expect(trial.listTotals(...IDS)).to.deep.equal([7, 6, 5]);
  });
});

describe('a second download of whole skeletons', () => {
  let trial: TrialCourse;
  beforeEach(() => void (trial = new TrialCourse({late: {}})));
  afterEach(() => trial.remove());

  function handIn(download: string, files: readonly string[], others = files): Promise<string> {
    for (const [id, own] of [['s100', files], ['s101', others]] as const) {
      const folder = `${download}/${id}/skeleton`;
      fs.cpSync(path.join(root, 'skeleton'), trial.at(folder), {recursive: true});
      for (const file of own) trial.write(`${folder}/${file}`, `export const by = '${id}';\n`);
      trial.write(`${folder}/log.ts`, `export const by = '${id} ${download}';\n`);
    }
    return trial.grade(1, download, {anyway: false}).catch(String);
  }

  it('stops only if it has work on a later lab or an elective', async () => {
    await handIn('first', []);
    expect(await handIn('third', ['replication.ts'])).to.include('the download of lab 3:');
    expect(await handIn('ninth', ['framing.ts', 'paxos/paxos.ts']))
      .to.include('the download of lab 9:');
    expect(await handIn('again', [])).to.include('Lab 1: 2 graded');
  });

  it('stops if students have chosen different electives', async () => {
    await handIn('first', []);
    expect(await handIn('electives', ['paxos/paxos.ts'], ['mapreduce/worker.ts']))
      .to.include('2 submissions have work on it or on a later lab');
  });

  it('goes on if the later work was there already', async () => {
    const files = ['replication.ts', 'paxos/paxos.ts'];
    await handIn('first', files);
    expect(await handIn('again', files)).to.include('Lab 1: 2 graded');
  });
});

describe('a stored course in the zone Etc/GMT-5', () => {
  it('keeps its due date, and gets an item', () => {
    const trial = new TrialCourse({timeZone: 'Etc/GMT-5', labs: {1: {due: '2020-12-04 23:59'}}});
    try {
      expect(currentGrades(trial.open()).run.policy.labs[1]?.due).to.match(/T23:59:00\+05:00$/);
      expect(fullStatus(trial.open()).replace(/\s+/g, ' '))
        .to.include('"Etc/GMT-5" in course.json is read as UTC+5')
        .and.include('a city at UTC+5 to keep your times, or one at UTC-5 if you meant that');
    } finally {
      trial.remove();
    }
  });
});
