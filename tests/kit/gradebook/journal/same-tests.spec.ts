/** Stored gradings are compared lab by lab, and an old digest stands for each of its labs. */
import {expect} from 'chai';
import {keyOf, keysDone} from '../../../../harness/gradebook/grading/known';
import {HandIns} from '../../../../harness/gradebook/journal/hand-ins';
import type {FoundLine} from '../../../../harness/gradebook/journal/journal';
import {hasSameTests} from '../../../../harness/gradebook/journal/same-tests';
import {versionsOf} from '../../../../harness/gradebook/journal/versions';
import {foundLab, foundLine, madeRun, standingFrom, writtenJournal} from '../grading/made-grades';

const BEFORE = {kitDigest: 'before', labDigests: {1: 'one', 3: 'three'}};
const AFTER = {kitDigest: 'after', labDigests: {1: 'one', 3: 'corrected'}};

function read(...lines: FoundLine[]) {
  const handIns = new HandIns();
  handIns.read(writtenJournal(lines));
  return handIns.of('kim');
}

function graded(digests: typeof BEFORE, points: number, made = {}) {
  const labs = [foundLab(1, points), foundLab(3, points)];
  return {...foundLine('kim', labs, {...made, kitDigest: digests.kitDigest}), ...digests};
}

describe('gradings before and after a change of lab 3\'s tests', () => {
  it('have the same tests in lab 1, and in no lab that lacks a digest', () => {
    expect([1, 3, 4].map(lab => hasSameTests(lab, BEFORE, AFTER))).to.eql([true, false, false]);
  });

  it('go by the kit\'s digest if one of them has no other', () => {
    const old = {kitDigest: 'before'};
    expect([BEFORE, AFTER].map(other => hasSameTests(1, old, other))).to.eql([true, false]);
  });

  it('spare lab 1 a second run, unless the first had other seeds than its line says', () => {
    const line = graded(BEFORE, 5);
    const key = keyOf(line.found.digest, {...line, ...AFTER, tier: 1});
    const isDone = (stored: FoundLine, labs: number[]) =>
      keysDone(read(stored), {labs, standIns: true, today: AFTER}).includes(key);
    expect([[1], [3], [1, 3]].map(labs => isDone(line, labs))).to.eql([true, false, false]);
    expect(isDone({...line, key: 'of one seed'}, [1])).to.equal(false);
  });

  it('count as graded in another way only in lab 3', () => {
    const othersAfter = (lab: number) => standingFrom(
      madeRun(['kim'], {...BEFORE, labs: [1, 3]}), graded(BEFORE, 5),
      madeRun(['kim'], {...AFTER, labs: [lab]})).others;
    expect([1, 3].map(othersAfter)).to.eql([[], ['kim']]);
  });

  it('leave each submission of the same code its own result in lab 1', () => {
    const lines = [BEFORE, AFTER].map((digests, n): FoundLine => ({
      ...graded(digests, 5 + n, {
        at: `2026-10-0${n + 1}T08:00:00Z`, files: {1: 'a', 2: 'b', 3: 'c', 4: `edit ${n}`},
      }),
      schema: 9, labs: [1, 3],
    }));
    const listKits = (stored: FoundLine[]) => versionsOf(read(...stored))
      .map(versions => versions.map(({grading}) => grading.kitDigest).join());
    expect(listKits(lines)).to.eql(['before,after', 'after,after']);
    const old = lines.map(line => ({...line, labDigests: undefined}));
    expect(listKits(old)).to.eql(['after,after', 'after,after']);
  });
});
