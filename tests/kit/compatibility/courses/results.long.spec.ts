/**
 * Today's tests regrade one student in the oldest results, by that release's policy and roster.
 *
 * The policy has every setting that there was, and the roster every column. Usually only a few
 * tests run, and at full size the whole lab.
 */
import {expect} from 'chai';
import path from 'node:path';
import type {Grade} from '../../../../harness/grade/model/grade';
import {flotilla} from '../../cli/run-flotilla';
import {bySize} from '../../full-size';
import {shortGrading} from '../../gradebook/grading/short-grading';
import {RELEASES, unpacked} from '../fixtures';
import {gradesIn} from '../former-reports';
import {lostFrom} from '../kept-fields';

/** She is late, and votes twice in lab 5, so her grade shows most of the settings. */
const CLEO = 'cleo-votes-for-everybody';
const PASSED = 'one-vote-1';
const FAILED = 'one-vote-5';

describe(`a class graded by ${RELEASES[0]}`, () => {
  const results = unpacked(RELEASES[0]!, 'results');
  const handedIn = unpacked(RELEASES[0]!, 'class');
  let stored: ReturnType<typeof gradesIn>;
  let today: ReturnType<typeof gradesIn>;
  const cleoIn = (grades: typeof stored): Grade => JSON.parse(JSON.stringify(grades.get(CLEO)));

  before(() => {
    const out = path.join(results.folder, 'class');
    const at = (name: string): string => path.join(handedIn.folder, name);
    stored = gradesIn(out);
    const {code, err} = flotilla([
      'grade', at('submissions'), '--plain', '--out', out, '--lab', '5', '--only', CLEO,
      '--policy', at('policy.json'), '--roster', at('roster.csv'), '--file-times',
    ], bySize({usual: shortGrading(PASSED, FAILED), full: {}}));
    expect(code, err).to.equal(0);
    today = gradesIn(out);
  });

  it('gives the regraded lab the same verdicts', () => {
    expect(cleoIn(today).kit, 'she ran again').to.not.equal(cleoIn(stored).kit);
    const {scenarios, pointsMost} = cleoIn(today).labs.find(({lab}) => lab === 5)!;
    const verdicts = Object.fromEntries(scenarios.map(({name, verdict}) => [name, verdict]));
    expect(verdicts).to.include({[PASSED]: 'passed', [FAILED]: 'failed'});
    expect(pointsMost).to.equal(30);
  });

  it('keeps her name, her late days and her other labs', () => {
    const summarize = ({student, late = [], labs}: Grade) => ({
      student: [student?.id, student?.name, student?.email],
      late: late.map(({lab, daysLate, submittedAt}) => [lab, daysLate, submittedAt]),
      points: labs.filter(({lab}) => lab !== 5).map(({lab, points}) => [lab, points]),
    });
    expect(summarize(cleoIn(today))).to.deep.equal(summarize(cleoIn(stored)));
  });

  it('keeps the grades of all others', () => {
    expect([...today.keys()]).to.deep.equal([...stored.keys()]).and.have.length(6);
    const others = [...stored].filter(([name]) => name !== CLEO);
    expect(others.flatMap(([name, grade]) => lostFrom(grade, today.get(name), name)))
      .to.deep.equal([]);
  });
});
