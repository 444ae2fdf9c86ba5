/**
 * The kinds of items about the class, its teams, the settings and the record.
 *
 * Read next: kind-row.ts.
 */
import {EXPLAIN} from './kind-row';
import type {KindRow} from './kind-row';

const ADD_SENDER =
  'If it is from a new student, add them to students.csv, and run: course report';
const WITHDRAW_UPLOAD =
  'If the submission should count for nobody, run: course withdraw NAME {lab}';
const GIVE_MOODLE_KEY = 'If they are in students.csv, give their line the e-mail that Moodle ' +
  'has, or their number there in a column "Moodle id". Then run: course grade {lab}';

export const PEOPLE_KINDS = {
  'record': {
    headline: 'the course\'s files are damaged or not merged',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'All points come from results/journal.jsonl, course.json and your lists. A part ' +
      'of them is damaged, or is in a file that the kit does not read yet. So any grade may be ' +
      'out of date.',
    choices: [
      'To merge a conflicted copy of the journal, run: course report',
      'To merge the shards of a split grading, run: course merge',
      'For a conflicted copy of another file, copy its changes into the original, and delete it.',
      'If lines of the journal are damaged, restore the file from git or a backup.',
    ],
    confirmIf: 'you have repeated the commands that the damaged lines recorded',
    example: 'You and Kim mark at the same time in a synced folder. The sync saves her 12 marks ' +
      'as "journal (conflicted copy).jsonl", and they count once you have merged that file.',
  },
  'rules': {
    headline: 'a newer kit grades by other rules',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The kit works out all points by today\'s rules, also for labs that an older ' +
      'version has graded. So grades that you have already published may have changed. The ' +
      'scaled total is the one that Canvas or Moodle gets for a student with an excuse.',
    choices: [
      'Compare results/totals.csv with your gradebook, and tell the students whose total moved.',
      'To keep a student\'s old points, run: course adjust STUDENT LAB POINTS REASON',
    ],
    confirmIf: 'you have compared the totals',
    example: 'Ada handed in at 15:00 on the due day. An older kit charged her a late day, and ' +
      'now the day lasts until midnight. Her total goes from 7.2 to 8.',
  },
  'settings': {
    headline: 'course.json needs a correction',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'A setting in course.json has no effect, or may not mean what you intended. The ' +
      'kit cannot tell whose points it was meant to change.',
    choices: ['Correct or remove that setting in course.json, and run: course report'],
    example: 'You give two excused days to "s71", but Ada\'s id is s17. Nobody gets them, so she ' +
      'still loses 20 % of lab 2.',
  },
  'class-list': {
    headline: 'students.csv may not be read as you meant',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'students.csv says who is in the class, and the kit matches every submission ' +
      'against it. If it is misread, points or due dates can go to the wrong student.',
    choices: ['Correct students.csv, or export it again. Then run: course report'],
    example: 'Ada (s17) and Ben (s18) have the same e-mail in students.csv. A submission under ' +
      'that address could be from either of them.',
  },
  'teams-file': {
    headline: 'the file of teams may have a mistake',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The members of a team share one submission. So a mistyped team can give a ' +
      'student somebody else\'s points, or a 0. The kit uses the file as it is written.',
    choices: [
      'Correct the file. Each student has one line, and one who works alone has an empty team.',
      'Then run course report. If graded work gets other owners, run: course report --anyway',
    ],
    confirmIf: 'the line is right',
    example: 'Ada is in the team "Lynx", and Ben in "Lnyx". Ada hands in for both and gets 8, ' +
      'but Ben has no submission.',
  },
  'tutor-group': {
    headline: 'the tutor group may be misspelled',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'Nobody else is in this tutor group, and course.json does not name it. If it is ' +
      'a typing error, the student lacks the due dates of their real group.',
    choices: [
      'Correct the group in students.csv, and run: course report',
      'If the group is right, add "NAME": {"labs": {}} to "sections" in course.json.',
    ],
    example: 'The group Friday has two more days for lab 1. Ada is listed in "Firday", so her ' +
      'submission on Friday counts as two days late.',
  },
  'exam-list': {
    headline: 'check the list of an exam or a hunt',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The points of an exam or a hunt come from a list. An empty list counts for ' +
      'nobody. Once it has a line, a student whom no line matches gets 0 for it.',
    choices: [
      'Correct or complete the list, and run: course report',
      'If a student need not take the exam, run: course excuse NAME quiz',
      'If a word names both a student and a submission, write "SUBMISSION / ID" in its place.',
    ],
    confirmIf: 'the list is right, as when a line is for a student who has left, or a student ' +
      'without a line should have the 0',
    example: 'exam/points.csv gives 9 of 10 to "s71", but Ada\'s id is s17. She has 0 for the ' +
      'exam until you correct the line.',
  },
  'unknown-sender': {
    headline: 'the kit cannot tell whose submission this is',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The submission\'s name fits no student in students.csv, or it fits several. So ' +
      'its points are in no gradebook. It may be from any student who seems to have handed in ' +
      'nothing.',
    choices: [
      'If it is from a student in the class, write a roster.csv with the columns file and id, ' +
        'and a line for the submission. Then run: course grade {lab} DOWNLOAD --roster roster.csv',
      'For a download from Moodle, you can give its grading worksheet with --moodle instead.',
      ADD_SENDER, WITHDRAW_UPLOAD,
    ],
    fetchChoices: [ADD_SENDER, GIVE_MOODLE_KEY, WITHDRAW_UPLOAD],
    confirmIf: 'it is from the student who is named above',
    example: 'Eve hands in lab 1 as "homework", and earns 8. She has no points until a roster ' +
      'has the line "homework,s104".',
  },
  'guessed-owner': {
    headline: 'their submission was matched by a guess',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The submission is not named by an id or e-mail alone, so the kit went by a ' +
      'student\'s name, or by an id among other words. A wrong match gives one student\'s points ' +
      'to another. Even a full name may be that of a namesake who is not in students.csv yet.',
    choices: [
      'To name the student yourself, write a roster.csv with the columns file and id, and a line ' +
        'for the submission. Then run: course grade {lab} DOWNLOAD --roster roster.csv',
      'For a download from Moodle, you can give its grading worksheet with --moodle instead.',
    ],
    fetchChoices: [GIVE_MOODLE_KEY],
    confirmIf: 'each submission is from the student beside it',
    example: 'A submission called "anna-lee" counts for the two students with the logins anna ' +
      'and lee. But it may be from Anna Lee, who is in the class too.',
  },
  'anonymous': {
    headline: 'the platform hides the names',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'You can grade and mark anonymous work, but a gradebook needs its students. ' +
      'Your marks follow each submission to its student once the names are shown. Until then, ' +
      'nobody gets a 0 for that lab.',
    choices: [
      'On Canvas, finish marking, and untick "Graders cannot view student names". Export the ' +
        'gradebook and download the submissions again. Then run: course grade {lab} DOWNLOAD',
      'On Moodle, the grading worksheet takes points without names. Run: course grade {lab} ' +
        'DOWNLOAD --moodle WORKSHEET',
    ],
    example: 'The submission anon_x9Yab earns 8, and you add 1 for its style. After you grade ' +
      'the download with names, Ada has 9.',
  },
  'ownerless': {
    headline: 'marks on anonymous work reach no student',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'Staff gave marks, an extension or an excuse to an anonymous submission. The ' +
      'names are shown now, but its files fit no student, or several. So those changes count ' +
      'for nobody.',
    choices: [
      'Find each change with course history, and take it back with: course undo NUMBER',
      'Then enter it again under the student\'s real name.',
    ],
    example: 'You add 2 points to anon_x9Yab. The download with names has those same files from ' +
      'both Ben and Cleo, so neither gets the points.',
  },
  'team-differs': {
    headline: 'the work may count for the wrong team',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'The download and your file of teams disagree about who worked together, a ' +
      'download names only a part of a team, or a group in Moodle has changed since it handed ' +
      'in. A student may then have another team\'s points, or lack those of their own.',
    choices: [
      'If your file of teams is wrong, correct it, and run: course report --anyway',
      'If the download is wrong, write a roster.csv with the columns file and id, and a line for ' +
        'each member. Then run: course grade {lab} DOWNLOAD --roster roster.csv',
      'After a fetch from Moodle, leave out DOWNLOAD.',
    ],
    confirmIf: 'the right students have the points',
    example: 'pairs.csv has Ada with Ben, but her submission is called "s100+s104". Eve (s104) ' +
      'gets its 8 points, and Ben gets none.',
  },
  'left': {
    headline: 'taken off students.csv, but has work or marks',
    withholds: 'labs',
    next: EXPLAIN,
    explanation: 'A student who is not in students.csv is in no report and no upload. The kit ' +
      'keeps their work, and it counts again if they return. It asks because a line may have ' +
      'been lost, or their id may have changed.',
    choices: [
      'If they are still in the class, put them back into students.csv, and run: course report',
      'If they have a new id, write the old one into a column "former id" of students.csv.',
    ],
    confirmIf: 'the student has left the class',
    example: 'Ben has 7 points in lab 1. You export the class list with a filter that leaves him ' +
      'out, so canvas.csv has no row for him.',
  },
  'entry-reach': {
    headline: 'another student\'s setting applies to them too',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'An override, an excuse or a hold in course.json also applies to a partner with ' +
      'whom the student has handed in everything. Under a team\'s name, it can apply to former ' +
      'members too.',
    choices: [
      'If it is for one student, add "alone": true to their entry under "students" in course.json.',
      'If it is for both, give the partner the same entry.',
      'If the entry has a team\'s name, replace it with an entry for each student\'s id.',
    ],
    example: 'Ada is ill, and course.json excuses her from lab 3. Her partner Ben is excused ' +
      'too, so his 8 points for lab 3 do not count.',
  },
  'override': {
    headline: 'an override hides points given by hand',
    withholds: 'students',
    next: EXPLAIN,
    explanation: 'An "override" in course.json fixes the student\'s total. Adjustments and marks ' +
      'still show in their labs and columns, but they no longer change that total.',
    choices: [
      'If the points should count, remove the "override" from course.json, and run: course report',
      'If they should not, find them with course history, and run: course undo NUMBER',
    ],
    confirmIf: 'the total should stay as the override has it',
    example: 'Ada has an override of 20 points. An assistant later adds 2 to her lab 3, and her ' +
      'total stays 20.',
  },
  'held': {
    headline: 'the grade is held back',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'course.json has "held" for this student. They get no feedback page, and no ' +
      'upload has their points. A grade that you have already uploaded stays on the platform.',
    choices: ['To release a grade, remove its "held" from course.json, and run: course report'],
    example: 'You hold Kim\'s grade until you have talked to her on Monday. canvas.csv has the ' +
      'other 41 students.',
  },
  'release': {
    headline: 'changes are not released to students',
    withholds: 'nothing',
    next: 'course release',
    explanation: 'The course has changed since its last release, so students still have the ' +
      'older tests, pages or due dates. Grading already uses your current tests and dates.',
    choices: [
      'To update the students\' copy, run: course release',
      'If no release can be made, first correct the file that the message names.',
    ],
    example: 'You move lab 2 from 10 to 12 November. The students\' copy says 10 November until ' +
      'you release it again.',
  },
  'housekeeping': {
    headline: 'files are damaged, unused or very large',
    withholds: 'nothing',
    next: EXPLAIN,
    explanation: 'No points depend on these files. But a page may be incomplete, a warning may ' +
      'be lost, or a host of git may refuse the course.',
    choices: [
      'For results/failures/, restore the folder, or repeat course grade with --force.',
      'For a damaged file in results/findings/, restore it or delete it.',
      'For an unused file in pages/, link to it from a page, or remove it.',
      'For a very large journal, run: course compact',
    ],
    example: 'You add pages/figure.png, but no page links to it. Students do not get that file.',
  },
} satisfies Record<string, KindRow>;
