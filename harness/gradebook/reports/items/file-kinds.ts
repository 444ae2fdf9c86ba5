/**
 * The kinds of items about downloads, the platforms and the files for upload.
 *
 * Read next: kind-row.ts.
 */
import {EXPLAIN} from './kind-row';
import type {KindRow} from './kind-row';

const KEEP_MARK = 'If a mark is right, record it with: course adjust STUDENT {lab} POINTS REASON';
const REFRESH = 'Then run course report with a new export or worksheet.';

export const FILE_KINDS = {
  'download': {
    headline: 'a part of the download may be misread',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The grading warned about the download, or about a list that came with it. For ' +
      'example, it skipped a file, or could not read a date. The work or the date may be any ' +
      'student\'s, so the whole lab waits.',
    choices: [
      'Correct what the warning names, and run again: course grade {lab} DOWNLOAD',
      'If you graded the wrong download, find it with course history, and run: course undo NUMBER',
    ],
    fetchChoices: ['Correct what the warning names, and run again: course grade {lab}'],
    confirmIf: 'nothing that the warning names should count',
    example: 'The folder for lab 1 has a loose file, "s103 log.ts", which the kit skips. You ' +
      'move it to s103/log.ts, and grade the folder again. Dan gets his 8 points.',
  },
  'left-behind': {
    headline: 'old work counts, but the new download lacks it',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students were in an earlier download of the lab, and are not in the ' +
      'newest one. They may have removed their submission, or handed it in by mail. Their ' +
      'earlier work still counts.',
    choices: ['If the work should no longer count, run: course withdraw STUDENT {lab}'],
    confirmIf: 'the earlier work should count',
    example: 'Cleo has 8 points from Monday\'s download, and then deletes her submission. ' +
      'Friday\'s download lacks her. She keeps the 8 until you withdraw that work.',
  },
  'own-test': {
    headline: 'the reference fails one of your own tests',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit\'s own solution fails a test that your course has added, and the lab ' +
      'was graded with that test. Correct solutions may have lost points to it.',
    choices: ['Correct the test or delete it, and run: course regrade {lab}'],
    example: 'Your test for lab 1 expects the last index 4, but a correct log has 3. Everybody ' +
      'loses its points until you correct it and regrade.',
  },
  'similar': {
    headline: 'unusually similar code',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'A comparison found that these pairs share code. That is no proof of copying, ' +
      'because small functions, lectures and books lead to similar code too. No points change.',
    choices: [
      'Read the shared code side by side in results/report/similarity.html.',
      'If a submission should not count, run: course withdraw STUDENT {lab}',
    ],
    confirmIf: 'the pair is harmless',
    example: 'Ada and Ben share 60 lines of log.ts. The page shows that both took them from your ' +
      'slides, so you dismiss the pair.',
  },
  'lateness-differs': {
    headline: 'the platform may disagree about who is late',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit charges lateness by the course\'s dates, and Moodle or Canvas may ' +
      'have other dates for these students. The usual cause is an extension that only one side ' +
      'knows. A wrong due date or time zone would affect others too, so the whole lab waits.',
    choices: [
      'If a student has an extension, run: course extend STUDENT {lab} DATE',
      'If the lab\'s due date is wrong, correct it in course.json, and run: course report',
    ],
    confirmIf: 'the kit is right about who is late',
    example: 'You gave Ben three more days in Canvas, and he used them. A download has no ' +
      'extensions, so he gets 5 of 8. After course extend he has 8.',
  },
  'due-date-differs': {
    headline: 'the due date in Moodle is not the course\'s',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit charges lateness from the due date in course.json. Moodle shows most ' +
      'students another date, or no date is the most common one there. So students may lose ' +
      'points although they kept to the date that they saw. If course.json has no date, a ' +
      'fetch takes Moodle\'s, but asks first if nobody kept it or an earlier kit graded the lab.',
    choices: [
      'If Moodle is right, correct "due" in course.json, and run: course report',
      'If only some students have the later date, run for each: course extend STUDENT {lab} DATE',
    ],
    confirmIf: 'the course\'s date should count, or Moodle\'s where the course has none',
    example: 'You moved lab 1 from 16 to 19 October in Moodle, but not in course.json. Ada ' +
      'hands in on the 18th, and loses 20 % until you move it there too.',
  },
  'draft': {
    headline: 'graded, but only a draft in Moodle',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students saved their files in Moodle, but never pressed "Submit ' +
      'assignment". The kit has graded the files, and the points count.',
    choices: ['If a draft should not count, run: course withdraw STUDENT {lab}'],
    confirmIf: 'the drafts should count',
    example: 'Ben saves a solution that earns 8 points, and forgets to submit it. He keeps the ' +
      '8 unless you withdraw it.',
  },
  'no-column': {
    headline: 'the file for upload lacks a usable column',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit only fills in the columns of your platform\'s export, and never adds ' +
      'one. These points have no column that the platform would take, or a column has no points ' +
      'to get. A column that is only left out does not hold up the others.',
    choices: [
      'In Canvas, give the assignment a title such as "Lab 1". Then save a new export, and run: ' +
        'course report',
      'Or name the column under "gradebook" in course.json, and run: course report',
      'In Moodle, import a column such as a midterm from moodle.csv.',
    ],
    confirmIf: 'you enter these points on the platform yourself',
    example: 'Canvas has "Lab 1" and "Lab 1 quiz", so the kit fills in neither. You add ' +
      '"gradebook": {"columns": {"1": "Lab 1 (901)"}} to course.json.',
  },
  'no-row': {
    headline: 'their row is missing or in doubt',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit finds a student\'s row by their id or e-mail, and otherwise by their ' +
      'name. For these students it found no row, several rows, or one with another id. Their ' +
      'points would not arrive, or might go to a namesake.',
    choices: [
      `If the student is new or suspended, check that the platform lists them. ${REFRESH}`,
      'Put the id or e-mail that the platform has into students.csv, and run: course report',
    ],
    confirmIf: 'the rows are right, or you enter these points yourself',
    example: 'Tia enrols in week 3, but your export from Canvas is from week 1. Her 4 points ' +
      'have no row until you export again.',
  },
  'other-scale': {
    headline: 'the assignment has another maximum',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit does not fit points to the platform\'s maximum, so the assignment ' +
      'needs the same maximum as here. An assignment in Moodle that uses a scale takes no points ' +
      'at all.',
    choices: [`On the platform, set the assignment to the kit's maximum. ${REFRESH}`],
    confirmIf: 'the two maximums should differ',
    example: 'Lab 1 is worth 8 points, and its assignment still has Moodle\'s default of 100. ' +
      'Ada\'s full marks would show as 8 of 100.',
  },
  'above-maximum': {
    headline: 'more points than the maximum',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students have more points than the lab or the column is worth. That may ' +
      'be a bonus, or a mark that was entered twice. Moodle takes no such grade, and refuses ' +
      'all of moodle.csv for it.',
    choices: [
      'If the points are too high, correct the marks in: course open {lab}',
      'Or take points off with: course adjust STUDENT {lab} -2 REASON',
      'To upload a bonus to Moodle, raise the maximum there.',
    ],
    confirmIf: 'the points are right, and your platform takes them',
    example: 'Kim has 8 of 8 in lab 1, and you add a bonus of 1. Moodle would refuse her 9.',
  },
  'cell-refused': {
    headline: 'these points cannot be uploaded yet',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The file leaves out these students\' points. Canvas skips a student to whom ' +
      'the assignment is not assigned, and Moodle skips a locked or overridden grade. In a ' +
      'reopened attempt, a grade would use up the student\'s new attempt.',
    choices: [
      `In Canvas, assign the work to them. ${REFRESH}`,
      `In Moodle's gradebook, unlock their grades, or untick "Overridden". ${REFRESH}`,
    ],
    confirmIf: 'you have checked these grades on the platform',
    example: 'A tutor typed Ada\'s grade into Moodle\'s gradebook, which overrides it. The ' +
      'worksheet cannot give her 8 points until you untick "Overridden".',
  },
  'foreign-mark': {
    headline: 'would replace somebody else\'s marks',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The platform\'s export has marks that the kit never gave. A tutor may have ' +
      'entered them there, or they may come from Canvas\'s own late policy. The upload would ' +
      'overwrite them.',
    choices: [
      'To keep a mark, record the difference with: course adjust STUDENT {lab} POINTS REASON',
    ],
    confirmIf: 'the kit\'s points should replace these marks',
    example: 'Ada has 7 points here, and a tutor has given her 8 in Canvas. You run course ' +
      'adjust ada 1 +1 "oral check", and the two agree.',
  },
  'marks-stay': {
    headline: 'differing marks stay on the platform',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'After the upload, these cells would still differ from totals.csv. The kit ' +
      'never clears somebody else\'s mark or excuse, or the marks of a student who has left.',
    choices: [
      'If a mark is wrong, clear it on the platform. Then run course report with a new export or ' +
        'worksheet, or course upload if you use that. A worksheet cannot clear a grade.',
      KEEP_MARK,
      'If an excuse is right, run: course excuse STUDENT {lab}',
    ],
    fetchChoices:
      ['If a mark is wrong, clear it in Moodle, and run: course upload {lab}', KEEP_MARK],
    confirmIf: 'the platform should keep these marks',
    example: 'You excused Eve from lab 1 in Canvas, which shows EX. The kit counts the lab ' +
      'against her until you run course excuse eve 1.',
  },
  'group-box': {
    headline: 'Canvas may give partners each other\'s points',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'These partners have different points. In a group assignment, Canvas gives all ' +
      'members the points of the last one in the file, unless you have turned that off. The kit ' +
      'cannot see that setting.',
    choices: [
      'In the assignment\'s settings, tick "Assign Grades to Each Student Individually".',
    ],
    confirmIf: 'that box is ticked, or the assignment has no groups',
    example: 'Ada has 8 points, and her partner Ben has 5 after an adjustment. Without the box, ' +
      'both would get 5.',
  },
  'workflow': {
    headline: 'Moodle hides the grades until you release them',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'The assignment uses marking workflow. Moodle takes the upload, but students ' +
      'see no grade and no feedback yet.',
    choices: [
      'After the upload, select the students in Moodle, and set their marking state to "Released".',
    ],
    confirmIf: 'you need no reminder',
    example: 'You upload Ada\'s 8 points. She sees "Not marked" until you release them.',
  },
  'no-page': {
    headline: 'feedback.zip may not bring them their whole page',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'The platform hands out a page only as the answer to a submission, and a group ' +
      'gets one page for all its members. So feedback.zip may not reach these students, or lacks ' +
      'what is theirs alone. Their grades are not affected.',
    choices: [
      'Mail each student their own page from results/feedback/.',
      'If they have since handed in on the platform, grade a new download: ' +
        'course grade {lab} DOWNLOAD',
    ],
    confirmIf: 'you have sent the pages',
    example: 'Cleo mailed you her work, so Canvas has no submission to answer. You mail her ' +
      'feedback/s102.html.',
  },
} satisfies Record<string, KindRow>;
