/** The line for editors names the right place, and calls only a known mistake an error. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {EditorReport} from '../../../../harness/feedback/report/editor-report';
import {PLAIN} from '../../../../harness/feedback/report/look';
import type {PlainTest} from '../../../../harness/feedback/report/plain-test';
import {findMarker, writeMarker} from '../../../../harness/feedback/report/problem-marker';
import type {MarkedRun, Marker} from '../../../../harness/feedback/report/problem-marker';
import {findProblems} from '../../../../harness/feedback/report/problems';
import type {FixFirst} from '../../../../harness/scenario/diagnosis';
import {findLab} from '../../../../harness/scenario/labs';
import type {ScenarioResult} from '../../../../harness/scenario/outcome';
import {findSubject} from '../../../../harness/scenario/subject';
import type {ServerProgram, Subject} from '../../../../harness/scenario/subject';
import type {FailureParts} from '../../../../harness/world/lab-failure';
import {copyOf} from '../../cli/run-flotilla';
import {failed, passed, waiting} from './trace-builder';

const CLAIM = 'The index is 1.';
const HEAD = 'advanceCommitIndex (skeleton/commit.ts:7)';
const THROWER = 'advanceCommitIndex (skeleton/commit.ts:9)';
const skeleton = findSubject('skeleton');

function failure(parts: Partial<FailureParts> = {}, lab: number = 4): ScenarioResult {
  return failed({kind: 'contract', claim: CLAIM, ...parts}, {}, {lab});
}

function lineFor(run: Partial<MarkedRun>): string | undefined {
  const marker = findMarker({results: [], plainTests: [], subject: skeleton, ...run});
  return marker && writeMarker(marker, PLAIN);
}

function lineAfterSearch(fixFirst: FixFirst, parts?: Partial<FailureParts>): string | undefined {
  const results = [failure(parts)];
  return lineFor({results, explained: {problems: findProblems(results), fixFirst}});
}

function unitTest(error: unknown): PlainTest {
  const file = path.join(root, 'skeleton/tests/log.test.ts');
  return {path: [], title: 'it grows', state: 'failed', error, file};
}

function errorWithFrames(message: string, places: readonly string[]): Error {
  const frames = places.map(place => `    at work (${path.join(root, place)}:1)`);
  return Object.assign(new Error(message), {stack: [message, ...frames].join('\n')});
}

describe('the marker of a run', () => {
  it('is absent after a pass', () => {
    expect(lineFor({results: [passed()]})).to.equal(undefined);
  });

  it('is an error at a proven line, even if another line threw', () => {
    const line = lineAfterSearch({kind: 'function', place: HEAD, line: 8}, {stack: [THROWER]});
    expect(line).to.equal(`skeleton/commit.ts:8: error: ${CLAIM}`);
  });

  it('is an error at the head of a proven function', () => {
    expect(lineAfterSearch({kind: 'function', place: HEAD}))
      .to.equal(`skeleton/commit.ts:7: error: ${CLAIM}`);
  });

  it('is a warning at a suspect', () => {
    const expected = `skeleton/commit.ts:7: warning: ${CLAIM}`;
    expect(lineAfterSearch({kind: 'function', place: HEAD, isUnsure: true})).to.equal(expected);
    expect(lineFor({results: [failure({places: [HEAD]})]})).to.equal(expected);
  });

  it('is an error at the line that threw, and not at the suspect', () => {
    const suspect: FixFirst = {kind: 'function', place: HEAD, isUnsure: true};
    expect(lineAfterSearch(suspect, {stack: [THROWER]}))
      .to.equal(`skeleton/commit.ts:9: error: ${CLAIM}`);
  });

  it('leads to an earlier lab that fails too', () => {
    expect(lineAfterSearch({kind: 'earlier lab', lab: findLab('log')}, {places: [HEAD]}))
      .to.equal(`skeleton/log.ts:1: warning: ${CLAIM} Fix lab 1 first: it fails too.`);
  });

  it('is a warning on the lab\'s page if the failure names no code', () => {
    expect(lineFor({results: [failure()]}))
      .to.equal(`labs/4-commit/README.md:1: warning: ${CLAIM}`);
  });

  it('puts code that does not load before all else', () => {
    const brokenFile = {file: 'skeleton/log.ts', line: 3};
    const broken = failure({claim: 'It is broken.', brokenFile});
    expect(lineFor({results: [failure({stack: [THROWER]}), broken]}))
      .to.equal('skeleton/log.ts:3: error: It is broken.');
  });

  it('is a warning at a function that is not written', () => {
    expect(lineFor({results: [waiting('becomeLeader', 31)]}))
      .to.equal('skeleton/election.ts:31: warning: becomeLeader() is not written yet.');
  });

  it('is a type error if no test has failed', () => {
    const typeErrors = [{file: 'skeleton/log.ts', line: 4, column: 2, text: 'No such name.'}];
    expect(lineFor({results: [waiting('becomeLeader', 31)], typeErrors}))
      .to.equal('skeleton/log.ts:4: error: No such name.');
  });

  it('skips the harness in the stack of a unit test, and joins the lines of its message', () => {
    const places = ['harness/raft/index.ts:2', 'skeleton/tests/log.test.ts:5'];
    const error = errorWithFrames('They differ:\r\n\r\n  1 and\n\u001b[31m2\n', places);
    const line = lineFor({plainTests: [unitTest(error)]});
    expect(line).to.match(/^skeleton\/tests\/log\.test\.ts:5: error: They differ: 1 and \S+2$/);
    expect(line).to.not.include('\u001b');
  });

  it('cuts a message that quotes a whole file', () => {
    const error = errorWithFrames('word '.repeat(5_000), ['skeleton/tests/log.test.ts:5']);
    expect(lineFor({plainTests: [unitTest(error)]})).to.match(/: error: (word ){200}\.\.\.$/);
  });

  it('finds a unit test outside the subject', () => {
    const error = errorWithFrames(CLAIM, ['harness/raft/index.ts:2', 'reference/log.ts:5']);
    expect(lineFor({plainTests: [unitTest(error)]}))
      .to.equal(`reference/log.ts:5: error: ${CLAIM}`);
  });

  it('names the file and the title of a unit test that fails without a stack', () => {
    expect(lineFor({plainTests: [unitTest('oops')]}))
      .to.equal('skeleton/tests/log.test.ts:1: error: it grows: thrown: oops');
  });

  it('finds the sources of a program in another language', () => {
    const mine = copyOf('skeleton');
    try {
      const file = path.join(mine.path, 'raft.py');
      fs.writeFileSync(file, 'one\ntwo\n');
      const subject: Subject = {...skeleton, program: {folder: mine.path} as ServerProgram};
      const results = [failure({stack: ['vote (raft.py:2)']}, 12)];
      expect(findMarker({results, plainTests: [], subject}))
        .to.deep.equal({file, line: 2, severity: 'error', claim: CLAIM});
    } finally {
      mine.clean();
    }
  });

  it('keeps a path as it is, also with --plain', () => {
    const file = path.resolve('mein Büro', 'log.ts');
    const marker: Marker = {file, line: 1, severity: 'error', claim: CLAIM};
    expect(writeMarker(marker, PLAIN)).to.equal(`mein Büro/log.ts:1: error: ${CLAIM}`);
  });
});

describe('the report with a line for editors', () => {
  it('has the line whole and without colour, above the last screen', () => {
    const claim = `The index is ${'very '.repeat(30)}wrong.`;
    const texts: string[] = [];
    const report = new EditorReport({
      plain: false, colour: true, brief: true, testedSubject: skeleton,
      size: {columns: 60, rows: 24}, screen: {rows: 23},
      write: (text: string): void => void texts.push(text),
    });
    report.result(failure({claim, stack: [THROWER]}));
    report.end();

    const lines = texts.join('').split('\n');
    const position = lines.indexOf(`skeleton/commit.ts:9: error: ${claim}`);
    expect(position).to.be.within(0, lines.findIndex(line => line.includes('Problem 1')));
    expect(lines.at(-2)).to.include('0 passed, 1 failed');
  });
});
