/** Where a list or a policy has two readings, the kit knows the right one, asks, or says so. */
import {expect} from 'chai';
import sinon from 'sinon';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {mergeIntoCourse} from '../../../../../harness/gradebook/commands/course/course-grade';
import {undoInCourse} from '../../../../../harness/gradebook/commands/course/course-undo';
import {withdrawHandIn} from '../../../../../harness/gradebook/commands/course/course-withdraw';
import {policyEditedSince} from '../../../../../harness/gradebook/commands/grade-options';
import {setUp} from '../../../../../harness/gradebook/commands/grade/grade-setup';
import {currentGrades} from '../../../../../harness/gradebook/course-folder/course-journal';
import {findRepeatedNames} from '../../../../../harness/gradebook/inputs/json-text';
import {describeIgnoredWork} from '../../../../../harness/grade/intake/misplaced-work';
import {openLooseUploads} from '../../../../../harness/grade/intake/uploads';
import {HandIns} from '../../../../../harness/gradebook/journal/hand-ins';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {withPlatformExport} from '../../../../../harness/gradebook/people/rosters/platform-export';
import {withRoster} from '../../../../../harness/gradebook/people/rosters/roster';
import {wholeClassGrades} from '../../../../../harness/gradebook/points/class-grades';
import {withOwnNames} from '../../../../../harness/gradebook/points/policy-notes';
import {useVariables} from '../../../variables';
import {fullStatus} from '../../trials/status-text';
import {dueOn, handedInOn, printedBy, TrialCourse} from '../../trials/trial-course';

describe('an input with two readings', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    const labs = {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: dueOn(7)}};
    trial = new TrialCourse({formats: [], labs});
  });
  afterEach(() => {
    sinon.restore();
    trial.remove();
  });

  const status = (): string => fullStatus(trial.open());
  const roster = (...lines: readonly string[]): {roster: string} =>
    ({roster: trial.write('roster.csv', lines.join('\n'))});
  const timeRoster = (time: string, title = 'submitted_at'): {roster: string} =>
    roster(`file,${title}`, `s100,${time}`);
  const gradeFor = (id: string, {grades} = currentGrades(trial.open())): Grade =>
    grades.find(({student, students = [student]}) => students.some(member => member?.id === id))!;

  describe('in a roster\'s times', () => {
    const REUSED = 'the time of an earlier submission';
    beforeEach(() => trial.handIn('first/s100', 8));

    it('reads a lab\'s number with a leading zero', async () => {
      await trial.grade(1, 'first', timeRoster(handedInOn(3), 'Submitted at lab 01'));
      expect(gradeFor('s100').total).to.equal(5);
    });

    it('lists a column for a lab that does not exist', async () => {
      await trial.grade(1, 'first', timeRoster(handedInOn(3), 'submitted_at_2020'));
      expect(status()).to.include('there is no lab 2020');
    });

    for (const time of ['20-11-13 11:00', '11.03.2020 11:00', '2220-11-13 11:00']) {
      it(`lists ${time} until it is corrected`, async () => {
        expect(await trial.grade(1, 'first', timeRoster(time))).to.include('over half a year')
          .and.include('Check course status before you upload');
        expect(status()).to.include('over half a year');
        await trial.grade(1, 'first', timeRoster(handedInOn(3)));
        expect(status()).not.to.include('over half a year');
      });
    }

    for (const lab of [1, 2]) {
      it(`lists new files of lab ${lab} that an old roster dates`, async () => {
        await trial.grade(1, 'first', timeRoster(handedInOn(0)));
        trial.handIn('second/s100', 10, {day: 9});
        await trial.grade(lab, 'second', timeRoster(handedInOn(0)));
        expect(status()).to.include(REUSED).and.include('(s100): 10 November')
          .and.include(`a submission time is probably wrong (withholds lab ${lab})`);
        await trial.grade(lab, 'second', timeRoster(handedInOn(1)));
        expect(status()).not.to.include(REUSED);
      });
    }

    it('accepts the time of repaired files once the broken ones are withdrawn', async () => {
      for (const lab of [1, 2]) await trial.grade(lab, 'first', {at: handedInOn(0)});
      const {checksum} = gradeFor('s100').labs[0]!;
      trial.handIn('repaired/s100', 10);
      const advice = await trial.grade(1, 'repaired', {at: handedInOn(0)});
      expect(status()).to.include(REUSED);
      await printedBy(() => withdrawHandIn(trial.open(), {student: 's100', lab: '1', checksum}));
      expect(status()).not.to.include(REUSED);
      expect(advice).to.include('withdraw the earlier');
    });

    it('accepts punctual work of a student with a very long extension', async () => {
      trial.edit({students: {s100: {labs: {1: {due: '2021-09-01'}}}}});
      await trial.grade(1, 'first', timeRoster(handedInOn(3)));
      expect(status()).not.to.include('over half a year');
    });

    it('accepts early work in a course that lasts a year', async () => {
      trial.edit({labs: {1: {points: 10, due: dueOn(0)}, 2: {points: 10, due: '2021-07-01'}}});
      await trial.grade(2, 'first', timeRoster(handedInOn(3)));
      expect(status()).not.to.include('over half a year');
    });

    for (const [day, readings] of [
      ['11.12.2020', '11 December 2020, but may mean 12 November 2020'],
      ['20-11-21', '20 November 2021, but may mean 21 November 2020'],
    ]) {
      it(`lists ${day}, whose other reading is closer to the due date`, async () => {
        await trial.grade(1, 'first', timeRoster(`${day} 11:00`));
        expect(status()).to.include(readings);
        await trial.grade(1, 'first', timeRoster('2020-12-11 11:00'));
        expect(status()).not.to.include('may mean');
        await trial.grade(1, 'first', {at: `${day} 11:00`});
        expect(status()).to.include(readings);
      });
    }

    it('advises no upload while a date or a column is in doubt', async () => {
      const twoColumns = (day: number): string =>
        `file,submitted_at,Submission time\ns100,${handedInOn(0)},${handedInOn(day)}`;
      for (const list of ['file,submitted_at\ns100,11.12.2020 11:00', twoColumns(3)]) {
        await trial.gradeWithZeros(1, 'first', roster(list));
        expect(await trial.grade(1, 'first', roster(list))).to.include('Check course status');
        expect(await trial.grade(1, 'first', roster(twoColumns(0)))).to.include('. Upload');
      }
    });

    it('lists the warnings of all shards once, until they are corrected', async () => {
      trial.handIn('first/s101', 7);
      const gradeInShards = async (...times: readonly string[]): Promise<string> => {
        for (const [index, time] of times.entries()) {
          const list = roster('file,submitted_at', `s100,${time}`, `s101,${time}`);
          await trial.grade(1, 'first', {...list, shard: `${index + 1}/2`});
        }
        const merged = await printedBy(() => mergeIntoCourse(trial.open(), []));
        return await trial.confirmMissing() || merged;
      };
      const doubtful = '11.12.2020 11:00';
      for (const second of [doubtful, handedInOn(1)]) {
        expect(await gradeInShards(doubtful, second)).to.include('Check course status');
        expect(status().match(/may mean/g)).to.have.length(1);
      }
      expect(await gradeInShards(handedInOn(0), handedInOn(0))).to.include('. Upload');
    });

    it('accepts a date that is plausible, punctual either way, or settled by another', async () => {
      for (const time of ['12.11.20 11:00', '10.09.2020 11:00',
        '11.12.2020 11:00\ns101,13.11.2020 11:00']) {
        expect(await trial.grade(1, 'first', timeRoster(time))).not.to.include('may mean');
      }
    });

    it('accepts one time for one submission of two labs', async () => {
      for (const lab of [1, 2]) await trial.grade(lab, 'first', timeRoster(handedInOn(0)));
      expect(status()).not.to.include(REUSED);
    });
  });

  describe('in a roster\'s students', () => {
    const TEAM = {name: 'team', path: 'team'};
    const pairWithId = (id: string): {roster: string} => roster('file,id,name,email',
      `team,${id},Ben Moog,ben@school.example`, `team,${id},Ada Lovelace,ada@school.example`);
    beforeEach(() => trial.handIn('first/team', 8));

    it('keeps both partners whose ids are placeholders', async () => {
      await trial.grade(1, 'first', pairWithId('n/a'));
      expect([gradeFor('s100').total, gradeFor('s101').total]).to.deep.equal([8, 8]);
    });

    it('skips the placeholder for a partner who does not exist', () => {
      const list = roster('file,id', 'team,-', 'team,s100', ',n/a');
      const {submissions, absent} = withRoster([TEAM], list.roster);
      expect(submissions).to.deep.equal([{...TEAM, student: {id: 's100'}}]);
      expect(absent).to.deep.equal([]);
    });

    it('asks about a time that is only on the line of a placeholder', () => {
      const list = roster('file,id,submitted_at', 'team,s100,', `team,-,${handedInOn(3)}`);
      expect(() => withRoster([TEAM], list.roster))
        .to.throw(':3: the group of "team" has another time');
    });

    it('asks about partners with the same id', () => {
      expect(() => withRoster([TEAM], pairWithId('s100').roster))
        .to.throw(':3: "s100" is both Ben Moog and Ada Lovelace');
    });

    it('lists a partner whose line has another name for the submission', async () => {
      await trial.grade(1, 'first', roster('file,id', 'team,s100', 'team.zip,s101'));
      expect(status()).to.include('(use one name for it): team.zip');
      await trial.grade(1, 'first', roster('file,id', 'team,s100', 'team,s101'));
      expect(status()).not.to.include('team.zip');
    });

    it('reports a missing student whose namesake has submitted', () => {
      const list = roster('file,id,name', 'team,s1,Kim Lee', ',s2,Kim Lee');
      expect(withRoster([TEAM], list.roster).absent.map(({name}) => name)).to.deep.equal(['s2']);
    });

    it('keeps two namesakes in a platform\'s group', () => {
      const students = [{id: 's1', name: 'Kim Lee'}, {id: 's2', name: 'Kim Lee'}];
      const list = roster('file,id,name', 'team,s2,Kim Lee');
      const {submissions} = withRoster([{...TEAM, students}], list.roster);
      expect(submissions[0]!.students).to.have.deep.members(students);
    });
  });

  it('names each lab file that an ignored upload may be', async () => {
    const upload = {name: 'log.test.txt', path: trial.write('log.test.txt', '// My tests.')};
    const [remark] = await describeIgnoredWork(openLooseUploads([upload]));
    expect(remark).to.include('log.ts or tests/log.test.ts');
  });

  describe('in the tutor groups', () => {
    const sections = {Tuesday: {labs: {1: {due: dueOn(3)}}}};
    const writeClass = (...lines: readonly string[]): string =>
      trial.write('course/students.csv', lines.join('\n'));
    beforeEach(() => trial.edit({gradebook: {}}));

    it('lists a group of one student, until the policy names it', () => {
      writeClass('id,section', 's1,tuesday', 's2,Teusday', 's3,Monday', 's4,MONDAY', 's5,');
      expect(status()).not.to.include('misspelled');
      trial.edit({sections});
      expect(status()).to.match(/misspelled\. - s2: in "Teusday"$/m);
      trial.edit({sections: {...sections, Teusday: {labs: {}}}});
      expect(status()).not.to.include('misspelled');
    });

    it('lists a second column only if it would change a due date', () => {
      trial.edit({sections});
      writeClass('id,section,tutorial', 's1,Tuesday,Tuesday', 's2,,Tuesday');
      expect(status()).to.include('come from the column "section", but "tutorial"');
      writeClass('id,section,tutorial,group', 's1,Tuesday,tuesday,otters', 's2,Tuesday,,owls');
      expect(status()).not.to.include('come from the column');
    });
  });

  describe('in a gradebook', () => {
    async function gradeKimAndAl(...classList: readonly string[]): Promise<void> {
      trial.write('course/students.csv', ['id,name,login', ...classList].join('\n'));
      trial.write('course/book.csv', 'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (91)\n' +
        'Points Possible,,,,,10\n"Lee, Kim",42,s2,k2,Raft,\nAl Bo,43,s3,a3,Raft,\n');
      trial.edit({gradebook: {file: 'book.csv'}});
      trial.handIn('first/kim', 8);
      trial.handIn('first/al', 7);
      await trial.grade(1, 'first');
    }

    it('gives no points to a namesake who submitted nothing', async () => {
      await gradeKimAndAl('s1,Kim Lee,kim', 's2,Kim Lee,', 's3,Al Bo,al');
      await trial.confirmMissing();
      expect(trial.read('results/canvas.csv')).to.include('s2,k2,Raft,0');
      expect(status()).to.include('no row for them, or more than one. - Kim Lee (s1) course');
    });

    it('lists a row with the right name and another id', async () => {
      await gradeKimAndAl('s1,Kim Lee,kim', 's3,Al Bo,al');
      expect(status()).to.match(/namesake.* - Kim Lee \(s1\): in the row of Lee, Kim/);
    });

    it('goes by names if the gradebook has another kind of id', async () => {
      await gradeKimAndAl('m1,Kim Lee,kim', 'm3,Al Bo,al');
      expect(trial.read('results/canvas.csv')).to.include('s2,k2,Raft,8');
      expect(status()).not.to.include('namesake');
    });
  });

  describe('in a policy', () => {
    it('lists a student who is written twice', () => {
      const students = '"students": {"s100": {"excusedDays": 3}, "s100": {"excused": [2]}},';
      trial.write('course/course.json', trial.read('course.json').replace('{', `{${students}`));
      expect(status()).to.include('only the last one counts. - students.s100');
    });

    it('takes neither a text nor another object for a repeated name', () => {
      const text = String.raw`{"a": "\"a\": {", "b": [{"a": 1}, {"a": 2, "c": 3, "\u0063": 4}]}`;
      expect(findRepeatedNames(Buffer.from(text))).to.deep.equal(['b.c']);
    });

    it('lists the entries that another one overrules', async () => {
      const fixed = (points: number): object => ({override: {points, why: 'oral exam'}});
      trial.edit({students: {
        'old': {excusedDays: 2}, 'young': {excused: [3]},
        's101': fixed(1), 'ben@school.example': fixed(2),
        's102': fixed(1), 'cleo@school.example': {excusedDays: 1},
      }});
      for (const [lab, name] of [[1, 'old'], [2, 'young']] as const) {
        trial.handIn(`lab${lab}/${name}`, lab);
        await trial.grade(lab, `lab${lab}`, roster('file,id', `${name},s100`));
      }
      expect(status()).to.match(/overrules these\. - ben@school.example$/m);
      expect(gradeFor('s100')).to.deep.include({excused: [3], daysLeft: 2});
    });

    it('counts the entries under both names of one submission', () => {
      const students = {'ada': {excusedDays: 2, excused: [1]}, 'ada.zip': {excused: [3]}};
      const policy = withOwnNames({...DEFAULT_POLICY, students}, [{name: 'ada', path: 'ada.zip'}]);
      expect(policy.students['ada']).to.deep.include({excusedDays: 2, excused: [1, 3]});
    });

    it('lists a setting that differs under two names of one submission', () => {
      trial.write('first/ada.zip', '');
      const same = {1: {extraDays: 1}};
      const policy = trial.write('policy.json', JSON.stringify({students: {
        'ada': {excusedDays: 2, excused: [3], labs: {...same, 2: {extraDays: 1}}},
        'ada.zip': {excusedDays: 1, excused: [4], labs: {...same, 2: {extraDays: 2}}},
      }}));
      const {notes, warnings} = setUp(trial.at('first'), {policy, out: trial.at('results')});
      expect(notes.join()).to.include('overrules');
      expect(warnings.join()).to.match(/\): excusedDays of ada, labs.2 of ada$/);
    });

    it('keeps the entries under both names when it reads the policy again', async () => {
      trial.handIn('first/kim', 8);
      await trial.grade(1, 'first');
      trial.edit({students: {'kim': {excusedDays: 2}, 'kim.zip': {excused: [3]}}});
      const {policy: written, file: policyFile, resultsFolder} = trial.open();
      const policy = withOwnNames(written, [{name: 'kim', path: 'kim.zip'}]);
      expect(policyEditedSince({policy, policyFile}, resultsFolder)).to.equal(undefined);
    });

    it('notices that an entry has moved to a student with a longer name', async () => {
      for (const name of ['kim', 'kim-lee']) trial.handIn(`first/${name}`, 8);
      trial.edit({students: {kim: {excusedDays: 2}}});
      await trial.grade(1, 'first');
      const {policy, file: policyFile, resultsFolder} = trial.open();
      const readAs = (name: string): object | undefined => {
        trial.edit({students: {[name]: {excusedDays: 2}}});
        return policyEditedSince({policy, policyFile}, resultsFolder)?.policy.students;
      };
      expect(readAs('kim.zip')).to.equal(undefined);
      expect(readAs('kim-lee')).to.have.keys('kim-lee');
      expect(readAs('kim-lee.zip')).to.have.keys('kim-lee');
    });
  });

  describe('in an extension', () => {
    beforeEach(() => trial.handIn('first/s100', 8));

    it('leaves the lab out of the maximum of a student without any grade', async () => {
      trial.edit({students: {s101: {labs: {1: {due: '2220-01-01'}}}}});
      await trial.grade(1, 'first');
      expect([gradeFor('s101').pointsMost, gradeFor('s102').pointsMost]).to.deep.equal([0, 10]);
    });

    it('covers a new partner, also in the gradings of older kits', async () => {
      trial.edit({students: {s100: {labs: {1: {extraDays: 3}, 2: {extraDays: 3}}}}});
      trial.handIn('first/s101', 8);
      await trial.grade(1, 'first', {at: handedInOn(1)});
      trial.handIn('second/s100+s101', 9);
      await trial.grade(2, 'second', {at: handedInOn(9)});
      expect(trial.gradebook()).to.include({s100: '8,9,,17', s101: '7,9,,16'});

      const older = new HandIns();
      older.read(trial.at('course/results/journal.jsonl'), {
        filter: {filterLine: line => (line.kind === 'found' ? {...line, schema: 5} : line)},
      });
      expect(gradeFor('s101', wholeClassGrades(older)).total).to.equal(16);
    });

    it('replaces one from a machine whose clock was ahead', async () => {
      const extend = (time: string): Promise<string> =>
        printedBy(() => extendDueDate(trial.open(), {student: 'ada', lab: '1', time}));
      const clock = sinon.useFakeTimers({now: Date.parse('2021-01-01'), toFake: ['Date']});
      await trial.grade(1, 'first', {at: handedInOn(4)});
      clock.setSystemTime(Date.parse('2021-01-03'));
      await extend('1d');
      clock.setSystemTime(Date.parse('2021-01-02'));
      await extend('5d');
      expect(gradeFor('s100').total).to.equal(8);
    });
  });

  describe('in an adjustment of an anonymous submission', () => {
    async function adjustAndReveal(otherPoints: number): Promise<void> {
      for (const name of ['hidden/anon_A1', 'shown/s100']) trial.handIn(name, 8);
      for (const name of ['hidden/anon_B2', 'shown/s101']) trial.handIn(name, otherPoints);
      await trial.grade(1, 'hidden');
      await printedBy(() =>
        adjustPoints(trial.open(), {student: 'anon_A1', part: '1', points: '+1', reason: 'Neat'}));
      await trial.grade(1, 'shown');
    }

    it('follows the files to their student', async () => {
      await adjustAndReveal(5);
      expect([gradeFor('s100').total, gradeFor('s101').total]).to.deep.equal([9, 5]);
    });

    it('is listed until it is undone, if two students have those files', async () => {
      await adjustAndReveal(8);
      expect(status()).to.match(/\[ownerless].* - anon_A1$/m);
      await printedBy(() => undoInCourse(trial.open(), 2));
      expect(status()).not.to.include('anon_A1');
    });
  });

  it('lists a group\'s name that may be one student\'s', async () => {
    trial.edit({gradebook: {}});
    trial.write('course/students.csv', 'id,name,login\n11,,anna\n12,,lee\n13,Anna Lee,\n' +
      ['14', '15', '16', '2', '3', '4', '5'].join('\n'));
    for (const name of ['anna-lee', '14-2', '15-16', '3+4', '5']) trial.handIn(`first/${name}`, 8);
    await trial.grade(1, 'first');
    expect(status())
      .to.include('by name alone. - 14: handed in as "14-2" - 2: handed in as "14-2" ' +
      '- 11: handed in as "anna-lee" - 12: handed in as "anna-lee" course confirm');
  });

  it('lists the lines of an exam that contradict each other or the header', () => {
    trial.write('course/exam/points.csv', [
      'id,email,right,questions', 's100,,8,8', ',ada@school.example,2,8',
      's101,cleo@school.example,4,8', 's103,,2,5,8', 's104,eve@school.example,"2,5",8,',
    ].join('\n'));
    trial.edit({quiz: {points: 8}});
    expect(status()).to.include('s100 and ada@school.example are one student')
      .and.include('the line of cleo@school.example also names s101')
      .and.match(/two cells\): s103\. course confirm/)
      .and.not.include('eve@');
  });

  describe('on a machine in Tokyo', () => {
    useVariables({TZ: 'Asia/Tokyo'});

    it('reads a time of Gradescope without an offset as UTC', () => {
      trial.write('export/submission_metadata.yml', 'one:\n  :created_at: 2020-11-10 21:04:11\n');
      const [submission] = withPlatformExport([{name: 'one', path: 'one'}], trial.at('export'));
      expect(submission!.submittedAt).to.equal('2020-11-10T21:04:11.000Z');
    });
  });
});
