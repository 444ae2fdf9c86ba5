/** Points for an exam and a hunt: whose they are, and what they do to a total. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {editedPolicy} from '../../../../harness/gradebook/journal/last-policy';
import {
  findExtraItems, refuseLostPoints,
} from '../../../../harness/gradebook/commands/items/extra-notes';
import {readPolicy} from '../../../../harness/gradebook/inputs/policy-file';
import {EXTRAS} from '../../../../harness/grade/model/extras';
import type {Grade} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY, runDigestOf} from '../../../../harness/grade/model/policy';
import type {Policy, ExtraLine} from '../../../../harness/grade/model/policy';
import {ExtraResults} from '../../../../harness/gradebook/points/extra-results';
import type {Named} from '../../../../harness/gradebook/points/named-entries';
import {allLabs} from '../../../../harness/scenario/labs';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {foundLab, foundLine, runBy, standingFrom, writtenJournal} from '../grading/made-grades';

function policyWith(lines?: readonly ExtraLine[]): Policy {
  return {...DEFAULT_POLICY, quiz: {
    points: 10, file: 'exam/points.csv', ...lines === undefined ? {} : {lines},
  }};
}

function line(name: string, right = 3, questions = 4): ExtraLine {
  return {names: [name], right, questions};
}

describe('answers in an exam', () => {
  const ADA: Named = {names: ['lab5-ada', 'Ada Lovelace_501_assignsubmission_file'], students: [
    {id: 's1', email: 'Ada@uni.example', name: 'Ada Lovelace', canvasId: '4100'},
  ]};
  const TEAM: Named = {names: ['team'], students: [
    {id: 's2', name: 'Ben Moog'}, {id: 's3', name: 'Kim Lee'},
  ]};
  const OTHER_KIM: Named = {names: ['s1x'], students: [{id: 's4', name: 'Lee, Kim'}]};
  const ALL = [ADA, TEAM, OTHER_KIM];

  const NAMES: readonly (readonly [string, string])[] = [
    ['lab5-ada', 's1'], ['lab5-ada.zip', 's1'], ['Ada Lovelace_501_assignsubmission_file', 's1'],
    ['Ada Lovelace_77_assignsubmission_file', 's1'], ['s1', 's1'], ['ada@UNI.example', 's1'],
    ['4100', 's1'], ['Lovelace, Ada', 's1'], ['Ada', ''], ['team', 's2,s3'], ['s3', 's3'],
    ['Ben Moog', 's2'], ['Kim Lee', ''], ['nobody', ''],
  ];
  for (const [name, ids] of NAMES) {
    it(`of "${name}" are ${ids === '' ? 'nobody\'s' : `those of ${ids}`}`, () => {
      const results = new ExtraResults(policyWith([line(name)]), ALL);
      const reached = ALL.flatMap(row => row.students.filter(who => results.of(row, who).quiz));
      expect(reached.map(({id}) => id).join()).to.equal(ids);
      expect(results.strangers.quiz).to.deep.equal(ids === '' ? [name] : []);
    });
  }

  const rightInTeam = (results: ExtraResults): readonly (number | undefined)[] =>
    TEAM.students.map(member => results.of(TEAM, member).quiz?.right);

  it('of a member win over those of her group, even if they are worse', () => {
    const results = new ExtraResults(policyWith([line('s2', 1), line('team', 2)]), ALL);
    expect(rightInTeam(results)).to.deep.equal([1, 2]);
    expect(results.sharedBy(TEAM).quiz?.right).to.equal(1);
  });

  it('are a member\'s alone if the line names both her and her group', () => {
    const results = new ExtraResults(policyWith([{...line(''), names: ['team', 's3']}]), ALL);
    expect(rightInTeam(results)).to.deep.equal([undefined, 3]);
    expect(results.conflicts.quiz).to.deep.equal([]);
    expect(results.sharedBy(TEAM)).to.deep.equal({});
  });

  it('are listed if the line names two partners', () => {
    const results = new ExtraResults(policyWith([{...line(''), names: ['s3', 'Ben Moog']}]), ALL);
    expect(rightInTeam(results)).to.deep.equal([undefined, 3]);
    expect(results.conflicts.quiz?.join()).to.include('also names Ben Moog');
  });

  it('go to a unique name without a space', () => {
    const names = ['王小明', 'Sukarno', '李华', '李华', '张 伟'];
    const rows =
      names.map((name, n): Named => ({names: [`f${n}`], students: [{id: `s${n}`, name}]}));
    const policy = policyWith(['王小明', 'Sukarno', '李华', '张伟'].map(name => line(name)));
    const results = new ExtraResults(policy, rows);
    expect(rows.map(row => results.sharedBy(row).quiz?.right))
      .to.deep.equal([3, 3, undefined, undefined, 3]);
    expect(results.strangers.quiz).to.deep.equal(['李华']);
  });

  it('are those of a former group for each member who has a row now', () => {
    const rows = ['ada', 'ben'].map((name): Named => ({names: [name, 'team 7'], students: []}));
    const results = new ExtraResults(policyWith([line('team 7')]), rows);
    expect(rows.map(row => results.of(row).quiz?.right)).to.deep.equal([3, 3]);
  });
});

describe('a total with an exam', () => {
  function gradesBy(policy: Policy): readonly Grade[] {
    return standingFrom(
      runBy(policy, ['ada', 'ben']), foundLine('ada', [foundLab(1, 8)]),
      foundLine('ben', [foundLab(1, 5)]),
    ).grades;
  }
  const sumsOf = ({points, pointsMost, total}: Grade): readonly number[] =>
    [points, pointsMost, total];

  it('has its points, and 0 for whoever has no answers', () => {
    const [ada, ben] = gradesBy(policyWith([line('ada', 2, 3)]));
    expect(sumsOf(ada!)).to.deep.equal([14.67, 20, 14.67]);
    expect(ada!.quiz).to.deep.equal(
      {points: 6.67, pointsMost: 10, answers: {right: 2, questions: 3}});
    expect(sumsOf(ben!)).to.deep.equal([5, 20, 5]);
    expect(ben!.quiz).to.deep.equal({points: 0, pointsMost: 10});
  });

  it('has the points of a hunt beside them, each from its own list', () => {
    const hunt = {points: 5, file: 'hunt/points.csv', lines: [line('ben', 3, 15)]};
    const [ada, ben] = gradesBy({...policyWith([line('ada')]), hunt});
    expect([ada!.quiz?.points, ada!.hunt?.points, ...sumsOf(ada!)])
      .to.deep.equal([7.5, 0, 15.5, 25, 15.5]);
    expect([ben!.quiz?.points, ben!.hunt?.points, ...sumsOf(ben!)])
      .to.deep.equal([0, 1, 6, 25, 6]);
  });

  it('is as it was until somebody has answers', () => {
    const withoutOpenCells = ({policy: _digest, cells, ...grade}: Grade) =>
      ({...grade, cells: cells!.filter(({state}) => state !== 'open')});
    const without = gradesBy(DEFAULT_POLICY).map(withoutOpenCells);
    for (const policy of [policyWith(), policyWith([])]) {
      expect(gradesBy(policy).map(withoutOpenCells)).to.deep.equal(without);
    }
  });

  it('needs no new run when the points change', () => {
    const digests = [DEFAULT_POLICY, policyWith(), policyWith([line('ada')])].map(runDigestOf);
    expect(new Set(digests).size).to.equal(1);
  });
});

describe('a file with points of an exam', () => {
  let folder = '';
  beforeEach(() => { folder = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-exam-')); });
  afterEach(() => removeFolder(folder));
  const write = (name: string, text: string): string => {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, text);
    return file;
  };
  const read = (): Policy => readPolicy(write('policy.json',
    '{"quiz": {"points": 10, "file": "exam/points.csv"}}'), allLabs());
  const notesBy = (policy: Policy): readonly string[] => findExtraItems(standingFrom(
    {...runBy(policy, ['ada']), policyFile: path.join(folder, 'policy.json')},
    foundLine('ada', [foundLab(1)]))).map(({text}) => text);

  it('lies beside the policy, and need not be there yet', () => {
    const before = read();
    expect(before.quiz).to.deep.equal({points: 10, file: 'exam/points.csv'});
    expect(notesBy(before)).to.deep.equal(
      ['Quiz: there is no exam/points.csv in the policy\'s folder yet, so it counts nothing.']);

    write('exam/points.csv', 'submission,right,questions\nada,3,4\nzoe,1,4\n');
    expect(read().quiz?.lines).to.deep.equal([line('ada'), line('zoe', 1)]);
    expect(notesBy(read())).to.deep.equal(
      ['In exam/points.csv, but nobody in the class, or several students: zoe']);
    expect(notesBy(before)[0]).to.match(/has changed since the policy was read\. The next grading/);
    const policyFile = path.join(folder, 'policy.json');
    expect(editedPolicy({policy: before, policyFile})?.policy.quiz?.lines).to.have.length(2);
    fs.rmSync(policyFile);
    expect(notesBy(before)[0]).to.include('file is gone: name another with --policy');

    write('exam/points.csv', 'submission,right,questions\n');
    expect(notesBy(read())).to.deep.equal(
      ['Quiz: exam/points.csv has no answers yet, so it counts nothing.']);
  });

  it('has its lines without a number of right answers reported', () => {
    write('exam/points.csv', 'submission,right,questions\nada,,4\nada,3,4\nkim,,4\nlee\n,,4\n');
    expect(notesBy(read())).to.deep.equal(
      ['In exam/points.csv, but without points, because "right" is empty: kim, lee']);
    fs.rmSync(path.join(folder, 'exam/points.csv'));
  });

  for (const {kind, file, heading} of EXTRAS) {
    it(`is ${file} if "${kind}" names none, and may not go once it has counted`, () => {
      const readBare = (): Policy =>
        readPolicy(write('policy.json', JSON.stringify({[kind]: {points: 10}})), allLabs());
      const before = readBare();
      expect(notesBy(before)).to.deep.equal(
        [`${heading}: there is no ${file} in the policy's folder yet, so it counts nothing.`]);

      write(file, 'submission,right,questions\nada,3,4\n');
      expect(readBare()[kind])
        .to.deep.equal({points: 10, file, lines: [line('ada')], followsOwners: true});
      const results = path.dirname(writtenJournal(
        [runBy(readBare(), ['ada']), foundLine('ada', [foundLab(1)])]));
      expect(() => refuseLostPoints(before, 'policy.json', results))
        .to.throw(`${kind}.file: there is no "${file}"`);
    });
  }

  it('that is broken is refused with its line', () => {
    write('exam/points.csv', 'submission,right,questions\nada,9,4\n');
    expect(read).to.throw(/^.*points\.csv:2: right takes a number from 0 to 4, not "9"$/);
  });

  it('may not go once its points have counted', () => {
    const results = path.dirname(writtenJournal(
      [runBy(policyWith([line('ada')]), ['ada']), foundLine('ada', [foundLab(1)])]));
    expect(() => refuseLostPoints(read(), 'policy.json', results))
      .to.throw(/^policy\.json: quiz\.file: there is no "exam\/points\.csv", and these results/);
    expect(() => refuseLostPoints(DEFAULT_POLICY, 'policy.json', results)).to.not.throw();
    expect(() => refuseLostPoints(read(), 'policy.json', path.join(folder, 'none')))
      .to.not.throw();
  });
});
