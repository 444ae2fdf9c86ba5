/**
 * Writes the uploads of a class as each platform would hand them to an instructor.
 *
 * The class is hard to read from a small download: two students are namesakes, and two accounts
 * end alike.
 * Read next: drawn-arrivals.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {casesToTest} from '../../full-size';
import {gzip, tarOfFiles} from '../../grade/intake/archives';
import {writeWorksheet} from './moodle-worksheet';
import type {TrialCourse} from './trial-course';

export const CLASS = [
  {name: 'Ada Lovelace', id: 'ada_l'}, {name: 'Ben Lee', id: 'ben_l'},
  {name: 'Cleo Ash', id: 'cleo'}, {name: 'Kim Roe', id: 'kim_1'}, {name: 'Kim Roe', id: 'kim_2'},
] as const;

export interface Upload {
  /** The position in the class. */
  readonly who: number;
  readonly lab: number;
  readonly points: number;
  /** True if it has only a file of lab 4. */
  readonly isWrong: boolean;
  /** Labs are due at hour 0. No two uploads have the same hour. */
  readonly hour: number;
}

export interface Platform {
  readonly title: string;
  /** Gives the place of an upload's file in the download. */
  place(upload: Upload, file: string): string;
  /** Without this, a download has only each student's last upload. */
  readonly attempts?: 'add up' | 'replace';
  readonly hidesNames?: true;
  /** The download comes with this list of its students. */
  readonly list?: 'worksheet' | 'metadata';
  readonly fileNames?: string;
  /** Moodle then calls no upload late, so the course has an item about each late one. */
  readonly hasLaterDueDate?: true;
}

export const DUE = '2020-11-20T12:00:00Z';
export const FILE_BY_LAB: Readonly<Record<number, string>> = {1: 'log.ts', 2: 'framing.ts'};
const HOUR_MS = 3_600_000;

const timeOf = ({hour}: Upload) => new Date(Date.parse(DUE) + hour * HOUR_MS);
const stamp = (upload: Upload) => timeOf(upload).toISOString().slice(0, 19).replaceAll(':', '-');
const nameOf = ({who}: Upload) => CLASS[who]!.name;
const idOf = ({who}: Upload) => CLASS[who]!.id;
const serial = ({hour}: Upload) => 9_000 + hour;
const late = ({hour}: Upload) => (hour > 0 ? 'LATE_' : '');
const participant = ({who, lab}: Pick<Upload, 'who' | 'lab'>) => 500 + 100 * lab + who;

/** The namesakes cannot both call their repositories by their name. */
function repository(upload: Upload): string {
  const account = upload.who < 3 ? nameOf(upload).toLowerCase().replace(' ', '-') : idOf(upload);
  return `lab${upload.lab}-${account}`;
}

function moodle(title: string, hiddenName?: string): Platform {
  return {
    title, list: 'worksheet', ...hiddenName === undefined ? {} : {hidesNames: true},
    place: (upload, file) =>
      `${hiddenName ?? nameOf(upload)}_${participant(upload)}_assignsubmission_file/${file}`,
  };
}

function brightspace(title: string, order: (numbers: number[]) => number[]): Platform {
  return {
    title, attempts: 'add up',
    place(upload, file) {
      const numbers = order([104_840 + upload.who, 170_640 + upload.lab]).join('-');
      const [, day, hour] = /(\d\d)T(\d\d)/.exec(stamp(upload))!;
      return `${numbers} - ${nameOf(upload)} - ${day} November 2020 ${hour}00/${file}`;
    },
  };
}

export const NAMED_MOODLE: Platform = {...moodle('Moodle'), hasLaterDueDate: true};

export const PLATFORMS: readonly Platform[] = [
  {
    title: 'Canvas',
    place: (upload, file) => `${nameOf(upload).toLowerCase().replace(' ', '')}_${late(upload)}` +
      `${4_100 + upload.who}_${serial(upload)}_${file}`,
  },
  {
    title: 'Canvas with hidden names', hidesNames: true,
    place: (upload, file) =>
      `${late(upload)}anon_x${participant(upload)}_${serial(upload)}_${file}`,
  },
  NAMED_MOODLE,
  moodle('Moodle with hidden names', 'Participant'),
  moodle('Moodle with hidden names in German', 'Teilnehmerin'),
  {
    title: 'Gradescope', list: 'metadata',
    place: (upload, file) => `submission_${serial(upload)}/${file}`,
  },
  {
    title: 'Blackboard', attempts: 'add up',
    place: (upload, file) =>
      `Lab ${upload.lab}_${idOf(upload)}_attempt_${stamp(upload).replace('T', '-')}_${file}`,
  },
  brightspace('Brightspace', numbers => numbers),
  brightspace('Brightspace with the assignment first', numbers => numbers.toReversed()),
  {
    title: 'pushes', attempts: 'replace',
    place: upload => `${repository(upload)}_pushed_${stamp(upload)}Z.tgz`,
  },
  {title: 'clones', place: (upload, file) => `${repository(upload)}/skeleton/${file}`},
  {
    title: 'a pattern', attempts: 'add up', fileNames: '{email}_{time}_{file}',
    place: (upload, file) => `${idOf(upload)}@school.example_${stamp(upload)}_${file}`,
  },
  {title: 'folders', place: (upload, file) => `${idOf(upload)}/${file}`},
];

/** Chooses the platforms of a test's usual size. */
export function platformsToTest(...titles: readonly string[]): readonly Platform[] {
  const usual = PLATFORMS.filter(({title}) => titles.includes(title));
  return casesToTest({usual, full: PLATFORMS});
}

export function writeClassList(trial: TrialCourse): void {
  trial.write('course/students.csv', [
    'Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (91),Lab 2 (92),Raft',
    '    Points Possible,,,,,10,10,20',
    ...CLASS.map(({name, id}, who) => `${name},${4_100 + who},${id},${id}@school.example,Raft,,,`),
  ].join('\n'));
}

/** Returns the options that the download needs. @param uploads are of one lab, the oldest first. */
export async function writeUploads(
  trial: TrialCourse, platform: Platform, folder: string, uploads: readonly Upload[],
): Promise<{moodle?: string; fileNames?: string}> {
  const last = [...new Map(uploads.map(upload => [upload.who, upload])).values()];
  for (const upload of platform.attempts === undefined ? last : uploads) {
    const file = upload.isWrong ? 'commit.ts' : FILE_BY_LAB[upload.lab]!;
    const place = platform.place(upload, file);
    const text = `// ${upload.points} at ${upload.hour}\n`;
    const bytes =
      place.endsWith('.tgz') ? gzip(await tarOfFiles({[`skeleton/${file}`]: text})) : text;
    fs.utimesSync(trial.write(`${folder}/${place}`, bytes), timeOf(upload), timeOf(upload));
    if (place.includes('/skeleton/')) {
      fs.mkdirSync(trial.at(path.join(folder, repository(upload), '.git')));
    }
  }
  if (platform.list === 'metadata') {
    trial.write(`${folder}/submission_metadata.yml`, metadata(last));
  }
  if (platform.list === 'worksheet') {
    return {moodle: trial.write(`${folder}.csv`, worksheet(last, platform))};
  }
  return platform.fileNames === undefined ? {} : {fileNames: platform.fileNames};
}

function metadata(uploads: readonly Upload[]): string {
  return uploads.map(upload => `submission_${serial(upload)}:
  :submitters:
  - :name: ${nameOf(upload)}
    :email: ${idOf(upload)}@school.example
  :created_at: ${timeOf(upload).toISOString()}
`).join('');
}

function worksheet(uploads: readonly Upload[], {hidesNames, hasLaterDueDate}: Platform): string {
  return writeWorksheet(CLASS.map(({name, id}, who) => {
    const upload = uploads.find(own => own.who === who);
    const lateness = upload && upload.hour > 0 && !hasLaterDueDate
      ? ` - ${upload.hour} hours late` : '';
    return {
      participant: participant({who, lab: uploads[0]!.lab}),
      student: hidesNames ? undefined : {name, email: `${id}@school.example`},
      status: upload === undefined ? 'No submission' : `Submitted for grading${lateness}`,
      submittedAt: upload && timeOf(upload),
    };
  }), 'UTC');
}
