/** An update of a copy keeps the choices that its package.json has stored. */
import {expect} from 'chai';
import fs from 'node:fs';
import {carriedChoice} from '../../../harness/handout/carried-choice';
import type {AskedChoice} from '../../../harness/handout/carried-choice';
import type {LastRelease} from '../../../harness/handout/releases';
import {studentPackage} from '../../../harness/handout/student-package';
import {fixture} from './fixtures';

const NO_OPTIONS: AskedChoice = {
  labs: undefined, unlock: [], comments: undefined, assistant: undefined, hunts: false,
  courseFor: undefined,
};

/** Returns the package.json that replaces this one. */
function updatePackage(text: string): unknown {
  const last: Partial<LastRelease> =
    {labs: [1, 2, 3, 4, 5, 6, 7], files: new Map([['package.json', Buffer.from(text)]])};
  return studentPackage(carriedChoice(NO_OPTIONS, last as LastRelease), []);
}

describe('an update of a learner\'s copy', () => {
  const stored = fs.readFileSync(fixture('learner-1', 'settings.json'), 'utf8');

  it('keeps the short way', () => {
    expect(updatePackage(stored)).to.have.nested.property('flotilla.handout.way', 'short');
  });

  it('keeps the full order of a copy from an earlier kit', () => {
    const updated = updatePackage(stored.replace(/,\s*"way": "short"/, ''));

    expect(updated).to.have.nested.property('flotilla.handout.selfStudy', true);
    expect(updated).not.to.have.nested.property('flotilla.handout.way');
  });
});

describe('the next release of a class\'s copy', () => {
  const stored = fs.readFileSync(fixture('class-copy-1', 'settings.json'), 'utf8');

  it('keeps the stored cap, and gives the stored step points to a new lab', () => {
    const updated = updatePackage(stored.replace('"labAtMost": 0.7', '"labAtMost": 0.6'));

    for (const lab of [3, 4]) {
      expect(updated).to.have.nested.property(`flotilla.course.${lab}`)
        .that.includes({cap: 0.6, hasStepPoints: true, isWithoutPolicy: true});
    }
  });
});
