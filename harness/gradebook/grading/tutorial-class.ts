/**
 * The class of the tutorial: four students in lab 1, with their list, their times and a policy.
 *
 * Promises: the code is made of today's reference and skeleton, so the kit stores no copy of it.
 * Read next: docs/first-term.md and docs/how-grades-work.md, which quote this class's grades.
 */
import {makeSamples} from './make-samples';
import type {Sample} from './make-samples';

const LAB_1_SOLVED: Omit<Sample, 'name'> =
  {from: 'skeleton', solved: ['log.ts', 'tests/log.test.ts'], zip: true};

/** Ada is on time, Ben is late, Kim's log loses entries, and Max hands in nothing. */
const SUBMISSIONS: readonly Sample[] = [
  {name: 's1', ...LAB_1_SOLVED},
  {name: 's2', ...LAB_1_SOLVED},
  {
    name: 's3', ...LAB_1_SOLVED,
    edits: [{file: 'log.ts', find: '    if (added.length === 0) return true;\n', replace: ''}],
  },
];

const CLASS_LIST = `id,name,email
s1,Ada Lovelace,ada@uni.example
s2,Ben Okafor,ben@uni.example
s3,Kim Lee,kim@uni.example
s4,Max Born,max@uni.example
`;

const ROSTER = `file,id,submitted_at
s1.zip,s1,2026-01-16 18:30
s2.zip,s2,2026-01-18 11:00
s3.zip,s3,2026-01-17 00:40
`;

/** A fixed secret gives every reader the same hidden seeds, and so the same points. */
const POLICY = {
  late: {penaltyPerDay: 0.1},
  hiddenSeeds: {secret: 'only for the tutorial'},
};

/** Returns the contents by file name. */
export function makeTutorialSubmissions(): ReadonlyMap<string, Buffer> {
  return makeSamples(SUBMISSIONS);
}

/** Returns the contents by path within the tutorial's folder. */
export function makeTutorialFiles(): ReadonlyMap<string, Buffer | string> {
  const files = new Map<string, Buffer | string>([
    ['class.csv', CLASS_LIST],
    ['times.csv', ROSTER],
    ['policy.json', `${JSON.stringify(POLICY, undefined, 2)}\n`],
  ]);
  for (const [name, zip] of makeTutorialSubmissions()) files.set(`lab1/${name}`, zip);
  return files;
}
