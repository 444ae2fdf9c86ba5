/**
 * Finds an earlier lab, or an earlier part of the same lab, that fails in what a failure used.
 *
 * Promises: only labs whose files ran in the failure are tried, and of these the tables and the
 * short stories. A test of one file alone is tried only if that file ran. A lab that has just been
 * run is not run again. Tests of a long life or of a huge input take as long as hundreds of
 * others, so they are tried only if nothing else has failed here.
 * Read next: used-steps.ts; ../fix-first.ts.
 */
import {canRunHere, testsCode} from '../../../scenario/definition';
import type {ScenarioDefinition} from '../../../scenario/definition';
import {judgedAs} from '../../../scenario/diagnosis';
import type {EarlierLab, Judged} from '../../../scenario/diagnosis';
import {allLabs, labNumbered, needsOf} from '../../../scenario/labs';
import type {NamedLab} from '../../../scenario/labs';
import {registry} from '../../../scenario/registry';
import {RerunBudget} from '../../../scenario/reruns/rerun-budget';
import type {RunOptions} from '../../../scenario/run';
import {modulesOf, subjectFiles} from '../../../scenario/subject';
import type {Subject} from '../../../scenario/subject';
import {PassedLab} from './passed-labs';
import {canExplain, makeStepFilter, withOpenStep} from './used-steps';
import type {LaterFailure} from './used-steps';
import {isTableOrStory, runIfShort} from '../../../scenario/reruns/bounded-runs';

export interface EarlierLabSearch
  extends Pick<RunOptions, 'subject' | 'host' | 'budget'>, LaterFailure {
  /** Files that ran in the failure, as failures name them. */
  readonly files: ReadonlySet<string>;
  /** These have passed in this run. */
  readonly passed: ReadonlySet<ScenarioDefinition>;
  /** The place for notes on labs that have passed. Without it, all are tried each time. */
  readonly notesFolder?: string | undefined;
  /** Whether a failure of an earlier lab in turn waits for a lab before that one. */
  readonly hasEarlierCause?: (failure: Judged) => Promise<boolean>;
}

/** The lab of a scenario, with its part if it has parts. */
export function labOf({lab: number, part: letter}: ScenarioDefinition): NamedLab {
  const lab = labNumbered(number)!;
  const part = lab.parts?.find(one => one.letter === letter);
  return part === undefined ? {lab} : {lab, part};
}

/** Files that a lab or its part asks for, as failures name them. */
export function filesAskedFor({lab, part}: NamedLab, subject: string): readonly string[] {
  return (part?.files ?? lab.files.map(({file}) => file)).map(file => `${subject}/${file}`);
}

/** Also lists the files of earlier labs that a part extends. */
export function filesWorkedOn(named: NamedLab, subject: string): readonly string[] {
  const extended = named.part?.goesOnIn?.map(file => `${subject}/${file}`) ?? [];
  return [...filesAskedFor(named, subject), ...extended];
}

/** Adds the student's added files that belong to these. All are named as in failures. */
export function withHelperFiles(files: readonly string[], subject: Subject): readonly string[] {
  const prefix = `${subject.name}/`;
  const names = files.filter(file => file.startsWith(prefix))
    .map(file => file.slice(prefix.length));
  return [...new Set([...files, ...subjectFiles(subject, names).map(name => prefix + name)])];
}

export async function earlierLabThatFails(
  failing: NamedLab, search: EarlierLabSearch,
): Promise<EarlierLab | undefined> {
  const {host, budget = new RerunBudget(Infinity), skipsLongLife = false, notesFolder} = search;
  // These failures are never shown, so they need no places in the code.
  const subject = {...search.subject, isUnreadable: true};
  const kindOfFailure = `${skipsLongLife} ${search.isHarmless}`;
  for (const earlier of labsBefore(failing)) {
    const tried = testsToTry(earlier, search);
    const note = notesFolder === undefined || tried.length === 0 ? undefined : new PassedLab(
      notesFolder, [kindOfFailure, ...tried.map(({lab, name}) => `${lab} ${name}`)],
      filesBehind(earlier, failing, search.subject));
    const known = note?.events;
    if (known !== undefined && budget.allows(known)) {
      budget.chargeAgain(known);
      continue;
    }
    const spentBefore = budget.spent;
    let failure: Judged | undefined;
    for (const definition of tried) {
      if (!budget.allows()) return undefined;
      const run = {subject, host, budget, skipsLongLife, seed: definition.seeds[0]!};
      const outcome = await runIfShort(definition, run);
      if (outcome === undefined) continue;
      if (!canExplain({lab: earlier, test: definition, outcome}, search)) continue;
      failure = judgedAs(definition, outcome);
      break;
    }
    if (failure === undefined) {
      note?.remember(budget.spent - spentBefore);
      continue;
    }
    // Such a cause is in a step that the later failure did not use, or it would have been found.
    if (await search.hasEarlierCause?.(failure) === true) continue;
    return withOpenStep(earlier, failure.definition);
  }
  return undefined;
}

function testsToTry(
  earlier: NamedLab, search: EarlierLabSearch,
): readonly ScenarioDefinition[] {
  const {subject, files, passed} = search;
  const ofLab = withHelperFiles(filesWorkedOn(earlier, subject.name), subject);
  if (!ofLab.some(file => files.has(file))) return [];
  const testsIdleFile = ({options: {module, servers}}: ScenarioDefinition): boolean => {
    const file = `${subject.name}/${module}.ts`;
    return servers === undefined && ofLab.includes(file) && !files.has(file);
  };
  const isOfUsedStep = makeStepFilter(earlier, search);
  return registry.homeScenariosOf(earlier).filter(canRunHere).filter(isOfUsedStep).filter(one =>
    isTableOrStory(one) && testsCode(one) && !passed.has(one) && !testsIdleFile(one));
}

/** Lists the subject's files that an earlier lab can run, except those of the failing part. */
function filesBehind(earlier: NamedLab, failing: NamedLab, subject: Subject): readonly string[] {
  const beingWritten = filesAskedFor(failing, subject.name);
  return Object.values(modulesOf(subject, earlier.lab.number))
    .filter(({shownAs}) => shownAs.startsWith(`${subject.name}/`))
    .filter(({shownAs}) => !beingWritten.includes(shownAs))
    .map(({file}) => file);
}

function labsBefore({lab: own, part}: NamedLab): readonly NamedLab[] {
  const {labs, mayUse = []} = needsOf(own.number);
  const earlier = allLabs().filter(({number}) => labs.includes(number) || mayUse.includes(number))
    .flatMap((lab): NamedLab[] => lab.parts?.map(one => ({lab, part: one})) ?? [{lab}]);
  const parts = part === undefined ? [] : own.parts?.slice(0, own.parts.indexOf(part)) ?? [];
  return [...earlier, ...parts.map(one => ({lab: own, part: one}))];
}
