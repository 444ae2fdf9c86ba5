/**
 * Draws whole terms. After each command, the gradebook must equal the model's, and each grade that
 * moved must have been printed. random-runs.ts says how to draw more.
 *
 * A release here does what it does to grades: it moves a due date or corrects a test, and later
 * submissions name it. handout/releases.long.spec.ts has the students' side.
 * Read next: term-model.ts; any-pushes.long.spec.ts and any-marking.long.spec.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import fs from 'node:fs';
import sinon from 'sinon';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {journalFile} from '../../../../harness/gradebook/journal/journal';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {take} from '../../../../harness/grade/intake/submission';
import {historyIn} from '../../../../harness/gradebook/upkeep/undo';
import type {HistoryEntry} from '../../../../harness/gradebook/upkeep/undo';
import {checksumOf} from '../../../../harness/runner/submission/checksum';
import {Exports} from '../trials/agreeing-exports';
import {isNoGradebook, onFullDisk} from '../trials/full-disk';
import {randomRuns, redrawTerm, SEED} from '../trials/random-runs';
import {TermModel} from './term-model';
import type {ModelAct, Submitted} from './term-model';
import {
  dueOn, emailOf, handedInOn, idOf, LABS, NAMES, printedBy, tickOnEachLook, TrialCourse,
} from '../trials/trial-course';
import {ADJUSTMENT, expectSaved, makeEdit, TrialPage} from '../trials/trial-page';
import {ALL_REPORTS} from '../trials/trial-shortcuts';

/** One term in so many writes all reports. The others write only the gradebooks. */
const WHOLE_EVERY = 40;

type Grading = Extract<ModelAct, {type: 'grade'}>;

class Term {
  readonly trial = new TrialCourse({formats: ['moodle']});
  readonly model = new TermModel();
  /** The download of each step that graded one, with its right roster. */
  readonly gradings = new Map<readonly ModelAct[], Grading>();
  /** The number that `history` gave each adjustment when it was made. */
  readonly numbers = new Map<ModelAct, number>();
  readonly datesAtStep = new Map<readonly ModelAct[], string>();
  readonly commandsRun: string[] = [];
  release = 1;
  private readonly downloads = new Map<number, number>();
  private sharedVersions = 0;
  private reported = new Map<string, number | undefined>();

  /**
   * Downloads of different labs get the same versions, so some of them have the same bytes.
   *
   * @param shared replaces the version, so that two downloads surely have the same bytes.
   */
  download(lab: number, submitted: readonly Submitted[], shared?: string): Grading {
    const version = (this.downloads.get(lab) ?? 0) + 1;
    this.downloads.set(lab, version);
    const download = `lab-${lab}-${version}`;
    const uploads = submitted.map(work => {
      const {name, points, day} = work;
      const own = name.startsWith('team') || shared !== undefined ? '' : download;
      const text = `${shared ?? version} ${own}`;
      this.trial.handIn(`${download}/${name}`, points, {day, version: text});
      this.trial.write(`${download}/${name}/release-${this.release}.md`, '');
      return {...work, files: `${points} ${text}`};
    });
    return {type: 'grade', lab, download, submitted: uploads};
  }

  newSharedVersion(): string {
    return `shared ${this.sharedVersions++}`;
  }

  grade({lab, download, submitted}: Grading, shard?: string): Promise<string> {
    const roster = this.trial.write('roster.csv', ['file,id,submitted_at', ...submitted.flatMap(
      ({name, members, day}) => members.map(who => `${name},${idOf(who)},${handedInOn(day)}`)),
    ].join('\n'));
    return this.trial.grade(lab, download, {roster, ...shard === undefined ? {} : {shard}});
  }

  /** Gives the model a grading by today's tests, and the acts that came with it. */
  expectGraded(grading: Grading, others: readonly ModelAct[] = [this.regrade(grading.lab)]): void {
    this.addStep({...grading, lost: this.trial.corrections[grading.lab] ?? 0}, ...others);
    this.gradings.set(this.model.steps.at(-1)!, grading);
  }

  regrade(lab: number): ModelAct {
    return {type: 'regrade', lab, lost: this.trial.corrections[lab] ?? 0};
  }

  addStep(...acts: readonly ModelAct[]): void {
    this.model.steps.push(acts);
    this.datesAtStep.set(acts, JSON.stringify(this.model.dueDays));
  }

  history(): readonly HistoryEntry[] {
    return historyIn(journalFile(this.trial.at('course/results')));
  }

  /**
   * @param printed is undefined if the points moved in a command that failed.
   * @param graded its first grades are in a table, and not in the list of changes.
   */
  check(printed: string | undefined, graded?: Grading): void {
    const {model, reported} = this;
    const cells = model.students.flatMap(who =>
      LABS.map(lab => ({who, lab, key: `${who} ${lab}`, now: model.points(who, lab)})));
    expect(this.trial.gradebook()).to.deep.equal(Object.fromEntries(model.students.map(who => {
      const labs = LABS.map(lab => model.points(who, lab));
      const total = labs.reduce((sum, one) => (one === undefined ? sum : (sum ?? 0) + one));
      return [idOf(who), [...labs, total].join()];
    })));
    new Exports(this.trial).expectEqualGradebooks();
    for (const {who, lab, key, now} of printed === undefined ? [] : cells) {
      const before = reported.get(key);
      const isInTable = before === undefined && lab === graded?.lab;
      const start = `${NAMES[who]} (${idOf(who)})  lab ${lab}: `;
      if (before === now) expect(printed).to.not.include(start);
      else if (!isInTable) {
        expect(printed).to.include(`${start}${before ?? 'none'} -> ${now ?? 'none'}`);
      }
      if (before !== now && graded !== undefined && lab !== graded.lab) {
        expect(printed).to.not.include('Nobody else');
      }
    }
    this.reported = new Map(cells.map(({key, now}) => [key, now]));
  }
}

type TermCommand = fc.AsyncCommand<Term, undefined>;

/** @param run is skipped if `isPossible` says no. */
function command<Drawn>(
  name: string, drawn: fc.Arbitrary<Drawn>, run: (term: Term, drawn: Drawn) => Promise<void>,
  isPossible: (term: Readonly<Term>, drawn: Drawn) => boolean = () => true,
): fc.Arbitrary<TermCommand> {
  return drawn.map(value => ({
    check: term => isPossible(term, value),
    run: term => {
      term.commandsRun.push(name);
      return run(term, value);
    },
    toString: () => `${name} ${JSON.stringify(value)}`,
  }));
}

const upTo = (max: number, min = 0): fc.Arbitrary<number> => fc.integer({min, max});
const lab = fc.constantFrom(...LABS);
const work = fc.record({points: upTo(9, 6), day: upTo(3)});
const personal = fc.record({lab, who: upTo(4), amount: upTo(3), work});
/** Each student joins one of three teams, or hands in nothing. */
const teams = fc.record({
  lab, joined: fc.array(upTo(3), {minLength: 5, maxLength: 5}), works: fc.tuple(work, work, work),
  namedAfterMember: fc.subarray([0, 1, 2], {maxLength: 2}),
});

type Teams = typeof teams extends fc.Arbitrary<infer Value> ? Value : never;

function submittedBy({model}: Readonly<Term>, drawn: Teams): readonly Submitted[] {
  return drawn.works.flatMap((teamWork, n) => {
    const members = model.students.filter(who => drawn.joined[who] === n);
    if (members.length === 0) return [];
    const name = drawn.namedAfterMember.includes(n) ? idOf(members[0]!) : `team${n}`;
    return [{...teamWork, name, members}];
  });
}

const hasTeams = (term: Readonly<Term>, drawn: Teams): boolean =>
  submittedBy(term, drawn).length > 0;
const isInClass = ({model}: Readonly<Term>, {who}: {readonly who: number}): boolean =>
  model.students.includes(who);

/** A point more may leave a cell at 0. The gradebook is then not written, and fills no disk. */
function movesGradebook(
  term: Readonly<Term>, drawn: {readonly who: number; readonly lab: number},
): boolean {
  return isInClass(term, drawn) && term.model.points(drawn.who, drawn.lab) !== 0;
}

/** The downloads whose gradings can still be undone, each with its right roster. */
function earlierDownloads({model, gradings}: Readonly<Term>): readonly Grading[] {
  return model.steps.flatMap(step => gradings.get(step) ?? []);
}

function countingHandIns({model}: Readonly<Term>) {
  return model.students.flatMap(who => LABS.flatMap(number =>
    model.handedIn(who, number).map(handIn => ({...handIn, who, lab: number}))));
}

const GRADINGS = [
  command('download', teams, async (term, drawn) => {
    const grading = term.download(drawn.lab, submittedBy(term, drawn));
    term.expectGraded(grading);
    term.check(await term.grade(grading), grading);
  }, hasTeams),

  command('the same files for two labs', teams, async (term, drawn) => {
    const shared = term.newSharedVersion();
    const first = submittedBy(term, drawn);
    const second = first.map(one => ({...one, day: 3 - one.day}));
    for (const [number, submitted] of [[drawn.lab, first], [drawn.lab % 3 + 1, second]] as const) {
      const grading = term.download(number, submitted, shared);
      term.expectGraded(grading);
      term.check(await term.grade(grading), grading);
    }
  }, hasTeams),

  command('wrong roster', teams, async (term, drawn) => {
    const right = term.download(drawn.lab, submittedBy(term, drawn));
    const wrong = {...right, submitted: right.submitted.map((one, n, all) =>
      ({...one, day: (one.day + 2) % 4, members: all.at(n - 1)!.members}))};
    term.expectGraded(wrong);
    term.gradings.set(term.model.steps.at(-1)!, right);
    term.check(await term.grade(wrong), wrong);
  }, hasTeams),

  // A command that finds nothing new is no act, and must then have moved nothing.
  command('an earlier download again', upTo(9), async (term, drawn) => {
    const earlier = earlierDownloads(term);
    const right = earlier[drawn % earlier.length]!;
    const actCount = term.history().length;
    const printed = await term.grade(right);
    if (term.history().length > actCount) term.expectGraded(right);
    term.check(printed, right);
  }, term => earlierDownloads(term).length > 0),

  command('regrade', fc.option(lab), async (term, number) => {
    const {trial} = term;
    const labs = number === null ? LABS : [number];
    const request = {labs: number?.toString()};
    const actCount = term.history().length;
    const preview = await trial.regrade({...request, dryRun: true});
    const printed = await trial.regrade(request);
    if (term.history().length > actCount) term.addStep(...labs.map(one => term.regrade(one)));
    term.check(printed);
    const moves = (text: string) => text.match(/^ {2}\w+ \w+ \(s\d+\) {2}lab .*/gm);
    expect(moves(preview)).to.deep.equal(moves(printed));
    expect(await trial.regrade(request)).to.include('The grades are up to date');
  }, ({model}) => model.steps.length > 0),

  command('latecomer', personal, async (term, {lab: number, who, amount, work: own}) => {
    const name = amount % 2 === 0 ? idOf(who) : emailOf(who);
    const grading = term.download(number, [{...own, name, members: [who]}]);
    term.expectGraded({...grading, lacksRoster: true});
    term.gradings.set(term.model.steps.at(-1)!, grading);
    term.check(await term.trial.grade(number, `${grading.download}/${name}`), grading);
    const {grades} = currentGrades(term.trial.open());
    const {labs, release} = grades.find(({student}) => student?.id === idOf(who))!;
    const isOnlyHandIn = labs.length === 1 && labs[0]!.handIns === undefined;
    if (isOnlyHandIn) expect(release).to.equal(term.release);
  }, isInClass),

  command('shards', teams, async (term, drawn) => {
    const grading = term.download(drawn.lab, submittedBy(term, drawn));
    for (const shard of ['2/2', '1/2']) await term.grade(grading, shard);
    term.expectGraded(grading, []);
    term.check(await printedBy(() => mergeIntoCourse(term.trial.open(), [])), grading);
  }, hasTeams),

  command('assistant', teams, async (term, drawn) => {
    const {trial} = term;
    const grading = term.download(drawn.lab, submittedBy(term, drawn));
    const [home, copy] = [trial.folder, trial.at(`copy-${grading.download}`)];
    fs.cpSync(home, trial.folder = copy, {recursive: true});
    await term.grade(grading);
    const who = term.model.students[0]!;
    await printedBy(() => adjustPoints(trial.open(),
      {student: idOf(who), part: String(drawn.lab), points: '+1', reason: 'a good question'}));
    trial.folder = home;
    term.expectGraded(grading,
      [term.regrade(drawn.lab), {type: 'adjust', lab: drawn.lab, who, points: 1}]);
    term.check(await printedBy(() => mergeIntoCourse(trial.open(), [copy])), grading);
  }, hasTeams),
];

const CORRECTIONS = [
  command('adjust', personal, async (term, {lab: number, who, amount}) => {
    const points = [-9, -1, 1, 2][amount]!;
    const act = {type: 'adjust', lab: number, who, points} as const;
    term.addStep(act);
    term.check(await printedBy(() => adjustPoints(term.trial.open(), {
      student: NAMES[who]!, part: String(number), points: `${points > 0 ? '+' : ''}${points}`,
      reason: 'oral check',
    })));
    term.numbers.set(act, term.history().at(-1)!.number);
  }, isInClass),

  command('save on a page, and again', personal, async (term, {lab: number, who, amount}) => {
    const act = {type: 'save', lab: number, who, points: [-9, -1, 1, 2][amount]!} as const;
    const page = new TrialPage(term.trial, number);
    const edit = makeEdit(page.open(idOf(who)), ADJUSTMENT,
      {value: String(act.points), reason: `oral check ${term.commandsRun.length}`});
    term.addStep(act);
    expectSaved(page.send(edit));
    expectSaved(page.send(edit));
    await page.writeReports();
    term.check(undefined);
    term.numbers.set(act, term.history().at(-1)!.number);
  }, isInClass),

  command('adjust on a full disk, and again', personal, async (term, {lab: number, who}) => {
    const adjust = () => adjustPoints(term.trial.open(),
      {student: idOf(who), part: String(number), points: '+1', reason: 'oral check'});
    term.addStep({type: 'adjust', lab: number, who, points: 1});
    expect(await onFullDisk(isNoGradebook, adjust)).to.have.property('advice');
    expect(await printedBy(adjust)).to.include('counts once');
    term.check(undefined);
  }, movesGradebook),

  command('withdraw', upTo(99), async (term, drawn) => {
    const all = countingHandIns(term);
    const {who, lab: number, ...handIn} = all[drawn % all.length]!;
    const {download, name} = handIn;
    const {digest} = await take({name, path: term.trial.at(`${download}/${name}`)});
    term.addStep({type: 'withdraw', lab: number, handIn});
    term.check(await printedBy(() => withdrawHandIn(term.trial.open(),
      {student: idOf(who), lab: String(number), checksum: checksumOf(digest)})));
  }, term => countingHandIns(term).length > 0),

  command('undo the oldest adjustment', fc.constant(''), async term => {
    const [act, number] = [...term.numbers].find(([one]) => term.model.counts(one))!;
    term.model.cancel(act);
    term.check(await printedBy(() => undoInCourse(term.trial.open(), number)));
  }, ({model, numbers}) => [...numbers.keys()].some(act => model.counts(act))),

  command('extend', personal, async (term, {lab: number, who, amount: days}) => {
    term.addStep({type: 'extend', lab: number, who, days});
    term.check(await printedBy(() => extendDueDate(term.trial.open(),
      {student: emailOf(who), lab: String(number), time: `${days}d`})));
  }, isInClass),

  // Points move only when the lab is graded again.
  command('release with a corrected test', lab, async (term, number) => {
    term.release++;
    term.trial.corrections[number] = (term.trial.corrections[number] ?? 0) + 1;
  }, ({trial}, number) => (trial.corrections[number] ?? 0) < 3),

  // No command runs here. The next one must use the edited file, and print what it moves.
  command('release with a new date', personal, async (term, {lab: number, amount}) => {
    const {model, trial} = term;
    term.release++;
    model.dueDays[number] = amount;
    trial.edit({labs: Object.fromEntries(LABS.map(one =>
      [one, {points: 10, due: dueOn(model.dueDays[one]!)}]))});
  }),

  command('undo', fc.constant(''), async term => {
    const step = term.model.steps.pop()!;
    const undo = (number?: number) => undoInCourse(term.trial.open(), number);
    if (term.datesAtStep.get(step) === JSON.stringify(term.model.dueDays)) {
      return term.check(await printedBy(undo));
    }
    const {number} = term.history().findLast(({act, isUndone}) =>
      !isUndone && act.type !== 'undo' && act.merge === undefined)!;
    expect(undo).to.throw('was edited after the newest change');
    term.check(await printedBy(() => undo(number)));
  }, ({model}) => model.steps.length > 0),

  command('forget, and merge an older copy', personal, async (term, {who}) => {
    const copy = term.trial.at(`before-forgetting-${who}`);
    const hasJournal = term.history().length > 0;
    fs.cpSync(term.trial.folder, copy, {recursive: true});
    term.model.forget(who);
    const printed = await printedBy(() => forgetInCourse(term.trial.open(), idOf(who)));
    term.check(printed);
    expect(printed).to.include('Nobody else\'s points moved').and.not.include('still mention');
    if (hasJournal) term.check(await printedBy(() => mergeIntoCourse(term.trial.open(), [copy])));
    for (const word of [idOf(who), emailOf(who), NAMES[who]!]) {
      expect(term.trial.read('results/journal.jsonl')).to.not.include(word);
    }
    for (const name of fs.readdirSync(term.trial.at('course/hand-ins'))) {
      if (name === '.gitattributes') continue;
      expect(term.trial.read('results/journal.jsonl')).to.include(name);
    }
  }, (term, drawn) => isInClass(term, drawn) && term.model.students.length > 2),
];

const commands = fc.commands([...GRADINGS, ...CORRECTIONS], {maxCommands: 25, size: 'max'});

/** Returns the names of the commands that were possible. */
async function runTerm(drawn: Iterable<TermCommand>, number: number): Promise<readonly string[]> {
  const term = new Term();
  term.trial.reports = number % WHOLE_EVERY === 0 ? ALL_REPORTS : ['csv'];
  try {
    await fc.asyncModelRun(() => ({model: term, real: undefined}), drawn);
    return term.commandsRun;
  } finally {
    term.trial.remove();
  }
}

/** @param kinds fails the test if a change of the commands has made this another term. */
async function rerunTerm(number: number, kinds: readonly string[]): Promise<void> {
  const drawn = await redrawTerm(commands, number, {unbiased: false});
  expect(await runTerm(drawn, number)).to.include.members(kinds);
}

describe('any term of a course', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('has the grades of the model after each command, and prints each that moved', async () => {
    let count = 0;
    const kindsRun = new Set<string>();
    await fc.assert(fc.property(commands, async drawn => {
      for (const name of await runTerm(drawn, count++)) kindsRun.add(name);
    }), {...randomRuns({usual: 8, full: 500}, {unbiased: false}), seed: SEED});
    expect([...kindsRun]).to.have.length(GRADINGS.length + CORRECTIONS.length);
  });

  it('withdraws the submission, and not the student, if the roster was wrong', () =>
    rerunTerm(123, ['wrong roster', 'withdraw', 'an earlier download again']));

  for (const number of [252, 393, 464]) {
    it(`gives a latecomer's folder to those whom a roster named for it, in term ${number}`, () =>
      rerunTerm(number, ['latecomer']));
  }
});
