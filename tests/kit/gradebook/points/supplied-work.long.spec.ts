/** Staff hear of points that lab 7b won or lost in a file that it shares with a broken lab. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../harness/gradebook/commands/course/course-adjust';
import {gradeCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {courseItems} from '../../../../harness/gradebook/commands/items/course-items';
import {gradeClass} from '../../../../harness/gradebook/grading/grade-class';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import type {BrokenLabFound, ScenarioFound} from '../../../../harness/grade/model/found';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {ClassGrades} from '../../../../harness/gradebook/points/class-grades';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {foundLab, foundScenario} from '../grading/made-grades';
import {
  dueOn, fakePool, handedInOn, printedBy, tickOnEachLook, TrialCourse,
} from '../trials/trial-course';
import {COMMENT, expectSaved, TrialPage} from '../trials/trial-page';

type Broken = Omit<BrokenLabFound, 'test'>;
type Test = Partial<ScenarioFound>;

interface Circumstances {
  readonly day?: number;
  readonly other?: Test;
  /** The graded lab's number. */
  readonly number?: number;
}

const LOG: Broken = {lab: 1, files: ['log.ts']};
const PASSED = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
const CURED = {stoodIn: PASSED};
const CHANGED: Test = {stoodIn: {...PASSED, verdict: 'failed', rule: 'log-matching'}};
const UNWRITTEN: Test = {verdict: 'not written'};
const LABS = {7: {points: 10, due: dueOn(5)}};

describe('a stand-in for a file in which a later part continues', () => {
  let course: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({labs: LABS});
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const read = (): ClassGrades => classGradesIn(journalFile(course.open().resultsFolder));
  const checksum = (): string => read().grades.flatMap(({labs}) => labs)[0]!.checksum!;
  const listed = (): string => courseItems(course.open(), read())
    .map(({text}) => text).filter(text => text.includes('stand-in')).join();
  const adjust = (points: string, reason: string): Promise<string> =>
    printedBy(() => adjustPoints(course.open(), {student: 's100', part: '7', points, reason}));

  function grade(
    broken: Broken, change: Test = CURED,
    {day = 0, other, number = 7}: Circumstances = {},
  ): Promise<string> {
    const scenarios = [
      foundScenario({name: 'fine', part: 'b', weight: 7, ...other}),
      foundScenario({part: 'b', weight: 3, verdict: 'failed', ...change}),
    ];
    const brokenEarlier = [{...broken, test: {name: 'any', isHidden: false}}];
    const standIns = change.stoodIn === undefined ? 'not needed' : 'judged';
    const lab = foundLab(number, 0, {scenarios, brokenEarlier, standIns, isByPart: true});
    const pool = fakePool({}, ({digest}) => ({labs: [{...lab, checksum: checksumOf(digest)}]}));
    const grader = {sandbox: {tier: 1, name: 'fake', isSecure: true}, pool} as const;
    course.write(`day${day}/s100/compaction.ts`, `// Day ${day}.\n`);
    if (number === 13) course.write(`day${day}/s100/members/quorum.ts`, '// Begun.\n');
    course.handIn(`day${day}/s100`, 10, {day});
    const download = course.at(`day${day}`);
    const request = {labs: String(number), download, at: handedInOn(day), anyway: true};
    return printedBy(() => gradeCourse(course.open(), request,
      ({submissions, run}) => gradeClass(submissions, {...run, kitDigest: 'code 1', grader})));
  }

  it('is settled by one click on the page', async () => {
    await grade(LOG);
    const page = new TrialPage(course, 7);
    page.set('s100', COMMENT, 'Clear.');
    expect(page.describe().doubts.map(({text}) => text).join()).to.include('Lab 7b shares log.ts');
    expect(expectSaved(page.settle('s100', 'I have checked it')).marks.doubts).to.deep.equal([]);
    const [own, added] = read().grades.flatMap(({comments = []}) => comments);
    expect(own!.text).to.equal('Clear.');
    expect(added!.text).to.include(checksum());
    expect(listed()).to.equal('');
  });

  for (const broken of [
    LOG, {lab: 3, files: ['replication.ts', 'terms.ts']}, {lab: 6, files: ['timing.ts']},
    {lab: 7, part: 'a', files: ['persistence.ts']},
  ]) {
    it(`is listed with the points that it won, which still count: ${broken.files[0]}`, async () => {
      expect(await grade(broken)).to.include('before you upload');
      expect(listed())
        .to.include(`(lab 7b, ${broken.files[0]}, won 3 on stand-ins, checksum ${checksum()})`);
      expect(Math.max(...read().grades.map(({total}) => total))).to.equal(10);
    });
  }

  for (const [why, change, fact] of [
    ['only a direct test fails', {}, '1 failed test not rerun'],
    ['a direct test reaches unwritten code', UNWRITTEN, '1 failed test not rerun'],
    ['a test fails differently on it', CHANGED, '1 different failure on stand-ins'],
  ] as const) {
    it(`is listed until it is settled if ${why}`, async () => {
      expect(await grade(LOG, change)).to.include('before you upload');
      expect(listed()).to.include(`(lab 7b, log.ts, ${fact}, checksum ${checksum()})`);
      await adjust('+3', `Checked ${checksum()}.`);
      expect(listed()).to.equal('');
      expect(Math.max(...read().grades.map(({total}) => total))).to.equal(10);
    });
  }

  for (const [change, isListed] of [[CURED, true], [CHANGED, false]] as const) {
    it(`is ${isListed ? '' : 'not '}listed for 13b if it won ${isListed ? 3 : 0}`, async () => {
      course.remove();
      course = new TrialCourse({labs: {13: LABS[7]}});
      await grade({lab: 13, part: 'a', files: ['members/quorum.ts']}, change, {number: 13});
      const line = `(lab 13b, members/quorum.ts, won 3 on stand-ins, checksum ${checksum()})`;
      expect(listed()).to.satisfy((text: string) => isListed ? text.includes(line) : text === '');
    });
  }

  it('is listed for any part that needs a member which it cannot keep', async () => {
    await grade(LOG, {part: 'a', stoodIn: {...PASSED, verdict: 'failed', lacksMember: true}});
    expect(listed()).to.include('(lab 7a, log.ts, 1 test may need an addition')
      .and.include('such as a field or a parameter')
      .and.include('read the files in hand-ins/CHECKSUM/')
      .and.include('without a course, give an override');
    await adjust('0', `Checked ${checksum()}.`);
    expect(listed()).to.equal('');
  });

  it('is not listed for a lost member that cannot have cost a point', async () => {
    const stoodIn = {...PASSED, verdict: 'failed', lacksMember: true} as const;
    await grade(LOG, {part: 'a', ...PASSED, stoodIn},
      {other: {part: 'a', verdict: 'failed', ...CHANGED}});
    expect(listed()).to.equal('');
  });

  it('is listed for a failure that a dropped change may explain', async () => {
    await grade(LOG, {part: 'a', stoodIn: {...PASSED, verdict: 'failed', mayLackChange: true}});
    expect(listed()).to.include('(lab 7a, log.ts, 1 test may need an addition');
  });

  it('is not listed if the part is not begun', async () => {
    await grade(LOG, UNWRITTEN, {other: UNWRITTEN});
    expect(listed()).to.equal('');
  });

  it('is not listed if the policy turns stand-ins off', async () => {
    course.remove();
    course = new TrialCourse({labs: LABS, standIns: false});
    await grade(LOG, {});
    expect(listed()).to.equal('');
  });

  for (const [why, broken, change] of [
    ['the part has no code in the file', {lab: 4, files: ['commit.ts']}, CURED],
    ['only the part itself is broken', {...LOG, lab: 7, part: 'b'}, CURED],
    ['only another part gains', LOG, {...CURED, part: 'c'}],
    ['a test fails in the same way on it', LOG, {stoodIn: {...PASSED, verdict: 'failed'}}],
  ] as const) {
    it(`is not listed if ${why}`, async () => {
      await grade(broken, change);
      expect(listed()).to.equal('');
    });
  }

  for (const points of ['0', '-2']) {
    it(`is settled by ${points} points with the checksum, until other files count`, async () => {
      await grade(LOG);
      await adjust(points, 'Something else.');
      expect(listed()).to.include('s100');
      await adjust(points, `Checked ${checksum()}.`);
      expect(listed()).to.equal('');
      await grade(LOG, CURED, {day: 1});
      expect(listed()).to.include('s100');
    });
  }
});
