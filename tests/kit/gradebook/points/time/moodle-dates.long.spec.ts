/** The dates of Moodle's grading worksheet count in a course, and its doubts stay listed. */
import {expect} from 'chai';
import * as fc from 'fast-check';
import {
  adjustPoints, extendDueDate,
} from '../../../../../harness/gradebook/commands/course/course-adjust';
import {compactCourse} from '../../../../../harness/gradebook/commands/course/course-compact';
import {confirmItems} from '../../../../../harness/gradebook/commands/course/course-confirm';
import {
  gradeCourse, mergeIntoCourse,
} from '../../../../../harness/gradebook/commands/course/course-grade';
import {reportCourse} from '../../../../../harness/gradebook/commands/course/course-report';
import {
  forgetInCourse, undoInCourse,
} from '../../../../../harness/gradebook/commands/course/course-undo';
import {
  CourseJournal, currentGrades,
} from '../../../../../harness/gradebook/course-folder/course-journal';
import {hasNewWorksheet} from '../../../../../harness/gradebook/journal/worksheets';
import {studentsOf} from '../../../../../harness/grade/model/grade';
import type {Grade} from '../../../../../harness/grade/model/grade';
import {makeWorksheetAct} from '../../../../../harness/gradebook/reports/formats/moodle-record';
import {readStatus} from '../../../../../harness/gradebook/reports/formats/moodle-status';
import {fullStatusLines} from '../../trials/status-text';
import {
  emailOf, gradeWithFake, idOf, NAMES, printedBy, TrialCourse,
} from '../../trials/trial-course';

interface SheetRow {
  readonly status?: string;
  /** The lab is due at noon of day 0. */
  readonly day?: number;
  readonly dueDay?: number;
  readonly group?: string;
}

const SUBMITTED = 'Submitted for grading';
const LATE = {day: 2, status: `${SUBMITTED} - 1 day 23 hours late -  - `};

const dateOn = (day: number, time: string): string => `${10 + day} November 2020, ${time}`;
const extendedTo = (day: number): SheetRow => ({
  day: 2,
  status: `${SUBMITTED} - Extension granted until: Friday, ${dateOn(day, '12:00 PM')} -  - `,
});

function worksheetText(rows: readonly SheetRow[], {isAnonymous = false} = {}): string {
  const lines = rows.map(({status = SUBMITTED, day = 0, dueDay, group = ''}, n) => [
    `Participant ${501 + n}`, ...isAnonymous ? ['', ''] : [NAMES[n], emailOf(n)], status, group,
    dueDay === undefined ? '' : dateOn(dueDay, '12:00 PM'), '', '10.00',
    dateOn(day, '11:00 AM'), '-',
  ].map(cell => `"${cell}"`).join());
  const titles = 'Identifier,Full name,Email address,Status,Group,Due date,Grade,Maximum Grade,' +
    'Last modified (submission),Last modified (grade)';
  return [titles, ...lines, ''].join('\n');
}

function grade(
  course: TrialCourse, rows: readonly SheetRow[], options = {isAnonymous: false},
): Promise<string> {
  for (const [n, {group}] of rows.entries()) {
    const own = `${options.isAnonymous ? 'Participant' : NAMES[n]}_${501 + n}`;
    const name = group === undefined ? own : `${group}_11`;
    course.handIn(`download/${name}_assignsubmission_file`, 10, {version: group ?? String(n)});
  }
  const moodle = course.write('worksheet.csv', worksheetText(rows, options));
  return course.grade(1, 'download', {moodle});
}

function report(course: TrialCourse, rows: readonly SheetRow[]): Promise<string> {
  const moodle = course.write('fresh.csv', worksheetText(rows));
  return printedBy(() => reportCourse(course.open(), {labs: '1', moodle}));
}

function totals(course: TrialCourse, count: number): readonly (number | undefined)[] {
  const {grades} = currentGrades(course.open());
  return NAMES.slice(0, count).map((_, n) =>
    grades.find(one => studentsOf(one).some(({id}) => id === idOf(n)))?.total);
}

describe('any term with worksheets', () => {
  const anyRow = fc.constantFrom<SheetRow>(LATE, extendedTo(1), extendedTo(3));
  const anyCommand = fc.record({
    give: fc.constantFrom(grade, report), rows: fc.array(anyRow, {minLength: 2, maxLength: 2}),
  });

  it('keeps its gradebook when an earlier grading or report is repeated', async () => {
    const anyTerm = fc.array(anyCommand, {minLength: 2, maxLength: 3});
    await fc.assert(fc.property(anyTerm, async later => {
      const commands = [{give: grade, rows: [LATE, LATE]}, ...later];
      const course = new TrialCourse();
      try {
        for (const {give, rows} of commands) await give(course, rows);
        const gradebook = course.gradebook();
        for (const {give, rows} of commands) {
          await give(course, rows);
          expect(course.gradebook()).to.deep.equal(gradebook);
        }
      } finally {
        course.remove();
      }
    }), {seed: 1, numRuns: 4, endOnFailure: true});
  });
});

describe('Moodle\'s worksheet in a course', () => {
  let course: TrialCourse;
  const status = (): string => fullStatusLines(course.open()).join(' ').replace(/\s+/g, ' ');

  beforeEach(() => {
    course = new TrialCourse();
  });
  afterEach(() => course.remove());

  it('counts already in the line of progress', async () => {
    course.handIn('late/Ben Moog_502_assignsubmission_file', 10, {version: 'late'});
    const moodle = course.write('late.csv', worksheetText([{}, extendedTo(3)]));
    const shown: number[] = [];
    const watcher = {onGraded: ({total}: Grade): number => shown.push(total)};
    const request = {labs: '1', download: course.at('late'), moodle, anyway: true};
    await printedBy(() => gradeCourse(course.open(), request,
      setup => gradeWithFake({...setup, run: {...setup.run, watcher}})));
    expect(shown).to.deep.equal([10]);
  });

  it('gives an extension to an anonymous submission', async () => {
    await grade(course, [LATE, extendedTo(3)], {isAnonymous: true});
    const graded = currentGrades(course.open()).grades.filter(({labs}) => labs.length > 0);
    expect(graded.map(({total}) => total)).to.deep.equal([8, 10]);
  });

  it('counts a due date only if it is later than the commonest one', async () => {
    await grade(course, [{...LATE, dueDay: 1}, {...LATE, dueDay: 1}, {day: 2, dueDay: 3}]);
    expect(totals(course, 3)).to.deep.equal([8, 8, 10]);
    expect(status()).to.match(/lab 1 is due 11 Nov.* for most students/);
  });

  it('lists a tie of due dates', async () => {
    await grade(course, [{dueDay: 0}, {day: 2, dueDay: 3}]);
    expect(totals(course, 2)).to.deep.equal([10, 8]);
    expect(status()).to.include('several due dates are equally common');
  });

  it('applies the latest of its own date and that of course extend', async () => {
    await grade(course, [extendedTo(1), extendedTo(3)]);
    await printedBy(() => {
      extendDueDate(course.open(), {student: idOf(0), lab: '1', time: '2020-11-13 12:00'});
      extendDueDate(course.open(), {student: idOf(1), lab: '1', time: '2020-11-11 12:00'});
    });
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  it('is replaced by a newer one, until that is undone', async () => {
    await grade(course, [{}, extendedTo(3)]);
    expect(await grade(course, [{}, LATE])).to.include('lab 1: 10 -> 8');
    await printedBy(() => undoInCourse(course.open()));
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  it('says that a later one still counts, and is taken again once that is undone', async () => {
    await grade(course, [{}, LATE]);
    await report(course, [{}, extendedTo(3)]);
    expect(await grade(course, [{}, LATE])).to.include('a later worksheet has replaced them');
    expect(await report(course, [{}, LATE])).to.include('a later worksheet has replaced them');
    await printedBy(() => undoInCourse(course.open()));
    expect(totals(course, 2)).to.deep.equal([10, 8]);
    await report(course, [{}, extendedTo(3)]);
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  for (const later of [grade, report]) {
    for (const again of [grade, report]) {
      it(`is an item if a ${again.name} repeats it after a later ${later.name}`, async () => {
        await grade(course, [{}, extendedTo(3)]);
        await course.confirmMissing();
        await later(course, [{}, LATE]);
        expect(await again(course, [{}, extendedTo(3)])).to.include('1 item can still change');
        await printedBy(() => compactCourse(course.open()));
        expect(status()).to.include('These dates were ignored');
        expect(await report(course, [{}, LATE])).to.include('Upload');
      });
    }
  }

  it('is a new item if another one is ignored after a confirmation', async () => {
    await grade(course, [{}, extendedTo(3)]);
    await report(course, [{}, extendedTo(1)]);
    await report(course, [{}, LATE]);
    await report(course, [{}, extendedTo(3)]);
    await printedBy(() => confirmItems(course.open(), status().match(/(?<=confirm )\w{6}\b/g)!));
    expect(await report(course, [{}, extendedTo(3)])).to.include('Upload');
    expect(await report(course, [{}, extendedTo(1)])).to.include('1 item can still change');
  });

  it('is no item once staff have confirmed that it was ignored, or undone the other', async () => {
    await grade(course, [{}, extendedTo(3)]);
    await course.confirmMissing();
    await report(course, [{}, LATE]);
    await report(course, [{}, extendedTo(3)]);
    const [, code = ''] = /course confirm (\w{6})/.exec(status()) ?? [];
    expect(await printedBy(() => confirmItems(course.open(), [code]))).to.include('Upload');
    expect(await printedBy(() => undoInCourse(course.open()))).to.include('1 item can still');
    expect(await printedBy(() => undoInCourse(course.open()))).to.include('Upload');
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  describe('after a later assignment has graded the lab again', () => {
    const gradeBoth = (rows: readonly SheetRow[]): Promise<string> => course.grade(1, 'download',
      {labs: '1-2', moodle: course.write('both.csv', worksheetText(rows))});

    beforeEach(async () => {
      await grade(course, [{}, LATE]);
      await gradeBoth([{}, extendedTo(2)]);
    });

    it('is not ignored while it counts for its own assignment', async () => {
      expect(await report(course, [{}, LATE])).not.to.include('were ignored');
      await report(course, [{}, extendedTo(3)]);
      expect(await gradeBoth([{}, extendedTo(2)])).not.to.include('were ignored');
      expect(status()).not.to.include('were ignored');
    });

    it('is an item only of its own assignment', async () => {
      await gradeBoth([{}, extendedTo(3)]);
      await gradeBoth([{}, extendedTo(2)]);
      expect(status().match(/A worksheet for [^.]*? repeats/g))
        .to.deep.equal(['A worksheet for labs 1, 2 repeats']);
    });
  });

  it('gives extensions without a download, but no times', async () => {
    await grade(course, [LATE, LATE]);
    const text = Buffer.from(worksheetText([{}, extendedTo(3)]));
    const makeAct = (): ReturnType<typeof makeWorksheetAct> =>
      makeWorksheetAct({text}, [1], currentGrades(course.open()), course.open().policy);
    new CourseJournal(course.open()).record(makeAct());
    expect(totals(course, 2)).to.deep.equal([8, 10]);
    expect(hasNewWorksheet(makeAct(), currentGrades(course.open()).acts)).to.equal(false);
  });

  it('keeps the dates of students whom a newer one leaves out', async () => {
    await grade(course, [{}, extendedTo(3)]);
    await course.grade(1, 'download', {moodle: course.write('part.csv', worksheetText([{}]))});
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  it('keeps an extension if the download of the due date is graded last', async () => {
    await grade(course, [{}, extendedTo(3)]);
    course.handIn('older/Ada Lovelace_501_assignsubmission_file', 10, {version: '0'});
    const text = worksheetText([{}, {status: 'No submission', day: 1}])
      .replace(dateOn(1, '11:00 AM'), '-');
    await course.grade(1, 'older', {moodle: course.write('older.csv', text)});
    expect(totals(course, 2)).to.deep.equal([10, 10]);
  });

  it('still lists a draft if a download from before the draft is graded last', async () => {
    await grade(course, [{}, {status: 'Draft (not submitted) -  - '}]);
    course.handIn('older/Ada Lovelace_501_assignsubmission_file', 10, {version: '0'});
    const text = worksheetText([{}, {status: 'No submission', day: 1}])
      .replace(dateOn(1, '11:00 AM'), '-');
    await course.grade(1, 'older', {moodle: course.write('older.csv', text)});
    expect(status()).to.include('never submitted. - Ben Moog (s101)');
  });

  for (const [what, time] of [['no', '-'], ['an earlier', dateOn(0, '11:00 AM')]] as const) {
    it(`keeps an extension against a shorter one in a row with ${what} submission`, async () => {
      await grade(course, [{}, extendedTo(3)]);
      course.handIn('older/Ada Lovelace_501_assignsubmission_file', 10, {version: '0'});
      const text = worksheetText([{}, extendedTo(1)]).replace(dateOn(2, '11:00 AM'), time);
      await course.grade(1, 'older', {moodle: course.write('older.csv', text)});
      expect(totals(course, 2)).to.deep.equal([10, 10]);
    });
  }

  it('takes an earlier date from a row whose times have moved by a time zone', async () => {
    await grade(course, [{}, {...extendedTo(3), day: 4}]);
    expect(totals(course, 2)).to.deep.equal([10, 9]);
    const text = Buffer.from(worksheetText([{}, {...extendedTo(2), day: 3}]));
    const act = makeWorksheetAct({text}, [1], currentGrades(course.open()), course.open().policy);
    new CourseJournal(course.open()).record(act);
    expect(totals(course, 2)).to.deep.equal([10, 8]);
  });

  it('stands when a later assignment grades its lab again', async () => {
    await grade(course, [extendedTo(3), LATE]);
    const moodle = course.write('next.csv', worksheetText([LATE, extendedTo(3)]));
    await course.grade(2, 'download', {labs: '1-2', moodle});
    const lateLabs = currentGrades(course.open()).grades.slice(0, 2)
      .map(({late}) => late.map(({lab}) => lab));
    expect(lateLabs).to.deep.equal([[2], [1]]);
  });

  it('is named before a roster if the download has a warning', async () => {
    await grade(course, [{group: 'otters'}, {group: 'otters'}]);
    const roster = course.write('roster.csv', 'file,id,submitted at 99\nbeavers,s104,\n');
    await course.grade(1, 'download', {roster, moodle: course.at('worksheet.csv')});
    expect(status()).to.include('its worksheet (--moodle) or its roster');
  });

  it('keeps its dates through a merge and a compaction', async () => {
    await grade(course, [{}, extendedTo(3)]);
    const other = new TrialCourse();
    try {
      await printedBy(() => {
        mergeIntoCourse(other.open(), [course.folder]);
        compactCourse(other.open());
      });
      expect(totals(other, 2)).to.deep.equal([10, 10]);
    } finally {
      other.remove();
    }
  });

  it('keeps nothing of a forgotten student, whose partner keeps the date', async () => {
    const rows = [{...LATE, group: 'otters'}, {...extendedTo(3), group: 'otters'}];
    await grade(course, rows);
    await printedBy(() => forgetInCourse(course.open(), idOf(1)));
    await grade(course, rows);
    expect(totals(course, 1)).to.deep.equal([10]);
    expect(JSON.stringify(currentGrades(course.open()).acts)).not.to.match(/ben@|Moog/);
  });

  it('lists an adjustment that may have been a refund', async () => {
    await grade(course, [{}, LATE]);
    const refund = {student: idOf(1), part: '1', points: '+2', reason: 'had an extension'};
    await printedBy(() => adjustPoints(course.open(), refund));
    expect(status()).not.to.include('refund');
    await grade(course, [{}, extendedTo(3)]);
    expect(status()).to.match(/may have been a refund\. - Ben Moog \(s101\): \+2/);
  });

  it('suspects no refund if the student did not need her extension', async () => {
    await grade(course, [{}, {...extendedTo(3), day: 0}]);
    const bonus = {student: idOf(1), part: '1', points: '+0.5', reason: 'for everybody'};
    await printedBy(() => adjustPoints(course.open(), bonus));
    expect(status()).not.to.include('refund');
  });

  it('is no item if it is ignored, but has the dates that count', async () => {
    await grade(course, [{}, extendedTo(3)]);
    await report(course, [{status: `${SUBMITTED} - 1 hour late`}, extendedTo(3)]);
    expect(await report(course, [{}, extendedTo(3)])).to.include('a later worksheet has replaced');
    expect(status()).not.to.include('[download]');
  });

  it('lists both kinds of disagreement on lateness, and names the time zone', async () => {
    await grade(course, [{day: 1}, {status: `${SUBMITTED} - 7 hours late`}]);
    expect(status()).to.match(/but on time in Moodle\. - Ada Lovelace.*zone in your Moodle/);
    expect(status()).to.include('but late in Moodle. - Ben Moog (s101): handed in 10 Nov');
  });

  it('lists a late student whose status is in another language', async () => {
    await grade(course, [{status: 'Zur Bewertung abgegeben'}, {day: 2, status: 'Verlängert'}]);
    expect(status()).to.include('cannot be read. - Ben Moog');
  });

  it('is named before a roster if a download comes without it', async () => {
    course.handIn('download/Ada Lovelace_501_assignsubmission_file', 10, {day: 3});
    const lines = (await course.grade(1, 'download')).split('\n');
    const remedies = lines.filter(line => line.includes('roster'));
    expect(remedies).to.have.length.above(0);
    for (const remedy of remedies) expect(remedy).to.match(/--moodle.*roster/);
  });
});

describe('a status in Moodle\'s worksheet', () => {
  it('is not late for an overdue assignment without a submission', () => {
    expect(readStatus('No submission - Assignment is overdue by: 2 days 1 hour -  - '))
      .to.deep.equal({state: 'No submission', extension: '', isDraft: false, isUnread: false});
  });

  it('is unread if a site has reworded the extension', () => {
    expect(readStatus(`${SUBMITTED} - More time until 3 May 2027, 9:00`).isUnread).to.equal(true);
  });
});
