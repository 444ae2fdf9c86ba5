/**
 * Makes the fixture of a course whose totals depend on whom its settings reach.
 *
 * s1 has an override, and uploads lab 2 for s2 too. A roster excuses s4 from lab 1, who then joins
 * s3. The submission of s5 is withdrawn before a roster adds s6 to it.
 *
 * A third argument adds what is new in schema 10. s7 and s8 are a declared team with an extension.
 * s9 and s10 hand in late on Moodle. The grading's worksheet has the extension of s9. A later one
 * has that of s10, and calls her work a draft, which the last act confirms.
 * Read next: ../README.md, which says how to call it; ../courses/rules.long.spec.ts, which reads
 * it.
 */
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const SETTINGS = {
  timeZone: 'Europe/Berlin', seeds: 1,
  hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10}}, students: {s1: {override: {points: 3, why: 'oral exam'}}},
};
const LAB_1 = 'file,id,excused\ns1,s1,\ns2,s2,\ns3,s3,\n,s4,1\notters,s5,\ns7,s7,\n';
const SETTINGS_OF_SCHEMA_10 = {
  teams: {'1-2': 'pairs.csv'}, late: {penaltyPerDay: 0.1},
  labs: {1: {points: 10, due: '2020-11-10 12:00'}},
};
const SUBMITTED = 'Submitted for grading';
const EXTENDED = 'Extension granted until: Friday, 13 November 2020, 12:00 PM';

function startCourse(maker: CourseMaker, isSchema10: boolean): void {
  const ids = Array.from({length: isSchema10 ? 10 : 8}, (_, n) => `s${n + 1}`);
  const lines = ids.map(id => `${id},Learner ${id},${id}@school.example`);
  maker.write('class.csv', ['id,name,email', ...lines].join('\n'));
  maker.run(['new', 'course', '--zone', 'Europe/Berlin', '--students', 'class.csv'], maker.root);
  if (isSchema10) maker.write('course/pairs.csv', 'id,team\ns7,voles\ns8,voles\n');
  const settings = {...SETTINGS, ...isSchema10 && SETTINGS_OF_SCHEMA_10};
  maker.write('course/course.json', JSON.stringify(settings));
}

function gradeChangingPairs(maker: CourseMaker): void {
  const grade = (lab: string, roster: string): void => {
    maker.write('roster.csv', roster);
    maker.grade(lab, `lab${lab}`, ['--roster', '../roster.csv', '--at', '2020-11-10 11:00']);
  };
  for (const name of ['s1', 's2', 's3', 'otters', 's7']) maker.handInLab1(`lab1/${name}`);
  for (const name of ['s1', 's3+s4']) maker.write(`lab2/${name}/framing.ts`, 'export {};');
  grade('1', LAB_1);
  maker.run(['withdraw', 's5', '1']);
  grade('1', `${LAB_1}otters,s6,\n`);
  grade('2', 'file,id\ns1,s1\ns1,s2\ns3+s4,s3\ns3+s4,s4\n');
}

/** @param statusById the cell "Status" of each student's row. */
function writeWorksheet(maker: CourseMaker, statusById: Readonly<Record<string, string>>): void {
  const titles = 'Identifier,Full name,Email address,Status,Grade,Maximum Grade,' +
    'Last modified (submission),Last modified (grade)';
  const rows = Object.entries(statusById).map(([id, status]) =>
    `Participant 50${id.slice(1)},Learner ${id},${id}@school.example,"${status}",,10.00,` +
    '"12 November 2020, 11:00 AM",-');
  maker.write('worksheet.csv', [titles, ...rows, ''].join('\n'));
}

function addActsOfSchema10(maker: CourseMaker): void {
  maker.run(['extend', 'voles', '1', '1d']);
  maker.handInLab1('moodle/Learner s9_509_assignsubmission_file');
  maker.handInLab1('moodle/Learner s10_5010_assignsubmission_file');
  writeWorksheet(maker, {s9: `${SUBMITTED} - ${EXTENDED}`, s10: SUBMITTED});
  maker.grade('1', 'moodle', ['--moodle', '../worksheet.csv']);
  writeWorksheet(maker, {s10: `Draft (not submitted) - ${EXTENDED}`});
  maker.run(['report', '1', '--moodle', '../worksheet.csv']);
  const [, code] = /only a draft.*?course\s+confirm\s+(\w{6})/s.exec(maker.run(['status']))!;
  maker.run(['confirm', code!]);
}

async function makeTeamsFixture(kit: string, archive: string, isSchema10: boolean): Promise<void> {
  const maker = new CourseMaker(kit);
  startCourse(maker, isSchema10);
  gradeChangingPairs(maker);
  if (isSchema10) addActsOfSchema10(maker);
  await maker.packInto(archive);
}

const [kit = '', name = '', teams] = process.argv.slice(2);
void makeTeamsFixture(path.resolve(kit), fixture(name, 'teams.tar.br'), teams !== undefined);
