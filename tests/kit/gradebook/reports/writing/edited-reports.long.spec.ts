/** An edit of a course makes the pages that it concerns again, and no others. */
import {expect} from 'chai';
import sinon from 'sinon';
import {adjustPoints} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import type {SubmissionFound} from '../../../../../harness/grade/model/found';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {foundScenario} from '../../grading/made-grades';
import {
  expectSameAsFromNothing, readReports, ReportingCourse, spyOnLazyFiles,
} from '../../trials/reporting-course';
import {dueOn, handedInOn, printedBy, tickOnEachLook} from '../../trials/trial-course';
import {TrialSheet} from '../../trials/trial-sheet';

/** Ada is three days late, and Ben is in time. No page shows an unseen change of a grade. */
type Concerned = 'nobody' | 'unseen' | 'Ada' | 'both';
type Edit = readonly [setting: string, value: unknown, concerned: Concerned];
type Settings = Record<string, unknown>;

const PAGES = {Ada: 'feedback/lovelaceada_4100.html', Ben: 'feedback/moogben_4101.html'};

/** The edits of one list build on each other. */
const EDITS: Readonly<Record<string, readonly Edit[]>> = {
  'due dates': [
    ['labs.7.due', dueOn(9), 'nobody'],
    ['labs.1.due', dueOn(1), 'both'],
    ['timeZone', 'Asia/Tokyo', 'both'],
    ['sections.Raft.labs.1.due', dueOn(2), 'both'],
  ],
  'late days': [
    ['late.penaltyPerDay', 0.05, 'Ada'],
    ['late.of', 'earned', 'Ada'],
    ['late.graceMinutes', 5_000, 'Ada'],
    ['late.graceMinutes', 0, 'Ada'],
    ['late.daysFree', 1, 'both'],
    ['late.spend', 'best', 'nobody'],
    ['late.daysMost', 1, 'Ada'],
  ],
  'late hours': [
    ['late.penaltyPerDay', undefined, 'Ada'],
    ['late.steps', [{hours: 100, penalty: 0.2}], 'Ada'],
    ['late.steps', undefined, 'Ada'],
    ['late.penaltyPerHour', 0.001, 'Ada'],
    ['late.hoursFree', 5, 'both'],
    ['late.hoursMost', 10, 'Ada'],
  ],
  'one student': [
    ['students.s100.excusedDays', 1, 'Ada'],
    ['students.s100.labs.1.extraDays', 1, 'Ada'],
    ['students.s100.labs.1.due', dueOn(5), 'Ada'],
    ['students.s100.override', {points: 3, why: 'agreed'}, 'Ada'],
    ['students.s100.override.points', 4, 'Ada'],
    ['students.s100.override.why', 'appealed', 'Ada'],
    ['students.s100.excused', [1], 'Ada'],
    ['students.s100.alone', true, 'nobody'],
    ['students.s100.held', 'ask her', 'Ada'],
  ],
  points: [
    ['labs.1.points', 20, 'both'],
    ['hiddenShare', 0.4, 'both'],
    ['scenarioPoints.1-late-2', 1, 'both'],
    ['typeErrors.most', 1, 'nobody'],
    ['typeErrors.each', 0.25, 'both'],
    ['typeErrors.most', 0.1, 'both'],
    ['standIns', false, 'both'],
    ['safety.labAtMost', 0.1, 'both'],
    ['stepPoints', [3], 'nobody'],
  ],
  'other columns': [
    ['columns.design.points', 6, 'Ada'],
    ['columns.design.title', 'Plan', 'Ada'],
    ['columns.design.lab', 1, 'unseen'],
    ['quiz.points', 4, 'nobody'],
    ['quiz.file', 'answers.csv', 'both'],
    ['quiz.points', 8, 'both'],
    ['hunt.points', 4, 'nobody'],
    ['hunt.file', 'answers.csv', 'both'],
    ['hunt.points', 8, 'both'],
  ],
  'what students see': [
    ['visibility.hidden', 'hidden', 'both'],
    ['visibility.hidden', 'visible', 'both'],
    ['reveal.hidden', 'full', 'both'],
    ['reveal.public', 'claim', 'both'],
    ['reveal.scenarios.1-late-2', 'full', 'both'],
    ['visibility.public', 'hidden', 'both'],
    ['visibility.scenarios.1-late-2', 'visible', 'both'],
    ['name', 'Raft 27', 'both'],
  ],
  'later gradings': [
    ['$schema', 'other.json', 'nobody'],
    ['seeds', 2, 'nobody'],
    ['hiddenSeeds.count', 1, 'nobody'],
    ['hiddenSeeds.secret', 'another secret', 'nobody'],
    ['fileNames', '{id}--{file}', 'nobody'],
    ['languages.python.file', 'main.py', 'nobody'],
    ['languages.python.build', 'make', 'nobody'],
    ['languages.python.run', 'python3 main.py', 'nobody'],
    ['languages.python.version', '3.12', 'nobody'],
    ['languages.python.packages', ['make'], 'nobody'],
    ['languages.python.sample', 'print(1)', 'nobody'],
    ['languages.python.folders', ['/opt/python'], 'nobody'],
    ['languages.python.variables.LANG', 'C', 'nobody'],
  ],
};

interface Schema {
  readonly $ref?: string;
  readonly definitions?: Readonly<Record<string, Schema>>;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly patternProperties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema | false;
}

const POLICY_SCHEMA = JSON.parse(readKitFile('harness/grade/policy.schema.json')) as Schema;

/** Returns the keys that lead to each setting. A key that the instructor chooses is '*'. */
function listSettings(schema: Schema): readonly (readonly string[])[] {
  const {$ref, properties = {}, patternProperties = {}, additionalProperties = false} = schema;
  if ($ref !== undefined) return listSettings(POLICY_SCHEMA.definitions![$ref.split('/').at(-1)!]!);
  const children = Object.entries(properties);
  for (const child of [...Object.values(patternProperties), additionalProperties]) {
    if (child !== false) children.push(['*', child]);
  }
  if (children.length === 0) return [[]];
  return children.flatMap(([key, child]) => listSettings(child).map(keys => [key, ...keys]));
}

class EditedCourse extends ReportingCourse {
  set(setting: string, value: unknown): void {
    const settings = JSON.parse(this.read('course.json')) as Settings;
    const keys = setting.split('.');
    let place = settings;
    for (const key of keys.slice(0, -1)) {
      place[key] ??= {};
      place = place[key] as Settings;
    }
    place[keys.at(-1)!] = value;
    this.edit(settings);
  }

  editClassList(before: string, after: string): void {
    this.write('course/students.csv', this.read('students.csv').replace(before, after));
  }

  /** Each submission has all that a setting can act on. */
  protected override withTexts(found: SubmissionFound): SubmissionFound {
    const failed = {verdict: 'failed', cause: 'rule', reason: 'It threw.', weight: 1} as const;
    const text = 'The countess was here.';
    const stoodIn = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
    const rule = 'only-a-conflict-cuts';
    const scenarios = [
      foundScenario({weight: 7}),
      foundScenario({...failed, name: 'late-2', weight: 2, text, token: '1-late-2'}),
      foundScenario({...failed, name: 'helped', stoodIn, rule, broke: [rule]}),
      foundScenario({...failed, name: 'secret', text, isHidden: true}),
    ];
    const weights = {public: 10, hidden: 1};
    const labs = found.labs.map(lab => ({...lab, scenarios, weights, standIns: 'judged' as const}));
    return {...found, labs, typeErrors: ['log.ts(1,1): wrong']};
  }
}

describe('the pages of a course', () => {
  let course: EditedCourse;
  let made: readonly string[];
  const report = (): Promise<string> => printedBy(() => reportCourse(course.open()));

  beforeEach(async () => {
    tickOnEachLook();
    course = new EditedCourse();
    course.set('columns.design.points', 5);
    course.write('course/answers.csv', 'submission,right,questions\ns100,1,4\ns101,3,4\n');
    await course.gradeDownload([0], 7, {at: handedInOn(3)});
    await course.gradeDownload([1], 7, {at: handedInOn(0)});
    await printedBy(() =>
      adjustPoints(course.open(), {student: 's100', part: 'design', points: '3', reason: ''}));
    made = spyOnLazyFiles();
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  async function expectOnly(
    concerned: Concerned, command: () => Promise<unknown>, label?: string,
  ): Promise<void> {
    const before = readReports(course.results);
    const madeBefore = made.length;
    await command();
    const pages = made.slice(madeBefore).filter(name => /\.(?:html|zip)$/.test(name));
    const after = readReports(course.results);
    await expectSameAsFromNothing(course);
    const changed = Object.values(PAGES).filter(name => before[name] !== after[name]);
    const expected = {nobody: [], unseen: [], Ada: [PAGES.Ada], both: [PAGES.Ada, PAGES.Ben]};
    expect(changed, label).to.deep.equal(expected[concerned]);
    if (concerned === 'both' || concerned === 'unseen') return;
    // Ada has made each mistake, and has a file in the zip, so an edit for her may concern those.
    const mayStay = (name: string): boolean =>
      concerned === 'Ada' && (name.includes('mistakes/') || name === 'feedback.zip');
    const needless = pages.filter(name => before[name] === after[name] && !mayStay(name));
    expect(needless, label).to.deep.equal([]);
    if (concerned === 'nobody') expect(pages, label).to.deep.equal([]);
  }

  for (const [subject, edits] of Object.entries(EDITS)) {
    it(`follow each setting of ${subject}`, async () => {
      for (const [setting, value, concerned] of edits) {
        course.set(setting, value);
        await expectOnly(concerned, report, setting);
      }
    });
  }

  it('follow an edit of the class list', async () => {
    course.editClassList('Ada Lovelace', 'Ada King');
    await expectOnly('Ada', report);
  });

  it('stop showing a run in class once it quotes its student\'s address', async () => {
    const runPages = (): string => course.listReports().filter(name => name.endsWith('.run.html'))
      .map(name => course.read(`results/${name}`)).join();
    expect(runPages()).to.include('It threw.');
    course.editClassList('ada@', 'countess.a@');
    course.editClassList('ben@', 'countess.b@');
    await report();
    expect(runPages()).to.not.include('It threw.');
  });

  it('follow a comment for one student', async () => {
    const sheet = await TrialSheet.write(course);
    await expectOnly('Ada', () => sheet.set('s100', {comment: 'Tidy.'}).give());
  });

  it('follow the grading of one student', () =>
    expectOnly('Ada', () => course.gradeDownload([0], 8, {at: handedInOn(4)})));
});

describe('the edits that are tried on a course\'s pages', () => {
  it('cover each setting of the policy\'s schema', () => {
    const edited = Object.values(EDITS).flat().map(([setting]) => setting.split('.'));
    const isEdited = (keys: readonly string[]): boolean =>
      edited.some(tried => keys.every((key, depth) => key === '*' || key === tried[depth]));
    const settings = listSettings(POLICY_SCHEMA);
    expect(settings).to.deep.include(['students', '*', 'labs', '*', 'due']);
    expect(settings.filter(keys => !isEdited(keys))).to.deep.equal([]);
  });
});
