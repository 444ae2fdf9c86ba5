/**
 * Draws the marking of a group of three, whose members get different entries, and whose last member
 * the roster names only later. random-runs.ts says how to draw more.
 *
 * Read next: any-marking.long.spec.ts, which draws the marking in two clones.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import crypto from 'node:crypto';
import sinon from 'sinon';
import {Exports} from '../trials/agreeing-exports';
import {randomRuns, SEED} from '../trials/random-runs';
import {fullStatusLines} from '../trials/status-text';
import {tickOnEachLook, TrialCourse} from '../trials/trial-course';
import {
  ADJUSTMENT, expectSaved, makeEdit, onLine, REVIEW_MARK, TrialPage,
} from '../trials/trial-page';
import {gradeOfStudent, REVIEW, TrialSheet} from '../trials/trial-sheet';

const MEMBERS = ['s103', 's104', 's102'];
const TEST_POINTS = 10;
const ITEM = {value: 'Vague name', points: '-1'};
/** The midterm belongs to no lab, so its marks are personal. */
const COLUMNS = {review: {points: 5, title: 'Code review', lab: 1}, midterm: {points: 5}};
const ADDRESSES = {
  adjustment: ADJUSTMENT,
  review: REVIEW_MARK,
  midterm: {kind: 'column', name: 'midterm'},
} as const;
const SHEET_TITLES = {adjustment: 'adjustment', review: REVIEW, midterm: 'midterm (of 5)'};
const FIELDS = ['adjustment', 'review', 'midterm'] as const;

const anyStep = fc.record({
  action: fc.constantFrom('save', 'save', 'save', 'sheet', 'put item', 'press twice'),
  member: fc.nat(5),
  field: fc.constantFrom(...FIELDS, 'adjustment', 'review'),
  // Marks have few values, so that members often have equal ones by chance.
  value: fc.constantFrom('1', '1', '2', ''),
  isForGroup: fc.constantFrom(true, true, false),
});
const anySteps = fc.array(anyStep, {maxLength: 10, size: 'max'});

type Step = typeof anyStep extends fc.Arbitrary<infer Value> ? Value : never;

const EQUAL_BY_CHANCE: Step[] = [
  {action: 'sheet', member: 0, field: 'adjustment', value: '1', isForGroup: false},
  {action: 'sheet', member: 1, field: 'adjustment', value: '1', isForGroup: false},
  {action: 'save', member: 0, field: 'adjustment', value: '2', isForGroup: true},
];

interface Mark {
  readonly value: string;
  /** The step that gave it. */
  readonly step: Step;
}

class MarkedGroup {
  private members: readonly string[] = [];
  private readonly marks = new Map<string, Mark>();
  private readonly itemUsers = new Set<string>();
  private readonly page: TrialPage;

  constructor(private readonly trial: TrialCourse, private readonly events: Set<string>) {
    this.page = new TrialPage(trial);
    trial.handIn('group/otters', TEST_POINTS, {day: 0, version: '\nconst a = 1;'});
  }

  async gradeWith(members: readonly string[]): Promise<void> {
    const lines = ['file,id', ...members.map(id => `otters,${id}`)];
    const roster = this.trial.write(`${members.length}.csv`, lines.join('\n'));
    await this.trial.grade(1, 'group', {roster});
    this.members = members;
  }

  async take(step: Step): Promise<void> {
    const id = this.members[step.member % this.members.length]!;
    if (step.action === 'save') this.save(id, step);
    if (step.action === 'sheet') await this.giveSheet(id, step);
    if (step.action === 'put item') this.putItem(id, step);
    if (step.action === 'press twice') this.pressTwice(id, step);
    for (const member of this.members) {
      const byHand = FIELDS.reduce((sum, field) => sum + Number(this.read(member, field)), 0);
      expect(gradeOfStudent(this.trial, member).total, `the total of ${member}`)
        .to.equal(TEST_POINTS + byHand - Number(this.itemUsers.has(member)));
    }
  }

  /** The group's item or marks must not pass the new member by, and personal ones list nobody. */
  checkNewMember(): void {
    const line =
      fullStatusLines(this.trial.open()).find(text => text.includes('lack entries')) ?? '';
    const isGroups = ([key, {step, value}]: [string, Mark]): boolean => value !== '' &&
      [...this.marks].some(([otherKey, other]) => otherKey !== key && other.step === step);
    if (this.marks.size + this.itemUsers.size === 0) expect(line).to.equal('');
    if (![...this.marks].some(isGroups)) return;
    expect(line).to.include(MEMBERS.at(-1));
    this.events.add('listed');
  }

  async checkExports(): Promise<void> {
    await this.page.writeReports();
    new Exports(this.trial).expectEqualGradebooks();
  }

  private read(id: string, field: Step['field']): string {
    return this.marks.get(`${id} ${field}`)?.value ?? '';
  }

  private save(id: string, step: Step): void {
    const {field, value, isForGroup} = step;
    const edit = makeEdit(this.page.open(id), ADDRESSES[field], value);
    expectSaved(this.page.send({...edit, isForGroup}));
    const before = this.read(id, field);
    if (before === value) return;
    const origin = this.marks.get(`${id} ${field}`)?.step;
    const isShared = isForGroup && field !== 'midterm';
    for (const member of isShared ? this.members : [id]) {
      const key = `${member} ${field}`;
      const isReached =
        before === '' ? this.read(member, field) === '' : this.marks.get(key)?.step === origin;
      if (!isReached && this.read(member, field) === before) this.events.add('only equal');
      if (isReached && member !== id && before !== '') this.events.add('edited counterpart');
      if (isReached) this.marks.set(key, {value, step});
    }
  }

  private async giveSheet(id: string, step: Step): Promise<void> {
    const {field, value} = step;
    const sheet = await TrialSheet.write(this.trial);
    await sheet.set(id, {[SHEET_TITLES[field]]: value}).give();
    if (this.read(id, field) !== value) this.marks.set(`${id} ${field}`, {value, step});
  }

  private putItem(id: string, {member, isForGroup}: Step): void {
    const address = {...onLine(1 + member % 2), id: crypto.randomUUID()};
    expectSaved(this.page.send({...makeEdit(this.page.open(id), address, ITEM), isForGroup}));
    for (const user of isForGroup ? this.members : [id]) this.itemUsers.add(user);
  }

  private pressTwice(id: string, {isForGroup}: Step): void {
    if (this.itemUsers.size === 0) return;
    const readComments = (): unknown =>
      this.members.map(member => gradeOfStudent(this.trial, member).comments);
    const press = (): unknown =>
      expectSaved(this.page.send({...this.page.makeTick(id, ITEM.value), isForGroup}));
    const before = readComments();
    press();
    press();
    expect(readComments()).to.deep.equal(before);
    this.events.add('pressed twice');
  }
}

describe('any marking of a group', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('reaches a partner only with a new entry, or with an edit of a counterpart', async () => {
    const events = new Set<string>();
    await fc.assert(fc.property(anySteps, anySteps, async (early, late) => {
      const trial = new TrialCourse({columns: COLUMNS, formats: ['moodle']});
      trial.reports = ['csv'];
      try {
        const group = new MarkedGroup(trial, events);
        await group.gradeWith(MEMBERS.slice(0, -1));
        for (const step of early) await group.take(step);
        await group.gradeWith(MEMBERS);
        group.checkNewMember();
        for (const step of late) await group.take(step);
        await group.checkExports();
      } finally {
        trial.remove();
      }
    }), {...randomRuns({usual: 11, full: 300}), seed: SEED, examples: [[EQUAL_BY_CHANCE, []]]});
    expect([...events])
      .to.have.members(['edited counterpart', 'only equal', 'listed', 'pressed twice']);
  });
});
