/** What journals amount to over a term: what stands, whose it is, and what was never graded. */
import {expect} from 'chai';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {
  foundLab, foundLine, madeRun, runBy, seenLine, standingFrom,
} from '../grading/made-grades';

function pointsOf(grade: Grade | undefined): Readonly<Record<number, number>> {
  return Object.fromEntries(grade?.labs.map(({lab, points}) => [lab, points]) ?? []);
}

const ALL = madeRun(['kim'], {labs: [1, 3, 5]});
const ONE = madeRun(['kim'], {labs: [1]});
const FIRST = foundLine('kim', [foundLab(1, 5), foundLab(3, 7), foundLab(5, 9)]);

describe('the standing of a class', () => {
  it('keeps the grade of a lab until that lab is graded again, whatever was handed in', () => {
    const {grades: [kim]} = standingFrom(ALL, FIRST, ONE,
      foundLine('kim', [foundLab(1, 8)], {files: {1: 'mended', 3: 'begun anew'}}));
    expect(pointsOf(kim)).to.deep.equal({1: 8, 3: 7, 5: 9});
    expect(kim).to.include({points: 24, pointsMost: 30, total: 24});
    expect(kim).to.not.have.property('notGraded');
  });

  it('counts what was handed in last, also where that was graded before', () => {
    const mended = foundLine('kim', [foundLab(1, 8)], {files: {1: 'mended'}});
    const back = seenLine('kim', [1]);
    const [kim] = standingFrom(ONE, FIRST, mended, back).grades;
    expect(pointsOf(kim)[1]).to.equal(5);
    expect(kim?.digest, 'whose files and type errors are told').to.equal(FIRST.found.digest);
    const forOther = seenLine('kim', [3]);
    expect(pointsOf(standingFrom(ONE, FIRST, mended, forOther).grades[0])[1]).to.equal(8);
  });

  it('says which labs were never graded, and has no points for them', () => {
    const {grades} = standingFrom(madeRun(['kim', 'lee'], {labs: [1, 3, 5]}), FIRST,
      foundLine('lee', [foundLab(3, 6)]));
    expect(grades[1]).to.deep.include({notGraded: [1, 5], points: 6, pointsMost: 10, total: 6});
  });

  it('changes no grade when something is refused, and says so', () => {
    const refused = foundLine('kim', [], {found: {digest: '', refused: 'it is empty'}});
    const {grades: [kim]} = standingFrom(ALL, FIRST, refused);
    expect(kim).to.include({newestRefused: 'it is empty', total: 21, digest: FIRST.found.digest});
    expect(kim).to.not.have.property('refused');
    const {grades: [alone]} = standingFrom(ALL, refused);
    expect(alone).to.deep.include({refused: 'it is empty', labs: [], notGraded: [1, 3, 5]});
    expect(alone).to.not.have.property('newestRefused');
  });

  it('loses nothing to an error of the grader, and never keeps silent about one', () => {
    const died = foundLine('kim', [], {found: {digest: '', slips: ['not graded: SIGKILL']}});
    expect(standingFrom(ALL, FIRST, died).grades[0])
      .to.deep.include({total: 21, slips: ['not graded: SIGKILL']});
    const slipped = foundLab(1, 4, {slips: ['1-lost: a bug']});
    const again = foundLine('kim', [slipped]);
    expect(standingFrom(ALL, FIRST, again).grades[0])
      .to.deep.include({total: 21, slips: ['1-lost: a bug']});
    const other = foundLine('kim', [slipped], {files: {1: 'mended'}});
    expect(standingFrom(ALL, FIRST, other).grades[0])
      .to.deep.include({total: 20, slips: ['1-lost: a bug']});
  });

  it('takes the newer of two gradings of the same files, by whichever kit', () => {
    const {grades: [kim], others} = standingFrom(ALL, FIRST, madeRun(['kim'], {kitDigest: 'new'}),
      foundLine('kim', [foundLab(1, 6)], {kitDigest: 'new', files: {5: 'changed'}}));
    expect(pointsOf(kim)[1]).to.equal(6);
    expect(kim?.labs[0]).to.not.have.property('handIns');
    expect(others).to.deep.equal([]);
    const asked = madeRun(['kim'], {kitDigest: 'new', labs: [3]});
    expect(standingFrom(ALL, FIRST, asked).others).to.deep.equal(['kim']);
  });

  it('settles worth, hidden tests and excuses by the newest policy, without a regrade', () => {
    const policy = {
      ...DEFAULT_POLICY, labs: {1: {points: 40}, 5: {points: 0}}, students: {kim: {excused: [3]}},
    };
    const {grades: [kim], labs} = standingFrom(ALL, FIRST, {...runBy(policy, ['kim']), labs: [1]});
    expect(labs).to.deep.equal([{lab: 1, pointsMost: 40}, {lab: 3, pointsMost: 10}]);
    expect(kim).to.deep.include({points: 20, pointsMost: 40, excused: [3]});
    expect(kim).to.not.have.property('notGraded');
  });

  it('has everybody whom the newest run of some lab saw, and nobody else', () => {
    const lee = foundLine('lee', [foundLab(1, 6)]);
    const both = madeRun(['kim', 'lee'], {labs: [1]});
    const names = (...lines: readonly JournalLine[]): readonly string[] =>
      standingFrom(...lines).grades.map(({submission}) => submission);
    expect(names(both, FIRST, lee, madeRun(['kim'], {labs: [5]}))).to.deep.equal(['kim', 'lee']);
    expect(names(both, FIRST, lee, madeRun(['kim'], {labs: [1]}))).to.deep.equal(['kim']);
  });

  it('has who is on the roster and handed in nothing', () => {
    const run = {...ALL, members: [
      ...ALL.members, {name: 'zoe', student: {id: '9', name: 'Zoë'}, handedInNothing: true},
    ]};
    const {grades: [, zoe], absent} = standingFrom(run, FIRST);
    expect(zoe).to.deep.include({
      submission: 'zoe', student: {id: '9', name: 'Zoë'}, handedInNothing: true,
      labs: [], total: 0, pointsMost: 30, notGraded: [1, 3, 5],
    });
    expect(absent).to.deep.equal([]);
  });
});
