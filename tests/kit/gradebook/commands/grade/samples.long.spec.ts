/**
 * The bundled class, graded: what an instructor sees on the first day.
 *
 * It is graded once, on a few scenarios of each lab. FULL_SIZE=1 also grades it on all of them.
 */
import {expect} from 'chai';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  isSampleGradedOn, SAMPLE_LABS, samplesFolder,
} from '../../../../../harness/gradebook/grading/make-samples';
import {gradeTable} from '../../../../../harness/gradebook/reports/grade-table';
import {rankClassMistakes} from '../../../../../harness/gradebook/reports/mistakes';
import {gradeClass} from '../../../../../harness/gradebook/grading/grade-class';
import type {ClassOptions} from '../../../../../harness/gradebook/grading/grade-class';
import {
  ALWAYS, REPORT_MAKERS, writeReports,
} from '../../../../../harness/gradebook/reports/reports';
import {root} from '../../../../../harness/host/register.js';
import {submissionsIn} from '../../../../../harness/grade/intake/class-folder';
import type {Submission} from '../../../../../harness/grade/intake/submission';
import type {Grade, LabGrade} from '../../../../../harness/grade/model/grade';
import {DEFAULT_POLICY} from '../../../../../harness/grade/model/policy';
import {coreLabs} from '../../../../../harness/scenario/labs';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {releasedResultSchema} from '../../../compatibility/result-schemas';
import {itAtFullSize} from '../../../full-size';
import {problemsOf} from '../../reports/formats/grade-schema';

const samples = samplesFolder();
/** These show each sample's mistake. The last three are of labs 5 to 7. */
const SCENARIOS = [
  'append', 'check-6', 'chunk-1', 'oversize-split-1', 'receiver-1', 'receiver-5', 'json',
  'own-term-3', 'own-term-4', 'one-vote-1', 'calm', 'varied-service',
];

type Run = Pick<ClassOptions, 'outFolder' | 'jobs' | 'scenarios'> & Partial<ClassOptions>;

/** A run of the grader, with the files it writes in any case. */
async function graded(submissions: readonly Submission[], options: Run): Promise<readonly Grade[]> {
  const standing = await gradeClass(submissions, {
    labs: coreLabs(), policy: DEFAULT_POLICY, isGradedOn: isSampleGradedOn, hasOneSeed: true,
    ...options,
  });
  const makers = REPORT_MAKERS.filter(({name}) => ALWAYS.has(name));
  writeReports(standing, {
    outFolder: options.outFolder, makers, context: {tell: () => undefined},
  });
  return standing.grades;
}

describe('the bundled class', () => {
  const problemsForReleases = releasedResultSchema();
  let out = '';
  const grades = new Map<string, Grade>();

  before(async function grade() {
    out = fs.mkdtempSync(path.join(os.tmpdir(), 'flotilla-grades-'));
    const all = await graded(submissionsIn(samples), {
      outFolder: out, jobs: 2, scenarios: SCENARIOS,
    });
    for (const one of all) grades.set(one.submission, one);
  });
  after(() => removeFolder(out));

  const labOf = (name: string, lab: number): LabGrade =>
    grades.get(name)!.labs.find(one => one.lab === lab)!;
  const pointsOf = (name: string): readonly number[] =>
    grades.get(name)!.labs.map(lab => lab.points);
  /** The points of a correct solution in these scenarios. */
  const mostIn = (lab: number): number => labOf('ines-all-labs', lab).points;
  const reasonsOf = (name: string, lab: number): readonly string[] =>
    labOf(name, lab).scenarios.flatMap(one => one.reason ?? []);
  const lostIn = (name: string): readonly string[] => grades.get(name)!.labs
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
    expect(grades.size).to.equal(11);
    for (const name of grades.keys()) {
      const text = fs.readFileSync(path.join(out, `${name}.json`), 'utf8');
      expect(problemsOf(JSON.parse(text)), name).to.deep.equal([]);
      expect(problemsForReleases(JSON.parse(text)), name).to.deep.equal([]);
    }
  });

  it('passes the finished submission in all seven labs', () => {
    const ines = grades.get('ines-all-labs')!;
    expect(ines.labs.map(({scenarios}) => [...new Set(scenarios.map(({verdict}) => verdict))]))
      .to.deep.equal(SAMPLE_LABS.map(() => ['passed']));
    expect(ines.labs.flatMap(({scenarios}) => scenarios.map(({name}) => name)))
      .to.include.members(SCENARIOS);
    expect(ines).to.deep.include({slips: [], typeErrors: []});
  });

  it('gives the complete submission every point and the untouched one none', () => {
    const ada = grades.get('ada-complete')!;
    expect(pointsOf('ada-complete')).to.deep.equal([1, 2, 3, 4].map(mostIn));
    expect(ada.labs.map(({counted}) => counted)).to.deep.equal(['own', 'own', 'own', 'own']);
    expect(ada).to.deep.include({slips: [], typeErrors: []});
    expect(pointsOf('ben-untouched')).to.deep.equal([0, 0, 0, 0]);
    for (const reason of [1, 3].flatMap(lab => reasonsOf('ben-untouched', lab))) {
      expect(reason).to.match(/^not written yet: [\w.]+\(\) \(skeleton\/[\w/.-]+:\d+\)$/);
    }
  });

  it('takes points for a wrong rule in its own lab only, and says which rule', () => {
    expect(pointsOf('cleo-drops-zeros')[0]).to.equal(mostIn(1));
    expect(pointsOf('cleo-drops-zeros')[2]).to.be.greaterThan(0).and.lessThan(mostIn(3));
    expect(lostIn('cleo-drops-zeros')).to.deep.equal(['json']);
    expect(lostIn('hugo-commits-by-counting')).to.deep.equal(['own-term-3']);
    expect(labOf('cleo-drops-zeros', 3).safetyBroken).to.deep.equal(['Log Matching']);
    expect(pointsOf('hugo-commits-by-counting')[3]).to.be.greaterThan(0).and.lessThan(mostIn(4));
    expect(reasonsOf('hugo-commits-by-counting', 4).join('\n'))
      .to.match(/committed 2\/2, an entry of term 2, by counting/);
  });

  it('groups three students who make one mistake in different code', () => {
    const [first] = rankClassMistakes([...grades.values()], 1, 2, 3, 4);
    expect(first?.id).to.equal('4/counts-its-own-term');
    const sources = first!.grades.map(({submission}) =>
      fs.readFileSync(path.join(samples, submission, 'commit.ts'), 'utf8'));
    expect(new Set(sources).size).to.equal(3);
  });

  it('names the function to mend, where earlier labs are right', () => {
    expect(labOf('hugo-commits-by-counting', 4).fixFirst).to.deep.equal({
      place: 'advanceCommitIndex (skeleton/commit.ts:27)', scenarios: ['own-term-3'],
      isUnsure: true,
    });
    expect(labOf('dara-endless-loop', 2).fixFirst?.place)
      .to.match(/^\w+ \(skeleton\/framing\.ts:\d+\)$/);
  });

  it('names the line of an endless loop, and the rest of the class is graded', () => {
    const [first, second] = grades.get('dara-endless-loop')!.labs;
    expect(first?.points).to.equal(mostIn(1));
    expect(second?.scenarios.map(({verdict}) => verdict)).to.deep.equal(['passed', 'failed']);
    expect(second?.scenarios[1]?.reason)
      .to.match(/Your code does not end \(skeleton\/framing\.ts:\d+\)/);
    expect([...grades.values()].flatMap(({slips}) => slips)).to.deep.equal([]);
  });

  it('takes points for a log that throws in lab 1 only, since later labs have it stood in', () => {
    expect(reasonsOf('eli-throws', 1).join('\n')).to.match(/RaftLog threw Error in AppendEntries/);
    expect(pointsOf('eli-throws')[0]).to.be.below(mostIn(1));
    const {counted, ownPoints, standInPoints} = labOf('eli-throws', 3);
    expect([counted, standInPoints]).to.deep.equal(['stand-ins', mostIn(3)]);
    expect(ownPoints).to.be.below(mostIn(3));
  });

  it('names the line of a syntax error', () => {
    expect(reasonsOf('finn-does-not-compile', 3).join('\n')).to.match(/skeleton\/terms\.ts:37/);
    expect(grades.get('finn-does-not-compile')!.typeErrors.join('\n')).to.match(/terms\.ts:37/);
    expect(pointsOf('finn-does-not-compile')[0]).to.equal(mostIn(1));
  });

  it('takes a zip like a folder', () => {
    expect(pointsOf('gita-log-only')).to.deep.equal([mostIn(1), 0, 0, 0]);
  });

  it('is told in a table of labs, points and totals', () => {
    const lines = gradeTable([...grades.values()], coreLabs());
    expect(lines[0]).to.match(/^submission +1 log \/8 .* 7 kv \/25 +total \/100 +safety broken$/);
    const {total} = grades.get('ada-complete')!;
    expect(lines.find(line => line.startsWith('ada-complete'))?.split(/ +/).slice(1))
      .to.deep.equal([...pointsOf('ada-complete'), '-', '-', '-', total].map(String));
    // Two lines more say what the star and the dash are.
    expect(lines).to.have.length(grades.size + 3);
    expect(lines.find(line => line.startsWith('eli-throws'))).to.include(` ${mostIn(3)}* `);
  });

  it('gets the same again, byte for byte, whatever the number of jobs', async () => {
    const outFolder = path.join(out, 'one-job');
    await graded(submissionsIn(samples).filter(({name}) => name === 'eli-throws'), {
      labs: coreLabs().filter(({number}) => number === 3), outFolder, jobs: 1, scenarios: SCENARIOS,
    });
    const bytesIn = (folder: string): string => {
      const text = fs.readFileSync(path.join(folder, 'eli-throws.json'), 'utf8');
      const {labs, digest, files, slips, typeErrors} = JSON.parse(text) as Grade;
      return JSON.stringify([labs.find(({lab}) => lab === 3), digest, files, slips, typeErrors]);
    };
    expect(bytesIn(outFolder)).to.equal(bytesIn(out));
  });

  itAtFullSize('gets whole points for what is right, on all scenarios', async () => {
    const all = await graded(submissionsIn(samples), {outFolder: path.join(out, 'all'), jobs: 2});
    const points = (name: string): readonly number[] =>
      all.find(({submission}) => submission === name)!.labs.map(lab => lab.points);
    expect(points('ines-all-labs')).to.deep.equal(coreLabs().map(lab => lab.points));
    expect(points('ada-complete')).to.deep.equal([8, 7, 15, 10]);
    expect(points('ben-untouched')).to.deep.equal([0, 0, 0, 0]);
    expect(points('eli-throws').slice(1)).to.deep.equal([7, 15, 0]);
    expect(points('gita-log-only')[0]).to.be.greaterThan(4);
  });
});
