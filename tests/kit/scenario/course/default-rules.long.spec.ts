/** A term gets the cap and the step points, unless it has graded without them. */
import {expect} from 'chai';
import {unzipSync} from 'fflate';
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../../../../harness/host/register.js';
import {makeCourse} from '../../../../harness/gradebook/commands/course/course-new';
import {reportCourse} from '../../../../harness/gradebook/commands/course/course-report';
import {policyAsked} from '../../../../harness/gradebook/commands/grade-options';
import {setUp} from '../../../../harness/gradebook/commands/grade/grade-setup';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {CourseJournal} from '../../../../harness/gradebook/course-folder/course-journal';
import type {Policy} from '../../../../harness/grade/model/policy';
import {classGradesInFolder} from '../../../../harness/gradebook/points/class-grades';
import {undoAct} from '../../../../harness/gradebook/upkeep/undo';
import type {ScoringRules} from '../../../../harness/scenario/course/default-rules';
import {flotilla} from '../../cli/run-flotilla';
import {gradeWithFake, printedBy, TrialCourse} from '../../gradebook/trials/trial-course';

const BOTH = 'cap 0.7, steps 3,4,5,7';
const NEITHER = 'cap 1, steps none';
const SECRET = {hiddenSeeds: {secret: 'only for us'}};

function describeRules({safety, stepPoints = []}: ScoringRules): string {
  return `cap ${safety?.labAtMost ?? 1}, steps ${stepPoints.join() || 'none'}`;
}

/** Kits up to 0.10.0 recorded neither rule unless the policy stated it. */
function asOldKit({safety: _safety, stepPoints: _stepPoints, ...policy}: Policy): Policy {
  return policy;
}

describe('the default rules', () => {
  let trial: TrialCourse;
  beforeEach(() => {
    trial = new TrialCourse();
    trial.handIn('class/s100', 8);
  });
  afterEach(() => trial.remove());

  const writePolicy = (settings: object) => trial.write('policy.json', JSON.stringify(settings));
  const lastRun = (out = 'results') => classGradesInFolder(trial.at(out))!.run;
  const rulesIn = (out = 'results') => describeRules(lastRun(out).policy);

  async function grade({out = 'results', policy = '', lab = '1', isOldKit = false} = {}) {
    const setup = setUp(trial.at('class'), {out: trial.at(out), lab: [lab], ...policy && {policy}});
    const recorded = isOldKit ? asOldKit(setup.run.policy) : setup.run.policy;
    await gradeWithFake({...setup, run: {...setup.run, policy: recorded}});
    return setup.notes.filter(note => note.startsWith('Policy'));
  }

  function merge(from: string, to: string, ...more: readonly string[]) {
    return flotilla(['grade', 'merge', trial.at(from), '--out', trial.at(to), ...more]);
  }

  describe('in a new folder', () => {
    it('count without a policy, which a second run does not take for one', async () => {
      await grade();
      expect(await grade({lab: '2'})).to.deep.equal([]);
      expect(rulesIn()).to.equal(BOTH);
    });

    for (const [settings, rules] of [
      [SECRET, BOTH],
      [{safety: {}}, BOTH],
      [{safety: {labAtMost: 1}}, 'cap 1, steps 3,4,5,7'],
      [{stepPoints: []}, 'cap 0.7, steps none'],
    ] as const) {
      it(`are "${rules}" by the policy ${JSON.stringify(settings)}`, async () => {
        await grade({policy: writePolicy(settings)});
        expect(await grade({lab: '2'})).to.have.length(1).and.match(/as in the last run/);
        expect(rulesIn()).to.equal(rules);
      });
    }

    it('count after the samples of an old kit', async () => {
      const samples = setUp(undefined, {out: trial.at('results'), lab: ['1']});
      const policy = asOldKit(samples.run.policy);
      await gradeWithFake({...samples, run: {...samples.run, policy}});
      await grade();
      expect(rulesIn()).to.equal(BOTH);
    });

    it('do not hide an edit of a policy that only stated them', async () => {
      await grade({policy: writePolicy({safety: {labAtMost: 0.7}, stepPoints: [3, 4, 5, 7]})});
      writePolicy({safety: {labAtMost: 0.5}});
      await grade({lab: '2'});
      expect(rulesIn()).to.equal('cap 0.5, steps 3,4,5,7');
    });
  });

  describe('in a folder that has graded without them', () => {
    it('stay off without a policy, and the digest stays', async () => {
      await grade({isOldKit: true});
      const {policyDigest} = lastRun();
      expect(await grade({lab: '2'})).to.deep.equal([]);
      expect(rulesIn()).to.equal(NEITHER);
      expect(lastRun()).to.include({policyDigest});
    });

    it('stay off if the policy is named again, remembered or edited', async () => {
      const policy = writePolicy(SECRET);
      await grade({policy, isOldKit: true});
      const {policyDigest} = lastRun();
      await grade({policy, lab: '2'});
      expect(await grade({lab: '3'})).to.match(/as in the last run/);
      expect(lastRun()).to.include({policyDigest});
      writePolicy({...SECRET, hiddenShare: 0.5});
      expect(await grade()).to.match(/has changed/);
      expect(rulesIn()).to.equal(NEITHER);
    });

    it('stay off if the policy stops turning them off', async () => {
      await grade({policy: writePolicy({safety: {labAtMost: 1}, stepPoints: []})});
      await grade({policy: writePolicy({}), lab: '2'});
      expect(rulesIn()).to.equal(NEITHER);
    });

    it('are turned on one by one, or both by the example policy', async () => {
      await grade({isOldKit: true});
      await grade({policy: writePolicy({stepPoints: [4]})});
      expect(rulesIn()).to.equal('cap 1, steps 4');
      await grade({policy: path.join(root, 'docs/examples/policy.json')});
      expect(rulesIn()).to.equal(BOTH);
    });

    it('stay off in a merge into a new folder, by the results that came first', async () => {
      await grade({out: 'first', isOldKit: true});
      await grade({out: 'second', lab: '2'});
      expect(merge('second', 'named', trial.at('first'), '--policy', writePolicy(SECRET)).err)
        .to.equal('');
      expect(merge('first', 'plain', trial.at('second')).err).to.equal('');
      expect([rulesIn('named'), rulesIn('plain')]).to.deep.equal([NEITHER, NEITHER]);
    });

    it('stay off if a new journal was copied into the folder', async () => {
      await grade({isOldKit: true});
      await grade({out: 'second', lab: '2'});
      fs.copyFileSync(trial.at('second/journal.jsonl'), trial.at('results/journal-1-of-1.jsonl'));
      expect(merge('results', 'results').err).to.equal('');
      expect(rulesIn()).to.equal(NEITHER);
    });

    for (const settings of [undefined, SECRET]) {
      it(`stay off when a new shard comes ${settings ? 'with' : 'without'} a policy`, async () => {
        const policy = settings ? writePolicy(settings) : '';
        await grade({out: 'first', policy, isOldKit: true});
        merge('first', 'results');
        await grade({out: 'second', policy, lab: '2'});
        expect(rulesIn('second')).to.equal(BOTH);
        expect(merge('second', 'results').err).to.equal('');
        expect(rulesIn()).to.equal(NEITHER);
      });
    }

    it('stop a merge that cannot tell whether the new shard\'s policy states them', async () => {
      const policy = writePolicy(SECRET);
      await grade({out: 'first', policy, isOldKit: true});
      merge('first', 'results');
      await grade({out: 'second', policy, lab: '2'});
      fs.rmSync(policy);
      const {code, err} = merge('second', 'results');
      expect(code).to.equal(2);
      expect(err).to.include('name it with --policy');
      expect(lastRun().labs).to.deep.equal([1]);
    });

    it('stay off in the course that takes it over, and come next year', async () => {
      await grade({isOldKit: true});
      const rulesOfNew = async (name: string, from: string, more = {}) => {
        await printedBy(() => makeCourse(trial.at(name), {from: trial.at(from), ...more}));
        return describeRules(openCourse({course: trial.at(name)}).policy);
      };
      expect(await rulesOfNew('taken', 'results')).to.equal(NEITHER);
      expect(await rulesOfNew('named', 'results', {policy: writePolicy({})})).to.equal(NEITHER);
      expect(await rulesOfNew('next', 'taken')).to.equal(BOTH);
    });
  });

  describe('in a course whose course.json omits them', () => {
    function recordAsOldKit(): void {
      const course = trial.open();
      new CourseJournal({...course, policy: asOldKit(course.policy)}).record();
    }

    it('count if an old kit has only recorded the class', async () => {
      recordAsOldKit();
      await trial.grade(1, 'class');
      expect(rulesIn('course/results')).to.equal(BOTH);
    });

    it('stay off if its students have a copy without them, before any grading', () => {
      trial.write('course/student-kit/package.json', '{"flotilla": {"role": "student"}}');
      const {policy, file} = trial.open();
      expect([policy, policyAsked(file)].map(describeRules)).to.deep.equal([NEITHER, NEITHER]);
    });

    it('stay off if its only grading is undone', async () => {
      await trial.grade(1, 'class');
      recordAsOldKit();
      undoAct(trial.at('course/results/journal.jsonl'), 1);
      expect(describeRules(trial.open().policy)).to.equal(NEITHER);
    });

    it('stay off once it has graded without them, also in its release and autograder', async () => {
      await trial.grade(1, 'class');
      recordAsOldKit();
      await printedBy(() => reportCourse(trial.open()));
      await trial.grade(2, 'class');
      expect(rulesIn('course/results')).to.equal(NEITHER);

      const zip = trial.at('autograder.zip');
      flotilla(['gradescope', '--lab', '1', '--policy', trial.open().file, '--out', zip]);
      const settings = Buffer.from(unzipSync(fs.readFileSync(zip))['autograder.json']!);
      expect(describeRules(JSON.parse(String(settings)).policy)).to.equal(NEITHER);

      flotilla(['course', 'release', '1-3', '--no-proof', '--course', trial.folder]);
      const {course} = JSON.parse(trial.read('student-kit/package.json')).flotilla;
      expect(course[3]).to.not.have.any.keys('cap', 'hasStepPoints');
    });
  });
});
