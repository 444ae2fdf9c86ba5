/** The pushes that are graded besides the last one, for one student and in a class. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {withDownloadWarnings} from '../../../../harness/gradebook/commands/items/download-warnings';
import {earlierRounds} from '../../../../harness/gradebook/grading/earlier-attempts';
import {gradeWithPushes} from '../../../../harness/gradebook/grading/replaced-pushes';
import {submissionAt} from '../../../../harness/grade/intake/class-folder';
import {take} from '../../../../harness/grade/intake/submission';
import type {Submission} from '../../../../harness/grade/intake/submission';
import type {SubmissionFound} from '../../../../harness/grade/model/found';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import type {Policy} from '../../../../harness/grade/model/policy';
import {withAttemptTimes} from '../../../../harness/gradebook/people/rosters/attempt-times';
import {unfinishedLines} from '../../../../harness/gradebook/reports/remarks';
import {findLab} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../harness/system/temporary-folder';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {foundLab, foundLine} from './made-grades';

/** The text of log.ts by the day of October. It begins with the points that it earns. */
type Pushes = Readonly<Record<number, string>>;

interface Case {
  readonly because: string;
  readonly pushes: Pushes;
  readonly total: number;
  /** The texts that are run, in order. */
  readonly run: readonly string[];
  readonly extraDays?: number;
}

const UNREADABLE = 'no archive';
const LABS = [findLab('1')];
const POLICY: Policy = {
  ...DEFAULT_POLICY, labs: {1: {due: '2026-10-16T23:59:00Z'}},
  late: {...DEFAULT_POLICY.late, penaltyPerDay: 0.1},
};

const CASES: readonly Case[] = [
  {pushes: {15: '9', 28: '9'}, total: 9, run: ['9'], because: 'an unchanged lab is not late'},
  {pushes: {18: '9', 28: '9'}, total: 7, run: ['9'], because: 'a lab does not get later'},
  {pushes: {14: '9', 15: '4'}, total: 4, run: ['4'], because: 'the last punctual push counts'},
  {pushes: {15: '9', 28: '10'}, total: 9, run: ['9', '10'], because: 'a late push costs nothing'},
  {
    pushes: {15: '4', 17: '9', 28: '10'}, total: 8, run: ['4', '10', '9'],
    because: 'a late push may earn more, though it was replaced too',
  },
  {
    pushes: {15: '8', 19: '9', 20: '10', 21: '5'}, total: 8, run: ['8', '5'],
    because: 'a push that cannot win is not run',
  },
  {
    pushes: {17: '10', 18: '9', 19: '5'}, total: 9, run: ['5', '10'],
    because: 'nothing beats an earlier late push with full points',
  },
  {
    pushes: {15: '10', 18: '4', 28: '10 again'}, extraDays: 3, total: 4,
    run: ['4', '10 again'], because: 'an extension moves the last punctual push',
  },
  {
    pushes: {14: '9', 15: '4', 18: '9'}, total: 7, run: ['4', '9'],
    because: 'files that come back are as late as their return',
  },
  {
    pushes: {15: '9', 16: UNREADABLE}, total: 9, run: ['9'],
    because: 'an unreadable push replaces none',
  },
];

describe('replaced pushes', () => {
  let folder = '';
  beforeEach(() => { folder = makeTemporaryFolder('flotilla-pushes-'); });
  afterEach(() => removeFolder(folder));

  async function pushed(pushes: Pushes): Promise<Submission> {
    for (const [day, text] of Object.entries(pushes)) {
      const files = {'skeleton/log.ts': text, 'skeleton/framing.ts': `// Day ${day}.`};
      const archive = text === UNREADABLE ? text : gzip(await tarOfFiles(files));
      fs.writeFileSync(path.join(folder, `raft-ada_pushed_2026-10-${day}T10-00-00Z.tgz`), archive);
    }
    return withAttemptTimes([submissionAt(folder)], undefined).submissions[0]!;
  }

  async function grade(given: Submission, policy: Policy, run: string[] = []): Promise<Grade> {
    const find = async (submission: Submission): Promise<SubmissionFound> => {
      const {texts} = await take(submission);
      const text = String(texts.get('log.ts'));
      run.push(text);
      return foundLine('raft-ada', [foundLab(1, parseInt(text))]).found;
    };
    return gradeWithPushes(given, {labs: LABS, policy}, find);
  }

  for (const {because, pushes, extraDays, ...expected} of CASES) {
    it(`give ${expected.total} points, because ${because}`, async () => {
      const students = extraDays === undefined ? {} : {'raft-ada': {labs: {1: {extraDays}}}};
      const run: string[] = [];
      const {total} = await grade(await pushed(pushes), {...POLICY, students}, run);
      expect({total, run}).to.deep.equal(expected);
    });
  }

  it('are reported if the last one cannot be read', async () => {
    const {unclearFiles} = await grade(await pushed({15: '9', 16: UNREADABLE}), POLICY);
    expect(unclearFiles?.join()).to.include('2026-10-16T10:00:00Z cannot be read');
  });

  it('are reported if an unreadable one might have counted', async () => {
    const repository = await pushed({13: UNREADABLE, 14: '4', 15: UNREADABLE, 18: '9'});
    fs.truncateSync(repository.attempts![2]!.path);
    const remark = 'the push of 2026-10-15T10:00:00Z cannot be read (its commit could not be ' +
      'downloaded from GitHub), so it was not graded';
    expect((await grade(repository, POLICY)).unclearFiles).to.deep.equal([remark]);
    const setup = setUp(folder, {out: path.join(folder, 'results')});
    const {notes} = await withDownloadWarnings({...setup, run: {...setup.run, policy: POLICY}});
    expect(notes).to.deep.equal([...setup.notes, `raft-ada: ${remark}`]);
  });

  it('report the punctual grade of every lab before a late push is run', async () => {
    const repository = await pushed({15: '4', 17: '9', 18: '6'});
    const grades: Grade[] = [];
    const onGrade = (soFar: Grade): void => void grades.push(soFar);
    const options = {labs: [...LABS, findLab('2')], policy: POLICY, onGrade};
    await gradeWithPushes(repository, options, async (push, labs) => {
      const points = parseInt(String((await take(push)).texts.get('log.ts')));
      return foundLine('raft-ada', labs.map(({number}) => foundLab(number, points))).found;
    });
    expect(grades.map(({total, unfinished}) => [total, unfinished])).to.deep.equal([
      [4, {labs: [1, 2]}], [10, {labs: [1], latePushes: 2}], [10, {labs: [1], latePushes: 1}],
      [14, undefined],
    ]);
    expect(unfinishedLines(grades[1]!)[0])
      .to.equal('Grading was stopped with 2 late pushes left to try for lab 1.');
  });

  it('give way to a time that the instructor states', async () => {
    const repository = await pushed({15: '4', 28: '9'});
    const punctual = '2026-10-16T10:00:00Z';
    for (const stated of [{submittedAt: punctual}, {submittedAtByLab: {1: punctual}}]) {
      expect(await grade({...repository, ...stated}, POLICY)).to.include({total: 9});
    }
  });

  it('are graded in a class only if they change the lab', async () => {
    const repository = await pushed({14: '4', 15: '9', 20: '9', 21: '10', 22: '10', 28: '10'});
    const rounds = await earlierRounds([repository], {labs: LABS, policy: POLICY});
    expect(rounds.map(({submissions}) => submissions[0]?.submittedAt))
      .to.deep.equal(['2026-10-15T10:00:00Z', '2026-10-21T10:00:00Z']);
  });
});
