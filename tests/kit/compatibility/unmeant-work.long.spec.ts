/** A stored grading remembers untouched files, and code that did not load. */
import {expect} from 'chai';
import path from 'node:path';
import {adjustPoints} from '../../../harness/instructor/commands/course-adjust';
import {findAllItems} from '../../../harness/instructor/commands/course-reports';
import {withdrawHandIn} from '../../../harness/instructor/commands/course-withdraw';
import {openCourse} from '../../../harness/instructor/course-folder/course';
import {currentGrades} from '../../../harness/instructor/course-folder/course-journal';
import {printedBy} from '../course-folder/trial-course';
import {unpacked} from './fixtures';

describe('a course whose uploads were probably not meant', () => {
  const stored = unpacked('unmeant-work-1', 'course');
  const open = () => openCourse({course: path.resolve(stored.folder)});
  const listItems = () => findAllItems(open(), currentGrades(open()))
    .filter(({kind}) => ['not-judged', 'other-attempt'].includes(kind))
    .flatMap(({kind, topic = kind, about}) =>
      about.map(({submission, labs}) => `${submission} ${String(labs)}: ${topic}`))
    .sort();

  it('lists each of them, also after a later lab, until staff have looked', async () => {
    expect(listItems()).to.deep.equal([
      'ann 1: other-attempt', 'bob 1: does not load', 'cem 1: unclear which file counts',
      'dee 3: does not load',
    ]);
    await printedBy(() => {
      withdrawHandIn(open(), {student: 'ann', lab: '1'});
      adjustPoints(open(), {student: 'bob', part: '1', points: '+4', reason: 'One word.'});
    });
    expect(listItems()).to.have.length(2);
  });
});
