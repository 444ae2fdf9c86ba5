/**
 * Makes the fixture of a course from `course new` that has graded an unfinished lab.
 *
 * s1 has finished lab 4. s2 has not written `learnCommitIndex`.
 * Read next: ../README.md, which says how to call it; ../courses/step-points.long.spec.ts, which
 * reads it.
 */
import fs from 'node:fs';
import path from 'node:path';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {fixture} from '../fixtures';
import {CourseMaker} from './course-maker';

const FILES = ['log.ts', 'network.ts', 'framing.ts', 'terms.ts', 'replication.ts', 'commit.ts'];
const FEW_SEEDS = {seeds: 1, hiddenSeeds: {count: 0, secret: DEFAULT_POLICY.hiddenSeeds.secret}};
const LAST_FUNCTION = /(function learnCommitIndex\([^{]*\{\n)[^]*?^\}/m;

function handIn(maker: CourseMaker): void {
  for (const file of FILES) {
    const text = fs.readFileSync(path.join(maker.kit, 'reference', file), 'utf8');
    const cut = text.replace(LAST_FUNCTION, '$1  return todo(4, \'learnCommitIndex\');\n}');
    maker.write(`lab4/s1/${file}`, text);
    maker.write(`lab4/s2/${file}`, cut === text ? text : `import {todo} from '#raft';\n${cut}`);
  }
}

async function makeStepsFixture(kit: string, archive: string): Promise<void> {
  const maker = new CourseMaker(kit);
  maker.write('class.csv', 'id,name\ns1,Learner s1\ns2,Learner s2\n');
  maker.run(['new', 'course', '--zone', 'UTC', '--students', 'class.csv'], maker.root);
  const written = fs.readFileSync(path.join(maker.folder, 'course.json'), 'utf8');
  const {$schema: _schema, ...settings} = JSON.parse(written) as Record<string, unknown>;
  maker.write('course/course.json', JSON.stringify({...settings, ...FEW_SEEDS}));
  handIn(maker);
  maker.grade('4', 'lab4', ['--at', '2020-11-10 11:00']);
  await maker.packInto(archive);
}

const [kit = '', name = ''] = process.argv.slice(2);
void makeStepsFixture(path.resolve(kit), fixture(name, 'steps.tar.br'));
