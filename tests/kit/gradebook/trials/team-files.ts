/**
 * Writes the downloads of a drawn term, and the files that say who is in which team.
 *
 * Read next: trial-teams.ts.
 */
import fs from 'node:fs';
import type {GradeRequest} from '../../../../harness/gradebook/commands/course/course-grade';
import type {Download, TeamTerm, Upload} from './drawn-teams';
import {emailOf, idOf, LABS, NAMES} from './trial-course';
import type {TrialCourse} from './trial-course';

/**
 * The way in which the kit learns who has handed in together.
 *
 * With 'roster', every folder has a name of its own, and staff name students by e-mail. With
 * 'roster and reused names', a folder has a member's name or another lab's, and staff use ids.
 * The two corrections name only the uploaders at first, and the teams at the end of the term.
 */
export type Route =
  | 'roster' | 'roster and reused names' | 'ids in names' | 'worksheet' | 'declaration'
  | 'declaration on Canvas' | 'corrected roster' | 'late declaration';

export const STUDENTS: readonly number[] = [...NAMES.keys()];

const WORKSHEET_HEADER =
  'Identifier,Full name,Email address,Group,Grade,Maximum Grade,Last modified (grade)';

export function nameFolder(upload: Upload, route: Route): string {
  const {lab, members, teamNumber, namedAfter} = upload;
  const uploader = members[0]!;
  switch (route) {
    case 'roster':
      return `crew${lab}x${members.join('')}`;
    case 'ids in names':
      return members.map(idOf).join('+');
    case 'worksheet':
      return `Team ${teamNumber}_${70 + teamNumber}_assignsubmission_file`;
    case 'declaration':
      return namedAfter === 'email' ? emailOf(members.at(-1)!) : idOf(uploader);
    case 'late declaration':
      return idOf(uploader);
    case 'declaration on Canvas':
      return `${NAMES[uploader]!.split(' ').reverse().join('').toLowerCase()}_${4100 + uploader}`;
    case 'corrected roster':
      return namedAfter === 'id' ? idOf(uploader) : `team${teamNumber}`;
    case 'roster and reused names':
      return {
        'team': `team${teamNumber}`,
        'id': idOf(uploader),
        'email': emailOf(uploader),
        'all ids': members.map(idOf).join('+'),
      }[namedAfter];
  }
}

/** Returns a plain folder with the upload's files. */
export function writeUpload(trial: TrialCourse, upload: Upload): string {
  return trial.handIn(`uploads/${upload.version}`, upload.points, upload);
}

/** Returns the download's name. */
export function writeDownload(trial: TrialCourse, {uploads}: Download, route: Route): string {
  const download = `download of ${uploads[0]!.version}`;
  for (const upload of uploads) {
    const name = `${download}/${nameFolder(upload, route)}`;
    if (route !== 'declaration on Canvas') {
      trial.handIn(name, upload.points, upload);
      continue;
    }
    const folder = writeUpload(trial, upload);
    for (const [index, file] of fs.readdirSync(folder).entries()) {
      const copy = trial.at(`${name}_${9000 + 10 * upload.teamNumber + index}_${file}`);
      fs.cpSync(`${folder}/${file}`, copy, {preserveTimestamps: true});
    }
  }
  return download;
}

export function writeRoster(
  trial: TrialCourse, {lab, uploads, excused}: Download, route: Route,
): Pick<GradeRequest, 'roster'> {
  const lines = uploads.flatMap(upload =>
    upload.members.map(who => ({file: nameFolder(upload, route), who})));
  if (excused !== undefined && lines.every(({who}) => who !== excused)) {
    lines.push({file: '', who: excused});
  }
  const excusedFile = lines.find(({who}) => who === excused)?.file;
  const rows = [
    ['file', 'id', 'excused'],
    ...lines.map(({file, who}) => [file, idOf(who), file === excusedFile ? lab : '']),
  ];
  const columnCount = excused === undefined ? 2 : 3;
  const text = rows.map(cells => cells.slice(0, columnCount).join()).join('\n');
  return {roster: trial.write('roster.csv', text)};
}

export function writeWorksheet(
  trial: TrialCourse, {teamsByLab}: TeamTerm, lab: number,
): Pick<GradeRequest, 'moodle'> {
  const lines = teamsByLab[lab]!.flatMap((team, teamNumber) => team.map(who =>
    `Participant ${500 + who},${NAMES[who]},${emailOf(who)},Team ${teamNumber},,100,-`));
  return {moodle: trial.write('worksheet.csv', [WORKSHEET_HEADER, ...lines].join('\n'))};
}

/** Consecutive labs with the same teams share a range and a file. */
export function declareTeams(trial: TrialCourse, {teamsByLab}: TeamTerm): void {
  const ranges: {labs: number[]; text: string}[] = [];
  for (const lab of LABS) {
    const lines = teamsByLab[lab]!.flatMap((team, teamNumber) =>
      team.map(who => `${idOf(who)},Team ${teamNumber}`));
    const text = ['id,team', ...lines].join('\n');
    const last = ranges.at(-1);
    if (last?.text === text) last.labs[1] = lab;
    else ranges.push({labs: [lab], text});
  }
  const teams: Record<string, string> = {};
  for (const {labs, text} of ranges) {
    const file = `pairs-${labs[0]}.csv`;
    trial.write(`course/${file}`, text);
    teams[labs.join('-')] = file;
  }
  trial.edit({teams});
}
