/**
 * Checks the types of a submission, in the sandbox.
 *
 * Promises: the checker's output is a submission's text as much as the checker's, so lines are
 * counted and cut, and only errors of the submission's own files are told. A checker that is not
 * there, or does not start, is no error of the submission, and throws.
 * Read next: scenario/errors/type-check.ts, the same for whoever trusts the code.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  asPattern, BUILT_IN_TYPES, REFUSED_PROJECT, STUDENT_OPTIONS,
} from '../../scenario/errors/type-check';
import {LAB_FILES} from '../../scenario/course/file-rule';
import {courseSkeleton} from '../../handout/course-skeleton';
import {capture} from './captured';
import {closeProject} from './closed-project';
import type {Project} from './closed-project';
import {FailedStart} from './failed-start';
import {BUILD_DEADLINE_MS, CHECKED_LIMIT, CHECKER} from './limits';
import type {Stage} from './stage';

/** This folder of the project has the types of labs' files that were not handed in. */
const MISSING = 'missing';
const ERRORS_KEPT = 50;
const ERROR_CHARACTERS = 300;
const CONTROL = /[\u0000-\u001f\u007f-\u009f]+/g;

/** Names that the checker has: on Windows, elsewhere, and where Node.js runs it. */
const PROGRAMS = ['tsc.exe', 'tsc', 'tsc.js'];
const NOT_STARTED = 'did not start';
/** How Go programs end that break down. */
const GO_BROKE_DOWN = 2;

/** A checker that was ended on a busy machine gets a second try. */
export async function typeErrorsOf(stage: Stage): Promise<readonly string[]> {
  const {checkerProgram} = stage.equipment;
  const name = PROGRAMS.find(one => fs.existsSync(path.join(checkerProgram, one)));
  if (name === undefined) throw new Error(`there is no type checker in ${checkerProgram}`);
  const {errors, ending} = await check(stage, name);
  if (ending === undefined) return errors;
  const again = await check(stage, name);
  if (again.ending === undefined) return again.errors;
  if (again.ending.startsWith(NOT_STARTED)) {
    throw new FailedStart(`the type checker ${again.ending}`, again.stderr);
  }
  return [...again.errors, `the type checker ${again.ending}`];
}

interface Checked {
  readonly errors: readonly string[];
  /** Why it did not come to its end. */
  readonly ending?: string;
  readonly stderr?: string;
}

async function check(stage: Stage, name: string): Promise<Checked> {
  const {packages: {checker}, checkerProgram, node} = stage.equipment;
  const folder = path.join(stage.folder, 'project');
  fs.mkdirSync(folder, {recursive: true});
  const project = {outside: folder, inside: '/kit/project'};
  writeProject(stage, folder);
  const words = ['-p', stage.inside(project.outside, project.inside, ''), '--pretty', 'false'];
  const programFolder = {outside: checkerProgram, inside: '/tsc'};
  const {child, gone, stderr} = stage.start({
    ...name.endsWith('.js')
      ? {executable: node, arguments: [stage.inside(checkerProgram, '/tsc', name), ...words]}
      : {
        executable: {outside: path.join(checkerProgram, name), inside: `/tsc/${name}`},
        // Its worker has one core.
        arguments: [...words, '--singleThreaded'],
        // It is written in Go, and would spend a third of its time collecting garbage.
        variables: {GOGC: '400'},
      },
    limits: CHECKER,
    mounts: [programFolder, {outside: checker, inside: '/kit'}, ...stage.mounts, project],
  });
  const {output, code, stopped} = await capture(child, '', {
    deadlineMs: BUILD_DEADLINE_MS, characters: CHECKED_LIMIT,
  });
  await gone;
  const refused = REFUSED_PROJECT.exec(output)?.[0];
  if (refused !== undefined) throw new Error(`the type checker cannot work here: ${refused}`);
  const ending = stopped ?? (code !== 0 && output === '' ? endingBy(code) : undefined);
  const errors = errorsIn(output, stage);
  return ending === undefined ? {errors} : {errors, ending, stderr: await stderr};
}

function writeProject(stage: Stage, folder: string): void {
  const {confinement, packages: {checker}} = stage.equipment;
  const missing = path.join(folder, MISSING);
  declareMissingFiles(stage, missing);
  const open = projectOf(stage);
  const folders = {stage: stage.folder, skeleton: stage.subject.folder, checker, missing};
  const project = confinement.mounts ? open : closeProject(open, folders);
  fs.writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify(project));
}

/** A students' copy declares the files of labs that it lacks, so importing one is no error. */
function declareMissingFiles({subject}: Stage, folder: string): void {
  fs.mkdirSync(folder, {recursive: true});
  for (const name of LAB_FILES) {
    if (name.includes('/') || fs.existsSync(path.join(subject.folder, name))) continue;
    const given = courseSkeleton().get(name);
    if (given !== undefined) fs.writeFileSync(path.join(folder, name), given.text);
  }
}

/** It ended without a word: a program that breaks down has a code that a sandbox has not. */
function endingBy(code: number | null): string {
  return code === GO_BROKE_DOWN ? 'took more memory than it may'
    : `${NOT_STARTED} (exit code ${code})`;
}

function projectOf(stage: Stage): Project {
  const {packages: {checker}} = stage.equipment;
  const ofKit = (name: string): string => stage.inside(checker, '/kit', name);
  const skeleton = stage.pathOf(path.join(stage.subject.folder, '*.ts'));
  const project = path.join(stage.folder, 'project');
  const missing = stage.inside(project, '/kit/project', `${MISSING}/*.ts`);
  const files = [...LAB_FILES].filter(name => !name.includes('/'))
    .map(name => path.join(stage.subject.folder, name)).filter(file => fs.existsSync(file))
    .map(file => stage.pathOf(file));
  return {
    extends: ofKit('tsconfig.json'),
    compilerOptions: {
      ...STUDENT_OPTIONS,
      // Windows has a root for each drive.
      rootDir: path.parse(skeleton).root, typeRoots: [ofKit('node_modules/@types')],
      paths: {'#solution/*': [skeleton, missing], '#raft': [ofKit('harness/raft/index.ts')]},
    },
    // As at home, a file of the student's own is checked only if a lab's file imports it.
    files: [ofKit(BUILT_IN_TYPES), ...files],
    include: files.length === 0 ? [asPattern(skeleton)] : [],
  };
}

/** The checker names files from where it runs, which is /tmp inside and / outside. */
function errorsIn(output: string, stage: Stage): readonly string[] {
  const start = stage.equipment.confinement.mounts ? '/tmp' : '/';
  const skeleton = path.dirname(stage.pathOf(path.join(stage.subject.folder, 'x.ts')));
  const errors: string[] = [];
  for (const line of output.split(/\r?\n/)) {
    const found = /^(\S.{0,999}?)\((\d{1,7}),\d{1,7}\): error (TS\d{1,6}: .*)$/.exec(line);
    if (found === null) continue;
    const [, name = '', row = '', text = ''] = found;
    const file = path.relative(skeleton, path.resolve(start, name)).split(path.sep).join('/');
    if (file.startsWith('..')) continue;
    errors.push(`skeleton/${file}:${row} ${text.replace(CONTROL, ' ').slice(0, ERROR_CHARACTERS)}`);
    if (errors.length === ERRORS_KEPT) break;
  }
  return errors;
}
