/**
 * Laws about whose grade is whose, on drawn terms with changing teams.
 *
 * No law computes points. Each compares two courses, two moments, or two files.
 * random-runs.ts says how to draw more.
 * Read next: trials/drawn-teams.ts; team-reach.ts; trials/agreeing-exports.ts.
 */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {strFromU8, unzipSync} from 'fflate';
import fs from 'node:fs';
import sinon from 'sinon';
import {Exports} from '../trials/agreeing-exports';
import {
  drawTeamTerms, makeTermWithAbsentPair, makeTermWithAbsentPairs, makeTermWithLatePairs,
  makeTermWithNewPartners,
} from '../trials/drawn-teams';
import type {Download, Step, TeamTerm, Upload} from '../trials/drawn-teams';
import {randomRuns, redrawTerm, SEED} from '../trials/random-runs';
import {nameFolder, STUDENTS} from '../trials/team-files';
import type {Route} from '../trials/team-files';
import {Reach} from './team-reach';
import {idOf, NAMES, tickOnEachLook} from '../trials/trial-course';
import {TeamStaff, withStaff} from '../trials/trial-teams';
import type {Standing} from '../trials/trial-teams';

const OTHER_ROUTES: readonly Route[] =
  ['declaration', 'ids in names', 'worksheet', 'corrected roster', 'late declaration'];
const HOLD_NEWS = /^(?:Held back now|No longer held back): /;

interface Terms {
  readonly drawn: fc.Arbitrary<TeamTerm>;
  readonly examples: readonly TeamTerm[];
}

const termsWithRosters: Terms =
  {drawn: drawTeamTerms({needsRoster: true}), examples: [makeTermWithNewPartners()]};
const termsForAnyRoute: Terms = {drawn: drawTeamTerms({needsRoster: false}), examples: []};

function checkTerms(
  {drawn, examples}: Terms, usual: number, check: (term: TeamTerm) => Promise<void>,
): Promise<void> {
  const show = (term: TeamTerm) => ({...term, [fc.toStringMethod]: () => 'the term below'});
  return fc.assert(fc.property(drawn.map(show), term => check(term)), {
    ...randomRuns({usual, full: 100}),
    seed: SEED,
    examples: examples.map<[TeamTerm]>(term => [show(term)]),
  });
}

function enterWithPlainRosters(term: TeamTerm): Promise<readonly Standing[]> {
  return withStaff(new TeamStaff(term, 'roster'), async staff => {
    await staff.enterTerm();
    await staff.trial.confirmMissing();
    return staff.readStandings();
  });
}

function expectSameStandings(
  term: TeamTerm, route: Route, expected: readonly Standing[],
): Promise<void> {
  return withStaff(new TeamStaff(term, route), async staff => {
    await staff.enterTerm();
    await staff.trial.confirmMissing();
    for (const [who, standing] of staff.readStandings().entries()) {
      if (isListedAsLateMember(staff, who)) continue;
      expectSame(describeStanding(standing), describeStanding(expected[who]!), idOf(who));
    }
  });
}

async function expectSameByAnyRoute(term: TeamTerm): Promise<void> {
  const expected = await enterWithPlainRosters(term);
  for (const route of OTHER_ROUTES) await expectSameStandings(term, route, expected);
}

/** An entry for the group is copied when it is saved, so a later member is only listed. */
function isListedAsLateMember(staff: TeamStaff, who: number): boolean {
  if (staff.route !== 'corrected roster' && staff.route !== 'late declaration') return false;
  const hasMissedEntry = staff.term.steps.some(step =>
    step.type === 'entry for the group' && step.upload.members.indexOf(who) > 0);
  return hasMissedEntry && isListed(staff.readStatus(), who, /lack entries/);
}

function isListed(status: readonly string[], who: number, topic: RegExp): boolean {
  return status.some(line => topic.test(line) && line.includes(idOf(who)));
}

/** Chai's own message would cut both texts short. */
function expectSame(actual: string, expected: string, student: string): void {
  if (actual !== expected) expect.fail(`${student} has {${actual}}, and not {${expected}}`);
}

function describeStanding({cells, total, rulings}: Omit<Standing, 'missed'>): string {
  const parts = Object.entries(cells).map(([cell, points]) => `${cell}: ${points}`);
  return [...parts.sort(), `total: ${total ?? 'none'}`, ...rulings].join(', ');
}

/** The first line of an exam, or the first grading of a lab, gives everybody else a 0. */
function describeWithoutZeros({cells, total = 0, rulings}: Standing): string {
  const earned = Object.entries(cells).filter(([, points]) => points !== 0);
  return describeStanding({cells: Object.fromEntries(earned), total, rulings});
}

function expectStepsWithinReach(term: TeamTerm, route: Route): Promise<void> {
  return withStaff(new TeamStaff(term, route), async staff => {
    const reach = new Reach(term);
    let before = staff.readStandings();
    for (const step of term.steps) {
      const printed = await staff.take(step);
      const reached = reach.take(step);
      const after = staff.readStandings();
      for (const who of STUDENTS) {
        expectPrintedMoves(printed, {step, who, before: before[who]!, after: after[who]!});
        if (reached.includes(who)) continue;
        expectSame(describeWithoutZeros(after[who]!), describeWithoutZeros(before[who]!),
          `${idOf(who)}, who is out of reach,`);
      }
      expectRulings(staff, reach, after);
      before = after;
    }
  });
}

interface Move {
  readonly step: Step;
  readonly who: number;
  readonly before: Standing;
  readonly after: Standing;
}

function readWithZeros({cells, missed}: Standing): Standing['cells'] {
  return {...Object.fromEntries(missed.map(lab => [`lab ${lab}`, 0])), ...cells};
}

function expectPrintedMoves(printed: string, {step, who, before, after}: Move): void {
  // The marker sees the effect of a save on the page.
  if (step.type === 'entry for the group') return;
  const label = `${NAMES[who]} (${idOf(who)})`;
  const [was, is] = [readWithZeros(before), readWithZeros(after)];
  const cells = new Set([...Object.keys(was), ...Object.keys(is)]);
  const moved = [...cells].filter(cell => was[cell] !== is[cell]);
  for (const cell of moved) {
    const [from = 'none', to = 'none'] = [was[cell], is[cell]];
    const isInTable = step.type === 'download' && cell === `lab ${step.lab}` && from === 'none';
    if (!isInTable) expect(printed).to.include(`${label}  ${cell}: ${from} -> ${to}`);
  }
  if (moved.length === 0 && (before.total ?? 0) !== (after.total ?? 0)) {
    expect(printed).to.include(`${label}  total: `);
  }
  if (before.rulings.includes('hold') !== after.rulings.includes('hold')) {
    const lines = printed.split('\n').filter(line => HOLD_NEWS.test(line));
    expect(lines.join()).to.include(label);
  }
}

function expectRulings(staff: TeamStaff, reach: Reach, standings: readonly Standing[]): void {
  const all = reach.listRulings();
  for (const {name, surely} of all) {
    for (const who of surely) {
      expect(standings[who]!.rulings, `the rulings of ${idOf(who)}`).to.include(name);
    }
  }
  const unnamed = new Set<number>();
  for (const [who, {rulings}] of standings.entries()) {
    for (const name of rulings) {
      const causes = all.filter(ruling => ruling.name === name && ruling.atMost.includes(who));
      expect(causes.length, `the causes of "${name}" for ${idOf(who)}`).to.be.above(0);
      if (causes.every(({named}) => !named.includes(who))) unnamed.add(who);
    }
  }
  const status = unnamed.size === 0 ? [] : staff.readStatus();
  for (const who of unnamed) {
    const claim = `status lists ${idOf(who)}\n${status.join('\n')}\n`;
    expect(isListed(status, who, /\[entry-reach]/), claim).to.equal(true);
  }
}

/** Moodle gives a group's file to today's members, so the hold of a later one withholds it too. */
function listReaders(upload: Upload, {steps}: TeamTerm, route: Route): readonly number[] {
  if (route !== 'worksheet') return upload.members;
  const later = steps.flatMap(step => (step.type === 'download' ? step.uploads : []))
    .filter(other => other.lab > upload.lab)
    .filter(other => nameFolder(other, route) === nameFolder(upload, route));
  return [upload, ...later].flatMap(({members}) => members);
}

function expectAgreeingExports(term: TeamTerm, route: Route): Promise<void> {
  const settings = {formats: ['moodle', 'feedback']};
  return withStaff(new TeamStaff(term, route, settings), async staff => {
    const last = term.steps.findLast((step): step is Download => step.type === 'download')!;
    const marks = STUDENTS.map((who): Step => ({type: 'midterm', who, lab: 1, amount: who}));
    const withdrawn = term.steps.flatMap(step => (step.type === 'withdrawal' ? [step.upload] : []));
    const teamsByFolder = new Map(last.uploads
      .filter(upload => !withdrawn.includes(upload))
      .map(upload => [nameFolder(upload, route), listReaders(upload, term, route)]));
    const expectEqualPoints = (step: Step): void => {
      const exports = new Exports(staff.trial);
      exports.expectEqualGradebooks();
      if (step.type === 'download' && route === 'worksheet') exports.expectEqualWorksheet(step.lab);
    };
    // Different marks for everybody split every row. Only a grading fills in the worksheet.
    for (const steps of [term.steps, marks]) {
      staff.trial.reports = ['csv'];
      for (const step of steps) {
        await staff.take(step);
        expectEqualPoints(step);
      }
      staff.trial.reports = ['csv', 'html'];
      await staff.take(last);
      expectEqualPoints(last);
      const exports = new Exports(staff.trial);
      exports.expectOwnPages();
      exports.expectAnswersInZip(teamsByFolder);
    }
  });
}

/** The drawn extensions have ended before the trial's clock starts, so these are much longer. */
function expectExtensionsToLiftZeros(term: TeamTerm): Promise<void> {
  return withStaff(new TeamStaff(term, 'declaration'), async staff => {
    await staff.enterTerm();
    for (const lab of [1, 2]) {
      const listZeros = (): readonly number[] => {
        const gradebook = staff.trial.gradebook();
        return STUDENTS.filter(who => gradebook[idOf(who)]?.split(',')[lab - 1] === '0');
      };
      for (const [index, team] of term.teamsByLab[lab]!.entries()) {
        const before = listZeros();
        const type = index % 2 === 0 ? 'extension' : 'extra days';
        const printed = await staff.take({type, who: team[0]!, lab, amount: 90});
        expect(listZeros(), `the students with 0 in lab ${lab}`)
          .to.deep.equal(before.filter(who => !team.includes(who)));
        for (const who of before.filter(member => team.includes(member))) {
          expect(printed).to.include(`(${idOf(who)})  lab ${lab}: 0 -> `);
        }
      }
    }
  });
}

function expectZipToIgnoreMidterm(term: TeamTerm): Promise<void> {
  return withStaff(new TeamStaff(term, 'worksheet', {formats: ['feedback']}), async staff => {
    const last = term.steps.findLast((step): step is Download => step.type === 'download')!;
    const points = new RegExp(`id="lab-${last.lab}".*?class="count">(.*?)<`, 's');
    const readZip = async (): Promise<readonly string[]> => {
      staff.trial.reports = ['html'];
      await staff.take(last);
      staff.trial.reports = [];
      const zip = staff.trial.at('course/results/feedback.zip');
      if (!fs.existsSync(zip)) return [];
      return Object.entries(unzipSync(fs.readFileSync(zip)))
        .map(([name, page]) => `${name}: ${points.exec(strFromU8(page))?.[1]}`).sort();
    };
    await staff.enterTerm();
    const before = await readZip();
    for (const who of STUDENTS) await staff.take({type: 'midterm', who, lab: 1, amount: who});
    expect(await readZip()).to.deep.equal(before);
  });
}

describe('any term with changing teams', () => {
  beforeEach(() => void tickOnEachLook());
  afterEach(() => sinon.restore());

  it('has the same grades under any names', () =>
    checkTerms(termsWithRosters, 8, async term => {
      await expectSameStandings(term, 'roster and reused names', await enterWithPlainRosters(term));
    }));

  it('keeps each act within its reach, with rosters', () =>
    checkTerms(termsWithRosters, 10, term =>
      expectStepsWithinReach(term, 'roster and reused names')));

  it('keeps each act within its reach, with declared teams', () =>
    checkTerms(termsForAnyRoute, 4, term => expectStepsWithinReach(term, 'declaration')));

  it('has the same grades by any route', () =>
    checkTerms(termsForAnyRoute, 4, expectSameByAnyRoute));

  it('lists a later member of a group although his partner is excused', async () =>
    expectSameByAnyRoute(await redrawTerm(termsForAnyRoute.drawn, 17)));

  it('gives the same total to a student without any work, once her zeros are confirmed', async () =>
    expectSameByAnyRoute(await redrawTerm(termsForAnyRoute.drawn, 46)));

  it('lifts the 0 of a whole team while its extension runs, and of nobody else', () => {
    const examples = [makeTermWithAbsentPair(), makeTermWithAbsentPairs()];
    return checkTerms({...termsForAnyRoute, examples}, 4, expectExtensionsToLiftZeros);
  });

  it('has the same points of a lab in feedback.zip after a midterm', () => {
    const examples = [makeTermWithLatePairs()];
    return checkTerms({...termsForAnyRoute, examples}, 3, expectZipToIgnoreMidterm);
  });

  it('gives Canvas the points of a student without a submission', async () =>
    expectAgreeingExports(await redrawTerm(termsForAnyRoute.drawn, 47), 'declaration on Canvas'));

  it('withholds the page of a group on Moodle whose later member is held', async () =>
    expectAgreeingExports(await redrawTerm(termsForAnyRoute.drawn, 65), 'worksheet'));

  for (const route of ['worksheet', 'declaration on Canvas'] as const) {
    it(`has the same points in all exports by the route "${route}"`, () =>
      checkTerms(termsForAnyRoute, 2, term => expectAgreeingExports(term, route)));
  }
});
