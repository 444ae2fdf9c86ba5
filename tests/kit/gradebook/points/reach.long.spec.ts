/** The reach of the policy's entries, a roster's excuses and a withdrawal. */
import {expect} from 'chai';
import sinon from 'sinon';
import {extendDueDate} from '../../../../harness/gradebook/commands/course/course-adjust';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../harness/gradebook/commands/course/course-withdraw';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {fullStatus} from '../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const OVERRIDE = {override: {points: 3, why: 'oral exam'}};

describe('the reach of a setting', () => {
  let course: TrialCourse;
  let downloads: number;
  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse();
    downloads = 0;
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const status = () => fullStatus(course.open());
  const students = () => pointsByStudent(currentGrades(course.open()))
    .toSorted((a, b) => a.label.localeCompare(b.label, 'en')).slice(0, 3);
  const totals = () => students().map(({total}) => total);
  const excuses = () => students().map(({grade}) => grade.excused?.join() ?? '');
  const withdraw = (student: string, checksum?: string) =>
    printedBy(() => withdrawHandIn(course.open(), {student, lab: '1', checksum}));

  function grade(lab: number, uploads: Record<string, number>, roster?: string, day = 0) {
    const download = `download-${downloads++}`;
    for (const [name, points] of Object.entries(uploads)) {
      course.handIn(`${download}/${name}`, points, {version: `${lab}`});
    }
    const given = roster === undefined ? {} : {roster: course.write(`${download}.csv`, roster)};
    return course.grade(lab, download, {at: handedInOn(day), ...given});
  }

  function confirm() {
    return printedBy(() => confirmItems(course.open(), [/has 9 \[(\w{6})]/.exec(status())![1]!]));
  }

  describe('under an id that is also a later pair\'s folder', () => {
    beforeEach(async () => {
      await grade(1, {s100: 6, s101: 7}, undefined, 1);
      await grade(2, {s100: 8}, 'file,id\ns100,s100\ns100,s101\n');
    });

    it('is that student, for an override, a hold and an excuse', () => {
      course.edit({students: {s100: {...OVERRIDE, held: 'a talk', excused: [1]}}});
      expect(totals()).to.deep.equal([3, 14, undefined]);
      expect(students().map(({isHeld}) => isHeld)).to.deep.equal([true, false, false]);
    });

    it('forgives no lateness of the partner\'s own work', () => {
      course.edit({students: {s100: {excusedDays: 1, labs: {1: {extraDays: 1}}}}});
      expect(totals()).to.deep.equal([14, 14, undefined]);
    });
  });

  describe('in a constant pair', () => {
    beforeEach(() => grade(1, {'s100+s101': 8}));

    it('includes the partner, who is listed until she has the entry too', () => {
      course.edit({students: {s100: OVERRIDE}});
      expect(totals()).to.deep.equal([3, 3, undefined]);
      expect(status()).to.match(/also reaches .* Ben Moog \(s101\): the override of s100/);
      course.edit({students: {s100: OVERRIDE, s101: OVERRIDE}});
      expect(status()).not.to.include('also reaches');
    });

    it('ends at the named student with "alone", but her extension is still shared', async () => {
      await grade(2, {'s100+s101': 8}, undefined, 1);
      const entry = {alone: true, held: 'a talk', excused: [1], labs: {2: {extraDays: 1}}};
      course.edit({students: {s100: entry}});
      expect(totals()).to.deep.equal([8, 16, undefined]);
      expect(students().map(({isHeld}) => isHeld)).to.deep.equal([true, false, false]);
      expect(status()).not.to.include('also reaches');
    });

    it('is listed if it says "alone" under the name of both', () => {
      course.edit({students: {'s100+s101': {...OVERRIDE, alone: true}}});
      expect(status()).to.match(/"alone" has no effect .*: s100\+s101/);
    });

    it('gives each partner the override that is hers alone', () => {
      const own = {alone: true, override: {points: 5, why: 'her own exam'}};
      course.edit({students: {s100: OVERRIDE, s101: own}});
      expect(totals()).to.deep.equal([3, 5, undefined]);
    });
  });

  describe('under the name of a team that has changed', () => {
    const roster = (partner: string) => `file,id\nteam1,s100\nteam1,${partner}\n`;

    it('is that lab\'s team for an excuse, and today\'s for an override', async () => {
      await grade(1, {team1: 6, s102: 5}, roster('s101'));
      await grade(2, {team1: 8, s101: 4}, roster('s102'));
      course.edit({students: {team1: {excused: [1]}}});
      expect(excuses()).to.deep.equal(['1', '1', '']);
      expect(status()).not.to.include('members have changed');
      course.edit({students: {team1: OVERRIDE}});
      expect(totals()).to.deep.equal([3, 10, 3]);
      expect(status()).to.match(/members have changed.*Cleo Ash \(s102\): the override of team1/);
    });

    it('is the roster\'s team if that has handed in nothing', async () => {
      await grade(1, {s102: 5}, roster('s101'));
      await grade(2, {team1: 8}, roster('s102'));
      course.edit({students: {team1: {excused: [1]}}});
      expect(excuses()).to.deep.equal(['1', '1', '']);
    });

    it('stays with the team that a roster has excused', async () => {
      await grade(1, {team1: 6, s102: 5}, 'file,id,excused\nteam1,s100,1\nteam1,s101,1\n');
      await grade(2, {team1: 8}, roster('s102'));
      expect(excuses()).to.deep.equal(['1', '1', '']);
    });
  });

  for (const [excused, other] of [['s100', 's101'], ['s101', 's100']] as const) {
    it(`keeps the roster's excuse of ${excused} from her later partner`, async () => {
      await grade(1, {[other]: 6}, `file,id,excused\n${other},${other},\n,${excused},1\n`);
      await grade(2, {'s100+s101': 8});
      expect(excuses().slice(0, 2)).to.deep.equal(excused === 's100' ? ['1', ''] : ['', '1']);
    });
  }

  for (const members of [['s100', 's101'], ['s101', 's102']]) {
    it(`keeps a submission withdrawn when a roster gives it to ${members.join()}`, async () => {
      await grade(1, {otters: 6}, 'file,id\notters,s100\n');
      await withdraw('s100');
      await grade(1, {otters: 6}, `file,id\n${members.map(id => `otters,${id}\n`).join('')}`);
      expect(totals()).to.deep.equal([undefined, undefined, undefined]);
    });
  }

  it('withdraws no other pair\'s submission that has the same files', async () => {
    await grade(1, {'s100+s101': 6});
    await grade(1, {'s101+s102': 6});
    await withdraw('s100');
    expect(totals()).to.deep.equal([undefined, undefined, 6]);
  });

  it('tells apart two students\' folders that differ only in case', async () => {
    await grade(1, {kim: 6}, 'file,id\nkim,s100\n');
    await grade(1, {Kim: 5}, 'file,id\nKim,s101\n');
    course.edit({students: {kim: OVERRIDE}});
    expect(totals()).to.deep.equal([3, 5, undefined]);
  });

  it('passes an extension under a former team\'s name to a new partner', async () => {
    await grade(1, {otters: 6}, 'file,id\notters,s100\notters,s101\n');
    await grade(2, {'s100+s102': 6, s101: 4}, undefined, 1);
    course.edit({students: {otters: {labs: {2: {extraDays: 1}}}}});
    expect(totals()).to.deep.equal([12, 10, 6]);
  });

  describe('of an extension under a team\'s name', () => {
    beforeEach(async () => {
      await grade(1, {otters: 8}, 'file,id\notters,s100\notters,s101\n', 2);
      const request = {student: 'otters', lab: '1', time: '3d'};
      await printedBy(() => extendDueDate(course.open(), request));
    });

    it('ends for all members with one undo', async () => {
      expect(totals()).to.deep.equal([8, 8, undefined]);
      expect(await printedBy(() => undoInCourse(course.open()))).to.match(/Ada .*, Ben .* by 3/);
      expect(totals()).to.deep.equal([6, 6, undefined]);
    });

    for (const id of ['s100', 's101']) {
      it(`stays with the partner if ${id} is forgotten`, async () => {
        await printedBy(() => forgetInCourse(course.open(), id));
        expect(totals()).to.deep.equal([8, undefined, undefined]);
        expect(course.read('results/journal.jsonl')).not.to.include(id);
      });
    }
  });

  it('names the partner whom a resubmission leaves behind, until that is confirmed', async () => {
    await grade(1, {'s100+s101': 4}, undefined, -1);
    const listed = 'Ben Moog (s101) has 4 in lab 1, and Ada Lovelace (s100) has 9';
    expect(await grade(1, {s100: 9})).to.include(listed).and.include('before you upload');
    expect(status()).to.include(listed.replace(' has 4', ': has 4'));
    await confirm();
    expect(status()).not.to.include('[other-attempt]');
  });

  it('does not take partners whose rows are renamed for gone', async () => {
    course.reports = ['json'];
    course.edit({students: {s100: {...OVERRIDE, alone: true}}});
    await grade(1, {otters: 4}, 'file,id\notters,s100\notters,s101\n');
    expect(await grade(2, {'s100+s101': 5})).not.to.include('Not in these results');
  });

  describe('in a declared team', () => {
    beforeEach(() => {
      course.write('course/pairs.csv', 'id,team\ns100,otters\ns101,otters\n');
      course.edit({teams: {'1-3': 'pairs.csv'}});
    });

    it('lists both scores of different uploads, until one is withdrawn', async () => {
      await grade(1, {s100: 9}, undefined, -1);
      const printed = await grade(1, {s101: 2});
      expect(printed).to.include('s100 earns 9').and.include('s101 earns 2');
      expect(printed).to.include('Check course status before you upload');
      await withdraw('otters', /s101 earns 2 \(checksum (\w+)/.exec(status())![1]);
      expect(status()).not.to.include('different work');
      expect(totals()).to.deep.equal([9, 9, undefined]);
    });

    it('lists only each member\'s last upload', async () => {
      await grade(1, {s100: 9, s101: 2}, undefined, -1);
      await grade(1, {s100: 9, s101: 3});
      expect(status()).to.include('s101 earns 3').and.not.include('s101 earns 2');
    });

    it('shows nobody under her partner\'s id', async () => {
      await grade(1, {s101: 9});
      course.edit({students: {s100: {...OVERRIDE, alone: true}}});
      expect(students().map(({grade: {submission}}) => submission))
        .to.deep.equal(['otters (Ada Lovelace)', 'otters (Ben Moog)', 's102']);
    });

    it('lists no equal uploads, and a better resubmission as harmless', async () => {
      await grade(1, {s100: 5, s101: 5}, undefined, -1);
      expect(status()).not.to.include('different work');
      await grade(1, {s101: 9});
      expect(status()).to.match(/withholds nothing.*different work/);
      expect(totals()).to.deep.equal([9, 9, undefined]);
    });
  });
});
