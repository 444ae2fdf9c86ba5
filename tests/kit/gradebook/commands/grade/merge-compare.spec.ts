/** Shards made one class again, and two gradings held against each other. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {ClassGrades} from '../../../../../harness/gradebook/points/class-grades';
import {linesThatStand, writeJournal} from '../../../../../harness/gradebook/journal/compact';
import type {JournalLine, RunLine} from '../../../../../harness/gradebook/journal/journal';
import type {GradeLine} from '../../../../../harness/gradebook/journal/schema-1';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY, digestOf} from '../../../../../harness/grade/model/policy';
import {compare} from '../../../../../harness/gradebook/reports/compare';
import {merge} from '../../../../../harness/gradebook/upkeep/merge';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {
  FORMER, foundLab, foundLine, madeGrade, madeLab, madeRun, madeScenario, runBy, standingFrom,
} from '../../grading/made-grades';

const NAMES = ['kim', 'lee', 'max', 'noa'];

describe('merging', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-merge-')); });
  afterEach(() => removeFolder(folder));

  function write(place: string, lines: readonly (JournalLine | GradeLine)[]): string {
    const file = path.join(folder, place);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, lines.map(line => `${JSON.stringify(line)}\n`).join(''));
    return file;
  }

  const shardOf = (index: number, change: Partial<RunLine> = {}): RunLine =>
    madeRun(NAMES, {shard: {index, count: 2}, ...change});
  const first = [shardOf(1), FORMER.line(madeGrade('kim')), FORMER.line(madeGrade('max'))];
  const second = [shardOf(2), FORMER.line(madeGrade('lee')), FORMER.line(madeGrade('noa'))];

  it('makes of shards what one run would have made', () => {
    write('a/journal-1-of-2.jsonl', first);
    write('b/journal-2-of-2.jsonl', second);
    const merged = merge([path.join(folder, 'b'), path.join(folder, 'a')]);
    const whole = standingFrom(madeRun(NAMES), ...first.slice(1), ...second.slice(1));
    expect(merged).to.deep.include({grades: whole.grades, run: whole.run, absent: []});
    expect([merged.missingShards, merged.notes]).to.deep.equal([[], []]);
    expect(merged.grades.map(({submission}) => submission)).to.deep.equal(NAMES);
  });

  it('names the shards and the submissions that are not there', () => {
    const file = write('journal-2-of-2.jsonl', second.slice(0, 2));
    const merged = merge([file]);
    expect(merged.missingShards).to.deep.equal(['1 of 2']);
    expect(merged.absent).to.deep.equal(['kim', 'max', 'noa']);
  });

  it('says when shards did not see the same class', () => {
    write('journal-1-of-2.jsonl', first);
    write('journal-2-of-2.jsonl', [
      {...shardOf(2), members: [...shardOf(2).members, {name: 'zoe'}]}, ...second.slice(1)]);
    const merged = merge([folder]);
    expect(merged.notes.join('\n')).to.match(/journal-1-of-2\.jsonl: its shard did not see zoe/);
    expect(merged.absent).to.deep.equal(['zoe']);
  });

  const POLICY = {...DEFAULT_POLICY, hiddenShare: 0.5};
  const MIXED: readonly (readonly [string, readonly (JournalLine | GradeLine)[], RegExp])[] = [
    ['kits', [shardOf(2, {kit: '0.2.0'})], /graded by kits 0\.1\.0 and 0\.2\.0: they cannot be/],
    ['code of kits', [shardOf(2, {kitDigest: 'x'})], /by kits 0\.1\.0 whose code differs/],
    ['policies', [{...runBy(POLICY, NAMES), shard: {index: 2, count: 2}}], /different policies/],
    ['labs', [shardOf(2, {labs: [1, 2]})], /graded different labs \(1 and 1, 2\)/],
    ['splits', [shardOf(2, {shard: {index: 2, count: 3}})], /different numbers of parts/],
    ['kits within a journal', [shardOf(2), FORMER.line(madeGrade('lee'), {kitDigest: 'x'})],
      /graded by another kit or policy than the rest: lee/],
  ];
  for (const [what, lines, says] of MIXED) {
    it(`refuses to mix ${what}`, () => {
      write('journal-1-of-2.jsonl', first);
      write('journal-2-of-2.jsonl', lines);
      expect(() => merge([folder])).to.throw(says);
    });
  }

  it('puts runs over different labs together, whatever kits and policies they had', () => {
    const policy = {...DEFAULT_POLICY, labs: {5: {points: 20}}};
    write('lab-1/journal.jsonl', [
      madeRun(['kim', 'lee'], {at: '2026-10-12T08:00:00Z'}),
      foundLine('kim', [foundLab(1, 6)]), foundLine('lee', [foundLab(1, 7)]),
    ]);
    const fifth = write('lab-5/journal.jsonl', [
      {
        ...runBy(policy, ['kim', 'max']), labs: [5], kitDigest: 'code 2',
        at: '2026-12-06T08:00:00Z',
      },
      foundLine('kim', [foundLab(5, 4)], {kitDigest: 'code 2'}),
      foundLine('max', [foundLab(5, 3)], {kitDigest: 'code 2'}),
    ]);
    for (const order of [['lab-1', 'lab-5'], ['lab-5', 'lab-1']]) {
      const {grades, others, run} = merge(order.map(name => path.join(folder, name)));
      expect(grades.map(grade => [grade.submission, grade.total, grade.notGraded]))
        .to.deep.equal([['kim', 14, undefined], ['lee', 7, [5]], ['max', 6, [1]]]);
      expect([others, run.policyDigest]).to.deep.equal([[], digestOf(policy)]);
    }
    const {run} = merge([fifth], {policy: {...DEFAULT_POLICY, hiddenShare: 0}});
    expect(run.policy.hiddenShare).to.equal(0);
  });

  it('takes the newer of two grades of a lab, wherever it stands', () => {
    const [old, fresh] = ['2026-10-12T08:00:00Z', '2026-10-20T08:00:00Z'];
    write('old/journal.jsonl', [madeRun(['kim'], {at: old}),
      foundLine('kim', [foundLab(1, 6)], {at: old})]);
    for (const files of [{1: 'mended'}, {}]) {
      write('new/journal.jsonl', [madeRun(['kim'], {at: fresh}),
        foundLine('kim', [foundLab(1, 9)], {at: fresh, files})]);
      for (const order of [['new', 'old'], ['old', 'new']]) {
        const {grades: [kim]} = merge(order.map(name => path.join(folder, name)));
        expect(kim?.total, `${order.join()} ${JSON.stringify(files)}`).to.equal(9);
      }
    }
  });

  it('of shards over several labs names those that are missing of each', () => {
    const parts = (lab: number, count: number): readonly string[] =>
      [1, 2].map(index => write(`${lab}/journal-${index}-of-${count}.jsonl`, [
        madeRun(NAMES, {labs: [lab], shard: {index, count}}),
      ]));
    const all = merge([...parts(1, 2), ...parts(5, 3)]);
    expect(all.missingShards).to.deep.equal(['3 of 3']);
    expect(all.absent).to.deep.equal(NAMES);
  });

  it('leaves a journal that comes to the same, and can be merged again', () => {
    write('journal-1-of-2.jsonl', first);
    write('journal-2-of-2.jsonl', second);
    const merged = merge([folder]);
    const file = path.join(folder, 'again/merged.jsonl');
    fs.mkdirSync(path.dirname(file));
    writeJournal(file, linesThatStand(merged.runs, merged.handIns));
    const again = merge([path.dirname(file)]);
    expect(again.grades.map(again.whole)).to.deep.equal(merged.grades.map(merged.whole));
    expect([again.missingShards, again.absent]).to.deep.equal([[], []]);
  });

  it('refuses what is no folder of results', () => {
    expect(() => merge([folder])).to.throw(/there is no journal in/);
    expect(() => merge([path.join(folder, 'none')])).to.throw(/there is no folder/);
  });
});

describe('comparing', () => {
  const standing = (run: RunLine, ...grades: readonly Grade[]): ClassGrades =>
    standingFrom(run, ...grades.map(grade => FORMER.line(grade, {
      kitDigest: run.kitDigest, runDigest: run.runDigest,
    })));
  const failed = {...madeLab(1, 0), scenarios: [
    madeScenario({points: 0, verdict: 'failed', reason: 'S1 and S5 applied different commands'}),
  ]};

  it('says who lost and who won, by lab, and which verdict changed for which reason', () => {
    const before = standing(madeRun(NAMES), madeGrade('kim'), madeGrade('lee', {labs: [failed]}),
      madeGrade('max'));
    const now = standing(madeRun(['kim', 'lee', 'noa']), madeGrade('kim', {labs: [failed]}),
      madeGrade('lee'), madeGrade('noa'));
    expect(compare(before, now)).to.deep.equal([
      'kim  10 -> 0  (-10)',
      '    lab 1: 10/10 -> 0/10',
      '      figure-8 fails now  (S1 and S5 applied different commands)',
      'lee  0 -> 10  (+10)',
      '    lab 1: 0/10 -> 10/10',
      '      figure-8 passes now  (S1 and S5 applied different commands)',
      'max  no longer there, was 10',
      'noa  new: 10',
      '1 won points, 1 lost points, 1 new, 1 no longer there',
    ]);
  });

  it('says of other kits, policies, bytes, refusals, errors of the grader and overrides', () => {
    const policy = {...DEFAULT_POLICY, students: {lee: {override: {points: 3, why: 'oral'}}}};
    const before = standing(madeRun(NAMES), ...NAMES.map(name => madeGrade(name)));
    const now = standing({...runBy(policy, NAMES), kitDigest: 'code 2'},
      madeGrade('kim', {digest: 'other', labs: [madeLab(1, 8)]}), madeGrade('lee'),
      madeGrade('max', {labs: [], refused: 'it is empty', pointsMost: 10}),
      madeGrade('noa', {labs: [], slips: ['not graded: SIGKILL'], pointsMost: 10}));
    const lines = compare(before, now).join('\n');
    expect(lines)
      .to.match(/^The kit is 0\.1\.0 as before, but its code or the tests have changed\.$/m);
    expect(lines).to.match(/^The policy was \w+ and is \w+\.$/m);
    expect(lines).to.match(/^kim {2}10 -> 8 {2}\(-2\)\n {4}the submission itself has changed$/m);
    expect(lines).to.match(/^lee {2}10 -> 3 {2}\(-7\)\n {4}set to 3 by hand: oral$/m);
    expect(lines).to.match(/^max {2}10 -> 0 .*\n {4}now refused: it is empty$/m);
    expect(lines).to.match(/^noa {2}10 -> 0 .*\n {4}the grader itself failed: not graded: SIG/m);
  });

  it('names nobody who came to the same, whatever files were handed in, and counts them', () => {
    const same = {refused: 'it is empty', slips: ['not graded: SIGKILL']};
    const before = standing(madeRun(NAMES), madeGrade('kim'), madeGrade('lee', same),
      madeGrade('max'), madeGrade('noa'));
    const other = {...madeLab(1), scenarios: [madeScenario({verdict: 'not written'})]};
    const now = standing(madeRun(NAMES), madeGrade('kim', {digest: 'other'}),
      madeGrade('lee', same), madeGrade('max', {labs: [other]}));
    expect(compare(before, now)).to.deep.equal([
      'max  10 -> 10  (0)', '    lab 1: 10/10 as before',
      '      figure-8 fails now',
      '1 changed otherwise, 1 not graded yet, 2 unchanged',
    ]);
  });

  it('has one line to say when nothing changed', () => {
    const one = standing(madeRun(NAMES), ...NAMES.map(name => madeGrade(name)));
    expect(compare(one, one)).to.deep.equal(['4 unchanged']);
    const overOneLab = {...one, run: {...one.run, labs: [3]}};
    expect(compare(one, overOneLab)).to.deep.equal(['4 unchanged']);
  });
});
