/**
 * Every file of a student's copy, made from this kit: the same choice gives the same bytes.
 *
 * Promises: a file is here because it belongs to a part for students or to a chosen lab. Anything
 * else stays with the instructor.
 * Read next: write-copy.ts, which puts them on a disk; proof.ts, which does not believe this file.
 */
import fs from 'node:fs';
import path from 'node:path';
import {root} from '../host/register.js';
import {pack, packedFileOf} from '../tutor/hunt/hunted';
import type {KitPath} from '../parts/declaration';
import {ABSENT, FINISHED} from '../protocols/given-files';
import {folderOf, warmUp} from '../scenario/labs';
import type {Lab, NamedLab} from '../scenario/labs';
import {ASSISTANT_FILE, assistantPage} from './pages/assistant-page';
import {withBookFitted} from './book/book-in-copy';
import {absentFiles, filesOf, huntedIn, isUnlocked, neededFiles} from './choice';
import type {Choice} from './choice';
import {copiedCode} from './copied-code';
import {withCoursePoints} from './pages/course-pages';
import {publicCourseTests} from './course-test-files';
import {
  EDITOR_EXTENSIONS, EDITOR_PROJECTS, EDITOR_SETTINGS, EDITOR_TASKS, TEST_TYPE_SETTINGS,
  PRETTIER_IGNORE, editorSettings, mochaSettings, typeSettings,
} from './editor-settings';
import {compiledFile, declarationsOf, stillToWrite, unlockedFile} from './finished-files';
import {withCommentsOf, withFullComments, withLinesIn} from './full-comments';
import {huntedLab} from './hunt/hunted-builds';
import {listLeftOutTests, withoutLeftOutTests} from './left-out-tests';
import {readPageSources} from './pages/page-sources';
import {handoutPage, labPage, studentReadme} from './pages/pages';
import {studentLock, studentPackage} from './student-package';
import {FILE_MANAGER_FILES} from '../system/source-names';

export type CopyFiles = ReadonlyMap<KitPath, Buffer>;

const AS_THEY_ARE = [
  'LICENSE', '.gitattributes', '.devcontainer/devcontainer.json', '.vscode/launch.json',
  EDITOR_TASKS, ...warmUp.files.map(({file}) => `skeleton/${file}`),
];
/** What a student's commands make. npm installs no .gitignore, so an installed kit has none. */
const IGNORED = [
  'node_modules/', 'build/', 'traces/', 'results/', 'coverage/', '.nyc_output/', 'cluster-data/',
  'hand-in.zip', 'replaced/', '*.class', '__pycache__/', 'raft.exe', ...FILE_MANAGER_FILES,
];
const PAGES = /^(HANDOUT|labs\/.*)\.md$/;
const LAB_PAGE = /^labs\/.*\.md$/;

/** @param kept the files of `skeleton/` that students have already. Pages describe those. */
export function copyFiles(choice: Choice, kept: CopyFiles = new Map()): CopyFiles {
  const courseTests = publicCourseTests(choice.labs);
  const {files, packages} = copiedCode(choice.labs, courseTests.kitFiles);
  const copy = new Map(courseTests.files);
  const put = (file: KitPath, text: string): unknown => copy.set(file, Buffer.from(text));
  const textOf = (file: KitPath): string => copy.get(file)?.toString('utf8') ?? '';
  for (const file of [...AS_THEY_ARE, ...files]) copy.set(file, read(file));
  for (const [file, content] of readPageSources(choice)) copy.set(file, content);
  for (const [file, text] of choice.ownSkeleton ?? []) put(`skeleton/${file}`, text);
  for (const {file} of filesOf(choice.labs)) put(`skeleton/${file}`, unwrittenFile(file, choice));
  for (const {file} of filesOf(choice.unlocked.map(({lab}) => lab))) {
    if (isUnlocked(choice, file)) put(`skeleton/${file}`, finishedFile(file, choice));
  }
  // The declarations of the core labs would suggest a design.
  const isFromScratch = choice.labs.every(lab => lab.isFromScratch === true);
  for (const {file} of isFromScratch ? [] : absentFiles(choice)) {
    put(`${ABSENT}/${file.replace(/\.ts$/, '.d.ts')}`, declarationsOf(file));
  }
  for (const needed of neededFiles(choice)) {
    put(`${FINISHED}/${needed.file}`, compiledFile(needed));
  }
  for (const lab of huntedIn(choice)) put(packedFileOf(lab), pack(huntedLab(lab)));
  for (const file of [...copy.keys()].filter(name => LAB_PAGE.test(name))) {
    put(file, labPage(textOf(file), choice));
  }
  put('.gitignore', `${IGNORED.join('\n')}\n`);
  put(EDITOR_SETTINGS, editorSettings(copy.keys()));
  const apart = [...kept].filter(([file, text]) => copy.get(file)?.equals(text) === false);
  const told = {...choice, setApart: apart.map(([file]) => file)};
  put('README.md', studentReadme(told));
  put('HANDOUT.md', handoutPage(told));
  const forAssistants = assistantPage(choice);
  if (forAssistants !== undefined) put(ASSISTANT_FILE, forAssistants);
  for (const [file, named] of choice.labs.flatMap(pagesOfLab)) {
    if (copy.has(file)) put(file, withTestsOfCopy(textOf(file), named, choice));
  }
  if (choice.comments === 'full' || apart.length > 0 || choice.ownSkeleton?.size) {
    const given = (file: KitPath): string => kept.get(file)?.toString('utf8') ?? textOf(file);
    for (const file of [...copy.keys()].filter(name => PAGES.test(name))) {
      put(file, withLinesIn(textOf(file), one => given(`skeleton/${one}`)));
    }
  }
  for (const [file, text] of settingsFiles(studentPackage(choice, packages))) put(file, text);
  return new Map([...withBookFitted(copy, choice)].sort(([a], [b]) => (a < b ? -1 : 1)));
}

/** Fits a lab's page to the tests that the copy has, and to their points. */
function withTestsOfCopy(page: string, named: NamedLab, choice: Choice): string {
  const leftOut = listLeftOutTests(choice)[named.lab.number];
  const fitted = leftOut === undefined ? page : withoutLeftOutTests(page, named.lab, leftOut);
  return withCoursePoints(fitted, choice.course, {...named, leftOut});
}

function settingsFiles(student: ReturnType<typeof studentPackage>): ReadonlyMap<KitPath, string> {
  return new Map([
    ['package.json', inJson(student)],
    ['package-lock.json', inJson(studentLock(student))],
    ['tsconfig.json', inJson(typeSettings())],
    ['tests/tsconfig.json', inJson(TEST_TYPE_SETTINGS)],
    ...[...EDITOR_PROJECTS].map(([file, project]) => [file, inJson(project)] as const),
    ['.mocharc.js', mochaSettings()],
    ['.prettierignore', PRETTIER_IGNORE],
    ['.vscode/extensions.json', inJson(EDITOR_EXTENSIONS)],
  ]);
}

/** The lab's own page, and that of each part which has one. */
function pagesOfLab(lab: Lab): readonly (readonly [KitPath, NamedLab])[] {
  const folder = `labs/${folderOf(lab)}`;
  const parts = lab.parts?.filter(({handout}) => handout !== 'README.md') ?? [];
  return [
    [`${folder}/README.md`, {lab}],
    ...parts.map(part => [`${folder}/${part.handout}`, {lab, part}] as const),
  ];
}

function unwrittenFile(file: string, {comments, ownSkeleton}: Choice): string {
  const text = ownSkeleton?.get(file) ?? read(`skeleton/${file}`).toString('utf8');
  return comments === 'full' ? withFullComments(file, text) : text;
}

/** What is finished keeps its comments: they explain the code below them. */
function finishedFile(file: string, choice: Choice): string {
  const text = unlockedFile(file, choice);
  if (choice.comments === 'full') return text;
  const left = new Set(stillToWrite(file, choice));
  return withCommentsOf(read(`skeleton/${file}`).toString('utf8'), text, name => left.has(name));
}

function inJson(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

function read(file: KitPath): Buffer {
  return fs.readFileSync(path.join(root, file));
}
