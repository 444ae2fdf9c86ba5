/**
 * The pages of a copy for someone who learns alone, and of one for a course.
 */
import {expect} from 'chai';
import {assistantPage} from '../../../../harness/handout/pages/assistant-page';
import {choose} from '../../../../harness/handout/choice';
import {handoutPage, labPage, studentReadme} from '../../../../harness/handout/pages/pages';
import {listKitFiles, readKitFile} from '../../../../harness/parts/kit-files';

describe('a copy for self-study', () => {
  const inCourse = {...choose('0-13'), withHunts: choose('3-5').labs};
  const alone = {...inCourse, isSelfStudy: true};

  it('speaks of no course', () => {
    const pages = [studentReadme(alone), handoutPage(alone), assistantPage(alone)];
    expect(pages.join().match(/.*(course|hand-in|grader|git pull).*/gi)).to.equal(null);
    for (const file of listKitFiles('labs').filter(name => name.endsWith('.md'))) {
      const page = labPage(readKitFile(file), alone);
      expect(page.match(/.*your\scourse.*/gi), file).to.equal(null);
    }
  });

  it('links the paper, and lists lab 0 as optional after the core labs', () => {
    expect(studentReadme(alone)).to.match(/raft\.pdf[^]*Lab 7[^]*Lab 0.*, optional/);
  });

  it('loses only the handout\'s section on hunts if it has none', () => {
    const section = /^## Can you make it fail\?[^]*?(?=^## )/m;
    expect(handoutPage({...alone, withHunts: []}))
      .to.equal(handoutPage(alone).replace(section, ''));
  });

  it('takes nothing from the pages of a course', () => {
    expect(studentReadme(inCourse)).to.include('hand-in').and.include('git pull');
    expect(handoutPage(inCourse)).to.include('## How you are graded').and.not.include('<!--');
  });
});
