/**
 * The kinds of items about submissions, their times, gradings and marks.
 *
 * Read next: kind-row.ts.
 */
import {EXPLAIN} from './kind-row';
import type {KindRow} from './kind-row';

const WITHDRAW_ONE = 'If a submission should not count, take it out: course withdraw STUDENT ' +
  '{lab} CHECKSUM. The student\'s page shows the checksums.';
const GRADE_ONE = 'course grade {lab} FOLDER --at TIME. Name the folder after the student\'s id';
const REPAIR = `grade it with a time just after the original's: ${GRADE_ONE}`;
const OPEN = 'course open {lab}';

export const WORK_KINDS = {
  'not-graded': {
    headline: 'handed in, but not graded yet',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students have handed in work that the kit has not graded, or not to the ' +
      'end. Their points may change once it has.',
    choices: [
      'Grade the download that has the work, with the options and times that you gave before: ' +
        'course grade {lab} DOWNLOAD. The kit skips the work that it has already graded.',
    ],
    confirmIf: 'that work is lost, or should not count',
    example: 'Your laptop shuts down after 40 of 60 submissions. You repeat course grade 1 ' +
      'submissions.zip, and the kit grades the other 20.',
  },
  'outdated': {
    headline: 'graded by older tests',
    withholds: 'labs',
    next: 'course regrade {lab}',
    explanation: 'The tests, their seeds or the kit have changed since this work was graded. ' +
      'Until it is graded again, students are not judged by the same tests.',
    choices: [
      'Grade the stored submissions again: course regrade {lab}. It lists the points that move.',
      'If the course does not have the files, give their download again: course grade {lab} ' +
        'DOWNLOAD.',
    ],
    example: 'You correct a test of lab 1 after grading. Then course regrade 1 moves Ada from 7 ' +
      'to 8 points.',
  },
  'never-graded': {
    headline: 'overdue, but never graded',
    withholds: 'nothing',
    next: 'course grade {lab} DOWNLOAD',
    explanation: 'This lab is released and its due date has passed, but nobody has graded it. It ' +
      'is in nobody\'s total or maximum, and nobody has a 0 for it.',
    choices: ['Download the submissions, and grade them: course grade {lab} DOWNLOAD.'],
    confirmIf: 'you mean to leave this lab out',
    example: 'You have graded labs 1 and 3, which are worth 8 points each, but have forgotten ' +
      'lab 2. Ada\'s total is 15 of 16.',
  },
  'no-zero': {
    headline: 'no submission, and no 0 yet',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'The deadline has passed, and the kit has no work by these students. It may be ' +
      'in another download or in your mail, so the kit does not assume that there is none.',
    choices: [
      `If you have the work, grade it: ${GRADE_ONE}.`,
      'To give a student more time, run: course extend NAME {lab} DATE.',
      'To leave the lab out of a student\'s points and maximum, run: course excuse NAME {lab}.',
    ],
    confirmIf: 'they have handed in nothing, and should get 0',
    example: 'The download of lab 1 has nothing by Dan. He was ill, so you run course excuse ' +
      's103 1. His maximum is 8 points lower, and he gets no 0.',
  },
  'no-time': {
    headline: 'the points wait for a submission time',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'The course has a late penalty, and this work was first graded after its ' +
      'deadline. Its download does not say when it was handed in. The kit does not guess, so the ' +
      'points stay empty.',
    choices: [
      'Write the times into a roster, and grade the same files again: course grade {lab} ' +
        'DOWNLOAD --roster FILE.',
      `For one student's work, run: ${GRADE_ONE}.`,
    ],
    example: 'Ada mails her work a day late, and you grade it a week later. With --at and the ' +
      'time of her mail, she gets 7.2 of 8 points.',
  },
  'guessed-time': {
    headline: 'late, but the time is only a guess',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'The kit does not know when this work was handed in. It goes by Canvas\'s LATE ' +
      'label or by the dates of the files, so the late penalty may be wrong.',
    choices: [
      'Write the real times into a roster, and grade the same download again: course grade ' +
        '{lab} DOWNLOAD --roster FILE. On Canvas, SpeedGrader shows the times.',
      `For one student's work, run: ${GRADE_ONE}.`,
    ],
    confirmIf: 'the assumed lateness should count',
    example: 'Canvas marks Ben\'s file LATE, so he loses 10% for one day. SpeedGrader shows that ' +
      'he was three days late. With that time in the roster, he loses 30%.',
  },
  'odd-time': {
    headline: 'a submission time is probably wrong',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'This time decides a late penalty, and does not fit what else the kit knows. It ' +
      'counts as it was given until you correct it.',
    choices: [
      'Correct the time in the roster, and grade the same files again: course grade {lab} ' +
        'DOWNLOAD --roster FILE. Write times as 2026-11-30 23:59.',
      `For one student's work, run: ${GRADE_ONE}. If you have repaired ` +
        'the files, add a second to the original\'s time.',
    ],
    confirmIf: 'the time is right',
    example: 'The roster has 2025 for Ada in place of 2026. Her work seems a year early, ' +
      'although it was two days late.',
  },
  'old-time': {
    headline: 'a roster repeats a time that was changed since',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'This work had the roster\'s time before, and then got another one from --at or ' +
      'from another roster. The kit has skipped the old time, so the newer one still counts.',
    choices: [
      `If the old time should count again, run: ${GRADE_ONE}.`,
      'Otherwise write the newer time into the roster, and grade the same files again: course ' +
        'grade {lab} DOWNLOAD --roster FILE.',
    ],
    confirmIf: 'the newer time is right',
    example: 'The roster makes Ada two days late, and you grant her appeal with --at. Then you ' +
      'add a latecomer to the roster, and grade again. Ada keeps her 8 points.',
  },
  'old-line': {
    headline: 'a roster repeats an owner or an excuse that was changed',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'Somebody gave an earlier roster again, in a copy of the course that lacked a ' +
      'correction. The copies are merged now, and the correction still counts.',
    choices: [
      'If the earlier roster is right, give it again: course grade {lab} DOWNLOAD --roster FILE ' +
        '--anyway.',
    ],
    confirmIf: 'the correction is right',
    example: 'You correct the owner of "homework" from Ada to Ben. Your assistant has not ' +
      'pulled that, and grades a latecomer with the old roster. Ben keeps the 8 points.',
  },
  'other-attempt': {
    headline: 'another submission might count instead',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students or their partners have several submissions in one lab, and only ' +
      'one counts. Another one would give other points, so check that the right one counts.',
    choices: [
      WITHDRAW_ONE,
      `If a time is wrong, grade those files again: ${GRADE_ONE}.`,
      'If one partner\'s submission is meant for both, grade it in a folder that has both ids as ' +
        'its name, such as s1+s2.',
    ],
    fetchChoices:
      [WITHDRAW_ONE, 'If a late submission should count, run: course extend STUDENT {lab} DATE'],
    confirmIf: 'the right submission counts',
    example: 'Ada hands in her team\'s work, which earns 8 points. An hour later her partner Ben ' +
      'hands in an old copy, which earns 3. The later one counts until you withdraw it.',
  },
  'late-input': {
    headline: 'a change after the deadline cost nothing',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'This lab\'s own files are dated earlier than a file of an earlier lab on which ' +
      'they were tested. That file changed after the deadline. The change may have earned points ' +
      'here without a late penalty.',
    choices: [
      'Also grade the submission as it was before that change: ' +
        `${GRADE_ONE}. The kit then counts the better of the two.`,
      'To charge for the late change, grade these files again with one time for all labs: ' +
        `${GRADE_ONE}.`,
    ],
    example: 'Ada pushes lab 3 on time. Two days after the deadline she corrects log.ts of lab ' +
      '1, on which lab 3 runs. Her clone has only the corrected file.',
  },
  'without-lab-7': {
    headline: 'tested with snapshots, but lacks lab 7',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The policy counts lab 7, so some tests of this lab take snapshots. These ' +
      'submissions lack lab 7. If the students\' copy lacked it too, those tests fail correct ' +
      'work.',
    choices: [
      'If the students\' copy has no lab 7, put "7": {"points": 0} into "labs" in course.json. ' +
        'Do the same for any other lab that it lacks, and run: course regrade {lab}.',
    ],
    confirmIf: 'they were given lab 7, and have not done it',
    example: 'You handed out a copy without lab 7, but your policy still counts it. Ada\'s ' +
      'correct lab 13 fails each test that takes a snapshot.',
  },
  'stand-in-points': {
    headline: 'a broken earlier lab blurs the score',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'If an earlier lab is broken, the kit tests a later one on stand-ins, which are ' +
      'the reference\'s files. Here such a file also has code of the later lab. So the score may ' +
      'be too high or too low, and only a reader can tell.',
    choices: [
      'Read the files in hand-ins/CHECKSUM/. Then enter an adjustment, or 0 to keep the points, ' +
        'with the checksum in the reason: course adjust STUDENT {lab} 0 "read CHECKSUM".',
    ],
    example: 'Ada\'s log.ts fails lab 1, and also has her code for lab 7. With the reference\'s ' +
      'log.ts in its place, lab 7 wins 2 points that she may not have earned.',
  },
  'not-judged': {
    headline: 'not judged: {topic}',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'The tests could not judge what these students meant to hand in. A submission ' +
      'was refused, lacks the lab\'s files, or has several versions of one file. Or its code ' +
      'does not load, as after a syntax error or without a file that it imports. So it may earn ' +
      'far less than the work deserves.',
    choices: [
      `If the work should count, repair it or ask for the right files. Then ${REPAIR}.`,
      'If the code does not load, or the only submission was refused, you can give points or a ' +
        `comment by hand instead: ${OPEN}.`,
    ],
    confirmIf: 'the points should stay as they are',
    example: 'Cleo hands in a PDF of her code, which is refused. She mails log.ts, and you grade ' +
      'it with the time of her PDF. She gets 8 points.',
  },
  'suspect-code': {
    headline: 'read the code: {topic}',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These points may be unearned. Either the files have code from the kit, or the ' +
      'servers passed a test only while they shared one process. The kit takes no points off for ' +
      'pasted code by itself.',
    choices: [
      `Read the code on the student's page: ${OPEN}.`,
      'If points are unearned, take them off: course adjust STUDENT {lab} -2 "REASON". The item ' +
        'stays until you confirm it.',
    ],
    confirmIf: 'you have read the code, and the points are now right',
    example: 'Ben\'s log.ts has 30 lines of the kit\'s compiled reference. You take off the 5 ' +
      'points that they earn, and then confirm the item.',
  },
  'weak-sandbox': {
    headline: 'graded in a weak sandbox',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'The grading machine could not fully isolate this code. Honest work gets the ' +
      'same points, but a hostile submission could have changed its own score.',
    choices: [
      'To be sure, repeat the grading on a machine with a secure sandbox: course grade {lab} ' +
        'DOWNLOAD --force.',
    ],
    example: 'You grade lab 1 with --allow-unconfined in a container that has no sandbox. All 60 ' +
      'grades count, and get this note.',
  },
  'low-score': {
    headline: 'written, but earns less than half',
    withholds: 'nothing',
    next: OPEN,
    explanation: 'This work has no unwritten function, but fails most of its tests. One small ' +
      'slip or a forgotten file can cost that much, and only a reader can tell.',
    choices: [
      `Read the code, and give points back with the rubric or an adjustment: ${OPEN}. Any mark ` +
        'takes the student off this list.',
    ],
    confirmIf: 'these scores should stay',
    example: 'Ada has < in place of <= in one line, and earns 1.5 of 8 points. You give her 4 ' +
      'points back.',
  },
  'unmarked': {
    headline: 'no mark for {topic}',
    withholds: 'students',
    next: OPEN,
    explanation: 'Marking has begun, but these students lack a mark that others have. Their ' +
      'totals cannot be compared with the others\' until they get it.',
    choices: [
      `Enter each mark, or 0, in the browser: ${OPEN}. For a midterm, open any lab.`,
      'Or fill in the spreadsheet from course sheet {lab}, and give it to: course mark FILE.',
      'For one mark in a column, run: course adjust STUDENT COLUMN POINTS.',
    ],
    confirmIf: 'they need no further mark',
    example: 'Everybody but Eve has a mark for "Code review", which is worth 5 points. Her total ' +
      'is out of 8 points, and the others\' are out of 13.',
  },
  'disputed': {
    headline: 'two markers gave different marks',
    withholds: 'labs',
    next: OPEN,
    explanation: 'Two people have changed the same mark, comment or rubric item, and neither saw ' +
      'the other\'s change. Only one value counts, and it may be the wrong one.',
    choices: [
      `Choose one of the values in the browser: ${OPEN}.`,
      'Or enter the right value in a new spreadsheet from course sheet {lab}, and give it to: ' +
        'course mark FILE. Only the browser can settle a rubric item.',
    ],
    example: 'Kim gives Ada 4 points for her review in one copy of the sheet, and Lou gives her ' +
      '3 in another. One of them counts until you choose.',
  },
  'stale-mark': {
    headline: 'a mark was given on another submission',
    withholds: 'students',
    next: OPEN,
    explanation: 'Another submission counts now than the one that was marked. The marks still ' +
      'count, although they may not fit the new code.',
    choices: [
      `Keep or change each mark in the browser: ${OPEN}.`,
      'Or do so in a new spreadsheet from course sheet {lab}, and give it to: course mark FILE.',
    ],
    example: 'You give Ada 3 points back for a slip. She then hands in a corrected file, which ' +
      'earns those points by itself. She has them twice until you remove your mark.',
  },
  'refunded-twice': {
    headline: 'points may have been given back twice',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'These students got extra points in a lab, and the lab\'s own points have risen ' +
      'since. The usual causes are an extension, a later due date and a corrected test. If the ' +
      'extra points made up for that loss, the students now have too many.',
    choices: [
      `If the points were a refund, delete them on the student's page in: ${OPEN}.`,
      'If course history lists them as a change of their own, you can also run: course undo NUMBER',
    ],
    confirmIf: 'the points were for something else',
    example: 'Ben has 8 of 10 because he was two days late, and you give him +2. Then a ' +
      'colleague enters his extension, and he has 12.',
  },
} as const satisfies Record<string, KindRow>;
