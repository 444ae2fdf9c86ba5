/** The later of two rosters for one download counts, unless it only repeats an earlier one. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {gradeCommand} from '../../../../../harness/gradebook/commands/grade/grade';
import {gradeMergeCommand} from '../../../../../harness/gradebook/commands/grade/grade-merge';
import {classGradesInFolder} from '../../../../../harness/gradebook/points/class-grades';
import {directSteps} from '../../trials/drawn-routes';
import type {Step} from '../../trials/drawn-routes';
import {DAY} from '../../laws/late-model';
import type {Download, Facts} from '../../laws/route-model';
import {printedBy, tickOnEachLook, TrialCourse} from '../../trials/trial-course';
import {CourseStaff, keepCommandsInProcess, PlainStaff} from '../../trials/trial-routes';

const dueOnDay = (dueDay: number) => [{worth: 10, dueDay}, {worth: 10, dueDay}];

function makeFacts(...platforms: readonly Download['platform'][]): Facts {
  const attempts = [
    {at: -2 * DAY, passed: 4, state: 'safe'},
    {at: -DAY, passed: 7, state: 'safe'},
  ] as const;
  const entries = [{name: 'otter', members: ['s100'], attempts}];
  const rules = {
    unit: DAY, penalty: 0.1, of: 'worth', graceMinutes: 0, limit: undefined, free: 0,
    spend: 'in order', excusedDays: 0,
  } as const;
  return {
    downloads: platforms.map((platform, n) => ({name: platform, platform, labs: [n + 1], entries})),
    settings: {labs: dueOnDay(0), rules, cap: 1, extension: undefined},
    exam: [],
    talks: [],
    extension: undefined,
  };
}

function describeEarners(staff: CourseStaff | PlainStaff): string {
  return staff.points()
    .filter(({total = 0}) => total > 0)
    .map(({who, total}) => `${who.student?.id}: ${total}`)
    .join();
}

/** Rewrites a journal as a kit without records of attempts would have written it. */
function downgradeJournal(course: string): void {
  const file = path.join(course, 'results', 'journal.jsonl');
  const downgrade = (key: string, value: unknown): unknown => {
    if (key === 'record') return undefined;
    return /schema$/i.test(key) && value === 9 ? 8 : value;
  };
  const text = fs.readFileSync(file, 'utf8');
  fs.writeFileSync(file, text.replace(/.+/g, line => JSON.stringify(JSON.parse(line), downgrade)));
}

async function listEarners(
  Kind: typeof CourseStaff | typeof PlainStaff, facts: Facts, steps: readonly Partial<Step>[],
): Promise<string> {
  const staff = new Kind(facts);
  try {
    await staff.follow(steps.map(step => ({...directSteps(facts)[0]!, ...step})));
    return describeEarners(staff);
  } finally {
    staff.remove();
  }
}

describe('the later roster', () => {
  beforeEach(() => {
    tickOnEachLook();
    keepCommandsInProcess();
  });
  afterEach(() => sinon.restore());

  it('overrules a merged roster, even if it repeats the first one', async () => {
    const steps = [{}, {flaw: 'wrong members', way: 'merged roster'}, {}] as const;
    expect(await listEarners(PlainStaff, makeFacts('pushes'), steps)).to.equal('s100: 7');
  });

  it('overrules a merged roster in an earlier lab that it has reached', async () => {
    const trial = new TrialCourse();
    const out = trial.at('results');
    const withId = (id: string) =>
      ({out, roster: trial.write('roster.csv', `file,id,name\notter,${id},Kim Lee`)});
    const grade = (lab: string) =>
      printedBy(() =>
        gradeCommand(trial.at('download'), {...withId('s17'), lab: [lab], anyway: true}));
    try {
      trial.handIn('download/otter', 7);
      for (const lab of ['1', '2']) await grade(lab);
      await printedBy(() => gradeMergeCommand([out], withId('s71')));
      for (const lab of ['2', '1']) await grade(lab);
      expect(classGradesInFolder(out)?.grades.map(({student}) => student?.id))
        .to.deep.equal(['s17']);
    } finally {
      trial.remove();
    }
  });

  it('overrules a merged roster that has changed only an id', async () => {
    const trial = new TrialCourse();
    const out = trial.at('results');
    const withId = (id: string) =>
      ({out, lab: ['1'], roster: trial.write('roster.csv', `file,id,name\notter,${id},Kim Lee`)});
    try {
      trial.handIn('download/otter', 7);
      await printedBy(() => gradeCommand(trial.at('download'), withId('s17')));
      await printedBy(() => gradeMergeCommand([out], withId('s71')));
      await printedBy(() => gradeCommand(trial.at('download'), {...withId('s17'), anyway: true}));
      expect(classGradesInFolder(out)?.grades.map(({student}) => student?.id))
        .to.deep.equal(['s17']);
    } finally {
      trial.remove();
    }
  });

  it('does not give the time of an unreadable push to the punctual one before it', async () => {
    const facts = makeFacts('pushes');
    const unreadable = {at: 3 * DAY, passed: 9, state: 'unreadable'} as const;
    const downloads = facts.downloads.map(download => ({
      ...download,
      hasTimedRoster: true,
      entries: download.entries.map(one => ({...one, attempts: [...one.attempts, unreadable]})),
    }));
    const steps = [{}, {way: 'merged roster'}] as const;
    expect(await listEarners(PlainStaff, {...facts, downloads}, steps)).to.equal('s100: 7');
  });

  it('reaches an attempt that only a mistyped due date made count', async () => {
    const steps = [{flaw: 'wrong members', draft: {labs: dueOnDay(-30)}}, {}] as const;
    expect(await listEarners(CourseStaff, makeFacts('pushes'), steps)).to.equal('s100: 7');
  });

  it('overrules an older roster in a copy that is merged afterwards', async () => {
    const steps = [{flaw: 'wrong members', way: 'assistant'}, {}] as const;
    expect(await listEarners(CourseStaff, makeFacts('pushes'), steps)).to.equal('s100: 7');
  });

  for (const [place, Kind] of [['in', CourseStaff], ['without', PlainStaff]] as const) {
    for (const [flaw, claim, earners] of [
      ['wrong members', 'overrules a merged copy\'s wrong members with --anyway', 's100: 6'],
      ['wrong times', 'leaves an unmerged copy\'s wrong times as a mere repeat', 's100: 5'],
    ] as const) {
      it(`${claim}, ${place} a course`, async () => {
        const facts = makeFacts('folders');
        const oneDayLate = {...facts, settings: {...facts.settings, labs: dueOnDay(-2)}};
        const steps = [{}, {flaw, way: 'assistant'}, {}] as const;
        expect(await listEarners(Kind, oneDayLate, steps)).to.equal(earners);
      });
    }
  }

  it('makes no second student of an account on another platform', async () => {
    const facts = makeFacts('blackboard', 'pushes');
    expect(await listEarners(CourseStaff, facts, directSteps(facts))).to.equal('s100: 14');
  });

  it('keeps two logins apart in an older journal, until a download is graded again', async () => {
    const facts = makeFacts('blackboard', 'pushes');
    const staff = new CourseStaff(facts);
    try {
      await staff.follow(directSteps(facts));
      downgradeJournal(staff.home);
      expect(describeEarners(staff)).to.equal('s100: 7,s100: 7');
      await staff.follow(directSteps(facts).slice(1));
      expect(describeEarners(staff)).to.equal('s100: 14');
    } finally {
      staff.remove();
    }
  });

  it('overrules a copy\'s roster if the first one is repeated after the merge', async () => {
    const steps = [{}, {flaw: 'wrong members', way: 'assistant'}, {catchesUp: true}, {}] as const;
    expect(await listEarners(CourseStaff, makeFacts('pushes'), steps)).to.equal('s100: 7');
  });
});
