/** Teams that course.json declares: whose an upload is, and what an edit of the teams does. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../harness/gradebook/commands/course/course-compact';
import {mergeIntoCourse} from '../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {
  forgetInCourse, undoInCourse,
} from '../../../../harness/gradebook/commands/course/course-undo';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {
  CourseJournal, currentGrades,
} from '../../../../harness/gradebook/course-folder/course-journal';
import {pointsByStudent} from '../../../../harness/gradebook/points/point-changes';
import {fullStatus} from '../trials/status-text';
import {handedInOn, printedBy, tickOnEachLook, TrialCourse} from '../trials/trial-course';

const PAIRS = 'id,team\ns100,otters\ns101,otters\ns102,voles\ns103,voles\ns104,\n';
const SWAPPED = 'id,team\ns100,otters\ns102,otters\ns101,voles\ns103,voles\n';

describe('declared teams', () => {
  let course: TrialCourse;
  beforeEach(() => {
    tickOnEachLook();
    course = new TrialCourse({teams: {'1-3': 'pairs.csv'}});
    declare(PAIRS);
  });
  afterEach(() => {
    sinon.restore();
    course.remove();
  });

  const declare = (text: string): string => course.write('course/pairs.csv', text);
  const status = (): string => fullStatus(course.open());
  const report = (anyway = false): Promise<string> =>
    printedBy(() => reportCourse(course.open(), {anyway}));
  const forget = (student: string): Promise<string> =>
    printedBy(() => forgetInCourse(course.open(), student));
  const failureOf = (work: Promise<unknown>): Promise<string> =>
    work.then(() => 'no error', (error: Error) => `${error.name}: ${error.message}`);

  /** The points of each student in one lab, in the order of their ids. */
  function points(lab: number, folder = course.folder): string {
    return pointsByStudent(currentGrades(openCourse({course: folder})))
      .toSorted((a, b) => a.label.localeCompare(b.label, 'en'))
      .map(({cells}) => cells.get(`lab ${lab}`) ?? '-').join(' ');
  }

  function gradeUploads(
    labs: number | string, uploads: Record<string, number>, day = 0,
  ): Promise<string> {
    const download = `download-${labs}-${Object.values(uploads).join('-')}`;
    for (const [name, earned] of Object.entries(uploads)) {
      course.handIn(`${download}/${name}`, earned, {version: `${labs} ${earned}`});
    }
    return course.grade(1, download, {labs: String(labs), at: handedInOn(day)});
  }

  function removeStudent(id: string): void {
    for (const file of ['students.csv', 'pairs.csv']) {
      const lines = course.read(file).split('\n').filter(line => !line.includes(id));
      course.write(`course/${file}`, lines.join('\n'));
    }
  }

  describe('the owners of an upload', () => {
    it('are the uploader\'s team', async () => {
      const printed = await gradeUploads(1, {s100: 8, s103: 6, s104: 4});
      expect(Object.values(course.gradebook()))
        .to.deep.equal(['8,,,8', '8,,,8', '6,,,6', '6,,,6', '4,,,4']);
      expect(printed).to.include('Lab 1: 5 graded. Nobody else\'s points moved. Upload');
    });

    it('both get the other member\'s resubmission', async () => {
      await gradeUploads(1, {s100: 5, s103: 6, s104: 4});
      await gradeUploads(1, {s101: 9});
      expect(points(1)).to.equal('9 9 6 6 4');
    });

    it('are a team after which the folder is named, also by Moodle', async () => {
      await gradeUploads(1, {Otters: 8, voles: 6});
      await gradeUploads(2, {otters_7_assignsubmission_file: 3, voles_8_assignsubmission_file: 2});
      expect([points(1), points(2)]).to.deep.equal(['8 8 6 6 -', '3 3 2 2 -']);
      expect(status()).to.include('5 students').and.not.match(/students\.csv|name alone/);
    });

    it('are found by Canvas\'s number, and not by the name in its download', async () => {
      course.write('course/students.csv', 'id,name\ns100,Ada\ns101,Ben\ns102,Cleo\ns103,Dan\n');
      course.edit({gradebook: undefined});
      declare('name,canvas_user_id,user_id,group_name\nAda,70,s100,Team 12\nBen,71,s101,Team 12\n' +
        'Cleo,72,s102,Team 1.2\nDan,73,s103,Team 1.2\n');
      course.write('canvas/team12_71_901_log.ts', '// 8\n');
      course.write('canvas/team12_72_902_log.ts', '// 6\n');
      await course.grade(1, 'canvas');
      expect(points(1)).to.equal('8 8 6 6');
    });

    it('differ by lab, if one upload is for labs with different teams', async () => {
      course.write('course/new.csv', SWAPPED);
      course.edit({teams: {1: 'pairs.csv', 2: 'new.csv'}});
      await gradeUploads('1-3', {s100: 8, s103: 6});
      expect([1, 2, 3].map(lab => points(lab)))
        .to.deep.equal(['8 8 6 6 -', '8 6 8 6 -', '8 - - 6 -']);
    });

    it('include the team if a roster of times names one member', async () => {
      course.handIn('download/upload', 10);
      const roster =
        course.write('times.csv', `file,id,submitted_at\nupload,s101,${handedInOn(2)}`);
      await course.grade(1, 'download', {roster});
      expect(points(1)).to.equal('8 8 - - -');
    });

    it('are the students whom a folder names, and a difference is listed', async () => {
      const printed = await gradeUploads(1, {'s100+s104': 8, 's102+s103': 6});
      const difference = 'Not as the teams are declared: s100+s104 in lab 1 counts for ' +
        'Ada Lovelace (s100) and Eve Stone (s104)';
      expect(points(1)).to.equal('8 - 6 6 8');
      expect(printed).to.include(`${difference}\n`).and.include('Check course status before');
      expect(status()).to.include('Ada Lovelace (s100): has the points of s100+s104 in lab 1')
        .and.include('Eve Stone (s104): has the points of s100+s104 in lab 1');
    });

    it('are listed if a folder has one team\'s name and another team\'s id', async () => {
      declare(PAIRS.replaceAll('otters', 's102'));
      await gradeUploads(1, {s102: 8});
      expect(status())
        .to.match(/\[team-differs].*Cleo Ash \(s102\).*Dan Roe \(s103\): has the points of s102/);
    });

    it('share the extension of the member who has uploaded nothing', async () => {
      await printedBy(() => extendDueDate(course.open(), {student: 's101', lab: '1', time: '3d'}));
      await gradeUploads(1, {s100: 10, s103: 10}, 2);
      expect(points(1)).to.equal('10 10 8 8 -');
    });

    it('get a setting under their team\'s name', async () => {
      course.edit({students: {otters: {excusedDays: 2}}});
      await gradeUploads(1, {s100: 10, s103: 10}, 2);
      expect(points(1)).to.equal('10 10 8 8 -');
      expect(status()).not.to.include('otters');
    });

    it('keep their grade if the partner uploads only a report', async () => {
      course.handIn('download/s100', 8);
      course.handIn('download/voles', 6);
      for (const id of ['s101', 's102', 's104']) course.write(`download/${id}.pdf`, 'A report');
      const printed = await course.grade(1, 'download');
      expect(points(1)).to.equal('8 8 6 6 -');
      expect(printed).to.include('3 submissions in');
    });

    it('are not missing if a roster has a line for the partner too', async () => {
      course.handIn('download/s100', 8);
      const roster = course.write('roster.csv', 'file,id\ns100,s100\ns101,s101\n');
      const printed = await course.grade(1, 'download', {roster});
      expect(points(1)).to.equal('8 8 - - -');
      expect(printed).to.include('2 graded').and.not.include('s101');
    });

    it('raise no doubt if only Moodle\'s worksheet names them', async () => {
      course.edit({teams: undefined});
      course.handIn('download/Red_7_assignsubmission_file', 8);
      course.handIn('download/Blue_8_assignsubmission_file', 6);
      const moodle = course.write('worksheet.csv', [
        'Identifier,Full name,Email address,Group,Grade,Maximum Grade,Last modified (grade)',
        'Participant 1,Ada Lovelace,ada@school.example,Red,,10,-',
        'Participant 2,Ben Moog,ben@school.example,Blue,,10,-',
      ].join('\n'));
      expect(await course.grade(1, 'download', {anyway: false, dryRun: true, moodle}))
        .not.to.include('--anyway');
    });

    it('all wait if a run leaves their upload out', async () => {
      course.handIn('download/s100', 8);
      course.handIn('download/s103', 6);
      const printed = await course.grade(1, 'download', {only: ['s100']});
      expect(printed).to.include('2 graded').and.match(/no sign of any work by: [^,.]*\./);
    });

    it('raise no doubt about a download of teams\' folders', async () => {
      course.handIn('download/otters', 8);
      course.handIn('download/voles', 6);
      expect(await course.grade(1, 'download', {anyway: false, dryRun: true}))
        .not.to.include('--anyway');
    });
  });

  describe('an edit after grading', () => {
    beforeEach(() => gradeUploads(1, {s100: 8, s103: 6, s104: 4}));

    it('shows its moves, and only report --anyway records it', async () => {
      const journal = course.read('results/journal.jsonl');
      declare(SWAPPED);
      expect(status()).to.include('lab 1, s100: Ada Lovelace (s100) and Ben Moog (s101) -> ' +
        'Ada Lovelace (s100) and Cleo Ash (s102)')
        .and.include('Ben Moog (s101)  lab 1: 8 -> 6')
        .and.include('"1": "pairs.csv", "2-3": "new-pairs.csv"');
      expect(await failureOf(report())).to.match(/^WrongUse: .*--anyway/);
      expect(course.read('results/journal.jsonl')).to.equal(journal);

      expect(await report(true)).to.include('Cleo Ash (s102)  lab 1: 6 -> 8');
      expect(points(1)).to.equal('8 6 8 6 4');
      expect(status()).not.to.include('--anyway');
    });

    it('stops the other commands that write', async () => {
      const journal = course.read('results/journal.jsonl');
      declare(SWAPPED);
      const commands = [
        () => gradeUploads(2, {s100: 1}), () => course.regrade(), () => forget('s104'),
        () => printedBy(() => undoInCourse(course.open())),
        () => printedBy(() => compactCourse(course.open())),
        () => printedBy(() =>
          adjustPoints(course.open(), {student: 's104', part: '1', points: '+1', reason: 'oral'})),
      ];
      for (const command of commands) {
        expect(await failureOf(command()))
          .to.match(/^WrongUse: your edit of the teams .* in lab 1\..*course report --anyway$/);
      }
      expect(course.read('results/journal.jsonl')).to.equal(journal);
    });

    it('is refused by the journal itself, whichever command writes', () => {
      declare(SWAPPED);
      expect(() => new CourseJournal(course.open()).record()).to.throw('course report --anyway');
    });

    it('may also be the removal of the teams, or their first declaration', async () => {
      course.edit({teams: undefined});
      expect(status()).to.include('Ben Moog (s101)  lab 1: 8 -> none');
      await report(true);
      course.edit({teams: {'1-3': 'pairs.csv'}});
      expect(status()).to.include('lab 1: none -> 8').and.include('start their range at lab 2');
      expect(await failureOf(report())).to.include('--anyway');
    });

    it('needs no confirmation for a new name, or for a second range', async () => {
      declare(PAIRS.replaceAll('otters', 'beavers'));
      course.write('course/new.csv', SWAPPED);
      course.edit({teams: {1: 'pairs.csv', '2-3': 'new.csv'}});
      expect(await report()).to.include('Nobody\'s points moved');
    });

    it('leaves the partner her grade if the uploader leaves the class', async () => {
      removeStudent('s100');
      await report();
      await printedBy(() => compactCourse(course.open()));
      expect(points(1)).to.equal('8 6 6 4');
    });

    it('may also be the return of an uploader who had left, without her team', async () => {
      const students = course.read('students.csv');
      removeStudent('s100');
      await report();
      course.write('course/students.csv', students);
      expect(await failureOf(report())).to.include('--anyway');
    });

    it('follows an id that students.csv corrects', async () => {
      for (const file of ['students.csv', 'pairs.csv']) {
        course.write(`course/${file}`, course.read(file).replace('s100', 's900'));
      }
      await report();
      expect(points(1)).to.equal('8 8 6 6 4');
    });

    it('does not come with the grades of an assistant\'s copy', async () => {
      const own = course.folder;
      course.folder = course.at('copy');
      fs.cpSync(own, course.folder, {recursive: true});
      course.write('copy/pairs.csv', SWAPPED);
      await report(true);
      await gradeUploads(2, {s100: 3, s103: 2});
      course.folder = own;
      await printedBy(() => mergeIntoCourse(course.open(), [course.at('copy')]));
      expect([points(1), points(2)]).to.deep.equal(['8 8 6 6 4', '3 3 2 2 -']);
    });
  });

  describe('the record', () => {
    const mentions = (text: RegExp): readonly string[] =>
      ['pairs.csv', 'results/journal.jsonl'].filter(file => text.test(course.read(file)));

    for (const [role, id] of [['uploader', 's100'], ['partner', 's101']] as const) {
      it(`forgets the ${role}, also in the team's name`, async () => {
        declare(PAIRS.replaceAll('otters', 's100 & s101'));
        await gradeUploads(1, {s100: 8, s103: 6, s104: 4});
        await forget(id);
        expect(mentions(new RegExp(id))).to.deep.equal([]);
        expect(points(1)).to.equal('8 6 6 4');
      });
    }

    for (const id of ['s100', 's101']) {
      it(`forgets ${id} in Canvas's export, and grades the same download again`, async () => {
        declare('name,canvas_user_id,group_name\nA,4100,otters\nB,4101,otters\nC,4102,\n');
        course.write('canvas/otters_4100_901_log.ts', '// 8\n');
        course.write('canvas/ashcleo_4102_902_log.ts', '// 6\n');
        await course.grade(1, 'canvas');
        await forget(id);
        await course.grade(1, 'canvas');
        expect(mentions(new RegExp(`\\b${id}\\b|["_,]4${id.slice(1)}["_,]`))).to.deep.equal([]);
        expect(points(1)).to.equal('8 6 - -');
        expect(status()).not.to.include('not in students.csv');
      });
    }

    it('forgets a member of one of two teams that share an upload', async () => {
      course.write('course/new.csv', SWAPPED);
      course.edit({teams: {1: 'pairs.csv', 2: 'new.csv'}});
      await gradeUploads('1-2', {s100: 8, s103: 6});
      await forget('s101');
      await printedBy(() => compactCourse(course.open()));
      expect([points(1), points(2)]).to.deep.equal(['8 6 6 -', '8 8 6 -']);
    });

    it('keeps a forgotten uploader out if fresh exports still have her', async () => {
      const students = course.read('students.csv');
      await gradeUploads(1, {s100: 8, s103: 6, s104: 4});
      await forget('s100');
      course.write('course/students.csv', students);
      declare(PAIRS.replaceAll('otters', 's100 & s101'));
      await report();
      expect(mentions(/s100|ada@/)).to.deep.equal(['pairs.csv']);
      expect(points(1)).to.equal('8 6 6 4');
    });

    it('has a schema that older kits refuse', async () => {
      await report();
      expect(JSON.parse(course.read('results/journal.jsonl').split('\n')[0]!))
        .to.include({schema: 14});
    });

    it('comes along with the results, but not into next year', async () => {
      await gradeUploads(1, {s100: 8, s103: 6, s104: 4});
      const from = path.join(course.folder, 'results');
      await printedBy(() => makeCourse(course.at('rescued'), {from}));
      expect(points(1, course.at('rescued'))).to.equal('8 8 6 6 4');
      await printedBy(() => makeCourse(course.at('next'), {from: course.folder}));
      expect(openCourse({course: course.at('next')}).settings).not.to.have.property('teams');
    });
  });
});
