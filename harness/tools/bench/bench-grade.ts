/**
 * `flotilla bench grade`: a generated class (of 100, if nothing else is said), graded as an
 * instructor would.
 *
 * Promises: the same class on every machine: complete submissions, half-done ones, skeletons, and
 * broken and hostile ones from the collections the kit's own tests use; each ten has all of these
 * kinds, in the same shares. CPU time is what the whole
 * machine did meanwhile, sandboxes and all, so nothing else should be running. Hostile code runs
 * only in a secure sandbox, so without one nothing is measured.
 * Read next: gradebook/commands/grade/grade.ts.
 */
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import {allAttacks} from '../../../tests/kit/attacks/trial';
import {allMutants, layOver} from '../../../tests/kit/mutants/lay-over';
import {print} from '../../cli/leave';
import {root} from '../../host/register.js';
import {allLabs} from '../../scenario/labs';
import {copyFolder} from '../../system/copy-folder';
import {removeFolder} from '../../system/remove-folder.js';
import {writeFilesInto} from '../../system/write-files';
import {makeTemporaryFolder} from '../../system/temporary-folder';
import {WrongUse} from '../../system/wrong-use';

const JOBS = 2;
/** Of each ten, in this order: five have every kind. */
const KINDS = [
  'complete', 'broken', 'half-done', 'hostile', 'skeleton',
  'broken', 'broken', 'broken', 'complete', 'broken',
] as const;
/** The exit code of a command that cannot do what it is asked here: one line says why. */
const WRONG_USE = 2;
/** A clock tick of /proc/stat. */
const TICK_SECONDS = 0.01;

export function benchGrade(size: number, {sandboxDeno = false} = {}): void {
  const where = sandboxDeno ? 'under Deno' : 'in the best sandbox there is';
  print('', `Grading a class of ${size}, ${JOBS} jobs, confirmed, ${where}`);
  const flags = ['--require-sandbox'];
  if (sandboxDeno) flags.push('--sandbox-deno');
  const folder = makeTemporaryFolder('flotilla-bench-grade-');
  try {
    const submissions = path.join(folder, 'submissions');
    makeClass(submissions, size);
    const began = performance.now();
    const busyBefore = busySeconds();
    const stdout = gradeClass(submissions, path.join(folder, 'results'), flags);
    const minutes = (performance.now() - began) / 60_000;
    print(`  ${'submissions a minute'.padEnd(28)}${(size / minutes).toFixed(1)}`);
    const busy = busySeconds();
    if (busy !== undefined && busyBefore !== undefined) {
      const each = (busy - busyBefore) / size;
      print(`  ${'CPU seconds a submission'.padEnd(28)}${each.toFixed(1)}`);
    }
    for (const line of stdout.split('\n').filter(one => /sandbox/i.test(one))) {
      print(`  ${line.trim()}`);
    }
  } finally {
    removeFolder(folder);
  }
}

/** What it printed. @throws WrongUse if this machine cannot, with the reason it gave */
export function gradeClass(
  submissions: string, results: string, options: readonly string[],
): string {
  const {status, stdout, stderr} = spawnSync(process.execPath, [
    path.join(root, 'harness/cli/flotilla.js'), 'grade', submissions,
    '--out', results, '--jobs', String(JOBS), '--plain', ...options,
  ], {cwd: root, encoding: 'utf8', maxBuffer: 64 * 1024 * 1024});
  if (status === 0) return stdout;
  if (status === WRONG_USE) {
    throw new WrongUse(`nothing was graded: ${stderr.trim().replace(/^flotilla: /, '')}`);
  }
  throw new Error(`grading ended with ${status}:\n${stdout}${stderr}`);
}

/** Kinds by turns, so that a small class has them all. */
export function makeClass(folder: string, size: number): void {
  const mutants = allMutants();
  const hostile = allAttacks().filter(({handIn}) => handIn === undefined);
  const labs = allLabs();
  for (let n = 0; n < size; n++) {
    const made = path.join(folder, `student-${String(n + 1).padStart(3, '0')}`);
    const kind = KINDS[n % KINDS.length]!;
    const source = kind === 'skeleton' ? 'skeleton' : 'reference';
    copyFolder(path.join(root, source), made);
    if (kind === 'broken') {
      const mutant = mutants[n * 37 % mutants.length]!;
      fs.copyFileSync(layOver(mutant).overlay![mutant.file]!, path.join(made, mutant.file));
    }
    if (kind === 'half-done') {
      for (const {files} of labs.slice(1 + n % (labs.length - 1))) {
        for (const {file} of files) copyIn(made, file);
      }
    }
    if (kind === 'hostile') {
      writeFilesInto(made, Object.entries(hostile[n % hostile.length]!.files));
    }
    signBegunFiles(made, n);
  }
}

/** Real students share no code. Equal files would get cached verdicts, which cost no time. */
function signBegunFiles(folder: string, student: number): void {
  for (const {file} of allLabs().flatMap(lab => lab.files)) {
    const own = path.join(folder, file);
    const given = path.join(root, 'skeleton', file);
    if (!fs.existsSync(own) || !fs.existsSync(given)) continue;
    const isBegun = !fs.readFileSync(own).equals(fs.readFileSync(given));
    if (isBegun) fs.appendFileSync(own, `\nexport const STUDENT_${student} = ${student};\n`);
  }
}

/** A file that its student has not written yet. */
function copyIn(folder: string, file: string): void {
  const unwritten = path.join(root, 'skeleton', file);
  if (fs.existsSync(unwritten)) fs.copyFileSync(unwritten, path.join(folder, file));
}

/** What all cores have worked since the machine started; unknown where there is no /proc. */
export function busySeconds(): number | undefined {
  if (!fs.existsSync('/proc/stat')) return undefined;
  const [, ...counts] = fs.readFileSync('/proc/stat', 'utf8').split('\n')[0]!.split(/\s+/);
  const [user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0] = counts.map(Number);
  return (user + nice + system + irq + softirq) * TICK_SECONDS;
}
