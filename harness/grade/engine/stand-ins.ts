/**
 * Decides which files are replaced by stand-ins, and which tests run again with them.
 *
 * Promises: a file is replaced only if its lab, or its part of a lab, is known to fail. That is so
 * if one of its tests fails even with the stand-ins that this lab got itself.
 * Read next: lab-states.ts; handout/sealed/sealed-build.ts, which builds the stand-ins.
 */
import {protocolOf, testsCode} from '../../scenario/definition';
import {labsUsedBy, needsOf} from '../../scenario/labs';
import type {Lab, LabPart} from '../../scenario/labs';
import {replaceableElectiveFiles} from '../../handout/sealed/sealed-build';
import type {BrokenLabFound} from '../model/found';
import {firstLabWith} from '../model/lab-files';
import type {Finding} from './finding';
import type {Task} from './tasks';

/** These labs and all that they use, directly or not, in order. */
export function withUsedLabs(labs: readonly Lab[]): readonly Lab[] {
  const reached = new Set(labs);
  for (const lab of reached) for (const used of labsUsedBy(lab)) reached.add(used);
  return [...reached].sort((a, b) => a.number - b.number);
}

/** A lab's parts in order. `undefined` comes last, for the tests that belong to no part. */
export function partsInOrder({parts = []}: Lab): readonly (LabPart | undefined)[] {
  return [...parts, undefined];
}

export function findingsInPart(
  findings: readonly Finding[], part: LabPart | undefined,
): readonly Finding[] {
  return findings.filter(({task}) => task.definition.part === part?.letter);
}

/** The files that these findings of one lab show to be broken. */
export function failingFiles(findings: readonly Finding[]): readonly string[] {
  const files = findings.filter(blamesCode).flatMap(({task: {lab, definition}}) => {
    const part = lab.parts?.find(({letter}) => letter === definition.part);
    return part === undefined
      ? lab.files.map(({file}) => file) : [...part.files, ...part.goesOnIn ?? []];
  });
  // Nothing runs on a student's tests, or on the other files of an elective.
  const ofElectives = replaceableElectiveFiles();
  return [...new Set(files)].filter(file => !file.includes('/') || ofElectives.includes(file));
}

/** Lists the parts of a lab, or the lab itself, whose files these findings show to be broken. */
export function listBroken(lab: Lab, findings: readonly Finding[]): readonly BrokenLabFound[] {
  return partsInOrder(lab).flatMap(part => {
    const failures = findingsInPart(findings, part)
      .filter(finding => blamesCode(finding) && finding.told.cause !== 'grader')
      .filter(({told}) => told.lacksMember !== true);
    const files = failingFiles(failures);
    if (files.length === 0) return [];
    const {task} = failures.find(failure => !failure.task.isHidden) ?? failures[0]!;
    const test = {name: task.definition.name, isHidden: task.isHidden};
    return [{lab: lab.number, ...part !== undefined && {part: part.letter}, files, test}];
  });
}

/** Weak tests of a student's own say nothing about the code that later labs use. */
function blamesCode({verdict, task}: Finding): boolean {
  return verdict !== 'passed' && !isOfOwnTests(task);
}

function isOfOwnTests({lab, definition: {options}}: Task): boolean {
  return lab.files.some(({file}) => file.startsWith('tests/')) &&
    options.servers === undefined && options.module === undefined;
}

/**
 * Keeps the tasks of an ungraded lab whose failure could matter to a later lab.
 * A failure can blame a file, start a run on stand-ins, or hold back "Fix first".
 */
export function tasksForLaterLabs(tasks: readonly Task[]): readonly Task[] {
  const kept = tasks.filter(task =>
    !isOfOwnTests(task) || canUseStandIns({task}) || testsCode(task.definition));
  // "Fix first" names nothing after a lab that has no finding at all.
  return kept.length > 0 ? kept : tasks;
}

/** One such failure is the reason to run its whole lab, or its part, on stand-ins. */
export function isToRepeat(finding: Finding): boolean {
  return finding.verdict !== 'passed' && canUseStandIns(finding);
}

/** A lab may go on in an earlier lab's file. Nothing can stand in for the object that is tested. */
export function canUseStandIns(
  {task: {lab, definition: {options}}}: Pick<Finding, 'task'>,
): boolean {
  const {module, servers} = options;
  const needed = needsOf(lab.number).labs;
  if (needed.length === 0) return protocolOf(options).usesEarlierLabs?.(options) === true;
  if (servers !== undefined || module === undefined) return true;
  return !needed.includes(firstLabWith(`${module}.ts`));
}

/** Lists the earlier labs whose files fail a test that calls them directly and is not repeated. */
export function labsFailedDirectly(findings: readonly Finding[]): readonly Lab[] {
  return findings
    .filter(finding => finding.verdict !== 'passed' && !isToRepeat(finding))
    .flatMap(({task: {lab, definition: {options}}}) => labsUsedBy(lab)
      .filter(({files}) => files.some(({file}) => file === `${options.module}.ts`)));
}

/** Whether a part has a test to repeat, after an earlier part of the same lab has failed. */
export function followsFailedPart(lab: Lab, findings: readonly Finding[]): boolean {
  const byPart = partsInOrder(lab).map(part => findingsInPart(findings, part));
  const first = byPart.findIndex(some => some.some(blamesCode));
  return first !== -1 && byPart.slice(first + 1).flat().some(isToRepeat);
}

/** Says whether tests that have failed on stand-ins did better on the student's own files. */
export function didBetterOnOwn(own: readonly Finding[], standIns: readonly Finding[]): boolean {
  if (own.some(finding => finding.verdict === 'passed' && canUseStandIns(finding))) return true;
  // Students may see the public tests first, so a hidden test cannot make up for one of those.
  const listUnsafeParts = (findings: readonly Finding[]): readonly string[] => findings
    .filter(({told}) => told.broke !== undefined)
    .map(({task}) => `${task.definition.part} ${task.isHidden}`);
  return listUnsafeParts(standIns).some(part => !listUnsafeParts(own).includes(part));
}

/** Replaces each finding for whose task there is a newer one. */
export function withNewer(
  findings: readonly Finding[], newer: readonly Finding[],
): readonly Finding[] {
  return findings.map(finding => newer.find(({task}) => task === finding.task) ?? finding);
}
