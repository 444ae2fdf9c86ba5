/** A folder of results has one journal, whatever was merged into it and whatever runs next. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import {linesThatStand, writeJournal} from '../../../../harness/gradebook/journal/compact';
import type {JournalLine, RunLine} from '../../../../harness/gradebook/journal/journal';
import {lastPolicyIn} from '../../../../harness/gradebook/journal/last-policy';
import {DEFAULT_POLICY, digestOf} from '../../../../harness/grade/model/policy';
import {merge} from '../../../../harness/gradebook/upkeep/merge';
import {gatherFolder, gatherInto} from '../../../../harness/gradebook/upkeep/one-journal';
import {flotilla} from '../../cli/run-flotilla';
import {foundLab, foundLine, madeRun, runBy, writtenJournal} from '../grading/made-grades';

const NAMES = ['ann', 'bob'];

function graded(lab: number, day: number, change: Partial<RunLine> = {}): readonly JournalLine[] {
  const at = `2026-10-${10 + day}T08:00:00.000Z`;
  const members = change.members ?? NAMES.map(name => ({name}));
  return [{...madeRun([], {labs: [lab], at}), members, ...change}, ...members.map(({name}, n) =>
    foundLine(name, [foundLab(lab, lab + n)], {
      at: at.replace('08:00', `08:${10 + n}`), files: {[lab]: 'written'},
    }))];
}

/** 'ann 1=1 2=2' */
function rowsIn(file: string): readonly string[] {
  return classGradesIn(file).grades.map(({submission, labs}) =>
    [submission, ...labs.map(({lab, points}) => `${lab}=${points}`)].join(' '));
}

function append(file: string, lines: readonly JournalLine[]): void {
  fs.appendFileSync(file, lines.map(line => `${JSON.stringify(line)}\n`).join(''));
}

const BOTH = ['ann 1=1 2=2', 'bob 1=2 2=3'];

describe('the one journal of a folder', () => {
  it('keeps the labs that an assistant graded, whatever is graded next', () => {
    const [results, assistant] = [writtenJournal(graded(1, 0)), writtenJournal(graded(2, 1))];
    const merged = flotilla([
      'grade', 'merge', path.dirname(results), path.dirname(assistant), '--out',
      path.dirname(results), '--plain',
    ]);
    expect([merged.code, merged.err]).to.deep.equal([0, '']);
    expect(fs.readdirSync(path.dirname(results)).filter(name => name.endsWith('.jsonl')))
      .to.deep.equal(['journal.jsonl']);
    expect(rowsIn(results)).to.deep.equal(BOTH);
    append(results, graded(1, 2));
    expect(rowsIn(results)).to.deep.equal(BOTH);
  });

  it('takes in what a merge of an earlier kit and shards left beside it, once', () => {
    for (const name of ['merged.jsonl', 'journal-1-of-1.jsonl']) {
      const results = writtenJournal(graded(1, 0));
      const beside = path.join(path.dirname(results), name);
      if (name === 'merged.jsonl') {
        const {runs, handIns} = merge([results, writtenJournal(graded(2, 1))]);
        writeJournal(beside, linesThatStand(runs, handIns));
      } else append(beside, graded(2, 1, {shard: {index: 1, count: 1}}));
      gatherFolder(results);
      expect(rowsIn(results), name).to.deep.equal(BOTH);
      expect(fs.existsSync(beside), 'shards go on writing to theirs')
        .to.equal(name !== 'merged.jsonl');
      const {size} = fs.statSync(results);
      gatherFolder(results);
      expect(fs.statSync(results).size).to.equal(size);
    }
  });

  it('has everybody, if assistants grade a part of the class each', () => {
    const parts = NAMES.map((name, n) => writtenJournal(graded(1, n, {members: [{name}]})));
    for (const order of [parts, parts.toReversed()]) {
      const results = writtenJournal([]);
      gatherInto(results, order);
      expect(rowsIn(results)).to.deep.equal(['ann 1=1', 'bob 1=1']);
    }
  });

  it('keeps its own policy when an assistant\'s results, graded by the defaults, come in', () => {
    const policy = {...DEFAULT_POLICY, labs: {1: {points: 40}}};
    const own = runBy(policy, []);
    const results = writtenJournal(graded(1, 0, {
      policy, policyDigest: own.policyDigest, runDigest: own.runDigest,
    }));
    gatherInto(results, [writtenJournal(graded(2, 1))]);
    expect(lastPolicyIn(path.dirname(results))?.policy).to.deep.equal(policy);
    expect(classGradesIn(results).run.policyDigest).to.equal(digestOf(policy));
  });
});
