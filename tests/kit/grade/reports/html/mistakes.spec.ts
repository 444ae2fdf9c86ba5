/** The mistakes of a class: which failures are one mistake, and what each really cost. */
import {expect} from 'chai';
import fc from 'fast-check';
import type {ScenarioFound} from '../../../../../harness/instructor/grader/found';
import type {Grade} from '../../../../../harness/instructor/points/grade';
import {DEFAULT_POLICY} from '../../../../../harness/instructor/points/policy';
import {rankMistakes} from '../../../../../harness/instructor/reports/html/mistakes';
import {findWorstProblem} from '../../../../../harness/instructor/reports/remarks';
import {labGrade} from '../../../../../harness/instructor/points/settle-lab';
import {withoutNames} from '../../../../../harness/world/broken-rule';
import {pagesOf, textOf} from './made-pages';
import {gradeFor} from './sample-class';
import {hostileClass} from './sample-students';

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
  return rankMistakes(grades, [1, 2]).map(({lab, example, positions, lost}) =>
    `${lab.lab}-${example.name} by ${positions.join()} costs ${lost.toFixed(2)}`);
}

describe('the mistakes of a class', () => {
  it('are ranked with the safety cap', () => {
    expect(ranking(failing({large: {}}), failing({tiny: UNSAFE})))
      .to.deep.equal(['1-tiny by 1 costs 3.00', '1-large by 0 costs 1.50']);
  });

  it('share a random test, which is no mistake of its own', () => {
    const random = {random: {}};
    expect(ranking(
      failing({tiny: {}, ...random}), failing({small: {}, ...random}),
      failing({tiny: {}, small: {}, ...random}),
    )).to.deep.equal(['1-tiny by 0,2 costs 2.20', '1-small by 1,2 costs 1.80']);
  });

  it('are told apart by their rules where only the random test fails', () => {
    expect(ranking(failing({random: {rule: 'one'}}), failing({random: {rule: 'other'}})))
      .to.have.length(2);
  });

  it('stay apart in two labs, even if the same students made them', () => {
    expect(ranking(failing({small: {}}, {tiny: UNSAFE})))
      .to.deep.equal(['2-tiny by 0 costs 3.00', '1-small by 0 costs 0.40']);
  });

  it('are one mistake where an earlier kit worded the title differently', () => {
    expect(ranking(failing({tiny: {}}), failing({tiny: {title: 'a former title'}})))
      .to.deep.equal(['1-tiny by 0,1 costs 0.20']);
  });

  it('include neither unwritten code nor errors of the grader', () => {
    expect(ranking(failing({tiny: {verdict: 'not written'}, small: {cause: 'grader'}})))
      .to.deep.equal([]);
  });

  it('cost together what the class lost', () => {
    const failure = fc.constantFrom<Partial<ScenarioFound>>({}, UNSAFE, {rule: 'other'});
    const failures = fc.dictionary(fc.constantFrom(...Object.keys(WEIGHTS)), failure);
    fc.assert(fc.property(fc.array(failures, {maxLength: 6}), all => {
      const grades = all.map(own => failing(own));
      expect(rankMistakes(grades, [1]).reduce((sum, {lost}) => sum + lost, 0))
        .to.be.closeTo(grades.reduce((sum, {labs}) => sum + 10 - labs[0]!.points, 0), 1e-6);
    }), {seed: 1});
  });

  it('are found among texts of a megabyte', () => {
    expect(rankMistakes(hostileClass(), [1, 2, 3, 4, 5, 6, 7])).to.not.have.length(0);
  });

  it('begin with the lab just graded on the class page, which opens on that lab', () => {
    const pages = pagesOf([failing({rest: {}}, {tiny: UNSAFE})], {latestLabs: [2]});
    const text = textOf(pages.get('report/index.html')!);
    expect(text).to.match(/Lab 2 · Title 2 students 1 graded 1 median 7 of 10 /)
      .and.match(/Talk first .*“tiny” \(lab 2, §5\)\. It is in 1 submission, and cost the class 3 /)
      .and.match(/2\.9 by the safety cap tiny .* mend2 .* 1 mistake in the other labs .* rest/);
  });

  it('send a student to the newest hand-in first', () => {
    const {suspect} = findWorstProblem(failing({small: UNSAFE}, {tiny: {}}))!;
    expect(suspect?.place).to.equal('mend2 (skeleton/log.ts:1)');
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
