/** Every form of a report shows a loss of data, however many problems rank above it. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import type {LabReportOptions} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {ExplainedProblems} from '../../../../harness/feedback/report/problem-lines';
import type {Problem} from '../../../../harness/feedback/report/problems';
import {WATCH_LINES} from '../../../../harness/runner/test-options';
import {describeProblems} from '../../../../harness/extras/site/engine/problem-cards';
import {failed} from './trace-builder';

const SUSPECT = {kind: 'function', place: 'vote (skeleton/a.ts:1)'} as const;
const FACTS = ['Call', 'Expected', 'Got'].map(who => ({who, what: 'word '.repeat(60)}));
const STALLS = Array.from({length: 30}, (_, count) => makeProblem('progress', `stall-${count}`));
const LOSS = makeProblem('data', 'loss');
const PROBLEMS = [...STALLS, LOSS];

function makeProblem(harm: Problem['harm'], name: string): Problem {
  const claim = `The claim of ${name}.`;
  const result = failed({kind: 'contract', rule: 'one-vote', claim, facts: FACTS});
  return {harm, failures: [{...result, name}]};
}

function print(
  options: Partial<LabReportOptions>, found: Partial<ExplainedProblems> = {},
  {isInParts = false} = {},
): string {
  let text = '';
  const report = new LabReport({...PLAIN, ...options, write: more => { text += more; }});
  const explained = {problems: PROBLEMS, fixFirst: SUSPECT, ...found};
  report.result(explained.problems[0]!.failures[0]);
  if (isInParts) report.tellFirst({explained: {problems: explained.problems, isSearching: true}});
  report.end({explained});
  return text;
}

function repairing(problems: readonly Problem[]): Partial<ExplainedProblems> {
  return {fixFirst: {...SUSPECT, repaired: problems.map(({failures}) => failures[0])}};
}

describe('a loss of data that is not problem 1', () => {
  const FIRST_OTHER = /^\d+ other problems?.*\(! can lose data.*:\n! The claim of loss\./m;
  const SCREEN = {brief: true, screen: {rows: 23, command: 'test again'}};

  it('is the first of the other problems in a pipe, and above a last screen', () => {
    expect(print({brief: true})).to.match(FIRST_OTHER);
    expect(print(SCREEN)).to.match(FIRST_OTHER);
  });

  it('is listed if the first part has left no room for another problem', () => {
    const text = print({brief: true, linesAround: 40}, {}, {isInParts: true});
    expect(text).to.match(FIRST_OTHER).and.include('29 not shown');
  });

  it('is problem 2 with --verbose', () => {
    expect(print({})).to.match(/^Problem 2 .*can lose data.*\n.*\n +The claim of loss\./m);
  });

  it('is the second card on the site', () => {
    for (const isVerbose of [false, true]) {
      const [, second] = describeProblems({problems: PROBLEMS}, {isVerbose});
      expect(second).to.include({claim: 'The claim of loss.', losesData: true});
    }
  });

  it('stays in the list if a trial edit has fixed it too', () => {
    const text = print({brief: true}, repairing(PROBLEMS));
    expect(text).to.match(FIRST_OTHER).and.include('fixed this problem and 29 others');
  });

  it('gives way to another loss that the trial edit has not fixed', () => {
    const fixed = makeProblem('data', 'fixed');
    const text = print({brief: true}, {problems: [...STALLS, fixed, LOSS], ...repairing([fixed])});
    expect(text).to.match(FIRST_OTHER).and.not.include('The claim of fixed');
  });

  it('has its warning among the rows that stay in view, beside problem 1', () => {
    for (const rows of [11, 15, 24]) {
      for (const ownRows of [0, WATCH_LINES]) {
        const screen = {...SCREEN.screen, rows: 23 - ownRows};
        const size = {rows, columns: 100};
        const lines = print({brief: true, screen, size}).trimEnd().split('\n');
        const visible = lines.slice(1 + ownRows - rows).join('\n');
        expect(visible, `${rows} rows`)
          .to.match(/stall-0.*(Another problem|A bug here) can lose data.*Next:/s)
          .and.include('vote (');
      }
    }
  });

  it('takes no row of a last screen if there is none, or if problem 1 is one too', () => {
    expect(print(SCREEN, {problems: STALLS})).to.not.include('! ');
    expect(print(SCREEN, {problems: [makeProblem('data', 'first'), LOSS]}))
      .to.not.include('! Another');
  });
});
