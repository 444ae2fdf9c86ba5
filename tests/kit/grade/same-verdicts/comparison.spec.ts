/** The law's comparison allows each meant difference, and nothing that only looks like one. */
import {expect} from 'chai';
import path from 'node:path';
import {headingAnchor} from '../../../../harness/handout/book/book-links';
import {readKitFile} from '../../../../harness/parts/kit-files';
import {compare, listPlaces} from './comparison';
import type {Place, Result} from './comparison';
import {MEANT_DIFFERENCES} from './meant-differences';
import {listTests} from './submission';
import type {Submission} from './submission';

const SUBMISSION: Submission =
  {title: '', unit: '4', grep: 'results in any order', changes: {}, loops: true};
const PASSED: Result = {verdict: 'passed'};
const FAILED: Result = {verdict: 'failed'};
const LOOPED: Result = {verdict: 'failed', hasLooped: true};
const SKIPPED: Result = {verdict: 'not run', isAfterLoop: true};
const REFUSED: Result = {verdict: 'not run', isRefused: true};
const UNCONFIRMED: Result = {verdict: 'failed', failsRecheck: true};
const CURED: Result = {verdict: 'passed', ownVerdict: 'failed'};
const MASKED: Result = {verdict: 'failed', ownVerdict: 'passed'};

/** Each place has its results in the order of the submission's tests. */
function compareRows(rows: Partial<Record<Place, Result[]>>, more: Partial<Submission> = {}) {
  const submission = {...SUBMISSION, ...more};
  const names = listTests(submission).map(({name}) => name);
  return compare(submission, new Map(Object.entries(rows).map(([place, results]) =>
    [place as Place, new Map(results.map((result, n) => [names[n] ?? 'stray', result]))])));
}

describe('a comparison of places', () => {
  it('counts each pair of verdicts', () => {
    const row = [PASSED, FAILED];
    expect(compareRows({home: row, sandbox: row, site: row}))
      .to.deep.equal({pairCount: 6, meant: [], unmeant: []});
  });

  const allowed = [
    ['recheck', {home: [PASSED, PASSED], deno: [PASSED, UNCONFIRMED]}],
    ['stand-ins', {sandbox: [PASSED, CURED], site: [PASSED, FAILED]}],
    ['stand-ins show a hidden mistake', {sandbox: [PASSED, MASKED], home: [PASSED, PASSED]}],
    ['skipped after a loop', {home: [LOOPED, SKIPPED], sandbox: [FAILED, FAILED]}],
  ] as const;
  for (const [shows, rows] of allowed) {
    it(`allows the difference "${shows}"`, () => {
      expect(compareRows(rows as never, {shows})).to.deep.include({meant: [shows], unmeant: []});
    });
  }

  const refused: [string, Partial<Record<Place, Result[]>>, string?][] = [
    ['another verdict', {home: [PASSED, FAILED], sandbox: [PASSED, {verdict: 'not written'}]}],
    ['a test that one place lacks', {home: [PASSED, PASSED], sandbox: [PASSED]}],
    ['a test that all places lack', {home: [PASSED], sandbox: [PASSED]}],
    ['a test that nobody asked for', {home: [PASSED, PASSED, PASSED], site: [PASSED, PASSED]}],
    ['a failed recheck of honest code', {home: [PASSED, PASSED], deno: [PASSED, UNCONFIRMED]}],
    ['a recheck that fails in one sandbox',
      {sandbox: [PASSED, PASSED], deno: [PASSED, UNCONFIRMED]}, 'recheck'],
    ['stand-ins for correct labs', {home: [PASSED, FAILED], sandbox: [PASSED, CURED]}],
    ['stand-ins that hide another verdict of the student\'s own files',
      {home: [PASSED, {verdict: 'not written'}], sandbox: [PASSED, CURED]}, 'stand-ins'],
    ['a skip without a loop', {home: [FAILED, SKIPPED], sandbox: [FAILED, FAILED]}],
    ['a skip before a loop', {site: [SKIPPED, LOOPED], sandbox: [FAILED, FAILED]}],
    ['a failure on stand-ins that should only help',
      {home: [PASSED, PASSED], sandbox: [PASSED, MASKED]}, 'stand-ins'],
    ['a skip in the grader', {home: [LOOPED, FAILED], sandbox: [LOOPED, SKIPPED]}],
    ['a skip that would hide a missing test', {home: [LOOPED, SKIPPED], sandbox: [FAILED]}],
    ['a pass of a program that does not start at home',
      {home: [REFUSED, REFUSED], sandbox: [FAILED, PASSED]}, 'a program does not start'],
    ['a portable test that the site has not run',
      {home: [PASSED, PASSED], site: [PASSED, {verdict: 'not run'}]}],
  ];
  for (const [title, rows, shows] of refused) {
    it(`refuses ${title}`, () => {
      expect(compareRows(rows, shows === undefined ? {} : {shows}).unmeant).to.have.length(1);
    });
  }

  it('refuses a skip in a submission that is not made to loop', () => {
    const rows = {site: [LOOPED, SKIPPED], sandbox: [FAILED, FAILED]};
    expect(compareRows(rows, {loops: false}).unmeant).to.have.length(1);
  });

  it('leaves out only the places that cannot take a submission', () => {
    const python = {...SUBMISSION, unit: '12a', changes: {'own-raft/raft.py': ''}};
    expect(listPlaces(SUBMISSION)).to.deep.equal(['home', 'sandbox', 'deno', 'site']);
    expect(listPlaces({...SUBMISSION, unit: '9'})).to.deep.equal(['home', 'sandbox', 'deno']);
    expect(listPlaces(python)).to.deep.equal(['home', 'sandbox']);
  });
});

describe('the manual', () => {
  const LIST = 'docs/grading.md#at-home-and-in-the-grader';

  function readSection(place: string): string | undefined {
    const [page, anchor] = place.split('#');
    return readKitFile(page!).split(/^#+ /m)
      .find(section => headingAnchor(section.split('\n')[0]!) === anchor);
  }

  it('has the place that each meant difference cites', () => {
    const places = MEANT_DIFFERENCES.map(({manual}) => manual);
    expect(places.filter(place => readSection(place) === undefined)).to.deep.equal([]);
  });

  it('lists the same differences', () => {
    const table = readSection(LIST)!.slice(readSection(LIST)!.indexOf('| --- |'));
    const listed = table.trim().split('\n').slice(1).map(row => {
      const link = /\]\((.+?)\)/.exec(row)?.[1];
      if (link === undefined) return LIST;
      return path.posix.join('docs', link.replace(/^#/, 'grading.md#'));
    });
    expect(new Set(listed)).to.deep.equal(new Set(MEANT_DIFFERENCES.map(({manual}) => manual)));
  });
});
