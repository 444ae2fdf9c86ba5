/** In a short or narrow terminal, the rows that stay in view are enough to start on a fix. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import type {LabReportOptions} from '../../../../harness/feedback/report/lab-report';
import {PLAIN, countRows} from '../../../../harness/feedback/report/look';
import type {PlainTest} from '../../../../harness/feedback/report/plain-test';
import type {ExplainedProblems} from '../../../../harness/feedback/report/problem-lines';
import {findMarker} from '../../../../harness/feedback/report/problem-marker';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {ReportEnd} from '../../../../harness/feedback/report/report-ending';
import {WATCH_LINES} from '../../../../harness/runner/test-options';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {findSubject} from '../../../../harness/scenario/subject';
import {LabFailure} from '../../../../harness/world/lab-failure';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {progressStory, safetyStory} from './stories';
import {failed, passed, waiting} from './trace-builder';

interface Terminal {
  readonly rows: number;
  readonly columns: number;
  readonly isWatch?: boolean;
}

interface Run {
  readonly notice?: readonly string[];
  readonly result?: ScenarioResult;
  readonly second?: ScenarioResult;
  readonly plainTest?: PlainTest;
  readonly found?: Partial<ExplainedProblems>;
  readonly end?: ReportEnd;
  readonly options?: Partial<LabReportOptions>;
}

const COMMAND = 'npm test election step 2';
const LONG = 'word '.repeat(60);
const SUSPECT = {
  kind: 'function', place: 'vote (skeleton/a.ts:1)', isUnsure: true, remark: LONG,
  otherPlaces: Array.from({length: 9}, (_, count) => `helper${count} (skeleton/a.ts:9)`),
} as const;
const PARTS: FailureParts = {
  kind: 'contract', rule: 'one-vote', claim: `It broke ${LONG}`, hint: `${LONG}end-of-hint`,
};
const DIRECT = failed({
  ...PARTS, code: [], isDirect: true,
  facts: ['State', 'Call', 'Expected', 'Got'].map(who => ({who, what: `${LONG}end-of-${who}`})),
});
const WHY = 'The leader counts itself too, so two answers are a majority of five servers. ' +
  'A server that has not answered counts as index 0.';
const COUNTED: FailureParts = {
  kind: 'contract', rule: 'by-majority', code: [], isDirect: true, why: {source: '§5.3', text: WHY},
  claim: 'After count(server), commitIndex is 12 — it must be 11.',
  facts: [
    {who: 'State', what: 'S1 is a leader'}, {who: 'Call', what: 'count(server)'},
    {who: 'Expected', what: 'commitIndex is 11'}, {who: 'Got', what: 'commitIndex is 12'},
  ],
};
const TYPE_ERRORS = Array.from({length: 20}, (_, count) => (
  {file: 'skeleton/a.ts', line: count + 1, column: 1, text: 'TS1: No such name.'}
));
const TERMINALS: readonly Terminal[] = [11, 12, 15, 19, 23].flatMap(rows =>
  [75, 125].flatMap(columns => [{rows, columns}, {rows, columns, isWatch: true}]))
  .concat([{rows: 24, columns: 80}, {rows: 24, columns: 80, isWatch: true}]);

/** A step is marked only after the experiments on the run's messages. */
function withDecidingStep({shown}: ScenarioResult): ScenarioResult {
  const failure = shown.failure!;
  return failed(failure.parts, {...failure, experiments: []});
}

function optionsFor({rows, columns, isWatch}: Terminal): Omit<LabReportOptions, 'write'> {
  const screen = isWatch ? {rows: 23 - WATCH_LINES} : {rows: 23, command: COMMAND};
  return {...PLAIN, brief: true, screen, size: {rows, columns}};
}

function listResults({result, second}: Run): readonly ScenarioResult[] {
  return [result, second].filter(each => each !== undefined);
}

function print(run: Run, options: Omit<LabReportOptions, 'write'>): string {
  let text = '';
  const report = new LabReport({...options, ...run.options, write: more => { text += more; }});
  const results = listResults(run);
  report.notice(run.notice);
  for (const result of results) report.result(result);
  if (run.plainTest !== undefined) report.plainTest(run.plainTest);
  const explained = {problems: findProblems(results), fixFirst: SUSPECT, ...run.found};
  report.end({...run.end, explained});
  return text;
}

/** The prompt takes a row. */
function findVisibleText(run: Run, terminal: Terminal): string {
  const row = new RegExp(`.{1,${terminal.columns}}`, 'g');
  const lines = print(run, optionsFor(terminal)).trimEnd().split('\n');
  const count = terminal.rows - 1 - (terminal.isWatch ? WATCH_LINES : 0);
  return lines.flatMap(line => line.match(row) ?? ['']).slice(-count).join('\n');
}

function findVisibleWords(run: Run, terminal: Terminal): string {
  return findVisibleText(run, terminal).replace(/\s+/g, ' ');
}

describe('the last screen of a short terminal', () => {
  const compared = [{who: 'S1', what: 'sent nothing'}, {who: 'expected', what: 'a vote'}];
  const error = new Error(`expected 1 to equal 2 ${LONG}`);
  const cases: readonly [string, Run, RegExp][] = [
    ['a direct test', {result: DIRECT}, /Test: .*It broke.*Hint +word.*vote \(.*helper0/s],
    ['a comparison in a scenario',
      {result: failed({kind: 'contract', claim: 'It broke.', facts: compared})},
      /It broke.*sent nothing.*a vote.*vote \(/s],
    ['a broken rule', {result: withDecidingStep(safetyStory())},
      /is broken.*"loss".*Which term.*vote \(/s],
    ['a stall', {result: progressStory()}, /No .*vote \(/s],
    ['a thrown error without a suspect', {
      result: failed({...PARTS, stack: ['ask (skeleton/a.ts:7)']}), found: {fixFirst: undefined},
    }, /It broke.*ask \(skeleton\/a.ts:7\)/s],
    ['a failure beside type errors', {
      result: DIRECT, found: {advice: {typeError: TYPE_ERRORS[0]!}}, end: {typeErrors: TYPE_ERRORS},
    }, /It broke.*No such name.*vote \(/s],
    ['code that does not load',
      {result: failed({...PARTS, brokenFile: {file: 'skeleton/a.ts', line: 3}})}, /It broke/],
    ['a unit test', {plainTest: {path: ['mine'], title: 'counts', state: 'failed', error}},
      /counts.*expected 1 to equal 2/s],
    ['an unwritten function', {result: waiting('vote', 31), end: {nextLines: Array(30).fill('.')}},
      /vote\(\) is not written yet: skeleton\/election.ts:31/],
    ['type errors alone', {result: passed(), end: {typeErrors: TYPE_ERRORS}},
      /No such name.*skeleton\/a.ts:1:1/s],
  ];

  for (const [name, run, essentials] of cases) {
    it(`has the failure and the next command for ${name}`, () => {
      for (const terminal of TERMINALS) {
        const visible = findVisibleText(run, terminal);
        const where = `${JSON.stringify(terminal)}\n${visible}\n`;
        expect(visible, where).to.match(essentials);
        if (terminal.isWatch) continue;
        expect(visible, where).to.include(COMMAND).and.match(/\n\d+ passed, \d+ (failed|to go)$/);
      }
    });
  }

  it('names an earlier lab that fails too', () => {
    const found = {fixFirst: {kind: 'earlier lab', lab: findLab('log')}} as const;
    for (const terminal of TERMINALS) {
      expect(findVisibleText({result: DIRECT, found}, terminal))
        .to.match(/It broke.*Fix lab 1 first/s);
    }
  });

  it('says that the problem on the screen can lose data', () => {
    const result = withDecidingStep(safetyStory());
    for (const terminal of TERMINALS) {
      const visible = findVisibleText({result}, terminal);
      expect(visible.match(/can lose data/g), visible).to.have.length(1);
    }
  });

  it('has the whole hint, and says that the rest is above', () => {
    const run = {result: failed({...COUNTED, hint: WHY, why: {source: '§5.3', text: LONG}})};
    for (const terminal of TERMINALS) {
      expect(findVisibleWords(run, terminal)).to.include(`Hint ${WHY}`).and.include('Scroll up');
    }
  });

  it('says why the rule matters, and does not repeat the values of the claim', () => {
    const error = new LabFailure(COUNTED);
    const plainTest = {path: ['mine'], title: 'counts', state: 'failed', error} as const;
    for (const isWatch of [false, true]) {
      for (const run of [{result: failed(COUNTED)}, {plainTest, end: {typeErrors: TYPE_ERRORS}}]) {
        const words = findVisibleWords(run, {rows: 11, columns: 75, isWatch});
        expect(words).to.include(WHY).and.not.match(/Expected|Got|Call/);
      }
    }
  });

  it('gives the top row to the title, which VS Code may cover', () => {
    for (const isWatch of [false, true]) {
      expect(findVisibleText({result: DIRECT}, {rows: 11, columns: 75, isWatch}))
        .to.match(/^ {2}Test: .*\n {2}It broke/);
    }
  });

  it('tells the problem that the editor marks', () => {
    const broken = failed({...PARTS, claim: 'No file.', brokenFile: {file: 'skeleton/a.ts'}});
    const runs: readonly [Run, string][] = [
      [{result: waiting('vote', 31), end: {typeErrors: TYPE_ERRORS}}, 'TS1: No such name.'],
      [{result: DIRECT, second: broken}, 'No file.'],
    ];
    for (const [run, claim] of runs) {
      const subject = findSubject('skeleton');
      const marker = findMarker({...run.end, results: listResults(run), plainTests: [], subject});
      expect(marker?.claim).to.equal(claim);
      expect(findVisibleText(run, {rows: 11, columns: 75})).to.include(claim);
    }
  });

  it('repeats the notice of a broken earlier step', () => {
    const headline = 'Lab 1: the log, step 2 passed before, but fails now.';
    const details = Array<string>(6).fill(`  It broke ${'word '.repeat(17)}`);
    const notice = ['', headline, ...details, '  npm test log step 2'];
    const end = {nextLines: Array<string>(30).fill('.')};
    for (const terminal of TERMINALS) {
      expect(findVisibleText({notice, end, result: passed()}, terminal))
        .to.match(/fails now\.\n {2}It broke.*npm test log step 2\n1 passed, 0 failed$/s);
      expect(findVisibleText({notice, end, result: waiting('vote', 31)}, terminal))
        .to.match(/vote\(\) is not written yet.*fails now/s);
    }
  });

  it('keeps the advice about write access in view, beside the failure', () => {
    const advice = [`You need write access. ${'word '.repeat(11)}`, '  sudo chown'];
    for (const terminal of [...TERMINALS, {rows: 24, columns: 100}]) {
      const options = {accessLines: () => advice};
      expect(findVisibleText({result: DIRECT, options}, terminal))
        .to.match(/It broke.*vote \(.*You need write access.*sudo chown\n0 passed/s);
    }
  });

  it('names at most four suspects, however much room it has', () => {
    const found = {fixFirst: {...SUSPECT, remark: 'It ran.'}};
    for (const rows of [11, 23]) {
      const text = findVisibleText({result: DIRECT, found}, {rows, columns: 130});
      const suspects = text.slice(text.lastIndexOf('Suspects:'));
      expect(suspects).to.include('helper2').but.not.include('helper3');
    }
  });

  it('prints above the screen all that it has shortened', () => {
    const text = print({result: DIRECT}, optionsFor({rows: 11, columns: 80}));
    for (const end of ['end-of-Call', 'end-of-Got', 'end-of-hint', ...SUSPECT.otherPlaces]) {
      expect(text.replace(/\s+/g, ' ')).to.include(end);
    }
  });

  it('leaves the report of a taller terminal, and of a passing run, as it is', () => {
    const {size: _size, ...unmeasured} = optionsFor({rows: 24, columns: 100});
    for (const [, run] of cases.slice(0, 7)) {
      expect(print(run, optionsFor({rows: 24, columns: 100}))).to.equal(print(run, unmeasured));
    }
    expect(print({result: passed()}, optionsFor({rows: 11, columns: 100})))
      .to.equal(print({result: passed()}, optionsFor({rows: 24, columns: 100})));
  });

  it('follows a resize during the run', () => {
    const size = {rows: 11, columns: 80};
    const resized = {...optionsFor({rows: 40, columns: 80}), measure: () => size};
    expect(print({result: DIRECT}, resized)).to.equal(print({result: DIRECT}, optionsFor(size)));
  });

  it('erases a first part that has stayed in view', () => {
    for (const terminal of [...TERMINALS, {rows: 4, columns: 40}, {rows: 24, columns: 20}]) {
      let erasedRows = Infinity;
      const report = new LabReport({
        ...optionsFor(terminal),
        write: () => undefined,
        erase: lines => { erasedRows = countRows(lines, terminal.columns); },
      });
      const problems = findProblems([DIRECT]);
      report.result(DIRECT);
      report.tellFirst({explained: {problems, isSearching: true}});
      report.end({explained: {problems}});
      expect(erasedRows, JSON.stringify(terminal)).to.be.within(1, terminal.rows - 1);
    }
  });
});
