/** A late rule that comes after a grading charges nobody by the dates of files, unless asked. */
import {expect} from 'chai';
import {reportCourse} from '../../../harness/instructor/commands/course-report';
import {setUp} from '../../../harness/instructor/commands/grade-setup';
import {flotilla} from '../cli/run-flotilla';
import {dueOn, gradeWithFake, handedInOn, printedBy, TrialCourse} from './trial-course';

const RULE = {late: {penaltyPerDay: 0.1}};
const STOPPED = /^nothing was changed.*: s100 \(lab 1\)\. .* course report --file-times$/;

describe('a late rule that is set after a grading', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse({late: {}});
    trial.handIn('class/s100', 8, {day: 2});
    trial.handIn('class/s101', 7);
  });
  afterEach(() => trial.remove());

  const grade = (download: string, more = {}, lab = 1): Promise<string> =>
    trial.grade(lab, download, {fileTimes: false, ...more});
  const report = (request = {}): Promise<string> =>
    printedBy(() => reportCourse(trial.open(), request)).catch((error: Error) => error.message);
  const pointsOfAda = (): string => trial.gradebook()['s100']!.split(',')[0]!;

  it('stops the reports until --file-times accepts it, which is needed once', async () => {
    await grade('class');
    trial.edit(RULE);
    const journal = trial.read('results/journal.jsonl');
    expect(await report()).to.match(STOPPED);
    expect(trial.read('results/journal.jsonl')).to.equal(journal);
    await report({fileTimes: true});
    expect(pointsOfAda()).to.equal('6');
    trial.edit({late: {penaltyPerDay: 0.2}});
    await report();
    expect(pointsOfAda()).to.equal('4');
  });

  it('stops them too if the due date is what came later', async () => {
    trial.edit({...RULE, labs: {1: {points: 10}}});
    await grade('class');
    trial.edit({labs: {1: {points: 10, due: dueOn(0)}}});
    expect(await report()).to.match(STOPPED);
  });

  it('lets only that grading go on which brings the missing times', async () => {
    await grade('class');
    trial.edit(RULE);
    const at = handedInOn(0);
    expect(await grade('class/s101', {at}).catch(({message}) => message)).to.match(STOPPED);
    expect(await grade('class', {at}, 2).catch(({message}) => message)).to.match(STOPPED);
    await grade('class', {at});
    expect(pointsOfAda()).to.equal('8');
  });

  it('counts at once if the grading had --file-times', async () => {
    await grade('class', {fileTimes: true});
    trial.edit(RULE);
    await report();
    expect(pointsOfAda()).to.equal('6');
  });

  it('stops a merge and another lab\'s grading without a course', async () => {
    const out = trial.at('results');
    await gradeWithFake(setUp(trial.at('class'), {out, lab: ['1']}));
    const policy = trial.write('late.json', JSON.stringify({...RULE, labs: {1: {due: dueOn(0)}}}));
    const times = trial.write('times.csv', `file,submitted_at\ns100,${handedInOn(0)}\n`);
    const run = (...words: string[]) => flotilla(['grade', ...words, '--policy', policy]);
    const stopped = /nothing was changed.*: s100 \(lab 1\)\. .* add --file-times/;
    expect(run(trial.at('class'), '--lab', '2', '--out', out).err).to.match(stopped);
    expect(run('merge', out, '--out', trial.at('other')).err).to.match(stopped);
    expect(run('merge', out, '--out', out).err).to.match(stopped);
    expect(run('merge', out, '--out', trial.at('third'), '--file-times').code).to.equal(0);
    expect(run('merge', out, '--out', out, '--roster', times).code).to.equal(0);
  });
});
