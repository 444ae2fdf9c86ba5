/** A report tells its first problem before the search, and its lines fit the terminal. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import type {LabReportOptions} from '../../../../harness/feedback/report/lab-report';
import {PLAIN, countRows, writeErasure} from '../../../../harness/feedback/report/look';
import type {ExplainedProblems} from '../../../../harness/feedback/report/problem-lines';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {describeProblems} from '../../../../harness/extras/site/engine/problem-cards';
import {progressStory, safetyStory} from './stories';
import {failed} from './trace-builder';

const SUSPECT = {kind: 'function', place: 'vote (skeleton/a.ts:1)', isUnsure: true} as const;
const ERROR = {file: 'skeleton/a.ts', line: 2, column: 1, text: 'TS1: No such name.'};
const SCREEN = {brief: true, screen: {rows: 23, command: 'test again'}};
const PLACE = 'ask (skeleton/a.ts:7)';

function openReport(results: readonly ScenarioResult[], options: Partial<LabReportOptions>) {
  const lines: string[] = [];
  const report = new LabReport({
    ...PLAIN, ...options,
    write: text => lines.push(...text.split('\n').slice(0, -1)),
    erase: erased => expect(lines.splice(-erased.length)).to.deep.equal(erased),
  });
  for (const result of results) report.result(result);
  return {report, lines};
}

function printInParts(
  results: readonly ScenarioResult[], found: Partial<ExplainedProblems>,
  options: Partial<LabReportOptions>,
) {
  const problems = findProblems(results);
  const {report, lines} = openReport(results, options);
  report.tellFirst({explained: {problems, isSearching: true}});
  const first = lines.join('\n');
  report.end({explained: {problems, ...found}});
  const atOnce = openReport(results, options);
  atOnce.report.end({explained: {problems, ...found}});
  return {first, finished: lines.join('\n'), atOnce: atOnce.lines.join('\n')};
}

function failWithPlace(): ScenarioResult {
  return failed({kind: 'contract', rule: 'one-vote', claim: 'It broke.', places: [PLACE]});
}

describe('the first part of a report', () => {
  const formsByName = {'a pipe': {brief: true}, '--verbose': {}, 'a last screen': SCREEN};
  for (const [name, options] of Object.entries(formsByName)) {
    it(`has the claim, the steps and the replay, and ends as one report, in ${name}`, () => {
      const {first, finished, atOnce} = printInParts([safetyStory()], {fixFirst: SUSPECT}, options);
      expect(first).to.match(/^Problem 1 .*is broken.*The last steps.*Replay +npx/ms);
      expect(first).to.not.match(/Suspects:|Next:/);
      expect(finished).to.match(/^Suspects: +vote/m).and.equal(atOnce);
    });
  }

  it('leaves the other problems to the second part', () => {
    const {first, finished} = printInParts([safetyStory(), failWithPlace()], {}, {brief: true});
    expect(first).to.not.include('other problem');
    expect(finished.slice(first.length)).to.include('1 other problem');
  });

  it('only counts the other problems if the first part has left no room for one', () => {
    const options = {brief: true, linesAround: 30};
    const stall = progressStory();
    const {finished} = printInParts([safetyStory(), stall], {}, options);
    expect(finished).to.include('Not shown: 1 other problem.')
      .and.not.include(stall.shown.failure!.parts.claim.slice(0, 30));
  });

  it('is followed by one type error only, if it has left no room for two', () => {
    const printWith = (noticeLineCount: number): string => {
      const result = failWithPlace();
      const problems = findProblems([result]);
      const {report, lines} = openReport([result], {brief: true});
      report.notice(Array<string>(noticeLineCount).fill('An earlier step fails.'));
      report.tellFirst({explained: {problems, isSearching: true, isEarly: true}});
      report.end({explained: {problems}, typeErrors: [ERROR, {...ERROR, line: 3}]});
      return lines.join('\n');
    };
    expect(printWith(1)).to.include('2 type errors (the tests ran anyway):');
    expect(printWith(35)).to.include('(the tests ran anyway), 1 not shown:');
  });

  it('is followed by the failure\'s own places only if the search finds nothing', () => {
    const print = (found: Partial<ExplainedProblems>) =>
      printInParts([failWithPlace()], found, {brief: true});
    expect(print({}).first).to.not.include(PLACE);
    expect(print({}).finished).to.include(PLACE);
    expect(print({fixFirst: SUSPECT}).finished).to.not.include(PLACE);
  });

  it('is followed by all that needs a suspect', () => {
    const result = safetyStory();
    const {first, finished} = printInParts([result], {
      fixFirst: SUSPECT, advice: {typeError: ERROR, hint: 'Did you mean it?'},
      short: {result, options: {}, lines: [], markInWords: 'vote last ran in step 2'},
    }, {brief: true});
    expect(finished.slice(first.length))
      .to.match(/vote last ran in step 2.*type error in skeleton\/a.ts:2.*Did you mean it/s);
  });

  it('fits a low terminal, so that it can be erased', () => {
    const {first} = printInParts([safetyStory()], {}, {...SCREEN, size: {columns: 100, rows: 14}});
    const [, , ...preview] = first.split('\n');
    expect(countRows(preview)).to.be.below(14);
  });

  it('fits a narrow terminal, so that the claim stays on the screen', () => {
    for (const columns of [60, 70, 80]) {
      const {first} = printInParts([safetyStory()], {}, {...SCREEN, size: {columns, rows: 24}});
      const preview = first.slice(first.indexOf('\n  Test: ')).split('\n');
      expect(preview.join(' ')).to.include('is broken');
      expect(countRows(preview, columns), `${columns} columns`).to.be.below(24);
    }
  });

  it('is erased row by row, so that no copy stays in a terminal\'s history', () => {
    const rowAbove = '\u001b[A\u001b[2K';
    expect(writeErasure(['', 'x'.repeat(61)], 60)).to.equal(`\r\u001b[2K${rowAbove.repeat(3)}`);
  });

  it('is one card without a suspect on the site', () => {
    const problems = findProblems([failWithPlace(), safetyStory()]);
    const cards = describeProblems({problems, isSearching: true});
    expect(cards.map(({places, remark}) => ({places, remark})))
      .to.deep.equal([{places: [], remark: 'Looking for the function to fix…'}]);
  });

  it('says on the site that the order of its suspects is a guess, once they are known', () => {
    const fixFirst = {...SUSPECT, otherPlaces: ['help (skeleton/a.ts:9)'], isOrderOpen: true};
    const [card] = describeProblems({problems: findProblems([failWithPlace()]), fixFirst});
    expect(card!.remark).to.match(/^The order is a guess\./);
  });
});

describe('the line of a passed test', () => {
  function printPassed(title: string, options: Partial<LabReportOptions>): readonly string[] {
    const {shown: {failure: _failure, ...shown}, ...test} = safetyStory();
    const costs = {virtualMs: 1234, requests: 56, bytes: 70, remark: title};
    const {report, lines} = openReport(
      [{...test, title, verdict: 'passed', seedsRun: 2, shown: {...shown, ...costs}}],
      {brief: true, isSelection: true, ...options});
    report.end();
    return lines;
  }

  it('fits a terminal, and keeps its words and its costs whole', () => {
    for (const columns of [60, 80, 100, 140]) {
      for (let count = 1; count < 20; count++) {
        const lines = printPassed('restart '.repeat(count).trim(), {size: {columns, rows: 24}});
        expect(lines.filter(line => line.length > columns)).to.deep.equal([]);
        expect(lines.join('\n').match(/restart\b/g)).to.have.length(2 * count);
        expect(lines.join('\n')).to.match(/seeds=2 +t=1234ms +rpcs=56 +70 B/);
      }
    }
  });

  it('stays one line in a pipe', () => {
    const title = 'restart '.repeat(15).trim();
    expect(printPassed(title, {}).join('\n')).to.include(`${title}   seeds=2`);
  });
});
