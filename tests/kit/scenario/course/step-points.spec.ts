/** A copy has step points and a cap, unless its policy or its earlier releases lack them. */
import {expect} from 'chai';
import fs from 'node:fs';
import path from 'node:path';
import {policyForCopy} from '../../../../harness/gradebook/commands/grade-options';
import {carriedChoice} from '../../../../harness/handout/carried-choice';
import {choose, scoringOf} from '../../../../harness/handout/choice';
import type {Choice} from '../../../../harness/handout/choice';
import {handoutPage} from '../../../../harness/handout/pages/pages';
import {changesOfLab} from '../../../../harness/handout/release-changes';
import {studentPackage} from '../../../../harness/handout/student-package';
import {DEFAULT_POLICY} from '../../../../harness/grade/model/policy';
import {courseFrom} from '../../../../harness/gradebook/points/course-labs';
import {unitsOf} from '../../../../harness/feedback/progress/units';
import {hasStepPoints} from '../../../../harness/scenario/course/course';
import type {CopySettings, Course} from '../../../../harness/scenario/course/course';
import {roundPoints, scorePart} from '../../../../harness/scenario/points';
import {scoreSteps} from '../../../../harness/scenario/course/step-points';
import {removeFolder} from '../../../../harness/system/remove-folder.js';
import {makeScratchFolder} from '../../runner/submission/scratch-folder';

const OLD_COPY = {flotilla: {role: 'student'}};

describe('the step points of a copy', () => {
  const plain = choose('1,3,4');
  const alone = {...plain, isSelfStudy: true};
  const courseWith = (stepPoints: readonly number[]): Course =>
    courseFrom({...DEFAULT_POLICY, stepPoints}, plain.labs);

  function listStepLabs(choice: Choice): readonly number[] {
    const {course = {}} = studentPackage(choice, [])['flotilla'] as CopySettings;
    return choice.labs.map(({number}) => number).filter(lab => hasStepPoints(lab, course));
  }

  function update(packageJson: object, {has = [1], adds = '3,4'} = {}): Choice {
    const files = new Map([['package.json', Buffer.from(JSON.stringify(packageJson))]]);
    return carriedChoice({
      labs: adds, unlock: [], comments: undefined, assistant: undefined, hunts: false,
      courseFor: undefined,
    }, {files, labs: has});
  }

  it('are those of the policy, and its handout explains them', () => {
    const choice = {...plain, course: courseWith([4, 5])};
    expect(listStepLabs(choice)).to.deep.equal([4]);
    expect(handoutPage(choice)).to.include('In lab 4, unfinished work can earn');
  });

  it('are on without a policy, as is the cap, and the handout explains both', () => {
    expect(listStepLabs(plain)).to.deep.equal([3, 4]);
    expect(handoutPage(plain)).to.include('In labs 3 and 4, unfinished').and.include('70 %');
  });

  it('have an example in the handout, whose numbers follow the rule', () => {
    const page = handoutPage(plain);
    const rows = [...page.matchAll(/^\| (\d) \| ([\d.]+) \| ([\d.]+) \| \d+ % \| (\d) \|$/gm)]
      .map(([, ...cells]) => cells.map(Number) as [number, number, number, number]);
    const tests = rows.flatMap(([step, passed, all]) => {
      const ofPassed = {step, points: passed / 2, verdict: 'passed'};
      const ofFailed = {step, points: (all - passed) / 2};
      return [ofPassed, ofPassed, ofFailed, ofFailed];
    });
    expect(scoreSteps(tests).map(({earned}) => roundPoints(earned)))
      .to.have.length(4).and.deep.equal(rows.map(row => row[3]));
    const {earned, stepGains} = scorePart(tests, {});
    expect(page.replaceAll('\n', ' ')).to.include(`your score is ${roundPoints(earned)} of 8, ` +
      `and it includes ${roundPoints(stepGains[0]!.points)} step points`);
  });

  it('come with later labs, and make no course of the copy', () => {
    const updated = update(studentPackage(choose('1'), []));
    expect(listStepLabs(updated)).to.deep.equal([3, 4]);
    expect(updated.course).to.equal(undefined);
  });

  it('follow the last policy in labs that are released without one', () => {
    const rules = {safety: {labAtMost: 0.5}, stepPoints: [4]};
    const first = choose('1');
    const course = courseFrom({...DEFAULT_POLICY, ...rules}, first.labs);
    const updated = update(studentPackage({...first, course, rules}, []));
    expect(listStepLabs(updated)).to.deep.equal([4]);
    expect(scoringOf(updated)[4]).to.include({cap: 0.5});
  });

  it('stay off, as does the cap, in all later releases of a copy that had neither', () => {
    const second = studentPackage(update(OLD_COPY, {adds: '2'}), []);
    const third = update(second, {has: [1, 2]});
    expect(listStepLabs(third)).to.deep.equal([]);
    expect(handoutPage(third)).to.not.include('70 %');
  });

  it('stay off in such a copy if its policy omits them', () => {
    const folder = makeScratchFolder('flotilla-copy-rules-');
    const policyFile = path.join(folder, 'policy.json');
    try {
      fs.writeFileSync(policyFile, '{}');
      expect(policyForCopy(policyFile, folder)).to.include.keys('safety', 'stepPoints');
      fs.writeFileSync(path.join(folder, 'package.json'), JSON.stringify(OLD_COPY));
      expect(policyForCopy(policyFile, folder)).to.not.have.any.keys('safety', 'stepPoints');
    } finally {
      removeFolder(folder);
    }
  });

  it('are on for a learner, whose copy is still no course after an update', () => {
    expect(handoutPage(alone)).to.include('In labs 3 and 4, unfinished work can earn');
    const updated = update(studentPackage(alone, []), {has: [1, 3, 4]});
    expect(updated.isSelfStudy).to.equal(true);
    expect(listStepLabs(updated)).to.deep.equal([3, 4]);
  });

  it('leave an elective an elective', () => {
    const choice = choose('1,9');
    const units = unitsOf(choice.labs, () => '', scoringOf(choice));
    expect(units.at(-1)).to.include({kind: 'elective', cap: 0.7});
  });

  it('are in the notes of the release that adds or removes them', () => {
    const notes = (before: Course, now: Course): readonly string[] =>
      changesOfLab(plain.labs[1]!, {before, now, changed: []});
    expect(notes(courseWith([]), courseWith([3])))
      .to.deep.equal(['Lab 3 now has step points, which HANDOUT.md explains.']);
    expect(notes(courseWith([3]), courseWith([])))
      .to.deep.equal(['Lab 3 has no step points any more.']);
  });
});
