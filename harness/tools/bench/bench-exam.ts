/**
 * `flotilla bench exam`: sheets for a generated class, in which no two submissions are alike.
 *
 * Promises: the same class on every machine: the reference and other solutions of the kit's tests,
 * with names, order and layout of their own. One in ten has not begun the last lab. CPU time is
 * what the whole machine did meanwhile, so nothing else should be running.
 * Read next: gradebook/commands/exams/exam.ts; varied-text.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {alternativesOf} from '../../../tests/kit/alternatives/all-alternatives';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {isAsked} from '../../tutor/quiz/question-sources';
import {allLabs} from '../../scenario/labs';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {busySeconds} from './bench-grade';
import {variedText} from './varied-text';

const UNFINISHED_EVERY = 10;

export function benchExam(size: number): void {
  print('', `An exam for a class of ${size}`);
  const folder = makeTemporaryFolder('flotilla-bench-exam-');
  try {
    makeVariedClass(path.join(folder, 'class'), size);
    const began = performance.now();
    const busyBefore = busySeconds();
    const {status, stdout, stderr} = spawnSync(process.execPath, [
      path.join(root, 'harness/cli/flotilla.js'), 'quiz', '--exam', 'class', '--secret', 'bench',
    ], {cwd: folder, encoding: 'utf8'});
    if (status !== 0) throw new Error(`the exam ended with ${status}:\n${stdout}${stderr}`);
    const seconds = (performance.now() - began) / 1000;
    const busy = busySeconds();
    print(`  ${'sheets a minute'.padEnd(28)}${(60 * size / seconds).toFixed(0)}`);
    if (busy !== undefined && busyBefore !== undefined) {
      print(`  ${'CPU seconds a sheet'.padEnd(28)}${((busy - busyBefore) / size).toFixed(2)}`);
    }
    const whole = stdout.match(/: 4 questions$/gm)?.length ?? 0;
    print(`  ${'sheets with all questions'.padEnd(28)}${whole}`);
  } finally {
    removeFolder(folder);
  }
}

/** Solutions by turns, each in as many ways as it is needed. */
export function makeVariedClass(folder: string, size: number): void {
  const asked = allLabs().filter(isAsked);
  const solutions = [{}, ...asked.flatMap(lab =>
    alternativesOf(lab).map(({overlay = {}}) => overlay))];
  for (let n = 0; n < size; n++) {
    const made = path.join(folder, `student-${String(n + 1).padStart(3, '0')}`);
    copyFolder(path.join(root, 'reference'), made);
    for (const [name, file] of Object.entries(solutions[n % solutions.length]!)) {
      fs.copyFileSync(file, path.join(made, name));
    }
    for (const name of fs.readdirSync(made).filter(one => one.endsWith('.ts'))) {
      const file = path.join(made, name);
      fs.writeFileSync(file, variedText(fs.readFileSync(file, 'utf8'), n));
    }
    if (n % UNFINISHED_EVERY !== UNFINISHED_EVERY - 1) continue;
    for (const {file} of asked.at(-1)!.files) {
      fs.copyFileSync(path.join(root, 'skeleton', file), path.join(made, file));
    }
  }
}
