/** The bundled class, graded: what an instructor sees on the first day. */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type {Grade} from '../../../harness/grade/grade';
import {submissionsIn} from '../../../harness/grade/intake/class-folder';
import type {Submission} from '../../../harness/grade/intake/submission';
import {SAMPLE_LABS, samplesFolder} from '../../../harness/grade/make-samples';
import {DEFAULT_POLICY} from '../../../harness/grade/policy';
import {gradeTable} from '../../../harness/grade/reports/grade-table';
import {gradeClass} from '../../../harness/grade/run/grade-class';
import type {ClassOptions} from '../../../harness/grade/run/grade-class';
import {ALWAYS, REPORT_MAKERS, writeReports} from '../../../harness/grade/run/reports';
import {root} from '../../../harness/host/register.js';
import {allLabs, coreLabs} from '../../../harness/scenario/labs';
import type {Lab} from '../../../harness/scenario/labs';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {problemsOf} from './reports/formats/grade-schema';

const samples = samplesFolder();
/** Those in which somebody made a mistake; `npm start` grades them on all. */
const labs = allLabs().filter(({number}) => [1, 3].includes(number));
/** What shows the mistakes of three others: rules that are kept, and one or two that are not. */
const SOME = {
  labs: allLabs().filter(({number}) => [1, 2, 3, 4].includes(number)),
  scenarios: [
    'append', 'chunk-1', 'oversize-split-1', 'receiver-1', 'json', 'own-term-1', 'own-term-4',
  ],
};

interface Run extends Partial<Pick<ClassOptions, 'policy' | 'scenarios'>> {
  readonly labs: readonly Lab[];
  readonly outFolder: string;
  readonly jobs: number;
}

/** A run of the grader, with the files it writes in any case. */
async function graded(
  submissions: readonly Submission[], {labs: asked, ...options}: Run,
): Promise<readonly Grade[]> {
  const standing = await gradeClass(submissions, {
    labs: asked, policy: DEFAULT_POLICY, ...options,
  });
  const makers = REPORT_MAKERS.filter(({name}) => ALWAYS.has(name));
  writeReports(standing, {
    outFolder: options.outFolder, makers, context: {tell: () => undefined},
  });
  return standing.grades;
}

describe('the bundled class', () => {
  let out = '';
  const grades = new Map<string, Grade>();
  const inSome = new Map<string, Grade>();

  before(async function grade() {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-grades-'));
    // The finished one has the same files as ada-complete in these labs.
    const all = submissionsIn(samples).filter(({name}) => name !== 'ines-all-labs');
    for (const one of await graded(all, {labs, outFolder: out, jobs: 2})) {
      grades.set(one.submission, one);
    }
    const three = all.filter(({name}) => /^(cleo|dara|hugo)/.test(name));
    for (const one of await graded(three, {
      ...SOME, outFolder: path.join(out, 'some'), jobs: 2,
      policy: {...DEFAULT_POLICY, standIns: false},
    })) inSome.set(one.submission, one);
  });
  after(() => removeFolder(out));

  const pointsOf = (name: string): readonly number[] =>
    grades.get(name)!.labs.map(lab => lab.points);
  const reasonsOf = (name: string, lab: number): readonly string[] => grades.get(name)!.labs
    .find(one => one.lab === lab)!.scenarios.flatMap(one => one.reason ?? []);

  const lostIn = (name: string): readonly string[] => inSome.get(name)!.labs
    .flatMap(lab => lab.scenarios.filter(({verdict}) => verdict === 'failed'))
    .map(one => one.name);

  it('is written where it is not, and again when a file of it has changed', () => {
    const folder = samplesFolder(out);
    const file = path.join(folder, 'ada-complete/log.ts');
    const log = fs.readFileSync(path.join(root, 'reference/log.ts'), 'utf8');
    expect(fs.readFileSync(file, 'utf8')).to.equal(log);
    fs.writeFileSync(file, 'changed');
    fs.writeFileSync(path.join(folder, 'added.ts'), '');
    expect(samplesFolder(out)).to.equal(folder);
    expect(fs.readFileSync(file, 'utf8')).to.equal(log);
    expect(fs.readdirSync(folder)).to.have.members(fs.readdirSync(samples));
  });

  it('is graded in the labs that somebody has begun', () => {
    const hasBegun = (folder: string, file: string): boolean =>
      fs.readFileSync(path.join(folder, file), 'utf8') !==
        fs.readFileSync(path.join(root, 'skeleton', file), 'utf8');
    const folders = submissionsIn(samples).map(one => one.path)
      .filter(place => fs.statSync(place).isDirectory());
    const begun = coreLabs().filter(({files}) => folders.some(folder =>
      files.some(({file}) => hasBegun(folder, file))));
    expect(begun.map(({number}) => String(number))).to.deep.equal(SAMPLE_LABS);
  });

  it('has grades as the schema of a grade says', () => {
    expect(grades.size).to.equal(8);
    for (const name of grades.keys()) {
      const text = fs.readFileSync(path.join(out, `${name}.json`), 'utf8');
      expect(problemsOf(JSON.parse(text)), name).to.deep.equal([]);
    }
  });

  it('gives the complete submission every point and the untouched one none', () => {
    const ada = grades.get('ada-complete')!;
    expect(pointsOf('ada-complete')).to.deep.equal(labs.map(lab => lab.points));
    expect(ada.labs.map(({counted}) => counted)).to.deep.equal(['own', 'own']);
    expect(ada).to.deep.include({total: 23, slips: [], typeErrors: []});
    expect(pointsOf('ben-untouched')).to.deep.equal(labs.map(() => 0));
    for (const lab of labs) {
      for (const reason of reasonsOf('ben-untouched', lab.number)) {
        expect(reason).to.match(/^not written yet: [\w.]+\(\) \(skeleton\/[\w/.-]+:\d+\)$/);
      }
    }
  });

  it('takes points for a wrong rule in its own lab only, and says which rule', () => {
    expect(pointsOf('cleo-drops-zeros')[0]).to.equal(8);
    expect(pointsOf('cleo-drops-zeros')[1]).to.be.greaterThan(0).and.lessThan(15);
    expect(lostIn('cleo-drops-zeros')).to.deep.equal(['json']);
    expect(lostIn('hugo-commits-by-counting')).to.deep.equal(['own-term-1']);
    const [, , third] = inSome.get('cleo-drops-zeros')!.labs;
    expect(third?.safetyBroken).to.deep.equal(['Log Matching']);
    const [, , , fourth] = inSome.get('hugo-commits-by-counting')!.labs;
    expect(fourth?.points).to.be.greaterThan(0).and.lessThan(10);
    expect(fourth?.scenarios.flatMap(one => one.reason ?? []).join('\n'))
      .to.match(/committed 2\/2, an entry of term 2, by counting/);
  });

  it('names the function to mend, where earlier labs are right', () => {
    const named = (name: string): readonly unknown[] =>
      inSome.get(name)!.labs.map(({fixFirst}) => fixFirst);
    expect(named('hugo-commits-by-counting').at(-1)).to.deep.equal({
      place: 'advanceCommitIndex (skeleton/commit.ts:27)', scenarios: ['own-term-1'],
    });
    expect(JSON.stringify(named('dara-endless-loop').filter(Boolean)))
      .to.match(/^\[\{"place":"\w+ \(skeleton\/framing\.ts:\d+\)"/);
  });

  it('names the line of an endless loop, and the rest of the class is graded', () => {
    const [first, second] = inSome.get('dara-endless-loop')!.labs;
    expect(first?.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed']);
    expect(second?.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed', 'failed']);
    expect(second?.scenarios[1]?.reason)
      .to.match(/code that does not end \(skeleton\/framing\.ts:\d+\)/);
    expect(inSome.size).to.equal(3);
  });

  it('takes points for a log that throws in lab 1 only, since later labs have it stood in', () => {
    expect(reasonsOf('eli-throws', 1).join('\n')).to.match(/RaftLog threw Error in AppendEntries/);
    expect(pointsOf('eli-throws')[0]).to.be.below(8);
    const {counted, ownPoints, standInPoints} = grades.get('eli-throws')!.labs[1]!;
    expect({counted, standInPoints}).to.deep.equal({counted: 'stand-ins', standInPoints: 15});
    expect(ownPoints).to.be.below(15);
  });

  it('names the line of a syntax error', () => {
    expect(reasonsOf('finn-does-not-compile', 3).join('\n')).to.match(/skeleton\/terms\.ts:37/);
    expect(grades.get('finn-does-not-compile')!.typeErrors.join('\n')).to.match(/terms\.ts:37/);
    expect(pointsOf('finn-does-not-compile')[0]).to.equal(8);
  });

  it('takes a zip like a folder', () => {
    expect(pointsOf('gita-log-only')[0]).to.be.greaterThan(4);
    expect(pointsOf('gita-log-only')[1]).to.equal(0);
  });

  it('is told in a table of labs, points and totals', () => {
    const lines = gradeTable([...grades.values()], labs);
    expect(lines[0])
      .to.match(/^submission +1 log \/8 +3 replication \/15 +total \/23 +safety broken$/);
    expect(lines.find(line => line.startsWith('ada-complete')))
      .to.match(/ 8 +15 +23$/);
    // One line more says what the star is.
    expect(lines).to.have.length(grades.size + 2);
    expect(lines.find(line => line.startsWith('eli-throws'))).to.match(/ 15\* +19/);
  });

  it('gets the same again, byte for byte, whatever the number of jobs', async () => {
    const some = submissionsIn(samples).filter(({name}) => name === 'eli-throws');
    const outFolder = path.join(out, 'one-job');
    await graded(some, {
      labs: labs.filter(({number}) => number === 3), outFolder, jobs: 1,
    });
    for (const {name} of some) {
      const bytes = (folder: string): string => {
        const text = fs.readFileSync(path.join(folder, `${name}.json`), 'utf8');
        const {labs: found, digest, files, slips, typeErrors} = JSON.parse(text) as Grade;
        return JSON.stringify([found.at(-1), digest, files, slips, typeErrors]);
      };
      expect(bytes(outFolder), name).to.equal(bytes(out));
    }
  });
});
