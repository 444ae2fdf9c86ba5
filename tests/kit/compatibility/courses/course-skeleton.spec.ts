/** A course's stored skeleton/ keeps its released texts, and the base of its edits. */
import {expect} from 'chai';
import {choose} from '../../../../harness/handout/choice';
import {courseSkeleton} from '../../../../harness/handout/course-skeleton';
import {OwnSkeleton} from '../../../../harness/handout/own-skeleton';
import {unpacked} from '../fixtures';

const FIRST = 'return this.termAt(this.lastIndex) ?? 0;';
const SECOND = 'return this.termAt(this.lastIndex) ?? this.lastIncludedTerm;';
const UNRELEASED = '// Ask your tutor.';

/** Its kit differs from the stored base in one line, whatever today's skeleton is. */
class SkeletonOnNewerKit extends OwnSkeleton {
  override readOfKit(file: string): Buffer | undefined {
    const base = this.readBase(file);
    return base && Buffer.from(String(base).replace('an empty log that', 'a blank log that'));
  }
}

describe('the stored skeleton of a course', () => {
  const course = unpacked('course-skeleton-1', 'course');

  it('has both released texts of a file in order, without the later edit', () => {
    const {text, courseTexts, isAdded} = courseSkeleton(course.folder).get('log.ts')!;

    expect(courseTexts).to.have.length(2);
    expect(courseTexts[0]).to.include(FIRST);
    expect(text).to.equal(courseTexts[1]).and.include(SECOND).and.not.include(UNRELEASED);
    expect(isAdded).to.equal(false);
  });

  it('gives lab 1 the added file that only the first release stored', () => {
    const {text, labs, isAdded} = courseSkeleton(course.folder).get('checks.ts')!;

    expect(text).to.include('export function needWhole');
    expect([isAdded, labs.map(({number}) => number)]).to.deep.equal([true, [1]]);
  });

  it('merges a newer kit into the edited file, and has only that left to release', () => {
    const skeleton = new SkeletonOnNewerKit(course.folder);
    const {texts, merged, unused} = skeleton.chooseFor(choose('1'));

    expect([merged, unused]).to.deep.equal([['skeleton/log.ts'], []]);
    expect(texts.get('log.ts')).to.include('a blank log').and.include(SECOND)
      .and.include(UNRELEASED);
    expect([...skeleton.selectUnstored(texts).keys()]).to.deep.equal(['log.ts']);
  });
});
