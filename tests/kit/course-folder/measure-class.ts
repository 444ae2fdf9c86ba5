/**
 * Measures a course of 300 students in lab 1, for docs/figures.md:
 *
 *     node -r ./harness/host/register.js tests/kit/course-folder/measure-class.ts
 *
 * The times come from a class with three distinct submissions, each of which is run once. The sizes
 * come from 300 distinct ones, which are kept and not graded.
 */
import {execFileSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {openCourse} from '../../../harness/instructor/course-folder/course';
import type {CourseFolder} from '../../../harness/instructor/course-folder/course';
import {writeNewCourse} from '../../../harness/instructor/course-folder/new-course';
import {take} from '../../../harness/instructor/grader/intake/submission';
import {gradeClass} from '../../../harness/instructor/grader/grade-class';
import type {ClassOptions} from '../../../harness/instructor/grader/grade-class';
import {journalFile} from '../../../harness/instructor/journal/journal';
import {readLines} from '../../../harness/instructor/journal/journal-lines';
import {keepFiles} from '../../../harness/instructor/journal/kept-files';
import type {LastAnswer} from '../../../harness/instructor/grader/worker-messages';
import {root} from '../../../harness/host/register.js';
import {gradeCourse} from '../../../harness/instructor/commands/course-grade';
import {removeFolder} from '../../../harness/system/remove-folder.js';
import {program} from '../cli/run-flotilla';
import {filesBelow} from '../compatibility/archive';
import {makeScratchFolder} from '../submission/scratch-folder';
import {printedBy} from './trial-course';

const IDS = Array.from({length: 300}, (_, n) => `s${1000 + n}`);
const LAB_1 = ['log.ts', 'tests/log.test.ts'];
/** The folders from which a student takes the two files. */
const KINDS = [['reference', 'reference'], ['reference', 'skeleton'], ['skeleton', 'skeleton']];
/** Makes a command print its own CPU time when it ends. */
const TELL_CPU = `process.on('exit', () => {
  const {user, system} = process.cpuUsage();
  require('fs').writeSync(1, ((user + system) / 1e6).toFixed(1) + ' CPU s');
});`;

function printSize(title: string, folder: string): void {
  const stats = filesBelow(folder).map(name => fs.statSync(path.join(folder, name)));
  const megabytes = (sizes: readonly number[]) =>
    (sizes.reduce((sum, size) => sum + size, 0) / 1e6).toFixed(1);
  process.stdout.write(`${title}: ${megabytes(stats.map(({size}) => size))} MB in ` +
    `${stats.length} files, ${megabytes(stats.map(({blocks}) => blocks * 512))} MB on disk\n`);
}

async function measureSizes(scratch: string): Promise<void> {
  const {texts} = await take({name: 'reference', path: path.join(root, 'reference')});
  const ofLab1 = [...texts].filter(([name]) => LAB_1.includes(name));
  const ofCore = [...texts].filter(([name]) => !name.includes('/') || name.startsWith('tests/'));
  for (const [title, files] of [['lab 1', ofLab1], ['labs 1 to 7', ofCore]] as const) {
    const kept = path.join(scratch, title);
    for (const id of IDS) {
      keepFiles(kept, new Map(files.map(([name, text]) => [name, Buffer.from(`${text}// ${id}`)])));
    }
    printSize(`hand-ins/ with the files of ${title}`, kept);
  }
}

/** Grades a download without running it: each submission gets the verdicts of its equal. */
function gradeLikeEquals(course: CourseFolder, download: string): Promise<number> {
  const answers = new Map<string, LastAnswer>();
  readLines(journalFile(course.resultsFolder), line => {
    if (line.kind !== 'found') return;
    answers.set(line.found.digest, {kind: 'graded', found: line.found, key: line.key});
  });
  const grader: ClassOptions['grader'] = {
    sandbox: {tier: 1, name: 'none', isSecure: true},
    pool: {
      prepare: () => undefined, stop: () => undefined,
      async run(tasks, _orders, onAnswer) {
        for (const task of tasks) {
          const {digest} = await take(task.submission);
          onAnswer(task, answers.get(digest)!);
        }
      },
    },
  };
  return gradeCourse(course, {labs: '1', download, anyway: true},
    ({submissions, run}) => gradeClass(submissions, {...run, grader}));
}

async function measureTimes(scratch: string): Promise<void> {
  const {folder, studentsFile} = writeNewCourse(path.join(scratch, 'course'), {});
  fs.writeFileSync(studentsFile, ['id', ...IDS].join('\n'));
  for (const [n, id] of IDS.entries()) {
    const own = path.join(scratch, n < KINDS.length ? 'first' : 'others', id);
    fs.mkdirSync(path.join(own, 'tests'), {recursive: true});
    for (const [index, name] of LAB_1.entries()) {
      const source = KINDS[n % KINDS.length]![index]!;
      fs.copyFileSync(path.join(root, source, name), path.join(own, name));
    }
  }
  const preload = path.join(scratch, 'tell-cpu.js');
  fs.writeFileSync(preload, TELL_CPU);
  const run = (...words: readonly string[]) => execFileSync(process.execPath,
    ['-r', preload, program, 'course', ...words], {cwd: folder, encoding: 'utf8'});
  run('grade', '1', '../first');
  const course = openCourse({course: folder});
  await printedBy(() => gradeLikeEquals(course, path.join(scratch, 'others')));
  for (const command of ['status', 'regrade']) {
    process.stdout.write(`course ${command}:\n${run(command)}\n`);
  }
}

async function measure(): Promise<void> {
  const scratch = makeScratchFolder('flotilla-class-');
  try {
    await measureSizes(scratch);
    await measureTimes(scratch);
  } finally {
    removeFolder(scratch);
  }
}

void measure();
