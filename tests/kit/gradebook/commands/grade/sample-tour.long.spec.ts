/** The output of `npm start`, on a few scenarios of each lab. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import sinon from 'sinon';
import {GradeProgress} from '../../../../../harness/gradebook/commands/grade/grade-progress';
import {TourTable} from '../../../../../harness/gradebook/commands/grade/sample-tour';
import {makeSamples} from '../../../../../harness/gradebook/grading/make-samples';
import {lastPolicyIn} from '../../../../../harness/gradebook/journal/last-policy';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {readKitFile} from '../../../../../harness/parts/kit-files';
import {PLAIN} from '../../../../../harness/feedback/report/look';
import {removeFolder} from '../../../../../harness/system/remove-folder.js';
import {makeTemporaryFolder} from '../../../../../harness/system/temporary-folder';
import {flotilla} from '../../../cli/run-flotilla';
import type {Ran} from '../../../cli/run-flotilla';
import {madeGrade, madeLab} from '../../grading/made-grades';
import {shortGrading} from '../../grading/short-grading';

const SCENARIOS = ['append', 'check-6', 'receiver-1', 'json', 'own-term-3'];

describe('npm start', () => {
  let folder = '';
  let started: Ran;
  const read = (name: string): string => fs.readFileSync(path.join(folder, name), 'utf8');

  before(() => {
    folder = makeTemporaryFolder('flotilla-tour-');
    const variables = {...shortGrading(...SCENARIOS), INIT_CWD: folder};
    // With one job, the students finish in the order in which they begin.
    started = flotilla(['grade', '--out', 'results', '--plain', '--jobs', '1'], variables, folder);
    expect(started.code, started.err).to.equal(0);
  });
  after(() => removeFolder(folder));

  it('fits 100 columns, and uses none of the grader\'s own words', () => {
    expect(started.out.split('\n').filter(line => line.length > 100)).to.deep.equal([]);
    expect(started.out).not.to.match(/\b(tier|stand-ins?|verdicts?|subject|digest)\b/i);
  });

  it('says in a pipe what it does before the first student', () => {
    const [setUp] = started.out.split(/^student +points/m);
    expect(setUp).to.match(/^Looking for a sandbox\.\nChecking the grader on .*\.\n/m);
  });

  it('begins with a planted mistake, and has one row for each student', () => {
    expect(started.out).to.match(/^student +points .*\neli-throws .* Planted: /m);
    expect(started.out.match(/^student +points/gm)).to.have.length(1);
    expect(started.out.match(/ Found: /g)).to.have.length(11);
  });

  it('says a first word before it loads the grader, unless it has options', () => {
    // The wrong shard ends the command as soon as the grader is loaded.
    const variables = {FLOTILLA_SHARD: '9'};
    expect(flotilla(['grade'], variables, folder).out).to.equal('Loading the grader.\n');
    expect(flotilla(['grade', '--jobs', '1'], variables, folder).out).to.equal('');
  });

  it('shows each student\'s points out of the labs that were graded', () => {
    const names = new Set([...makeSamples().keys()].map(file => file.split(/[/.]/)[0]));
    expect(names.size).to.equal(11);
    for (const name of names) {
      const {total, pointsMost} = JSON.parse(read(`results/${name}.json`)) as Grade;
      const row = `^${name} +${total} of ${pointsMost}  (Planted|Found):`;
      expect(started.out).to.match(new RegExp(row, 'm'));
    }
  });

  it('describes a mistake, and adds what the grader found', () => {
    const [cleo] = /^cleo-drops-zeros.*(\n .*)*/m.exec(started.out)!;
    expect(cleo).to.include('Planted: Followers drop commands');
    expect(cleo).to.match(/Found: .*Lab 3: [\d.]+ of 15, can lose data\./s);
    expect(started.out).to.match(/^ +Lab 3: 0 of 15\. See terms\.ts:\d+\.$/m);
    expect(started.out).to.match(/^ben-untouched +0 of 40 {2}Found: +Labs 1 to 4: not written/m);
  });

  it('grades with the default cap, and leaves no policy to a real class', () => {
    expect(read('results/journal.jsonl')).to.include('"safety":{"labAtMost":0.7}');
    expect(lastPolicyIn(path.join(folder, 'results'))).to.equal(undefined);
  });

  it('ends with the page to open, which claims no confirming', () => {
    const page = path.join('results', 'report', 'index.html');
    expect(started.out).to.include(`  ${page}\n\nTry next:`);
    expect(read(page)).not.to.include('was confirmed');
  });

  it('names the file with the grades, and the README\'s command for a real class', () => {
    const [, file = ''] = /^The grades are in (.*)$/m.exec(started.out) ?? [];
    expect(read(file)).to.match(/^submission,.*,total,note,out of\n/);
    const [command] = /npx flotilla grade .*/.exec(readKitFile('README.md'))!;
    expect(started.out).to.include(`\n  ${command}\n`);
  });

  it('names the guide by its path from the folder in which it ran', () => {
    const guide = started.out.trimEnd().split('\n').at(-1)!.trim();
    expect(read(guide)).to.match(/^# Your first semester/);
  });
});

describe('the table of npm start', () => {
  it('tells what the tests alone gave, if the cap took points', () => {
    // The tests and the step points add up to 9.508, which is stored as 9.51.
    const lab = {
      ...madeLab(3, 9.444), points: 7, capped: {points: 9.51, atMost: 7},
      stepGains: [{points: 0.064, steps: [3], kept: 0}],
    };
    expect(new TourTable(['zoe']).finish([madeGrade('zoe', {labs: [lab]})]).join('\n'))
      .to.include('Before the cap, the tests alone gave 9.44.');
    expect(new TourTable(['zoe']).finish([madeGrade('zoe')]).join('\n')).to.not.include('cap');
  });

  for (const isWatched of [true, false]) {
    it(`prints a row into a ${isWatched ? 'terminal' : 'pipe'} as soon as she is graded`, () => {
      const progress = new GradeProgress(PLAIN, isWatched, new TourTable(['eli-throws']));
      const write = sinon.stub(process.stdout, 'write');
      try {
        progress.onGraded(madeGrade('eli-throws'));
      } finally {
        write.restore();
      }
      expect(write.args.join('')).to.match(/^eli-throws .* Planted: The log throws.*\n +Found: /m);
    });
  }

  it('ends with the rows of those who were graded before, and repeats no other', () => {
    const [now, before] = [madeGrade('now'), madeGrade('before')];
    const table = new TourTable(['now', 'before']);
    table.add(now);
    expect(table.finish([before, now]).map(line => line.split(' ')[0])).to.deep.equal(['before']);
  });

  it('counts a planted mistake as caught only if a test has failed', () => {
    const caught = madeGrade('eli-throws', {labs: [madeLab(1, 8)]});
    const grades = [caught, madeGrade('cleo-drops-zeros'), madeGrade('zoe')];
    expect(new TourTable(['cleo-drops-zeros']).finish(grades))
      .to.include('The tests caught 1 of 2 planted mistakes.');
  });
});
