/** Whose grades are whose, when downloads change their names and groups their members. */
import {expect} from 'chai';
import type {JournalLine, Member, Stated} from '../../../../harness/gradebook/journal/journal';
import type {Student} from '../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {foundLab, foundLine, madeRun, runBy, seenLine, standingFrom} from '../grading/made-grades';

const ADA = {id: '17', name: 'Ada Lovelace', email: 'ada@school.example'};
const BOB = {id: '18', name: 'Bob Moog'};
const CLEO = {id: '19', name: 'Cleo Ash'};

function run(lab: number, ...members: readonly Member[]): JournalLine {
  return {...madeRun([], {labs: [lab]}), members};
}

function graded(
  submission: string, lab: number, points: number, ...students: readonly Student[]
): JournalLine {
  return foundLine(submission, [foundLab(lab, points)], {
    files: {[lab]: 'written'}, ...students.length === 0 ? {} : {stated: {students}},
  });
}

/** 'submission: points of lab 1 and lab 5'. */
function rows(...lines: readonly JournalLine[]): readonly string[] {
  return standingFrom(...lines).grades.map(({submission, labs}) => `${submission}: ` +
    labs.map(({lab, points}) => `${lab}=${points}`).join(' '));
}

describe('the grades of a student', () => {
  it('are one row, whatever a platform calls each download', () => {
    const lines = [
      run(1, {name: 'lovelaceada_17_501_log', student: ADA}),
      graded('lovelaceada_17_501_log', 1, 6, ADA),
      run(5, {name: 'lovelaceada_17_933_election', student: {email: 'Ada@school.example'}}),
      graded('lovelaceada_17_933_election', 5, 9, {email: 'Ada@school.example'}),
    ];
    expect(rows(...lines)).to.deep.equal(['lovelaceada_17_933_election: 1=6 5=9']);
  });

  it('are not another student\'s of the same name, or with the same name of a file', () => {
    expect(rows(run(1, {name: 'a', student: {name: 'Kim'}}), graded('a', 1, 6, {name: 'Kim'}),
      run(5, {name: 'b', student: {name: 'Kim'}}), graded('b', 5, 9, {name: 'Kim'})))
      .to.deep.equal(['a: 1=6', 'b: 5=9']);
    expect(rows(run(1, {name: '01', student: ADA}), graded('01', 1, 6, ADA),
      run(5, {name: '01', student: BOB}, {name: '02', student: ADA}), graded('01', 5, 9, BOB),
      graded('02', 5, 3, ADA))).to.deep.equal(['01: 5=9', '02: 1=6 5=3']);
  });

  it('stay theirs when another student has the same lab 1 under their former name', () => {
    const bobs = foundLine('01', [foundLab(1, 6), foundLab(5, 9)], {
      files: {1: 'written', 5: 'his own'}, stated: {students: [BOB]},
    });
    expect(rows(run(1, {name: '01', student: ADA}), graded('01', 1, 6, ADA),
      run(5, {name: '01', student: BOB}, {name: '02', student: ADA}), bobs,
      graded('02', 5, 3, ADA))).to.deep.equal(['01: 1=6 5=9', '02: 1=6 5=3']);
  });

  it('are not set by what a policy says of who has their former name now', () => {
    const policy = {...DEFAULT_POLICY, students: {'01': {override: {points: 1, why: 'oral'}}}};
    const {grades} = standingFrom(run(1, {name: '01', student: ADA}), graded('01', 1, 6, ADA),
      {...runBy(policy, []), labs: [5], members: [
        {name: '01', student: BOB}, {name: '02', student: ADA},
      ]}, graded('01', 5, 9, BOB), graded('02', 5, 3, ADA));
    expect(grades.map(({submission, total}) => [submission, total]))
      .to.deep.equal([['01', 1], ['02', 9]]);
  });

  it('follow the name of the submission where nobody says whose it is', () => {
    expect(rows(run(1, {name: 'ada'}), graded('ada', 1, 6), run(5, {name: 'ada', student: ADA}),
      graded('ada', 5, 9, ADA))).to.deep.equal(['ada: 1=6 5=9']);
  });

  it('stay one row when a later run has no roster, and Canvas gives a number alone', () => {
    const listed = {...ADA, canvasId: '1001'};
    const numbered = {canvasId: '1001'};
    const lines = [
      run(1, {name: 'lovelaceada_1001', student: listed}),
      graded('lovelaceada_1001', 1, 6, listed),
      run(5, {name: 'lovelaceada_1001', student: numbered}),
      graded('lovelaceada_1001', 5, 9, numbered),
    ];
    expect(rows(...lines)).to.deep.equal(['lovelaceada_1001: 1=6 5=9']);
    expect(standingFrom(...lines).grades[0]?.student?.name).to.equal('Ada Lovelace');
  });

  it('stay where they are when a roster is corrected', () => {
    const wrong = {id: '71'};
    const lines = [
      run(1, {name: 'ada', student: wrong}), graded('ada', 1, 6, wrong),
      run(1, {name: 'ada', student: ADA}), seenLine('ada', [1], {
        files: {1: 'written'}, stated: {students: [ADA]},
      }),
    ];
    expect(rows(...lines)).to.deep.equal(['ada: 1=6']);
    expect(standingFrom(...lines).grades[0]?.student).to.deep.equal(ADA);
  });

  it('are one row, too, where one folder has two submissions of the student', () => {
    const early = {submittedAt: '2026-10-01T08:00:00Z', students: [ADA]};
    const late = {submittedAt: '2026-10-02T08:00:00Z', students: [ADA]};
    const line = (name: string, points: number, stated: Stated): JournalLine =>
      foundLine(name, [foundLab(1, points)], {at: '2026-10-03T08:00:00Z', stated});
    const both = {
      ...madeRun([], {at: '2026-10-03T07:00:00Z'}),
      members: [{name: 'ada', student: ADA}, {name: 'ada-late', student: ADA}],
    };
    // Neither the names nor which was graded first decides, but when they were handed in.
    for (const lines of [
      [line('ada', 9, early), line('ada-late', 6, late)],
      [line('ada-late', 6, late), line('ada', 9, early)],
    ]) {
      const {grades} = standingFrom(both, ...lines);
      expect(grades.map(({submission, total, labs}) => [submission, total, labs[0]?.handIns]))
        .to.deep.equal([['ada-late', 6, [
          {submittedAt: early.submittedAt, points: 9, isCounted: false},
          {submittedAt: late.submittedAt, points: 6, isCounted: true},
        ]]]);
    }
  });
});

describe('the grades of a group', () => {
  const team = {name: 'team-3', student: ADA, students: [ADA, BOB]};

  it('are one row with all its members while it stays together', () => {
    const lines = [run(1, team), graded('team-3', 1, 6, ADA, BOB), run(5, team),
      graded('team-3', 5, 9, ADA, BOB)];
    expect(rows(...lines)).to.deep.equal(['team-3: 1=6 5=9']);
    expect(standingFrom(...lines).grades[0]).to.deep.include({student: ADA, students: [ADA, BOB]});
  });

  it('are each member\'s own when the group changes, or was none before', () => {
    const other = {name: 'team-3', student: ADA, students: [ADA, CLEO]};
    expect(rows(run(1, team), graded('team-3', 1, 6, ADA, BOB), run(5, other),
      foundLine('team-3', [foundLab(5, 9)], {files: {5: 'x'}, stated: {students: [ADA, CLEO]}})))
      .to.deep.equal(['team-3 (Ada Lovelace): 1=6 5=9', 'team-3 (Bob Moog): 1=6',
        'team-3 (Cleo Ash): 5=9']);
    expect(rows(run(1, {name: 'ada', student: ADA}, {name: 'bob', student: BOB}),
      graded('ada', 1, 2, ADA), graded('bob', 1, 4, BOB), run(5, team),
      graded('team-3', 5, 9, ADA, BOB)))
      .to.deep.equal(['team-3 (Ada Lovelace): 1=2 5=9', 'team-3 (Bob Moog): 1=4 5=9']);
  });
});
