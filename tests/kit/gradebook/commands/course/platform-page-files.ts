/**
 * Writes the files that the reader of each platform's page gets from that platform.
 *
 * Ada hands in for herself and Kim, Ben is two days late, and Max hands in nothing.
 * Read next: platform-pages.long.spec.ts.
 */
import {zipSync} from 'fflate';
import {readKitFile} from '../../../../../harness/parts/kit-files';

type Files = Readonly<Record<string, string | Uint8Array>>;

const ADA_AT = '2026-10-15T10:00:00Z';
const BEN_AT = '2026-10-18T10:00:00Z';

function solve(folder: string): Record<string, Uint8Array> {
  return Object.fromEntries(['log.ts', 'tests/log.test.ts'].map(file =>
    [`${folder}skeleton/${file}`, Buffer.from(readKitFile(`reference/${file}`))]));
}

const handIn = (mtime: string): Uint8Array => zipSync(solve(''), {mtime});

const GRADEBOOK = `Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (901)
    Points Possible,,,,,8
"Lovelace, Ada",4101,s1,ada@uni.example,Raft,
"Lee, Kim",4102,s2,kim@uni.example,Raft,
"Okafor, Ben",4103,s3,ben@uni.example,Raft,
"Born, Max",4104,s4,max@uni.example,Raft,
`;

const PARTICIPANTS = `"First name","Last name","Email address",Groups
Ada,Lovelace,ada@uni.example,Otters
Kim,Lee,kim@uni.example,Otters
Ben,Okafor,ben@uni.example,Owls
Max,Born,max@uni.example,Foxes
`;

const WORKSHEET = [
  'Identifier,Full name,Email address,Status,Group,Grade,Maximum grade,Grade can be changed,' +
    'Last modified (submission),Last modified (grade),Feedback comments',
  'Participant 11,Ada Lovelace,ada@uni.example,Submitted for grading,Otters,,8.00,Yes,' +
    '"Thursday, 15 October 2026, 12:00 PM",-,',
  'Participant 12,Kim Lee,kim@uni.example,Submitted for grading,Otters,,8.00,Yes,' +
    '"Thursday, 15 October 2026, 12:00 PM",-,',
  'Participant 13,Ben Okafor,ben@uni.example,Submitted for grading - 1 day 12 hours late,Owls,,' +
    '8.00,Yes,"Sunday, 18 October 2026, 12:00 PM",-,',
  'Participant 14,Max Born,max@uni.example,No submission,Foxes,,8.00,Yes,-,-,',
].join('\n');

const ROSTER = `Name,SID,Email,Role
Ada Lovelace,s1,ada@uni.example,Student
Kim Lee,s2,kim@uni.example,Student
Ben Okafor,s3,ben@uni.example,Student
Max Born,s4,max@uni.example,Student
`;

const METADATA = `submission_71:
  :submitters:
  - {":name": Ada Lovelace, ":sid": s1, ":email": ada@uni.example}
  - {":name": Kim Lee, ":sid": s2, ":email": kim@uni.example}
  :created_at: ${ADA_AT}
submission_72:
  :submitters:
  - {":name": Ben Okafor, ":sid": s3, ":email": ben@uni.example}
  :created_at: ${BEN_AT}
`;

export const FILES_BY_PAGE: Readonly<Record<string, Files>> = {
  'docs/canvas.md': {
    'gradebook.csv': GRADEBOOK,
    'submissions.zip': zipSync({
      'lovelaceada_4101_7001_hand-in.zip': [handIn(ADA_AT), {mtime: ADA_AT}],
      'okaforben_LATE_4103_7002_hand-in.zip': [handIn(BEN_AT), {mtime: BEN_AT}],
    }),
  },
  'docs/gradescope.md': {
    'roster.csv': ROSTER,
    'submissions.zip': zipSync({
      ...solve('assignment_1_export/submission_71/'),
      ...solve('assignment_1_export/submission_72/'),
      'assignment_1_export/submission_metadata.yml': Buffer.from(METADATA),
    }),
  },
  'docs/moodle.md': {
    'participants.csv': PARTICIPANTS,
    'worksheet.csv': WORKSHEET,
    'fresh.csv': WORKSHEET,
    'lab1.zip': zipSync({
      'Otters_1_assignsubmission_file/hand-in.zip': [handIn(ADA_AT), {mtime: ADA_AT}],
      'Owls_2_assignsubmission_file/hand-in.zip': [handIn(BEN_AT), {mtime: BEN_AT}],
    }),
  },
  'docs/plain-folder.md': {'lab1/s1.zip': handIn(ADA_AT), 'lab1/s3.zip': handIn(BEN_AT)},
};
