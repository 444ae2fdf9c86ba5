/**
 * `flotilla handout`: the students' copy of the kit, as a folder and as a zip, proved.
 *
 * Onto an earlier copy it makes the next release.
 * Promises: exit 0 when the copy is there and everything asked for was proved, 1 when the proof
 * failed, 2 when it cannot be made as asked. Nothing is left behind unless it is 0.
 * Read next: handout/next-release.ts; handout/copy-files.ts.
 */
import {carriedChoice, listNamedLabs} from '../../../handout/carried-choice';
import type {AskedChoice} from '../../../handout/carried-choice';
import {
  ASSISTANTS, huntedIn, isUnlocked, listUnhuntedLabs, unlockedNames,
} from '../../../handout/choice';
import type {Assistant, Choice, Comments, Guidance} from '../../../handout/choice';
import {rememberReleasedText} from '../../../handout/pages/lost-text';
import type {CourseText} from '../../../handout/pages/lost-text';
import {nextRelease} from '../../../handout/next-release';
import type {OwnSkeleton} from '../../../handout/own-skeleton';
import {isSearched} from '../../../scenario/labs';
import {courseFrom} from '../../points/course-labs';
import {tryLanguages} from '../../../grade/sandbox/language-trial';
import {NotProved, prove} from '../../../handout/proof';
import {describeRecoverable, nameLabs} from '../../../handout/recoverable-labs';
import {countUncommitted} from '../../../handout/uncommitted';
import {beginAt, writeCopy} from '../../../handout/write-copy';
import type {Building} from '../../../handout/write-copy';
import {counted} from '../../../world/text-layout';
import {definedFields} from '../../../host/json';
import {kitBuild} from '../../../parts/build';
import {EXIT} from '../../../cli/exit-codes';
import {refuseEarlySolutions, writeLabsForHunts} from './early-solutions';
import type {Releasing} from './early-solutions';
import {refuseFilledSkeleton} from './filled-skeleton';
import {confirmGivenCode, notesOnOwnSkeleton} from './given-code';
import {policyForCopy} from '../grade-options';
import {checkReleasedText, notesOnOwnPages} from './release-text';
import {writeHandout} from './release-words';
import {releasedVersions} from './unreleased';
import {leave, print} from '../../../cli/leave';
import {swallowed} from '../../../cli/options';
import {STOP_SIGNALS} from '../../../system/processes/exit-on-signals.js';
import {shellOption} from '../../../system/shell-option';
import {WrongUse} from '../../../system/wrong-use';
import type {Policy} from '../../../grade/model/policy';

export interface HandoutOptions {
  readonly out?: string;
  readonly labs?: string;
  readonly unlock?: readonly string[];
  readonly comments?: string;
  readonly guidance?: string;
  readonly assistant?: string;
  readonly answers?: boolean;
  readonly hunts?: boolean;
  readonly policy?: string;
  /** True if the release may drop text that another clone has released. */
  readonly anyway?: boolean | undefined;
  /** True if the release may give away new text of the course's skeleton without asking. */
  readonly yes?: boolean | undefined;
  /** False after --no-proof. */
  readonly proof: string | false;
}

export async function handoutCommand(options: HandoutOptions): Promise<void> {
  await handOut(options);
}

interface ReleasingCourse extends CourseText, Pick<Releasing, 'writeCommand'> {
  readonly policy: Policy;
  readonly skeleton: OwnSkeleton;
  /** True if the course has the setting `handout.hunts`. */
  readonly expectsHunts: boolean;
  /** True if a fetch from Moodle may give a lab a due date that the policy lacks. */
  readonly hasMoodle: boolean;
}

/** A course's folder may also lie inside the kit. */
export async function handOut(options: HandoutOptions, course?: ReleasingCourse): Promise<void> {
  const out = options.out ?? swallowed('out');
  if (out === undefined) {
    throw new WrongUse('no folder for the copy was given: name one, such as --out ../student-kit');
  }
  const file = options.policy ?? swallowed('policy');
  const policy = course?.policy ?? (file === undefined ? undefined : policyForCopy(file, out));
  const asked = askedChoice(options, policy);
  const extent = extentOf(options.proof);
  const pages = course?.pages.check();
  const building = beginAt(out, {mayBeInKit: course !== undefined});
  process.once('exit', () => building.clean());
  try {
    let choice: Choice = {...carriedChoice(asked, building.last), ownPages: pages?.sources};
    refuseEarlySolutions(choice, {
      last: building.last, named: listNamedLabs(asked), asksForHunts: asked.hunts, policy,
      writeCommand: course?.writeCommand ??
        (advised => writeHandout({...options, out, policy: file}, asked, advised)),
    });
    const released = building.last?.files ?? new Map<string, Buffer>();
    refuseFilledSkeleton(choice, released);
    const skeleton = course?.skeleton.chooseFor(choice);
    choice = {...choice, ownSkeleton: skeleton?.texts};
    const textNotes = [
      ...skeleton === undefined ? [] : notesOnOwnSkeleton(skeleton),
      ...pages === undefined ? [] : notesOnOwnPages(pages),
      ...checkReleasedText(building.last, choice, {course, anyway: options.anyway === true}),
    ];
    for (const signal of STOP_SIGNALS) {
      process.once(signal, () => void leave(EXIT.interrupted));
    }
    if (policy !== undefined) choice = await withCourse(choice, policy, {out, extent});
    printChoice(choice, asked);
    const notes = [...notesOnDates(choice, course), ...notesOnHunts(choice, course), ...textNotes];
    for (const note of notes) print(`  ${note}`);
    if (course) await confirmGivenCode(choice, {...course, released, isAgreed: !!options.yes});
    await build(building, choice, extent);
    if (course) recordInCourse(course, choice);
    rememberReleasedText(choice, course);
  } catch (error) {
    building.clean();
    if (!(error instanceof NotProved)) throw error;
    process.stderr.write(`flotilla: the copy was not made, for ${error.message}\n`);
    await leave(1);
  }
  await leave(0);
}

async function withCourse(
  choice: Choice, policy: Policy, {out, extent}: {readonly out: string; readonly extent: string},
): Promise<Choice> {
  const {labs} = choice;
  const versions = extent === 'none' ? releasedVersions(out) : await tryLanguages({labs, policy});
  return {...choice, course: courseFrom(policy, labs, versions)};
}

function recordInCourse({pages, skeleton}: ReleasingCourse, {ownSkeleton}: Choice): void {
  skeleton.storeReleased(ownSkeleton ?? new Map());
  skeleton.recordMissingBases();
  pages.recordMissingBases();
}

function askedChoice(options: HandoutOptions, policy: Policy | undefined): AskedChoice {
  const [comments, assistant] = (['comments', 'assistant'] as const)
    .map(name => options[name] ?? swallowed(name));
  return {
    labs: options.labs ?? swallowed('labs'),
    unlock: options.unlock ?? [swallowed('unlock') ?? []].flat(),
    comments: comments === undefined ? undefined : commentsOf(comments),
    guidance: parseGuidance(options.guidance ?? swallowed('guidance')),
    assistant: assistant === undefined ? undefined : assistantOf(assistant),
    answers: swallowed('answers') === 'true' || options.answers,
    hunts: options.hunts === true || swallowed('hunts') === 'true',
    courseFor: policy === undefined ? undefined : labs => courseFrom(policy, labs),
    rules: policy && definedFields({safety: policy.safety, stepPoints: policy.stepPoints}),
  };
}

function printChoice(choice: Choice, asked: AskedChoice): void {
  const labs = choice.labs.map(({number}) => number).join(', ');
  print(`The students' copy of kit ${kitBuild()}, with ${
    choice.labs.length === 1 ? 'lab' : 'labs'} ${labs}`);
  for (const name of unlockedNames(choice)) print(`  unlocked: lab ${name}, finished`);
  if (choice.course !== undefined) {
    print(`  points and due dates: ${
      asked.courseFor === undefined ? 'as in the last release (no --policy)' : 'by the policy'}`);
  }
  print(`  comments: ${choice.comments}`);
  if (choice.guidance === 'less') print('  guidance: less (no folded rules, no trial lines)');
  if (choice.hasAnswers === true) print('  answers: folded below the pages\' Questions');
  print(`  coding assistants: ${choice.assistant}`);
  if (huntedIn(choice).length > 0) print(`  hunts: ${nameLabs(huntedIn(choice))}`);
  const meant = asked.labs === undefined ? choice.labs : listNamedLabs(asked);
  if (asked.hunts && !meant.some(isSearched)) {
    print(`  --hunts: there are no hunts for ${nameLabs(meant)}`);
  }
  const recoverable = describeRecoverable(choice);
  if (recoverable !== undefined) print(`  ${recoverable}`);
}

function notesOnDates(choice: Choice, course: ReleasingCourse | undefined): readonly string[] {
  const undated = choice.labs.filter(({number}) => {
    const {points = 0, due} = choice.course?.[number] ?? {};
    return points > 0 && due === undefined;
  });
  if (course?.hasMoodle !== true || undated.length === 0) return [];
  return [`no due date or late rule in the copy: ${nameLabs(undated)}. A fetch still takes ` +
    `Moodle's date. To show both, set labs.${undated[0]!.number}.due in course.json, and release ` +
    'again'];
}

/** An instructor who has asked for hunts before may expect them in a new lab too. */
function notesOnHunts(choice: Choice, course: ReleasingCourse | undefined): readonly string[] {
  const without = listUnhuntedLabs(choice);
  const isExpected = huntedIn(choice).length > 0 || course?.expectsHunts === true;
  if (!isExpected || without.length === 0) return [];
  const labs = writeLabsForHunts(choice);
  const words = course === undefined
    ? shellOption('--labs', labs) : `course release ${labs.replaceAll(',', ' ')}`;
  return [`no hunts yet: ${nameLabs(without)}. Hunts contain solutions, so wait until you accept ` +
    `no more late work. Then release them with: ${words} --hunts`];
}

async function build(
  building: Building, choice: Choice, extent: 'all' | 'quick' | 'none',
): Promise<void> {
  const {out, last, trial} = building;
  const release = nextRelease(choice, last);
  const {files, number} = release;
  const {commit, notes} = writeCopy(release, building);
  if (!release.isNew) {
    building.finish();
    print(`Nothing has changed since release ${number}. It is in ${out} and in ${out}.zip.`);
    return;
  }
  print(`  made: ${counted(files.size, 'file')}, commit ${commit.slice(0, 12)}`);
  for (const note of notes) print(`  your own: ${note}`);
  const uncommitted = countUncommitted(files, file => isUnlocked(choice, file));
  if (uncommitted > 0) {
    print(`  not committed: ${counted(uncommitted, 'file')} of the copy ${
      uncommitted === 1 ? 'differs' : 'differ'} from the kit's last commit (see git status)`);
    if (choice.ownPages !== undefined) {
      print('  Other clones lack these edits. To keep them in the course, use course edit.');
    }
  }
  if (extent === 'none') print('  nothing was proved (--no-proof)');
  else {
    await prove(files, {
      choice, extent, trial, tell: line => print(`  proved: ${line}`),
      ...last === undefined ? {} : {released: last.files},
    });
  }
  building.finish();
  if (last === undefined) {
    print(`It is in ${out}, a git repository, and ${out}.zip has the same files.`);
    print(`To push it to an empty repository: git -C ${out} push -u ADDRESS main`);
    return;
  }
  for (const change of release.changes) print(`  for students: ${change}`);
  print(`Release ${number} is committed in ${out}. Push it, or give students ${out}.zip, which ` +
    'updates a copy. If you have a site, build it again.');
}

function commentsOf(word: string): Comments {
  if (word === 'full' || word === 'brief') return word;
  throw new WrongUse(`--comments takes full or brief, not "${word}"`);
}

function parseGuidance(word: string | undefined): Guidance | undefined {
  if (word === undefined || word === 'full' || word === 'less') return word;
  throw new WrongUse(`--guidance takes full or less, not "${word}"`);
}

function assistantOf(word: string): Assistant {
  const assistant = ASSISTANTS.find(one => one === word);
  if (assistant !== undefined) return assistant;
  throw new WrongUse(`--assistant takes ${ASSISTANTS.join(', ').replace(/, (\w+)$/, ' or $1')}, ` +
    `not "${word}"`);
}

function extentOf(proof: string | false): 'all' | 'quick' | 'none' {
  if (proof === false) return 'none';
  if (proof === 'all' || proof === 'quick') return proof;
  throw new WrongUse(`--proof takes all or quick, not "${proof}"`);
}
