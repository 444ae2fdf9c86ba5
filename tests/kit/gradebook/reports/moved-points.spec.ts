/** After a test was corrected: who has more or fewer points, and by which test. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {HandIns} from '../../../../harness/gradebook/journal/hand-ins';
import {classGradesIn} from '../../../../harness/gradebook/points/class-grades';
import type {JournalLine} from '../../../../harness/gradebook/journal/journal';
import type {LabFound} from '../../../../harness/grade/model/found';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {
  MOVED_POINTS, movedPointsIn, writeMovedPoints,
} from '../../../../harness/gradebook/reports/moved-points';
import type {MovedPoints} from '../../../../harness/gradebook/reports/moved-points';
import {foundLab, foundLine, foundScenario, madeRun, writtenJournal} from '../grading/made-grades';

const names = ['ada', 'ben', 'cleo', 'dan'];
const former = madeRun(names, {at: '2026-10-01T08:00:00Z'});
const corrected = madeRun(names, {at: '2026-10-02T08:00:00Z', kitDigest: 'code 2'});

function graded(
  name: string, points: number, {kitDigest = 'code 1', files = 'first'} = {},
): JournalLine {
  const failed = points < 10;
  return foundLine(name, [foundLab(1, 10, {scenarios: [
    foundScenario({weight: 6}),
    foundScenario({name: 'votes', weight: 4, verdict: failed ? 'failed' : 'passed'}),
  ]})], {at: kitDigest === 'code 1' ? former.at! : corrected.at!, kitDigest, files: {1: files}});
}

const before = [former, graded('ada', 10), graded('ben', 6), graded('cleo', 10), graded('dan', 6)];
const after = [corrected, ...[['ada', 6], ['ben', 10], ['cleo', 10]].map(([name, points]) =>
  graded(String(name), Number(points), {kitDigest: 'code 2'})),
graded('dan', 10, {kitDigest: 'code 2', files: 'mended'})];

/** As a run finds it that adds the last lines. */
function movedBy(lines: readonly JournalLine[], runsBefore: number): readonly MovedPoints[] {
  const file = writtenJournal(lines);
  const all = new HandIns();
  all.read(file);
  return movedPointsIn(file, all.runs.slice(0, runsBefore), classGradesIn(file))!;
}

describe('points that a corrected test moved', () => {
  const moved = [
    {submission: 'ada', lab: 1, before: 10, now: 6, because: ['votes fails now']},
    {submission: 'ben', lab: 1, before: 6, now: 10, because: ['votes passes now']},
  ];

  it('are told of whoever handed in the same, and of nobody else', () => {
    expect(movedBy([...before, ...after], 1)).to.deep.equal(moved);
  });

  it('are told of whoever handed in something else for another lab since', () => {
    const third = madeRun(names, {at: '2026-10-01T20:00:00Z', labs: [3]});
    const later = names.map(name => foundLine(name, [foundLab(3, 5)], {
      at: third.at!, files: {1: 'mended, but never graded', 3: 'written'},
    }));
    expect(movedBy([...before, third, ...later, ...after], 2)).to.deep.equal(moved);
  });

  it('are told of whoever a roster named in one of the runs only', () => {
    const named = before.map(line => (line.kind === 'found'
      ? {...line, stated: {students: [{name: line.submission}]}} : line));
    expect(movedBy([...named, ...after], 1)).to.deep.equal(moved);
  });

  it('are told whole after a run that was interrupted, and none without another kit', () => {
    expect(movedBy([...before, ...after], 2)).to.deep.equal(moved);
    expect(movedBy(before, 1)).to.deep.equal([]);
  });

  it('name a cap or stand-ins, if these are the reason', () => {
    const policy = {...DEFAULT_POLICY, safety: {labAtMost: 0.5}};
    const lab = (broke: readonly string[], change: Partial<LabFound> = {}): LabFound =>
      foundLab(1, 10, {...change, scenarios: [
        foundScenario({part: 'a', weight: 4}), foundScenario({name: 'b', part: 'b', weight: 5}),
        foundScenario({name: 'votes', part: 'a', weight: 1, verdict: 'failed', broke}),
      ]});
    const reasons = (old: LabFound, now: LabFound): readonly string[] => movedBy([
      {...former, policy}, foundLine('ada', [old], {at: former.at!, kitDigest: 'code 1'}),
      {...corrected, policy}, foundLine('ada', [now], {at: corrected.at!, kitDigest: 'code 2'}),
    ], 1).flatMap(({because}) => because);
    const unsafe = lab(['one-vote']);
    expect(reasons(lab([]), unsafe)).to.deep.equal(['capped now, because it broke one-vote']);
    expect(reasons(unsafe, lab([]))).to.deep.equal(['the safety cap is lifted']);
    const failed = lab([]).scenarios.map(one => ({...one, verdict: 'failed' as const}));
    expect(reasons(unsafe, {...lab([]), scenarios: failed}))
      .to.include('b fails now').and.not.include('the safety cap is lifted');
    expect(reasons(unsafe, {...unsafe, isByPart: true}))
      .to.deep.equal(['the cap covers only 1a now']);
    const stoodIn = {verdict: 'passed', seedsRun: 1, seedsPassed: 1} as const;
    const scenarios = lab([]).scenarios.map(one => ({...one, stoodIn}));
    expect(reasons({...lab([]), standIns: 'judged', scenarios}, lab([])))
      .to.deep.equal(['stand-ins no longer count', 'votes fails now']);
  });

  it('are in a file, as long as there are any', () => {
    const folder = path.dirname(writtenJournal([]));
    writeMovedPoints(folder, moved);
    const file = path.join(folder, MOVED_POINTS);
    expect(fs.readFileSync(file, 'utf8').split('\n')[1]).to.equal('ada,1,10,6,votes fails now');
    writeMovedPoints(folder, []);
    expect(fs.existsSync(file)).to.equal(false);
  });
});
