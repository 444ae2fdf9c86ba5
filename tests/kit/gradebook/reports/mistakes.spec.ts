/** The mistakes of a class: which failures are one mistake, and what each really cost. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import type {ScenarioFound} from '../../../../harness/grade/model/found';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {findMistakes} from '../../../../harness/gradebook/points/own-mistakes';
import {rankClassMistakes} from '../../../../harness/gradebook/reports/mistakes';
import {findWorstProblem} from '../../../../harness/gradebook/reports/remarks';
import {labGrade} from '../../../../harness/gradebook/points/settle-lab';
import {withoutNames} from '../../../../harness/world/broken-rule';
import {gradeFor} from './html/sample-class';
import {hostileClass} from './html/sample-students';

/** Each lab is worth 10 points, and keeps at most 7 if it is unsafe. */
const WEIGHTS = {tiny: 0.1, small: 0.4, large: 1.5, random: 1, rest: 7};
const POLICY = {...DEFAULT_POLICY, hiddenShare: 0, safety: {labAtMost: 0.7}};

type Failures = Partial<Record<keyof typeof WEIGHTS, Partial<ScenarioFound>>>;

const UNSAFE = {broke: ['one-vote']};

/** A grade with one lab for each set of failures, each from a hand-in of its own. */
function failing(...failuresByLab: readonly Failures[]): Grade {
  const labs = failuresByLab.map((failures, index) => labGrade({
    lab: index + 1, name: 'lab', title: `Title ${index + 1}`, points: 10, checksum: `of ${index}`,
    weights: {public: 10, hidden: 0}, standIns: 'not needed',
    fixFirst: {place: `mend${index + 1} (skeleton/log.ts:1)`, scenarios: Object.keys(failures)},
    scenarios: Object.entries(WEIGHTS).map(([name, weight]): ScenarioFound => {
      const failure = failures[name as keyof Failures];
      return {
        name, weight, section: '§5', group: '', title: `${name}: a row`, isHidden: false,
        seedsRun: 1, seedsPassed: 0, verdict: 'passed',
        ...failure && {verdict: 'failed', rule: name, reason: 'it broke', ...failure},
      };
    }),
  }, POLICY));
  return {...gradeFor({submission: 'any', labs: 0, mistakes: []}), labs};
}

function ranking(...grades: readonly Grade[]): readonly string[] {
  return rankClassMistakes(grades, 1, 2).map(({id, grades: own, cost}) =>
    `${id} by ${own.map(grade => grades.indexOf(grade)).join()} costs ${cost.toFixed(2)}`);
}

function namesIn(failures: Failures): readonly string[] {
  return findMistakes(failing(failures).labs[0]!).map(({id}) => id);
}

describe('the mistakes of a student', () => {
  it('are named by lab and rule, whichever tests fail', () => {
    expect(namesIn({tiny: {rule: 'one-vote'}, random: {rule: 'one-vote', form: 'twice'}}))
      .to.deep.equal(['1/one-vote']);
    expect(namesIn({large: {rule: 'one-vote', title: 'another title'}}))
      .to.deep.equal(['1/one-vote']);
  });

  it('begin with the worst one that a public test shows', () => {
    expect(namesIn({tiny: {}, small: {...UNSAFE, isHidden: true}, large: UNSAFE}))
      .to.deep.equal(['1/large', '1/tiny', '1/small']);
  });

  it('are told apart by their function or field under a broad rule', () => {
    const rule = 'keeps-the-contract';
    expect(namesIn({tiny: {rule, form: 'takeCommitted returned #'}, small: {rule, form: 'small'}}))
      .to.have.members(['1/keeps-the-contract/takeCommitted', '1/keeps-the-contract']);
  });

  it('are named by the first test, or by a limit, if the failures tell no rule', () => {
    const {labs: [lab]} = failing({small: {}, large: {}, rest: {cause: 'memory'}});
    const scenarios = lab!.scenarios.map(({rule: _rule, ...test}) => test);
    expect(findMistakes({...lab!, scenarios}).map(({id, failures}) => `${id} ${failures.length}`))
      .to.have.members(['1/test/small 2', '1/memory 1']);
  });

  it('take their title from the test if a course has made up the rule', () => {
    expect(findMistakes(failing({tiny: {rule: 'constructor'}}).labs[0]!)[0]!.title)
      .to.equal('The code fails the test “tiny”');
  });
});

describe('the mistakes of a class', () => {
  it('are ranked with the safety cap', () => {
    expect(ranking(failing({large: {}}), failing({tiny: UNSAFE})))
      .to.deep.equal(['1/tiny by 1 costs 3.00', '1/large by 0 costs 1.50']);
  });

  it('put a failure last that only ever follows from others', () => {
    expect(ranking(failing({tiny: {}, random: {}}), failing({small: {}, random: {}})))
      .to.deep.equal(
        ['1/small by 1 costs 0.40', '1/tiny by 0 costs 0.10', '1/random by 0,1 costs 2.00']);
  });

  it('cost the rounded points that each student lost', () => {
    const grade = failing({small: {weight: 0.404}, rest: {verdict: 'passed', weight: 6.996}});
    expect(grade.labs[0]!.points).to.equal(9.6);
    expect(ranking(grade, {...grade}, {...grade})).to.deep.equal(['1/small by 0,1,2 costs 1.20']);
  });

  it('cost and rank the same whether a pair has one row or two', () => {
    const students = [{id: 's1'}, {id: 's2'}];
    const [ofPair, alone] = [failing({small: {}}), failing({large: {}})];
    const rank = (...grades: readonly Grade[]) =>
      rankClassMistakes([...grades, alone], 1).map(({id, cost}) => `${id} ${cost.toFixed(2)}`);
    expect(rank({...ofPair, students})).to.deep.equal(['1/small 0.80', '1/large 1.50'])
      .and.deep.equal(rank(...students.map(student => ({...ofPair, student}))));
  });

  it('stay apart in two labs, even if the same students made them', () => {
    expect(ranking(failing({small: {}}, {small: UNSAFE})))
      .to.deep.equal(['2/small by 0 costs 3.00', '1/small by 0 costs 0.40']);
  });

  it('include neither unwritten code nor errors of the grader', () => {
    expect(ranking(failing({tiny: {verdict: 'not written'}, small: {cause: 'grader'}})))
      .to.deep.equal([]);
  });

  it('cost together what the class lost, and are each student\'s own in any class', async () => {
    const failure = fc.constantFrom<Partial<ScenarioFound>>({}, UNSAFE, {rule: 'other'});
    const failures = fc.dictionary(fc.constantFrom(...Object.keys(WEIGHTS)), failure);
    await fc.assert(fc.property(fc.array(failures, {maxLength: 6}), all => {
      const grades = all.map(own => failing(own));
      const mistakes = rankClassMistakes(grades, 1);
      for (const grade of grades) {
        expect(mistakes.filter(mistake => mistake.grades.includes(grade)).map(({id}) => id))
          .to.have.members(rankClassMistakes([grade], 1).map(({id}) => id));
      }
      expect(mistakes.reduce((sum, {cost}) => sum + cost, 0))
        .to.be.closeTo(grades.reduce((sum, {labs}) => sum + 10 - labs[0]!.points, 0), 1e-6);
    }), {seed: 1});
  });

  it('are found among texts of a megabyte', () => {
    expect(rankClassMistakes(hostileClass(), 1, 2, 3, 4, 5, 6, 7)).to.not.have.length(0);
  });

  it('send a student to the newest hand-in first', () => {
    const {lab} = findWorstProblem(failing({small: UNSAFE}, {tiny: {}}))!;
    expect(lab.fixFirst?.place).to.equal('mend2 (skeleton/log.ts:1)');
  });
});

describe('a claim without what differs from run to run', () => {
  for (const [claim, same] of [
    ['S1 voted for S2 and for S3 in term 4.', 'S voted for S and for S in term #.'],
    ['No leader within 2000ms of virtual time.', 'No leader within #ms of virtual time.'],
    ['C12 read "a" after "b c" was written', 'C read "…" after "…" was written'],
    ['threw at skeleton/log.ts:81', 'threw at skeleton/log.ts:#'],
    ['took 1.5 s\n  of  CPU', 'took # s of CPU'],
  ] as const) {
    it(same, () => expect(withoutNames(claim)).to.equal(same));
  }
});
