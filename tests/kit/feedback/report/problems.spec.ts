/** A failing run tells its worst problem, gives the others a line, and fits one screen. */
import {expect} from 'chai';
import {LabReport} from '../../../../harness/feedback/report/lab-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {ReportEnd} from '../../../../harness/feedback/report/report-ending';
import {verdictsOf} from '../../../../harness/feedback/report/since-last-run';
import type {FunctionToFix} from '../../../../harness/scenario/diagnosis';
import {findNamed} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {safetyStory} from './stories';
import {failed, outcome, passed, waiting} from './trace-builder';

const PLACE = 'vote (skeleton/election.ts:12)';
const OTHER_PLACE = 'count (skeleton/election.ts:40)';

function failure(name: string, parts: Partial<FailureParts> = {}): ScenarioResult {
  const claim = `The claim of ${name}.`;
  return {...failed({kind: 'contract', rule: 'gets-there-in-time', claim, ...parts}), name};
}

const HARMLESS = failure('harmless', {rule: 'match-index-rises'});
const STALLS = failure('stalls');
const THROWS = failure('throws', {rule: 'survives-every-input', cause: 'fault'});
const UNSAFE = failure('unsafe', {rule: 'one-leader', places: [OTHER_PLACE]});
const ALL = [HARMLESS, STALLS, THROWS, UNSAFE];

function grouped(...results: readonly ScenarioResult[]) {
  return findProblems(results).map(({failures}) => failures.map(({name}) => name).join(' '));
}

function printed(results: readonly ScenarioResult[], end: ReportEnd = {}, options = {}) {
  let text = '';
  const report = new LabReport({
    ...PLAIN, brief: true, hasNews: true, subject: 'skeleton', ...options,
    commandFor: ({name}) => `test --id ${name}`,
    write: more => { text += more; },
  });
  for (const result of results) report.result(result);
  report.end({tookMs: 1, ...end});
  return text;
}

function withSuspect(found: Partial<FunctionToFix>, results = ALL) {
  const fixFirst = {kind: 'function', place: PLACE, ...found} as FunctionToFix;
  return {explained: {problems: findProblems(results), fixFirst}};
}

describe('the problems of a run', () => {
  it('are ordered by harm, and then as their tests are', () => {
    const later = failure('later', {rule: 'agreement-in-time'});
    expect(grouped(passed(), ...ALL, later))
      .to.deep.equal(['unsafe', 'throws', 'stalls', 'later', 'harmless']);
  });

  it('begin with damage that a run showed, before damage that may follow', () => {
    const risk = failure('risk', {rule: 'log-goes-on-behind-a-snapshot'});
    const lostVote = failure('vote', {rule: 'remembers-its-vote'});
    expect(grouped(STALLS, risk, lostVote)).to.deep.equal(['vote', 'risk', 'stalls']);
  });

  it('put a limit after the lines of any lab, even if a direct test reports it', () => {
    const limit = failure('limit', {rule: 'events-come-to-an-end', isDirect: true});
    const timers = failure('timers', {rule: 'timers-do-not-multiply'});
    expect(grouped(limit, timers, THROWS, STALLS))
      .to.deep.equal(['throws', 'timers', 'limit', 'stalls']);
    expect(grouped(STALLS, limit)).to.deep.equal(['limit', 'stalls']);
    expect(grouped(limit, {...timers, lab: 7})).to.deep.equal(['timers', 'limit']);
  });

  it('join failures by rule, whatever they say or have found', () => {
    const alike = {claim: 'The same words.', found: 'the same'};
    expect(grouped(failure('a'), failure('b'))).to.deep.equal(['a b']);
    expect(grouped(failure('a', alike), failure('b', {...alike, rule: 'agreement-in-time'})))
      .to.deep.equal(['a', 'b']);
    expect(grouped(failure('a'), {...failure('b'), lab: 6})).to.deep.equal(['a', 'b']);
  });

  it('keep two forms apart, and more only if their harm differs', () => {
    const forms = ['a', 'b', 'c', 'leader'].map(form => failure(form, {rule: 'one-vote', form}));
    expect(grouped(...forms.slice(0, 2))).to.deep.equal(['a', 'b']);
    expect(grouped(...forms)).to.deep.equal(['a b c', 'leader']);
  });

  it('know an exception by its line', () => {
    const thrown = (form: string, place: string) =>
      failure(form, {rule: 'log-throws-nothing', form, stack: [place]});
    expect(grouped(thrown('a', PLACE), thrown('b', OTHER_PLACE), thrown('c', PLACE)))
      .to.deep.equal(['a c', 'b']);
  });
});

describe('a brief report', () => {
  it('tells the worst problem, and gives each other one a line with its command', () => {
    const text = printed(ALL);
    expect(text).to.match(/^Problem 1 .*lose data.*\n.*\n {2}The claim of unsafe\.$/m);
    expect(text).to.match(/^3 other problems:\n {2}The claim of throws\. +test --id throws$/m);
    expect(text).to.not.match(/Problem 2|Play |Read /);
    expect(text.split('\n').at(-6)).to.match(/^Next: +fix problem 1 \(see labs\//);
    expect(printed([STALLS])).to.not.include('lose data');
  });

  it('fits 45 lines with many problems, type errors, unwritten functions and a save', () => {
    const many = Array.from({length: 40}, (_, n) => failure(`${n}`, {rule: `claim-${n}` as never}));
    const results = [safetyStory(), ...many, ...many.map((_, n) => waiting(`function${n}`, n))];
    const text = printed(results, {
      ...withSuspect({remark: 'Look near line 3.', otherPlaces: [OTHER_PLACE]}, results),
      typeErrors: many.map((_, line) => ({file: 'a.ts', line, column: 1, text: 'no', more: ['x']})),
      before: verdictsOf(many.map(result => ({...result, verdict: 'passed'}))),
    }, {linesAround: 2});

    expect(text.trimEnd().split('\n')).to.have.length.within(40, 43);
    const listed = text.split('test --id').length - 1;
    expect(text).to.include(`40 other problems, ${40 - listed} not shown:`);
    expect(text).to.include('40 type errors').and.include('not written yet: function0, ');
  });

  it('gives each other problem its whole claim, or else the title of its test', () => {
    const words = (count: number): string => `S1 ${'has a word '.repeat(count)}— and an end.`;
    const long = failure('long', {rule: 'survives-every-input', claim: words(15)});
    const endless = failure('endless', {rule: 'match-index-rises', claim: words(50)});
    const text = printed([UNSAFE, long, endless]).replace(/\s+/g, ' ');
    expect(text).to.include(`${words(15).replace('—', '-')} test --id long`);
    expect(text).to.include(`This test fails: ${endless.title}. test --id endless`);
  });

  it('leaves out the servers that took no part', () => {
    const result = safetyStory();
    const report = result.shown.failure!;
    const servers = [report.servers[0]!, {id: 'S9', role: 'follower', currentTerm: 0}];
    const results = [{...result, shown: {...result.shown, failure: {...report, servers}}}];
    expect(printed(results)).to.include('The cluster (1 more not shown)').and.not.include('S9');
    expect(printed(results, {}, {brief: false})).to.include('S9');
  });

  it('keeps the remark of a test that passed', () => {
    const partial = passed({shown: outcome({remark: 'Not tested in full.'})});
    expect(printed([partial, STALLS])).to.include('Not tested in full.');
  });

  it('names the function in place of the code that ran, and says if it is unsure', () => {
    const otherPlaces = [OTHER_PLACE];
    expect(printed(ALL)).to.include(`Code    ${OTHER_PLACE}`).and.not.include('Fix first');
    expect(printed(ALL, withSuspect({})))
      .to.include(`Fix first: ${PLACE}.\n`).and.not.include('Code ');
    expect(printed(ALL, withSuspect({otherPlaces, isUnsure: true})))
      .to.include(`Suspects:  ${PLACE}\n           ${OTHER_PLACE}\n`);
    expect(printed(ALL, withSuspect({otherPlaces, isUnsure: true, isOrderOpen: true})))
      .to.include(`Guesses:   ${PLACE}\n`).and.include('The order is a guess.');
  });

  it('prints all of a long list of suspects, several to a line', () => {
    const otherPlaces = [...'abcdefgh'].map(name => `${name} (skeleton/log.ts:1)`);
    const report = printed(ALL, withSuspect({otherPlaces, isUnsure: true}));
    for (const place of otherPlaces) expect(report).to.include(place);
    expect(report).to.include(otherPlaces.slice(0, 2).join(', '));
  });

  it('folds only the failures that a trial edit has fixed too', () => {
    const results = [...ALL, failure('still')];
    const text = printed(results, withSuspect({repaired: [THROWS, STALLS]}, results));
    expect(text).to.include('One trial edit fixed this problem and 1 other.');
    expect(text.match(/(?<=--id )\w+/g)).to.deep.equal(['still', 'harmless']);
  });

  it('names the part of a lab in a problem\'s heading', () => {
    const part = {letter: 'c', name: 'kv', handout: 'c-kv.md'};
    expect(printed([{...STALLS, lab: 7, part}])).to.include('Problem 1 (lab 7c, 1 test)');
  });

  it('sends the student to an earlier part that fails too', () => {
    const fixFirst = {kind: 'earlier lab', ...findNamed('7b')} as const;
    expect(printed(ALL, {explained: {problems: findProblems(ALL), fixFirst}}))
      .to.include('Fix lab 7b first: it fails too (npm test snapshots).')
      .and.not.include('Next:');
  });

  it('names the step of an earlier lab that may have been skipped', () => {
    const fixFirst = {kind: 'earlier lab', ...findNamed('1'), step: 5} as const;
    expect(printed(ALL, {explained: {problems: findProblems(ALL), fixFirst}}))
      .to.include('(npm test log step 5).');
  });

  for (const brief of [true, false]) {
    it(`points at no code of this lab if an earlier one fails, with brief: ${brief}`, () => {
      const fixFirst = {kind: 'earlier lab', ...findNamed('1')} as const;
      expect(printed(ALL, {}, {brief})).to.include(OTHER_PLACE);
      expect(printed(ALL, {explained: {problems: findProblems(ALL), fixFirst}}, {brief}))
        .to.not.include(OTHER_PLACE);
    });
  }

  it('begins with the whole title of the first test that fails', () => {
    const title = `${'a long title '.repeat(8)}and its end`;
    expect(printed([{...STALLS, title}])).to.match(/^A test fails: .*\n {2}.*and its end$/m);
  });

  it('shows a story in place of the steps, unless it is too long', () => {
    const result = safetyStory();
    const withStory = (length: number) => {
      const short = {result, lines: [], options: {story: Array.from({length}, () => 'an act')}};
      return printed([result], {explained: {problems: findProblems([result]), short}});
    };
    expect(withStory(8)).to.include('an act').and.not.include('The last steps');
    expect(withStory(40)).to.include('The last steps').and.not.include('an act');
  });
});

describe('a verbose report', () => {
  it('tells every problem, and names every failure', () => {
    const text = printed([...ALL, failure('again')], {}, {brief: false});
    expect(text.match(/^Problem \d/gm)).to.have.length(4);
    expect(text).to.include('The claim of again.\n      test --id again\n');
  });
});
