/** A copy has step points if its policy says so, or if it is a learner's. */
import {expect} from 'chai';
import {carriedChoice} from '../../../harness/instructor/handout/carried-choice';
import {choose} from '../../../harness/instructor/handout/choice';
import type {Choice} from '../../../harness/instructor/handout/choice';
import {handoutPage} from '../../../harness/instructor/handout/pages';
import {changesOfLab} from '../../../harness/instructor/handout/release-changes';
import {studentPackage} from '../../../harness/instructor/handout/student-package';
import {courseFrom} from '../../../harness/instructor/points/course-labs';
import {DEFAULT_POLICY} from '../../../harness/instructor/points/policy';
import {hasStepPoints} from '../../../harness/scenario/course';
import type {CopySettings, Course} from '../../../harness/scenario/course';

describe('the step points of a copy', () => {
  const plain = choose('1,3,4');
  const alone = {...plain, isSelfStudy: true};
  const courseWith = (stepPoints: readonly number[]): Course =>
    courseFrom({...DEFAULT_POLICY, stepPoints}, plain.labs);

  function listStepLabs(choice: Choice): readonly number[] {
    const {course = {}} = studentPackage(choice, [])['flotilla'] as CopySettings;
    return choice.labs.map(({number}) => number).filter(lab => hasStepPoints(lab, course));
  }

  it('are those of the policy, and its handout explains them', () => {
    const choice = {...plain, course: courseWith([4, 5])};
    expect(listStepLabs(choice)).to.deep.equal([4]);
    expect(handoutPage(choice)).to.include('In lab 4, each step with graded tests');
  });

  it('are off without a policy', () => {
    expect(listStepLabs(plain)).to.deep.equal([]);
    expect(handoutPage(plain)).to.not.include('step points');
  });

  it('are on for a learner, whose copy is still no course after an update', () => {
    expect(handoutPage(alone)).to.include('In labs 3 and 4, each step with graded tests');
    const packageText = JSON.stringify(studentPackage(alone, []));
    const files = new Map([['package.json', Buffer.from(packageText)]]);
    const updated = carriedChoice({
      labs: undefined, unlock: [], comments: undefined, assistant: undefined, hunts: false,
      courseFor: undefined,
    }, {files, labs: [1, 3, 4]});
    expect(updated.isSelfStudy).to.equal(true);
    expect(listStepLabs(updated)).to.deep.equal([3, 4]);
  });

  it('are in the notes of the release that adds or removes them', () => {
    const notes = (before: Course, now: Course): readonly string[] =>
      changesOfLab(plain.labs[1]!, {before, now, changed: []});
    expect(notes(courseWith([]), courseWith([3])))
      .to.deep.equal(['Lab 3 now has step points, so finished steps earn their share.']);
    expect(notes(courseWith([3]), courseWith([])))
      .to.deep.equal(['Lab 3 has no step points any more.']);
  });
});
