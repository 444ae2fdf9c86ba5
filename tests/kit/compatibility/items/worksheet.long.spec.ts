/** The kit does not keep Moodle's export, so only .answers.json has its worksheet's warnings. */
import {expect} from 'chai';
import {confirmItems} from '../../../../harness/gradebook/commands/course/course-confirm';
import {findAllItems} from '../../../../harness/gradebook/commands/course/course-reports';
import {statusLines} from '../../../../harness/gradebook/commands/course/course-status';
import {openCourse} from '../../../../harness/gradebook/course-folder/course';
import {currentGrades} from '../../../../harness/gradebook/course-folder/course-journal';
import {listDoubts} from '../../../../harness/gradebook/reports/items/withholding';
import {printedBy} from '../../gradebook/trials/trial-course';
import {unpacked} from '../fixtures';

for (const name of ['d478c426', 'worksheet-items-1']) {
  describe(`the worksheet's warnings that ${name} has stored`, () => {
    const stored = unpacked(name, 'worksheet');
    const open = () => openCourse({course: stored.folder});
    const findOwn = () => findAllItems(open(), currentGrades(open()))
      .filter(({file}) => file === 'moodle-worksheet.csv');

    it('are items with their codes, and two of them withhold the worksheet', () => {
      expect(findOwn().map(({kind, code}) => `${kind} ${code}`))
        .to.deep.equal(['cell-refused 289ea3', 'cell-refused d98abb', 'other-scale 93e905']);
      expect(listDoubts(findOwn(), {labs: [1]}).map(({code}) => code))
        .to.deep.equal(['289ea3', '93e905']);
      expect(statusLines(open(), '289ea3').join('\n')).to.include('Kim Lee (s1)');
    });

    it('can be confirmed', async () => {
      await printedBy(() => confirmItems(open(), ['289ea3', '6566f7']));
      expect(currentGrades(open()).acts.at(-1)).to.nested.include({
        'items[0].kind': 'locked in Moodle', 'items[0].facts': 'c60f58667c331f4b',
        'items[1].kind': 'points for a reopened attempt', 'items[1].facts': 'f81db69cc8df81de',
      });
    });
  });
}
