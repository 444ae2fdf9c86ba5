/** Declared teams where several people write: two clones, a copy, a running page, two uploads. */
import {expect} from 'chai';
import fs from 'node:fs';
import sinon from 'sinon';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {LiveCourse} from '../../../../harness/gradebook/commands/open/live-course';
import {fullStatus} from '../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const PAIRS = 'id,team\ns100,otters\ns101,otters\ns102,voles\ns103,voles\n';
const SWAPPED = 'id,team\ns100,otters\ns102,otters\ns101,voles\ns103,voles\n';
const OTHER_TEAMS = 'Graded with other teams';
const JOURNAL = 'results/journal.jsonl';

describe('declared teams in a shared course', () => {
  let course: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({teams: {'1-3': 'pairs.csv'}});
    course.write('course/pairs.csv', PAIRS);
    course.handIn('download/s100', 8);
    course.handIn('download/s103', 6);
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const status = (): string => fullStatus(course.open());
  const grade = (): Promise<string> => course.grade(1, 'download', {at: handedInOn(0)});
  const report = (anyway = false): Promise<string> =>
    printedBy(() => reportCourse(course.open(), {anyway}));

  async function makeCopyWithSwappedTeams(): Promise<void> {
    await report();
    fs.cpSync(course.folder, course.at('copy'), {recursive: true});
    course.write('copy/pairs.csv', SWAPPED);
  }

  async function workInCopy(work: () => Promise<string>): Promise<void> {
    course.folder = course.at('copy');
    await work();
    course.folder = course.at('course');
  }

  it('list a lab that one clone graded before the other edited its teams', async () => {
    await makeCopyWithSwappedTeams();
    const common = course.read(JOURNAL);
    await grade();
    await workInCopy(report);
    const theirs = fs.readFileSync(course.at(`copy/${JOURNAL}`), 'utf8').slice(common.length);
    fs.appendFileSync(course.at(`course/${JOURNAL}`), theirs);
    course.write('course/pairs.csv', SWAPPED);

    expect(await report()).to.include('Check course status before you upload');
    expect(status()).to.match(/lab 1, s100: .*? -> Ada Lovelace \(s100\) and Cleo Ash \(s102\)/);
    const [code, ...others] = status().match(/(?<=\[)\w{6}(?=\])/g)!;
    expect(others).to.deep.equal([]);
    await printedBy(() => confirmItems(course.open(), [code!]));
    expect(status()).not.to.include(OTHER_TEAMS);
  });

  it('list a lab that a merged copy graded with other teams', async () => {
    await makeCopyWithSwappedTeams();
    await workInCopy(grade);
    expect(await printedBy(() => mergeIntoCourse(course.open(), [course.at('copy')])))
      .to.include(OTHER_TEAMS).and.include('Cleo Ash (s102) -> Ada Lovelace (s100) and Ben Moog');

    course.write('course/pairs.csv', SWAPPED);
    await report(true);
    expect(status()).not.to.include(OTHER_TEAMS);
  });

  it('list no edit that came before the grading, or that was accepted', async () => {
    await report();
    course.write('course/pairs.csv', SWAPPED);
    expect(await grade()).not.to.include(OTHER_TEAMS);
    course.write('course/pairs.csv', PAIRS);
    await report(true);
    await printedBy(() => compactCourse(course.open()));
    await course.regrade();
    expect(status()).not.to.include(OTHER_TEAMS);
  });

  it('are read again if their file changes while the course is open', async () => {
    await grade();
    const live = new LiveCourse(course.folder, 1);
    expect(live.read()).to.equal(live.read());
    course.write('course/pairs.csv', `${SWAPPED}\n`);
    expect(() => live.read()).to.throw('course report --anyway');
    course.write('course/pairs.csv', PAIRS.replaceAll('otters', 'beavers'));
    expect(live.read().grades.people.teams.all[0]!.name).to.equal('beavers');
  });

  it('name a conflicted copy of their file', () => {
    course.write('course/pairs (conflicted copy).csv', SWAPPED);
    expect(status()).to.include('pairs (conflicted copy).csv is a conflicted copy');
  });

  it('are the advice for a download of Canvas\'s groups', async () => {
    course.edit({teams: undefined});
    course.write('canvas/otters_4100_901_log.ts', '// 8\n');
    course.write('canvas/voles_4102_902_log.ts', '// 6\n');
    expect(await course.grade(1, 'canvas')).to.match(/look like groups.*"teams".*: file, id/);
  });

  it('keep partners\' uploads out of the similar pairs', async () => {
    const code =
      fs.readFileSync(require.resolve('../../../../harness/world/text-layout.ts'), 'utf8');
    for (const id of ['s100', 's101', 's104']) {
      course.write(`similar/${id}/log.ts`, `// 8 ${id}\n${code}`);
    }
    const printed = await course.grade(1, 'similar', {similarity: true, at: handedInOn(0)});
    expect(printed.match(/(?<=\d\. )s\d+ and s\d+/g))
      .to.have.members(['s100 and s104', 's101 and s104']);
  });
});
