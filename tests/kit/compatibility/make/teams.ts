/**
 * Makes the fixture of a course whose totals depend on whom its settings reach.
 *
 * s1 has an override, and uploads lab 2 for s2 too. A roster excuses s4 from lab 1, who then joins
 * s3. The submission of s5 is withdrawn before a roster adds s6 to it. With a third argument, the
 * course also declares s7 and s8 as a team.
 * Read next: ../README.md, which says how to call it; ../rules.long.spec.ts, which reads it.
 */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/instructor/points/policy';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {writeFilesInto} from '../../../../harness/system/write-files';
import {makeScratchFolder} from '../../submission/scratch-folder';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';

const KEPT = ['course.json', 'students.csv', 'pairs.csv', 'results/journal.jsonl'];
const SETTINGS = {
  timeZone: 'Europe/Berlin', seeds: 1,
  hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret},
  labs: {1: {points: 10}}, students: {s1: {override: {points: 3, why: 'oral exam'}}},
};
const LAB_1 = 'file,id,excused\ns1,s1,\ns2,s2,\ns3,s3,\n,s4,1\notters,s5,\ns7,s7,\n';

async function makeTeamsFixture(kit: string, archive: string, hasTeams: boolean): Promise<void> {
  const root = makeScratchFolder('flotilla-teams-');
  const folder = path.join(root, 'course');
  const write = (name: string, text: string): void =>
    writeFilesInto(root, [[name, Buffer.from(text)]]);
  const run = (cwd: string, ...words: readonly string[]): void => {
    execFileSync(process.execPath, [path.join(kit, 'harness/cli/flotilla.js'), 'course', ...words],
      {cwd, stdio: 'inherit'});
  };
  const grade = (lab: string, roster: string): void => {
    write('roster.csv', roster);
    const options = ['--roster', '../roster.csv', '--jobs', '1', '--anyway'];
    run(folder, 'grade', lab, `../lab${lab}`, ...options);
  };
  const ids = [1, 2, 3, 4, 5, 6, 7, 8].map(number => `s${number}`);
  write('class.csv', ['id,name', ...ids.map(id => `${id},Learner ${id}`)].join('\n'));
  const log = fs.readFileSync(path.join(kit, 'reference/log.ts'), 'utf8');
  for (const name of ['s1', 's2', 's3', 'otters', 's7']) write(`lab1/${name}/log.ts`, log);
  for (const name of ['s1', 's3+s4']) write(`lab2/${name}/framing.ts`, 'export {};');
  run(root, 'new', 'course', '--zone', 'Europe/Berlin', '--students', 'class.csv');
  const teams = hasTeams ? {teams: {'1-2': 'pairs.csv'}} : {};
  if (hasTeams) write('course/pairs.csv', 'id,team\ns7,voles\ns8,voles\n');
  write('course/course.json', JSON.stringify({...SETTINGS, ...teams}));
  grade('1', LAB_1);
  run(folder, 'withdraw', 's5', '1');
  grade('1', `${LAB_1}otters,s6,\n`);
  grade('2', 'file,id\ns1,s1\ns1,s2\ns3+s4,s3\ns3+s4,s4\n');
  for (const name of filesBelow(folder)) {
    if (!KEPT.includes(name)) fs.rmSync(path.join(folder, name));
  }
  fs.mkdirSync(path.dirname(archive), {recursive: true});
  await pack(folder, archive);
  removeFolder(root);
}

const [kit = '', name = '', teams] = process.argv.slice(2);
void makeTeamsFixture(path.resolve(kit), fixture(name, 'teams.tar.br'), teams !== undefined);
