/**
 * The assignments of a term as folders on disk, with the names that platforms give to downloads.
 *
 * The only code of a hand-in is a line that says what grading it comes to.
 * Read next: whole-term-class.ts, for who hands in what; whole-term-grading.ts.
 */
import fs from 'node:fs';
import path from 'node:path';
import {CLASS, DUE, studentCalled} from './whole-term-class';
import type {Assignment, TermHandIn, TermStudent} from './whole-term-class';

const FILES: Readonly<Record<number, string>> =
  {1: 'log.ts', 2: 'framing.ts', 3: 'terms.ts', 4: 'commit.ts', 5: 'election.ts'};

/** @returns where the file of a hand-in lies; further files of the platform are written. */
type Named = (handIn: TermHandIn, number: number, folder: string) => string;

const PLATFORMS: Readonly<Record<Assignment['platform'], Named>> = {
  canvas({who: [id], at}, number) {
    const {name, canvasId} = studentCalled(id!);
    const [first, last] = name.toLowerCase().split(' ');
    // Only lab 1 comes from Canvas.
    return `${last}${first}_${at > DUE[1]! ? 'LATE_' : ''}${canvasId}_${number}_`;
  },
  moodle: ({who: [id]}, number) =>
    `${studentCalled(id!).name}_${number}_assignsubmission_file/`,
  gradescope({who, at}, number, folder) {
    const submitters = who.map(studentCalled).map(({id, name, email}) =>
      `  - :name: ${name}\n    :sid: ${id}\n    :email: ${email}\n`).join('');
    fs.appendFileSync(path.join(folder, 'submission_metadata.yml'),
      `submission_${number}:\n  :submitters:\n${submitters}  :created_at: ${at}:00+01:00\n`);
    return `submission_${number}/`;
  },
  blackboard({who: [id], at}, _number, folder) {
    const start = `Lab 4_${id}_attempt_${at.replace(/[T:]/g, '-')}-00`;
    fs.writeFileSync(path.join(folder, `${start}.txt`),
      `Name: ${studentCalled(id!).name} (${id})\nAssignment: Lab 4\n`);
    return `${start}_`;
  },
  clones(_handIn, number, folder) {
    fs.mkdirSync(path.join(folder, `raft-team-${number}`, '.git'), {recursive: true});
    return `raft-team-${number}/`;
  },
};

/** @param folder that does not exist yet. */
export function writeDownload(
  folder: string, {platform, lab, firstNumber, handIns}: Assignment,
): void {
  fs.mkdirSync(folder, {recursive: true});
  handIns.forEach((handIn, n) => {
    const start = PLATFORMS[platform](handIn, firstNumber + n, folder);
    const file = path.join(folder, `${start}${FILES[lab]}`);
    const {who, points, regraded = points, at} = handIn;
    fs.mkdirSync(path.dirname(file), {recursive: true});
    fs.writeFileSync(file, `// ${who.join(' and ')}: ${points} points, later ${regraded}\n`);
    const written = new Date(`${at}:00+01:00`);
    fs.utimesSync(file, written, written);
  });
}

/** The whole class by their accounts. */
export function writeRoster(file: string): void {
  writeList(file, CLASS.map(student => [student.id, student]));
}

/** Writes the list of teams for an assignment of clones. */
export function writeTeams(file: string, {firstNumber, handIns}: Assignment): void {
  writeList(file, handIns.flatMap(({who}, n) =>
    who.map(id => [`raft-team-${firstNumber + n}`, studentCalled(id)] as const)));
}

function writeList(file: string, lines: readonly (readonly [string, TermStudent])[]): void {
  fs.writeFileSync(file, ['file,id,name,email,section', ...lines.map(([named, student]) =>
    [named, student.id, student.name, student.email, student.section].join()), ''].join('\n'));
}

/** As Canvas exports it, before anybody has points. */
export function gradebook(): string {
  return [
    'Student,ID,SIS User ID,SIS Login ID,Section,Raft (901)',
    '    Points Possible,,,,,50',
    ...CLASS.map(({name, canvasId, email}) => `${name},${canvasId},,${email},Raft,old`), '',
  ].join('\n');
}

/** As Moodle exports it for one assignment, with the numbers of its participants. */
export function worksheet({firstNumber, handIns}: Assignment): string {
  return [
    'Identifier,Full name,Email address,Status,Grade,Maximum Grade',
    ...handIns.map(({who: [id]}, n) => {
      const {name, email} = studentCalled(id!);
      return `Participant ${firstNumber + n},${name},${email},Submitted,,10.00`;
    }), '',
  ].join('\n');
}
