/** A failing step ends with one screen, whose advice fits the code that failed. */
import {expect} from 'chai';
import sinon from 'sinon';
import type {Host} from '../../../../harness/host/box';
import {adviseOnCode} from '../../../../harness/feedback/failure/code-advice';
import {codeReader} from '../../../../harness/feedback/failure/code-quote';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {output} from '../../../../harness/feedback/report/output';
import type {ExplainedProblems} from '../../../../harness/feedback/report/problem-lines';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {ReportEnd} from '../../../../harness/feedback/report/report-ending';
import {typeErrorHint} from '../../../../harness/scenario/errors/type-error-hint';
import {setUpRun} from '../../../../harness/runner/run-setup';
import type {TestRun} from '../../../../harness/runner/test-run';
import {findAllNamed} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {findSubject} from '../../../../harness/scenario/subject';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {safetyStory} from './stories';
import {failed} from './trace-builder';

const ROWS = 21;
const SUSPECT = {kind: 'function', place: 'vote (skeleton/a.ts:1)', isUnsure: true} as const;
const ERROR = {file: 'skeleton/a.ts', line: 2, column: 1, text: 'TS1: No such name.'};
const PARTS: FailureParts = {kind: 'contract', rule: 'one-vote', claim: 'It broke.', hint: 'Why?'};

type Found = Partial<ExplainedProblems> & Pick<ReportEnd, 'typeErrors'>;

function print(result: ScenarioResult, {typeErrors = [], ...found}: Found, options = {}) {
  let text = '';
  const report = new LabReport({
    ...PLAIN, brief: true, screen: {rows: ROWS, command: 'test again'}, ...options,
    write: more => { text += more; },
  });
  report.result(result);
  report.end({
    typeErrors,
    explained: {problems: findProblems([result]), fixFirst: SUSPECT, ...found},
  });
  const rows = text.trimEnd().split('\n').flatMap(line => line.match(/.{1,100}/g) ?? ['']);
  return {text, screen: rows.slice(-ROWS).join('\n')};
}

describe('the last screen of a failing step', () => {
  it('has the claim, the call, the hint, the suspect and the command at any length', () => {
    for (let count = 1; count < 200; count += 7) {
      const words = 'word '.repeat(count);
      const labels = ['State', 'Call', 'Expected', 'Got'];
      const facts = labels.map(who => ({who, what: `${words}end-of-${who}`}));
      const why = {source: '§5', text: `${words}end-of-why`};
      const result = failed({...PARTS, facts, why, claim: `It broke ${words}`, code: []});
      const otherPlaces = Array.from({length: count}, (_, n) => `f${n} (skeleton/a.ts:9)`);
      const {text, screen} =
        print({...result, title: words}, {fixFirst: {...SUSPECT, otherPlaces}});
      expect(screen).to.match(
        /It broke.*Call .*Expected .*Got .*Why\?.*vote .*test again\n0 passed, 1 failed$/s);
      for (const end of ['end-of-Got', 'end-of-why', ...otherPlaces]) expect(text).to.include(end);
    }
  });

  it('has a story if that fits, and otherwise the last steps', () => {
    const result = safetyStory();
    const withStory = (length: number) =>
      print(result, {short: {result, lines: [], options: {story: Array(length).fill('an act')}}});
    expect(withStory(4).screen).to.include('an act').and.not.include('The last steps');
    expect(withStory(30).screen).to.match(/is broken.*The last steps/s);
    expect(withStory(30).text).to.include('an act');
  });

  it('keeps a hint about the code beside a type error', () => {
    const found = {advice: {typeError: ERROR, hint: 'Did you mean it?'}, typeErrors: [ERROR]};
    expect(print(failed(PARTS), found).screen).to.match(/No such name.*Did you mean it/s);
  });

  it('wraps a long title between words', () => {
    const {screen} = print({...failed(PARTS), title: 'heartbeats '.repeat(12).trim()}, {});
    expect(screen.match(/heartbeats/g)).to.have.length(12);
  });

  it('counts the tests of other steps apart, because the last line leaves them out', () => {
    const own = failed(PARTS);
    const added = {...own, name: 'earlier', isOutsideStep: true};
    expect(print(own, {problems: findProblems([added, own])}).screen)
      .to.include(', 1 test, and 1 outside this step)');
    expect(print(own, {problems: findProblems([added])}).screen)
      .to.include(', 1 test outside this step)');
  });

  it('says what to do next if the code does not load', () => {
    const result = failed({...PARTS, brokenFile: {file: ERROR.file}});
    expect(print(result, {}).screen).to.match(/It broke.*, and run:\n +test again\n/s);
    expect(print(result, {}, {screen: {rows: ROWS}}).screen).to.include(', and save.');
    expect(print(result, {}, {screen: undefined}).text).to.not.include('Next:');
  });

  it('has a type error in place of the hint, which other reports put after it', () => {
    const found = {advice: {typeError: ERROR}, typeErrors: [ERROR]};
    expect(print(failed(PARTS), found).screen).to.include(ERROR.text).and.not.include('Why?');
    for (const brief of [true, false]) {
      expect(print(failed(PARTS), found, {screen: undefined, brief}).text)
        .to.match(/type error in skeleton\/a.ts:2.*\n +Hint +Why/);
    }
  });
});

describe('the text above the last screen', () => {
  it('lists every type error, and the screen says so', () => {
    const typeErrors = [ERROR, {...ERROR, line: 7}, {...ERROR, line: 8}];
    for (const advice of [{}, {typeError: ERROR}]) {
      const {text, screen} = print(failed(PARTS), {advice, typeErrors});
      expect(text).to.include('skeleton/a.ts:8');
      expect(screen).to.match(/It broke.*has 3 type errors \(see above\).*Suspects/s);
    }
  });

  it('says "this problem" only after it has said which', () => {
    const result = failed(PARTS);
    const other = {...failed({...PARTS, rule: 'one-leader'}), name: 'other'};
    const {text} = print(result, {
      problems: findProblems([result, other]),
      fixFirst: {...SUSPECT, repaired: [result, other]},
    });
    expect(text).to.match(/the problem below:.*One trial edit fixed this problem/s);
  });
});

describe('the runs that end with one screen', () => {
  afterEach(() => sinon.restore());

  function screenOf(word: string, more: Partial<TestRun> = {}) {
    const run: TestRun = {
      named: findAllNamed([word]), words: [word], subject: findSubject(undefined), options: {},
      seeds: undefined, typesChecked: Promise.resolve([]), clockMs: () => 0, ...more,
    };
    return setUpRun(run, {} as Host, undefined).shown.screen;
  }

  it('are a step, the warm-up and a watch at a terminal', () => {
    sinon.stub(output, 'isTerminal').returns(true);
    expect(screenOf('log', {options: {step: '2'}})?.command).to.equal('npm test log step 2');
    expect(screenOf('log', {options: {step: '2', seed: '7'}})?.command)
      .to.equal('npx flotilla test log --step 2 --seed 7');
    expect(screenOf('warm-up')?.rows).to.equal(23);
    expect(screenOf('log', {lastRun: {}})).to.deep.equal({rows: ROWS});
    expect(screenOf('log')).to.equal(undefined);
    expect(screenOf('log', {options: {step: '2', verbose: true}})).to.equal(undefined);
    expect(screenOf('log', {named: []}), 'a file of no lab').to.equal(undefined);
  });

  it('are none in a pipe', () => {
    sinon.stub(output, 'isTerminal').returns(false);
    expect(screenOf('log', {options: {step: '2'}})).to.equal(undefined);
  });
});

describe('the advice on failing code', () => {
  function advise(code: string, more = {}) {
    const read = codeReader(file =>
      (file === ERROR.file ? `function vote() { // }\n${code}\n}\nother();` : undefined));
    return adviseOnCode({parts: PARTS, fixFirst: SUSPECT, typeErrors: [], ...more}, read);
  }

  it('takes a type error only from that code', () => {
    const others = [{...ERROR, line: 4}, {...ERROR, file: 'skeleton/b.ts'}];
    expect(advise('x;', {typeErrors: others}).typeError).to.equal(undefined);
    expect(advise('x;', {typeErrors: [...others, ERROR]})).to.deep.equal({typeError: ERROR});
  });

  for (const text of [
    'TS2304: Cannot find name \'int\'.',
    'TS2532: Object is possibly \'undefined\'.',
    'TS7006: Parameter \'id\' implicitly has an \'any\' type.',
  ]) {
    it(`prefers a later type error to "${text}", unless that line threw`, () => {
      const typeErrors = [{...ERROR, text}, {...ERROR, line: 3}];
      expect(advise('x;\ny;', {typeErrors}).typeError).to.equal(typeErrors[1]);
      const parts = {...PARTS, stack: ['vote (skeleton/a.ts:2)']};
      expect(advise('x;\ny;', {parts, typeErrors}).typeError).to.equal(typeErrors[0]);
    });
  }

  it('asks about "in" even if a later line has a type error', () => {
    const code = 'for (const e in entries) {\nkept.push(e);\n}';
    const typeErrors = [{...ERROR, line: 3}];
    for (const stack of [[], ['vote (skeleton/a.ts:3)']]) {
      expect(advise(code, {parts: {...PARTS, stack}, typeErrors}).hint).to.include('"of"');
    }
  });

  it('drops the hint if the line that threw has a type error', () => {
    const parts = {...PARTS, stack: ['vote (skeleton/a.ts:2)']};
    expect(advise('x;', {parts, typeErrors: [ERROR]}).hint).to.equal('');
  });

  it('does not advise at(-1) for something that is no array', () => {
    const text = 'TS7053: Expression of type \'-1\' can\'t be used to index type \'Log\'.';
    expect(advise('return log[-1];', {typeErrors: [{...ERROR, text}]}).hint).to.equal(undefined);
  });

  for (const text of [
    'TS7053: Expression of type \'number\' can\'t be used to index type \'Log\'.',
    'TS2339: Property \'length\' does not exist on type \'Log\'.',
    'TS2339: Property \'push\' does not exist on type \'RaftLog\'.',
  ]) {
    it(`says that a log is no array for "${text}"`, () => {
      expect(typeErrorHint(text, '', 1)).to.include('A log is not an array');
    });
  }

  for (const [code, expected = 'no hint'] of [
    ['for (const id in server.servers) next[id] = 1;', '"of" in skeleton/a.ts:2'],
    ['const rest = servers.filter(isOther);\nfor (let id in rest) send(id);', '"of"'],
    ['for (const id in Object.keys(next)) send(id);', '"of"'],
    ['if (from in state.votesGranted) return;', 'has(…)'],
    ['for (const id in state.nextIndex) send(id);'],
    ['for (const n in servers) send(servers[n]);'],
    ['for (const key in entries[0]) copy(key);'],
    ['const entries = {};\nif (index in entries) return;'],
    ['return this.entries[-1].term;', '.at(-1)'],
    ['return log.entriesFrom(1)?.[-count];', '.at(-count)'],
    ['return [-1];'],
    ['return entries[-1 + index] ?? entries[--index];'],
    ['const terms: Record<number, number> = {};\nreturn terms[-1];'],
    ['send(); // for each one in servers'],
  ]) {
    it(`gives ${expected} for ${JSON.stringify(code)}`, () => {
      expect(advise(code!).hint ?? 'no hint').to.include(expected);
    });
  }
});
