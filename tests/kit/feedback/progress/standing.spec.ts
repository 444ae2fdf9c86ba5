/** The next command follows from the runs so far. */
import {expect} from 'chai';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {nextOf} from '../../../../harness/feedback/progress/next';
import {
  brokenStepLines, nextLines, overviewLines, standingLine,
} from '../../../../harness/feedback/progress/progress-lines';
import {withRun} from '../../../../harness/feedback/progress/records';
import type {UnitRecord} from '../../../../harness/feedback/progress/records';
import {standingOf} from '../../../../harness/feedback/progress/standing';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {Course} from '../../../../harness/scenario/course/course';
import {allLabs, warmUp} from '../../../../harness/scenario/labs';
import {passed, waiting} from '../report/trace-builder';

const PAGE = '### 1. Pen\r\n### 2. A\r\nnpm test -- x --grep "a"\r\n### 3. B\r\nnpm test -- x\r\n';
const TESTS = ['a', 'b'].map(name => ({name, title: name, points: 1}));
const CORE = '1,2,3,4,5,6,7a,7b,7c,7d';
const FINALE = '12a,12b,12c,12d,12e';
/** Only PAGE names the tests of these labs' steps. */
const LABS = [warmUp, ...allLabs()].map(lab => ({
  ...lab, testsByStep: {},
  ...lab.parts && {parts: lab.parts.map(part => ({...part, testsByStep: {}}))},
}));

/** '1:+-' runs both tests of lab 1: + passes, - fails, ? waits for lab 5, and . is left out. */
function standingsAfter(history: string, course?: Course) {
  const records = new Map<string, UnitRecord>();
  let files = {'log.ts': ''};
  for (const [position, event] of history.split(' ').entries()) {
    if (event === 'edit') files = {'log.ts': String(position)};
    const [ids = '', marks] = event.split(':');
    if (marks === undefined) continue;
    const results = TESTS.flatMap(({name}, index) => ({
      '+': passed({name}), '-': passed({name, verdict: 'failed'}), '?': waiting('vote', 1, {name}),
    })[marks[index]!] ?? []);
    const hasTypeErrors = marks.endsWith('!');
    const run = {tests: TESTS, results, files, order: position + 1, hasTypeErrors};
    for (const id of ids.split(',')) records.set(id, withRun(records.get(id), run));
  }
  return unitsOf(LABS, () => PAGE, course)
    .map(unit => standingOf(unit, records.get(unit.id), files));
}

describe('a todo in a file that the student has added', () => {
  it('leads to the first open part of its lab', () => {
    const waitsFor = {lab: 7, functionName: 'f', file: 'skeleton/helpers.ts', line: 1};
    const tests = [{...TESTS[0]!, verdict: 'not written' as const, waitsFor}];
    const record = {order: 1, tests, filesByOrder: {}};
    const standings = unitsOf(LABS, () => PAGE)
      .map(unit => standingOf(unit, unit.id === '7c' ? record : undefined, {}));
    expect(nextOf(standings)?.standing.unit.id).to.equal('7a');
  });
});

describe('a step that has failed', () => {
  const findLog = (history: string) => standingsAfter(history).find(({unit}) => unit.id === '1')!;

  for (const [because, history, names] of [
    ['runs again after an edit', '1:-. edit', ['a']],
    ['runs again if it only waited for a function', '1:?. edit', ['a']],
    ['does not run again on the same code', '1:-- edit 1:-.', ['b']],
  ] as const) {
    it(because, () => {
      const {outdatedTests, brokenSteps} = findLog(history);
      expect(outdatedTests.map(({name}) => name)).to.eql(names);
      expect(brokenSteps).to.eql([]);
    });
  }

  it('is shown as failing only until its code changes', () => {
    const describeStatus = (history: string): string => {
      const all = standingsAfter(history);
      const next = nextOf(all);
      return [...overviewLines(all, PLAIN), ...nextLines(all, PLAIN, {next})].join('\n');
    };
    expect(describeStatus('1:-.')).to.match(/begun +2\. A +0 of 1 pass\n.*explains what fails/s);
    expect(describeStatus('1:-. edit'))
      .to.match(/changed +2\. A +0 of 1 passed\n.*changed since its tests failed/s);
  });

  it('is not said to fail now after an edit, if it had passed before', () => {
    const tests = [{...TESTS[0]!, verdict: 'failed' as const, order: 1, claim: 'It is wrong.'}];
    const record = {order: 1, tests, filesByOrder: {1: {'log.ts': 'old'}}, passedSteps: [2]};
    const describeBreak = (digest: string): string =>
      brokenStepLines([standingOf(findLog('').unit, record, {'log.ts': digest})], PLAIN, []).join();
    expect(describeBreak('old')).to.match(/fails now.*It is wrong/);
    expect(describeBreak('new')).to.match(/failed in its last run.*may be fixed/);
  });
});

describe('a step that has never run', () => {
  const describeStatus = (all: ReturnType<typeof standingsAfter>): string =>
    [...overviewLines(all, PLAIN), ...nextLines(all, PLAIN, {next: nextOf(all)})].join('\n');

  it('has no count, and is not called unread if a later step passes', () => {
    expect(describeStatus(standingsAfter('1:.+')))
      .to.match(/2\. A +not run\n.*3\. B +1 of 1 pass\n.*Next: Lab 1 . log, step 2.*has not run/s);
  });

  it('counts the tests that have run, if only some have', () => {
    const tests = [{...TESTS[0]!, verdict: 'passed' as const, order: 1}, {...TESTS[0]!, name: 'c'}];
    const all = standingsAfter('').map(({unit}) =>
      standingOf(unit, unit.id === '1' ? {order: 1, tests, filesByOrder: {}} : undefined, {}));
    expect(describeStatus(all)).to.match(/2\. A +1 of 1 pass, 1 not run\n/);
  });
});

describe('a test that is skipped after an endless loop', () => {
  const {unit} = standingsAfter('').find(standing => standing.unit.id === '1')!;
  const [good, looping, fixed] = ['good', 'looping', 'fixed'].map(text => ({'log.ts': text}));
  const results = TESTS.map(({name}) => passed({name}));
  const onlyA = {tests: TESTS, results: results.slice(0, 1)};
  const before = withRun(undefined, {tests: TESTS, results, files: good!, order: 1});
  const skipped = withRun(before, {...onlyA, files: looping!, order: 2, skippedAfterLoop: ['b']});

  it('loses its pass on other code, which a mere edit does not take', () => {
    expect(standingOf(unit, before, looping!).points).to.equal(2);
    expect(standingOf(unit, skipped, looping!).points).to.equal(1);
    expect(standingOf(unit, skipped, fixed!).points).to.equal(1);
  });

  it('counts again once the code that passed is back, also after the next edit', () => {
    expect(standingOf(unit, skipped, good!).points).to.equal(2);
    const undone = withRun(skipped, {...onlyA, files: good!, order: 3});
    expect(standingOf(unit, undone, fixed!).points).to.equal(2);
  });

  it('makes status name a changed file only if that was edited after the run', () => {
    const run = {...onlyA, results: [], files: looping!, order: 2, skippedAfterLoop: ['a', 'b']};
    for (const record of [skipped, withRun(before, run)]) {
      const [now, later] = [looping, fixed].map(files =>
        overviewLines([standingOf(unit, record, files!)], PLAIN).join('\n'));
      expect(now).to.not.include('changed since');
      expect(later).to.include('changed since tests ran: log.ts');
    }
  });

  it('is named below the score, as outdated and unrun tests are', () => {
    expect(overviewLines([standingOf(unit, skipped, fixed!)], PLAIN).at(-1)).to.equal(
      '1 test was skipped after an endless loop, and earns nothing. ' +
      'This counts 1 verdict on earlier code.');
    expect(overviewLines(standingsAfter('1:+.'), PLAIN)).to.include('1 test has not run yet.');
  });
});

describe('the ending of a step\'s run', () => {
  it('speaks of that step', () => {
    const log = standingsAfter('1:+?').find(({unit}) => unit.id === '1')!;
    expect(standingLine(log, 2)).to.equal('Step 2 is done.');
    expect(standingLine(log, 3)).to.equal('Step 3 is not done yet.');
  });
});

function nextCommand(standings: Parameters<typeof nextOf>[0]): string | undefined {
  const next = nextOf(standings);
  return next && nextLines(standings, PLAIN, {next}).at(-1)!.trim();
}

describe('the next command', () => {
  for (const [because, history, words] of [
    ['is the warm-up in a new copy', '', 'warm-up step 2'],
    ['stays the warm-up after a first npm test', `${CORE}:??`, 'warm-up step 2'],
    ['is lab 1 after the warm-up', 'warm-up:++', 'log step 2'],
    ['lets a student skip the warm-up', 'warm-up:-- 1:??', 'log step 2'],
    ['never returns to a skipped warm-up', `warm-up:-- ${CORE},${FINALE}:++`, undefined],
    ['is the finale after the core labs', `${CORE}:++`, '12a step 2'],
    ['keeps a step done while the next is edited', '1:+. edit', 'log step 3'],
    ['returns to a step that broke', '1:++ 1:-.', 'log step 2'],
    ['runs the whole lab if its steps passed on different code', '1:+. edit 1:.+', 'log'],
    ['stays with type errors', '1:++!', 'log'],
    ['goes forward past an unfinished lab', '2:+- 3:++', 'commit step 2'],
    ['returns to the work after a look back', '1:++ 2:+- 5:+- 1:++', 'election step 3'],
    ['leads to the lab that the tests wait for', '6:??', 'election step 2'],
    ['stays in an elective with parts', '12a:++', '12b step 2'],
    ['follows an elective\'s page to the next one', '1:++ 9:++', 'mapreduce step 2'],
    ['leads from the last elective to the finale', '11:++', '12a step 2'],
    ['returns from an elective to a lab in progress', '1:++ 2:+. 9:++', 'network step 3'],
    ['is none after the finale, even with open labs', `1:++ ${FINALE}:++`, undefined],
    ['checks changed labs at the end', `${CORE}:++ edit 7d:++`, 'log'],
  ] as const) {
    it(because, () => {
      expect(nextCommand(standingsAfter(history))).to.equal(words && `npm test ${words}`);
    });
  }

  it('leads to the earliest lab that any test waits for, as the report does', () => {
    const tests = [5, 1, 3].map(lab => ({
      ...TESTS[0]!, verdict: 'not written' as const,
      waitsFor: {lab, functionName: 'f', file: null, line: null},
    }));
    const record = {order: 1, tests, filesByOrder: {}};
    const standings = unitsOf(LABS, () => PAGE)
      .map(unit => standingOf(unit, unit.id === '5' ? record : undefined, {}));
    expect(nextCommand(standings)).to.equal('npm test log step 2');
  });

  const textAfter = (history: string) => {
    const standings = standingsAfter(history);
    return nextLines(standings, PLAIN, {next: nextOf(standings)}).join('\n');
  };

  it('comes after a step on paper, until the student has gone past it', () => {
    expect(textAfter('1:++')).to.match(/^Next: Lab 2 .*, step 1: Pen\n.*Then comes step 2: A\n/);
    expect(textAfter('5:??')).to.include('step 1: Pen');
    expect(textAfter('2:-.') + textAfter('2:+.')).to.not.include('Pen');
  });

  it('calls the chapter optional in a core lab, and not in an elective', () => {
    const describeStart = (number: number): string => {
      const labs = allLabs().filter(lab => lab.number === number);
      const standings = unitsOf(labs, readKitFile).map(unit => standingOf(unit, undefined, {}));
      return nextLines(standings, PLAIN, {next: nextOf(standings)}).join('\n');
    };
    expect(describeStart(1)).to.include('It is optional. Then comes step 2');
    expect(describeStart(9)).to.include('It has no tests. Then comes step 2');
  });

  it('announces the finale once, and only in a copy that has it', () => {
    expect(textAfter(`${CORE}:++`)).to.include('the whole server from an empty file');
    expect(textAfter(`${CORE}:++ 12a:++`)).to.not.include('empty file');
    const without = standingsAfter(`${CORE}:++`).filter(({unit}) => unit.lab.number !== 12);
    expect(nextOf(without)).to.equal(undefined);
    expect(overviewLines(without, PLAIN).join()).to.not.include('finale');
  });

  it('follows a course, whose points and dates are shown', () => {
    const due = '10 November 2026, 23:59 UTC+01:00';
    const standings = standingsAfter('1:++', {
      2: {points: 0, share: 1}, 3: {points: 30, share: 2, due},
      9: {points: 5, share: 0.5, due: `${due}; tutor group A: ${due}; tutor group B: ${due}`},
    });
    const text = overviewLines(standings, PLAIN).join('\n');

    expect(nextOf(standings)?.standing.unit.id).to.equal('3');
    expect(text).to.include(`0 of 30 points  due ${due}`).and.not.match(/.{101}/);
    expect(text).to.match(/paxos.*group B.*\n2 of 107 points.*Optional:.*network/s);
  });

  it('names no function that may have been written since', () => {
    const lab5 = (history: string) => standingsAfter(history).find(({unit}) => unit.id === '5')!;

    expect(lab5('5:?? 5:+.').waitsFor?.functionName).to.equal('vote');
    expect(lab5('5:?? edit 5:+.')).to.deep.include({waitsFor: undefined, changedFiles: []});
  });

  it('knows both steps of the warm-up', () => {
    expect(unitsOf([warmUp], readKitFile)[0]!.steps.map(({number}) => number)).to.eql([1, 2]);
  });
});
