/**
 * Makes the fixture of a course in which staff gave a roster and two lists again.
 *
 * Ada (s100) appeals against her time, and Ben (s101) against his midterm. Both files then come
 * again. Cleo's (s102) line of -1 is corrected to -2. At the end, Eve (s104) appeals against her
 * time and Ada against her midterm, and a sheet lifts Dan's (s103) -1.
 *
 * In 0.13.0, the old files beat the first two appeals, and Cleo loses 3. A later kit needs
 * `--replace` as a third argument. Its course also has a roster that excuses Gita (s106).
 * Read next: ../README.md, which says how to call it; ../courses/lists.long.spec.ts, its reader.
 */
import fs from 'node:fs';
import path from 'node:path';
import {KitProcess} from '../../gradebook/trials/kit-process';
import {LineDesk, Office} from '../../gradebook/trials/line-desk';
import {filesBelow, pack} from '../archive';
import {fixture} from '../fixtures';
import {CORRECTED_DEMO, DEMO, makeLine, MIDTERM, ROSTER} from '../stored-lists';

const KEPT = /^(?:course\.json|students\.csv|(?:hand-ins|results)\/)/;

async function enterTerm(desk: LineDesk, options: readonly string[]): Promise<void> {
  await desk.begin();
  await desk.run(...desk.writeFile('roster', ROSTER));
  await desk.run(...desk.writeFile('midterm', MIDTERM));
  await desk.run(...desk.writeFile('demo', DEMO));
  await desk.type(makeLine('time', 0, 0));
  await desk.type(makeLine('midterm', 1, 70));
  await desk.run(...desk.writeFile('roster', [...ROSTER, makeLine('time', 5, 10)]));
  await desk.run(...desk.writeFile('midterm', [...MIDTERM, makeLine('midterm', 3, 60)]));
  await desk.run(...desk.writeFile('demo', CORRECTED_DEMO), ...options);
  await desk.type(makeLine('time', 4, 1));
  await desk.type(makeLine('midterm', 0, 55));
  await desk.markInSheet({...makeLine('adjustment', 3, 0), reason: 'lifted'});
}

/** The second time, the roster only repeats the excuse. */
async function excuseTwice(desk: LineDesk, office: Office): Promise<void> {
  const roster = office.write('excuse.csv', 'file,id,excused\ns104,s104,\n,s106,1\n');
  const work = path.join(office.root, 'mail/s104');
  await desk.run('grade', '1', work, '--roster', roster);
  await desk.run('grade', '1', work, '--roster', roster);
}

async function makeListsFixture(
  folder: string, archive: string, options: readonly string[],
): Promise<void> {
  using office = new Office(new KitProcess(folder));
  const course = path.join(office.root, 'course');
  try {
    const desk = new LineDesk(office, course);
    await enterTerm(desk, options);
    if (options.length > 0) await excuseTwice(desk, office);
  } finally {
    await office.kit.close();
  }
  for (const name of filesBelow(course).filter(own => !KEPT.test(own))) {
    fs.rmSync(path.join(course, name));
  }
  process.stdout.write(fs.readFileSync(path.join(course, 'results/totals.csv')));
  await pack(course, archive);
}

const [kit = '', name = '', ...options] = process.argv.slice(2);
void makeListsFixture(path.resolve(kit), fixture(name, 'lists.tar.br'), options);
